/** What the text of a statement says about it. PostgreSQL itself keeps nothing between calls. */
import { type Possessions, possessionsOf } from '../sql/session-effects.ts'
import { kindOf, type SqlKind, statementWords } from '../sql/tokenizer.ts'

/** A statement text as a service uses it. */
export class Statement {
  readonly sql: string
  readonly kind: SqlKind
  /** The first keyword, in lower case. */
  readonly command: string
  /** Takes the session's role or settings with it: it is set up anew before the next statement. */
  readonly upsets: boolean
  /** What it may leave in its session; null for nothing, as nearly all. */
  readonly leaves: Possessions | null
  /** Takes every temporary table of the connection with it. */
  readonly discardsTables: boolean
  /** Its rows are a plan's lines. */
  readonly isPlan: boolean
  /** The last word: a savepoint's name. */
  readonly target: string

  constructor(sql: string) {
    this.sql = sql
    const [words = []] = statementWords(sql)
    this.kind = kindOf(words)
    this.command = words[0] ?? ''
    this.leaves = possessionsOf(sql, [words])
    this.discardsTables = words[0] === 'discard' && /^(all|temp|temporary)$/.test(words[1] ?? '')
    this.isPlan = words[0] === 'explain'
    this.target = words.at(-1) ?? ''
    this.upsets =
      this.kind === 'session' &&
      words.some((word) => word === 'role' || word === 'authorization' || word === 'all')
  }
}

const maxCachedStatements = 1_000
const cache = new Map<string, Statement>()

/** Classifies a statement. The result depends only on the text, so it is safe to cache. */
export function classifyStatement(sql: string): Statement {
  let statement = cache.get(sql)
  if (statement === undefined) {
    if (cache.size >= maxCachedStatements) cache.clear()
    statement = new Statement(sql)
    cache.set(sql, statement)
  }
  return statement
}
