/**
 * Links the statements that write a table row to those that read it. A result row is linked only
 * if exactly one row of a table that the statement names has the returned values and those that
 * the `where` clause requires.
 */

import { appendTo } from '../../model/trace/collections.ts'
import { EventKind, type TableDefinition, type TableRowChange } from '../../model/trace/format.ts'
import type { TableRowCells } from '../../model/trace/indexes/table-history.ts'
import {
  findOutputName,
  readSqlColumns,
  refersTo,
  returnsRowsOf,
  type SqlColumns,
} from './sql-columns.ts'
import type { StepTree } from './step-tree.ts'

export interface RowWrite extends TableRowChange {
  /** The step at which the writing statement began, or -1. */
  readonly step: number
  /** The event at which the change became visible, or 0 if it was rolled back. */
  commit: number
  readonly row: LinkedRow
  /** The write whose result it replaced, unless that result is from before the run. */
  readonly previous: RowWrite | undefined
}

export interface RowRead {
  readonly step: number
  /** The `rows` event, and the position in its result. */
  readonly event: number
  readonly index: number
  readonly row: LinkedRow
  /** The write before the reading statement, unless the row is from before the run. */
  readonly writer: RowWrite | undefined
}

export interface LinkedRow {
  readonly table: TableDefinition
  cells: TableRowCells
  isDeleted: boolean
  readonly writes: RowWrite[]
  readonly reads: RowRead[]
}

/** One SQL statement of a step. */
export interface StepQuery {
  /** The `query` event, whose name is the SQL and whose payload has the parameters. */
  readonly event: number
  readonly step: number
  /** The `execute` event, and the `rows` or `refuse` event. They are 0 if they did not occur. */
  executed: number
  answered: number
  /** The tables of its database whose names occur in the statement. */
  readonly tables: readonly TableDefinition[]
  readonly reads: RowRead[]
  readonly writes: RowWrite[]
  /** The writes that this statement committed, which include those of its transaction. */
  readonly commits: RowWrite[]
}

/** A result without the primary key is compared with at most this many rows. */
const maxScannedRows = 300

/** Returns a value in PostgreSQL's text format, or undefined for a type that is not compared. */
export function toCellText(value: unknown): string | null | undefined {
  if (typeof value === 'boolean') return value ? 't' : 'f'
  if (value === null) return null
  return typeof value === 'object' || value === undefined ? undefined : String(value)
}

function isSameJson(json: string | undefined, cell: string | null | undefined): boolean {
  try {
    return json === undefined || JSON.stringify(JSON.parse(cell ?? 'null')) === json
  } catch {
    // The column has another type, such as an array.
    return true
  }
}

const getRowKey = ({ key }: TableDefinition, cells: readonly unknown[]): string =>
  JSON.stringify(key.length === 0 ? cells : key.map((column) => cells[column]))
const getChangeKey = ({ service, table, before, after }: TableRowChange): string =>
  JSON.stringify([service, table, before, after])

export class RowLinks {
  readonly queriesByStep = new Map<number, StepQuery[]>()
  /** The committed writes, in the order of their commits. */
  readonly commits: RowWrite[] = []
  readonly #tree: StepTree
  readonly #tables = new Map<TableDefinition, Map<string, LinkedRow>>()
  readonly #statements = new Map<string, SqlColumns | undefined>()
  readonly #predecessors: ReadonlyMap<number, number>
  readonly #writesByEvent = new Map<number, RowWrite[]>()
  /** Rows that have had an identical copy in a table without a primary key. */
  readonly #duplicates = new Set<LinkedRow>()
  readonly #namedTables = new Map<string, TableDefinition[]>()

