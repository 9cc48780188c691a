import {
  type CheckResult,
  getCheckResultLabel,
  isCheckViolated,
} from '../../app/protocol/run-types.ts'
import { Icon } from '../controls/Icon.tsx'
import { getCheckIcon } from '../current-run/check-labels.ts'
import { t } from '../i18n/translate.ts'
import type { ComparableRun, RunDiff } from './compute-comparison.ts'
import type { ComparedRunNames } from './run-labels.ts'

/** Lists the checks of both runs, starting with those whose outcomes differ. */
export function CheckComparisonTable(props: {
  diff: RunDiff
  names: ComparedRunNames
  /** Navigates to a line of the aligned event list. */
  onSeek: (line: number) => void
}) {
  const { diff, names, onSeek } = props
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
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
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
                  rows={a.indexes.trace.count}
                  onSeek={(row) => onSeek(alignment.lineOfA(row))}
                />
              </td>
              <td>
                <Verdict
                  check={inB}
                  rows={b.indexes.trace.count}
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

const formatOutcome = (check: CheckResult | undefined) => check && getCheckResultLabel(check)

function findCheck({ result }: ComparableRun, name: string): CheckResult | undefined {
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
  const label = t('checks.verdict', { word: getCheckResultLabel(check) })
  const event = Math.min(witness?.event ?? 0, rows)
  return (
    <span className={isCheckViolated(check) ? 'compare-verdict failed' : 'compare-verdict'}>
      <Icon name={getCheckIcon(check)} size={13} />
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
