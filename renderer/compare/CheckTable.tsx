import { type CheckResult, isViolated, verdictWord } from '../../app/protocol/run.ts'
import { Icon } from '../controls/Icon.tsx'
import { signOf } from '../current-run/check-labels.ts'
import { t } from '../i18n/translate.ts'
import type { Comparable, Found } from './compute-comparison.ts'
import type { Names } from './run-labels.ts'

/** The checks of both runs: those whose outcome differs first. */
export function CheckTable(props: {
  found: Found
  names: Names
  /** Leads to a line of the events. */
  onSeek: (line: number) => void
}) {
  const { found, names, onSeek } = props
  const { a, b, alignment } = found
  const all = new Map(
    [...a.result.checks, ...b.result.checks].map((check) => [check.name, check.kind]),
  )
  const rows = [...all].map(([name, kind]) => {
    const inA = checkOf(a, name)
    const inB = checkOf(b, name)
    return { name, kind, inA, inB, differs: wordOf(inA) !== wordOf(inB) }
  })
  rows.sort((x, y) => Number(y.differs) - Number(x.differs))
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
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

const wordOf = (check: CheckResult | undefined) => check && verdictWord(check)

function checkOf({ result }: Comparable, name: string): CheckResult | undefined {
  return result.checks.find((check) => check.name === name)
}

/** Held or failed; a witness leads to its event. */
function Verdict(props: {
  check: CheckResult | undefined
  rows: number
  onSeek: (row: number) => void
}) {
  const { check, rows, onSeek } = props
  if (check === undefined) return <span className="dim">{t('compare.notChecked')}</span>
  const { held, kind, witness } = check
  const words = t('checks.verdict', { word: verdictWord(check) })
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
          {words}
          <Icon name="jump" size={12} />
        </button>
      ) : (
        words
      )}
    </span>
  )
}
