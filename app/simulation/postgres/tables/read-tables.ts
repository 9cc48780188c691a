/** Reads the contents of a database's tables before and after a run. */
import type { TableDefinition } from '../../../model/trace/format.ts'
import { quoteSqlIdentifier } from '../sql/roles.ts'
import { parsePgRowText } from '../wire/decode-values.ts'
import type { OwnerConnection } from './owner-connection.ts'
import { type CachedSchema, type CatalogTable, listCatalogTables } from './schema-cache.ts'

/** The maximum number of rows per table in a run's result. Checks receive every row. */
export const finalRowsLimit = 10_000

/**
 * Initial rows are held in memory so that playback can seek. A million rows would take about 1 GB,
 * so only the first rows are read from a table with more pages than this (16 MB).
 */
const longTablePages = 2_048
export const firstRowsLimit = 20_000

/** Identifies a table in the trace. */
export interface TableLocation {
  readonly service: string
  readonly table: string
}

/** Returns a function that maps a schema and table name to the table's identity in the trace. */
export function createTableLocator(
  services: readonly string[],
  isShared: boolean,
): (schema: string, table: string) => TableLocation {
  return (schema, table) => {
    if (isShared && services.includes(schema)) return { service: schema, table }
    const isPlain = schema === 'public'
    return { service: services[0]!, table: isPlain ? table : `${schema}.${table}` }
  }
}

/** A table and its rows in PostgreSQL's text format. */
export interface TableTextSnapshot {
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
export function buildFromSql({ schema, table, key }: CatalogTable): string {
  const order = key.length > 0 ? key.map(quoteSqlIdentifier).join(', ') : 'orrery_row.ctid'
  return `from ${quoteSqlIdentifier(schema)}.${quoteSqlIdentifier(table)} orrery_row order by ${order}`
}

/** Reads the initial rows of every table. */
export function readInitialTables(
  connection: OwnerConnection,
  catalogue: CachedSchema,
): TableTextSnapshot[] {
  return catalogue.tables.map((row) => {
    const isLong = row.pages > longTablePages
    const limit = isLong ? ` limit ${firstRowsLimit}` : ''
    const results = connection.query(`select orrery_row::text as row ${buildFromSql(row)}${limit}`)
    const rows = (results as { row: string }[]).map((cells) => cells.row)
    if (!isLong) return toTableState(row, rows)
    const name = `${quoteSqlIdentifier(row.schema)}.${quoteSqlIdentifier(row.table)}`
    const [all] = connection.query(`select count(*)::integer as count from ${name}`)
    return toTableState(row, rows, (all as { count: number }).count - rows.length)
  })
}

export function toTableState(
  { schema, table, columns, key }: CatalogTable,
  rows: readonly string[],
  more = 0,
): TableTextSnapshot {
  return { schema, table, columns, key: key.map((name) => columns.indexOf(name)), rows, more }
}

/** Converts a table to its representation in the trace. */
export function toTableDefinition(
  { schema, table, columns, key, rows, more }: TableTextSnapshot,
  locateTable: (schema: string, table: string) => TableLocation,
): TableDefinition {
  const shape = { columns, key, rows: rows.map(parsePgRowText), ...locateTable(schema, table) }
  return more === 0 ? shape : { ...shape, more }
}

/** Rows by service and table name. */
export type RowsByServiceTable = Record<string, Record<string, unknown[]>>
/** Lazily read rows by service and table name. A service without tables maps to undefined. */
export type LazyTableRows = Record<string, RowsByServiceTable[string] | undefined>

/** The rows of every table at the end of a run, as objects. */
export interface EndOfRunTables {
  /** Rows by service and table name. Each table is read on first access. */
  readonly tables: RowsByServiceTable
  /** The first rows for display. Timestamps are strings, because a `Date` has no microseconds. */
  readonly displayTables: RowsByServiceTable
  /** The schema of every table, including tables created during the run, without rows. */
  readonly tableDefinitions: readonly TableDefinition[]
}

/**
 * Returns the committed rows. Reading ends the connections that block it. `initialSchema` is the
 * schema at the start of the run, if it was read.
 */
export function readFinalTables(
  connection: OwnerConnection,
  locateTable: (schema: string, table: string) => TableLocation,
  initialSchema: CachedSchema | null,
): EndOfRunTables {
  const tables: RowsByServiceTable = {}
  const displayTables: RowsByServiceTable = {}
  const tableDefinitions: TableDefinition[] = []
  for (const row of listCatalogTables(connection, initialSchema)) {
    const location = locateTable(row.schema, row.table)
    const sql = `select orrery_row.* ${buildFromSql(row)}`
    const limitedSql = `${sql} limit ${finalRowsLimit}`
    let firstRows: unknown[] | undefined
    tableDefinitions.push(toTableDefinition(toTableState(row, []), locateTable))
    tables[location.service] ??= {}
    displayTables[location.service] ??= {}
    defineLazy(tables[location.service]!, location.table, () => {
      firstRows ??= connection.query(limitedSql)
      return firstRows.length < finalRowsLimit ? firstRows : connection.query(sql)
    })
    defineLazy(displayTables[location.service]!, location.table, () => {
      firstRows ??= connection.query(limitedSql)
      return firstRows.some(hasTime) ? connection.query(limitedSql, null) : firstRows
    })
  }
  return { tables, displayTables, tableDefinitions }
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
export function combineLazyTables(
  databases: readonly {
    readonly services: readonly string[]
    readonly read: () => RowsByServiceTable
  }[],
): LazyTableRows {
  const tables: LazyTableRows = {}
  for (const { services, read } of databases) {
    let serviceTables: RowsByServiceTable | null = null
    const compute = () => {
      serviceTables ??= read()
      return serviceTables
    }
    for (const service of services) defineLazy(tables, service, () => compute()[service])
  }
  return tables
}

/** Reads all lazy tables immediately. */
export function materializeServiceTableRows(tables: LazyTableRows): RowsByServiceTable {
  const all: RowsByServiceTable = {}
  for (const [service, serviceTables] of Object.entries(tables)) {
    if (serviceTables !== undefined) all[service] = { ...serviceTables }
  }
  return all
}
