import { memo } from 'react'
import type { SqlAnswer } from '../../../app/protocol/sql-query.ts'
import { grouped } from '../../../app/trace/text/format-value.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { PlanTree } from './PlanTree.tsx'
import { planOf } from './plan.ts'
import { askingStore, theRun } from './query-store.ts'

const numeric = /^(smallint|integer|bigint|numeric|double precision|real)/

/** Postgres' codes for a table, a schema and a column that it does not know. */
const unknownName = /^(42P01|3F000|42703)$/

/** What Postgres said: rows, or why there are none. */
export function Answer() {
  const { answer, failure, waiting, asked, whole, whose } = useStore(askingStore, (state) => state)
  const phase = useRun((run) => run.phase)
  if (failure !== '') return <p className="sql-problem">{failure}</p>
  if (answer === null) {
    if (waiting) return <p className="sql-hint">{t('tables.bringingACopyOf')}</p>
    if (phase !== 'done' && phase !== 'failed') {
      return <p className="sql-hint">{t('tables.tablesCanBeAsked')}</p>
    }
    return asked === null ? <p className="sql-hint">{t('tables.theAnswerIsOf')}</p> : null
  }
  return <Told answer={answer} isWhole={whole && whose === theRun} />
}

/** What `explain` answered, as a tree; null for other answers. */
const planIn = ({ columns, rows }: SqlAnswer) =>
  columns.length === 1 && columns[0]!.name === 'QUERY PLAN'
    ? planOf(rows.flatMap(([line]) => (line ?? '').split('\n')))
    : null

const Told = memo(function Told({ answer, isWhole }: { answer: SqlAnswer; isWhole: boolean }) {
  const { columns, rows, notes, problem, tag, at } = answer
  if (problem !== null) {
    const { message, line, column, code } = problem
    const place =
      line === undefined || column === undefined ? '' : t('tables.lineColumn', { line, column })
    return (
      <p className="sql-problem" role="alert">
        {place} {message}
        {code !== undefined && unknownName.test(code) && ` ${t('tables.tablesAndColumnsBeside')}`}
      </p>
    )
  }
  const plan = planIn(answer)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
    <section className="scroll sql-answer" tabIndex={0} aria-label={t('tables.answer')}>
      {notes.map((note) => (
        <p key={note} className="sql-note">
          {note}
        </p>
      ))}
      {plan !== null ? (
        <PlanTree plan={plan} />
      ) : columns.length === 0 ? (
        <p className="sql-hint">{tag}</p>
      ) : (
        <table>
          <thead>
            <tr>
              {columns.map(({ name, type }, i) => (
                <th
                  key={`${i} ${name}`}
                  className={numeric.test(type) ? 'number' : ''}
                  title={type}
                >
                  {name} <small>{type}</small>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, i) => (
              <tr key={i}>
                {row.map((cell, place) => (
                  <td
                    key={`${place} ${columns[place]!.name}`}
                    className={numeric.test(columns[place]!.type) ? 'number' : ''}
                    title={cell ?? 'null'}
                  >
                    {cell ?? <i className="null">null</i>}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {columns.length > 0 && rows.length === 0 && (
        <p className="sql-hint">
          {isWhole ? t('tables.noRows') : t('tables.noRowsAt', { event: grouped(at) })}
        </p>
      )}
    </section>
  )
})