  constructor(
    tree: StepTree,
    shapes: readonly TableDefinition[],
    changes: readonly TableRowChange[],
  ) {
    this.#tree = tree
    for (const table of shapes) {
      this.#tables.set(table, new Map())
      for (const cells of table.rows) this.#getRow(table, cells)
    }
    const { trace, flow } = tree.steps
    const [written, committed] = [
      new Map<number, TableRowChange[]>(),
      new Map<number, TableRowChange[]>(),
    ]
    for (const write of flow.writes) appendTo(written, write.event, write)
    for (const change of changes) appendTo(committed, change.event, change)
    this.#predecessors = new Map(flow.predecessors.map(({ event, previous }) => [event, previous]))
    for (const query of this.#listExecutedQueries()) {
      for (const change of written.get(query.executed) ?? []) this.#addWrite(change, query)
      if (query.answered !== 0 && trace.kind(query.answered) === EventKind.rows)
        this.#linkResult(query)
      if (!committed.has(query.executed)) continue
      const pending = new Map<string, RowWrite[]>()
      for (const event of this.#listOwnStatements(query).reverse())
        for (const write of this.#writesByEvent.get(event) ?? [])
          appendTo(pending, getChangeKey(write), write)
      for (const change of committed.get(query.executed)!) {
        const write = pending.get(getChangeKey(change))?.shift() ?? this.#addWrite(change, query)
        if (write === undefined) continue
        write.commit = query.executed
        write.row.cells = write.after ?? write.row.cells
        write.row.isDeleted = write.after === null
        query.commits.push(write)
        this.commits.push(write)
      }
    }
  }

  /** Returns the write that gave a row its contents as of a trace row. */
  findWriter(
    service: string,
    name: string,
    cells: TableRowCells,
    at: number,
  ): RowWrite | undefined {
    const table = this.#findTable({ service, table: name })
    const row = table && this.#tables.get(table)!.get(getRowKey(table, cells))
    return row?.writes.findLast(({ commit }) => commit !== 0 && commit <= at)
  }

  /** Returns a row from before the run, unless several databases have the same one. */
  findInitialRow(name: string, cells: TableRowCells): LinkedRow | undefined {
    const text = JSON.stringify(cells)
    const tables = [...this.#tables.keys()].filter(
      ({ table, rows }) => table === name && rows.some((row) => JSON.stringify(row) === text),
    )
    return tables.length === 1 ? this.#getRow(tables[0]!, cells) : undefined
  }

  /** Lists a statement and those whose uncommitted writes it sees, newest first. */
  #listOwnStatements({ executed }: StepQuery): number[] {
    const events = [executed]
    for (const event of events)
      if (this.#predecessors.has(event)) events.push(this.#predecessors.get(event)!)
    return events
  }

  /** The queries are processed in order, so a later commit has not been recorded yet. */
  #isVisible(write: RowWrite, query: StepQuery): boolean {
    return write.commit !== 0 || this.#listOwnStatements(query).includes(write.event)
  }

  #findTable({ service, table }: { service: string; table: string }): TableDefinition | undefined {
    for (const shape of this.#tables.keys())
      if (shape.service === service && shape.table === table) return shape
    return undefined
  }

  #getRow(table: TableDefinition, cells: TableRowCells): LinkedRow {
    const [rows, key] = [this.#tables.get(table)!, getRowKey(table, cells)]
    if (!rows.has(key)) rows.set(key, { table, cells, isDeleted: false, writes: [], reads: [] })
    return rows.get(key)!
  }

  #addWrite(change: TableRowChange, query: StepQuery): RowWrite | undefined {
    const table = this.#findTable(change)
    if (table === undefined) return undefined
    const { before, after } = change
    const rows = this.#tables.get(table)!
    const existing = after && rows.get(getRowKey(table, after))
    const row = this.#getRow(table, (before ?? after)!)
    if (table.key.length === 0 && existing && !existing.isDeleted && (!before || existing !== row))
      this.#duplicates.add(row)
    if (after !== null) rows.set(getRowKey(table, after), row)
    const previous = row.writes.findLast(
      (other) =>
        JSON.stringify(other.after) === JSON.stringify(before) && this.#isVisible(other, query),
    )
    const write = { ...change, step: query.step, commit: 0, row, previous }
    appendTo(this.#writesByEvent, query.executed, write)
    row.writes.push(write)
    query.writes.push(write)
    return write
  }

  #listExecutedQueries(): StepQuery[] {
    const { trace } = this.#tree.steps
    const byEvent = new Map<number, StepQuery>()
    const executed: StepQuery[] = []
    for (let event = 1; event <= trace.count; event++) {
      const kind = trace.kind(event)
      if (kind === EventKind.query) {
        const step = this.#tree.stepsByEvent.get(event) ?? -1
        const tables = this.#listNamedTables(event)
        const query = {
          event,
          step,
          executed: 0,
          answered: 0,
          tables,
          reads: [],
          writes: [],
          commits: [],
        }
        byEvent.set(event, query)
        if (step >= 0) appendTo(this.queriesByStep, step, query)
      } else if (kind >= EventKind.execute && kind <= EventKind.refuse) {
        const query = byEvent.get(trace.parent(event))
        if (query === undefined) continue
        if (kind !== EventKind.execute) query.answered ||= event
        else if (query.executed === 0) {
          query.executed = event
          byEvent.set(event, query)
          executed.push(query)
        }
      }
    }
    return executed
  }

