/**
 * Executes the jobs of several connections, each at its virtual time. One message is sent at a
 * time, and any connection that it unblocks resumes at the same virtual time.
 */

import { type CommittedRows, RowChangeLog } from '../embedded/change-log.ts'
import {
  createTableLocator,
  type TableLocation,
  type TableTextSnapshot,
} from '../embedded/read-tables.ts'
import type { EmbeddedDatabaseActorOptions } from '../embedded/simulated-database.ts'
import type {
  CommittedRowChange,
  DatabaseActorHost,
  DatabaseJob,
  DbSession,
} from '../session-types.ts'
import { buildRowHistorySettingSql } from '../sql/bootstrap-sql.ts'
import { createBackendTerminatedError } from '../sql/rejected-statements.ts'
import { buildSessionSetupSql } from '../sql/roles.ts'
import { ReferencedTimeoutSettings } from '../timeouts.ts'
import { createPgError, type DatabaseErrorFields } from '../wire/response-parser.ts'
import { deadlockSqlState, type SharedServerDatabaseState } from './job-executor.ts'
import { PooledPgConnection } from './pooled-connection.ts'
import type { PgConnectionTransport, PostgresServerControl } from './server-interface.ts'
import type { PgServerWarningCollector } from './warnings.ts'

export class PgConnectionStepper<J extends DatabaseJob> {
  /** The reason the server terminated, or null while it is running. */
  fatal: string | null = null
  readonly locateTable: (schema: string, table: string) => TableLocation
  readonly #server: PostgresServerControl
  readonly #host: DatabaseActorHost<J>
  readonly #options: EmbeddedDatabaseActorOptions
  readonly #warnings: PgServerWarningCollector<J>
  readonly #committed: CommittedRows = new Map()
  readonly #context: SharedServerDatabaseState
  readonly #connections = new Map<PgConnectionTransport, PooledPgConnection<J>>()

