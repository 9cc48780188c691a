import { type CheckResult, isViolated, verdictWord } from '../../../app/protocol/run.ts'
import { formatShortcut } from '../../commands/command-registry.ts'
import { Empty } from '../../controls/Empty.tsx'
import { Icon } from '../../controls/Icon.tsx'
import { signOf, verdictOf } from '../../current-run/check-labels.ts'
import { useRun, useRunStore } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { verdictText } from '../../run-history/tree.ts'
import { Comparisons } from './Comparisons.tsx'
import './checks.css'

/** Lists the lab's checks and their outcomes, failures first, with links to the witness events. */
export function Checks({ onMakeCard }: { onMakeCard: (check: CheckResult) => void }) {
  const result = useRun((run) => run.result)
  const phase = useRun((run) => run.phase)
  const problem = useRun((run) => run.problem)
  const spec = useRun((run) => run.spec)
  if (result === null) {
    return (
      <Empty>
        {phase === 'failed' && problem ? (
          <p>{problem.message}</p>
        ) : (
          <p>{t('checks.whatThisLabPromises')}</p>
        )}
        {phase === 'idle' && (
          <p>{t('instrument.pressRun', { keys: formatShortcut('run') ?? '' })}</p>
        )}
      </Empty>
    )
  }
  const failed = result.checks.filter(isViolated)
  const others = result.checks.filter((check) => !isViolated(check))
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be keyboard accessible
    <section className="scroll" tabIndex={0} aria-label={t('checks.checks')}>
      {problem && <p className="run-problem">{problem.message}</p>}
      {failed.length > 0 && result.host === 'threads' && (
        <p className="measured-checks">{t('checks.measuredWhereThisMachine')}</p>
      )}
      <ul className="checks">
        {[...failed, ...others].map((check) => (
          <CheckItem
            key={check.name}
            check={check}
            events={result.events}
            onMakeCard={onMakeCard}
          />
        ))}
      </ul>
      {spec && result.host !== 'threads' && <Comparisons of={spec} />}
      {result.checks.length === 0 && !problem && <Empty>{t('checks.thisLabChecksNothing')}</Empty>}
    </section>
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
  const { words: description, link } = verdictOf(check, events)
  const row = Math.min(check.witness?.event ?? rows, rows)
  return (
    <li className={verdictWord(check).replace(' ', '-')}>
      <span className="check-sign">
        <Icon name={signOf(check)} size={14} />
        <span className="hidden-text">{t('checks.verdict', { word: verdictWord(check) })}</span>
      </span>
      <div>
        <b>{check.name}</b>
        <p>
          {check.kind} · {description}
          {link && (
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
          {isViolated(check) && (
            <>
              {' '}
              <button type="button" className="link" onClick={() => onMakeCard(check)}>
                {t('checks.makeACard')}
              </button>
            </>
          )}
        </p>
      </div>
    </li>
  )
}

/** Summarizes the check outcomes for the pane's header. */
export function CheckCount() {
  const result = useRun((run) => run.result)
  if (result === null || result.checks.length === 0) return null
  return <span className="dim num">{verdictText(result.checks)}</span>
}
