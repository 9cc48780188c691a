import { t } from '../../../base/i18n/translate.ts'
import type { QueryPlan, QueryPlanNode } from './query-plan.ts'

/** Shows a query plan as a tree, with each node's cost and row counts. */
export function QueryPlanTree({ plan }: { plan: QueryPlan }) {
  const maxCost = Math.max(...plan.nodes.map(({ ownCost }) => ownCost), 0.01)
  return (
    <>
      <ul className="plan" aria-label={t('tables.plan')}>
        {plan.nodes.map((node, i) => (
          <li key={i} style={{ marginLeft: node.depth * 18 }}>
            <p>
              <b>{node.title}</b>
              <span className="num">{formatRowCounts(node)}</span>
              <span
                className="plan-cost num"
                title={t('tables.costTooltip', {
                  cost: node.cost,
                  own: node.ownCost.toFixed(2),
                })}
              >
                <i style={{ width: `${(node.ownCost / maxCost) * 48}px` }} />
                {t('tables.cost', { cost: Math.round(node.ownCost) })}
              </span>
            </p>
            {node.details.map((detail, index) => (
              <small key={index}>{detail}</small>
            ))}
          </li>
        ))}
      </ul>
      {plan.summary.length > 0 && <p className="sql-note">{plan.summary.join(' · ')}</p>}
    </>
  )
}

/**
 * Formats a node's row counts, such as `12 rows, 2,500 expected`, `50 rows expected`, or `never
 * ran`.
 */
function formatRowCounts({ rows, loops, expected }: QueryPlanNode): string {
  if (loops === 0) return t('tables.neverExecuted')
  if (rows === null) return t('tables.rowsExpected', { rows: expected })
  const actualText = t('tables.rowsTimes', { rows: Math.round(rows), times: loops ?? 1 })
  return Math.round(rows) === expected
    ? actualText
    : t('tables.expected', { many: actualText, expected })
}
