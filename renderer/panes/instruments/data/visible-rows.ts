/** Selects the table rows to display and describes how each one last changed. */
import type {
  TableRowCells,
  TableSnapshot,
} from '../../../../app/model/trace/indexes/table-history.ts'

export interface DisplayedTableRow {
  readonly slot: number
  /** The current cells, or the previous cells if the row was just deleted. */
  readonly cells: TableRowCells
  readonly change: 'none' | 'added' | 'removed' | 'changed'
  /** The previous values of the changed cells, by column index. */
  readonly before: ReadonlyMap<number, string | null>
}

/** The rows around the last change, or else the last rows, in table order. */
export interface VisibleTableRows {
  readonly rows: readonly DisplayedTableRow[]
  /** The numbers of hidden rows above and below. */
  readonly above: number
  readonly below: number
}

/** Selects at most `maxRows` rows around the last change. */
export function selectVisibleTableRows(table: TableSnapshot, maxRows: number): VisibleTableRows {
  const present: number[] = []
  for (let slot = 0; slot < table.slots.length; slot++) {
    if (table.slots[slot] !== null || table.changed.has(slot)) present.push(slot)
  }
  const focus = [...table.changed.keys()].sort((a, b) => a - b)[0]
  const focusIndex = focus === undefined ? present.length - 1 : present.indexOf(focus)
  const idealStart = Math.min(focusIndex - Math.floor(maxRows * 0.6), present.length - maxRows)
  const from = Math.max(0, idealStart)
  const shown = present.slice(from, from + maxRows)
  return {
    rows: shown.map((slot) => createDisplayRow(table, slot)),
    above: from,
    below: present.length - from - shown.length,
  }
}

function createDisplayRow(table: TableSnapshot, slot: number): DisplayedTableRow {
  const current = table.slots[slot] ?? null
  const changed = table.changed.has(slot)
  const previous = table.changed.get(slot) ?? null
  const previousCells = new Map<number, string | null>()
  if (!changed) return { slot, cells: current ?? [], change: 'none', before: previousCells }
  if (current === null)
    return { slot, cells: previous ?? [], change: 'removed', before: previousCells }
  if (previous === null) return { slot, cells: current, change: 'added', before: previousCells }
  for (const [column, cell] of current.entries()) {
    if (cell !== previous[column]) previousCells.set(column, previous[column] ?? null)
  }
  return {
    slot,
    cells: current,
    change: previousCells.size === 0 ? 'none' : 'changed',
    before: previousCells,
  }
}

/**
 * Finds the columns that contain only numbers. They are right-aligned so that the digits line up.
 */
export function detectNumericColumns(
  rows: readonly DisplayedTableRow[],
  columns: number,
): boolean[] {
  return Array.from({ length: columns }, (_, column) => {
    const cells = rows.map(({ cells }) => cells[column] ?? null).filter((cell) => cell !== null)
    return cells.length > 0 && cells.every((cell) => /^-?\d+(\.\d+)?$/.test(cell))
  })
}

/** Formats a cell for display. Timestamps lose their offset, because a run always uses UTC. */
export function formatTableCell(cell: string): string {
  return /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)?\+00$/.test(cell) ? cell.slice(0, -3) : cell
}
