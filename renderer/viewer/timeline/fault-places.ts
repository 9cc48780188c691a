/** Where the faults of the next run lie in the shown one, and how they are moved. */
import type { Fault } from '../../../app/sdk/orrery.d.ts'
import type { Messages } from '../../../app/trace/indexes/link-messages.ts'
import type { Outages } from '../../../app/trace/indexes/outages.ts'
import type { TraceReader } from '../../../app/trace/reader.ts'
import { becauseOf } from '../../run-history/what-if.ts'

/** The shown run, as far as places are found in it. */
export interface ShownRun {
  readonly trace: TraceReader
  readonly messages: Messages
  readonly outages: Outages
}

/** An instant, or a stretch of time, virtual µs. */
export interface FaultPlace {
  readonly fromUs: number
  readonly toUs: number
}

/** Where a fault lies; null where the shown run has no such message or call. */
export function placeOf(fault: Fault, run: ShownRun): FaultPlace | null {
  if ('fromMs' in fault) return { fromUs: fault.fromMs * 1_000, toUs: fault.untilMs * 1_000 }
  const atMs = timeOf(fault)
  if (atMs !== null) return { fromUs: atMs * 1_000, toUs: atMs * 1_000 }
  const row = rowOf(fault, run)
  if (row === 0) return null
  const us = run.trace.time(row)
  return { fromUs: us, toUs: us }
}

function timeOf(fault: Fault): number | null {
  if ('atMs' in fault) return fault.atMs
  return fault.kind === 'crash' && 'atMs' in fault.when ? fault.when.atMs : null
}

function rowOf(fault: Fault, { trace, messages, outages }: ShownRun): number {
  if (fault.kind === 'crash') {
    if ('event' in fault.when) return Math.min(fault.when.event, trace.count)
    const because = becauseOf(fault)
    const found = outages.all.find(({ kind, lane, from }) => {
      const { name, service } = trace.lane(lane)
      const isMeant = fault.target === name || fault.target === service
      return kind === 'crash' && isMeant && trace.payload(from) === because
    })
    return found?.from ?? 0
  }
  if (!('from' in fault)) return 0
  return messages.onLink(fault.from, fault.to).find(({ nth }) => nth === fault.nth)?.row ?? 0
}

/** True for faults that are bound to a time, and so can be dragged along the bar. */
export const isTimed = (fault: Fault): boolean => 'fromMs' in fault || timeOf(fault) !== null

/** Whole tenths of a millisecond: finer than a pointer is, and short to read. */
const round = (ms: number) => Math.max(0, Math.round(ms * 10) / 10)

/** A timed fault moved by so many ms; of a window only its end, if `end`. */
export function movedBy(fault: Fault, ms: number, end = false): Fault {
  if ('fromMs' in fault) {
    const fromMs = end ? fault.fromMs : round(fault.fromMs + ms)
    const untilMs = Math.max(fromMs + 0.1, round(fault.untilMs + (fromMs - fault.fromMs || ms)))
    const sameLength = round(fromMs + fault.untilMs - fault.fromMs)
    return { ...fault, fromMs, untilMs: end ? untilMs : sameLength }
  }
  if ('atMs' in fault) return { ...fault, atMs: round(fault.atMs + ms) }
  if (fault.kind !== 'crash' || !('atMs' in fault.when)) return fault
  return { ...fault, when: { atMs: round(fault.when.atMs + ms) } }
}

/** A fault bound to the n-th message or call, bound to the one so many later. */
export function stepped(fault: Fault, by: number): Fault {
  if ('nth' in fault) return { ...fault, nth: Math.max(1, fault.nth + by) }
  if (fault.kind !== 'crash') return fault
  const { when } = fault
  if ('nth' in when) return { ...fault, when: { ...when, nth: Math.max(1, when.nth + by) } }
  if ('call' in when) return { ...fault, when: { ...when, call: Math.max(1, when.call + by) } }
  if ('event' in when) return { ...fault, when: { event: Math.max(1, when.event + by) } }
  return fault
}
