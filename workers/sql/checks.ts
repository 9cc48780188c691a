/** Puts the queries of a lab's checks to the run that has just ended, in its own thread. */

import type { AskSql } from '../../app/runtime/checks/sql-check.ts'
import type { RunSession } from '../../app/runtime/run-session.ts'
import type { CopiedTable } from '../postgres/copy-tables.ts'
import type { Database } from '../postgres/embedded/database.ts'
import { CheckDatabase } from './check-database.ts'
import { namesIn } from './trace-database.ts'

const queriesOf = (session: RunSession, exercise?: string): string[] =>
  session.sim.problem === null ? session.asked(exercise).flatMap(({ sql }) => sql ?? []) : []

/** Names that the queries of a run's checks may mean; none where no check asks in SQL. */
export function namesAsked(session: RunSession, exercise?: string): ReadonlySet<string> {
  return namesIn(queriesOf(session, exercise).join('\n'))
}

/** Answers a Postgres that holds nothing yet. */
type Start = () => Promise<Database>

/** How a run is judged. */
export interface Asking {
  /** Id of an exercise to judge too. */
  readonly exercise?: string | undefined
  /** In place of the usual way, if one is needed. */
  readonly start?: Start
}

/** The Postgres for such queries, started with the first run that has one: others pay nothing. */
export class SqlChecks {
  readonly #start: Start
  #database: CheckDatabase | null = null

  constructor(start: Start) {
    this.#start = start
  }

  /** Gives it back; the next check in SQL starts one. */
  close(): void {
    this.#database?.close()
    this.#database = null
  }

  /**
   * How a run whose last event is over is asked; undefined where no check asks in SQL. `tables` are
   * those of services that {@link namesAsked} names, as they ended.
   */
  async of(
    session: RunSession,
    tables: readonly CopiedTable[],
    { exercise, start = this.#start }: Asking,
  ): Promise<AskSql | undefined> {
    const queries = queriesOf(session, exercise)
    if (queries.length === 0) return undefined
    if (this.#database?.isFit === false) this.close()
    this.#database ??= new CheckDatabase(await start())
    const readsMetrics = namesAsked(session, exercise).has('metrics')
    if (readsMetrics) session.noteMetricsRead()
    const metrics = readsMetrics ? session.totals() : {}
    const source = { reader: session.reader(session.sim.recorder.shown), checks: [], metrics }
    return this.#database.judge({ source, queries, tables, timeUs: session.sim.now })
  }
}
