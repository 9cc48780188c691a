import type { SessionView, TableRows } from '../../../app/model/protocol/order-types.ts'

/** Returns the indexes of the rows of a table that another session which can read does not see. */
export function findDifferingRows(table: TableRows, views: readonly SessionView[]): Set<number> {
  const differing = new Set<number>()
  for (const view of views) {
    if (typeof view === 'string') continue
    const rows = view.find(({ name }) => name === table.name)?.rows ?? []
    const unmatched = rows.map((row) => JSON.stringify(row))
    for (const [index, row] of table.rows.entries()) {
      // A table can have equal rows, so each row matches only once.
      const match = unmatched.indexOf(JSON.stringify(row))
      if (match === -1) differing.add(index)
      else unmatched.splice(match, 1)
    }
  }
  return differing
}
