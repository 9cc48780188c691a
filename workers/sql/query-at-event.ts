import { findDatabaseClockUs } from '../../app/model/protocol/run-epoch.ts'
import type { SqlQueryRequest, SqlQueryResult } from '../../app/model/protocol/sql-query.ts'
import { getServiceOfInstance } from '../../app/model/trace/fault-target-names.ts'
import type { RunTableSource } from '../../app/simulation/judging/checks/postgres-copy-format.ts'
import { type CopiedTable, copyTablesOut } from '../postgres/copy-tables.ts'
import { addAgeIfNeeded } from './apache-age.ts'
import {
  type ArchivedDatabase,
  type ArchivedRun,
  createArchivedTraceReader,
} from './archived-run.ts'
import {
  createFailedQueryOutcome,
  executeUserQuery,
  executeUserScripts,
  type SqlQueryOutcome,
} from './execute-query.ts'
import { ReplayDatabase } from './replay-database.ts'
import { findSqlIdentifiers, TraceDatabase } from './trace-database.ts'

/** The maximum number of cached replay databases. Each uses about 60 MB. */
const maxReplayDatabases = 4
const openTransactionNote =
  'A transaction is open at this event. Its uncommitted changes are not shown.'

/**
 * Runs queries on archived runs at any event, in the SQL thread. Runs with the same setup share a
 * replay database.
 */
export class ArchivedRunQueryExecutor {
  readonly #image: () => Uint8Array
  readonly #onQueryStart: () => void
  /** Ordered from least to most recently used. */
  readonly #replayDatabases = new Map<string, ReplayDatabase>()
  #runDatabase: TraceDatabase | null = null
  readonly #sources = new WeakMap<ArchivedRun, RunTableSource>()

  /** `onQueryStart` is called when the database is ready and the query starts. */
  constructor(image: () => Uint8Array, onQueryStart: () => void) {
    this.#image = image
    this.#onQueryStart = onQueryStart
  }

  /**
   * Runs a query. Any error that the user's SQL can cause is returned as a problem in the result.
   */
  async execute(
    archived: ArchivedRun,
    query: SqlQueryRequest,
  ): Promise<Omit<SqlQueryResult, 'tookMs'>> {
    const { count } = archived.trace
    const at = Math.max(0, Math.min(count, query.at ?? count))
    const { service } = query
    const result =
      service === null
        ? await this.#queryTrace(archived, query)
        : await this.#queryService(archived, service, query, at)
    return { ...result, at }
  }

  async #queryService(
    archived: ArchivedRun,
    service: string,
    { sql, rows, earlierScripts, concealsFaults }: SqlQueryRequest,
    at: number,
  ): Promise<SqlQueryOutcome> {
    const database = archived.databases.find(({ services }) => services.includes(service))
    if (database === undefined) {
      return createFailedQueryOutcome({ message: explainMissingDatabase(service, archived) })
    }
    const timeUs = getClockUs(archived, this.#getSource(archived, concealsFaults), at)
    return this.#withDatabaseAt(database, at, (replay, isOpen) => {
      const { port } = replay.database
      if (earlierScripts) addAgeIfNeeded(replay.database, [...earlierScripts, sql])
      const execute = (): SqlQueryOutcome => {
        this.#onQueryStart()
        return earlierScripts
          ? executeUserScripts(port, [...earlierScripts, sql], rows)
          : executeUserQuery(port, sql, rows)
      }
      const result = replay.asService(service, timeUs, execute, earlierScripts !== undefined)
      return isOpen ? { ...result, notes: [...result.notes, openTransactionNote] } : result
    })
  }

  async #queryTrace(
    archived: ArchivedRun,
    { sql, rows, at, concealsFaults }: SqlQueryRequest,
  ): Promise<SqlQueryOutcome> {
    const source = this.#getSource(archived, concealsFaults)
    const row = Math.max(0, Math.min(at ?? source.reader.count, source.reader.count))
    const names = findSqlIdentifiers(sql)
    const tables: CopiedTable[] = []
    for (const database of archived.databases) {
      if (!database.tables.some((table) => names.has(table))) continue
      const copied = await this.#withDatabaseAt(database, row, (replay) =>
        replay.asOwner(0, () => copyTablesOut(replay.database, database, names)),
      )
      if (!Array.isArray(copied)) return copied
      tables.push(...copied)
    }
    this.#runDatabase ??= await TraceDatabase.boot(this.#image())
    const run = this.#runDatabase
    run.use(source)
    try {
      return run.query({
        sql,
        rows,
        at: at === null ? null : row,
        timeUs: getClockUs(archived, source, row),
        tables,
        onStart: this.#onQueryStart,
      })
    } finally {
      if (!run.isReusable) {
        run.close()
        this.#runDatabase = null
      }
    }
  }

  /** Seeks a replay database to an event. Returns a problem if that event cannot be reproduced. */
  async #withDatabaseAt<T>(
    database: ArchivedDatabase,
    at: number,
    operation: (replay: ReplayDatabase, isOpen: boolean) => T,
  ): Promise<T | SqlQueryOutcome> {
    const { firstOmittedEvent } = database.log
    if (at >= firstOmittedEvent)
      return createFailedQueryOutcome(createLogLimitProblem(firstOmittedEvent))
    const replay = await this.#getReplayDatabase(database)
    try {
      const { isOpen } = replay.seek(database, at)
      return operation(replay, isOpen)
    } catch (error) {
      const { ended } = replay.database.port
      if (ended === null) throw error
      return createFailedQueryOutcome({
        message: `The database terminated before this event: ${ended}. Select an earlier event.`,
      })
    } finally {
      if (!replay.isReusable) this.#drop(replay)
    }
  }

  #getSource(archived: ArchivedRun, concealsFaults = false): RunTableSource {
    let source = this.#sources.get(archived)
    if (source === undefined) {
      const { checks, metrics } = archived.result
      source = {
        reader: createArchivedTraceReader(archived.trace, concealsFaults),
        checks,
        metrics,
      }
      this.#sources.set(archived, source)
    }
    return source
  }

  async #getReplayDatabase({ steps }: ArchivedDatabase): Promise<ReplayDatabase> {
    const key = ReplayDatabase.getSetupKey(steps)
    const replay =
      this.#replayDatabases.get(key) ?? (await ReplayDatabase.boot(this.#image(), steps))
    this.#replayDatabases.delete(key)
    this.#replayDatabases.set(key, replay)
    if (this.#replayDatabases.size > maxReplayDatabases)
      this.#drop([...this.#replayDatabases.values()][0]!)
    return replay
  }

  #drop(replay: ReplayDatabase): void {
    for (const [key, candidate] of this.#replayDatabases)
      if (candidate === replay) this.#replayDatabases.delete(key)
    replay.close()
  }
}

/**
 * Explains that a service has no database, or that its per-instance databases must be selected by
 * instance name.
 */
function explainMissingDatabase(service: string, { databases }: ArchivedRun): string {
  const instances = databases.flatMap(({ services }) =>
    services.filter((name) => getServiceOfInstance(name) === service),
  )
  if (instances.length === 0) return `${service} has no database in this run.`
  return `Each instance of ${service} has its own database. Query one of these instances: ${instances.join(', ')}.`
}

const createLogLimitProblem = (firstOmittedEvent: number) => ({
  message: `The statement log is full and ends at event ${firstOmittedEvent - 1}. Select that event or an earlier one.`,
})

const getClockUs = ({ dates }: ArchivedRun, { reader }: RunTableSource, row: number): number =>
  findDatabaseClockUs(dates, row === 0 ? 0 : reader.time(row))
