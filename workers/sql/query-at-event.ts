import type { SqlAnswer, SqlQuestion } from '../../app/protocol/sql-query.ts'
import type { RunSource } from '../../app/runtime/checks/copy-format.ts'
import { serviceOf } from '../../app/trace/target-names.ts'
import { type CopiedTable, copyOut } from '../postgres/copy-tables.ts'
import { ServerSpare } from '../postgres/server/replay-server.ts'
import { readerOf, type SealedDatabase, type SealedRun } from './archived-run.ts'
import { ask, nothing, type Told } from './execute-query.ts'
import { Spare } from './replay-database.ts'
import { namesIn, RunDatabase } from './trace-database.ts'

/** The maximum number of cached replay databases. Each uses about 60 MB. */
const maxReplayDatabases = 4
const openTransactionNote =
  'A transaction is open at this event. Its uncommitted changes are not shown.'

/**
 * Runs queries on archived runs at any event, in the SQL thread. Runs with the same setup share a
 * replay database.
 */
export class Instants {
  readonly #image: () => Uint8Array
  readonly #onQueryStart: () => void
  readonly #server: ServerSpare
  /** Ordered from least to most recently used. */
  readonly #replayDatabases = new Map<string, Spare>()
  #runDatabase: RunDatabase | null = null
  readonly #sources = new WeakMap<SealedRun, RunSource>()

  /** `onQueryStart` is called when the database is ready and the query starts. */
  constructor(image: () => Uint8Array, server: URL, onQueryStart: () => void) {
    this.#image = image
    this.#server = new ServerSpare(server)
    this.#onQueryStart = onQueryStart
  }

  /**
   * Runs a query. Any error that the user's SQL can cause is returned as a problem in the result.
   */
  async answer(archived: SealedRun, query: SqlQuestion): Promise<Omit<SqlAnswer, 'tookMs'>> {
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
    archived: SealedRun,
    service: string,
    { sql, rows }: SqlQuestion,
    at: number,
  ): Promise<Told> {
    const database = archived.databases.find(({ services }) => services.includes(service))
    if (database === undefined) {
      return nothing({ message: explainMissingDatabase(service, archived) })
    }
    const timeUs = getTimeUs(this.#getSource(archived), at)
    if ('story' in database) {
      if (at >= database.story.log.cutAt)
        return nothing(createLogLimitProblem(database.story.log.cutAt))
      return this.#server.asService(database, at, { service, timeUs }, (port) => {
        this.#onQueryStart()
        return ask(port, sql, rows)
      })
    }
    return this.#withDatabaseAt(database, at, (replay, isOpen) => {
      const result = replay.asService(service, timeUs, () => {
        this.#onQueryStart()
        return ask(replay.database.port, sql, rows)
      })
      return isOpen ? { ...result, notes: [...result.notes, openTransactionNote] } : result
    })
  }

  async #queryTrace(archived: SealedRun, { sql, rows, at }: SqlQuestion): Promise<Told> {
    const source = this.#getSource(archived)
    const row = Math.max(0, Math.min(at ?? source.reader.count, source.reader.count))
    const names = namesIn(sql)
    const tables: CopiedTable[] = []
    for (const database of archived.databases) {
      if (!database.tables.some((table) => names.has(table))) continue
      if ('story' in database) {
        tables.push(...this.#server.copies(database, row, names))
        continue
      }
      const copied = await this.#withDatabaseAt(database, row, (replay) =>
        replay.asOwner(0, () => copyOut(replay.database, database, names)),
      )
      if (!Array.isArray(copied)) return copied
      tables.push(...copied)
    }
    this.#runDatabase ??= await RunDatabase.boot(this.#image())
    const run = this.#runDatabase
    run.use(source)
    try {
      return run.ask({
        sql,
        rows,
        at: at === null ? null : row,
        timeUs: getTimeUs(source, row),
        tables,
      })
    } finally {
      if (!run.isFit) {
        run.close()
        this.#runDatabase = null
      }
    }
  }

  /** Seeks a replay database to an event. Returns a problem if that event cannot be reproduced. */
  async #withDatabaseAt<T>(
    database: SealedDatabase,
    at: number,
    operation: (replay: Spare, isOpen: boolean) => T,
  ): Promise<T | Told> {
    const { cutAt } = database.log
    if (at >= cutAt) return nothing(createLogLimitProblem(cutAt))
    const replay = await this.#getReplayDatabase(database)
    try {
      const { isOpen } = replay.seek(database, at)
      return operation(replay, isOpen)
    } catch (error) {
      const { ended } = replay.database.port
      if (ended === null) throw error
      return nothing({
        message: `The database terminated before this event: ${ended}. Select an earlier event.`,
      })
    } finally {
      if (!replay.isFit) this.#drop(replay)
    }
  }

  #getSource(archived: SealedRun): RunSource {
    let source = this.#sources.get(archived)
    if (source === undefined) {
      const { checks, metrics } = archived.result
      source = { reader: readerOf(archived.trace), checks, metrics }
      this.#sources.set(archived, source)
    }
    return source
  }

  async #getReplayDatabase({ steps }: SealedDatabase): Promise<Spare> {
    const key = Spare.keyOf(steps)
    const replay = this.#replayDatabases.get(key) ?? (await Spare.boot(this.#image(), steps))
    this.#replayDatabases.delete(key)
    this.#replayDatabases.set(key, replay)
    if (this.#replayDatabases.size > maxReplayDatabases)
      this.#drop([...this.#replayDatabases.values()][0]!)
    return replay
  }

  #drop(replay: Spare): void {
    for (const [key, candidate] of this.#replayDatabases)
      if (candidate === replay) this.#replayDatabases.delete(key)
    replay.close()
  }
}

/**
 * Explains that a service has no database, or that its per-instance databases must be selected by
 * instance name.
 */
function explainMissingDatabase(service: string, { databases }: SealedRun): string {
  const instances = databases.flatMap(({ services }) =>
    services.filter((name) => serviceOf(name) === service),
  )
  if (instances.length === 0) return `${service} has no database in this run.`
  return `Each instance of ${service} has its own database. Query one of these instances: ${instances.join(', ')}.`
}

const createLogLimitProblem = (cutAt: number) => ({
  message: `The statement log is full and ends at event ${cutAt - 1}. Select that event or an earlier one.`,
})

const getTimeUs = ({ reader }: RunSource, row: number): number => (row === 0 ? 0 : reader.time(row))
