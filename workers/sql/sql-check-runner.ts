/** Evaluates a lab's SQL checks on the run that has just ended, in the simulation thread. */

import type { NameChange } from '../../app/model/lab/name-changes.ts'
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

const listQueries = (session: RunSession, exercise?: string): string[] =>
  session.sim.problem === null
    ? session.listApplicableChecks(exercise).flatMap(({ sql }) => sql ?? [])
    : []

/**
 * Returns the identifiers that a run's SQL checks may reference. The set is empty if there are no
 * SQL checks.
 */
export function findSqlCheckIdentifiers(
  session: RunSession,
  exercise?: string,
): ReadonlySet<string> {
  const identifiers = findSqlIdentifiers(listQueries(session, exercise).join('\n'))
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
type StartDatabase = () => Promise<EmbeddedDatabase>

export interface SqlCheckOptions {
  /** The ID of an exercise whose check is also evaluated. */
  readonly exercise?: string | undefined
  /** Overrides how a database is obtained if one is needed. */
  readonly start?: StartDatabase
}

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
   * Returns a function that queries a finished run, or undefined if it has no SQL checks. `copies`
   * are the final service tables named by {@link findSqlCheckIdentifiers}.
   */
  async prepare(
    session: RunSession,
    copies: readonly CopiedTable[],
    { exercise, start = this.#start }: SqlCheckOptions,
  ): Promise<CheckQueryExecutor | undefined> {
    const queries = listQueries(session, exercise)
    if (queries.length === 0) return undefined
    if (this.#database?.isReusable === false) this.close()
    this.#database ??= new SqlCheckDatabase(await start())
    const identifiers = findSqlCheckIdentifiers(session, exercise)
    const names = [...(session.changes?.names ?? [])]
    const tables = copies.map((copy) => restoreNames(copy, names, identifiers))
    const readsMetrics = identifiers.has('metrics')
    if (readsMetrics) session.noteMetricsRead()
    const metrics = readsMetrics ? session.totals() : {}
    const source = { reader: session.reader(session.sim.recorder.visibleRows), checks: [], metrics }
    return this.#database.loadRun({ source, queries, tables, timeUs: session.sim.now })
  }

  /**
   * A check of the final tables cannot say when they went wrong, so its witness gets the commit
   * after which they stay wrong. It must follow {@link prepare} and the evaluation.
   */
  locateFailures(
    session: RunSession,
    outcome: FinishedRunOutcome,
    changes: readonly TableRowChange[],
    exercise?: string,
  ): FinishedRunOutcome {
    const declared = session.listApplicableChecks(exercise)
    const checks = outcome.checks.map((result) => {
      const sql = declared.find(({ name }) => name === result.name)?.sql
      const isFinal =
        isCheckViolated(result) && result.witness?.event === session.sim.recorder.count
      if (
        sql === undefined ||
        !isFinal ||
        result.kind !== 'always' ||
        outcome.truncated ||
        queryReadsTraceTables(sql)
      )
        return result
      const event = this.#database?.findBreakingCommit(sql, changes)
      return event ? { ...result, witness: { ...result.witness!, event } } : result
    })
    return { ...outcome, checks }
  }
}
