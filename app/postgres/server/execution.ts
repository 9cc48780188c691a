import type { History } from '../embedded/change-log.ts'
import {
  type ExecutionOptions,
  hasWritten,
  type JobContext,
  migrationKey,
  mistakes,
} from '../embedded/execution.ts'
import { classifyStatement, type Statement } from '../embedded/statement-info.ts'
import type { HistoryRow, Job, Transaction } from '../job.ts'
import { explained } from '../sql/error-hints.ts'
import { warnings } from '../sql/sql-warnings.ts'
import {
  canRunInBlock,
  type Deadline,
  failAtDeadline,
  missesDeadline,
  needsAutocommit,
  type UsedTimeouts,
} from '../timeouts.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import type { Connection, Exchange } from './connection.ts'
import { probeCodes } from './transaction-probe.ts'

/** The default `deadlock_timeout`: PostgreSQL looks for a deadlock after this wait, in µs. */
const deadlockUs = 1_000_000
export const deadlock = '40P01'

/** The state that all connections to one database share. */
export interface Common extends ExecutionOptions, JobContext {
  readonly usedTimeouts: UsedTimeouts
  /** The applied migrations, identified by `getMigrationKey`. */
  readonly applied: Set<string>
  /** Rewrites an error so that it does not depend on the server's process IDs or real clock. */
  readonly told: (error: DatabaseErrorFields) => DatabaseErrorFields
}

/** Executes the jobs of one server connection and computes their virtual cost. */
export class Execution {
  readonly #connection: Connection
  readonly #history: History | null
  readonly #context: Common
  /** Whether the last statement wrote. */
  #hasWritten = false
  /** The deadline of the current job, until the job has been checked against it. */
  #deadline: Deadline | null = null

  constructor(connection: Connection, history: History | null, context: Common) {
    this.#connection = connection
    this.#history = history
    this.#context = context
  }

  /** Executes a job, which may block on locks, and returns the row changes that it made visible. */
  *execute(job: Job): Exchange<readonly HistoryRow[]> {
    const context = this.#context
    const { timeouts } = this.#connection
    context.usedTimeouts.addFromJob(job)
    const isLimited = job.control === 'none' || job.control === 'migrate'
    const startedUs = context.nowUs()
    this.#deadline = isLimited ? timeouts.forStatement(startedUs) : null
    const changes = yield* this.#execute(job)
    if (job.error?.code === deadlock) {
      job.costUs += deadlockUs
      // A timeout that is shorter than the wait for the deadlock check expires first.
      this.#deadline = timeouts.forLockWait(startedUs, context.nowUs())
      this.#enforceDeadline(job)
    }
    const { names } = context.usedTimeouts
    if (names.size === 0) return changes
    if (job.error === null && this.#missesDeadline(job)) context.warn(job, warnings.notCanceled)
    const wasIdleLimited = timeouts.valueUs('idle_session_timeout') > 0
    yield* this.#connection.readTimeouts(names, context.nowUs())
    if (!wasIdleLimited && timeouts.valueUs('idle_session_timeout') > 0) {
      context.warn(job, warnings.idleSession)
    }
    return changes
  }

  #missesDeadline(job: Job): boolean {
    if (this.#deadline === null) return false
    return missesDeadline(job, this.#deadline, this.#context.nowUs(), this.#context.slownessOf(job))
  }

  /** Makes the job fail if it took too long, and returns whether it did. */
  #enforceDeadline(job: Job): boolean {
    const deadline = this.#missesDeadline(job) ? this.#deadline : null
    this.#deadline = null
    if (deadline === null) return false
    failAtDeadline(job, deadline, this.#context.nowUs(), this.#context.slownessOf(job))
    return true
  }

  *#execute(job: Job): Exchange<readonly HistoryRow[]> {
    job.result = null
    job.error = null
    job.costUs = this.#context.costs.statementUs
    switch (job.control) {
      case 'begin':
        return yield* this.#begin(job, job.transaction!)
      case 'commit':
      case 'rollback':
        return yield* this.#end(job, job.control, this.#connection.transaction!)
      case 'gone':
        return yield* this.#end(job, 'rollback', this.#connection.transaction!)
      case 'migrate':
        return yield* this.#migrate(job)
      default:
        if (job.transaction === null) return yield* this.#executeStandalone(job)
        return yield* this.#executeInTransaction(job, job.transaction)
    }
  }

  *#begin(job: Job, transaction: Transaction): Exchange<readonly HistoryRow[]> {
    yield* this.#connection.control('begin')
    this.#copyResponse(job)
    transaction.state = job.error === null ? 'open' : 'over'
    this.#connection.transaction = job.error === null ? transaction : null
    return []
  }

