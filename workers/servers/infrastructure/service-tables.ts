/** Creates and reads the tables of each service, always in a session of that service's role. */
import type pg from 'pg'
import type { RunProblem } from '../../../app/model/protocol/run-types.ts'
import type { TableDefinition } from '../../../app/model/trace/format.ts'
import type { ServiceMigration } from '../../../app/simulation/postgres/prepared-database.ts'
import {
  buildFromSql,
  createTableLocator,
  finalRowsLimit,
  firstRowsLimit,
  toTableDefinition,
  toTableState,
} from '../../../app/simulation/postgres/tables/read-tables.ts'
import {
  type CatalogTable,
  catalogTablesSql,
} from '../../../app/simulation/postgres/tables/schema-cache.ts'
import { createMigrationProblem } from '../../../app/simulation/session/realm-api.ts'
import { listTableColumnsSql } from '../../postgres/copy-tables.ts'
import type { FinalTables } from '../interprocess/infrastructure-messages.ts'
import {
  applyMigration,
  connectAsService,
  decodeRows,
  queryAsText,
  type TextResult,
  toErrorFields,
} from '../interprocess/pg-connection.ts'
import type { DatabaseLogin } from '../interprocess/process-messages.ts'
import { describeError } from './server-errors.ts'

async function withService<T>(
  login: DatabaseLogin,
  use: (client: pg.Client) => Promise<T>,
): Promise<T> {
  const client = await connectAsService(login).catch((error: unknown) => {
    throw new Error(
      `The temporary role of ${login.service} could not log in to PostgreSQL: ${describeError(error)}. The server must accept password logins from new roles.`,
    )
  })
  try {
    return await use(client)
  } finally {
    await client.end()
  }
}

async function listOwnTables(client: pg.Client): Promise<CatalogTable[]> {
  const owned = await client.query<{ schemaname: string; tablename: string }>(
    'select schemaname, tablename from pg_tables where tableowner = current_user',
  )
  const tables = decodeRows(await queryAsText(client, catalogTablesSql), null) as CatalogTable[]
  return tables.filter(({ schema, table }) =>
    owned.rows.some((row) => row.schemaname === schema && row.tablename === table),
  )
}

/** Applies the migrations in order. Returns the initial tables, or the first failure. */
export async function migrateServices(
  logins: readonly DatabaseLogin[],
  migrations: readonly ServiceMigration[],
): Promise<TableDefinition[] | RunProblem> {
  for (const migration of migrations) {
    const login = logins.find(({ service }) => service === migration.service)
    if (login === undefined) continue
    const fields = await withService(login, (client) =>
      applyMigration(client, login, migration.sql).then(() => null, toErrorFields),
    )
    if (fields !== null) return createMigrationProblem({ fields, migration })
  }
  const definitions: TableDefinition[] = []
  for (const login of logins) {
    const locateTable = createTableLocator(login.services, login.isShared)
    await withService(login, async (client) => {
      for (const table of await listOwnTables(client)) {
        const sql = `select orrery_row::text, count(*) over () ${buildFromSql(table)} limit ${firstRowsLimit}`
        const { rows } = await queryAsText(client, sql)
        const texts = rows.map(([text]) => text!)
        const omitted = Number(rows[0]?.[1] ?? 0) - rows.length
        definitions.push(toTableDefinition(toTableState(table, texts, omitted), locateTable))
      }
    })
  }
  return definitions
}

export async function readFinalTables(
  logins: readonly DatabaseLogin[],
  copiedNames: readonly string[],
): Promise<FinalTables> {
  const tables: Record<string, Record<string, unknown[]>> = {}
  const displayTables: typeof tables = {}
  const tableDefinitions: TableDefinition[] = []
  const copied: FinalTables['copied'][number][] = []
  for (const login of logins) {
    const locateTable = createTableLocator(login.services, login.isShared)
    await withService(login, async (client) => {
      const columnLists = (await queryAsText(client, listTableColumnsSql)).rows
      for (const entry of await listOwnTables(client)) {
        const { service, table } = locateTable(entry.schema, entry.table)
        const isCopied = copiedNames.includes(table)
        const all = await queryAsText(client, `select orrery_row.* ${buildFromSql(entry)}`)
        const shown = { ...all, rows: all.rows.slice(0, finalRowsLimit) }
        tables[service] = { ...tables[service], [table]: decodeRows(all, Date) }
        displayTables[service] = { ...displayTables[service], [table]: decodeRows(shown, null) }
        tableDefinitions.push(toTableDefinition(toTableState(entry, []), locateTable))
        const columns = columnLists.find((row) => row[0] === entry.schema && row[1] === table)?.[2]
        if (isCopied && columns) copied.push({ service, table, columns, rows: formatCopyText(all) })
      }
    })
  }
  return { tables, displayTables, tableDefinitions, copied }
}

const copyEscapes: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
}

function formatCopyText({ rows }: TextResult): string {
  const formatCell = (cell: string | null) =>
    cell?.replace(/[\\\n\r\t]/g, (character) => copyEscapes[character]!) ?? '\\N'
  return rows.map((cells) => `${cells.map(formatCell).join('\t')}\n`).join('')
}
