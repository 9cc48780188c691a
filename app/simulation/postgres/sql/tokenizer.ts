/** A minimal SQL tokenizer that is sufficient to classify statements without PostgreSQL. */

/** The category that determines how Orrery handles a statement. */
export type SqlStatementKind =
  | 'plain'
  /** The statement may change the schema. */
  | 'schema'
  /** The statement changes the session's role or settings. */
  | 'session'
  | 'savepoint'
  | 'release'
  | 'rollbackTo'
  | 'begin'
  | 'commit'
  | 'rollback'
  /** COPY FROM STDIN, which would wait for data that never arrives. */
  | 'copyIn'

const tokenStartPattern = /[A-Za-z_\u0080-\uffff]/
const tokenPattern = /[\w$\u0080-\uffff]*/y
const dollarTag = /\$(?:[A-Za-z_\u0080-\uffff][\w\u0080-\uffff]*)?\$/y

/**
 * Returns the keywords and unquoted identifiers of each statement, in lowercase. Strings, quoted
 * identifiers, comments, and dollar-quoted bodies are skipped.
 */
export function tokenizeSqlStatements(sql: string): string[][] {
  const statements: string[][] = []
  let tokens: string[] = []
  let offset = 0
  while (offset < sql.length) {
    const skipped = skipQuoted(sql, offset)
    if (skipped > offset) {
      offset = skipped
    } else if (sql[offset] === ';') {
      if (tokens.length > 0) statements.push(tokens)
      tokens = []
      offset++
    } else if (tokenStartPattern.test(sql[offset]!)) {
      tokenPattern.lastIndex = offset
      const [text] = tokenPattern.exec(sql)!
      offset += text.length
      // In E'…', the letter is a string prefix and not a token.
      if (sql[offset] === "'" && /^e$/i.test(text)) offset = findStringEnd(sql, offset, true)
      else tokens.push(text.toLowerCase())
    } else {
      offset++
    }
  }
  if (tokens.length > 0) statements.push(tokens)
  return statements
}

/** Returns the keywords, the identifiers, and the periods of a statement, without any quotes. */
export function listSqlNames(sql: string): string[] {
  const names: string[] = []
  const pattern = /"((?:[^"]|"")+)"|[\w$\u0080-\uffff]+|\./y
  for (let offset = 0; offset < sql.length;) {
    const skipped = skipQuoted(sql, offset)
    pattern.lastIndex = offset
    const [text, quoted] = ((skipped === offset || sql[offset] === '"') && pattern.exec(sql)) || []
    if (text !== undefined)
      names.push(quoted?.replaceAll('""', '"') ?? text.replace(/[A-Z]+/g, (it) => it.toLowerCase()))
    offset = Math.max(skipped, offset + (text?.length ?? 1))
  }
  return names
}

/** One statement of a script. */
export interface ScriptStatement {
  /** The text without the semicolon and the surrounding whitespace. */
  readonly sql: string
  /** The position of the text in the script. */
  readonly offset: number
}

/**
 * Splits a script into its statements and omits empty ones. As in `psql`, a semicolon does not end
 * a statement inside parentheses or inside a BEGIN ATOMIC body.
 */
export function splitSqlScript(script: string): ScriptStatement[] {
  const statements: ScriptStatement[] = []
  let start = -1
  let depth = 0
  let bodyDepth = 0
  let previousWord = ''
  const endStatement = (end: number): void => {
    if (start >= 0) statements.push({ sql: script.slice(start, end).trimEnd(), offset: start })
    start = -1
  }
  for (let offset = 0; offset < script.length;) {
    const character = script[offset]!
    const skipped = skipQuoted(script, offset)
    const isComment = skipped > offset && (character === '-' || character === '/')
    if (character === ';' && depth <= 0 && bodyDepth === 0) endStatement(offset)
    else if (start < 0 && !isComment && !/\s/.test(character)) start = offset
    if (skipped > offset) offset = skipped
    else if (tokenStartPattern.test(character)) {
      tokenPattern.lastIndex = offset
      const word = tokenPattern.exec(script)![0].toLowerCase()
      offset = tokenPattern.lastIndex
      if (word === 'e' && script[offset] === "'") offset = findStringEnd(script, offset, true)
      else if (word === 'atomic' && previousWord === 'begin') bodyDepth++
      else if (bodyDepth > 0 && word === 'case') bodyDepth++
      else if (bodyDepth > 0 && word === 'end') bodyDepth--
      previousWord = word
    } else {
      if (character === '(') depth++
      else if (character === ')') depth--
      offset++
    }
  }
  endStatement(script.length)
  return statements
}

