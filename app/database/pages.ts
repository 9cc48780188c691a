/** Pages of 8 kB that a statement touches, as Postgres counts them for every table and index. */
import type { Connection } from './connection.ts'
import type { Session } from './job.ts'

/**
 * All that were asked for in the database's life, whether they lay in memory or not. Postgres' own
 * tables, which have lower numbers, are left out: how often it looks into them depends on what it
 * was asked before. What the open transaction touched is counted apart from the rest.
 */
const touchedSql = `
select coalesce(sum(pg_stat_get_blocks_fetched(oid) + pg_stat_get_xact_blocks_fetched(oid)), 0)
  ::float8 as pages
from pg_catalog.pg_class where oid >= 16384`

/** Tells what each statement of a connection touched. */
export class PageCount {
  readonly #connection: Connection
  /** null until a run's first statement. */
  #sofar: number | null = null

  constructor(connection: Connection) {
    this.#connection = connection
  }

  /** A run begins. */
  reset(): void {
    this.#sofar = null
  }

  /** To be called before any statement. */
  begin(session: Session): void {
    this.#sofar ??= this.#touched(session)
  }

  /** Pages touched since the last time: none in a transaction that has failed. */
  since(session: Session): number {
    const before = this.#sofar ?? 0
    this.#sofar = this.#touched(session) ?? before
    // Less than before: tables were dropped.
    return Math.max(0, this.#sofar - before)
  }

  #touched(session: Session): number | null {
    const [row] = this.#connection.askAside(session, touchedSql) as { pages: number }[]
    return row?.pages ?? null
  }
}
