/** Runs the sessions of a file in every order at one isolation level, the simplest orders first. */
import type {
  FindingKind,
  LevelResult,
  OrderChoice,
  OrderViews,
  ShownOrder,
} from '../../../model/protocol/order-types.ts'
import { findingKinds, isFailingKind } from '../../../model/protocol/order-types.ts'
import { classifyStatement } from '../sql/classify-statement.ts'
import type { ExecutedStep, ExecutionOptions } from './execute-order.ts'
import { followChoices, OrderExecution } from './execute-order.ts'
import { describeSqlError, findErrorLine, type OrderDatabase } from './order-database.ts'
import { OrderFileError } from './parse-order-file.ts'
import type { FinishedOrder } from './serial-orders.ts'
import { finishOrder, isSatisfied, SerialOrders } from './serial-orders.ts'

/** The beginning of an order that has not run. */
interface Branch {
  readonly choices: readonly OrderChoice[]
  /** How often a session was interrupted although it could have continued. */
  readonly interruptions: number
}

interface Tally {
  count: number
  /** The order with the lowest score is shown. */
  score: number
  choices: readonly OrderChoice[]
}

/** A serialization failure, and a lock that was not available in time. */
const retryCodes = ['40001', '55P03']
const deadlockCode = '40P01'
const syntaxErrorCode = '42601'

/** A long statement pauses near its start, in its middle, and near its end. */
function listPausePoints(count: number): number[] {
  const points = [1, 2, Math.floor(count / 2), count - 1]
  return [...new Set(points)].filter((after) => after >= 1 && after < count)
}

const hasPause = (choices: readonly OrderChoice[]): boolean =>
  choices.some(({ pauseAfter, pauseAfterLocks }) => (pauseAfter ?? pauseAfterLocks) !== undefined)

/** The modes up to ROW EXCLUSIVE, which queries and writes take, never conflict with each other. */
const hasStrongLock = ({ tableLocks }: ExecutedStep): boolean =>
  tableLocks.some(({ mode }) => mode > 3)

const formatFailure = ({ session, position, error }: ExecutedStep): string =>
  `${session} ${position} ${error!.code}`

export class OrderSearch {
  orders = 0
  #pausedOrders = 0
  readonly #database: OrderDatabase
  readonly #serial: SerialOrders
  /** The errors that occur even if the sessions run one after another. */
  readonly #expectedFailures: ReadonlySet<string>
  /** By their number of interruptions. */
  readonly #branches: Branch[][] = [[{ choices: [], interruptions: 0 }]]
  readonly #tallies = new Map<FindingKind, Tally>()

  /** Throws an {@link OrderFileError} if the file has a mistake. */
  constructor(database: OrderDatabase) {
    this.#database = database
    this.#serial = new SerialOrders(database)
    const serial = this.#serial.list(database.file.sessions.map((it) => it.statements.length))
    const failures = serial.flatMap(({ ends }) => ends.flatMap(({ failure }) => failure ?? []))
    const isMistake = (step: ExecutedStep): boolean =>
      step.error!.code === syntaxErrorCode ||
      failures.filter((other) => formatFailure(other) === formatFailure(step)).length ===
        serial.length
    const mistake = failures.find(isMistake)
    if (mistake !== undefined) {
      const { sql, line, fields } = mistake
      const at = line === null ? undefined : findErrorLine({ sql, line }, fields!)
      throw new OrderFileError(describeSqlError(fields!), at)
    }
    this.#expectedFailures = new Set(failures.map(formatFailure))
    if (!serial.some(({ brokenInvariant }) => brokenInvariant === undefined))
      this.#requireTestableInvariant()
  }

  #requireTestableInvariant(): void {
    this.#database.reset(false)
    const { invariants } = this.#database.file
    const broken = invariants.find((statement) => !isSatisfied(this.#database.runOwn(statement)))
    if (broken === undefined) return
    throw new OrderFileError(
      'The invariant holds neither after the setup nor after any serial order. It must return true, or else only the rows that violate it.',
      broken.line,
    )
  }

  get isComplete(): boolean {
    return this.#branches.every((branches) => branches.length === 0)
  }

  /** Follows a branch to the end of its order, and notes the choices that it has not taken. */
  runNext(): void {
    const { choices, interruptions } = this.#branches.find((branches) => branches[0])!.shift()!
    const follow = followChoices(choices)
    const taken: OrderChoice[] = []
    const order = finishOrder(this.#database, (ready, previous) => {
      const choice = follow(ready, previous)
      for (const session of taken.length < choices.length ? [] : ready)
        if (session !== choice.session)
          this.#addBranch([...taken, { session }], interruptions + Number(previous !== undefined))
      taken.push(choice)
      return choice
    })
    if (hasPause(choices)) this.#pausedOrders++
    else this.#addPauses(order.execution, choices.length - 1, interruptions)
    this.orders++
    const { steps } = order.execution
    const switches = steps.filter(
      ({ session }, i) => session !== (steps[i - 1] ?? steps[0]!).session,
    ).length
    const score = (hasPause(choices) ? 1_000 : 0) + switches
    for (const kind of this.#classify(order)) {
      // The order in which the most sessions wait shows a queue for a lock.
      const waiters = new Set(
        steps.filter(({ state }) => state === 'waits').map((it) => it.session),
      )
      this.#tally(kind, kind === 'wait' ? score - 100 * waiters.size : score, taken)
    }
  }

