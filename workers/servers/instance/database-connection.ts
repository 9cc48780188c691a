/** Executes the statements of an instance on one PostgreSQL connection. */
import type pg from 'pg'
import {
  type DriverOptions,
  markParseError,
  screenDriverStatement,
} from '../../../app/simulation/postgres/driver-options.ts'
import type { CommittedRowChange } from '../../../app/simulation/postgres/session-types.ts'
import {
  installRowHistoryTriggersSql,
  removeHistoryTriggersFromPlan,
} from '../../../app/simulation/postgres/sql/bootstrap-sql.ts'
import { classifyStatement } from '../../../app/simulation/postgres/sql/classify-statement.ts'
import {
  getUnsupportedStatementError,
  transactionMisuseErrors,
} from '../../../app/simulation/postgres/sql/rejected-statements.ts'
import { RowChangeLog } from '../../../app/simulation/postgres/tables/change-log.ts'
import { createTableLocator } from '../../../app/simulation/postgres/tables/read-tables.ts'
import type { LoginSettings } from '../../../app/simulation/postgres/wire/cluster-interface.ts'
import { isBinaryParam, isJsonType } from '../../../app/simulation/postgres/wire/encode-params.ts'
import {
  type DatabaseErrorFields,
  type DriverResult,
  type PgNotification,
  PgTransactionStatus,
  type QueryResult,
  type RowChangeNotice,
} from '../../../app/simulation/postgres/wire/response-parser.ts'
import type { DatabaseThreadRequest } from '../../../app/simulation/threads/database-client.ts'
import {
  applyMigration,
  connectAsService,
  decodeRows,
  queryAsText,
  StatementError,
  type TextResult,
  toErrorFields,
} from '../interprocess/pg-connection.ts'
import type { DatabaseLogin } from '../interprocess/process-messages.ts'

export interface StatementOutcome {
  readonly result: QueryResult | null
  readonly error: DatabaseErrorFields | null
  /** The row changes that the statement made visible. */
  readonly changes: readonly CommittedRowChange[]
}

const emptyResult: QueryResult = { rows: [], rowCount: 0 }

export class DatabaseConnection {
  /** The error that closed the connection, or null while it is usable. */
  fatalError: DatabaseErrorFields | null = null
  isInTransaction = false
  onNotification: ((notification: PgNotification) => void) | null = null
  readonly #login: DatabaseLogin
  readonly #client: Promise<pg.Client>
  readonly #history: RowChangeLog
  readonly #parameterTypes = new Map<string, readonly number[]>()
  #notices: RowChangeNotice[] = []
  #lastStatement: Promise<unknown>

