import type { ViewData, ViewRecord } from '../orrery.d.ts'

/** Requests that a dispatcher deals to stations, where they wait in line. */
export interface QueuesData extends ViewData {
  /** The service that deals the requests, its policy in up to two lines, and its load in words. */
  dispatcher: { name: string; policy: string; inflow: string }
  /** The stations. A later record replaces the earlier one with the same name. */
  stations: readonly QueueStation[]
  /** The calls from the dispatcher, each at the event at which it was sent. */
  visits: readonly QueueVisit[]
  /** The requests of the clients, each at the event at which it was sent. */
  requests: readonly (ViewRecord & { endEvent?: number; isFailure?: boolean })[]
  /** The results of health checks. */
  probes?: readonly (ViewRecord & { station: string; isFailure?: boolean })[]
  /** The events to label on the latency chart, such as a crash. */
  marks?: readonly (ViewRecord & { text: string })[]
  /** The timeout, which is the top of the latency chart. */
  timeoutMs?: number
}
/** A server with a line of waiting requests. */
export interface QueueStation extends ViewRecord {
  /** The name of the instance. */
  name: string
  /** A short description, such as `20 ms per page`. */
  detail?: string
  /** The reason why the dispatcher does not use it, such as `out of rotation`. */
  exclusion?: string
}
/** A call to a station. */
export interface QueueVisit extends ViewRecord {
  /** The name of the station. */
  station: string
  /** The time at which the station began to work on it. */
  servedMs?: number
  /** The event at which the station finished it. */
  finishedEvent?: number
  /** The event at which the dispatcher received the response or gave up. */
  endEvent?: number
  /** Whether the call failed. */
  isFailure?: boolean
}
