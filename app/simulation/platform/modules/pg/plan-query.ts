/** Divides the text of a query into the steps that the simulated database executes. */
import {
  getSqlStatementKind,
  type ScriptStatement,
  splitSqlScript,
  tokenizeSqlStatements,
} from '../../../postgres/sql/tokenizer.ts'

export interface QueryStep extends ScriptStatement {
  readonly control: 'none' | 'begin' | 'commit' | 'rollback'
  /** The command tag of a step that begins or ends a transaction. */
  readonly tag: string
  /** The name of a savepoint command, which needs an explicit transaction. */
  readonly savepointCommand?: string | undefined
}

export interface QueryPlan {
  /** The `sql` of a `begin` step holds only its transaction modes. */
  readonly steps: readonly QueryStep[]
  /** The reason why the simulation cannot run the query, or null. */
  readonly unsupported: string | null
  /** Whether a statement that begins or ends a transaction has a syntax error. */
  readonly isMalformed?: boolean
}

const beginPattern = /^(?:begin(?:\s+(?:work|transaction)\b)?|start\s+transaction\b)\s*/i
const endPattern = /^\w+(?: work| transaction)?(?: and no chain)?$/

const savepointCommands: Readonly<Record<string, string>> = {
  savepoint: 'SAVEPOINT',
  release: 'RELEASE SAVEPOINT',
  rollbackTo: 'ROLLBACK TO SAVEPOINT',
}

const maxCachedPlans = 1_000
const cache = new Map<string, QueryPlan>()

/** The result depends only on the text, so all instances and runs can share it. */
export function planQuery(text: string): QueryPlan {
  let plan = cache.get(text)
  if (plan === undefined) {
    if (cache.size >= maxCachedPlans) cache.clear()
    plan = createPlan(text)
    cache.set(text, plan)
  }
  return plan
}

function createPlan(text: string): QueryPlan {
  const steps: QueryStep[] = []
  for (const { sql, offset } of splitSqlScript(text)) {
    const [tokens = []] = tokenizeSqlStatements(sql)
    const unsupported = findUnsupportedFeature(tokens)
    if (unsupported !== null) return { steps: [], unsupported }
    const kind = getSqlStatementKind(tokens)
    if (kind === 'begin' && beginPattern.test(sql)) {
      const tag = tokens[0] === 'start' ? 'START TRANSACTION' : 'BEGIN'
      steps.push({ control: kind, sql: sql.replace(beginPattern, ''), offset, tag })
    } else if (kind === 'begin' || kind === 'commit' || kind === 'rollback') {
      if (kind === 'begin' || !endPattern.test(tokens.join(' ')))
        return { steps: [], unsupported: null, isMalformed: true }
      steps.push({ control: kind, sql: '', offset, tag: kind.toUpperCase() })
    } else
      steps.push({
        control: 'none',
        sql,
        offset,
        tag: '',
        savepointCommand: savepointCommands[kind],
      })
  }
  return { steps, unsupported: null }
}

function findUnsupportedFeature(tokens: readonly string[]): string | null {
  const kind = getSqlStatementKind(tokens)
  if (kind === 'copyIn' || (tokens[0] === 'copy' && tokens.includes('stdout'))) {
    return 'COPY is not available in the simulation. Use INSERT or SELECT instead'
  }
  if (kind !== 'commit' && kind !== 'rollback') return null
  if (tokens[0] === 'prepare' || tokens[1] === 'prepared') {
    return 'Prepared transactions are not available in the simulation. Use COMMIT or ROLLBACK'
  }
  if (!tokens.join(' ').endsWith(' and chain')) return null
  return `${tokens.join(' ').toUpperCase()} is not available in the simulation. Send COMMIT or ROLLBACK alone, and then BEGIN if you need another transaction`
}
