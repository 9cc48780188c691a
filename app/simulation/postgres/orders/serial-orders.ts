/** Runs the sessions one after another, and decides whether another order had the same effect. */

import type { SerialDifference, TableRows } from '../../../model/protocol/order-types.ts'
import type { TextQueryResult } from '../wire/query-as-text.ts'
import type { Chooser, ExecutionOptions } from './execute-order.ts'
import { followChoices, OrderExecution } from './execute-order.ts'
import type { OrderDatabase } from './order-database.ts'
import type { Outcome, SessionEnd } from './order-outcome.ts'
import {
  describeDifferences,
  describeSessionEnd,
  formatOutcome,
  hideGenerated,
  observeSteps,
  observeTables,
} from './order-outcome.ts'
import type { FileStatement } from './parse-order-file.ts'

/** An order that has run to its end. */
export interface FinishedOrder {
  readonly execution: OrderExecution
  readonly ends: readonly SessionEnd[]
  readonly tables: readonly TableRows[]
  readonly brokenInvariant: FileStatement | undefined
  /** Returns its outcome if only the first statements of each session count. */
  getOutcome(lengths: readonly number[]): Outcome
}

export function finishOrder(
  database: OrderDatabase,
  choose: Chooser,
  options?: ExecutionOptions,
): FinishedOrder {
  const execution = new OrderExecution(database, options).run(choose)
  const { sessions, invariants } = database.file
  const read = database.readTables()
  const tables = typeof read === 'string' ? [] : read
  const tableObservations = observeTables(database, tables)
  return {
    execution,
    ends: sessions.map(({ statements }, session) =>
      describeSessionEnd(
        execution.steps,
        session,
        options?.lengths?.[session] ?? statements.length,
      ),
    ),
    tables,
    brokenInvariant: invariants.find((statement) => !isSatisfied(database.runOwn(statement))),
    getOutcome: (lengths) => [...observeSteps(execution.steps, lengths), ...tableObservations],
  }
}

const booleanType = 16

/** An invariant returns either true, or the rows that violate it. */
export function isSatisfied({ columns, rows }: TextQueryResult): boolean {
  const isBoolean = columns.length > 0 && columns.every(({ type }) => type === booleanType)
  return isBoolean ? rows.flat().every((cell) => cell === 't') : rows.length === 0
}

const listPermutations = (items: readonly number[]): number[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item) =>
        listPermutations(items.filter((other) => other !== item)).map((rest) => [item, ...rest]),
      )

interface SerialOrder extends FinishedOrder {
  readonly sessions: readonly number[]
  readonly text: string
  /** The outcome without generated values, once it was needed. */
  hidden?: Outcome
}

export class SerialOrders {
  readonly #database: OrderDatabase
  /** By the number of statements of each session that run. */
  readonly #orders = new Map<string, SerialOrder[]>()
  /** Whether an outcome is that of a serial order, apart from its generated values. */
  readonly #matches = new Map<string, boolean>()

  constructor(database: OrderDatabase) {
    this.#database = database
  }

  list(lengths: readonly number[]): readonly SerialOrder[] {
    if (!this.#orders.has(lengths.join())) {
      const present = [...lengths.keys()].filter((session) => lengths[session]! > 0)
      const orders = listPermutations(present).map((sessions) => {
        const order = this.#run(sessions, { lengths })
        return { ...order, sessions, text: formatOutcome(order.getOutcome(lengths)) }
      })
      this.#orders.set(lengths.join(), orders)
    }
    return this.#orders.get(lengths.join())!
  }

  /** Returns whether a serial order of the statements that count gives the outcome of `order`. */
  matches(order: FinishedOrder, lengths: readonly number[]): boolean {
    const text = formatOutcome(order.getOutcome(lengths))
    if (this.list(lengths).some((serial) => serial.text === text)) return true
    const key = `${lengths} ${text}`
    if (!this.#matches.has(key)) {
      const hidden = formatOutcome(this.#hide(order, lengths))
      const isSame = (serial: SerialOrder) =>
        formatOutcome(this.#hideSerial(serial, lengths)) === hidden
      this.#matches.set(key, this.list(lengths).some(isSame))
    }
    return this.#matches.get(key)!
  }

  listDifferences(order: FinishedOrder, lengths: readonly number[]): SerialDifference[] {
    const outcome = this.#hide(order, lengths)
    return this.list(lengths).map((serial) => ({
      sessions: serial.sessions.map((session) => this.#database.file.sessions[session]!.name),
      values: describeDifferences(this.#hideSerial(serial, lengths), outcome),
    }))
  }

  #run(sessions: readonly number[], options: ExecutionOptions): FinishedOrder {
    const choose: Chooser = (ready) => ({ session: sessions.find((it) => ready.includes(it))! })
    return finishOrder(this.#database, choose, options)
  }

  #hide(order: FinishedOrder, lengths: readonly number[]): Outcome {
    const choose = followChoices(order.execution.choices)
    const varied = finishOrder(this.#database, choose, { isVaried: true })
    return hideGenerated(order.getOutcome(lengths), varied.getOutcome(lengths))
  }

  #hideSerial(serial: SerialOrder, lengths: readonly number[]): Outcome {
    serial.hidden ??= hideGenerated(
      serial.getOutcome(lengths),
      this.#run(serial.sessions, { lengths, isVaried: true }).getOutcome(lengths),
    )
    return serial.hidden
  }
}
