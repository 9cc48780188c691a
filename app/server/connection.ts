/** One connection to a real server. Each exchange with it may have to wait for another's lock. */
import { Answer, Status, undescribed } from '../database/answer.ts'
import { installHistorySql, planWithoutOwnTriggers } from '../database/installed.ts'
import type { Transaction } from '../database/job.ts'
import {
  explainParameterCount,
  mustSucceed,
  refusalBefore,
  refusalOfScript,
} from '../database/refusals.ts'
import { statementWords } from '../database/sql.ts'
import { classifyStatement, type Statement } from '../database/statements.ts'
import { type EncodedParams, Twofold } from '../database/values.ts'
import { Wire } from '../database/wire.ts'
import { Patience } from './patience.ts'
import type { LinePort } from './port.ts'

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
  readonly patience = new Patience()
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
  *execute(text: string, params: EncodedParams): Exchange<Statement | null> {
    const heard = this.patience.hear(text)
    const sql = typeof heard === 'string' ? heard : text
    const statement = classifyStatement(sql)
    const refused =
      typeof heard === 'object' && heard ? heard : refusalBefore(statement, this.isIdle)
    if (refused !== null) {
      this.answer.refuse(refused)
      return null
    }
    // Only what is written in two ways has to know for what.
    const isOpen = params.some((param) => param instanceof Twofold)
    const types = isOpen ? yield* this.#typesOf(sql) : []
    if (this.answer.error !== null && isOpen) return null
    const wire = this.#wire
    wire.parse('', sql)
    wire.bind('', params, types)
    wire.describePortal()
    wire.execute()
    wire.sync()
    yield* this.#exchange()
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
  *#besides(sql: string): Exchange<void> {
    const { rows, tag, told, sleptUs } = this.answer
    this.#wire.query(sql)
    yield* this.#exchange()
    mustSucceed(this.answer.error)
    Object.assign(this.answer, { rows, tag, told, sleptUs })
  }

  *#exchange(description = undescribed()): Exchange<void> {
    this.#wire.send()
    yield
    this.answer.read(this.line.answered, description)
  }
}
