import { getSqlStatementKind, type SqlStatementKind, tokenizeSqlStatements } from './tokenizer.ts'

const trailingQuotedName = /"((?:[^"]|"")+)"[\s;]*$/
const savepointKinds: readonly SqlStatementKind[] = ['savepoint', 'release', 'rollbackTo']

/** The properties of a statement that can be derived from its text. */
export class SqlStatementInfo {
  readonly sql: string
  readonly kind: SqlStatementKind
  /** The first keyword, in lower case. */
  readonly command: string
  /** Whether it returns a query plan. */
  readonly isPlan: boolean
  /** The last token, which is the name in a savepoint statement. */
  readonly target: string

  constructor(sql: string) {
    this.sql = sql
    const [tokens = []] = tokenizeSqlStatements(sql)
    this.kind = getSqlStatementKind(tokens)
    this.command = tokens[0] ?? ''
    this.isPlan = tokens[0] === 'explain'
    const quotedName = savepointKinds.includes(this.kind) ? trailingQuotedName.exec(sql) : null
    this.target = quotedName?.[1] ?? tokens.at(-1) ?? ''
  }
}

const maxCachedStatements = 1_000
const cache = new Map<string, SqlStatementInfo>()

/** Classifies a statement. The result depends only on the text, so it is safe to cache. */
export function classifyStatement(sql: string): SqlStatementInfo {
  let statement = cache.get(sql)
  if (statement === undefined) {
    if (cache.size >= maxCachedStatements) cache.clear()
    statement = new SqlStatementInfo(sql)
    cache.set(sql, statement)
  }
  return statement
}
