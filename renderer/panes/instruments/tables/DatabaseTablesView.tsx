import { type CSSProperties, memo, useState } from 'react'
import { getServiceOfInstance } from '../../../../app/model/trace/fault-target-names.ts'
import type { TableSnapshot } from '../../../../app/model/trace/indexes/table-history.ts'
import { formatShortcut } from '../../../base/commands/command-registry.ts'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { getServiceColorByName } from '../../../base/theme/colors.ts'
import { listServicesInColorOrder } from '../../../workspace/current-run/service-order.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import {
  type DisplayedTableRow,
  detectNumericColumns,
  formatTableCell,
  selectVisibleTableRows,
} from './visible-rows.ts'
import './tables.css'

const collapsedRows = 5
const expandedRows = 500

/** Shows each service's tables as they are after the event at the cursor. */
export function DatabaseTablesView() {
  const tables = useRun((run) => run.tables)
  const cursorRow = useRun((run) => run.cursorRow)
  const reader = useRun((run) => run.reader)
  const phase = useRun((run) => run.phase)
  const isRecording = useRun((run) => run.phase === 'done' && run.run === null)
  if (tables === null) return <NoTables phase={phase} />
  const services = listServicesInColorOrder(reader)
  const shown = tables.seek(cursorRow)
  if (shown.length === 0) {
    return (
      <EmptyState>
        <p>{isRecording ? t('consent.noTables') : t('tables.noTables')}</p>
      </EmptyState>
    )
  }
  const nowUs = cursorRow === 0 ? 0 : reader.time(cursorRow)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="scroll tables" tabIndex={0} aria-label={t('tables.tables')}>
      {shown.map((table) => (
        <TableView
          key={`${table.service} ${table.table}`}
          table={table}
          at={cursorRow}
          color={getServiceColorByName(services, getServiceOfInstance(table.service))}
          fresh={table.changedAt !== 0 && reader.time(table.changedAt) === nowUs}
        />
      ))}
    </section>
  )
}

function NoTables({ phase }: { phase: string }) {
  return (
    <EmptyState>
      <p>{t('tables.empty')}</p>
      {phase === 'running' || phase === 'starting' ? (
        <p>{t('tables.waitingForRunEnd')}</p>
      ) : (
        <p>{t('instrument.pressRun', { keys: formatShortcut('run') ?? '' })}</p>
      )}
    </EmptyState>
  )
}

/** Shows one table. `fresh` means that its last change happened at the cursor's time. */
const TableView = memo(
  function TableView(props: { table: TableSnapshot; at: number; color: string; fresh: boolean }) {
    const { table, color, fresh } = props
    const [isExpanded, setExpanded] = useState(false)
    const { rows, above, below } = selectVisibleTableRows(
      table,
      isExpanded ? expandedRows : collapsedRows,
    )
    const numeric = detectNumericColumns(rows, table.columns.length)
    const hiddenRows = above + below
    return (
      <section className="table-at" style={{ '--c': color } as CSSProperties}>
        <h3>
          <i className="swatch" />
          <b>{table.service}</b>
          <span>{table.table}</span>
          <span className="grow" />
          <span className="num">{t('tables.rows', { rows: table.count, more: table.more })}</span>
        </h3>
        <table>
          <thead>
            <tr>
              <th>
                <span className="hidden-text">{t('tables.change')}</span>
              </th>
              {table.columns.map((column, i) => (
                <th key={column} className={numeric[i] ? 'number' : undefined}>
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Row key={row.slot} row={row} numeric={numeric} fresh={fresh} />
            ))}
            {table.count === 0 && rows.length === 0 && (
              <tr>
                <td />
                <td colSpan={table.columns.length} className="nothing">
                  {t('tables.noRowsYet')}
                </td>
              </tr>
            )}
          </tbody>
        </table>
        {(hiddenRows > 0 || isExpanded) && (
          <button
            type="button"
            className="more-rows"
            data-picture="none"
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded
              ? t('tables.showFewer', { more: hiddenRows, drawn: expandedRows })
              : t('tables.showAll', { more: hiddenRows })}
          </button>
        )}
      </section>
    )
  },
  (a, b) => a.at === b.at && a.color === b.color && a.table.slots === b.table.slots,
)

const changeSymbols = { none: '', added: '+', removed: '−', changed: '±' } as const
const changeLabels = { none: '', added: 'added', removed: 'removed', changed: 'changed' } as const

function Row({
  row,
  numeric,
  fresh,
}: {
  row: DisplayedTableRow
  numeric: boolean[]
  fresh: boolean
}) {
  const { cells, change, before } = row
  return (
    <tr className={`${change}${fresh ? ' fresh' : ''}`}>
      <td className="change">
        <span aria-hidden="true">{changeSymbols[change]}</span>
        <span className="hidden-text">{changeLabels[change]}</span>
      </td>
      {cells.map((cell, column) => {
        const previous = before.get(column)
        const classNames = [numeric[column] && 'number', previous !== undefined && 'changed-cell']
        return (
          <td key={column} className={classNames.filter(Boolean).join(' ')} title={cell ?? 'null'}>
            {previous !== undefined && (
              <>
                <s>{previous === null ? 'null' : formatTableCell(previous)}</s>{' '}
              </>
            )}
            {cell === null ? <i className="null">null</i> : formatTableCell(cell)}
          </td>
        )
      })}
    </tr>
  )
}
