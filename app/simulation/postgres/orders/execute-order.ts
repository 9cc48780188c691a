/** Executes the sessions of a file in one order. */

import type { OrderChoice, OrderStep, TextRows } from '../../../model/protocol/order-types.ts'
import { classifyStatement } from '../sql/classify-statement.ts'
import type { BackendReply, TableLock, WaitingReply } from '../wire/cluster-interface.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import { PgTransactionStatus } from '../wire/response-parser.ts'
import { describeWait } from './describe-wait.ts'
import { describeSqlError, type OrderDatabase, toTextRows } from './order-database.ts'
import { OrderFileError } from './parse-order-file.ts'
import type { PlannedStatement } from './session-script.ts'
import { SessionScript } from './session-script.ts'

/** Returns the session that runs next. `previous` is absent if the last one cannot continue. */
export type Chooser = (ready: readonly number[], previous: number | undefined) => OrderChoice

export interface ExecutionOptions {
  /** For each session, the number of its statements that run. By default, all do. */
  readonly lengths?: readonly number[]
  readonly isVaried?: boolean
  /** Costs further queries, so it is only for an order that is shown. */
  readonly describesWaits?: boolean
  /** Ends the order early, and leaves its transactions open. */
  readonly maxSteps?: number
}

export interface ExecutedStep extends OrderStep {
  /** The index of the choice that began the statement. */
  readonly choice: number
  /** The session's {@link SessionScript.position} after the statement. */
  readonly position: number
  readonly rowOperations: number
  readonly tableLocks: readonly TableLock[]
  /** Whether the session is in a transaction afterward. */
  readonly isInTransaction: boolean
  readonly fields?: DatabaseErrorFields
}

interface Session {
  readonly index: number
  readonly processId: number
  readonly script: SessionScript
  isInTransaction: boolean
  current: { readonly statement: PlannedStatement; readonly choice: number } | null
  waiting: WaitingReply | null
  /** Whether a timeout can still end its present wait. */
  canExpire: boolean
}

/** No other session can notice these statements, so they run together with the next one. */
const isLocal = ({ sql }: PlannedStatement): boolean =>
  ['begin', 'session', 'savepoint', 'release'].includes(classifyStatement(sql).kind)

const timeoutPattern = /\b(lock|statement|transaction)_timeout\b/i

export class OrderExecution {
  readonly steps: ExecutedStep[] = []
  readonly choices: OrderChoice[] = []
  readonly #database: OrderDatabase
  readonly #options: ExecutionOptions
  readonly #sessions: readonly Session[]
  /** The backends for which each session waited last. */
  readonly #blockers = new Map<number, string>()

