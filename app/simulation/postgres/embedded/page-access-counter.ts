import type { RelationAccesses } from '../../../model/sdk/orrery.d.ts'
import type { DbSession } from '../session-types.ts'
import { PgTransactionStatus } from '../wire/response-parser.ts'
import type {
  RelationCounterReader,
  RelationCounters,
  RelationFile,
} from '../wire/transport-interface.ts'
import type { EmbeddedConnection } from './connection.ts'

/**
 * Lists every table, index, and sequence. System catalogs, which have lower OIDs, are excluded,
 * because their use depends on earlier statements. Only a displayed run needs the descriptions, but
 * reading a catalog can change the pages of a later statement, so every run sends the same query.
 */
const relationsSql = `
select oid::int8::float8 as id, pg_relation_filepath(oid) as path, relkind = 'r' as "isTable",
  (select t.relname::text from pg_catalog.pg_class t where t.oid = coalesce(
    (select indrelid from pg_catalog.pg_index where indexrelid = c.oid), c.oid)) as "table",
  case when relkind in ('r', 'm', 'i') and relnamespace <> 'pg_toast'::regnamespace
    and pg_table_is_visible(oid)
  then json_strip_nulls(json_build_object(
    'name', relname,
    'estimatedRows', greatest(reltuples, 0)::int8,
    'index', (
      select json_build_object(
        'table', (select t.relname from pg_catalog.pg_class t where t.oid = indrelid),
        'method', (select amname from pg_catalog.pg_am a where a.oid = c.relam),
        'keys', array(
          select pg_get_indexdef(indexrelid, n, true) from generate_series(1, indnkeyatts) n),
        'predicate', pg_get_expr(indpred, indrelid, true))
      from pg_catalog.pg_index where indexrelid = c.oid)))::text
  end as description
from pg_catalog.pg_class c where oid >= 16384 order by oid`

/** Writes to `pg_class` and `pg_attribute` reveal a schema change before it commits. */
const watchedCatalogs: readonly RelationFile[] = [1259, 1249].map((id) => ({ id, path: null }))

interface Relation extends RelationFile {
  readonly isTable: boolean
  /** The name of the relation or, for an index, of its table. */
  readonly table: string
  /** A visible table or index as JSON. */
  readonly description: string | null
}

interface RelationList {
  readonly relations: readonly Relation[]
  /** Reads the counters of the relations, followed by those of {@link watchedCatalogs}. */
  readonly readCounters: RelationCounterReader
}

interface Reading {
  readonly list: RelationList
  readonly counters: readonly RelationCounters[]
  readonly catalogVersion: number | undefined
  readonly catalogWrites: number
}

/** The work on one relation between two readings. `pages` is its size at the second one. */
interface RelationWork extends RelationCounters {
  readonly table: string
  /** The pages by which a table grew. It is null for other relations. */
  readonly growth: number | null
}

interface StatementWork {
  pages: number
  examinedRows: number
  largestRead?: RelationWork
}

/**
 * Counts the 8 kB table and index pages that each statement accesses, using PostgreSQL's
 * statistics.
 */
export class PageAccessCounter {
  readonly #connection: EmbeddedConnection
  /** Null until the first statement of a run. */
  #reading: Reading | null = null
  /** The first reading of each service's list. Services that share a database see other tables. */
  readonly #listed = new Map<string, Reading>()

  constructor(connection: EmbeddedConnection) {
    this.#connection = connection
  }

  /** Call this after the database has been restored. */
  reset(): void {
    this.discardReading()
    this.#listed.clear()
  }

  /** Ensures that the next statement does not pay for the accesses before it. */
  discardReading(): void {
    this.#reading = null
  }

  /** Reads the baseline counters if necessary. Call this before every statement. */
  begin(session: DbSession): void {
    this.#reading ??= this.#read(session)
  }

  /** The latest reading. Pass it to {@link listRelations} after a statement. */
  get reading(): Reading | null {
    return this.#reading
  }

