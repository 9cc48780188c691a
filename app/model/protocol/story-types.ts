/** The story of a failure or an event as plain data, which the app draws and the CLI prints. */
import type { NamedLockWait } from '../trace/lock-waits.ts'
import type { SourceLocation } from '../trace/source-lines.ts'

/** A remark that follows from the kind of an event. Each client words it in its own language. */
export interface StoryNote {
  readonly kind: (typeof storyNoteKinds)[number]
  /** A name, a number, or a formatted time. */
  readonly value: string
  /** A note of the kind `lock` has its wait, and the `activity` of the holder or 0. */
  readonly wait?: NamedLockWait & { readonly activity: number }
}

export const storyFaultKinds = [
  'crash',
  'pause',
  'slow',
  'partition',
  'skew',
  'drop',
  'delay',
  'hold',
  'held',
  'duplicate',
] as const
export type StoryFaultKind = (typeof storyFaultKinds)[number]

export const storyNoteKinds = [
  ...storyFaultKinds,
  'back',
  'restart',
  'launch',
  'drain',
  'stop',
  'took',
  'queued',
  'behind',
  'lock',
  'sleep',
  'timer',
  'work',
  'unanswered',
  'late',
  'arrives',
  'interval',
  'retry',
  'overlap',
  'overwrites',
  'redelivery',
  'matched',
  'undelivered',
  'discarded',
  'uncommitted',
  'repeats',
  'counted',
  'threw',
  'harm',
  'end',
  'missing',
] as const

export interface StoryRow {
  readonly kind: 'request' | 'response' | 'message' | 'statement' | 'local' | 'fault' | 'harm'
  readonly event: number
  readonly atMs: number
  /** The machines that a message passes in order, or the one on which a step occurs. */
  readonly path: readonly string[]
  /** Rows of the same request or background task have the same number. 0 stands for none. */
  readonly activity: number
  /** A method, a topic, or the name of a variable. */
  readonly label: string
  /** A payload, a statement, or a reason. */
  readonly detail: string
  /** The response, unless it has a row of its own. */
  readonly result: string
  /** The table rows that this step commits. */
  readonly commits: readonly string[]
  readonly isError: boolean
  /** True for a step of another request that did not contribute to the failure. */
  readonly isComparison?: boolean
  readonly notes: readonly StoryNote[]
  /** The event at which the fault of this row ends, or the last event of the run. */
  readonly untilEvent?: number
  readonly location: SourceLocation | null
}

/** Of a longer series, a history shows only the first two steps and the last one. */
export const maxNumberedSteps = 8

export interface StoryCurve {
  /** A witness declares its curve. The other kinds occur in the results of challenges. */
  readonly measure: 'declared' | 'latency' | 'failures' | 'delay'
  /** The service whose requests are measured, or the title that the witness declares. */
  readonly of: string
  /** From 0 to 100 for a latency, and otherwise 0. */
  readonly percentile: number
  readonly unit: string
  /** Null if the check states its limit in another unit. */
  readonly limit: number | null
  /** Defaults to `maximum`. */
  readonly bound?: 'maximum' | 'minimum'
  /** Defaults to `line`. */
  readonly shape?: 'line' | 'dots' | 'steps'
  /** True if the points are a running total. */
  readonly isTotal?: boolean
  /** The statistic to which the limit applies, if it does not apply to each point. */
  readonly summary?: { readonly label: string; readonly value: number }
  /** The number of measurements, if `points` has only the extremes of each interval. */
  readonly measuredCount?: number
  readonly points: readonly { readonly atMs: number; readonly value: number }[]
}

export interface Story {
  /** The message of the failed check. It is empty in the story of an event. */
  readonly message: string
  /** The key that the history follows, such as `o-17`. It is empty if a request has no key. */
  readonly subject: string
  /** The title of the view that the witness names. */
  readonly view?: string
  /** The event of the harm. */
  readonly event: number
  /** The subject's most important events, the most important one first. */
  readonly evidence: readonly number[]
  /** The events of the faults that touched the subject. */
  readonly faults: readonly number[]
  readonly machines: readonly string[]
  /** With a curve, the rows follow one of the measured requests. */
  readonly rows: readonly StoryRow[]
  /** The number of further calls, messages, and commits in the requests that the rows show. */
  readonly omittedCount: number
  readonly curve: StoryCurve | null
  /** The events that the check has counted, in ascending order. */
  readonly counted?: readonly number[]
  /** The keys and instances that the message names and that occur in the run. */
  readonly names: readonly string[]
  /** The other values that the check has observed and that occur in the run. */
  readonly values: readonly string[]
}

export const showsLostUpdate = ({ rows }: Story): boolean =>
  rows.some(({ notes }) => notes.some(({ kind }) => kind === 'overwrites'))

const maxRaceColumns = 4

/** Returns the number of requests in a race that the search has found, and otherwise 0. */
export function countRaceColumns({ rows }: Story): number {
  const count = Math.max(0, ...rows.map(({ activity }) => activity))
  const isRace = rows.some(({ notes }) => notes.some(({ kind }) => kind === 'held'))
  return isRace && count > 1 && count <= maxRaceColumns ? count : 0
}
