/**
 * ALTER TABLE and REFRESH MATERIALIZED VIEW change rows without firing triggers, and a replica that
 * repeats them can compute other values. The primary therefore reports all rows of such a relation.
 */
import type { RowChangeNotice } from '../wire/response-parser.ts'
import { internalSchemaName } from './bootstrap-sql.ts'
import { quoteSqlIdentifier } from './roles.ts'
import { listSqlNames, splitSqlScript } from './tokenizer.ts'

/** One `start` notice for each table precedes the notices of its rows. */
export const tableCopyCodes = { start: 'COPYS', row: 'COPYR' } as const

export const isTableCopyNotice = ({ code }: RowChangeNotice): boolean => code.startsWith('COPY')

const columnChangePattern =
  /\b(?:type|expression|(?:add|drop) (?!(?:constraint|primary|unique|foreign|check|default|not)\b)\S+)\b/

function findAlteredTable(sql: string): string | null {
  const [command, object, ...names] = listSqlNames(sql)
  const fillsView = (command === 'create' || command === 'refresh') && object === 'materialized'
  if (fillsView) names.shift()
  else if (command !== 'alter' || object !== 'table') return null
  if (names[0] === 'if') names.splice(0, names.indexOf('exists') + 1)
  if (names[0] === 'only' || names[0] === 'concurrently') names.shift()
  const parts = names.splice(0, names[1] === '.' ? 3 : 1).filter((part) => part !== '.')
  const changesRows = fillsView || columnChangePattern.test(names.join(' '))
  return changesRows ? parts.map(quoteSqlIdentifier).join('.') : null
}

/** Returns the query that reports the rows of the tables that a script alters, or null. */
export function buildTableCopySql(script: string): string | null {
  if (!/alter|materialized/i.test(script)) return null
  const tables = splitSqlScript(script).flatMap(({ sql }) => findAlteredTable(sql) ?? [])
  if (tables.length === 0) return null
  const oids = tables.map((name) => `to_regclass('${name.replaceAll("'", "''")}')`)
  return `select nspname as "schema", relname as "table", ${internalSchemaName}.record_existing(t.oid)
    from pg_catalog.pg_class t join pg_catalog.pg_namespace s on s.oid = relnamespace
    where t.oid in (${oids.join()}) and relkind in ('r', 'p', 'm') and relispopulated
      and relpersistence <> 't' and not relispartition`
}

/** Converts the result and the notices of that query. */
export function toTableCopyNotices(
  tables: readonly unknown[],
  rows: readonly RowChangeNotice[],
): RowChangeNotice[] {
  return [
    ...(tables as RowChangeNotice[]).map(({ schema, table }) => ({
      code: tableCopyCodes.start,
      schema,
      table,
      row: '',
    })),
    ...rows.map((notice) => ({ ...notice, code: tableCopyCodes.row })),
  ]
}
