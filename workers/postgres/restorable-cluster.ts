/** Presents an empty embedded database to the search for orders. */

import type { RestorableCluster } from '../../app/simulation/postgres/orders/order-database.ts'
import { OrderFileError } from '../../app/simulation/postgres/orders/parse-order-file.ts'
import type { EmbeddedDatabase } from './embedded/database.ts'

export function toRestorableCluster(database: EmbeddedDatabase): RestorableCluster {
  database.port.watch = null
  return {
    port: database.port,
    reseed: (seed) => database.reseed(seed),
    save() {
      const snapshot = database.takeSnapshot()
      return () => {
        if (database.restore(snapshot)) return
        throw new OrderFileError('The statements use too much memory. Use fewer rows.')
      }
    },
  }
}
