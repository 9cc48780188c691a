/** What a map is laid out from: who takes part in a run, and who sends whom anything. */

/** Who has a place on the map. */
export interface Party {
  readonly id: string
  /** What stands on its card: its width counts. */
  readonly name: string
  /** A queue is a topic or queue of the broker, where messages wait; a disk a shared database. */
  readonly kind: 'load' | 'service' | 'queue' | 'disk'
  /** Where it is, if the lab has places: what is at one stands together. */
  readonly place?: string | undefined
  /** Of a queue that shows more than what waits: px its card takes. */
  readonly size?: { readonly w: number; readonly h: number }
  /** 1 unless said. */
  readonly replicas?: number
  /** Lines its card would like to have below its name. */
  readonly lines?: number
  /** Rows its disk would like to have; 0 without a database of its own. */
  readonly disk?: number
  /** Further rows that its disk could fill. They decide nothing: it gets what room is left. */
  readonly spare?: number
}

/** One party sends another something; in the order of first messages. */
export interface Link {
  readonly from: string
  readonly to: string
  /** Which replicas do, counted from 1. */
  readonly between: readonly (readonly [from: number, to: number])[]
}

/** Parties in the order messages first reach them, the busiest load first. */
export interface System {
  readonly parties: readonly Party[]
  readonly links: readonly Link[]
}

/** Room for a map, px. */
export interface Stage {
  readonly width: number
  readonly height: number
}
