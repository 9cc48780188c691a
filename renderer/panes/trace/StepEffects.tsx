import { type ReactNode, useMemo, useState } from 'react'
import { findQuery } from '../../../app/analysis/stepping/main-step.ts'
import type { Route } from '../../../app/analysis/stepping/route.ts'
import type { RowWrite } from '../../../app/analysis/stepping/row-links.ts'
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import {
  describeEventDetail,
  formatEventPeer,
} from '../../../app/model/trace/text/describe-event.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { jumpToStep, useStepping } from '../../workspace/stepping/stepping-store.ts'
import { ChunkList } from './ChunkList.tsx'
import { isFailure } from './describe-visit.ts'
import { LockWaits } from './LockWaits.tsx'
import { OriginButton } from './origin/OriginButton.tsx'
import { listStepTables, type StepTable } from './step-rows.ts'
import { nameOrigin } from './step-text.ts'

const maxDetailLength = 4_000
const rowsPerPage = 30

/**
 * Shows what an event sent, what came back at `outcome`, and the rows of a SQL statement, all as of
 * the trace row `at`.
 */
export function StepEffects(props: {
  label: string
  event: number
  outcome: number
  at: number
  note?: string
  children?: ReactNode
}) {
  const { event, at, note } = props
  const { recording, route } = useStepping()
  const trace = useRun((state) => state.reader)
  const history = useRun((state) => state.tables)
  const run = recording?.run
  const query = run && findQuery(run, event)
  const tables = useMemo(
    () => (run && query && history ? listStepTables(run, query, history.seek(at), at) : []),
    [run, query, history, at],
  )
  const outcome = query?.answered || props.outcome
  const isEmptyResult =
    query?.tables.length === 0 &&
    outcome > 0 &&
    !isFailure(trace, outcome) &&
    trace.value(outcome) === 0
  const result =
    outcome > 0 && outcome <= at && !isEmptyResult
      ? describeEventDetail(trace, outcome, maxDetailLength)
      : ''
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="step-panel step-effects scroll" tabIndex={0} aria-label={props.label}>
      {props.children}
      {event === 0 ? (
        !props.children && (
          <>
            <h3>{props.label}</h3>
            <p className="dim">{t('trace.noEffects')}</p>
          </>
        )
      ) : (
        <>
          <LockWaits {...{ event, at }} />
          {run &&
            route &&
            tables.map((table, index) => (
              <Rows
                key={`${event}/${index}`}
                {...table}
                {...{ run, route, at }}
                note={index === 0 ? note : undefined}
              />
            ))}
          {tables.length === 0 && !props.children && (
            <h3>
              <span className="cut">
                {query
                  ? t('trace.statement')
                  : formatEventPeer(trace, event) || trace.kindName(event)}
              </span>{' '}
              <small>{note}</small>
            </h3>
          )}
          <p className="step-data">
            <OriginButton label={trace.name(event)} subject={{ event }}>
              {describeEventDetail(trace, event, maxDetailLength)}
            </OriginButton>
          </p>
          {result && (
            <p className="step-data" data-failed={isFailure(trace, outcome)}>
              ⇒{' '}
              {query ? (
                result
              ) : (
                <OriginButton label={trace.name(event)} subject={{ event: outcome }}>
                  {result}
                </OriginButton>
              )}
            </p>
          )}
          <ChunkList {...{ event, at }} />
        </>
      )}
    </section>
  )
}

function Rows(
  props: StepTable & { run: SteppedRun; route: Route; at: number; note: string | undefined },
) {
  const { run, route, table, count, rows, at, note } = props
  const { steps, tree } = run
  const [limit, setLimit] = useState(rowsPerPage)
  const linkTo = (write: RowWrite | undefined, content: ReactNode): ReactNode =>
    write === undefined || write.step < 0 ? (
      content
    ) : (
      <button
        type="button"
        className="step-link"
        title={t('trace.goToWriter', { name: nameOrigin(run, tree.origins[write.step]!) })}
        onClick={() => jumpToStep(steps.last(write.step))}
      >
        {content}
      </button>
    )
  const showCell = (write: RowWrite | undefined, column: number, cell: unknown): ReactNode =>
    write?.after ? (
      <OriginButton
        label={[
          `${table.table}.${table.columns[column]}`,
          ...table.key.map((at) => write.after![at]),
        ].join(' · ')}
        subject={{ event: write.event, table: table.table, cells: write.after, column }}
      >
        {String(cell)}
      </OriginButton>
    ) : (
      String(cell)
    )
  const describeWrite = (write: RowWrite | undefined): string => {
    if (write === undefined) return t('trace.initialRow')
    if (write.commit === 0) return t('trace.neverCommitted')
    if (write.commit > at) return t('trace.uncommitted')
    const time = formatTime(steps.trace.time(write.commit))
    return tree.origins[write.step] === route.origin ? t('trace.byThisRequest', { time }) : time
  }
  // The changed columns follow the key, because a wide table has to scroll.
  const isChanged = (column: number): boolean =>
    rows.some(
      ({ use, writer, cells }) =>
        use === 'written' && writer?.before && writer.before[column] !== cells[column],
    )
  const rank = (column: number): number =>
    table.key.includes(column) ? 0 : isChanged(column) ? 1 : 2
  const columns = [...table.columns.keys()].sort((a, b) => rank(a) - rank(b))
  return (
    <>
      <h3>
        {table.table}{' '}
        <small>{[t('trace.rowCount', { count }), note].filter(Boolean).join(' · ')}</small>
      </h3>
      {rows.length > 0 && (
        <table className="step-rows" aria-label={table.table}>
          <thead>
            <tr>
              {columns.map((column) => (
                <th key={column}>{table.columns[column]}</th>
              ))}
              <th>{t('trace.written')}</th>
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, limit).map(({ cells, use, writer }, index) => {
              const change = use === 'written' ? writer : undefined
              const earlier = change?.before
                ? run.rows.findWriter(table.service, table.table, change.before, change.event - 1)
                : undefined
              return (
                <tr key={index} data-use={use}>
                  {columns.map((column) => {
                    const [before, after] = [change?.before?.[column], cells[column]]
                    const isReplaced =
                      before !== undefined && (before !== after || change?.op === 'delete')
                    return (
                      <td key={column} title={String(after)} data-changed={isReplaced}>
                        {isReplaced && linkTo(earlier, <del>{String(before)}</del>)}
                        {change?.op !== 'delete' && isReplaced && ' → '}
                        {change?.op !== 'delete' && showCell(writer, column, after)}
                      </td>
                    )
                  })}
                  <td>{linkTo(writer, describeWrite(writer))}</td>
                </tr>
              )
            })}
          </tbody>
        </table>
      )}
      {rows.length > limit && (
        <button type="button" className="step-link" onClick={() => setLimit(limit * 4)}>
          {t('trace.moreChildren', { count: rows.length - limit })}
        </button>
      )}
    </>
  )
}
