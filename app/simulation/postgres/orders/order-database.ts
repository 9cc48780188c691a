/** The database on which the orders of a file run: its setup, its connections, and its tables. */

import type { IsolationLevel, TableRows, TextRows } from '../../../model/protocol/order-types.ts'
import { classifyStatement } from '../sql/classify-statement.ts'
import { buildCreateRoleSql, getServiceLogin } from '../sql/roles.ts'
import type {
  BackendReply,
  LoginSettings,
  PostgresCluster,
  StatementPause,
  WaitingReply,
} from '../wire/cluster-interface.ts'
import { PgMessageWriter } from '../wire/message-writer.ts'
import type { TextQueryResult } from '../wire/query-as-text.ts'
import { readTextResults } from '../wire/query-as-text.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import type { FileStatement, OrderFile } from './parse-order-file.ts'
import { OrderFileError } from './parse-order-file.ts'

/** An empty embedded PostgreSQL that can return to one earlier state. */
export interface RestorableCluster {
  readonly port: PostgresCluster
  /** Returns the function that restores the present state. */
  save(): () => void
  /** Seeds the random bytes, from which UUIDs are made. */
  reseed(seed: number): void
}

const resultLimits = { rows: 1_000, bytes: 1 << 20, cellBytes: 2_000 }
/** Of a table with more rows than this, only the changes are read. */
const maxWholeTableRows = 100
const role = 'race'

const tablesSql = `
select oid::regclass::text from pg_catalog.pg_class
where oid >= 16384 and relkind in ('r', 'm') and relispopulated and relpersistence <> 't' order by 1`

const tableIdsSql = `
select oid from pg_catalog.pg_class where oid >= 16384 and relkind in ('r', 'p', 'm', 'v')`

/** Moves every source of generated values. A sequence near its end stays as it is. */
const varySql = `
select setval(format('%I.%I', schemaname, sequencename), moved) from (
  select *, coalesce(last_value, start_value) + 1009 * increment_by as moved from pg_sequences) s
where moved between min_value and max_value - 1000;
${'begin; select pg_current_xact_id(); commit;'.repeat(20)}`

function chooseAdvice({ message, hint, code }: DatabaseErrorFields): string | undefined {
  if (code === '25001' && message.includes('cannot run inside'))
    return 'Add "autocommit" to the marker of its session, and remove any BEGIN.'
  if (code === '42P02') return 'Replace each parameter with a value.'
  if (message === 'syntax error at or near ":"')
    return 'A variable such as :name must be set by an earlier query of its session that ends with \\gset.'
  return hint
}

export function describeSqlError(error: DatabaseErrorFields): string {
  const advice = chooseAdvice(error)
  return `PostgreSQL: ${error.message}.${advice ? ` ${advice}` : ''}`
}

export function findErrorLine(
  statement: { sql: string; line: number },
  error: DatabaseErrorFields,
): number {
  return statement.line + statement.sql.slice(0, error.position ?? 0).split('\n').length - 1
}

export class OrderDatabase {
  readonly file: OrderFile
  readonly port: PostgresCluster
  /** The backend of each session. */
  readonly processIds: readonly number[]
  /** The tables of the setup. */
  readonly tableIds: readonly number[]
  /** Called before each statement of the file. */
  onStatement: (line: number) => void
  readonly #cluster: RestorableCluster
  readonly #observerId: number
  readonly #restore: () => void
  readonly #largeTables: ReadonlySet<string>
  readonly #lastSetupTransaction: string
  readonly #initial: { readonly version: number; readonly tables: readonly string[] }
  readonly #startUs: number
  #nowUs = 1
  #tickUs = 1_000

