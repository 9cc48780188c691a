import type { ViewData, ViewRecord } from '../orrery.d.ts'

/**
 * Machines in tiers, with their cores and waiting requests. The app reads the calls, CPU work, and
 * statements of each pool from the trace, and colors them by the request that caused them.
 */
export interface TiersData extends ViewData {
  /** Up to four kinds of request, such as features or tenants. */
  groups: readonly TierGroup[]
  /** The pools to draw. Those of one tier appear from top to bottom in this order. */
  pools: readonly TierPool[]
  /** The requests of the clients. */
  requests: readonly TierRequest[]
  /** A sentence below the pools, such as the scale of the load. */
  legend?: string
}
/** A kind of request. */
export interface TierGroup {
  /** The name, such as `search`. */
  name: string
  /** The role of its color: teal, violet, green, or gold. */
  color: 'subject' | 'other' | 'third' | 'cost'
  /** A few words above the name, such as a rate. */
  detail?: string
}
/** The machines of one service, which are drawn in one box with one queue. */
export interface TierPool {
  /** A service, an instance such as `server#2`, or a database such as `database/main`. */
  name: string
  /** The column, which grows with the distance from the clients. */
  tier: number
  /** The title of the box. Defaults to `name`. */
  title?: string
  /** A line below the title. It is omitted if the box is too low. */
  detail?: string
  /** If true, the pool only forwards requests, so its cores are not drawn. */
  isProxy?: boolean
  /** For a database, the time for which a statement occupies it. Defaults to 0. */
  statementMs?: number
}
/** A request of a client. `event` is the event at which it was sent. */
export interface TierRequest extends ViewRecord {
  /** The name of its group. */
  group: string
  /** The event at which the client learned the outcome. Omit it while the request is pending. */
  endEvent?: number
  /** If true, the request failed. */
  isFailure?: boolean
}
