import { memo } from 'react'
import type { SqlQueryResult as SqlAnswer } from '../../../../app/model/protocol/sql-query.ts'
import { formatCount } from '../../../../app/model/trace/text/format-value.ts'
import { t } from '../../../base/i18n/translate.ts'
import { useStore } from '../../../create-store.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { QueryPlanTree } from './PlanTree.tsx'
import { parseQueryPlan } from './query-plan.ts'
import { sqlQueryStore, traceTablesQueryScope } from './query-store.ts'

const numericTypes = /^(smallint|integer|bigint|numeric|double precision|real)/

/** The Postgres error codes for an unknown table, schema, and column. */
const unknownNameCodes = /^(42P01|3F000|42703)$/

/** Shows the result of the query, or explains why there is none. */
export function SqlQueryResult() {
  const {
    result,
    failure,
    waiting,
    lastRequest: lastQuery,
    isWholeRun,
    scope,
  } = useStore(sqlQueryStore, (state) => state)
  const phase = useRun((run) => run.phase)
  if (failure !== '') return <p className="sql-problem">{failure}</p>
  if (result === null) {
    if (waiting) return <p className="sql-hint">{t('tables.restoringDatabase')}</p>
    if (phase !== 'done' && phase !== 'failed') {
      return <p className="sql-hint">{t('tables.queryNeedsFinishedRun')}</p>
    }
    return lastQuery === null ? <p className="sql-hint">{t('tables.queryHelp')}</p> : null
  }
  const isTrace = scope === traceTablesQueryScope
  return <ResultTable result={result} isWhole={isWholeRun && isTrace} />
}

/** Parses the result of `explain`. Returns null for any other result. */
const extractPlan = ({ columns, rows }: SqlAnswer) =>
  columns.length === 1 && columns[0]!.name === 'QUERY PLAN'
    ? parseQueryPlan(rows.flatMap(([line]) => (line ?? '').split('\n')))
    : null

const ResultTable = memo(function ResultTable({
  result,
  isWhole,
}: {
  result: SqlAnswer
  isWhole: boolean
}) {
  const { columns, rows, notes, problem, tag, at } = result
  if (problem !== null) {
    const { message, line, column, code } = problem
    const place =
      line === undefined || column === undefined ? '' : t('tables.lineColumn', { line, column })
    return (
      <p className="sql-problem" role="alert">
        {place} {message}
        {code !== undefined && unknownNameCodes.test(code) && ` ${t('tables.schemaHint')}`}
      </p>
    )
  }
  const plan = extractPlan(result)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="scroll sql-answer" tabIndex={0} aria-label={t('tables.queryResult')}>
      {notes.map((note) => (
        <p key={note} className="sql-note">
          {note}
        </p>
      ))}
      {plan !== null ? (
        <QueryPlanTree plan={plan} />
      ) : columns.length === 0 ? (
        <p className="sql-hint">{tag}</p>
      ) : (
        <table>
          <thead>
            <tr>
              {columns.map(({ name, type }, i) => (
                <th
                  key={`${i} ${name}`}
                  className={numericTypes.test(type) ? 'number' : ''}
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
                    className={numericTypes.test(columns[place]!.type) ? 'number' : ''}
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
          {isWhole ? t('tables.noRows') : t('tables.noRowsAt', { event: formatCount(at) })}
        </p>
      )}
    </section>
  )
})
