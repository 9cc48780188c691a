/** One connection to a real server. Each exchange with it may have to wait for another's lock. */

import { classifyStatement, type Statement } from '../embedded/statement-info.ts'
import type { Transaction } from '../job.ts'
import { installHistorySql, planWithoutOwnTriggers } from '../sql/bootstrap-sql.ts'
import {
  explainParameterCount,
  mustSucceed,
  refusalBefore,
  refusalOfScript,
} from '../sql/rejected-statements.ts'
import { statementWords } from '../sql/tokenizer.ts'
import { flushWalSql, mentionsVacuum } from '../sql/vacuum.ts'
import { abortSql, shownTimeoutUs, type TimeoutName, Timeouts } from '../timeouts.ts'
import { type EncodedParams, Twofold } from '../wire/encode-params.ts'
import { Wire } from '../wire/message-writer.ts'
import { Answer, Status, undescribed } from '../wire/response-parser.ts'
import type { LinePort } from './port.ts'
import { needsProbe, probeSql } from './transaction-probe.ts'

/** Goes on whenever what it has sent is answered; until then others have their turn. */
export type Exchange<T> = Generator<void, T, void>

/** These change what the planner knows, which filling the tables again does not take back. */
const isSpoiling = /^\s*(analyze|vacuum|cluster|reindex)\b/i

/** Executes statements; {@link answer} holds what came of the last. */
export class Connection {
  readonly line: LinePort
  readonly answer: Answer
  /** The transaction it is in; null between them. */
  transaction: Transaction | null = null
  readonly timeouts = new Timeouts()
  /** Has the connection act for its service. */
  acts = ''
  readonly #wire: Wire
  readonly #spoil: () => void

  constructor(line: LinePort, spoil: () => void) {
    this.line = line
    this.answer = new Answer(line, Date)
    this.#wire = new Wire(line)
    this.#spoil = spoil
  }

  /** True between statements that belong to no transaction. */
  get isIdle(): boolean {
    return this.answer.status === Status.idle
  }

  /** One statement; answers what it is, or null if it was refused before it was sent. */
  *execute(sql: string, params: EncodedParams): Exchange<Statement | null> {
    const statement = classifyStatement(sql)
    const refused = refusalBefore(statement, this.isIdle)
    if (refused !== null) {
      this.answer.refuse(refused)
      return null
    }
    if (this.isIdle && mentionsVacuum(sql)) yield* this.#besides(flushWalSql)
    // Only what is written in two ways has to know for what.
    const isOpen = params.some((param) => param instanceof Twofold)
    const types = isOpen ? yield* this.#typesOf(sql) : []
    if (this.answer.error !== null && isOpen) return null
    const wire = this.#wire
    wire.parse('', sql)
    wire.bind('', params, types)
    wire.describePortal()
    wire.execute()
    if (needsProbe(statement)) {
      wire.parse('', probeSql)
      wire.bind('', [], [])
      wire.execute()
    }
    wire.sync()
    yield* this.#exchange(undescribed(), true)
    this.answer.error = explainParameterCount(this.answer.error, params.length)
    if (isSpoiling.test(sql)) this.#spoil()
    if (statement.isPlan) this.answer.rows = planWithoutOwnTriggers(this.answer.rows)
    if (this.answer.error !== null) return statement
    if (statement.upsets) yield* this.#besides(this.acts)
    if (statement.kind === 'schema') yield* this.#besides(installHistorySql)
    return statement
  }

  /** Begins or ends a transaction. */
  *control(sql: 'begin' | 'commit' | 'rollback'): Exchange<void> {
    this.#wire.query(sql)
    yield* this.#exchange()
  }

  /** Puts the open transaction into the failed state, as a canceled statement does. */
  *abort(): Exchange<void> {
    this.#wire.query(abortSql)
    yield* this.#exchange()
  }

  /** Reads the current values of these timeouts. Unlike a query, `SHOW` takes no snapshot. */
  *readTimeouts(names: Iterable<TimeoutName>, nowUs: number): Exchange<void> {
    const values = this.answer.status === Status.failed ? null : new Map<TimeoutName, number>()
    for (const name of values === null ? [] : [...names]) {
      values!.set(name, shownTimeoutUs(yield* this.#besides(`show orrery.${name}`)))
    }
    this.timeouts.update(values, !this.isIdle, nowUs)
  }

  /** Several statements at once, as one transaction: tables and first rows. */
  *script(sql: string): Exchange<void> {
    const statements = statementWords(sql)
    const refused = refusalOfScript(sql, statements)
    if (refused !== null) {
      this.answer.refuse(refused)
      return
    }
    this.#wire.query(sql)
    yield* this.#exchange()
    if (this.answer.error === null && this.isIdle) yield* this.#besides(installHistorySql)
  }

  *#typesOf(sql: string): Exchange<readonly number[]> {
    const description = undescribed()
    this.#wire.parse('', sql)
    this.#wire.describe('')
    this.#wire.sync()
    yield* this.#exchange(description)
    return description.types
  }

  /** Statements of ours, which do not disturb what the last one answered. */
  *#besides(sql: string): Exchange<readonly unknown[]> {
    const { rows, tag, told, session, sleptUs } = this.answer
    this.#wire.query(sql)
    yield* this.#exchange()
    mustSucceed(this.answer.error)
    const ownRows = this.answer.rows
    Object.assign(this.answer, { rows, tag, told, session, sleptUs })
    return ownRows
  }

  *#exchange(description = undescribed(), keepsFirst = false): Exchange<void> {
    this.#wire.send()
    yield
    this.answer.read(this.line.answered, description, Date, keepsFirst)
  }
}
