import type { TableDefinition } from '../../model/trace/format.ts'
import { type FinalQuery, finalQueryKey } from '../engine/database-interface.ts'
import type { OwnerConnection } from './tables/owner-connection.ts'
import {
  combineLazyTables,
  type EndOfRunTables,
  type LazyTableRows,
  materializeServiceTableRows,
  type RowsByServiceTable,
} from './tables/read-tables.ts'

/** A database whose tables can be read unless its backend has terminated. */
interface Source {
  readonly fatal: string | null
  readonly owner: OwnerConnection
  finalTables(): EndOfRunTables
}

/**
 * Lazily reads the final tables of all databases, once each. The data is valid until the databases
 * are restored.
 */
export class EndOfRunTableReader {
  readonly #sources: {
    services: readonly string[]
    source: Source
    cachedTables?: EndOfRunTables
  }[] = []

  /** Registers a database and the services whose tables it stores. */
  add(services: readonly string[], source: Source): void {
    this.#sources.push({ services, source })
  }

  /** Returns the tables as checks see them. */
  onDemand(): LazyTableRows {
    const query: FinalQuery = (service, sql) => {
      const { source } = this.#sources.find(({ services }) => services.includes(service)) ?? {}
      if (source?.fatal !== null) return undefined
      // `executeAs` resets this setting.
      source.owner.query('set default_transaction_read_only = on')
      return source.owner.executeAs(service, sql, [])
    }
    return Object.defineProperty(this.#combine('tables'), finalQueryKey, { value: query })
  }

  /** Reads all tables and returns them in display format. */
  readDisplayTables(): RowsByServiceTable {
    return materializeServiceTableRows(this.#combine('displayTables'))
  }

  /** Returns the schemas of the tables in the databases that have been read so far. */
  listTableDefinitions(): TableDefinition[] {
    return this.#sources.flatMap(({ cachedTables }) => cachedTables?.tableDefinitions ?? [])
  }

  /** Returns the current schemas without reading a row, so it can be called during a run. */
  listCurrentDefinitions(): TableDefinition[] {
    const running = this.#sources.filter(({ source }) => source.fatal === null)
    return running.flatMap(({ source }) => source.finalTables().tableDefinitions)
  }

  #combine(format: 'tables' | 'displayTables'): LazyTableRows {
    const running = this.#sources.filter(({ source }) => source.fatal === null)
    return combineLazyTables(
      running.map((entry) => ({
        services: entry.services,
        read: () => {
          entry.cachedTables ??= entry.source.finalTables()
          return entry.cachedTables[format]
        },
      })),
    )
  }
}
