import type { LinearizabilityResult, ViewData, ViewRecord } from '../orrery.d.ts'

/** Operations on a time axis, with the verdict of {@link checkLinearizability}. */
export interface HistoryData extends ViewData {
  /** The operations, in the order in which they were passed to the check. */
  operations: readonly HistoryRecord[]
  /** The `violation` that the check returned. The view marks it and shows only its key. */
  violation?: LinearizabilityResult['violation']
}
/** An operation in a history. `event` is the trace event of its request. */
export interface HistoryRecord extends ViewRecord {
  /** The row in which the operation appears. */
  client: string
  /** A short description, such as `write 3` or `read → 2`. */
  label: string
  /** The key that the operation accesses. The view shows one key at a time. */
  key?: string
  /** The time of the request, in milliseconds. */
  startMs: number
  /** The time of the response. Omit it if the outcome is unknown. */
  endMs?: number | undefined
  /** The trace event of the response. It is required if there is an `endMs`. */
  endEvent?: number | undefined
}
