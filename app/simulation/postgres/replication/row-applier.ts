import { quoteSqlIdentifier } from '../sql/roles.ts'
import type { OwnerConnection } from '../tables/owner-connection.ts'
import { createPgError, type DatabaseErrorFields } from '../wire/response-parser.ts'
import { listRows, type TableDelta, type TableName } from './row-delta.ts'

/** The quoted names of a table's columns. */
interface TableColumns {
  /** All columns except generated ones. */
  readonly stored: readonly string[]
  readonly key: readonly string[]
  readonly isView: boolean
}

const quoteLiteral = (text: string): string => `'${text.replaceAll("'", "''")}'`

const buildColumnsSql = (table: string): string => `
select coalesce(array_agg(quote_ident(attname)) filter (where attgenerated = ''), '{}') as stored,
  coalesce(array_agg(quote_ident(attname)) filter (where attnum = any(conkey)), '{}') as key,
  bool_or((select relkind = 'm' from pg_catalog.pg_class where oid = attrelid)) as "isView"
from pg_catalog.pg_attribute
left join pg_catalog.pg_constraint on conrelid = attrelid and contype = 'p'
where attrelid = to_regclass(${quoteLiteral(table)}) and attnum > 0 and not attisdropped`

/** No statement can write given rows to a materialized view, so it becomes a table for a moment. */
function treatViewAsTable(name: string, statements: readonly string[]): string[] {
  const update = (assignments: string): string =>
    `update pg_catalog.pg_class set ${assignments} where oid = ${quoteLiteral(name)}::regclass`
  return [
    update("relkind = 'r', relhasrules = false, relispopulated = true"),
    ...statements,
    update("relkind = 'm', relhasrules = true"),
  ]
}

/** Writes the rows that a primary has committed to a replica. */
export class RowApplier {
  readonly #connection: OwnerConnection
  readonly #columns = new Map<string, TableColumns>()

  constructor(connection: OwnerConnection) {
    this.#connection = connection
  }

  /** Call this after the schema has changed. */
  forgetColumns(): void {
    this.#columns.clear()
  }

  /** Applies the changes of a table. Returns the number of changed rows, or the error. */
  apply(changes: TableDelta): number | DatabaseErrorFields {
    return this.#write(changes, listRows(changes, -1), listRows(changes, 1))
  }

  /** Inserts rows in their order. Returns their number, or the error. */
  insert(table: TableName, rows: readonly string[]): number | DatabaseErrorFields {
    return this.#write(table, [], rows)
  }

  #write(
    { schema, table, isCopy }: Omit<TableDelta, 'counts'>,
    removedRows: readonly string[],
    addedRows: readonly string[],
  ): number | DatabaseErrorFields {
    const name = `${quoteSqlIdentifier(schema)}.${quoteSqlIdentifier(table)}`
    const { stored, key, isView } = this.#getColumns(name)
    if (stored.length === 0) return createPgError('42P01', 'the table exists only on the primary')
    const removed = removedRows.map(quoteLiteral)
    const added = addedRows.map(quoteLiteral)
    const select = (columns: readonly string[], rows: readonly string[]): string =>
      `select ${columns.join()} from unnest(array[${rows.join()}]::${name}[])`
    const insert = `insert into ${name} (${stored.join()}) overriding system value
      ${select(stored, added)}`
    // The triggers and the foreign key actions have already run on the primary.
    const run = (...statements: string[]): DatabaseErrorFields | null =>
      this.#run(`set local session_replication_role = replica;
        set local search_path = ${quoteSqlIdentifier(schema)}, public; ${statements.join(';')}`)
    // A copy has no cost, because most changes of columns rewrite no rows on a hot standby.
    if (isCopy) {
      const copy = [`delete from ${name}`, insert]
      return run(...(isView ? treatViewAsTable(name, copy) : copy)) ?? 0
    }
    let error: DatabaseErrorFields | null
    if (key.length === 0 || removed.length === 0) {
      const deleteCopy = (row: string): string => `delete from ${name} where (tableoid, ctid) = (
        select tableoid, ctid from ${name} orrery_row
        where orrery_row::text = ${row}::${name}::text limit 1)`
      error = run(...removed.map(deleteCopy), insert)
    } else {
      const deleteKeys = (keys: string): string =>
        `delete from ${name} where (${key.join()}) in (${keys})`
      const assignments = stored
        .filter((column) => !key.includes(column))
        .map((column) => `${column} = excluded.${column}`)
      const action = assignments.length === 0 ? 'nothing' : `update set ${assignments.join()}`
      // An update keeps the indexes as small as on the primary. It fails in rare cases, such as
      // two rows that swap a unique value, and the rows are then replaced.
      error =
        run(
          deleteKeys(`${select(key, removed)} except ${select(key, added)}`),
          `${insert} on conflict (${key.join()}) do ${action}`,
        ) && run(deleteKeys(select(key, removed)), insert)
    }
    return error ?? Math.max(removed.length, added.length)
  }

  #getColumns(table: string): TableColumns {
    let columns = this.#columns.get(table)
    if (columns === undefined) {
      columns = this.#connection.query(buildColumnsSql(table))[0] as TableColumns
      this.#columns.set(table, columns)
    }
    return columns
  }

  #run(sql: string): DatabaseErrorFields | null {
    try {
      this.#connection.query(sql)
      return null
    } catch (thrown) {
      const { error } = this.#connection.response
      if (error === null) throw thrown
      return error
    }
  }
}
