/** Answers questions to sealed runs, in the thread that may be ended over one. */
import type { SqlAnswer, SqlQuestion } from '../../app/protocol/sql-query.ts'
import type { RunSource } from '../../app/runtime/checks/copy-format.ts'
import { serviceOf } from '../../app/trace/target-names.ts'
import { type CopiedTable, copyOut } from '../postgres/copy-tables.ts'
import { ServerSpare } from '../postgres/server/replay-server.ts'
import { readerOf, type SealedDatabase, type SealedRun } from './archived-run.ts'
import { ask, nothing, type Told } from './execute-query.ts'
import { Spare } from './replay-database.ts'
import { namesIn, RunDatabase } from './trace-database.ts'

/** Postgres instances kept at once; each holds some 60 MB. */
const mostSpares = 4
const openNote = 'A transaction is open at this instant: what it has done is not in the tables yet.'

/** The Postgres instances of this thread, by the beginning they share. */
export class Instants {
  readonly #image: () => Uint8Array
  readonly #began: () => void
  readonly #server: ServerSpare
  /** The one used last comes last. */
  readonly #spares = new Map<string, Spare>()
  #runDatabase: RunDatabase | null = null
  readonly #sources = new WeakMap<SealedRun, RunSource>()

  /** `began` hears that all is there and Postgres is asked. */
  constructor(image: () => Uint8Array, server: URL, began: () => void) {
    this.#image = image
    this.#server = new ServerSpare(server)
    this.#began = began
  }

  /** Answers; what a reader's SQL can cause is a problem in the answer. */
  async answer(sealed: SealedRun, question: SqlQuestion): Promise<Omit<SqlAnswer, 'tookMs'>> {
    const { count } = sealed.trace
    const at = Math.max(0, Math.min(count, question.at ?? count))
    const { service } = question
    const told =
      service === null
        ? await this.#ofRun(sealed, question)
        : await this.#ofService(sealed, service, question, at)
    return { ...told, at }
  }

  async #ofService(
    sealed: SealedRun,
    service: string,
    { sql, rows }: SqlQuestion,
    at: number,
  ): Promise<Told> {
    const database = sealed.databases.find(({ services }) => services.includes(service))
    if (database === undefined) {
      return nothing({ message: keepsNone(service, sealed) })
    }
    const timeUs = timeOf(this.#sourceOf(sealed), at)
    if ('story' in database) {
      if (at >= database.story.log.cutAt) return nothing(beyond(database.story.log.cutAt))
      return this.#server.asService(database, at, { service, timeUs }, (port) => {
        this.#began()
        return ask(port, sql, rows)
      })
    }
    return this.#at(database, at, (spare, isOpen) => {
      const told = spare.asService(service, timeUs, () => {
        this.#began()
        return ask(spare.database.port, sql, rows)
      })
      return isOpen ? { ...told, notes: [...told.notes, openNote] } : told
    })
  }

  async #ofRun(sealed: SealedRun, { sql, rows, at }: SqlQuestion): Promise<Told> {
    const source = this.#sourceOf(sealed)
    const row = Math.max(0, Math.min(at ?? source.reader.count, source.reader.count))
    const names = namesIn(sql)
    const tables: CopiedTable[] = []
    for (const database of sealed.databases) {
      if (!database.tables.some((table) => names.has(table))) continue
      if ('story' in database) {
        tables.push(...this.#server.copies(database, row, names))
        continue
      }
      const copied = await this.#at(database, row, (spare) =>
        spare.asOwner(0, () => copyOut(spare.database, database, names)),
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
        timeUs: timeOf(source, row),
        tables,
      })
    } finally {
      if (!run.isFit) {
        run.close()
        this.#runDatabase = null
      }
    }
  }

  /** Has a spare stand at an event; a problem where there is no such instant any more. */
  async #at<T>(
    database: SealedDatabase,
    at: number,
    act: (spare: Spare, isOpen: boolean) => T,
  ): Promise<T | Told> {
    const { cutAt } = database.log
    if (at >= cutAt) return nothing(beyond(cutAt))
    const spare = await this.#spareFor(database)
    try {
      const { isOpen } = spare.seek(database, at)
      return act(spare, isOpen)
    } catch (error) {
      const { ended } = spare.database.port
      if (ended === null) throw error
      return nothing({ message: `The database itself ended in the run before this: ${ended}.` })
    } finally {
      if (!spare.isFit) this.#drop(spare)
    }
  }

  #sourceOf(sealed: SealedRun): RunSource {
    let source = this.#sources.get(sealed)
    if (source === undefined) {
      const { checks, metrics } = sealed.result
      source = { reader: readerOf(sealed.trace), checks, metrics }
      this.#sources.set(sealed, source)
    }
    return source
  }

  async #spareFor({ steps }: SealedDatabase): Promise<Spare> {
    const key = Spare.keyOf(steps)
    const spare = this.#spares.get(key) ?? (await Spare.boot(this.#image(), steps))
    this.#spares.delete(key)
    this.#spares.set(key, spare)
    if (this.#spares.size > mostSpares) this.#drop([...this.#spares.values()][0]!)
    return spare
  }

  #drop(spare: Spare): void {
    for (const [key, one] of this.#spares) if (one === spare) this.#spares.delete(key)
    spare.close()
  }
}

/** Tables of its instances are asked for by their names. */
function keepsNone(service: string, { databases }: SealedRun): string {
  const own = databases.flatMap(({ services }) =>
    services.filter((it) => serviceOf(it) === service),
  )
  if (own.length === 0) return `${service} keeps no tables in this run.`
  return `Each instance of ${service} has tables of its own: ask ${own.join(', ')}.`
}

const beyond = (cutAt: number) => ({
  message: `The run's statements are recorded up to event ${cutAt - 1}: ask about one before.`,
})

const timeOf = ({ reader }: RunSource, row: number): number => (row === 0 ? 0 : reader.time(row))
