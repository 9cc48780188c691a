import type { ViewData, ViewRecord } from '../orrery.d.ts'

/** Events on a time axis, grouped into windows. */
export interface WindowsData extends ViewData {
  /** The events to display. */
  events: readonly WindowEvent[]
  /** The length of tumbling windows that start at time 0, in milliseconds. */
  windowMs?: number
  /**
   * The number of events that a lane may accept within `windowMs`. The view marks the busiest
   * interval of that length, whether or not it is aligned with the windows.
   */
  limit?: number
  /** Windows that are not tumbling, such as sessions. */
  windows?: readonly WindowRange[]
  /** The advances of the watermark. */
  watermarks?: readonly (ViewRecord & { atMs: number })[]
  /** The start of the time axis, in milliseconds. Defaults to 0. */
  fromMs?: number
  /** The end of the time axis, in milliseconds. Defaults to the end of the run. */
  toMs?: number
  /** Up to four instances whose outages appear above the lanes. */
  instances?: readonly string[]
  /** The number of failed events that the run may have. It is drawn as a draining error budget. */
  budget?: number
}
/** An event on the time axis. */
export interface WindowEvent extends ViewRecord {
  /** The row in which the event appears, such as a user or a key. */
  lane: string
  /** The position on the time axis, which can be an event time in the past. */
  atMs: number
  /** If true, the event was rejected or dropped, so it is not counted. */
  isRejected?: boolean
  /** If true, the event arrived late. */
  isLate?: boolean
  /** If true, the event is a request that failed, which spends the `budget`. */
  isFailure?: boolean
  /** If true, the event is a request that succeeded after a failed attempt. */
  isRetried?: boolean
}
/** A window in one lane. A later record with the same lane and start replaces it. */
export interface WindowRange extends ViewRecord {
  /** The row in which the window appears. */
  lane: string
  /** The start of the window, in milliseconds. */
  fromMs: number
  /** The end of the window, in milliseconds. */
  toMs: number
  /** The count that the service computed for the window. */
  count: number
}
