import type { OrderTranslator } from '../../../app/judge/order-wording.ts'
import {
  describeTriedOrders,
  formatOrderLevel,
  summarizeOrders,
} from '../../../app/judge/order-wording.ts'
import type { LevelResult, OrderFinding } from '../../../app/model/protocol/order-types.ts'
import { formatShortcut, useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import { OrderSteps } from './OrderSteps.tsx'
import { OrderOutcome, SessionViews } from './OrderTables.tsx'
import type { OrderSearch } from './order-search.ts'
import {
  findSelection,
  moveStep,
  orderSearchStore,
  selectFinding,
  selectStep,
} from './order-search.ts'

const translate: OrderTranslator = (key, values) => t(key, values)
const verdictIcons = { passed: 'check', failed: 'cross', inconclusive: 'help' } as const

/** Shows the verdict of each level, and the simplest order of the selected finding. */
export function OrderResult({ search, isOutdated }: { search: OrderSearch; isOutdated: boolean }) {
  const { level, finding } = findSelection(useStore(orderSearchStore, (state) => state))
  const { error } = search
  return (
    <>
      <div role="status">
        {isOutdated && <p className="race-banner">{t('races.outdated')}</p>}
        {error && (
          <div className="race-problem">
            <h2>
              <Icon name="cross" size={16} />
              {error.line ? t('races.mistake', { line: error.line }) : t('races.noResult')}
            </h2>
            <p>{error.message}</p>
          </div>
        )}
        <ul className="race-levels">
          {search.levels.map((result) => (
            <li key={result.level}>
              <LevelButton result={result} isSelected={result === level} />
            </li>
          ))}
        </ul>
      </div>
      {search.isRunning && (
        <p className="race-progress dim num">{t('races.progress', { orders: search.orders })}</p>
      )}
      {level && <p className="race-tried dim">{describeTriedOrders(translate, level)}</p>}
      {level && finding && <Finding sessions={search.sessions} level={level} finding={finding} />}
    </>
  )
}

function LevelButton({ result, isSelected }: { result: LevelResult; isSelected: boolean }) {
  const { level, verdict } = result
  return (
    <button
      type="button"
      aria-pressed={isSelected}
      data-verdict={verdict}
      onClick={() => selectFinding(level, null)}
    >
      <b>{formatOrderLevel(translate, level)}</b>
      <span className="race-verdict">
        <Icon name={verdictIcons[verdict]} size={14} />
        {t('races.verdict', { verdict })}
      </span>
      <span>{summarizeOrders(translate, result)}</span>
    </button>
  )
}

function Finding(props: {
  sessions: readonly string[]
  level: LevelResult
  finding: OrderFinding
}) {
  const { sessions, level, finding } = props
  const { steps } = finding.simplest
  const step = useStore(orderSearchStore, (state) => state.step)
  const views = useStore(orderSearchStore, (state) => state.views.get(finding) ?? 'loading')
  const [forward, back] = [() => moveStep(1), () => moveStep(-1)]
  useCommandHandlers({
    forward,
    back,
    'step-next': forward,
    'step-back': back,
    first: () => selectStep(0),
    last: () => selectStep(steps.length - 1),
  })
  return (
    <>
      <header className="finding-heading">
        <h2 className="grow">{t('orders.heading', { kind: finding.kind })}</h2>
        {level.findings.length > 1 &&
          level.findings.map(({ kind }) => (
            <Button
              key={kind}
              weight="quiet"
              aria-pressed={kind === finding.kind}
              onClick={() => selectFinding(level.level, kind)}
            >
              {t('races.kind', { kind })}
            </Button>
          ))}
      </header>
      <OrderSteps key={level.level + finding.kind} {...{ sessions, steps }} selected={step} />
      <div className="step-controls row">
        <IconButton
          icon="left"
          label={t('races.previousStep')}
          keys={formatShortcut('back')}
          onClick={back}
        />
        <IconButton
          icon="right"
          label={t('races.nextStep')}
          keys={formatShortcut('forward')}
          onClick={forward}
        />
        <b className="grow num" aria-live="polite">
          {step === null
            ? t('races.stepThrough', { count: steps.length })
            : t('races.position', { step: step + 1, count: steps.length })}
        </b>
        {step !== null && <small className="differs-legend dim">{t('races.differs')}</small>}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <section className="order-rows scroll" tabIndex={0} aria-label={t('races.rows')}>
        {step === null ? (
          <OrderOutcome order={finding.simplest} />
        ) : (
          <SessionViews sessions={sessions} steps={steps.slice(0, step + 1)} views={views} />
        )}
      </section>
    </>
  )
}
