/** The tables of all databases of a run, when it is over: for its checks, and for whoever reads. */
import {
  allOf,
  type FinalTables,
  type Tables,
  type TablesOnDemand,
  tablesOnDemand,
} from './embedded/tables.ts'

/** A database that can be asked for its tables, unless it has ended. */
interface Source {
  readonly fatal: string | null
  finalTables(): FinalTables
}

/** Reads them when they are looked at, each once; good until the databases are restored. */
export class LastTables {
  readonly #sources: { services: readonly string[]; source: Source; found?: FinalTables }[] = []

  /** A database, and whose tables lie in it. */
  add(services: readonly string[], source: Source): void {
    this.#sources.push({ services, source })
  }

  /** As checks see them. */
  onDemand(): TablesOnDemand {
    return this.#all('tables')
  }

  /** As they are shown: all are read. */
  shown(): Tables {
    return allOf(this.#all('shown'))
  }

  #all(how: 'tables' | 'shown'): TablesOnDemand {
    const living = this.#sources.filter(({ source }) => source.fatal === null)
    return tablesOnDemand(
      living.map((one) => ({
        services: one.services,
        read: () => {
          one.found ??= one.source.finalTables()
          return one.found[how]
        },
      })),
    )
  }
}
