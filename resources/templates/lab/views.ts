/**
 * Declares the figure. The reference is docs/author/figures.md, which lists the other kinds.
 *
 * A figure draws what happened and never recomputes the algorithm, so it also shows a learner's
 * bug. Each record has the number of the trace event at which it appears.
 */
import type { CopiesData, ViewRun, ViewSpec } from 'orrery'

const formatKey = (productId: unknown) => String(productId).slice(-4)
const formatPrice = (quote?: { priceCents?: number }) =>
  quote?.priceCents === undefined ? undefined : `$${(quote.priceCents / 100).toFixed(2)}`

function describeCache(run: ViewRun): CopiesData {
  // Prefer calls as the source of records, because they exist however the code is written.
  const reads = run.visits('shop').map(({ call, event, endEvent }) => ({
    event,
    key: formatKey(call.payload.productId),
    // Only a hit is answered without a wait.
    isHit: !call.failed && endEvent !== undefined && run.timeOf(endEvent) === run.timeOf(event),
    endEvent: call.lastEvent,
    value: formatPrice(call.result),
    latencyMs: call.latencyMs,
    isFailure: call.failed,
  }))
  // The trace cannot show the shop's memory, so the shop records each entry in `state`.
  const copies = run
    .events('state')
    .filter(({ name }) => name === 'lastStored')
    .map(({ event, payload }) => ({
      event,
      key: formatKey(payload.productId),
      value: formatPrice(payload.quote),
      // A service's `Date.now()` counts from this date at the start of the run.
      expiresMs: payload.requestedAtMs - Date.UTC(2026, 0, 1) + payload.ttlMs,
      // An edit can ignore the parameter, so the figure draws the value that the code used.
      ttlMs: payload.ttlMs,
    }))
  const isRecorded = copies.length > 0
  const hasCache = isRecorded || reads.some(({ isHit }) => isHit)
  return {
    client: 'shop',
    source: { name: 'pricing', capacity: `${Math.round(1_000 / run.knobs.quoteMs)} calls/s` },
    cache: hasCache ? { name: 'shop', title: 'cache in the shop' } : undefined,
    keys: [...new Set(reads.map(({ key }) => key))].sort(),
    reads: reads.map(({ isHit, ...read }) => ({
      ...read,
      result: hasCache ? (isHit ? 'hit' : 'miss') : undefined,
    })),
    copies: isRecorded ? copies : undefined,
    queries: run
      .visits('pricing')
      .map(({ event, servedMs, endEvent }) => ({ event, servedMs, finishedEvent: endEvent })),
    // A fixed period and scale keep the variants comparable.
    period: { fromMs: 0, toMs: 3_500 },
    latencyScaleMs: 1_000,
    // Edited code can record less. Say what is missing instead of guessing it.
    omissions:
      hasCache && !isRecorded
        ? ['This code does not set state.lastStored, so no entries are drawn.']
        : [],
  }
}

export default [
  {
    kind: 'copies',
    // The lesson's links select the figure by this title.
    title: 'Cache entries',
    variants: { naive: 'No cache', pattern: 'Cache' },
    knob: 'ttlMs',
    data: describeCache,
    // A caption appears from its event on, and only for the unchanged run that its key names. It
    // must not reveal the answer to a prediction early.
    captions: {
      'steady-traffic/naive': (run) => [
        {
          event: run.eventAt(300),
          text: 'Every request becomes a call, so the queue keeps growing.',
        },
      ],
      'steady-traffic/pattern': (run) => [
        { event: run.eventAt(300), text: 'Only the misses reach the pricing service.' },
      ],
    },
  },
] satisfies ViewSpec[]
