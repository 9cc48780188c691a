/** Reads the setup, the sessions, and the invariant of a file for `orrery race`. */

import { formatList } from '../../../model/lab/name-suggestions.ts'
import type {
  IsolationLevel,
  LevelResult,
  OrderProblem,
} from '../../../model/protocol/order-types.ts'
import { isolationLevels, orderLimits, orderMarkers } from '../../../model/protocol/order-types.ts'
import { formatCount, pluralize } from '../../../model/trace/text/format-value.ts'
import { getUnsupportedScriptError } from '../sql/rejected-statements.ts'
import { splitSqlPieces, splitSqlScript, tokenizeSqlStatements } from '../sql/tokenizer.ts'

export interface FileStatement {
  readonly sql: string
  readonly line: number
  /** Present if the statement ends with `\gset`. It is the prefix of the variables. */
  readonly gset?: string
  /** The statement runs only if each of these variables has this truth value. */
  readonly conditions: readonly Condition[]
}

export interface Condition {
  readonly variable: string
  readonly isTrue: boolean
  readonly line: number
}

export interface FileSession {
  readonly name: string
  readonly line: number
  readonly statements: FileStatement[]
  /** True if its marker says so. Otherwise, a session without BEGIN is one transaction. */
  isAutocommit: boolean
}

export interface OrderFile {
  readonly setup: readonly FileStatement[]
  readonly sessions: readonly FileSession[]
  readonly invariants: readonly FileStatement[]
  /** The level that a marker sets for all sessions. */
  readonly level: IsolationLevel | undefined
}

export class OrderFileError extends Error {
  readonly problem: OrderProblem

  constructor(message: string, line?: number) {
    super(message)
    this.problem = { message, ...(line !== undefined && { line }) }
  }
}

/** Throws an {@link OrderFileError} for a mistake. */
export function parseOrderFile(text: string): OrderFile {
  if (text.length > orderLimits.fileCharacters)
    throw new OrderFileError(
      `The file has more than ${formatCount(orderLimits.fileCharacters)} characters. Keep only the tables and rows that the sessions use.`,
    )
  return new FileParser(text.replace(/\r\n?/g, '\n')).parse()
}

class FileParser {
  readonly #text: string
  readonly #setup: FileStatement[] = []
  readonly #sessions: FileSession[] = []
  readonly #invariants: FileStatement[] = []
  #level: IsolationLevel | undefined
  #section = this.#setup
  #conditions: readonly Condition[] = []
  /** The text from here on belongs to no statement yet. */
  #start = 0

  constructor(text: string) {
    this.#text = text
  }