/** A stretch of code, or one string, quoted identifier, comment, or dollar-quoted body. */
export interface SqlPiece {
  readonly text: string
  readonly offset: number
  readonly isCode: boolean
}

export function splitSqlPieces(sql: string): SqlPiece[] {
  const pieces: SqlPiece[] = []
  let start = 0
  const add = (end: number, isCode: boolean): void => {
    if (end > start) pieces.push({ text: sql.slice(start, end), offset: start, isCode })
    start = end
  }
  for (let offset = 0; offset < sql.length;) {
    const hasEscapes =
      sql[offset] === "'" && /(^|\W)e$/i.test(sql.slice(Math.max(0, offset - 2), offset))
    const end = hasEscapes ? findStringEnd(sql, offset, true) : skipQuoted(sql, offset)
    if (end > offset) {
      add(offset, true)
      add(end, false)
    }
    offset = Math.max(end, offset + 1)
  }
  add(sql.length, true)
  return pieces
}

/**
 * Returns the end of the string, quoted identifier, comment, or dollar-quoted body at `offset`, or
 * `offset` if there is none.
 */
function skipQuoted(sql: string, offset: number): number {
  switch (sql[offset]) {
    case "'":
      return findStringEnd(sql, offset, false)
    case '"':
      return findClosing(sql, '"', offset + 1)
    case '-':
      return sql[offset + 1] === '-' ? findClosing(sql, '\n', offset + 2) : offset
    case '/':
      return sql[offset + 1] === '*' ? findCommentEnd(sql, offset) : offset
    case '$': {
      dollarTag.lastIndex = offset
      const tag = dollarTag.exec(sql)
      return tag === null ? offset : findClosing(sql, tag[0], offset + tag[0].length)
    }
    default:
      return offset
  }
}

function findClosing(sql: string, end: string, from: number): number {
  const offset = sql.indexOf(end, from)
  return offset < 0 ? sql.length : offset + end.length
}

function findStringEnd(sql: string, from: number, escapes: boolean): number {
  for (let offset = from + 1; offset < sql.length; offset++) {
    if (escapes && sql[offset] === '\\') offset++
    else if (sql[offset] === "'") return offset + 1
  }
  return sql.length
}

function findCommentEnd(sql: string, from: number): number {
  let depth = 0
  for (let offset = from; offset < sql.length; offset++) {
    const pair = sql.slice(offset, offset + 2)
    if (pair !== '/*' && pair !== '*/') continue
    depth += pair === '/*' ? 1 : -1
    offset++
    if (depth === 0) return offset + 1
  }
  return sql.length
}

const plainCommands = new Set(
  `select insert update delete merge with values table show explain fetch move declare close lock
   notify listen unlisten checkpoint vacuum analyze prepare execute copy truncate`.split(/\s+/),
)

/** Classifies a statement by its tokens. */
export function getSqlStatementKind(tokens: readonly string[]): SqlStatementKind {
  const [first = '', second = ''] = tokens
  switch (first) {
    case 'begin':
    case 'start':
      return 'begin'
    case 'commit':
    case 'end':
      return 'commit'
    case 'abort':
      return 'rollback'
    case 'rollback':
      return tokens.includes('to') ? 'rollbackTo' : 'rollback'
    case 'prepare':
      return second === 'transaction' ? 'commit' : 'plain'
    case 'savepoint':
    case 'release':
      return first
    case 'set':
    case 'reset':
    case 'discard':
    case 'deallocate':
      return 'session'
    case 'copy':
      return isCopyIn(tokens) ? 'copyIn' : 'plain'
    case 'select':
      return tokens.includes('into') ? 'schema' : 'plain'
    default:
      return plainCommands.has(first) || first === '' ? 'plain' : 'schema'
  }
}

function isCopyIn(tokens: readonly string[]): boolean {
  return tokens.some((text, i) => text === 'from' && tokens[i + 1] === 'stdin')
}