  /** Throws an {@link OrderFileError} if the setup fails. */
  constructor(
    cluster: RestorableCluster,
    file: OrderFile,
    level: IsolationLevel,
    onStatement: (line: number) => void,
  ) {
    this.file = file
    this.port = cluster.port
    this.onStatement = onStatement
    this.#cluster = cluster
    const login = getServiceLogin(role)
    const wire = new PgMessageWriter(this.port)
    wire.query(
      `${buildCreateRoleSql(role, false)}; grant set on parameter deadlock_timeout to ${login}`,
    )
    wire.send()
    const connect = (settings: LoginSettings = []) => this.port.connect(login, settings).processId
    this.#observerId = connect()
    for (const statement of file.setup) this.runOwn(statement)
    if (this.port.isBusy) this.observe('commit')
    const tables = this.#listTables()
    this.#initial = { version: this.port.catalogVersion, tables }
    this.tableIds = this.observe(tableIdsSql)[0]!.rows.map(([id]) => Number(id))
    const isLarge = (table: string) =>
      this.observe(`select from ${table} offset ${maxWholeTableRows} limit 1`)[0]!.rows.length > 0
    this.#largeTables = new Set(tables.filter(isLarge))
    this.#lastSetupTransaction = this.observe('select pg_current_xact_id()')[0]!.rows[0]![0]!
    this.processIds = file.sessions.map(() => connect([['default_transaction_isolation', level]]))
    // Each backend fills its caches of the catalog once, and not in every order.
    for (const id of [...this.processIds, this.#observerId]) this.readTables(id)
    for (const [index, { statements }] of file.sessions.entries())
      for (const { sql } of statements)
        if (
          classifyStatement(sql).kind === 'plain' &&
          /^(select|insert|update|delete|with)$/.test(classifyStatement(sql).command)
        )
          this.finish(
            this.send(
              this.processIds[index]!,
              `explain ${sql.replace(/(?<!:):(\w+|'\w+')/g, 'null')}`,
            ),
          )
    this.#startUs = this.#nowUs
    this.#restore = cluster.save()
  }

  /** With `isVaried`, the following order gets other IDs, times, and random values. */
  reset(isVaried: boolean): void {
    this.#restore()
    this.#nowUs = this.#startUs + (isVaried ? 3_700_000_000 : 0)
    this.#tickUs = isVaried ? 1_013_000 : 1_000
    if (!isVaried) return
    this.#cluster.reseed(2)
    this.observe(varySql)
    for (const [index, id] of this.processIds.entries()) this.send(id, `set seed to 0.${index + 1}`)
  }

  send(processId: number, sql: string, pause?: StatementPause): BackendReply {
    // A statement that waits has timers, which only `wake` may let expire.
    this.#nowUs += this.port.isBusy ? Math.min(this.#tickUs, 1_009) : this.#tickUs
    this.port.clock(this.#nowUs)
    const wire = new PgMessageWriter(this.port)
    wire.query(sql)
    return this.port.send(processId, wire.take(), undefined, pause)
  }

  /** Advances the clock to the next timer of a backend, and continues that backend. */
  wake({ processId, wakeUs }: WaitingReply): BackendReply {
    this.#nowUs = Math.max(this.#nowUs, wakeUs)
    this.port.clock(this.#nowUs)
    return this.port.resume(processId)
  }

  /** Skips the sleeps of a statement. */
  finish(first: BackendReply): BackendReply {
    let reply = first
    while (reply.state === 'waiting' && reply.cause === 'sleep') reply = this.wake(reply)
    return reply
  }

  readResults({ length }: BackendReply): TextQueryResult[] {
    return readTextResults(this.port, length, resultLimits)
  }

  /** Runs a statement of the setup or of the invariant. */
  runOwn(statement: FileStatement): TextQueryResult {
    this.onStatement(statement.line)
    const reply = this.finish(this.send(this.#observerId, statement.sql))
    const [result] = reply.state === 'waiting' ? [] : this.readResults(reply)
    if (result === undefined)
      throw new OrderFileError('The statement waits forever.', statement.line)
    if (result.error === null) return result
    throw new OrderFileError(describeSqlError(result.error), findErrorLine(statement, result.error))
  }

  /** Runs Orrery's own statements, which take no locks that a session could want. */
  observe(sql: string): TextQueryResult[] {
    const results = this.readResults(this.send(this.#observerId, sql))
    const error = results.at(-1)?.error
    if (error) throw new OrderFileError(describeSqlError(error))
    return results
  }

  #listTables(processId = this.#observerId): string[] {
    return this.readResults(this.send(processId, tablesSql))[0]!.rows.map(([name]) => name!)
  }

  /** If the read waits or fails, the backend is unusable until the next reset. */
  readTables(processId = this.#observerId): TableRows[] | 'locked' | 'refused' {
    const isKnown =
      processId === this.#observerId && this.port.catalogVersion === this.#initial.version
    const names = isKnown ? this.#initial.tables : this.#listTables(processId)
    if (names.length === 0) return []
    const isNew = `xmin::text::int8 > ${this.#lastSetupTransaction}`
    const select = (name: string) =>
      `select * from ${name}${this.#largeTables.has(name) ? ` where ${isNew}` : ''}`
    const reply = this.send(processId, names.map(select).join(';'))
    if (reply.state !== 'ready') return 'locked'
    const results = this.readResults(reply)
    if (results.at(-1)?.error) return 'refused'
    return results.map((result, index) => {
      const name = names[index]!
      return {
        name,
        ...toTextRows(result),
        ...(this.#largeTables.has(name) && { omitsUnchanged: true }),
      }
    })
  }

  /** Identifies the rows that remain from the setup in the large tables. */
  summarizeUnchangedRows(tables: readonly TableRows[]): (string | null)[][] {
    const queries = tables
      .filter(({ omitsUnchanged }) => omitsUnchanged)
      .map(
        ({ name }) =>
          `select '${name.replaceAll("'", "''")}', count(*), sum(hashtid(ctid)) from ${name} where xmin::text::int8 <= ${this.#lastSetupTransaction}`,
      )
    return queries.length === 0 ? [] : this.observe(queries.join(';')).map(({ rows }) => rows[0]!)
  }
}

export const toTextRows = ({ columns, rows }: TextQueryResult): TextRows => ({
  columns: columns.map(({ name }) => name),
  rows,
})
