/** Vacuums and analyzes the tables that PostgreSQL's own thresholds select. */
import { toDatabaseClockUs } from '../../../model/protocol/run-epoch.ts'
import type { OwnerConnection } from '../tables/owner-connection.ts'
import type { PostgresCluster } from '../wire/cluster-interface.ts'
import { BackendConnection, type PausableWork } from './connection.ts'

/** The default of `autovacuum_naptime`. */
const naptimeUs = 60_000_000

/** No result of a run depends on the statistics or the dead rows of the system catalogs. */
const dueTablesSql = `
set local search_path = pg_catalog, pg_temp;
select oid::regclass::text as name, do_vacuum as "needsVacuum", do_analyze as "needsAnalyze"
from pg_stat_get_autovacuum_scores() where oid >= 16384 and (do_vacuum or do_analyze) order by oid`

interface DueTable {
  readonly name: string
  readonly needsVacuum: boolean
  readonly needsAnalyze: boolean
}

/** Runs one round of autovacuum at a time of the database's clock. It takes no virtual time. */
export function runAutovacuum(owner: OwnerConnection, database: string, clockUs: number): void {
  const cluster = owner.port
  cluster.clock(clockUs)
  const tables = owner.query(dueTablesSql) as DueTable[]
  if (tables.length === 0) return
  // The owner's backend would end a connection that blocks it.
  const worker = new BackendConnection(cluster)
  const finish = (work: PausableWork<unknown>): void => {
    finishWithoutBlocking(cluster, work)
    cluster.clock(clockUs)
  }
  finish(worker.logIn('postgres', [['database', database]]))
  for (const { name, needsVacuum, needsAnalyze } of tables) {
    if (needsVacuum) finish(worker.control(`vacuum (skip_locked, process_toast off) only ${name}`))
    if (needsAnalyze) finish(worker.control(`analyze (skip_locked) only ${name}`))
  }
  worker.close()
}

/** Skips the sleeps of the work, and cancels it if it must wait. The next round tries again. */
function finishWithoutBlocking(cluster: PostgresCluster, work: PausableWork<unknown>): void {
  for (const pause of work) {
    if (pause.state !== 'waiting') continue
    if (pause.cause === 'sleep') cluster.clock(pause.wakeUs)
    else cluster.signal(pause.processId, 'cancel')
  }
}

/**
 * Runs autovacuum once in each minute of virtual time. Nothing can observe a round before the next
 * statement, so it needs no timer.
 */
export class AutovacuumLauncher {
  readonly #owner: OwnerConnection
  readonly #database: string
  #dueUs = naptimeUs

  constructor(owner: OwnerConnection, database: string) {
    this.#owner = owner
    this.#database = database
  }

  /** Makes the next round begin before the next statement. */
  wake(): void {
    this.#dueUs = 0
  }

  /** Call this before each statement. */
  runIfDue(nowUs: number): void {
    if (nowUs < this.#dueUs) return
    this.#dueUs = (Math.floor(nowUs / naptimeUs) + 1) * naptimeUs
    runAutovacuum(this.#owner, this.#database, toDatabaseClockUs(nowUs))
  }
}
