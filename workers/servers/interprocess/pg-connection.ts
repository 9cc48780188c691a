/** A `pg` connection that logs in as a service and returns results in text form. */
import { createHash } from 'node:crypto'
import pg from 'pg'
import {
  buildRowHistoryLoginSetting,
  installRowHistoryTriggersSql,
  internalSchemaName,
} from '../../../app/simulation/postgres/sql/bootstrap-sql.ts'
import { transactionMisuseErrors } from '../../../app/simulation/postgres/sql/rejected-statements.ts'
import { getServiceSearchPath } from '../../../app/simulation/postgres/sql/roles.ts'
import type { LoginSettings } from '../../../app/simulation/postgres/wire/cluster-interface.ts'
import {
  decodePgText,
  getDecoderForOid,
  type TimestampConstructor,
} from '../../../app/simulation/postgres/wire/decode-values.ts'
import { createErrorOrigin } from '../../../app/simulation/postgres/wire/error-origin.ts'
import {
  createPgError,
  type DatabaseErrorFields,
} from '../../../app/simulation/postgres/wire/response-parser.ts'
import type { DatabaseLogin } from './process-messages.ts'

export type TextResult = pg.QueryArrayResult<(string | null)[]>

/** Allows for a busy machine. */
export const connectTimeoutMs = 60_000

const textTypes = { getTypeParser: () => (text: string) => text } as pg.CustomTypesConfig

/** The table that records which migrations have been applied. */
export const migrationsTable = `${internalSchemaName}.migrations`

/** `settings` become defaults of the session. */
export async function connectAsService(
  login: DatabaseLogin,
  settings: LoginSettings = [],
): Promise<pg.Client> {
  const { url, service, isShared, history } = login
  const allSettings: LoginSettings = [
    ['search_path', getServiceSearchPath(service, isShared)],
    ['timezone', 'UTC'],
    ['datestyle', 'ISO, MDY'],
    ['client_min_messages', 'error'],
    ...settings,
    buildRowHistoryLoginSetting(history),
  ]
  // The server splits the options at every space that no backslash precedes.
  const options = allSettings
    .map((setting) => `-c ${setting.join('=').replace(/[\s\\]/g, '\\$&')}`)
    .join(' ')
  const client = new pg.Client({
    connectionString: url,
    options,
    connectionTimeoutMillis: connectTimeoutMs,
  })
  // A broken connection also fails the current query and the next one, which report it.
  client.on('error', () => {})
  await client.connect()
  return client
}

/** Executes exactly one statement, which is prepared if it has a name. */
export function queryAsText(
  client: pg.Client,
  text: string,
  values: readonly (string | Buffer | null)[] = [],
  name = '',
): Promise<TextResult> {
  const query = { text, name, values: [...values], types: textTypes, queryMode: 'extended' }
  return client.query({ ...query, rowMode: 'array' })
}

/** Converts rows to objects with the same value types as in the simulation. */
export function decodeRows({ fields, rows }: TextResult, dates: TimestampConstructor): unknown[] {
  const decoders = fields.map(({ dataTypeID }) => getDecoderForOid(dataTypeID))
  const decodeCell = (text: string | null, i: number) => [
    fields[i]!.name,
    text === null ? null : decodePgText(decoders[i]!, text, dates),
  ]
  return rows.map((cells) => Object.fromEntries(cells.map(decodeCell)))
}

/** Applies a migration once per database, even if several replicas request it concurrently. */
export async function applyMigration(
  client: pg.Client,
  { service, history }: DatabaseLogin,
  sql: string,
): Promise<void> {
  const key = createHash('sha256').update(`${service}\0${sql}`).digest('hex')
  await client.query('begin')
  try {
    const insert = `insert into ${migrationsTable} values ($1) on conflict do nothing`
    if ((await client.query(insert, [key])).rowCount === 1) {
      await client.query(sql)
      if (history) await client.query(installRowHistoryTriggersSql)
    }
    if ((await client.query('commit')).command !== 'COMMIT')
      throw new StatementError(transactionMisuseErrors.rolledBack)
  } catch (error) {
    await client.query('rollback').catch(() => {})
    throw error
  }
}

/** An error that Orrery reports in the same form as an error from PostgreSQL. */
export class StatementError extends Error {
  readonly fields: DatabaseErrorFields

  constructor(fields: DatabaseErrorFields) {
    super(fields.message)
    this.fields = fields
  }
}

/** Converts an error from `pg`. An error that did not come from the server is a lost connection. */
export function toErrorFields(error: unknown): DatabaseErrorFields {
  if (error instanceof StatementError) return error.fields
  if (!(error instanceof pg.DatabaseError))
    return { ...createPgError('08006', (error as Error).message), severity: 'FATAL' }
  const { severity = 'ERROR', code = 'XX000', message, position } = error
  const { detail, hint, schema, table, column, constraint } = error
  const optional = { detail, hint, schema, table, column, constraint, position: Number(position) }
  const present = Object.entries(optional).filter(([, value]) => Boolean(value))
  const { where, file, line, routine } = error
  const origin = createErrorOrigin({ where, file, line, routine })
  return { severity, code, message, ...Object.fromEntries(present), origin }
}
