import type { SpansData, SpanTrace } from '../../../../app/sdk/orrery.d.ts'
import type { FigureRun, Frame, Period } from '../../frame.ts'

/** Returns the request that the event in focus belongs to or, for a fault, the latest one. */
export function chooseTrace(
  { traces }: SpansData,
  run: FigureRun,
  focusEvent: number,
): SpanTrace | undefined {
  const fallback = traces.find(({ isFeatured }) => isFeatured) ?? traces[0]
  if (focusEvent < 1 || focusEvent >= run.reader.count) return fallback
  const request = run.getRequest(focusEvent)
  const isOwner = ({ spans }: SpanTrace) =>
    spans.some(
      ({ event, endEvent, role }) =>
        role !== 'context' &&
        (endEvent === focusEvent || (request > 0 && run.getRequest(event) === request)),
    )
  return traces.find(isOwner) ?? traces.findLast(({ event }) => event <= focusEvent) ?? fallback
}

/** Returns a period that includes the end of the request and of all its work. */
export function getTracePeriod(trace: SpanTrace, run: FigureRun): Period {
  const fromMs = run.getMs(trace.event)
  const lastMs = [trace, ...trace.spans.filter(({ role }) => role !== 'context')].reduce(
    (max, { endEvent }) => Math.max(max, Math.min(run.endMs, run.getMs(endEvent))),
    fromMs,
  )
  return { fromMs, toMs: fromMs + Math.max(trace.scaleMs, 1.03 * (lastMs - fromMs)) }
}

/** Returns how long the client has waited so far. */
export const getWaitedMs = ({ event, endEvent }: SpanTrace, { run, nowMs }: Frame): number =>
  Math.max(0, Math.round(Math.min(nowMs, run.getMs(endEvent)) - run.getMs(event)))

/** Returns the items, in order of priority, whose ranges do not overlap that of an earlier one. */
export function dropOverlapping<Item extends { from: number; to: number }>(
  items: readonly Item[],
): Item[] {
  const kept: Item[] = []
  for (const item of items)
    if (kept.every(({ from, to }) => item.to <= from || item.from >= to)) kept.push(item)
  return kept
}
