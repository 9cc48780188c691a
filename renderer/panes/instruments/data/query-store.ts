/** The state of the SQL console: the query, the tables that it targets, and its result. */

import type { SqlQueryResult } from '../../../../app/model/protocol/sql-query.ts'
import { preferencesStore, updatePreferences } from '../../../base/store/preferences.ts'
import { getRpcClient } from '../../../base/store/rpc-client-and-notices.ts'
import { createStore } from '../../../create-store.ts'

/** The scope that selects the run's trace tables instead of a service's tables. */
export const traceTablesQueryScope = ''
const maxHistory = 30

export interface SqlConsoleState {
  /** True if the console is shown instead of the table rows. */
  open: boolean
  /** The query scope: a service name, or `traceTablesQueryScope`. */
  scope: string
  /** True if the run's trace tables include events after the cursor. */
  isWholeRun: boolean
  /** The last query, which is repeated when the cursor moves. */
  lastRequest: QueryRequest | null
  waiting: boolean
  result: SqlQueryResult | null
  /** The error message if the request to the main process failed. */
  failure: string
}

export const sqlQueryStore = createStore<SqlConsoleState>({
  open: false,
  scope: traceTablesQueryScope,
  isWholeRun: false,
  lastRequest: null,
  waiting: false,
  result: null,
  failure: '',
})

interface QueryRequest {
  readonly lab: string
  readonly run: number
  readonly scope: string
  /** The event to query at, or null for the whole run. */
  readonly at: number | null
  readonly sql: string
}

/**
 * Retargets the last query at the current run and cursor. Returns null if its result is already
 * current.
 */
export function retargetSqlQueryToCursor(
  lastQuery: QueryRequest,
  current: Omit<QueryRequest, 'sql'>,
): QueryRequest | null {
  const isCurrent = lastQuery.run === current.run && lastQuery.at === current.at
  return isCurrent ? null : { ...current, sql: lastQuery.sql }
}

let pendingQuery: QueryRequest | null = null

/**
 * Runs a query. Of the queries submitted while one is in progress, only the latest runs. The call
 * that started the first query resolves when none remain.
 */
export async function runSqlQuery(query: QueryRequest): Promise<void> {
  sqlQueryStore.set({ lastRequest: query })
  pendingQuery = query
  if (sqlQueryStore.get().waiting) return
  sqlQueryStore.set({ waiting: true })
  while (pendingQuery !== null) {
    const { run, scope, at, sql } = pendingQuery
    pendingQuery = null
    const service = scope === traceTablesQueryScope ? null : scope
    try {
      const result = await getRpcClient().queryTables({ run, service, at, sql })
      if (pendingQuery === null) sqlQueryStore.set({ result, failure: '' })
    } catch (error) {
      const failure = error instanceof Error ? error.message : String(error)
      if (pendingQuery === null) sqlQueryStore.set({ result: null, failure })
    }
  }
  sqlQueryStore.set({ waiting: false })
}

/** Moves a query to the front of the history. */
export function addToQueryHistory(sql: string): void {
  const text = sql.trim()
  if (text === '') return
  const others = preferencesStore.get().queryHistory.filter((entry) => entry !== text)
  updatePreferences({ queryHistory: [text, ...others].slice(0, maxHistory) })
}

export function setSqlQueryText(key: string, text: string): void {
  updatePreferences({ queryTexts: { ...preferencesStore.get().queryTexts, [key]: text } })
}

/** Returns the default query for a scope. */
export function getDefaultSqlQuery(scope: string, tables: readonly string[]): string {
  if (scope === traceTablesQueryScope)
    return 'select service, count(*)\nfrom messages\ngroup by service'
  return `select *\nfrom ${tables[0] ?? 'information_schema.tables'}`
}
