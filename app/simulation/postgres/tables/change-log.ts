/**
 * Builds committed row changes from trigger notices. Changes are buffered until their transaction
 * commits, and are discarded by a rollback or a rollback to a savepoint.
 */

import type { CommittedRowChange } from '../session-types.ts'
import { internalPgNoticeCodes } from '../sql/bootstrap-sql.ts'
import type { SqlStatementInfo } from '../sql/classify-statement.ts'
import { tableCopyCodes } from '../sql/table-copies.ts'
import { parsePgRowText } from '../wire/decode-values.ts'
import type { RowChangeNotice } from '../wire/response-parser.ts'
import type { TableLocation, TableTextSnapshot } from './read-tables.ts'

/** Maps the text of each row in a table to its number of occurrences. */
type RowCounts = Map<string, number>
/**
 * The committed rows of all tables. They are tracked because TRUNCATE does not report the rows that
 * it removes.
 */
export type CommittedRows = Map<string, RowCounts>

/**
 * Receives each committed or initial row in its text form. `count` is negative for a removal. A row
 * of null announces that all rows of an altered table follow.
 */
export type CommittedRowListener = (
  schema: string,
  table: string,
  row: string | null,
  count: number,
) => void

/** Buffers the row changes of one connection until their transaction commits. */
export class RowChangeLog {
  readonly #locateTable: (schema: string, table: string) => TableLocation
  readonly #rows: CommittedRows
  readonly #onRow: CommittedRowListener | undefined
  #pending: RowChangeNotice[] = []
  #savepoints: { readonly name: string; readonly length: number }[] = []

  /** All connections to one database share `rows`. */
  constructor(
    locateTable: (schema: string, table: string) => TableLocation,
    rows: CommittedRows = new Map(),
    onRow?: CommittedRowListener,
  ) {
    this.#onRow = onRow
    this.#locateTable = locateTable
    this.#rows = rows
  }

  /** Resets the log to the contents of these tables. */
  start(tables: readonly TableTextSnapshot[]): void {
    this.rollback()
    this.#rows.clear()
    for (const { schema, table, rows } of tables) {
      for (const row of rows) this.#adjustCount(schema, table, row, 1)
    }
  }

  /** Replaces all rows with the contents of these tables, and returns the deletes and inserts. */
  wipe(tables: readonly TableTextSnapshot[]): CommittedRowChange[] {
    const changes: CommittedRowChange[] = []
    for (const key of [...this.#rows.keys()]) {
      const [schema, table] = key.split('\0') as [string, string]
      this.#truncate(schema, table, this.#locateTable(schema, table), changes)
    }
    for (const { schema, table, rows } of tables) {
      const location = this.#locateTable(schema, table)
      for (const row of rows) {
        changes.push({ op: 'insert', before: null, after: parsePgRowText(row), ...location })
      }
    }
    this.start(tables)
    return changes
  }

  /** Records the effect of a statement: either a savepoint operation or changed rows. */
  recordStatement({ kind, target }: SqlStatementInfo, rows: readonly RowChangeNotice[]): void {
    if (kind === 'savepoint') this.savepoint(target)
    else if (kind === 'release') this.release(target)
    else if (kind === 'rollbackTo') this.rollbackTo(target)
    else this.add(rows)
  }

  /** Ends a transaction and returns the changes that became visible. */
  end(isCommitted: boolean): readonly CommittedRowChange[] {
    if (isCommitted) return this.commit()
    this.rollback()
    return []
  }

  /** Buffers changes whose transaction has not yet ended. */
  add(rows: readonly RowChangeNotice[]): void {
    for (const row of rows) this.#pending.push(row)
  }

  savepoint(name: string): void {
    this.#savepoints.push({ name, length: this.#pending.length })
  }

  rollbackTo(name: string): void {
    while (this.#savepoints.length > 0) {
      const savepoint = this.#savepoints.at(-1)!
      if (savepoint.name === name) {
        this.#pending.length = savepoint.length
        return
      }
      this.#savepoints.pop()
    }
  }

  release(name: string): void {
    const from = this.#savepoints.findLastIndex((savepoint) => savepoint.name === name)
    if (from >= 0) this.#savepoints.length = from
  }

  rollback(): void {
    this.#pending = []
    this.#savepoints = []
  }

  /** Commits the buffered changes and returns them in order. */
  commit(): CommittedRowChange[] {
    const pending = this.#pending
    this.rollback()
    const changes: CommittedRowChange[] = []
    for (let i = 0; i < pending.length; i++) {
      const { code, schema, table, row } = pending[i]!
      const location = this.#locateTable(schema, table)
      if (code === internalPgNoticeCodes.inserted) {
        this.#adjustCount(schema, table, row, 1)
        changes.push({ op: 'insert', before: null, after: parsePgRowText(row), ...location })
      } else if (code === internalPgNoticeCodes.deleted) {
        this.#adjustCount(schema, table, row, -1)
        changes.push({ op: 'delete', before: parsePgRowText(row), after: null, ...location })
      } else if (code === internalPgNoticeCodes.truncated) {
        this.#truncate(schema, table, location, changes)
      } else if (code === tableCopyCodes.start) {
        this.#truncate(schema, table, location, [])
        this.#onRow?.(schema, table, null, 0)
      } else if (code === tableCopyCodes.row) {
        this.#adjustCount(schema, table, row, 1)
      } else if (code === internalPgNoticeCodes.before) {
        i += this.#update(pending, i, location, changes) - 1
      }
    }
    return changes
  }

  /**
   * Pairs the notices of an update, which lists all old rows and then all new rows. Returns the
   * number of notices consumed.
   */
  #update(
    pending: readonly RowChangeNotice[],
    from: number,
    location: TableLocation,
    changes: CommittedRowChange[],
  ): number {
    let count = 0
    while (pending[from + count]?.code === internalPgNoticeCodes.before) count++
    for (let i = from; i < from + count; i++) {
      const { schema, table, row } = pending[i]!
      const after = pending[i + count]!.row
      this.#adjustCount(schema, table, row, -1)
      this.#adjustCount(schema, table, after, 1)
      changes.push({
        op: 'update',
        before: parsePgRowText(row),
        after: parsePgRowText(after),
        ...location,
      })
    }
    return 2 * count
  }

  #truncate(
    schema: string,
    table: string,
    location: TableLocation,
    changes: CommittedRowChange[],
  ): void {
    for (const [row, copies] of this.#rows.get(getTableKey(schema, table)) ?? []) {
      this.#onRow?.(schema, table, row, -copies)
      for (let i = 0; i < copies; i++) {
        changes.push({ op: 'delete', before: parsePgRowText(row), after: null, ...location })
      }
    }
    this.#rows.delete(getTableKey(schema, table))
  }

  #adjustCount(schema: string, table: string, row: string, delta: 1 | -1): void {
    this.#onRow?.(schema, table, row, delta)
    const key = getTableKey(schema, table)
    let rows = this.#rows.get(key)
    if (rows === undefined) {
      rows = new Map()
      this.#rows.set(key, rows)
    }
    const copies = (rows.get(row) ?? 0) + delta
    if (copies > 0) rows.set(row, copies)
    else rows.delete(row)
  }
}

const getTableKey = (schema: string, table: string): string => `${schema}\0${table}`
