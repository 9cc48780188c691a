import { type CheckResult, isViolated, verdictWord } from '../../app/protocol/run.ts'
import { Icon } from '../controls/Icon.tsx'
import { signOf } from '../current-run/check-labels.ts'
import { t } from '../i18n/translate.ts'
import type { Comparable, RunDiff } from './compute-comparison.ts'
import type { Names } from './run-labels.ts'

/** Lists the checks of both runs, starting with those whose outcomes differ. */
export function CheckTable(props: {
  found: RunDiff
  names: Names
  /** Navigates to a line of the aligned event list. */
  onSeek: (line: number) => void
}) {
  const { found: diff, names, onSeek } = props
  const { a, b, alignment } = diff
  const kindsByName = new Map(
    [...a.result.checks, ...b.result.checks].map((check) => [check.name, check.kind]),
  )
  const rows = [...kindsByName].map(([name, kind]) => {
    const inA = findCheck(a, name)
    const inB = findCheck(b, name)
    return { name, kind, inA, inB, differs: formatOutcome(inA) !== formatOutcome(inB) }
  })
  rows.sort((x, y) => Number(y.differs) - Number(x.differs))
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be keyboard accessible
    <section className="scroll" tabIndex={0} aria-label={t('compare.checksOfBothRuns')}>
      <table className="costs compare-checks">
        <thead>
          <tr>
            <th scope="col">
              {rows.length === 0 ? t('compare.thisLabChecksNothing') : t('compare.check')}
            </th>
            <th scope="col">A {names.a}</th>
            <th scope="col">B {names.b}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, kind, inA, inB, differs }) => (
            <tr key={name} className={differs ? '' : 'equal'}>
              <th scope="row">
                {name} <span className="dim">· {kind}</span>
              </th>
              <td>
                <Verdict
                  check={inA}
                  rows={a.readings.trace.count}
                  onSeek={(row) => onSeek(alignment.lineOfA(row))}
                />
              </td>
              <td>
                <Verdict
                  check={inB}
                  rows={b.readings.trace.count}
                  onSeek={(row) => onSeek(alignment.lineOfB(row))}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

const formatOutcome = (check: CheckResult | undefined) => check && verdictWord(check)

function findCheck({ result }: Comparable, name: string): CheckResult | undefined {
  return result.checks.find((check) => check.name === name)
}

/** Shows a check's outcome, with a link to its witness event if it has one. */
function Verdict(props: {
  check: CheckResult | undefined
  rows: number
  onSeek: (row: number) => void
}) {
  const { check, rows, onSeek } = props
  if (check === undefined) return <span className="dim">{t('compare.notChecked')}</span>
  const { held, kind, witness } = check
  const label = t('checks.verdict', { word: verdictWord(check) })
  const event = Math.min(witness?.event ?? 0, rows)
  return (
    <span className={isViolated(check) ? 'compare-verdict failed' : 'compare-verdict'}>
      <Icon name={signOf(check)} size={13} />
      {event > 0 && !(held && kind !== 'sometimes') ? (
        <button
          type="button"
          className="link"
          title={witness?.because ?? ''}
          onClick={() => onSeek(event)}
        >
          {label}
          <Icon name="jump" size={12} />
        </button>
      ) : (
        label
      )}
    </span>
  )
}
