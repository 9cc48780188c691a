import type { ViewData, ViewRecord } from '../orrery.d.ts'

/** Labeled requests that cross the boundaries of services. */
export interface BoundariesData extends ViewData {
  /** The clients and the services, on a grid of up to four columns. */
  nodes: readonly BoundaryNode[]
  /** The requests, each at the event at which it reached the last node of its path. */
  requests: readonly BoundaryRequest[]
  /** The periods in which a node works on a request. It shows their number if there are many. */
  work?: readonly (ViewRecord & { node: string; endEvent?: number })[]
  /** The large number. It counts the requests with this verdict, or all if there is none. */
  tally: { label: string; verdict?: BoundaryVerdict }
}

/** `blocked` is a deliberate rejection, and a `violation` should not have succeeded. */
export type BoundaryVerdict = 'blocked' | 'failed' | 'violation'

/** A client, a service, or a store. */
export interface BoundaryNode {
  /** The name by which paths refer to it. */
  name: string
  /** The instance whose color and faults it shows. Defaults to `name`. */
  instance?: string
  /** Whether it is a group of clients, which is outside the system. */
  isClient?: boolean
  /** Its column, from 0. */
  column: number
  /** Its first row, from 0. */
  row: number
  /** The number of rows that it covers. Defaults to 1. */
  rows?: number
  /** The title of the frame around all nodes that have the same value. */
  boundary?: string
  /** Lines below its name, such as the tables that it owns. */
  contents?: readonly string[]
}

/** A request that travels along a path. Its last node lists the outcome. */
export interface BoundaryRequest extends ViewRecord {
  /** The names of at least two nodes, starting with the sender. */
  path: readonly string[]
  /** What it carries, in about 12 characters. Outcomes with equal labels are counted together. */
  label: string
  /** What it carries after the first hop. Defaults to `label`. */
  forwardedLabel?: string
  /** Whether it has the contrasting color. */
  isContrasted?: boolean
  /** The event at which its outcome was decided. */
  endEvent?: number
  /** The outcome in a few characters, such as `401`. */
  status?: string
  /** Omit it for a request that succeeded as it should. */
  verdict?: BoundaryVerdict
  /** The latency that its client saw. Each client shows the highest one. */
  latencyMs?: number
}
