/** Which part of the run the timeline shows. */
import type { Readings } from '../../../app/trace/indexes/indexed-trace.ts'
import { createStore } from '../../create-store.ts'

/** A stretch of virtual time, µs. */
export interface Span {
  readonly fromUs: number
  readonly toUs: number
}

/** The part that is shown; null is the whole run. `run` is the one it is of. */
export const timeWindowStore = createStore<{ span: Span | null; run: unknown }>({
  span: null,
  run: null,
})

/** Shows the run from end to end. */
export const showWholeTime = (): void => timeWindowStore.set({ span: null })

/** Visible steps before and after an instant that tell its story. */
const before = 10
const after = 60
/** A run that is not longer is seen as a whole. */
const fewSteps = 110
const leastUs = 400

/** The stretch that shows what an instant is part of; null where that is nearly the whole run. */
export function storyOf(readings: Readings, row: number, endUs: number): Span | null {
  const { steps, trace, outages } = readings
  if (steps.count <= fewSteps) return null
  // At its end there is more to tell of what came before.
  const at = Math.min(Math.max(0, steps.indexAt(row)), steps.count - after)
  // The instant itself may lie before the first step, or behind the last.
  const nowUs = row === 0 ? 0 : trace.time(row)
  const fromUs = Math.min(nowUs, trace.time(steps.at(Math.max(0, at - before)).first))
  let toUs = Math.max(nowUs, trace.time(steps.at(Math.min(steps.count - 1, at + after)).row))
  // Who is down comes back within it, unless that is far away.
  for (const outage of outages.at(Math.max(1, row))) {
    const endsUs = Number.isFinite(outage.to) ? trace.time(outage.to) : endUs
    if (endsUs - nowUs < 4 * (toUs - fromUs)) toUs = Math.max(toUs, endsUs)
  }
  const pad = Math.max(leastUs, (toUs - fromUs) * 0.06)
  const span = { fromUs: Math.max(0, fromUs - pad), toUs: Math.min(endUs, toUs + pad) }
  return span.toUs - span.fromUs > endUs * 0.75 ? null : span
}

/** A span made wider or narrower around an instant; null once it is the whole run. */
export function zoomed(span: Span, aroundUs: number, factor: number, endUs: number): Span | null {
  const fromUs = Math.max(0, aroundUs - (aroundUs - span.fromUs) * factor)
  const toUs = Math.min(endUs, aroundUs + (span.toUs - aroundUs) * factor)
  if (fromUs <= 0 && toUs >= endUs) return null
  return toUs - fromUs < leastUs ? span : { fromUs, toUs }
}

/** A span moved by so much, within the run. */
export function panned(span: Span, byUs: number, endUs: number): Span {
  const by = Math.max(-span.fromUs, Math.min(endUs - span.toUs, byUs))
  return { fromUs: span.fromUs + by, toUs: span.toUs + by }
}
