/** The rows below an order: those that each session sees after a step, or those that remain. */

import { useEffect, useRef } from 'react'
import { formatSerialDifference } from '../../../app/judge/order-wording.ts'
import type {
  OrderProblem,
  OrderStep,
  OrderViews,
  SessionView,
  ShownOrder,
  TableRows,
} from '../../../app/model/protocol/order-types.ts'
import { HighlightedCode } from '../../base/controls/HighlightedCode.tsx'
import { t } from '../../base/i18n/translate.ts'
import { findDifferingRows } from './differing-rows.ts'
import { RowsTable } from './RowsTable.tsx'

const maxTableRows = 20

/** `views` are those of all sessions, with which the tables are compared. */
function Tables(props: { tables: readonly TableRows[]; views: readonly SessionView[] }) {
  if (props.tables.length === 0) return <p className="dim">{t('races.noTables')}</p>
  return (
    <div className="race-tables">
      {props.tables.map((table) => (
        <RowsTable
          key={table.name}
          table={table}
          maxRows={maxTableRows}
          caption={table.omitsUnchanged ? t('races.changedRows', { name: table.name }) : table.name}
          differing={findDifferingRows(table, props.views)}
        />
      ))}
    </div>
  )
}

export function OrderOutcome({ order }: { order: ShownOrder }) {
  return (
    <div className="order-outcome">
      <div>
        <h3>{t('races.afterward')}</h3>
        <Tables tables={order.tables} views={[]} />
      </div>
      {order.brokenInvariant && (
        <div>
          <h3>{t('orders.brokenInvariant', { line: order.brokenInvariant.line })}</h3>
          <pre>
            <HighlightedCode text={order.brokenInvariant.sql} language="sql" />
          </pre>
        </div>
      )}
      {order.serialDifferences && (
        <div>
          <h3>{t('races.serialOrders')}</h3>
          {order.serialDifferences.map((difference) => (
            <p key={difference.sessions.join()}>{formatSerialDifference(t, difference)}</p>
          ))}
        </div>
      )}
    </div>
  )
}

export function SessionViews(props: {
  sessions: readonly string[]
  /** The steps up to the selected one. */
  steps: readonly OrderStep[]
  views: OrderViews | OrderProblem | 'loading'
}) {
  const { sessions, steps, views: all } = props
  const area = useRef<HTMLDivElement>(null)
  useEffect(() => {
    area.current?.querySelector('[data-differs]')?.scrollIntoView({ block: 'nearest' })
  }, [all, steps.length])
  if (all === 'loading') return <p className="race-note dim">{t('races.loadingRows')}</p>
  if ('message' in all) return <p className="race-note">{all.message}</p>
  const views = all[steps.length - 1] ?? []
  return (
    <div ref={area} className="session-views">
      {views.map((view, session) => {
        const state = steps.findLast((step) => step.session === session)?.state ?? 'done'
        return (
          <div key={session}>
            <h3>{t('races.wouldRead', { name: sessions[session]! })}</h3>
            {typeof view === 'string' ? (
              <p className="dim">
                {t('races.cannotRead', { reason: view === 'busy' ? state : view })}
              </p>
            ) : (
              <Tables tables={view} views={views} />
            )}
          </div>
        )
      })}
    </div>
  )
}