  /** `onLost` is called if the server closes the connection between two statements. */
  constructor(
    login: DatabaseLogin,
    settings: LoginSettings = [],
    onLost: (error: DatabaseErrorFields) => void = () => {},
  ) {
    this.#login = login
    this.#history = new RowChangeLog(createTableLocator(login.services, login.isShared))
    this.#client = connectAsService(login, settings).then((client) => {
      client.on('notice', ({ code = '', schema = '', table = '', message: row = '' }) => {
        if (code.startsWith('HIST')) this.#notices.push({ code, schema, table, row })
      })
      client.on('notification', ({ processId, channel, payload = '' }) => {
        this.onNotification?.({ processId, channel, payload })
      })
      client.on('error', (error) => {
        if (this.fatalError !== null) return
        this.fatalError = toErrorFields(error)
        onLost(this.fatalError)
      })
      return client
    })
    this.#lastStatement = this.#client.catch(() => {})
  }

  /** Resolves when the connection is open and its earlier statements have finished. */
  whenIdle(): Promise<unknown> {
    return this.#lastStatement
  }

  /** Executes a request after the earlier ones. The promise never rejects. */
  execute(job: DatabaseThreadRequest): Promise<StatementOutcome> {
    const outcome = this.#lastStatement.then(() => this.#executeNow(job))
    this.#lastStatement = outcome
    return outcome
  }

  /** Closes the connection after the statements already sent, which rolls back a transaction. */
  close(): void {
    this.#lastStatement.then(async () => (await this.#client).end()).catch(() => {})
  }

  async #executeNow(job: DatabaseThreadRequest): Promise<StatementOutcome> {
    let result: QueryResult | null = null
    let error = this.fatalError
    this.#notices = []
    try {
      if (error === null) {
        const client = await this.#client
        const { driverOptions } = job
        result = await (driverOptions
          ? this.#sendForDriver(client, job, driverOptions)
          : this.#send(client, job))
      }
    } catch (thrown) {
      error = toErrorFields(thrown)
      if (error.severity === 'FATAL') this.fatalError = error
    }
    if (job.control === 'begin') this.isInTransaction = error === null
    else if (job.control === 'commit' || job.control === 'rollback')
      this.isInTransaction &&= error?.stage === 'screening'
    if (this.fatalError !== null) this.isInTransaction = false
    if (error === null) this.#history.recordStatement(classifyStatement(job.sql), this.#notices)
    const isCommitted = error === null && job.control !== 'rollback'
    return { result, error, changes: this.isInTransaction ? [] : this.#history.end(isCommitted) }
  }

  async #sendForDriver(
    client: pg.Client,
    job: DatabaseThreadRequest,
    options: DriverOptions,
  ): Promise<QueryResult> {
    const { name } = options
    const { open, idle } = PgTransactionStatus
    // In a transaction that has already failed, the commands for an open one have no effect.
    const screening = screenDriverStatement(options, this.isInTransaction ? open : idle)
    let step = screening.next()
    while (!step.done) {
      const { kind, sql } = step.value
      const response = kind === 'parse' ? this.#describe(client, sql) : client.query(sql)
      step = screening.next(await response.then(() => null, toErrorFields))
    }
    if (step.value !== null) throw new StatementError(step.value)
    return this.#send(client, job).catch((error) => {
      const { parsedStatements } = client.connection as unknown as { parsedStatements: object }
      if (name === undefined || name in parsedStatements) throw error
      throw new StatementError(markParseError(toErrorFields(error)))
    })
  }

  async #send(client: pg.Client, job: DatabaseThreadRequest): Promise<QueryResult> {
    const { control, sql } = job
    if (control === 'none') return this.#query(client, job)
    if (control === 'connect')
      return { ...emptyResult, processId: Reflect.get(client, 'processID') }
    if (control === 'migrate') await applyMigration(client, this.#login, sql)
    else if (control === 'begin') await queryAsText(client, `begin ${sql}`)
    else if (control === 'rollback') await client.query('rollback')
    else if (control === 'commit' && (await client.query('commit')).command !== 'COMMIT')
      throw new StatementError(transactionMisuseErrors.rolledBack)
    return emptyResult
  }

  async #query(client: pg.Client, job: DatabaseThreadRequest): Promise<QueryResult> {
    const { sql, sessionId } = job
    const statement = classifyStatement(sql)
    const unsupported = getUnsupportedStatementError(statement, !this.isInTransaction)
    if (unsupported !== null) throw new StatementError(unsupported)
    const params = job.params ?? []
    const types = params.some(Array.isArray) ? await this.#describe(client, sql) : []
    // A date or an array has two encodings, and the type of the parameter selects one.
    const values = params.map((param, i) => {
      if (param === null || typeof param === 'string') return param
      if (isBinaryParam(param)) return Buffer.from(param.bytea.slice(2), 'hex')
      return param[isJsonType(types[i]!) ? 1 : 0]
    })
    const text = await queryAsText(client, sql, values, job.driverOptions?.name)
    if (statement.kind === 'schema') {
      this.#parameterTypes.clear()
      if (this.#login.history) await client.query(installRowHistoryTriggersSql)
    }
    const decoded = decodeRows(text, Date)
    const rows = statement.isPlan ? removeHistoryTriggersFromPlan(decoded) : decoded
    const result = { rows, rowCount: text.rowCount ?? rows.length }
    return sessionId === 0 ? result : { ...result, driver: toDriverResult(text) }
  }

  /** Asks the server for the parameter types of a statement, which `pg` does not expose. */
  async #describe(client: pg.Client, text: string): Promise<readonly number[]> {
    const known = this.#parameterTypes.get(text)
    if (known !== undefined) return known
    let types: readonly number[] = []
    const onTypes = ({ dataTypeIDs }: { dataTypeIDs: number[] }) => {
      types = dataTypeIDs
    }
    client.connection.on('parameterDescription', onTypes)
    await new Promise((resolve, reject) => {
      const query = {
        submit(connection: pg.Connection) {
          connection.parse({ name: '', text, types: [] }, true)
          connection.describe({ type: 'S', name: '' }, true)
          connection.sync()
        },
        handleRowDescription() {},
        handleError: reject,
        handleReadyForQuery: resolve,
      }
      client.query(query)
    }).finally(() => client.connection.off('parameterDescription', onTypes))
    this.#parameterTypes.set(text, types)
    return types
  }
}

function toDriverResult({ command, oid, rowCount, fields, rows }: TextResult): DriverResult {
  const tag = [command, oid, rowCount].filter((part) => part !== null).join(' ')
  return { tag, fields: fields.map((field) => ({ ...field, format: 'text' })), rows }
}
