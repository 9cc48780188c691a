import type { ViewData, ViewRecord } from '../orrery.d.ts'

/** One request at a time: its calls as bars on a time axis, below the result that they produce. */
export interface SpansData extends ViewData {
  /** The rows of bars. The outages of a row's `instance` are marked. */
  lanes: readonly { name: string; detail?: string; instance?: string }[]
  /** The requests. The figure shows the one in focus, or else the featured or the first one. */
  traces: readonly SpanTrace[]
}

/** A request, at the event at which it starts. The axis counts from that time. */
export interface SpanTrace extends ViewRecord {
  /** Its name, such as `Search 2`. */
  title: string
  /** A few words about its input. */
  detail?: string
  /** The event at which its client stopped waiting. */
  endEvent?: number
  /** The smallest length of the axis, which keeps variants comparable. */
  scaleMs: number
  /** A time after its start to mark with a line, such as a deadline. */
  limit?: { afterMs: number; text: string }
  /** Whether it is shown if no request is in focus. */
  isFeatured?: boolean
  /** Its calls and its work. */
  spans: readonly Span[]
  /** The parts of its result. A later record replaces the earlier one with the same key. */
  parts: readonly SpanPart[]
  /** Sentences that say what the client has so far. They also serve as the default caption. */
  statuses: readonly (ViewRecord & { text: string; isFailure?: boolean })[]
}

/** A bar, at the event at which it starts. A span that is too short to see is a dot. */
export interface Span extends ViewRecord {
  /** The index of its lane. */
  lane: number
  /** The index of the lane that started it, to which a line leads. */
  parentLane?: number
  /** The event at which it ended. */
  endEvent?: number
  /** The wait of a `client`, a `call` (the default), CPU `work`, or `context` of other requests. */
  role?: 'client' | 'call' | 'work' | 'context'
  /** Its text while it runs. */
  label?: string
  /** Its text after it has ended. */
  result?: string
  /** Whether it `failed`, was too `late`, or returned nothing new (`empty`). */
  outcome?: 'failed' | 'late' | 'empty'
  /** The event from which its result can no longer be used. */
  abandonEvent?: number
}

/** A card in the result. */
export interface SpanPart extends ViewRecord {
  /** Its heading. The cards keep the order in which their keys first occur. */
  key: string
  /** Its value, in about ten characters. */
  value: string
  /** A few words below the value. */
  note?: string
  /** A `held` part exists, but the client does not have it. */
  state: 'pending' | 'held' | 'done' | 'failed'
  /** The index of the lane from which the value travels to the card. */
  lane?: number
}
