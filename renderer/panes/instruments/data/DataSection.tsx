/** The frame and the rows that all kinds of data share. */
import { type CSSProperties, type ReactNode, useState } from 'react'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { type DataSelection, panesStore } from '../../../base/store/visible-panes.ts'
import { useStore } from '../../../create-store.ts'

const collapsedRows = 5
const expandedRows = 500

export function DataSection(props: {
  name: string
  /** Follows the name, as in `shipping queue`. */
  kind: string
  summary: string
  color: string
  /** Returns whether the section belongs to the part that the user chose on the map. */
  matches: (selection: DataSelection) => boolean
  rowCount: number
  children: (maxRows: number) => ReactNode
}) {
  const [isExpanded, setExpanded] = useState(false)
  const selection = useStore(panesStore, (state) => state.selectedData)
  const maxRows = isExpanded ? expandedRows : collapsedRows
  const more = Math.max(0, props.rowCount - maxRows)
  return (
    <section
      className="table-at"
      data-selected={(selection !== null && props.matches(selection)) || undefined}
      style={{ '--c': props.color } as CSSProperties}
    >
      <h3>
        <i className="swatch" />
        <b>{props.name}</b>
        <span>{props.kind}</span>
        <span className="grow" />
        <span className="num">{props.summary}</span>
      </h3>
      {props.children(maxRows)}
      {(more > 0 || isExpanded) && (
        <button
          type="button"
          className="more-rows"
          data-picture="none"
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded
            ? t('tables.showFewer', { more, drawn: expandedRows })
            : t('tables.showAll', { more })}
        </button>
      )}
    </section>
  )
}

/** A table of {@link ExpandableRow} elements. It is omitted if it has none. */
export function ItemTable({ columns, children }: { columns: string[]; children: ReactNode[] }) {
  if (children.length === 0) return null
  return (
    <table className="data-items">
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column}>{column}</th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  )
}

/** A message or a key. A click on the row shows `children` below it. */
export function ExpandableRow(props: {
  name: string
  cells: readonly string[]
  children: ReactNode
}) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <tr className="data-item" onClick={() => setOpen(!isOpen)}>
        <td title={props.name}>
          <button type="button" aria-expanded={isOpen}>
            <Icon name={isOpen ? 'down' : 'right'} size={12} />
            <span className="cut">{props.name}</span>
          </button>
        </td>
        {props.cells.map((cell, column) => (
          <td key={column} title={cell}>
            {cell}
          </td>
        ))}
      </tr>
      {isOpen && (
        <tr>
          <td className="data-details" colSpan={props.cells.length + 1}>
            {props.children}
          </td>
        </tr>
      )}
    </>
  )
}
