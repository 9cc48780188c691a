import type { TableDefinition } from '../../../model/trace/format.ts'
import { nameCells, type TableHistoryInput } from './create-view-run.ts'

/** Returns the current rows of a live run as text. A query would change the run. */
export function deriveTables(
  history: TableHistoryInput,
): Record<string, Record<string, unknown[]>> {
  const tables: Record<string, Record<string, unknown[]>> = {}
  for (const definition of history.tableDefinitions) {
    let rows: unknown[] | undefined
    const get = (): unknown[] => {
      rows ??= applyChanges(definition, history)
      return rows
    }
    tables[definition.service] ??= {}
    Object.defineProperty(tables[definition.service], definition.table, { get, enumerable: true })
  }
  return tables
}

function applyChanges(
  { service, table, columns, rows }: TableDefinition,
  { changes }: TableHistoryInput,
): unknown[] {
  // A table without a primary key can hold equal rows.
  const counts = new Map<string, number>()
  const add = (cells: readonly (string | null)[] | null, change: number): void => {
    if (cells === null) return
    const text = JSON.stringify(nameCells(columns, cells))
    counts.set(text, (counts.get(text) ?? 0) + change)
  }
  for (const cells of rows) add(cells, 1)
  for (const change of changes) {
    if (change.service !== service || change.table !== table) continue
    add(change.before, -1)
    add(change.after, 1)
  }
  return [...counts].flatMap(([text, length]) => Array.from({ length }, () => JSON.parse(text)))
}
