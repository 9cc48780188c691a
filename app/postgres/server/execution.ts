/** What a job is to a real server, step by step, and what it costs. */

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

/** What all connections of one database have together. */
export interface Common extends ExecutionOptions, JobContext {
  readonly usedTimeouts: UsedTimeouts
  /** Migrations in the database, by `migrationKey`. */
  readonly applied: Set<string>
  /** What is told of an error: the server speaks of its processes, and of its own clock. */
  readonly told: (error: DatabaseErrorFields) => DatabaseErrorFields
}

/** Executes the jobs of one connection; each answers the row changes it has made visible. */
export class Execution {
  readonly #connection: Connection
  readonly #history: History | null
  readonly #common: Common
  /** Whether the last statement wrote. */
  #hasWritten = false
  /** The deadline of the current job, until the job has been checked against it. */
  #deadline: Deadline | null = null

  constructor(connection: Connection, history: History | null, common: Common) {
    this.#connection = connection
    this.#history = history
    this.#common = common
  }

  /** Executes a job, which may wait on the way. */
  *execute(job: Job): Exchange<readonly HistoryRow[]> {
    const common = this.#common
    const { timeouts } = this.#connection
    common.usedTimeouts.addFromJob(job)
    const isLimited = job.control === 'none' || job.control === 'migrate'
    const startedUs = common.nowUs()
    this.#deadline = isLimited ? timeouts.forStatement(startedUs) : null
    const changes = yield* this.#execute(job)
    if (job.error?.code === deadlock) {
      job.costUs += deadlockUs
      // A timeout that is shorter than the wait for the deadlock check expires first.
      this.#deadline = timeouts.forLockWait(startedUs, common.nowUs())
      this.#enforceDeadline(job)
    }
    const { names } = common.usedTimeouts
    if (names.size === 0) return changes
    if (job.error === null && this.#missesDeadline(job)) common.warn(job, warnings.notCanceled)
    const wasIdleLimited = timeouts.valueUs('idle_session_timeout') > 0
    yield* this.#connection.readTimeouts(names, common.nowUs())
    if (!wasIdleLimited && timeouts.valueUs('idle_session_timeout') > 0) {
      common.warn(job, warnings.idleSession)
    }
    return changes
  }

  #missesDeadline(job: Job): boolean {
    if (this.#deadline === null) return false
    return missesDeadline(job, this.#deadline, this.#common.nowUs(), this.#common.slownessOf(job))
  }

  /** Makes the job fail if it took too long, and returns whether it did. */
  #enforceDeadline(job: Job): boolean {
    const deadline = this.#missesDeadline(job) ? this.#deadline : null
    this.#deadline = null
    if (deadline === null) return false
    failAtDeadline(job, deadline, this.#common.nowUs(), this.#common.slownessOf(job))
    return true
  }

  *#execute(job: Job): Exchange<readonly HistoryRow[]> {
    job.result = null
    job.error = null
    job.costUs = this.#common.costs.statementUs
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
        if (job.transaction === null) return yield* this.#alone(job)
        return yield* this.#within(job, job.transaction)
    }
  }

  *#begin(job: Job, transaction: Transaction): Exchange<readonly HistoryRow[]> {
    yield* this.#connection.control('begin')
    this.#take(job)
    transaction.state = job.error === null ? 'open' : 'over'
    this.#connection.transaction = job.error === null ? transaction : null
    return []
  }

  *#end(
    job: Job,
    wants: 'commit' | 'rollback',
    transaction: Transaction,
  ): Exchange<readonly HistoryRow[]> {
    const connection = this.#connection
    yield* connection.control(wants)
    this.#take(job)
    const { tag, told } = connection.answer
    // Deferred triggers change rows during the commit.
    this.#history?.add(told)
    if (!connection.isIdle) yield* connection.control('rollback')
    this.#release(transaction)
    const isCommitted = wants === 'commit' && job.error === null && tag === 'COMMIT'
    if (isCommitted && transaction.wrote) job.costUs += this.#common.costs.commitUs
    if (wants === 'commit' && job.error === null && !isCommitted) fail(job, mistakes.rolledBack)
    return this.#history?.end(isCommitted) ?? []
  }

  *#within(job: Job, transaction: Transaction): Exchange<readonly HistoryRow[]> {
    const statement = yield* this.#statement(job)
    if (this.#enforceDeadline(job)) yield* this.#connection.abort()
    if (job.error === null && statement !== null) {
      this.#history?.follow(statement, this.#connection.answer.told)
    }
    transaction.wrote ||= this.#hasWritten
    if (!this.#connection.isIdle) return []
    // A procedure ended it.
    this.#release(transaction)
    if (job.error === null) fail(job, mistakes.endedInside)
    return this.#history?.end(false) ?? []
  }

  *#alone(job: Job): Exchange<readonly HistoryRow[]> {
    if (this.#deadline !== null && canRunInBlock(classifyStatement(job.sql))) {
      const changes = yield* this.#aloneInBlock(job)
      if (changes !== null) return changes
    }
    yield* this.#statement(job)
    this.#history?.add(this.#connection.answer.told)
    if (!this.#connection.isIdle) {
      yield* this.#connection.control('rollback')
      fail(job, mistakes.begunAlone)
    }
    if (job.error === null && this.#hasWritten) job.costUs += this.#common.costs.commitUs
    return this.#history?.end(job.error === null) ?? []
  }

  /** Runs a statement so that it can be rolled back. Returns null if PostgreSQL forbids that. */
  *#aloneInBlock(job: Job): Exchange<readonly HistoryRow[] | null> {
    const connection = this.#connection
    const { answer } = connection
    const { costs, told } = this.#common
    yield* connection.control('begin')
    yield* this.#statement(job)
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
    const { applied, costs } = this.#common
    const key = migrationKey(job.session.service, job.sql)
    if (applied.has(key)) {
      job.result = { rows: [], rowCount: 0 }
      return []
    }
    yield* this.#connection.script(job.sql)
    this.#take(job)
    this.#history?.add(this.#connection.answer.told)
    if (!this.#connection.isIdle) {
      yield* this.#connection.control('rollback')
      fail(job, mistakes.leftOpen)
    }
    if (job.error === null) applied.add(key)
    job.costUs += costs.commitUs
    return this.#history?.end(job.error === null) ?? []
  }

  *#statement(job: Job): Exchange<Statement | null> {
    const statement = yield* this.#connection.execute(job.sql, job.params ?? [])
    this.#take(job)
    const { tag, session } = this.#connection.answer
    const probed = (code: string) => session.some((notice) => notice.code === code)
    this.#hasWritten = hasWritten(statement, tag) || probed(probeCodes.wrote)
    if (probed(probeCodes.realTimeout)) this.#common.warn(job, warnings.computedTimeout)
    return statement
  }

  /** Takes over what the connection answered, and what it cost. */
  #take(job: Job): void {
    const { answer } = this.#connection
    const { costs, told, owners } = this.#common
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

function fail(job: Job, mistake: DatabaseErrorFields): void {
  job.result = null
  job.error = mistake
}
