/** Reads the contents of a database's tables before and after a run. */
import type { TableShape } from '../../trace/format.ts'
import { quotedName } from '../sql/roles.ts'
import { rowCells } from '../wire/decode-values.ts'
import type { Connection } from './connection.ts'
import { type Catalogue, type Table, tablesOf } from './schema-cache.ts'

/**
 * The maximum number of rows per table in a run's result. Longer tables are truncated and reported.
 */
export const finalRowsLimit = 10_000

/**
 * Initial rows are held in memory so that playback can seek. A million rows would take about 1 GB,
 * so only the first rows are read from a table with more pages than this (16 MB).
 */
const longTablePages = 2_048
const firstRowsLimit = 20_000

/** Identifies a table in the trace. */
export interface Place {
  readonly service: string
  readonly table: string
}

/** Returns a function that maps a schema and table name to the table's identity in the trace. */
export function placesOf(
  services: readonly string[],
  isShared: boolean,
): (schema: string, table: string) => Place {
  return (schema, table) => {
    if (isShared && services.includes(schema)) return { service: schema, table }
    const isPlain = schema === 'public'
    return { service: services[0]!, table: isPlain ? table : `${schema}.${table}` }
  }
}

/** A table and its rows in PostgreSQL's text format. */
export interface TableState {
  readonly schema: string
  readonly table: string
  readonly columns: readonly string[]
  /** The positions of the primary key columns. */
  readonly key: readonly number[]
  readonly rows: readonly string[]
  /** The number of rows that were omitted. */
  readonly more: number
}

/**
 * Builds the FROM and ORDER BY clauses. A table without a primary key is read in physical order.
 */
function buildFromSql({ schema, table, key }: Table): string {
  const order = key.length > 0 ? key.map(quotedName).join(', ') : 'orrery_row.ctid'
  return `from ${quotedName(schema)}.${quotedName(table)} orrery_row order by ${order}`
}

/** Reads the initial rows of every table. */
export function readTables(connection: Connection, catalogue: Catalogue): TableState[] {
  return catalogue.tables.map((row) => {
    const isLong = row.pages > longTablePages
    const limit = isLong ? ` limit ${firstRowsLimit}` : ''
    const results = connection.ask(`select orrery_row::text as row ${buildFromSql(row)}${limit}`)
    const rows = (results as { row: string }[]).map((cells) => cells.row)
    if (!isLong) return toTableState(row, rows)
    const name = `${quotedName(row.schema)}.${quotedName(row.table)}`
    const [all] = connection.ask(`select count(*)::integer as count from ${name}`)
    return toTableState(row, rows, (all as { count: number }).count - rows.length)
  })
}

function toTableState(
  { schema, table, columns, key }: Table,
  rows: readonly string[],
  more = 0,
): TableState {
  return { schema, table, columns, key: key.map((name) => columns.indexOf(name)), rows, more }
}

/** Converts a table to its representation in the trace. */
export function shapeOf(
  { schema, table, columns, key, rows, more }: TableState,
  locateTable: (schema: string, table: string) => Place,
): TableShape {
  const shape = { columns, key, rows: rows.map(rowCells), ...locateTable(schema, table) }
  return more === 0 ? shape : { ...shape, more }
}

/** Rows by service and table name. */
export type Tables = Record<string, Record<string, unknown[]>>
/** Lazily read rows by service and table name. A service without tables maps to undefined. */
export type TablesOnDemand = Record<string, Tables[string] | undefined>

/** The rows of every table at the end of a run, as objects. */
export interface FinalTables {
  /** Rows by service and table name. Each table is read on first access. */
  readonly tables: Tables
  /** The same rows for display. Timestamps are strings, because a `Date` has no microseconds. */
  readonly shown: Tables
  /** The schema of every table, including tables created during the run, without rows. */
  readonly shapes: readonly TableShape[]
  /** The accessed entries of {@link tables} that were truncated. */
  readonly cut: readonly Place[]
}

/**
 * Returns the committed rows. Reading rolls back any open transaction. `initialSchema` is the
 * schema at the start of the run, if it was read.
 */
export function readFinalTables(
  connection: Connection,
  locateTable: (schema: string, table: string) => Place,
  initialSchema: Catalogue | null,
): FinalTables {
  const tables: Tables = {}
  const shown: Tables = {}
  const shapes: TableShape[] = []
  const cut: Place[] = []
  for (const row of tablesOf(connection, initialSchema)) {
    const location = locateTable(row.schema, row.table)
    const sql = `select orrery_row.* ${buildFromSql(row)} limit ${finalRowsLimit + 1}`
    const read = (times?: null) => {
      const rows = connection.ask(sql, times)
      if (rows.length > finalRowsLimit) {
        rows.length = finalRowsLimit
        if (times !== null) cut.push(location)
      }
      return rows
    }
    shapes.push(shapeOf(toTableState(row, []), locateTable))
    tables[location.service] ??= {}
    shown[location.service] ??= {}
    const serviceTables = tables[location.service]!
    defineLazy(serviceTables, location.table, read)
    defineLazy(shown[location.service]!, location.table, () => {
      const rows = serviceTables[location.table]!
      return rows.some(hasTime) ? read(null) : rows
    })
  }
  return { tables, shown, shapes, cut }
}

const hasTime = (row: unknown): boolean => Object.values(row as object).some(isTime)

/** Whether a value is a `Date` from any realm, or an array that contains one. */
const isTime = (value: unknown): boolean =>
  Array.isArray(value)
    ? value.some(isTime)
    : typeof (value as Partial<Date> | null)?.getTime === 'function'

/** Defines a property that is computed on first access. */
function defineLazy<T>(object: Record<string, T>, name: string, compute: () => T): void {
  let found: { value: T } | null = null
  const get = () => {
    found ??= { value: compute() }
    return found.value
  }
  Object.defineProperty(object, name, { get, enumerable: true })
}

/**
 * Combines the tables of several databases. Each database is read when one of its services is first
 * accessed.
 */
export function tablesOnDemand(
  databases: readonly { readonly services: readonly string[]; readonly read: () => Tables }[],
): TablesOnDemand {
  const tables: TablesOnDemand = {}
  for (const { services, read } of databases) {
    let serviceTables: Tables | null = null
    const compute = () => {
      serviceTables ??= read()
      return serviceTables
    }
    for (const service of services) defineLazy(tables, service, () => compute()[service])
  }
  return tables
}

/** Reads all lazy tables immediately. */
export function allOf(tables: TablesOnDemand): Tables {
  const all: Tables = {}
  for (const [service, serviceTables] of Object.entries(tables)) {
    if (serviceTables !== undefined) all[service] = { ...serviceTables }
  }
  return all
}
