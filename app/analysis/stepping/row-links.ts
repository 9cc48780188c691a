/**
 * Links the statements that write a table row to those that read it. A result row is linked only
 * if exactly one row of a table that the statement names has the same values.
 */

import { appendTo } from '../../model/trace/collections.ts'
import { EventKind, type TableDefinition, type TableRowChange } from '../../model/trace/format.ts'
import type { TableRowCells } from '../../model/trace/indexes/table-history.ts'
import { findOutputName, readSqlColumns, type SqlColumns } from './sql-columns.ts'
import type { StepTree } from './step-tree.ts'

export interface RowWrite extends TableRowChange {
  /** The step at which the writing statement began, or -1. */
  readonly step: number
  /** The event at which the change became visible, or 0 if it was rolled back. */
  commit: number
  readonly row: LinkedRow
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
  readonly #outputs = new Map<string, SqlColumns['outputs']>()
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
    const pending = new Map<string, RowWrite>()
    for (const query of this.#listExecutedQueries()) {
      for (const change of written.get(query.executed) ?? []) {
        const write = this.#addWrite(change, query)
        if (write !== undefined) pending.set(getChangeKey(change), write)
      }
      if (query.answered !== 0 && trace.kind(query.answered) === EventKind.rows)
        this.#linkResult(query)
      for (const change of committed.get(query.executed) ?? []) {
        const write = pending.get(getChangeKey(change)) ?? this.#addWrite(change, query)
        pending.delete(getChangeKey(change))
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
    const row = this.#getRow(table, (change.before ?? change.after)!)
    if (change.after !== null) this.#tables.get(table)!.set(getRowKey(table, change.after), row)
    const write = { ...change, step: query.step, commit: 0, row }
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
    const { steps, origins } = this.#tree
    const { trace } = steps
    const result = trace.payload(query.answered)
    if (query.step < 0 || !Array.isArray(result) || query.tables.length === 0) return
    const params = [trace.payload(query.event)].flat().map(toCellText)
    const sql = trace.name(query.event)
    if (!this.#outputs.has(sql)) this.#outputs.set(sql, readSqlColumns(sql)?.outputs)
    const outputs = this.#outputs.get(sql)
    const aliases = [...sql.matchAll(/(\w+)(?:::\w+)? as "?(\w+)/gi)]
    const isVisible = (write: RowWrite): boolean =>
      write.commit !== 0 || origins[write.step] === origins[query.step]
    for (const table of query.tables) {
      const names = table.columns.map((column) =>
        outputs
          ? (findOutputName(outputs, table.table, column) ?? '')
          : (aliases.find(([, from]) => from === column)?.[2] ?? column),
      )
      for (const [index, object] of result.entries()) {
        const cells = names.map((name) =>
          toCellText(Object.hasOwn(object, name) ? object[name] : undefined),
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
        if (!names.some((name) => Object.hasOwn(object, name))) break
        const candidates = this.#listCandidates(table, cells, params, query)
        // A replica or a snapshot can return an older version of the row.
        let rows = candidates.filter(
          (row) =>
            matches(row.cells) ||
            row.writes.some(({ before, after }) => matches(after) || matches(before)),
        )
        if (rows.length > 1)
          rows = rows.filter((row) =>
            documents.every((json, column) => isSameJson(json, row.cells[column])),
          )
        if (rows.length !== 1) continue
        const row = rows[0]!
        const isReturned = query.writes.some((write) => write.row === row)
        const writer = row.writes.findLast(
          (write) =>
            write.event < query.executed &&
            isVisible(write) &&
            (isReturned || matches(write.after)),
        )
        const read = { step: query.step, event: query.answered, index, row, writer }
        row.reads.push(read)
        query.reads.push(read)
      }
    }
  }

  /**
   * The key of a row is in the result or, as in `select stock … where id = $1`, in the parameters.
   */
  #listCandidates(
    table: TableDefinition,
    cells: readonly unknown[],
    params: readonly unknown[],
    query: StepQuery,
  ): LinkedRow[] {
    const rows = this.#tables.get(table)!
    const missing = table.key.filter((column) => cells[column] === undefined)
    const find = (known: readonly unknown[]): LinkedRow | [] =>
      rows.get(getRowKey(table, known)) ?? []
    if (table.key.length > 0 && missing.length === 0) return [cells].flatMap(find)
    const written = query.writes.map(({ row }) => row).filter((row) => row.table === table)
    if (written.length > 0) return written
    const byParam =
      missing.length === 1
        ? [...new Set(params)].flatMap((param) => find(cells.with(missing[0]!, param)))
        : []
    if (byParam.length > 0 || rows.size > maxScannedRows) return byParam
    const live = [...new Set(rows.values())].filter(({ isDeleted }) => !isDeleted)
    const named = live.filter((row) =>
      missing.every((column) => params.includes(row.cells[column])),
    )
    return named.length > 0 ? named : live
  }
}
