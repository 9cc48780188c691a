/**
 * A server's database as it was at any event of a run: another server, with which everything is
 * done again that the run did up to that event. The run's own is never asked.
 */
import { connectAsSql } from '../../../app/postgres/sql/roles.ts'
import type { CopiedTable } from '../copy-tables.ts'
import type { LineBuffers } from './connection-buffers.ts'
import { copyTables } from './copy-tables.ts'
import { ServerDatabase } from './database.ts'
import type { RecordedServer } from './operation-log.ts'
import { executeAll } from './reset-tables.ts'

/** One server that follows one run at a time. */
export class ServerSpare {
  readonly #program: URL
  #database: ServerDatabase | null = null
  #sealed: RecordedServer | null = null
  /** Operations of the run that it has done. */
  #done = 0

  constructor(program: URL) {
    this.#program = program
  }

  /** Asks as another session would at this event, in a service's name, where nothing changes. */
  asService<T>(
    sealed: RecordedServer,
    event: number,
    { service, timeUs }: { readonly service: string; readonly timeUs: number },
    ask: (port: LineBuffers) => T,
  ): T {
    const port = this.#at(sealed, event).queryPortOf(service)
    return withCleanup(port, () => {
      port.clock(timeUs)
      executeAll(port, `${connectAsSql(service, sealed.isShared)}; begin transaction read only`)
      return ask(port)
    })
  }

  /** Tables as they were committed by then, if their names are among these. */
  copies(sealed: RecordedServer, event: number, names: ReadonlySet<string>): CopiedTable[] {
    const { port } = this.#at(sealed, event)
    return withCleanup(port, () => copyTables(port, sealed, names))
  }

  #at(sealed: RecordedServer, event: number): ServerDatabase {
    const database = this.#standing(sealed)
    const { events, operations } = sealed.story.log
    if ((events[this.#done - 1] ?? 0) > event) {
      database.restore(sealed.story.seed)
      this.#done = 0
    }
    while (this.#done < operations.length && events[this.#done]! <= event) {
      database.repeat(operations[this.#done++]!)
    }
    return database
  }

  /** The server at the beginning of this run, or further. */
  #standing(sealed: RecordedServer): ServerDatabase {
    if (this.#database !== null && this.#sealed === sealed) return this.#database
    this.#database?.close()
    this.#database = null
    const { place, tenants, setup, seed } = sealed.story
    const database = new ServerDatabase(this.#program, place, {
      tenants,
      connections: 0,
      isExact: true,
    })
    for (const operation of setup) database.repeat(operation)
    database.snapshot()
    database.restore(seed)
    this.#database = database
    this.#sealed = sealed
    this.#done = 0
    return database
  }
}

/** Calls `act`, and then ends the transaction and resets the session. */
function withCleanup<T>(port: LineBuffers, act: () => T): T {
  try {
    return act()
  } finally {
    executeAll(port, 'rollback')
    executeAll(port, 'discard all')
  }
}
