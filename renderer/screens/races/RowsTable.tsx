import type { TextRows } from '../../../app/model/protocol/order-types.ts'
import { t } from '../../base/i18n/translate.ts'

/** Rows are sorted for display, because an update moves a row to the end of its table. */
const collator = new Intl.Collator('en', { numeric: true })

/** Shows the first rows of a result, or of a table if it has a caption. */
export function RowsTable(props: {
  table: TextRows
  maxRows: number
  caption?: string
  /** The indexes of the rows to mark. They are shown even beyond `maxRows`. */
  differing?: ReadonlySet<number>
}) {
  const { table, maxRows, caption, differing } = props
  const rows = [...table.rows.entries()]
  if (caption) rows.sort(([, a], [, b]) => collator.compare(a.join(), b.join()))
  const shown = rows.filter(([index], position) => position < maxRows || differing?.has(index))
  const more = rows.length - shown.length
  const note = rows.length === 0 ? t('orders.noRows') : more > 0 && t('races.moreRows', { more })
  return (
    <table className="race-rows">
      {caption && <caption>{caption}</caption>}
      <thead>
        <tr>
          {table.columns.map((name, column) => (
            <th key={column}>{name}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {shown.map(([index, row]) => (
          <tr key={index} data-differs={differing?.has(index) || undefined}>
            {row.map((cell, column) => (
              <td key={column}>
                {column === 0 && differing?.has(index) && (
                  <span className="hidden-text">{t('races.differs')} </span>
                )}
                {cell ?? <i>null</i>}
              </td>
            ))}
          </tr>
        ))}
        {note && (
          <tr>
            <td className="dim" colSpan={table.columns.length || 1}>
              {note}
            </td>
          </tr>
        )}
      </tbody>
    </table>
  )
}