  constructor(database: OrderDatabase, options: ExecutionOptions = {}) {
    this.#database = database
    this.#options = options
    this.#sessions = database.file.sessions.map((session, index) => ({
      index,
      processId: database.processIds[index]!,
      script: new SessionScript(session, options.lengths?.[index]),
      isInTransaction: false,
      current: null,
      waiting: null,
      canExpire: false,
    }))
  }

  run(choose: Chooser): this {
    this.#database.reset(this.#options.isVaried ?? false)
    while (!this.#isCut) {
      const wokenIds = this.#database.port.listWoken()
      const woken = this.#sessions.filter(
        ({ waiting, processId }) =>
          waiting && waiting.cause !== 'pause' && wokenIds.includes(processId),
      )
      // A statement continues as soon as it has its lock.
      const ready = woken.length > 0 ? woken : this.#sessions.filter((it) => this.#isReady(it))
      if (ready.length === 0) {
        if (!this.#wakeEarliest()) break
        continue
      }
      const session = this.#choose(ready, choose)
      if (woken.length > 0) this.#receive(session, this.#database.port.resume(session.processId))
      else if (session.waiting === null) this.#start(session)
      else this.#letTimePass(session)
    }
    return this
  }

  isBusy(session: number): boolean {
    return this.#sessions[session]!.waiting !== null
  }

  get #isCut(): boolean {
    return this.steps.length >= (this.#options.maxSteps ?? Number.POSITIVE_INFINITY)
  }

  #isReady({ waiting, canExpire, script, isInTransaction }: Session): boolean {
    if (waiting !== null) return waiting.cause === 'pause' || canExpire
    return script.peek(isInTransaction) !== undefined
  }

  #choose(ready: readonly Session[], choose: Chooser): Session {
    const last = this.choices.at(-1)
    // A pause is pointless unless another session runs during it.
    const hasPaused = this.steps.at(-1)?.state === 'pauses' && ready.length > 1
    const options = ready.filter(({ index }) => !hasPaused || index !== this.steps.at(-1)!.session)
    const previous = options.find(
      ({ index, waiting }) => index === last?.session && waiting === null,
    )
    this.choices.push(
      choose(
        options.map(({ index }) => index),
        previous?.index,
      ),
    )
    return this.#sessions[this.choices.at(-1)!.session]!
  }

  #start(session: Session): void {
    const choice = this.choices.length - 1
    const { pauseAfter: afterRows, pauseAfterLocks: afterTableLocks } = this.choices[choice]!
    const { tableIds } = this.#database
    for (let isDone = false; !isDone && !this.#isCut;) {
      const statement = session.script.peek(session.isInTransaction)
      if (statement === undefined) return
      session.script.take(statement)
      session.current = { statement, choice }
      isDone = !isLocal(statement)
      if (statement.line !== null) this.#database.onStatement(statement.line)
      const pause = isDone ? { afterRows, afterTableLocks, tableIds, forUs: 1 } : undefined
      this.#receive(session, this.#database.send(session.processId, statement.sql, pause), true)
    }
  }

  /** Ends a pause, or lets the timeouts of a waiting session expire. */
  #letTimePass(session: Session): void {
    const { current } = session
    do this.#receive(session, this.#database.wake(session.waiting!))
    while (
      session.current === current &&
      session.canExpire &&
      Number.isFinite(session.waiting?.wakeUs)
    )
    if (session.current === current) session.canExpire = false
  }

  /** If all sessions wait, the first of them looks for a deadlock. Returns false if none waits. */
  #wakeEarliest(): boolean {
    const waiting = this.#sessions.filter((it) => it.waiting !== null)
    const [first] = waiting.sort((a, b) => a.waiting!.wakeUs - b.waiting!.wakeUs)
    if (first === undefined) return false
    if (first.waiting!.wakeUs === Number.POSITIVE_INFINITY)
      throw new OrderFileError('The statement can wait forever.', first.current!.statement.line!)
    this.#receive(first, this.#database.wake(first.waiting!))
    return true
  }

  #receive(session: Session, first: BackendReply, isFirst = false): void {
    const database = this.#database
    const reply = database.finish(first)
    const { statement, choice } = session.current!
    const { index, script, waiting: earlier } = session
    const { line, sql } = statement
    const step = {
      session: index,
      line,
      sql,
      continues: !isFirst,
      choice,
      position: script.position,
    }
    if (reply.state === 'waiting') {
      session.waiting = reply
      if (earlier === null || earlier.cause === 'pause')
        session.canExpire = database.file.sessions[index]!.statements.some((it) =>
          timeoutPattern.test(it.sql),
        )
      const blockers = database.port.findAwaitedLock(session.processId)?.blockerIds.join() ?? ''
      if (earlier?.cause === reply.cause && blockers === this.#blockers.get(index)) return
      this.#blockers.set(index, blockers)
      const state = reply.cause === 'pause' ? 'pauses' : 'waits'
      const isDescribed = state === 'waits' && this.#options.describesWaits
      const wait = isDescribed && { wait: describeWait(database, session.processId, sql) }
      const { isInTransaction } = session
      const isBetweenLocks =
        state === 'pauses' && this.choices[choice]!.pauseAfterLocks !== undefined
      const counts = { rowOperations: 0, tableLocks: [], isInTransaction }
      this.steps.push({
        ...step,
        ...counts,
        state,
        ...wait,
        ...(isBetweenLocks && { isBetweenLocks }),
      })
      return
    }
    const result = database.readResults(reply).at(-1)
    if (reply.state === 'ended' || result === undefined) {
      const reason = result?.error ? describeSqlError(result.error) : ''
      throw new OrderFileError(
        `The session has lost its connection. ${reason}`.trim(),
        line ?? undefined,
      )
    }
    const status = database.port.responseBuffer[reply.length - 1]
    Object.assign(session, {
      waiting: null,
      current: null,
      isInTransaction: status !== PgTransactionStatus.idle,
    })
    const { rowOperations, tableLocks } = reply
    const counts = { rowOperations, tableLocks, isInTransaction: session.isInTransaction }
    const { error, tag } = result
    if (error === null) {
      this.steps.push({ ...step, ...counts, state: 'done', result: { ...toTextRows(result), tag } })
      if (statement.gset !== undefined) this.#store(session, statement, toTextRows(result))
    } else {
      const { code, message } = error
      this.steps.push({
        ...step,
        ...counts,
        state: 'failed',
        error: { code, message },
        fields: error,
      })
      this.#handleError(session)
    }
    if (script.peek(session.isInTransaction) === undefined) this.#disconnect(session)
  }

  #store({ script }: Session, { gset, line }: PlannedStatement, result: TextRows): void {
    if (result.rows.length > 1)
      throw new OrderFileError(
        `\\gset needs at most one row, but the query can return ${result.rows.length}.`,
        line!,
      )
    script.store(gset!, result)
  }

  /** An error ends the session, unless it returns to a savepoint next. */
  #handleError(session: Session): void {
    const next = session.script.peek(session.isInTransaction)
    if (next !== undefined && classifyStatement(next.sql).kind === 'rollbackTo') return
    session.script.abandon()
    if (!session.isInTransaction || this.#isCut) return
    session.current = {
      statement: { sql: 'rollback', line: null },
      choice: this.choices.length - 1,
    }
    this.#receive(session, this.#database.send(session.processId, 'rollback'), true)
  }

  /** A session that has ended keeps no advisory lock. */
  #disconnect({ index, processId }: Session): void {
    const { statements } = this.#database.file.sessions[index]!
    if (statements.some(({ sql }) => /advisory_lock/i.test(sql)))
      this.#database.send(processId, 'select pg_advisory_unlock_all()')
  }
}

/** Repeats a list of choices. After its end, each session runs for as long as it can. */
export function followChoices(choices: readonly OrderChoice[]): Chooser {
  let position = 0
  return (ready, previous) => {
    const choice = choices[position++]
    return choice && ready.includes(choice.session) ? choice : { session: previous ?? ready[0]! }
  }
}
