import type { RelationAccesses } from '../../../model/sdk/orrery.d.ts'
import type { DatabaseCostsUs, DatabaseJob } from '../session-types.ts'
import type { PostgresCluster, RelationCounters } from '../wire/cluster-interface.ts'
import { PgTransactionStatus } from '../wire/response-parser.ts'
import type { BackendConnection, PausableWork } from './connection.ts'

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

interface Relation {
  readonly id: number
  /** The result of `pg_relation_filepath`. */
  readonly path: string | null
  readonly isTable: boolean
  /** The name of the relation or, for an index, of its table. */
  readonly table: string
  /** A visible table or index as JSON. */
  readonly description: string | null
}

interface RelationList {
  readonly relations: ReadonlyMap<number, Relation>
  /** Null if the list was read in a transaction, which may have changed the schema. */
  readonly catalogVersion: number | null
}

/**
 * Charges for the 8 kB table and index pages that each statement accesses, and for the rows that it
 * examines, using PostgreSQL's statistics.
 */
export class PageCosts {
  readonly #cluster: PostgresCluster
  readonly #costs: DatabaseCostsUs
  readonly #describesRelations: boolean
  /** Services that share a database see different tables. */
  readonly #lists = new Map<string, RelationList>()
  /** The size of each relation after the last statement that accessed it. */
  readonly #pageCounts = new Map<number, number>()

  constructor(cluster: PostgresCluster, costs: DatabaseCostsUs, describesRelations: boolean) {
    this.#cluster = cluster
    this.#costs = costs
    this.#describesRelations = describesRelations
  }

  /** Call this before every job. */
  *prepare({ session }: DatabaseJob, connection: BackendConnection): PausableWork<void> {
    // Inside a transaction, a query could take its snapshot too early.
    const isCurrent =
      this.#lists.get(session.service)?.catalogVersion === this.#cluster.catalogVersion
    if (!connection.isIdle || isCurrent) return
    yield* this.#list(session.service, connection)
    for (const relation of this.#lists.get(session.service)!.relations.values())
      this.#pageCounts.set(relation.id, this.#countPages(relation))
  }

  /** Adds the work of a job's connection since the previous call to the job. */
  *charge(
    job: DatabaseJob,
    connection: BackendConnection,
    isSchemaChange: boolean,
  ): PausableWork<void> {
    const { service } = job.session
    const work = connection.relationWork.take()
    job.pages ??= 0
    if (work.length === 0) return
    const isKnown = work.every(({ id }) => this.#lists.get(service)?.relations.has(id))
    const mayQuery = connection.response.status !== PgTransactionStatus.failed
    if ((isSchemaChange || !isKnown) && mayQuery) yield* this.#list(service, connection)
    const relations = this.#lists.get(service)?.relations
    const isBulkWrite = work.some(({ inserted, changed }) => inserted + changed > 1)
    let [pages, examinedRows] = [0, 0]
    for (const counters of work) {
      const relation = relations?.get(counters.id)
      const { accesses, examined, inserted, changed } = counters
      const distinct =
        inserted + changed > 0 || isBulkWrite
          ? this.#estimateDistinctPages(counters, relation)
          : accesses
      pages += isBulkWrite ? distinct : accesses
      examinedRows += examined
      if (relation && examined > (job.largestRead?.examined ?? 0))
        job.largestRead = { table: relation.table, examined }
    }
    const { pageUs = 0, examinedRowUs = 0 } = this.#costs
    job.pages += pages
    job.costUs += Math.round(pages * pageUs + examinedRows * examinedRowUs)
    if (this.#describesRelations) job.relations = this.#describe(relations, work)
  }

  *#list(service: string, connection: BackendConnection): PausableWork<void> {
    const rows = (yield* connection.queryInternal(relationsSql)) as Relation[]
    const catalogVersion =
      connection.isIdle && connection.response.error === null ? this.#cluster.catalogVersion : null
    this.#lists.set(service, {
      relations: new Map(rows.map((row) => [row.id, row])),
      catalogVersion,
    })
  }

  #countPages({ path }: Relation): number {
    return path === null ? 0 : this.#cluster.countPages(path)
  }

  /**
   * A write of many rows accesses the same few pages again for every row. PostgreSQL does not count
   * distinct pages, so this returns an upper bound: no relation contributes more than its size, and
   * inserted rows contribute the pages by which the table grew instead of one access each.
   */
  #estimateDistinctPages(
    { id, accesses, inserted }: RelationCounters,
    relation: Relation | undefined,
  ): number {
    if (relation === undefined) return accesses
    const pages = this.#countPages(relation)
    const growth = relation.isTable
      ? Math.max(0, pages - (this.#pageCounts.get(id) ?? 0))
      : inserted
    this.#pageCounts.set(id, pages)
    return Math.min(pages, Math.max(0, accesses - inserted) + Math.min(inserted, growth + 1))
  }

  /** Returns the visible tables and indexes, with the accesses of one job. */
  #describe(
    relations: RelationList['relations'] | undefined,
    work: readonly RelationCounters[],
  ): RelationAccesses[] {
    return [...(relations?.values() ?? [])].flatMap((relation) => {
      if (relation.description === null) return []
      const accesses = work.find(({ id }) => id === relation.id)?.accesses ?? 0
      return { ...JSON.parse(relation.description), pages: this.#countPages(relation), accesses }
    })
  }
}