  #addBranch(choices: readonly OrderChoice[], interruptions: number): void {
    while (this.#branches.length <= interruptions) this.#branches.push([])
    this.#branches[interruptions]!.push({ choices, interruptions })
  }

  /** An order has at most one pause. Those before `firstChoice` belong to an earlier branch. */
  #addPauses({ steps, choices }: OrderExecution, firstChoice: number, interruptions: number): void {
    const canTablesConflict = steps.some(hasStrongLock)
    for (const [index, { choice, session, sql, rowOperations, tableLocks }] of steps.entries()) {
      const hasCompany = steps.slice(index).some((later) => later.session !== session)
      if (choice < firstChoice || !hasCompany) continue
      const rows = classifyStatement(sql).kind === 'plain' ? listPausePoints(rowOperations) : []
      const locks = canTablesConflict ? listPausePoints(tableLocks.length) : []
      const pauses = [
        ...rows.map((pauseAfter) => ({ session, pauseAfter })),
        ...locks.map((pauseAfterLocks) => ({ session, pauseAfterLocks })),
      ]
      for (const pause of pauses)
        this.#addBranch([...choices.slice(0, choice), pause], interruptions + 1)
    }
  }

  #classify(order: FinishedOrder): Set<FindingKind> {
    const { ends, execution, brokenInvariant } = order
    const kinds = new Set<FindingKind>(brokenInvariant ? ['invariant'] : [])
    for (const { failure } of ends) {
      if (failure === undefined || this.#expectedFailures.has(formatFailure(failure))) continue
      const { code } = failure.error!
      kinds.add(code === deadlockCode ? 'deadlock' : retryCodes.includes(code) ? 'retry' : 'error')
    }
    if (
      !this.#serial.matches(
        order,
        ends.map(({ length }) => length),
      )
    ) {
      const withoutAttempts = ends.map((end) => end.lengthWithoutAttempt ?? end.length)
      kinds.add(this.#serial.matches(order, withoutAttempts) ? 'retry' : 'anomaly')
    }
    if (execution.steps.some(({ state }) => state === 'waits')) kinds.add('wait')
    return kinds
  }

  #tally(kind: FindingKind, score: number, choices: readonly OrderChoice[]): void {
    const tally = this.#tallies.get(kind) ?? { count: 0, score, choices }
    const simplest = score < tally.score ? { score, choices } : tally
    this.#tallies.set(kind, { ...simplest, count: tally.count + 1 })
  }

  /** `reason` applies if some orders have not run. */
  report(level: LevelResult['level'], reason: 'limit' | 'stopped'): LevelResult {
    const findings = findingKinds.flatMap((kind) => {
      const tally = this.#tallies.get(kind)
      return tally ? { kind, count: tally.count, simplest: this.#show(kind, tally.choices) } : []
    })
    const { orders, isComplete } = this
    const hasFailed = findings.some(({ kind }) => isFailingKind(kind))
    const verdict = hasFailed ? 'failed' : isComplete ? 'passed' : 'inconclusive'
    const incomplete = isComplete ? null : reason
    return { level, verdict, orders, pausedOrders: this.#pausedOrders, incomplete, findings }
  }

  #show(kind: FindingKind, choices: readonly OrderChoice[]): ShownOrder {
    const order = finishOrder(this.#database, followChoices(choices), { describesWaits: true })
    const steps = order.execution.steps.map(
      ({ choice, position, rowOperations, tableLocks, isInTransaction, fields, ...step }) => step,
    )
    const lengths = order.ends.map(({ length }) => length)
    const differences = kind === 'anomaly' && {
      serialDifferences: this.#serial.listDifferences(order, lengths),
    }
    const broken = kind === 'invariant' && order.brokenInvariant
    const invariant = broken && { brokenInvariant: { line: broken.line, sql: broken.sql } }
    return { choices, steps, tables: order.tables, ...invariant, ...differences }
  }
}

/** Reading a table would disturb a session, so the order is repeated for each step. */
export function viewOrder(database: OrderDatabase, choices: readonly OrderChoice[]): OrderViews {
  const execute = (options: ExecutionOptions) =>
    new OrderExecution(database, options).run(followChoices(choices))
  return execute({}).steps.map((_, index) => {
    const execution = execute({ maxSteps: index + 1 })
    const hasFailed = (session: number) => {
      const last = execution.steps.findLast((step) => step.session === session)
      return last?.state === 'failed' && last.isInTransaction
    }
    return database.processIds.map((id, session) =>
      execution.isBusy(session) || hasFailed(session) ? 'busy' : database.readTables(id),
    )
  })
}
