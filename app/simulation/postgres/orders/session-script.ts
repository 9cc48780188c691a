/** Follows the statements of one session, with its variables, as `psql` would. */

import type { TextRows } from '../../../model/protocol/order-types.ts'
import { classifyStatement } from '../sql/classify-statement.ts'
import { quoteSqlIdentifier } from '../sql/roles.ts'
import { splitSqlPieces } from '../sql/tokenizer.ts'
import type { Condition, FileSession, FileStatement } from './parse-order-file.ts'
import { OrderFileError } from './parse-order-file.ts'

export interface PlannedStatement {
  readonly sql: string
  /** Null for a BEGIN, COMMIT, or ROLLBACK that the file omits. */
  readonly line: number | null
  readonly gset?: string
}

const quoteLiteral = (value: string): string => `'${value.replaceAll("'", "''")}'`

export class SessionScript {
  /** The number of the file's statements that have run or were skipped. */
  position = 0
  readonly #statements: readonly FileStatement[]
  readonly #variables = new Map<string, string | null>()
  /** The value that each `\if` had when the session reached it, by its line. */
  readonly #decisions = new Map<number, boolean>()
  #needsBegin: boolean

  /** The session ends after `length` statements. */
  constructor({ statements, isAutocommit }: FileSession, length = statements.length) {
    this.#statements = statements.slice(0, length)
    const hasBegin = statements.some(({ sql }) => classifyStatement(sql).kind === 'begin')
    this.#needsBegin = !isAutocommit && !hasBegin && length > 0
  }

  /** Returns the next statement without taking it, or undefined at the end. */
  peek(isInTransaction: boolean): PlannedStatement | undefined {
    if (this.#needsBegin) return { sql: 'begin', line: null }
    while (this.#statements[this.position]?.conditions.some((it) => !this.#holds(it)))
      this.position++
    const next = this.#statements[this.position]
    if (next !== undefined) return { ...next, sql: this.#substitute(next.sql) }
    return isInTransaction ? { sql: 'commit', line: null } : undefined
  }

  take({ line }: PlannedStatement): void {
    if (line !== null) this.position++
    this.#needsBegin = false
  }

  /** An application stops at an error. */
  abandon(): void {
    this.position = this.#statements.length
  }

  /** Unlike in `psql`, a variable is NULL if there is no row or no value. */
  store(prefix: string, { columns, rows: [row] }: TextRows): void {
    for (const [i, name] of columns.entries()) this.#variables.set(prefix + name, row?.[i] ?? null)
  }

  #holds({ variable, isTrue, line }: Condition): boolean {
    if (!this.#decisions.has(line)) {
      const value = this.#variables.get(variable)
      if (value === undefined)
        throw new OrderFileError(`No earlier \\gset of this session sets ${variable}.`, line)
      if (value !== null && !/^(t|f|true|false|on|off|yes|no|0|1)$/i.test(value))
        throw new OrderFileError(`\\if needs a Boolean value, but ${variable} is ${value}.`, line)
      this.#decisions.set(line, /^(t|true|on|yes|1)$/i.test(value ?? ''))
    }
    return this.#decisions.get(line) === isTrue
  }

  /** Replaces `:name`, `:'name'`, and `:"name"` outside strings and comments. */
  #substitute(sql: string): string {
    if (this.#variables.size === 0) return sql
    const code = splitSqlPieces(sql).filter(({ isCode }) => isCode)
    const pattern = /(?<!:):(?:(\w+)|'(\w+)'|"(\w+)")/g
    return sql.replace(pattern, (all, plain, literal, identifier, at: number) => {
      const value = this.#variables.get(plain ?? literal ?? identifier)
      const isInCode = code.some(({ offset, text }) => at >= offset && at < offset + text.length)
      if (value === undefined || !isInCode) return all
      if (value === null) return 'null'
      return plain ? value : literal ? quoteLiteral(value) : quoteSqlIdentifier(value)
    })
  }
}
