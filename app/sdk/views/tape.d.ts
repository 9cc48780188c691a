import type { ViewData, ViewRecord } from '../orrery.d.ts'

/**
 * Requests in order, one per column, with the row that each stores, the total after it, and its
 * reply. The other lists name a column by the `event` of its entry.
 */
export interface TapeData extends ViewData {
  /** The instance that handles the requests. Its crashes are marked. */
  instance: string
  /** The labels of the four tracks. */
  tracks: Record<'entries' | 'rows' | 'totals' | 'replies', { title: string; detail?: string }>
  /** The requests, each at the event at which it was sent. */
  entries: readonly TapeEntry[]
  /** The stored rows. A later record replaces the earlier one in the same column. */
  rows: readonly TapeRow[]
  /** The totals. A later record replaces the earlier one in the same column. */
  totals: readonly TapeTotal[]
  /** The outcomes, each at the event at which the caller learned it. */
  replies: readonly TapeReply[]
  /** The numbers that summarize the totals, in large type. */
  summaries: readonly TapeSummary[]
  /** The smallest top of the scale of the totals, which keeps variants comparable. */
  scale?: number
}

/** A request, which starts a column. */
export interface TapeEntry extends ViewRecord {
  /** Its heading, such as `retry +100`. */
  title: string
  /** Its payload, in about 12 characters. */
  text: string
  /** Whether it repeats an earlier operation. */
  isRepeat?: boolean
  /** The event at which it reached the instance. */
  arrivalEvent?: number
  /** The event at which the network lost it. */
  lossEvent?: number
}

/** A row that a request stored or found. */
export interface TapeRow extends ViewRecord {
  /** The event of the column's entry. */
  entry: number
  /** The row's key. */
  key: string
  /** The rest of the row, in about 14 characters. */
  text: string
  /** For a row that the request only found: the event of the entry that stored it. */
  match?: number
  /** Whether the row has been deleted. */
  isRemoved?: boolean
}

/** The total after a request. */
export interface TapeTotal extends ViewRecord {
  /** The event of the column's entry. */
  entry: number
  /** The new total. */
  total: number
  /** The amount by which the request changed it. */
  change: number
  /** One or two words about the change. */
  note?: string
  /** Whether the change is wrong. */
  isFailure?: boolean
}

/** What the caller of a request learned. */
export interface TapeReply extends ViewRecord {
  /** The event of the column's entry. */
  entry: number
  /** The response or the error, in about 12 characters. */
  text: string
  /** The event at which the network lost the response. */
  lossEvent?: number
  /** Whether the caller received no answer. */
  isFailure?: boolean
}

/** The large numbers from this event on. */
export interface TapeSummary extends ViewRecord {
  /** Up to two numbers, each with what it counts. */
  numbers: readonly { value: number; label: string; isFailure?: boolean }[]
}
