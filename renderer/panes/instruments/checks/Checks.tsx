import {
  type CheckResult,
  getCheckResultLabel,
  isCheckViolated,
  isRealTimeHost,
} from '../../../../app/model/protocol/run-types.ts'
import { CodeText } from '../../../base/controls/CodeText.tsx'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { describeCheckOutcome, getCheckIcon } from '../../../workspace/current-run/check-labels.ts'
import { listUnevaluatedChecks } from '../../../workspace/current-run/run-verdict.ts'
import { useRun, useRunStore } from '../../../workspace/current-run/use-run.ts'
import { formatCheckSummary } from '../../../workspace/run-history/branch-tree.ts'
import { EmptyRunHint } from '../../../workspace/run-history/EmptyRunHint.tsx'
import { showFailure } from '../../story/chosen-failure.ts'
import { CrossRunChecks } from './CrossRunChecks.tsx'
import './checks.css'

/** Lists the lab's checks and their outcomes, failures first, with links to the witness events. */
export function RunChecksPane({ onMakeCard }: { onMakeCard: (check: CheckResult) => void }) {
  const result = useRun((run) => run.result)
  const phase = useRun((run) => run.phase)
  const problem = useRun((run) => run.problem)
  const spec = useRun((run) => run.spec)
  const isRecording = useRun((run) => run.recording !== undefined)
  if (result === null) {
    return (
      <EmptyState>
        {phase === 'failed' && problem ? (
          <p>
            <CodeText text={problem.message} />
          </p>
        ) : (
          <p>{isRecording ? t('checks.runStatus', { state: 'unrecorded' }) : t('checks.empty')}</p>
        )}
        {phase === 'idle' && <EmptyRunHint />}
      </EmptyState>
    )
  }
  const failed = result.checks.filter(isCheckViolated)
  const unevaluated = listUnevaluatedChecks(result.checks)
  const others = result.checks.filter((check) => check.judged && !isCheckViolated(check))
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="scroll" tabIndex={0} aria-label={t('checks.checks')}>
      {problem && (
        <p className="run-problem">
          <CodeText text={problem.message} />
        </p>
      )}
      {failed.length > 0 && isRealTimeHost(result.host) && (
        <p className="measured-checks">{t('checks.realTimeWarning')}</p>
      )}
      {unevaluated.length > 0 && (
        <p className="measured-checks">{t('checks.unevaluated', { count: unevaluated.length })}</p>
      )}
      <ul className="checks">
        {[...failed, ...unevaluated, ...others].map((check) => (
          <CheckItem
            key={check.name}
            check={check}
            events={result.events}
            onMakeCard={onMakeCard}
          />
        ))}
      </ul>
      {spec && !isRecording && !isRealTimeHost(result.host) && <CrossRunChecks request={spec} />}
      <CheckKindLegend checks={result.checks} />
      {result.checks.length === 0 && !problem && <EmptyState>{t('checks.noChecks')}</EmptyState>}
    </section>
  )
}

/** Explains the kinds of checks in the list, and names the SDK function that declares each. */
function CheckKindLegend({ checks }: { checks: readonly CheckResult[] }) {
  const kinds = (['always', 'eventually', 'sometimes'] as const).filter((kind) =>
    checks.some((check) => check.kind === kind),
  )
  if (kinds.length === 0) return null
  return (
    <dl className="check-kinds">
      {kinds.map((kind) => (
        <div key={kind}>
          <dt>
            {t('checks.kind', { kind })} (<code className="code-span">{kind}</code>)
          </dt>
          <dd>{t('checks.kindHelp', { kind })}</dd>
        </div>
      ))}
    </dl>
  )
}

function CheckItem({
  check,
  events,
  onMakeCard,
}: {
  check: CheckResult
  events: number
  onMakeCard: (check: CheckResult) => void
}) {
  const store = useRunStore()
  const rows = useRun((run) => run.rows)
  // A card links to a run, which must be repeatable.
  const canMakeCard = useRun((run) => run.recording === undefined)
  const { label, link } = describeCheckOutcome(check, events)
  // The comma leads to a link, which a recording without events lacks.
  const description = rows === 0 && !isCheckViolated(check) ? label.replace(/,$/, '') : label
  const row = Math.min(check.witness?.event ?? rows, rows)
  return (
    <li className={getCheckResultLabel(check).replace(' ', '-')}>
      <span className="check-sign">
        <Icon name={getCheckIcon(check)} size={14} />
        <span className="hidden-text">
          {t('checks.verdict', { word: getCheckResultLabel(check) })}
        </span>
      </span>
      <div>
        <b>
          <CodeText text={check.name} />
        </b>
        <p>
          {t('checks.kind', { kind: check.kind })} · <CodeText text={description} />
          {link && rows > 0 && (
            <>
              {' '}
              <button
                type="button"
                className="link"
                onClick={() => {
                  store.pause()
                  store.seek(row)
                }}
              >
                {link}
                <Icon name="jump" size={12} />
              </button>
            </>
          )}
          {isCheckViolated(check) && (
            <>
              {' '}
              <button type="button" className="link" onClick={() => showFailure(check.name)}>
                {t('checks.showHistory')}
              </button>
            </>
          )}
          {isCheckViolated(check) && canMakeCard && (
            <>
              {' · '}
              <button type="button" className="link" onClick={() => onMakeCard(check)}>
                {t('checks.createCard')}
              </button>
            </>
          )}
        </p>
      </div>
    </li>
  )
}

/** Summarizes the check outcomes for the pane's header. */
export function CheckResultSummary() {
  const result = useRun((run) => run.result)
  if (result === null || result.checks.length === 0) return null
  return <span className="dim num">{formatCheckSummary(result.checks)}</span>
}
