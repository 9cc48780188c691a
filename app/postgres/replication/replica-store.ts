import { EmbeddedConnection } from '../embedded/connection.ts'
import { EmbeddedSqlJobExecutor, type SqlExecutionOptions } from '../embedded/job-executor.ts'
import type { TableTextSnapshot } from '../embedded/read-tables.ts'
import type { PreparedDatabase } from '../prepared-database.ts'
import { type DatabaseJob, DbSession, DbTransaction } from '../session-types.ts'
import type { ReplicatedTransaction } from './replication-log.ts'
import { RowApplier } from './row-applier.ts'
import { RowDelta } from './row-delta.ts'

/**
 * The data of a read replica. It is an embedded database with the migrations of its primary, even
 * if the primary runs on a server. Operations take no virtual time, so each one is atomic.
 */
export class ReplicaStore {
  /** The reason why a transaction could not be applied, or null. */
  applyProblem: string | null = null
  readonly #prepared: PreparedDatabase
  readonly #primaryTables: readonly TableTextSnapshot[]
  readonly #connection: EmbeddedConnection
  readonly #executor: EmbeddedSqlJobExecutor
  readonly #applier: RowApplier
  /** Every read is rolled back, so the instances of a service can share a session. */
  readonly #sessions = new Map<string, DbSession>()

  constructor(
    prepared: PreparedDatabase,
    primary: PreparedDatabase,
    options: SqlExecutionOptions,
    nowUs: () => number,
  ) {
    const { port, isShared } = prepared
    this.#prepared = prepared
    this.#primaryTables = primary.state.tables
    const countsStatements = Boolean(options.costs.nestedStatementUs)
    const settings = { dates: Date, isShared, history: true, countsStatements }
    this.#connection = new EmbeddedConnection(port, settings)
    const context = { nowUs, getSlowdownFactor: () => 1, warn: () => {} }
    this.#executor = new EmbeddedSqlJobExecutor(this.#connection, port, null, options, context)
    this.#applier = new RowApplier(this.#connection)
    this.#start()
  }

  /** The reason the backend terminated, or null while it is running. */
  get fatal(): string | null {
    return this.#connection.fatal
  }

  /** Returns to the initial contents of the primary. Returns false if that is impossible. */
  rewind(nowUs: number): boolean {
    if (!this.#prepared.port.rewind(nowUs)) return false
    this.#start()
    return true
  }

  #start(): void {
    const { connection, tables } = this.#prepared.state
    this.#connection.reset(connection)
    this.#applier.forgetColumns()
    // On a server, a migration that uses random values produces other rows than it does here.
    const difference = new RowDelta()
    for (const { schema, table, rows } of this.#primaryTables)
      for (const row of rows) difference.add(schema, table, row, 1)
    for (const { schema, table, rows } of tables)
      for (const row of rows) difference.add(schema, table, row, -1)
    this.#applyRows(difference)
  }

  /** Executes a statement in a read-only transaction, and sets its outcome and its cost. */
  read(job: DatabaseJob, nowUs: number): void {
    const executor = this.#executor
    const session = this.#getSession(job.session.service)
    const statement = { ...job, session, transaction: new DbTransaction(session, job.line) }
    this.#prepared.port.clock(nowUs)
    executor.execute({ ...statement, control: 'begin', sql: 'read only' }, nowUs)
    executor.execute(statement, nowUs)
    if (executor.holder !== null) executor.execute({ ...statement, control: 'gone' }, nowUs)
    const { result, error, costUs, pages = 0 } = statement
    Object.assign(job, { result, error, costUs, pages })
    if (error !== null) this.#discardPageCounts()
  }

  /** Applies a transaction of the primary, and returns the number of rows that it changed. */
  apply({ schemaChanges, rows }: ReplicatedTransaction): number {
    if (schemaChanges.length === 0) return this.#applyRows(rows)
    const remaining = new RowDelta()
    remaining.addAll(rows)
    for (const { service, sql, params } of schemaChanges) {
      // This can fail for an object that only the primary has, such as a temporary table.
      this.#connection.execute(this.#getSession(service), sql, params)
      // CREATE TABLE AS has already filled the table.
      for (const { schema, table, row } of this.#connection.response.rowChanges)
        remaining.add(schema, table, row, -1)
    }
    this.#applier.forgetColumns()
    return this.#applyRows(remaining)
  }

  #applyRows(delta: RowDelta): number {
    let count = 0
    for (const changes of delta.listTables()) {
      const outcome = this.#applier.apply(changes)
      if (typeof outcome === 'number') count += outcome
      else this.applyProblem ??= `a change of the table ${changes.table}: ${outcome.message}`
    }
    this.#discardPageCounts()
    return count
  }

  /** Ensures that the next read does not pay for the pages that were accessed before it. */
  #discardPageCounts(): void {
    this.#executor.reset([])
  }

  #getSession(service: string): DbSession {
    const session = this.#sessions.get(service) ?? new DbSession(service, service)
    this.#sessions.set(service, session)
    return session
  }
}
