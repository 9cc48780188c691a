/** The tables of a database as they are now: asked before a run begins and after it has ended. */
import type { TableShape } from '../../trace/format.ts'
import { quotedName } from '../sql/roles.ts'
import { rowCells } from '../wire/decode-values.ts'
import type { Connection } from './connection.ts'
import { type Catalogue, type Table, tablesOf } from './schema-cache.ts'

/** Rows of one table that a run's result holds; the rest is cut, and said so. */
export const finalRowsLimit = 10_000

/**
 * The rows a table begins with are held, to be wound back and forth. A million would be a gigabyte:
 * of a table with more pages than this, 16 MB, only the first are.
 */
const longTablePages = 2_048
const firstRowsLimit = 20_000

/** Where a table is to be found in the trace. */
export interface Place {
  readonly service: string
  readonly table: string
}

/** Names places by schema and table, for the services that use a database. */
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

/** A table and its rows in Postgres' text form. */
export interface TableState {
  readonly schema: string
  readonly table: string
  readonly columns: readonly string[]
  /** Positions of the primary key's columns. */
  readonly key: readonly number[]
  readonly rows: readonly string[]
  /** Rows there are besides. */
  readonly more: number
}

/** `from "schema"."table" … order by "key"`, in the order of insertion where there is no key. */
function fromSql({ schema, table, key }: Table): string {
  const order = key.length > 0 ? key.map(quotedName).join(', ') : 'orrery_row.ctid'
  return `from ${quotedName(schema)}.${quotedName(table)} orrery_row order by ${order}`
}

/** Every table with its first rows. */
export function readTables(connection: Connection, catalogue: Catalogue): TableState[] {
  return catalogue.tables.map((row) => {
    const isLong = row.pages > longTablePages
    const limit = isLong ? ` limit ${firstRowsLimit}` : ''
    const found = connection.ask(`select orrery_row::text as row ${fromSql(row)}${limit}`)
    const rows = (found as { row: string }[]).map((cells) => cells.row)
    if (!isLong) return stateOf(row, rows)
    const name = `${quotedName(row.schema)}.${quotedName(row.table)}`
    const [all] = connection.ask(`select count(*)::integer as count from ${name}`)
    return stateOf(row, rows, (all as { count: number }).count - rows.length)
  })
}

function stateOf(
  { schema, table, columns, key }: Table,
  rows: readonly string[],
  more = 0,
): TableState {
  return { schema, table, columns, key: key.map((name) => columns.indexOf(name)), rows, more }
}

/** The same as the trace has it. */
export function shapeOf(
  { schema, table, columns, key, rows, more }: TableState,
  placeOf: (schema: string, table: string) => Place,
): TableShape {
  const held = { columns, key, rows: rows.map(rowCells), ...placeOf(schema, table) }
  return more === 0 ? held : { ...held, more }
}

/** service → table → rows. */
export type Tables = Record<string, Record<string, unknown[]>>
/** The same, read when it is looked at; a service without tables has none. */
export type TablesOnDemand = Record<string, Tables[string] | undefined>

/** Rows of every table as objects, and the tables of which only the first rows are there. */
export interface FinalTables {
  /** service → table → rows, which are read when they are first looked at. */
  readonly tables: Tables
  /** The same for a reader: times are text with their µs, which a `Date` has not. */
  readonly shown: Tables
  /** Of all tables, those made during the run too; without rows. */
  readonly shapes: readonly TableShape[]
  /** Those of {@link tables} that were looked at and had more rows. */
  readonly cut: readonly Place[]
}

/**
 * The committed rows; whatever transaction is open is rolled back. `before`: the tables there were
 * when the run began, if somebody has looked.
 */
export function readFinalTables(
  connection: Connection,
  placeOf: (schema: string, table: string) => Place,
  before: Catalogue | null,
): FinalTables {
  const tables: Tables = {}
  const shown: Tables = {}
  const shapes: TableShape[] = []
  const cut: Place[] = []
  for (const row of tablesOf(connection, before)) {
    const place = placeOf(row.schema, row.table)
    const sql = `select orrery_row.* ${fromSql(row)} limit ${finalRowsLimit + 1}`
    const read = (times?: null) => {
      const rows = connection.ask(sql, times)
      if (rows.length > finalRowsLimit) {
        rows.length = finalRowsLimit
        if (times !== null) cut.push(place)
      }
      return rows
    }
    shapes.push(shapeOf(stateOf(row, []), placeOf))
    tables[place.service] ??= {}
    shown[place.service] ??= {}
    const own = tables[place.service]!
    defineLate(own, place.table, read)
    defineLate(shown[place.service]!, place.table, () => {
      const rows = own[place.table]!
      return rows.some(hasTime) ? read(null) : rows
    })
  }
  return { tables, shown, shapes, cut }
}

const hasTime = (row: unknown): boolean => Object.values(row as object).some(isTime)

/** A `Date`, of whatever realm, or a list with one. */
const isTime = (value: unknown): boolean =>
  Array.isArray(value)
    ? value.some(isTime)
    : typeof (value as Partial<Date> | null)?.getTime === 'function'

/** A property that is found when it is first looked at. */
function defineLate<T>(object: Record<string, T>, name: string, find: () => T): void {
  let found: { value: T } | null = null
  const get = () => {
    found ??= { value: find() }
    return found.value
  }
  Object.defineProperty(object, name, { get, enumerable: true })
}

/** Tables of several databases, each read when one of its services is first looked at. */
export function tablesOnDemand(
  databases: readonly { readonly services: readonly string[]; readonly read: () => Tables }[],
): TablesOnDemand {
  const tables: TablesOnDemand = {}
  for (const { services, read } of databases) {
    let own: Tables | null = null
    const find = () => {
      own ??= read()
      return own
    }
    for (const service of services) defineLate(tables, service, () => find()[service])
  }
  return tables
}

/** All of them, read now. */
export function allOf(tables: TablesOnDemand): Tables {
  const all: Tables = {}
  for (const [service, own] of Object.entries(tables)) {
    if (own !== undefined) all[service] = { ...own }
  }
  return all
}