  #listNamedTables(event: number): TableDefinition[] {
    const { trace } = this.#tree.steps
    const key = `${trace.instance(event)} ${trace.nameIndex(event)}`
    if (!this.#namedTables.has(key)) {
      const words = new Set(
        trace
          .name(event)
          .toLowerCase()
          // A column can have the name of a table.
          .replace(/\b(select|set|returning)\b.*?(?=\b(from|into|join|update)\b|$)/gs, '')
          .match(/[\p{L}\w]+/gu),
      )
      const { name, service, database } = trace.lane(trace.instance(event))
      const named = [...this.#tables.keys()].filter(({ table }) =>
        words.has(table.replace(/.*\./, '').toLowerCase()),
      )
      const own = named.filter((table) => table.service === name || table.service === service)
      const shared = named.filter(
        (table) =>
          !own.some((other) => other.table === table.table) &&
          trace.lanes.some((lane) => lane.service === table.service && lane.database === database),
      )
      this.#namedTables.set(key, [...own, ...shared])
    }
    return this.#namedTables.get(key)!
  }

  #linkResult(query: StepQuery): void {
    const { trace } = this.#tree.steps
    const result = trace.payload(query.answered)
    if (query.step < 0 || !Array.isArray(result) || query.tables.length === 0) return
    const params = [trace.payload(query.event)].flat().map(toCellText)
    const sql = trace.name(query.event)
    if (!this.#statements.has(sql)) this.#statements.set(sql, readSqlColumns(sql))
    const statement = this.#statements.get(sql)
    const outputs = statement?.outputs
    const aliases = [...sql.matchAll(/\b(\w+)(?:::\w+)? as "?(\w+)/gi)]
    for (const table of query.tables) {
      if (outputs && !returnsRowsOf(statement, table.table)) continue
      const required = table.columns.map((name) => {
        const value = statement?.equalities.find(
          ({ column }) => column.name === name && refersTo(column.table, table.table),
        )?.value
        return typeof value === 'number' ? params[value] : value
      })
      const names = table.columns.map((column) =>
        outputs
          ? (findOutputName(outputs, table.table, column) ?? '')
          : (aliases.find(([, from]) => from === column)?.[2] ?? column),
      )
      for (const [index, object] of result.entries()) {
        const returned = names.filter((name) => Object.hasOwn(object, name))
        if (returned.length === 0) break
        // An outer join returns nulls in place of a missing row.
        if (/\bjoin\b/i.test(sql) && returned.every((name) => object[name] === null)) continue
        const cells = names.map((name, column) =>
          returned.includes(name) ? toCellText(object[name]) : required[column],
        )
        const documents = names
          .map((name) => object[name])
          .map((value) =>
            typeof value === 'object' && value !== null && !(value instanceof Date)
              ? JSON.stringify(value)
              : undefined,
          )
        const matches = (stored: TableRowCells | null): boolean =>
          stored !== null &&
          cells.every((cell, column) => cell === undefined || cell === stored[column])
        // A replica or a snapshot can return an older version of the row.
        const listMatches = (row: LinkedRow) => this.#listVersions(row, query).filter(matches)
        let rows = this.#listCandidates(table, cells, query).filter(
          (row) => listMatches(row).length > 0,
        )
        if (rows.length > 1)
          rows = rows.filter((row) =>
            listMatches(row).some((stored) =>
              documents.every((json, column) => isSameJson(json, stored[column])),
            ),
          )
        if (rows.length !== 1 || this.#duplicates.has(rows[0]!)) continue
        const row = rows[0]!
        const isReturned = query.writes.some((write) => write.row === row)
        const writer = row.writes.findLast(
          (write) =>
            write.event < query.executed &&
            this.#isVisible(write, query) &&
            (isReturned || matches(write.after)),
        )
        const read = { step: query.step, event: query.answered, index, row, writer }
        row.reads.push(read)
        query.reads.push(read)
      }
    }
  }

  /** Lists the contents that a row has had, except for writes that the query cannot see. */
  #listVersions({ cells, writes }: LinkedRow, query: StepQuery): TableRowCells[] {
    const initial = writes.length === 0 ? cells : writes[0]!.before
    const later = writes.filter((write) => this.#isVisible(write, query))
    return [initial, ...later.flatMap(({ before, after }) => [before, after])].filter(
      (version) => version !== null,
    )
  }

  /** The candidates include the row that was returned, or else there are none. */
  #listCandidates(
    table: TableDefinition,
    cells: readonly unknown[],
    query: StepQuery,
  ): LinkedRow[] {
    const rows = this.#tables.get(table)!
    if (table.key.length > 0 && table.key.every((column) => cells[column] !== undefined)) {
      const row = rows.get(getRowKey(table, cells))
      return row ? [row] : []
    }
    const written = query.writes.map(({ row }) => row).filter((row) => row.table === table)
    if (written.length > 0) return written
    return table.more || rows.size > maxScannedRows ? [] : [...new Set(rows.values())]
  }
}