  constructor(
    server: PostgresServerControl,
    host: DatabaseActorHost<J>,
    options: EmbeddedDatabaseActorOptions,
    warnings: PgServerWarningCollector<J>,
    { applied, tables }: { applied: ReadonlySet<string>; tables: readonly TableTextSnapshot[] },
  ) {
    this.#server = server
    this.#host = host
    this.#options = options
    this.#warnings = warnings
    this.locateTable = createTableLocator(options.services, options.isShared)
    const usedTimeouts = new ReferencedTimeoutSettings()
    for (const migration of applied) usedTimeouts.addFromText(migration)
    this.#context = {
      ...options,
      applied: new Set(applied),
      usedTimeouts,
      normalizeError: (error) => this.#normalizeError(error),
      nowUs: () => host.nowUs(),
      getSlowdownFactor: (job) => host.timers?.getSlowdownFactor(job as J) ?? 1,
      mayHoldCommit: (job) => host.mayHoldCommit?.(job as J) ?? false,
      holdCommit: (job) => host.holdCommit?.(job as J) ?? 0,
      warn: (job, message) => warnings.warn(job, message),
    }
    this.#createChangeLog()?.start(tables)
  }

  #createChangeLog(): RowChangeLog | null {
    const { history, onCommittedRow } = this.#options
    return history ? new RowChangeLog(this.locateTable, this.#committed, onCommittedRow) : null
  }

  /** All open connections. */
  get connections(): PooledPgConnection<J>[] {
    return [...this.#connections.values()]
  }

  /** Returns the connection whose current job this is. */
  findConnection(job: J): PooledPgConnection<J> | undefined {
    return this.connections.find((active) => active.job === job)
  }

  /** Opens a connection for an instance. Returns undefined if the server has terminated. */
  open({ service, instance }: DbSession): PooledPgConnection<J> | undefined {
    const { history, isShared } = this.#options
    const setupSql = `${buildSessionSetupSql(service, isShared)}; ${buildRowHistorySettingSql(history)}`
    const line = this.#attempt(() => this.#server.open(service, setupSql))
    if (line === undefined) return undefined
    const active = new PooledPgConnection<J>(
      line,
      instance,
      this.#server,
      this.#createChangeLog(),
      this.#context,
    )
    active.connection.setupSql = setupSql
    this.#connections.set(line, active)
    return active
  }

  /** Closes an idle connection. */
  close(active: PooledPgConnection<J>): void {
    this.#connections.delete(active.port)
    this.#attempt(() => this.#server.leave(active.port))
    this.#resume(this.#settle() ?? [], 0)
  }

  /** Executes a job until it completes or blocks. The engine is notified when it completes. */
  run(active: PooledPgConnection<J>, job: J): void {
    active.begin(job, this.#host.nowUs())
    this.#advance(active)
  }

  /** Cancels the statement with which a connection is waiting for a lock. */
  cancel(active: PooledPgConnection<J>, error: DatabaseErrorFields): void {
    active.cancelError = error
    this.#attempt(() => this.#server.cancel(active.port))
    const settled = this.#settle()
    if (settled === undefined) this.#failTerminated(active)
    else this.#resume(settled, 0)
  }

  /** Continues a held commit. With an error, the transaction is rolled back instead. */
  release(active: PooledPgConnection<J>, error?: DatabaseErrorFields): void {
    active.heldUntilUs = null
    if (error !== undefined) Object.assign(active.job!, { result: null, error })
    this.#advance(active)
  }

  /** Fails a job without sending it to the server. */
  reject(job: J, error: DatabaseErrorFields = createBackendTerminatedError(this.fatal)): void {
    job.result = null
    job.error = error
    job.costUs = this.#options.costs.statementUs
    this.#host.executed(job)
    this.#host.finishAfter(job.costUs, job)
  }

  /** Resumes a job whose last message has been answered, until it completes or blocks. */
  #advance(active: PooledPgConnection<J>): void {
    const unblocked: PooledPgConnection<J>[] = []
    for (;;) {
      const step = this.#attempt(() => active.work!.next())
      if (typeof step?.value === 'number') {
        const holdUs = Math.round(step.value + active.unblockDelayUs)
        active.unblockDelayUs = 0
        active.heldUntilUs = this.#host.nowUs() + holdUs
        this.#host.timers!.expireAfter(holdUs, active.job!)
        break
      }
      const settled = step?.done === false ? this.#settle() : []
      if (step === undefined || settled === undefined) {
        this.#failTerminated(active)
        return
      }
      if (step.done) {
        this.#complete(active, step.value)
        break
      }
      unblocked.push(...settled.filter((other) => other !== active))
      if (!settled.includes(active)) {
        this.#startLockWait(active)
        break
      }
    }
    this.#resume(unblocked, active.work === null ? active.job!.costUs : 0)
  }

  #startLockWait(active: PooledPgConnection<J>): void {
    const nowUs = this.#host.nowUs()
    active.wait(nowUs)
    this.#warnings.recordLockWait(active.job!)
    if (active.deadline === null) return
    this.#host.timers?.expireAfter(Math.max(0, active.deadline.atUs - nowUs), active.job!)
  }

  /**
   * Resumes unblocked connections. `unblockDelayUs` delays them until the job that unblocked them
   * has finished.
   */
  #resume(unblocked: readonly PooledPgConnection<J>[], unblockDelayUs: number): void {
    for (const active of unblocked) {
      active.waitsSinceUs = null
      active.deadline = null
      active.unblockDelayUs += unblockDelayUs
      this.#advance(active)
    }
  }

  /** Returns the connections that have responded, or undefined if the server has terminated. */
  #settle(): PooledPgConnection<J>[] | undefined {
    const ports = this.#attempt(() => this.#server.settle())
    return ports?.flatMap((line) => this.#connections.get(line) ?? [])
  }

  #complete(active: PooledPgConnection<J>, changes: readonly CommittedRowChange[]): void {
    const job = active.job!
    active.work = null
    job.costUs += active.unblockDelayUs
    this.#warnings.executed(job)
    this.#host.executed(job)
    if (changes.length > 0) this.#host.changed(changes, job)
    this.#host.finishAfter(job.costUs, job)
  }

  /** Fails the current job because the server has terminated. */
  #failTerminated(active: PooledPgConnection<J>): void {
    active.work = null
    this.reject(active.job!)
  }

  /**
   * Runs an operation. Returns undefined if the server has terminated or a statement never
   * finished.
   */
  #attempt<T>(operation: () => T): T | undefined {
    if (this.fatal !== null) return undefined
    try {
      return operation()
    } catch (thrown) {
      const { message, isServerEnd } = thrown as { message?: string; isServerEnd?: boolean }
      if (isServerEnd !== true) throw thrown
      this.fatal = message ?? 'no reason was reported'
      return undefined
    }
  }

  /**
   * Removes process IDs and transaction IDs from a deadlock error, because they differ between
   * runs.
   */
  #normalizeError(error: DatabaseErrorFields): DatabaseErrorFields {
    if (error.code !== deadlockSqlState || error.detail === undefined) return error
    const findInstanceName = (process: string) =>
      this.connections.find(({ port: line }) => line.process === Number(process))?.instance ??
      'another'
    const detail = error.detail
      .replaceAll(/process (\d+)/gi, (_, process: string) => findInstanceName(process))
      .replaceAll(/ on transaction \d+/g, ' on a transaction')
    const origin = { ...error.origin, where: undefined }
    return { ...createPgError(error.code, error.message), detail, origin }
  }
}
