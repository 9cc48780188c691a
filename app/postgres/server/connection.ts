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
import { AmbiguousJsonParam, type EncodedParams } from '../wire/encode-params.ts'
import { Wire } from '../wire/message-writer.ts'
import { Answer, Status, undescribed } from '../wire/response-parser.ts'
import type { ConnectionPort } from './port.ts'
import { needsProbe, probeSql } from './transaction-probe.ts'

/**
 * A generator that yields after each request and is resumed when the server has responded. Other
 * connections run in between.
 */
export type Exchange<T> = Generator<void, T, void>

/** These commands change planner statistics, which reloading the tables does not undo. */
const changesStatisticsPattern = /^\s*(analyze|vacuum|cluster|reindex)\b/i

/**
 * A connection to a real server, on which any request may block on a lock. {@link answer} holds the
 * latest response.
 */
export class Connection {
  readonly line: ConnectionPort
  readonly answer: Answer
  /** The open transaction, if any. */
  transaction: Transaction | null = null
  readonly timeouts = new Timeouts()
  /** The SQL that configures the session for its service. */
  acts = ''
  readonly #wire: Wire
  readonly #markDirty: () => void

  constructor(line: ConnectionPort, markDirty: () => void) {
    this.line = line
    this.answer = new Answer(line, Date)
    this.#wire = new Wire(line)
    this.#markDirty = markDirty
  }

  /** Whether no transaction is open. */
  get isIdle(): boolean {
    return this.answer.status === Status.idle
  }

  /**
   * Executes one statement and returns its classification, or null if it was rejected before it was
   * sent.
   */
  *execute(sql: string, params: EncodedParams): Exchange<Statement | null> {
    const statement = classifyStatement(sql)
    const rejection = refusalBefore(statement, this.isIdle)
    if (rejection !== null) {
      this.answer.refuse(rejection)
      return null
    }
    if (this.isIdle && mentionsVacuum(sql)) yield* this.#queryInternal(flushWalSql)
    // Parameter types are needed only for values whose encoding depends on the type.
    const needsTypes = params.some((param) => param instanceof AmbiguousJsonParam)
    const types = needsTypes ? yield* this.#describeParamTypes(sql) : []
    if (this.answer.error !== null && needsTypes) return null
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
    if (changesStatisticsPattern.test(sql)) this.#markDirty()
    if (statement.isPlan) this.answer.rows = planWithoutOwnTriggers(this.answer.rows)
    if (this.answer.error !== null) return statement
    if (statement.upsets) yield* this.#queryInternal(this.acts)
    if (statement.kind === 'schema') yield* this.#queryInternal(installHistorySql)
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
      values!.set(name, shownTimeoutUs(yield* this.#queryInternal(`show orrery.${name}`)))
    }
    this.timeouts.update(values, !this.isIdle, nowUs)
  }

  /** Executes a multi-statement script, such as a migration, as one transaction. */
  *script(sql: string): Exchange<void> {
    const statements = statementWords(sql)
    const rejection = refusalOfScript(sql, statements)
    if (rejection !== null) {
      this.answer.refuse(rejection)
      return
    }
    this.#wire.query(sql)
    yield* this.#exchange()
    if (this.answer.error === null && this.isIdle) yield* this.#queryInternal(installHistorySql)
  }

  *#describeParamTypes(sql: string): Exchange<readonly number[]> {
    const description = undescribed()
    this.#wire.parse('', sql)
    this.#wire.describe('')
    this.#wire.sync()
    yield* this.#exchange(description)
    return description.types
  }

  /** Runs internal statements without changing the last response. */
  *#queryInternal(sql: string): Exchange<readonly unknown[]> {
    const { rows, tag, told, session, sleptUs } = this.answer
    this.#wire.query(sql)
    yield* this.#exchange()
    mustSucceed(this.answer.error)
    const internalRows = this.answer.rows
    Object.assign(this.answer, { rows, tag, told, session, sleptUs })
    return internalRows
  }

  *#exchange(description = undescribed(), keepsFirst = false): Exchange<void> {
    this.#wire.send()
    yield
    this.answer.read(this.line.answered, description, Date, keepsFirst)
  }
}