  parse(): OrderFile {
    for (const { text, offset, isCode } of splitSqlPieces(this.#text)) {
      if (isCode)
        for (const { 0: command, index } of text.matchAll(/\\[^\n]*/g))
          this.#readCommand(command.trim(), offset + index, offset + index + command.length)
      else if (text.startsWith('--')) this.#readMarker(text.trim(), offset)
      else this.#requireClosed(text, offset)
    }
    this.#beginSection(this.#text.length, [])
    const sessions = this.#sessions
    if (sessions.length < 2)
      throw new OrderFileError(
        `The file has ${pluralize(sessions.length, 'session')}, but a race needs two or three. Begin each with a line such as "-- session first".`,
      )
    const empty = sessions.find(({ statements }) => statements.length === 0)
    if (empty) throw new OrderFileError(`The session ${empty.name} has no statement.`, empty.line)
    return { setup: this.#setup, sessions, invariants: this.#invariants, level: this.#level }
  }

  #getLine(offset: number): number {
    return this.#text.slice(0, offset).split('\n').length
  }

  /** An open quote would otherwise swallow the remaining sessions. */
  #requireClosed(text: string, offset: number): void {
    if (offset + text.length < this.#text.length) return
    const closing = text.startsWith('/*') ? '*/' : /^\$\w*\$|^./.exec(text)![0]
    if (text.length > closing.length && text.endsWith(closing)) return
    throw new OrderFileError(`The closing ${closing} is missing.`, this.#getLine(offset))
  }

  #readMarker(comment: string, offset: number): void {
    const line = this.#getLine(offset)
    const [, name, autocommit] = orderMarkers.session.exec(comment) ?? []
    const [, level] = orderMarkers.isolation.exec(comment) ?? []
    if (name !== undefined) {
      const session = this.#findOrAddSession(name, line)
      session.isAutocommit ||= autocommit !== undefined
      this.#beginSection(offset, session.statements)
    } else if (orderMarkers.invariant.test(comment)) this.#beginSection(offset, this.#invariants)
    else if (level !== undefined) {
      this.#level = parseIsolationLevel(level)
      if (this.#level !== undefined) return
      const levels = formatList(isolationLevels)
      throw new OrderFileError(
        `Unknown isolation level "${level}". The levels are ${levels}.`,
        line,
      )
    } else this.#refuseMalformedMarker(comment, offset)
  }

  /** The statements after it would join the previous session, which could hide a race. */
  #refuseMalformedMarker(comment: string, offset: number): void {
    const [, word, name = ''] =
      /^--\s*(session(?![a-z_])|invariants?\b)\s*([\w-]*)/i.exec(comment) ?? []
    const beginsLine = this.#text.slice(0, offset).split('\n').at(-1)!.trim() === ''
    if (word === undefined || !beginsLine) return
    const isSession = word.toLowerCase() === 'session'
    const named = this.#sessions.find((it) => it.name.toLowerCase() === name.toLowerCase())
    if (this.#section === (isSession ? named?.statements : this.#invariants)) return
    const marker = isSession ? '-- session NAME' : '-- invariant'
    throw new OrderFileError(
      `This comment looks like a marker. Write "${marker}" or "${marker}: any remark", or begin the comment with another word.`,
      this.#getLine(offset),
    )
  }

  /** A bug report often alternates between its sessions, so a name can appear again. */
  #findOrAddSession(name: string, line: number): FileSession {
    const known = this.#sessions.find((it) => it.name.toLowerCase() === name.toLowerCase())
    if (known !== undefined) return known
    if (this.#sessions.length === orderLimits.sessions)
      throw new OrderFileError(`A file can have at most ${orderLimits.sessions} sessions.`, line)
    this.#sessions.push({ name, line, statements: [], isAutocommit: false })
    return this.#sessions.at(-1)!
  }

  #beginSection(offset: number, section: FileStatement[]): void {
    this.#addStatements(offset)
    const [open] = this.#conditions
    if (open) throw new OrderFileError('This \\if has no \\endif in its session.', open.line)
    this.#section = section
  }

  #addStatements(end: number, gset?: string): number {
    const found = splitSqlScript(this.#text.slice(this.#start, end))
    for (const [index, { sql, offset }] of found.entries()) {
      const line = this.#getLine(this.#start + offset)
      const refusal = getUnsupportedScriptError(sql, tokenizeSqlStatements(sql))
      if (refusal)
        throw new OrderFileError(`${refusal.message}. ${refusal.hint ?? ''}`.trim(), line)
      const stores = index === found.length - 1 && gset !== undefined && { gset }
      this.#section.push({ sql, line, conditions: this.#conditions, ...stores })
    }
    this.#start = end
    return found.length
  }

  #readCommand(command: string, offset: number, end: number): void {
    const line = this.#getLine(offset)
    const [name = '', argument = ''] = command.replace(/;$/, '').split(/\s+/)
    const fail = (message: string): never => {
      throw new OrderFileError(message, line)
    }
    if (!['\\gset', '\\if', '\\else', '\\endif'].includes(name))
      fail(`${name} is not supported. The commands are \\gset, \\if, \\else, and \\endif.`)
    if (!this.#sessions.some(({ statements }) => statements === this.#section))
      fail(`${name} can be used only in a session.`)
    const count = this.#addStatements(offset, name === '\\gset' ? argument : undefined)
    this.#start = end
    const [outer, last] = [this.#conditions.slice(0, -1), this.#conditions.at(-1)]
    if (name === '\\gset') {
      if (count === 0) fail('\\gset must follow a query.')
    } else if (name === '\\if') {
      if (!/^:\w+$/.test(argument)) fail('\\if needs one variable, as in \\if :is_free.')
      this.#conditions = [...this.#conditions, { variable: argument.slice(1), isTrue: true, line }]
    } else if (last === undefined) fail(`${name} has no \\if.`)
    else this.#conditions = name === '\\else' ? [...outer, { ...last, isTrue: false }] : outer
  }
}

/** PostgreSQL treats Read Uncommitted as Read Committed. */
function parseIsolationLevel(text: string): IsolationLevel | undefined {
  const name = text
    .toLowerCase()
    .replace(/[\s_-]+/, ' ')
    .replace('uncommitted', 'committed')
  return isolationLevels.find((level) => level === name)
}

/** Returns the level that the file sets, or undefined if it leaves the level open. */
export function findFileLevel({ sessions, level }: OrderFile): LevelResult['level'] | undefined {
  const pattern =
    /^(?:begin|start|set)\b.*\bisolation(?: level|\s*(?:=|to))\s*'?(serializable|\w+ \w+)/is
  const own = sessions.map(({ statements }) =>
    statements.flatMap(({ sql }) => {
      const [, name = ''] =
        pattern.exec(sql.replace(/\s+/g, ' ').replace('_isolation', ' isolation')) ?? []
      return parseIsolationLevel(name) ?? []
    }),
  )
  if (own.every((levels) => levels.length === 0)) return level
  const used = new Set(
    own.flatMap((levels) => (levels[0] ? levels : (level ?? isolationLevels[0]))),
  )
  return used.size === 1 ? [...used][0] : 'mixed'
}
