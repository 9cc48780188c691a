/** Evaluates a lab's SQL checks on the run that has just ended, in the simulation thread. */

import type { NameChange } from '../../app/model/lab/name-changes.ts'
import { findDatabaseClockUs, listRunDates } from '../../app/model/protocol/run-epoch.ts'
import { isCheckViolated } from '../../app/model/protocol/run-types.ts'
import type { TableRowChange } from '../../app/model/trace/format.ts'
import { restoreName, selectNames } from '../../app/simulation/judging/checks/original-names.ts'
import type { CheckQueryExecutor } from '../../app/simulation/judging/checks/sql-check.ts'
import { queryReadsTraceTables } from '../../app/simulation/judging/checks/sql-check.ts'
import type { FinishedRunOutcome } from '../../app/simulation/judging/run-outcome.ts'
import type { RunSession } from '../../app/simulation/session/run-session.ts'
import type { CopiedTable } from '../postgres/copy-tables.ts'
import type { EmbeddedDatabase } from '../postgres/embedded/database.ts'
import { SqlCheckDatabase } from './database-for-checks.ts'
import { findSqlIdentifiers } from './trace-database.ts'

export const listSqlCheckQueries = (session: RunSession, exercise?: string): string[] =>
  session.sim.problem === null
    ? session.listApplicableChecks(exercise).flatMap(({ sql }) => sql ?? [])
    : []

/**
 * A check of the final tables cannot say when they went wrong. For each such check that has failed,
 * this returns the query that can, by the name of the check.
 */
export function listUnlocatedFailures(
  session: RunSession,
  { checks, truncated }: FinishedRunOutcome,
  exercise?: string,
): Map<string, string> {
  const declared = truncated ? [] : session.listApplicableChecks(exercise)
  const entries = declared.flatMap(({ name, kind, sql }): [string, string][] => {
    const { witness } = checks.find((it) => it.name === name && isCheckViolated(it)) ?? {}
    const query = sql ?? witness?.query
    const isAtEnd = kind === 'always' && witness?.event === session.sim.recorder.count
    if (query === undefined || !isAtEnd || (sql && queryReadsTraceTables(sql))) return []
    return [[name, query]]
  })
  return new Map(entries)
}

/** Returns the identifiers that these queries may reference. */
export function findSqlCheckIdentifiers(
  session: RunSession,
  queries: readonly string[],
): ReadonlySet<string> {
  const identifiers = findSqlIdentifiers(queries.join('\n'))
  const renamed = [...(session.changes?.names ?? [])].filter(({ name }) => identifiers.has(name))
  return new Set([...identifiers, ...renamed.flatMap(({ newName }) => newName ?? [])])
}

/** Gives a table and its columns the names that the queries use. */
function restoreNames(
  copy: CopiedTable,
  names: readonly NameChange[],
  identifiers: ReadonlySet<string>,
): CopiedTable {
  const used = names.filter(({ name }) => identifiers.has(name))
  const table = restoreName(selectNames(used, 'table'), copy.table)
  const own = used.filter((change) => change.table === table)
  const columns = copy.columns.replace(/(?<=^|, )"?(\w+)"?(?= )/g, (text, name: string) =>
    restoreName(own, name) === name ? text : `"${restoreName(own, name)}"`,
  )
  return { ...copy, table, columns }
}

/** Returns an empty database. */
export type StartDatabase = () => Promise<EmbeddedDatabase>

/**
 * Manages the database for SQL checks. It starts with the first run that has such a check, so other
 * runs pay nothing.
 */
export class SqlCheckRunner {
  readonly #start: StartDatabase
  #database: SqlCheckDatabase | null = null

  constructor(start: StartDatabase) {
    this.#start = start
  }

  /** Releases the database. The next SQL check starts a new one. */
  close(): void {
    this.#database?.close()
    this.#database = null
  }

  /**
   * Returns a function that queries a finished run, or undefined without queries. `copies`
   * are the final service tables named by {@link findSqlCheckIdentifiers}.
   */
  async prepare(
    session: RunSession,
    queries: readonly string[],
    copies: readonly CopiedTable[],
    start = this.#start,
  ): Promise<CheckQueryExecutor | undefined> {
    if (queries.length === 0) return undefined
    if (this.#database?.isReusable === false) this.close()
    this.#database ??= new SqlCheckDatabase(await start())
    const identifiers = findSqlCheckIdentifiers(session, queries)
    const names = [...(session.changes?.names ?? [])]
    const tables = copies.map((copy) => restoreNames(copy, names, identifiers))
    const readsMetrics = identifiers.has('metrics')
    if (readsMetrics) session.noteMetricsRead()
    const metrics = readsMetrics ? session.totals() : {}
    const source = { reader: session.reader(session.sim.recorder.visibleRows), checks: [], metrics }
    const timeUs = findDatabaseClockUs(listRunDates(session.live?.recording), session.sim.now)
    return this.#database.loadRun({ source, queries, tables, timeUs })
  }

  /**
   * Gives each witness the commit after which its query always has a row. {@link prepare} must have
   * loaded the tables of those queries.
   */
  locateFailures(
    outcome: FinishedRunOutcome,
    queries: ReadonlyMap<string, string>,
    changes: readonly TableRowChange[],
  ): FinishedRunOutcome {
    const checks = outcome.checks.map((result) => {
      const query = queries.get(result.name)
      const event = query && this.#database?.findBreakingCommit(query, changes)
      return event ? { ...result, witness: { ...result.witness!, event } } : result
    })
    return { ...outcome, checks }
  }
}
