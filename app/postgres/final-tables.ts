import {
  allOf,
  type FinalTables,
  type Tables,
  type TablesOnDemand,
  tablesOnDemand,
} from './embedded/tables.ts'

/** A database whose tables can be read unless its backend has terminated. */
interface Source {
  readonly fatal: string | null
  finalTables(): FinalTables
}

/**
 * Lazily reads the final tables of all databases, once each. The data is valid until the databases
 * are restored.
 */
export class LastTables {
  readonly #sources: { services: readonly string[]; source: Source; found?: FinalTables }[] = []

  /** Registers a database and the services whose tables it stores. */
  add(services: readonly string[], source: Source): void {
    this.#sources.push({ services, source })
  }

  /** Returns the tables as checks see them. */
  onDemand(): TablesOnDemand {
    return this.#combine('tables')
  }

  /** Reads all tables and returns them in display format. */
  shown(): Tables {
    return allOf(this.#combine('shown'))
  }

  #combine(format: 'tables' | 'shown'): TablesOnDemand {
    const running = this.#sources.filter(({ source }) => source.fatal === null)
    return tablesOnDemand(
      running.map((entry) => ({
        services: entry.services,
        read: () => {
          entry.found ??= entry.source.finalTables()
          return entry.found[format]
        },
      })),
    )
  }
}
