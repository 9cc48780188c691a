/** The input of the map layout: the participants of a run and the links between them. */

/** A participant that appears on the map. */
export interface MapNode {
  readonly id: string
  /** The card's label, which affects its width. */
  readonly name: string
  /** `queue` is a topic or queue of the broker, and `disk` is a shared database. */
  readonly kind: 'load' | 'service' | 'queue' | 'disk'
  /** The node's region, if the lab has regions. Nodes in one region are placed together. */
  readonly place?: string | undefined
  /** The card size in pixels, for a queue that shows more than its backlog. */
  readonly size?: { readonly w: number; readonly h: number }
  /** The default is 1. */
  readonly replicas?: number
  /** The preferred number of detail lines below the name. */
  readonly lines?: number
  /** True if the replicas show state values, which they cannot do on a shared card. */
  readonly hasValues?: boolean
  /** The preferred number of database rows, or 0 if the node has no dedicated database. */
  readonly disk?: number
  /**
   * Additional rows that the database could fill. They only use leftover space and do not affect
   * the arrangement.
   */
  readonly spare?: number
}

/** A node that sends messages to another. Links are ordered by their first message. */
export interface MapNodeLink {
  readonly from: string
  readonly to: string
  /** The pairs of one-based replica numbers that communicate. */
  readonly between: readonly (readonly [from: number, to: number])[]
}

/** Nodes are in the order in which messages first reach them, starting with the busiest load. */
export interface SystemTopology {
  readonly parties: readonly MapNode[]
  readonly links: readonly MapNodeLink[]
}

/** The space available for a map, in pixels. */
export interface MapViewportSize {
  readonly width: number
  readonly height: number
}

/** An earlier map of a system, whose cards keep their places. */
export interface LayoutBasis {
  readonly system: SystemTopology
  readonly stage: MapViewportSize
}
