import type { CallView, Span, SpansData, SpanTrace, ViewRun, ViewSpec } from 'orrery'
import { groupReads, listHedges, listPages } from './checks.ts'

const slowMs = 1_000
const targetMs = 200
/** The slowest page fits into this time, so all variants can share one scale. */
const fullScaleMs = 1_600
/** A long run has too many calls to keep, so only these pages and those of failures are drawn. */
const maxPages = 60

const formatMs = (ms: number) => `${Math.round(ms).toLocaleString('en-US')} ms`
const formatCount = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`
const getEnd = ({ endEvent }: CallView) => (endEvent < 0 ? undefined : endEvent)
const listPageReads = (run: ViewRun, { request }: CallView) => [
  ...(groupReads(run).get(request) ?? []),
]
const findWinner = (calls: CallView[]) =>
  calls.filter(({ failed }) => !failed).sort((a, b) => a.endEvent - b.endEvent)[0]

function describeRead(part: number, calls: CallView[]): Span[] {
  const hedges = listHedges(calls)
  const winner = findWinner(calls)
  return calls.map((call) => {
    const leaf = call.to.replace('#', ' ')
    const role = hedges.includes(call) ? 'hedge' : 'call'
    const label = `Part ${part} is pending`
    const span = { event: call.event, endEvent: getEnd(call), lane: part + 1, role, label } as const
    if (call.failed && call.endEvent < (winner?.endEvent ?? Infinity))
      return { ...span, outcome: 'failed', result: `${call.outcome} on ${leaf}` }
    if (call !== winner) return { ...span, abandonEvent: winner?.endEvent }
    if (call.waitedMs >= slowMs)
      return { ...span, outcome: 'late', result: `Part ${part} took ${formatMs(call.waitedMs)}` }
    if (role === 'call') return span
    return { ...span, result: `Part ${part}: the copy on ${leaf} responded first` }
  })
}

function describePage(run: ViewRun, page: CallView, index: number, isCloseUp: boolean): SpanTrace {
  const reads = listPageReads(run, page).filter(([part]) => Number.isInteger(part) && part >= 0)
  const endEvent = getEnd(page)
  const { deadlineMs } = run.knobs
  const arrivals = reads.flatMap(([, calls]) => findWinner(calls) ?? [])
  const stragglers = arrivals.filter(({ waitedMs }) => waitedMs >= slowMs).length
  const hedges = reads.flatMap(([, calls]) => listHedges(calls).map((call) => [calls[0]!, call]))
  const delayMs = Math.min(...hedges.map(([first, hedge]) => hedge!.sentMs - first!.sentMs))
  const missing = page.result?.missing?.length

  function describeOutcome(): string {
    if (page.failed) return 'The page failed.'
    if (missing > 0) return `The page was returned without ${formatCount(missing, 'part')}.`
    if (stragglers > 0) {
      const others = arrivals.length - stragglers
      return `${others} parts arrived early, but the page waited for ${formatCount(stragglers, 'slow call')}.`
    }
    if (hedges.length === 0) return 'The page was complete when its last part arrived.'
    return `The page is complete, at a cost of ${formatCount(hedges.length, 'extra call')}.`
  }

  const isFailure = page.failed || page.waitedMs >= slowMs
  const showsDelay = isCloseUp && Number.isFinite(delayMs) && delayMs > 0
  const closeUpMs = missing === undefined ? 130 : 1.2 * deadlineMs
  const deadline = { afterMs: deadlineMs, text: `deadline set to ${deadlineMs} ms` }
  const hedgeDelay = { afterMs: delayMs, text: `hedge after ${formatMs(delayMs)}` }
  return {
    event: page.event,
    endEvent,
    title: `Page ${index + 1}`,
    scaleMs: isCloseUp ? closeUpMs : fullScaleMs,
    limit: missing !== undefined ? deadline : showsDelay ? hedgeDelay : undefined,
    isFeatured: isFailure,
    spans: [
      { event: page.event, endEvent, lane: 0, role: 'client' },
      ...reads.flatMap(([part, calls]) => describeRead(part, calls)),
    ],
    parts: [],
    statuses: [
      { event: page.event, text: `The visitor waits for ${formatCount(reads.length, 'part')}.` },
      ...(endEvent === undefined ? [] : [{ event: endEvent, text: describeOutcome(), isFailure }]),
    ],
  }
}

function describeOnePage(run: ViewRun, isCloseUp: boolean): SpansData {
  const isNearFailure = ({ event, lastEvent }: CallView) =>
    run.failures.some((failure) => event <= failure.event && failure.event <= lastEvent)
  return {
    layout: 'fan-out',
    lanes: Array.from(
      {
        length:
          Math.max(
            0,
            ...listPages(run).flatMap((page) =>
              listPageReads(run, page).map(([part]) => part + 1 || 0),
            ),
          ) + 1,
      },
      (_, lane) => ({
        name: lane === 0 ? 'Page' : `Part ${lane - 1}`,
      }),
    ),
    traces: listPages(run).flatMap((page, index) =>
      index < maxPages || isNearFailure(page) ? describePage(run, page, index, isCloseUp) : [],
    ),
  }
}

function describeAllPages(run: ViewRun): SpansData {
  const pages = listPages(run)
    .filter(({ endEvent }) => endEvent >= 0)
    .sort((a, b) => a.endEvent - b.endEvent)
  const hedgeCounts = pages.map(
    (page) => listPageReads(run, page).flatMap(([, calls]) => listHedges(calls)).length,
  )
  const maxHedges = Math.max(20, ...hedgeCounts)
  let slowCount = 0
  let hedgeCount = 0
  let readCount = 0
  const latencies = pages.map(({ endEvent, sentMs, waitedMs, failed }, index) => {
    const isFailure = failed || waitedMs >= slowMs
    slowCount += Number(isFailure)
    const summary = `${slowCount} of ${index + 1}`
    return { event: endEvent, atMs: sentMs, value: waitedMs, summary, isFailure }
  })
  const hedges = pages.map(({ endEvent, sentMs }, index) => {
    const value = hedgeCounts[index]!
    hedgeCount += value
    readCount += listPageReads(run, pages[index]!).length
    const percent = (100 * hedgeCount) / Math.max(1, readCount)
    return { event: endEvent, atMs: sentMs, value, summary: `+${percent.toFixed(1)}%` }
  })
  return {
    lanes: [],
    traces: [],
    period: { fromMs: 0, toMs: 100 * run.knobs.pages + 1_550 },
    series: [
      {
        name: 'Slow pages',
        detail: '1 s or more',
        max: fullScaleMs,
        weight: 2.2,
        maxText: 'Latency of each page, up to 1.6 s',
        limit: { value: targetMs, text: `${targetMs} ms target` },
        samples: latencies,
      },
      {
        name: 'Extra calls',
        max: maxHedges,
        maxText: `Hedged requests of each page, up to ${maxHedges}`,
        isSecondary: true,
        samples: hedges,
      },
    ],
  }
}

const controls = {
  kind: 'spans',
  knob: 'hedgeMs',
  knobLabel: 'Hedge delay',
  variants: {
    naive: 'No hedging',
    'no-budget': 'Unlimited hedging',
    pattern: 'Hedging with a budget',
  },
} as const

const captionFirstPage = (text: string) => (run: ViewRun) => [
  { event: listPages(run)[0]!.event, text },
]
const captionEnd = (text: string) => (run: ViewRun) => [
  { event: Math.max(...listPages(run).map(({ endEvent }) => endEvent)), text },
]

const slowestCall = () => [
  { event: 0, text: 'A page needs every part, so its slowest call sets its latency.' },
]

export default [
  {
    ...controls,
    title: 'One page',
    data: (run) => describeOnePage(run, false),
    captions: {
      'hundred/naive': slowestCall,
      'hundred/pattern': captionFirstPage('With hedging, the page does not wait for a straggler.'),
    },
  },
  {
    ...controls,
    title: 'Close-up',
    data: (run) => describeOnePage(run, true),
    captions: {
      'hundred/naive': slowestCall,
      'hundred/pattern': captionFirstPage(
        'After 40 ms, each pending call is also sent to a second leaf.',
      ),
    },
  },
  {
    ...controls,
    title: 'All pages',
    data: describeAllPages,
    captions: {
      'hundred/naive': captionEnd('Only 1% of the calls are slow, but most pages include one.'),
      'hundred/pattern': captionEnd('A few extra calls per page remove all of the slow pages.'),
      'slowdown/no-budget': captionEnd('While all leaves are slow, most reads are sent again.'),
      'slowdown/pattern': captionEnd(
        'The budget limits the extra calls, but some stragglers are no longer hedged.',
      ),
    },
  },
] satisfies ViewSpec[]