  *#end(
    job: Job,
    command: 'commit' | 'rollback',
    transaction: Transaction,
  ): Exchange<readonly HistoryRow[]> {
    const connection = this.#connection
    yield* connection.control(command)
    this.#copyResponse(job)
    const { tag, told: rowNotices } = connection.answer
    // Deferred triggers change rows during the commit.
    this.#history?.add(rowNotices)
    if (!connection.isIdle) yield* connection.control('rollback')
    this.#release(transaction)
    const isCommitted = command === 'commit' && job.error === null && tag === 'COMMIT'
    if (isCommitted && transaction.wrote) job.costUs += this.#context.costs.commitUs
    if (command === 'commit' && job.error === null && !isCommitted) fail(job, mistakes.rolledBack)
    return this.#history?.end(isCommitted) ?? []
  }

  *#executeInTransaction(job: Job, transaction: Transaction): Exchange<readonly HistoryRow[]> {
    const statement = yield* this.#executeStatement(job)
    if (this.#enforceDeadline(job)) yield* this.#connection.abort()
    if (job.error === null && statement !== null) {
      this.#history?.follow(statement, this.#connection.answer.told)
    }
    transaction.wrote ||= this.#hasWritten
    if (!this.#connection.isIdle) return []
    // A procedure ended the transaction.
    this.#release(transaction)
    if (job.error === null) fail(job, mistakes.endedInside)
    return this.#history?.end(false) ?? []
  }

  *#executeStandalone(job: Job): Exchange<readonly HistoryRow[]> {
    if (this.#deadline !== null && canRunInBlock(classifyStatement(job.sql))) {
      const changes = yield* this.#executeInBlock(job)
      if (changes !== null) return changes
    }
    yield* this.#executeStatement(job)
    this.#history?.add(this.#connection.answer.told)
    if (!this.#connection.isIdle) {
      yield* this.#connection.control('rollback')
      fail(job, mistakes.begunAlone)
    }
    if (job.error === null && this.#hasWritten) job.costUs += this.#context.costs.commitUs
    return this.#history?.end(job.error === null) ?? []
  }

  /** Runs a statement so that it can be rolled back. Returns null if PostgreSQL forbids that. */
  *#executeInBlock(job: Job): Exchange<readonly HistoryRow[] | null> {
    const connection = this.#connection
    const { answer } = connection
    const { costs, told } = this.#context
    yield* connection.control('begin')
    yield* this.#executeStatement(job)
    if (needsAutocommit(job.error)) {
      yield* connection.control('rollback')
      job.costUs = costs.statementUs
      return null
    }
    this.#history?.add(answer.told)
    this.#enforceDeadline(job)
    yield* connection.control(job.error === null ? 'commit' : 'rollback')
    this.#history?.add(answer.told)
    if (answer.error !== null) fail(job, told(answer.error))
    if (job.error === null && this.#hasWritten) job.costUs += costs.commitUs
    return this.#history?.end(job.error === null) ?? []
  }

  *#migrate(job: Job): Exchange<readonly HistoryRow[]> {
    const { applied, costs } = this.#context
    const key = migrationKey(job.session.service, job.sql)
    if (applied.has(key)) {
      job.result = { rows: [], rowCount: 0 }
      return []
    }
    yield* this.#connection.script(job.sql)
    this.#copyResponse(job)
    this.#history?.add(this.#connection.answer.told)
    if (!this.#connection.isIdle) {
      yield* this.#connection.control('rollback')
      fail(job, mistakes.leftOpen)
    }
    if (job.error === null) applied.add(key)
    job.costUs += costs.commitUs
    return this.#history?.end(job.error === null) ?? []
  }

  *#executeStatement(job: Job): Exchange<Statement | null> {
    const statement = yield* this.#connection.execute(job.sql, job.params ?? [])
    this.#copyResponse(job)
    const { tag, session } = this.#connection.answer
    const hasNotice = (code: string) => session.some((notice) => notice.code === code)
    this.#hasWritten = hasWritten(statement, tag) || hasNotice(probeCodes.wrote)
    if (hasNotice(probeCodes.realTimeout)) this.#context.warn(job, warnings.computedTimeout)
    return statement
  }

  /** Copies the connection's response and its cost to the job. */
  #copyResponse(job: Job): void {
    const { answer } = this.#connection
    const { costs, told, owners } = this.#context
    job.error = answer.error && explained(told(answer.error), job.session.service, owners)
    job.costUs += answer.sleptUs
    if (answer.error !== null) return
    const { rows, rowCount } = answer
    job.result = { rows, rowCount }
    job.costUs += rowCount * costs.rowUs
  }

  #release(transaction: Transaction): void {
    transaction.state = 'over'
    this.#connection.transaction = null
  }
}

function fail(job: Job, error: DatabaseErrorFields): void {
  job.result = null
  job.error = error
}
