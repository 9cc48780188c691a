/**
 * Determines whether a replayed run is identical to the recording and, if not, where it diverges.
 */

import type { RunWarning } from '../../model/protocol/run-types.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import type { TraceRowField } from '../compare/divergence.ts'
import { findFirstDivergence } from '../compare/divergence.ts'
import { missingFingerprint, type Replay } from './replay-format.ts'

/** The number of rows that each entry of `Replay.batches` covers. */
const fingerprintBatchRows = 1024

export type ReplayVerdict =
  | { readonly kind: 'identical' }
  /** The replay is of a live run that never ended, so it has no fingerprint to compare. */
  | { readonly kind: 'unfinished' }
  | {
      readonly kind: 'diverged'
      /**
       * The first row that differs. Without recorded rows, this is the start of the range that
       * contains it.
       */
      readonly event: number
      /** Equal to `event`. Without recorded rows, this is the end of the range. */
      readonly until: number
      /** The fields that differ. Empty if one run ended earlier or no rows were recorded. */
      readonly fields: readonly TraceRowField[]
    }

/** The outcome of running a replay again. */
export interface ReplayActualRun {
  readonly fingerprint: string
  readonly events: number
  readonly batches: readonly string[]
  readonly remarks?: readonly RunWarning[]
  readonly trace: TraceReader
}

/** Compares a run with its replay. `expected` contains the rows recorded in the replay. */
export function computeReplayVerdict(
  replay: Pick<Replay, 'fingerprint' | 'events' | 'batches'>,
  expected: TraceReader | null,
  actual: ReplayActualRun,
): ReplayVerdict {
  if (replay.fingerprint === actual.fingerprint) return { kind: 'identical' }
  if (replay.fingerprint === missingFingerprint) return { kind: 'unfinished' }
  const divergence = expected === null ? null : findFirstDivergence(expected, actual.trace)
  // The end of a truncated trace does not mean that the run ended.
  const isTruncated = divergence?.ended === 'b' && actual.trace.count < actual.events
  if (divergence !== null && !isTruncated) {
    const { row, fields } = divergence
    return { kind: 'diverged', event: row, until: row, fields }
  }
  const common = Math.min(replay.batches.length, actual.batches.length)
  let same = 0
  while (same < common && replay.batches[same] === actual.batches[same]) same++
  const events = Math.max(replay.events, actual.events)
  // If no common batch differs, the divergence can be anywhere up to the last event.
  const until = same < common ? (same + 1) * fingerprintBatchRows : events
  return {
    kind: 'diverged',
    event: same * fingerprintBatchRows + 1,
    until: Math.max(1, until),
    fields: [],
  }
}

/**
 * Returns a text such as `replayed: identical` or `diverged at event 12`.
 */
export function formatReplayVerdict(
  verdict: ReplayVerdict,
  formatNumber: (value: number) => string,
): string {
  if (verdict.kind === 'identical') return 'replayed: identical'
  if (verdict.kind === 'unfinished') return 'replayed: not compared'
  const { event, until } = verdict
  if (event === until) return `diverged at event ${formatNumber(event)}`
  return `diverged between events ${formatNumber(event)} and ${formatNumber(until)}`
}