  /** Returns the described tables and indexes, with their accesses since an earlier reading. */
  listRelations(before: Reading | null): RelationAccesses[] {
    const now = this.#reading
    if (now === null) return []
    return subtract(now, before).flatMap(({ pages, accesses }, i) => {
      const { description } = now.list.relations[i]!
      return description === null ? [] : { ...JSON.parse(description), pages, accesses }
    })
  }

  /** Returns the work since the previous call, or none in a failed transaction. */
  since(session: DbSession): StatementWork {
    const total: StatementWork = { pages: 0, examinedRows: 0 }
    const now = this.#read(session)
    if (now === null) return total
    const accessed = subtract(now, this.#reading).filter(({ accesses }) => accesses > 0)
    this.#reading = now
    const isBulkWrite = accessed.some(({ inserted, changed }) => inserted + changed > 1)
    for (const work of accessed) {
      total.pages += isBulkWrite ? estimateDistinctPages(work) : work.accesses
      total.examinedRows += work.examined
      if (work.examined > (total.largestRead?.examined ?? 0)) total.largestRead = work
    }
    return total
  }

  #read(session: DbSession): Reading | null {
    const connection = this.#connection
    if (connection.response.status === PgTransactionStatus.failed) return null
    // Restoring the state of a session can access its sequences and rename its temporary tables.
    connection.resumeSession(session)
    if (connection.fatal !== null) return null
    const listed = this.#listed.get(session.service)
    if (listed !== undefined) {
      const now = this.#readList(listed.list)
      const { catalogVersion, catalogWrites } = listed
      if (now.catalogVersion === catalogVersion && now.catalogWrites === catalogWrites) return now
      this.#listed.clear()
    }
    const relations = connection.queryInSession(session, relationsSql) as Relation[]
    if (connection.fatal !== null) return null
    const readCounters = connection.port.createCounterReader!([...relations, ...watchedCatalogs])
    const now = this.#readList({ relations, readCounters })
    // A rollback can undo a schema change without any further write.
    if (connection.isIdle) this.#listed.set(session.service, now)
    return now
  }

  #readList(list: RelationList): Reading {
    const { isIdle, port } = this.#connection
    const counters = list.readCounters(isIdle)
    const catalogWrites = counters
      .slice(list.relations.length)
      .reduce((sum, { inserted, changed }) => sum + inserted + changed, 0)
    return { list, counters, catalogVersion: port.catalogVersion, catalogWrites }
  }
}

/**
 * A write of many rows accesses the same few pages again for every row. PostgreSQL does not count
 * distinct pages, so this returns an upper bound: no relation contributes more than its size, and
 * inserted rows contribute the pages by which the table grew instead of one access each.
 */
function estimateDistinctPages({ accesses, inserted, pages, growth }: RelationWork): number {
  const filled = Math.min(inserted, (growth ?? inserted) + 1)
  return Math.min(pages, Math.max(0, accesses - inserted) + filled)
}

/** TRUNCATE resets some counters, so a difference is never allowed to be negative. */
function subtract({ list, counters }: Reading, earlier: Reading | null): RelationWork[] {
  return list.relations.map(({ id, isTable, table }, i) => {
    const now = counters[i]!
    const before =
      earlier?.list === list
        ? earlier.counters[i]
        : earlier?.counters[earlier.list.relations.findIndex((other) => other.id === id)]
    return {
      accesses: Math.max(0, now.accesses - (before?.accesses ?? 0)),
      examined: Math.max(0, now.examined - (before?.examined ?? 0)),
      inserted: Math.max(0, now.inserted - (before?.inserted ?? 0)),
      changed: Math.max(0, now.changed - (before?.changed ?? 0)),
      table,
      pages: now.pages,
      growth: isTable ? Math.max(0, now.pages - (before?.pages ?? 0)) : null,
    }
  })
}
