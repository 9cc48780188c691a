import { always, type CallView, crash, exercise, pause, type Run, type Witness } from 'orrery'
import {
  findWrongPart,
  formatMs,
  formatPercent,
  getLatencyMs,
  groupReads,
  hasConnectionError,
  listHedges,
  listInvalidRequests,
  listPages,
  listReads,
  maxBurst,
  measureHedgeShare,
} from './checks.ts'

const toleranceMs = 5
const leafCount = 3

/** A single read calls each leaf at most once, and calls another only after a connection error. */
const isSingleRead = (calls: readonly CallView[]) =>
  listHedges(calls).length === 0 && new Set(calls.map(({ to }) => to)).size === calls.length

function findPartialPageProblem(run: Run, page: CallView): Witness | undefined {
  const { event, endEvent, outcome, request, result, sentMs } = page
  const { deadlineMs, parts } = run.knobs
  const latencyMs = getLatencyMs(run, page)
  const report = (because: string, requirement?: string) => ({ event, because, requirement })
  if (outcome !== 'ok')
    return report(
      `A page request ended as '${outcome}'. Expected a response.`,
      'tolerates-failed-reads',
    )
  if (latencyMs > deadlineMs + toleranceMs) {
    return report(
      `A page took ${formatMs(latencyMs)}. Expected at most ${deadlineMs} ms.`,
      'responds-on-time',
    )
  }

  const all = Array.from({ length: parts }, (_, part) => part)
  const reads = all.map((part) => groupReads(run).get(request)?.get(part) ?? [])
  const unread = reads.findIndex(([first]) => !first || first.sentMs > sentMs + toleranceMs)
  if (unread >= 0) {
    return report(
      `No leaf was called for part ${unread} within ${toleranceMs} ms. Expected an immediate call to readPart for each part.`,
      'one-read-per-part',
    )
  }
  const repeated = reads.findIndex((calls) => !isSingleRead(calls))
  if (repeated >= 0)
    return report(
      `Part ${repeated} was read again. Expected one read per part.`,
      'one-read-per-part',
    )
  const readCount = groupReads(run).get(request)!.size
  if (readCount > parts) {
    return report(
      `A page read ${readCount} different parts. Expected ${parts}.`,
      'one-read-per-part',
    )
  }

  const hasEnded = (call: CallView) => call.endEvent >= 0 && call.endEvent < endEvent
  const abandoned = reads.findIndex(
    (calls) =>
      calls.length < leafCount && calls.every((call) => hasConnectionError(call) && hasEnded(call)),
  )
  if (abandoned >= 0) {
    return report(
      `The read of part ${abandoned} stopped after a connection error, although another leaf was untried. Expected the failover that readPart provides.`,
      'one-read-per-part',
    )
  }

  const included = new Set(
    Array.isArray(result?.parts) ? result.parts.map((entry: { part?: number }) => entry?.part) : [],
  )
  // A part that arrives just as the deadline expires may be included or omitted.
  const arrived = all.filter((part) =>
    reads[part]!.some(
      (call) =>
        call.outcome === 'ok' &&
        hasEnded(call) &&
        (included.has(part) || call.endMs! < sentMs + deadlineMs - toleranceMs),
    ),
  )
  const wrongPart = findWrongPart(run, page, arrived)
  if (wrongPart) return wrongPart
  const missing = JSON.stringify(all.filter((part) => !arrived.includes(part)))
  if (JSON.stringify(result?.missing) !== missing) {
    return report(`missing was ${JSON.stringify(result?.missing)}. Expected ${missing}.`)
  }

  // A call that the answer abandoned could still have succeeded before the deadline.
  const getSettledMs = (call: CallView) =>
    hasEnded(call) && call.outcome !== 'timeout' && call.outcome !== 'aborted'
      ? call.endMs! - sentMs
      : deadlineMs
  const dueMs = Math.min(deadlineMs, Math.max(...reads.flat().map(getSettledMs)))
  if (Math.abs(latencyMs - dueMs) <= toleranceMs) return undefined
  const pending = reads.filter((calls) => !calls.every(hasEnded)).length
  if (pending > 0) {
    return report(
      `A page was returned before the deadline with ${pending} of ${parts} reads still pending. Expected it to wait until every read had ended or the deadline had passed.`,
      'responds-on-time',
    )
  }
  return report(
    `A page was returned after ${formatMs(latencyMs)}. Expected it after ${formatMs(dueMs)}, at the deadline or when its last read ended.`,
    'responds-on-time',
  )
}

function findInvalidRequestProblem(run: Run, call: CallView): Witness | undefined {
  const { event, outcome, payload, request } = call
  const subject = `The request ${JSON.stringify(payload)}`
  if (outcome !== 'failed') {
    const because = `${subject} ended as '${outcome}'. Expected an error, because it has no valid pageId.`
    return { event, because, requirement: 'validates-request' }
  }
  if (!groupReads(run).has(request)) return undefined
  return {
    event,
    because: `${subject} caused calls to the leaves. Expected none.`,
    requirement: 'validates-request',
  }
}

function measureMissingPercent(run: Run): number {
  const counts = listPages(run).map(({ result }) => result?.parts?.length ?? 0)
  return Math.round(1_000 * (1 - run.mean(counts) / run.knobs.parts)) / 10
}

/** Finds a late call that was not hedged although at least half of the burst was available. */
function findUnusedBudget(run: Run): Witness | undefined {
  const { budgetPercent, hedgeMs } = run.knobs
  const steps = listReads(run).flatMap((calls) => {
    const first = calls[0]!
    const isDenied = calls.length === 1 && getLatencyMs(run, first) > hedgeMs + 1
    return [
      { atMs: first.sentMs, change: budgetPercent / 100, event: first.event },
      ...listHedges(calls).map(({ sentMs, event }) => ({ atMs: sentMs, change: -1, event })),
      ...(isDenied ? [{ atMs: first.sentMs + hedgeMs, change: 0, event: first.event }] : []),
    ]
  })
  // The budget may start empty. At equal times, the hedged requests come first.
  let available = 0
  for (const { change, event } of steps.sort((a, b) => a.atMs - b.atMs || a.change - b.change)) {
    available = Math.min(maxBurst, available + change)
    if (change === 0 && available >= maxBurst / 2) {
      const because = `A late read was not hedged, although the limit allowed ${Math.floor(available)} more hedged requests. Expected a hedged request.`
      return { event, because }
    }
  }
  return undefined
}

const settleMs = 2_000
const maxHedgeShare = 0.18
const normalDelayMs = 100

/** Grades the normal, slow, and recovered phases, except for the start of each. */
function findWrongDelay(run: Run): Witness | undefined {
  const backup = run.requests().find(({ method }) => method === 'startBackup')!
  const { durationMs, slowdown } = backup.payload
  const phases = [
    { name: 'Before', factor: 1 },
    { name: 'During', factor: slowdown },
    { name: 'After', factor: 1 },
  ]
  for (const [index, { name, factor }] of phases.entries()) {
    const reads = listReads(run).filter(
      ([first]) =>
        first!.sentMs >= index * durationMs + settleMs &&
        first!.sentMs < (index + 1) * durationMs - 1,
    )
    const share = measureHedgeShare(reads)
    if (share > maxHedgeShare) {
      const because = `${name} the slowdown, hedging added ${formatPercent(share)} more calls. Expected at most ${formatPercent(maxHedgeShare)}.`
      return { event: reads[0]![0]!.event, because, requirement: 'hedge-budget' }
    }
    for (const [first, second] of reads) {
      const waitedMs = second ? second.sentMs - first!.sentMs : getLatencyMs(run, first!)
      if (waitedMs <= factor * normalDelayMs + 1) continue
      const because = `${name} the slowdown, a call was pending for ${formatMs(waitedMs)} without a hedged request. Expected one within ${factor * normalDelayMs} ms.`
      return { event: first!.event, because }
    }
  }
  return undefined
}

function findPoorDelay(run: Run): Witness | undefined {
  const share = measureHedgeShare(listReads(run))
  if (share > 0.08) {
    const because = `Hedging added ${formatPercent(share)} more calls, because ordinary calls outlast the delay. Expected at most 8%.`
    return { event: listPages(run)[0]!.lastEvent, because, requirement: 'few-extra-calls' }
  }
  const page = listPages(run).find(({ waitedMs }) => waitedMs > 300)
  if (page === undefined) return undefined
  const because = `A page took ${formatMs(page.waitedMs)}, because the copy of a straggler was sent late or not at all. Expected at most 300 ms.`
  return { event: page.lastEvent, because }
}

const hedgingIsOff = 'This scenario disables hedging.'

export default [
  exercise({
    id: 'choose-the-delay',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Choose the hedge delay',
    task: 'These leaves are slower than those in the lesson, and the service hedges half of its calls. Choose a better delay in `lib/hedge-delay.ts`.',
    checklist: [
      { id: 'few-extra-calls', text: 'Hedging adds at most 8% more calls.' },
      { text: 'No page takes more than 300 ms.' },
    ],
    hint: 'A delay at the P50 latency is exceeded by half of the calls.',
    success:
      'Only about 5% of the calls outlast the P95 latency, and they include every straggler.',
    question: 'Why does a delay at the P99.9 latency hardly help?',
    answer:
      'One call in 100 is a straggler, so the P99.9 latency is itself the latency of a straggler. Most stragglers finish before the copy is sent, and the page has already waited more than a second for the others.',
    scenario: 'hundred',
    variant: 'no-budget',
    knobs: { pages: 10 },
    editable: ['lib/hedge-delay.ts'],
    suspends: ['hedge-budget', 'hedged-all-pages-thirty'],
    check: always('The delay removes stragglers with few extra calls', findPoorDelay, {
      id: 'delay-fits-latency',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'ask-sooner',
    alias: 'hedge-budget',
    level: 'rebuild',
    section: 'limit-hedging-with-a-budget',
    title: 'Limit hedging with a budget',
    task: 'When all leaves slow down, the page service hedges most reads. Implement the two functions in `lib/hedge-budget.ts` to limit the extra calls.',
    checklist: [
      {
        text: `In any period, the number of hedged requests is at most ${maxBurst} plus \`budgetPercent\` percent of the reads that start in that period.`,
        checks: ['hedge-budget'],
      },
      {
        text: `A hedged request is allowed whenever that limit leaves room for at least ${maxBurst / 2} more.`,
      },
    ],
    constraints: [
      '`budgetPercent` is a parameter. The budget may start empty, and the limit starts over when the service restarts.',
      'Grading uses other budgets, fan-outs, and hedge delays, and runs of up to 100 s.',
    ],
    success: 'This is a hedge budget. A slowdown can no longer multiply the load on the leaves.',
    question:
      'Why is it not enough to compare the total number of hedged requests with the total number of reads?',
    hint: 'Let each read earn a fraction of a hedged request. Then consider how much has been earned after a long period in which few reads were late.',
    answer:
      'Totals let unused budget accumulate. After an hour in which 4% of the reads were hedged under a 10% budget, the remaining 6% of that hour can be spent in one burst. The service spends it when the leaves slow down, which is when extra load does the most harm. A cap on the saved budget keeps the extra load near 10% over short periods too.',
    scenario: 'slowdown',
    variant: 'no-budget',
    editable: ['lib/hedge-budget.ts'],
    // A budget that starts empty cannot hedge every straggler of the first pages.
    suspends: ['hedged-all-pages-thirty', 'without-hedging-1-0'],
    skip: { scenarios: { unhedged: hedgingIsOff, ten: hedgingIsOff } },
    trials: [
      { knobs: { budgetPercent: 5, hedgeMs: 10 }, seeds: 1 },
      { knobs: { budgetPercent: 40, parts: 25, pages: 45 }, seeds: 1 },
      // Long runs with few reads expose a budget that grows, resets, or expires with time.
      { knobs: { budgetPercent: 5, hedgeMs: 10, parts: 1, pages: 1_000 }, seeds: 1 },
      { knobs: { parts: 1, pages: 600 }, seeds: 1 },
      {
        faults: [pause('leaf').from(600).until(1_000), pause('leaf').from(5_000).until(5_400)],
        seeds: 1,
      },
    ],
    check: always('Late reads are hedged while the budget has room', findUnusedBudget, {
      role: 'performance',
    }),
  }),

  exercise({
    id: 'good-enough',
    alias: 'partial-page',
    level: 'extension',
    section: 'trade-offs',
    title: 'Return a partial page at a deadline',
    task: 'Without hedging, a page waits for its slowest read and fails if any read fails. Make `open` return a partial page instead.',
    checklist: [
      {
        id: 'responds-on-time',
        text: 'It responds as soon as every read has succeeded or failed, or when the `deadlineMs` parameter has elapsed, whichever comes first.',
      },
      {
        text: "It returns `{ parts, missing }`. `parts` contains the leaves' responses that have arrived, ordered by part number. `missing` contains the other part numbers in ascending order.",
      },
      {
        id: 'tolerates-failed-reads',
        text: 'It responds successfully if reads fail, even if every part is missing.',
      },
    ],
    constraints: [
      {
        id: 'one-read-per-part',
        text: 'It starts one read for each part immediately, with `readPart`, and does not retry a failed read.',
      },
      {
        id: 'validates-request',
        text: 'If `pageId` is not a string, it rejects the request without starting any reads.',
      },
      `Grading uses other deadlines and fan-outs, and it pauses and crashes the leaves. The tolerance is ${toleranceMs} ms.`,
    ],
    success: 'The deadline now bounds the latency of every page, without any extra calls.',
    question: 'When is a partial result a better choice than hedging?',
    hint: '`Promise.all` rejects on the first failure, and a race against it discards the parts that have already arrived. Keep the result of each read separately.',
    answer:
      'A partial result needs no extra calls, and it bounds the latency even if all replicas are slow. However, with 100 reads and 1% stragglers, about 63% of the pages lack at least one part. That is acceptable for search results or recommendations, which are useful when incomplete. It is not acceptable for an invoice or an account balance, where a missing part makes the result wrong.',
    scenario: 'hundred',
    variant: 'naive',
    knobs: { parts: 30, pages: 20 },
    editable: ['page.ts'],
    suspends: [
      'pages-are-complete',
      'without-hedging-1-0',
      'page-takes-long-slowest',
      'hedged-all-pages-thirty',
    ],
    skip: {
      scenarios: {
        unhedged: 'Without hedging, it equals the main scenario.',
        ten: 'Without hedging, it equals the main scenario.',
      },
    },
    trials: [
      { knobs: { deadlineMs: 60, parts: 12, slowPercent: 5 }, seeds: 1 },
      { knobs: { deadlineMs: 400 }, faults: [pause('leaf#2').from(300).until(1_000)], seeds: 1 },
      {
        faults: [
          crash('leaf').at(410, { restartAfterMs: 300 }),
          crash('leaf').at(1_260, { restartAfterMs: 300 }),
        ],
        seeds: 3,
      },
      { faults: [crash('leaf#2').at(410, { restartAfterMs: 600 })], seeds: 1 },
      { knobs: { deadlineMs: 500, parts: 200, pages: 10 }, seeds: 1 },
      { knobs: { deadlineMs: 50, parts: 1, slowPercent: 10, invalidRequests: 2 }, seeds: 1 },
      { faults: [pause('leaf').from(300).until(1_000)], seeds: 1 },
    ],
    targets: [
      {
        title: 'Maximum page latency',
        unit: 'ms',
        atMost: 150 + toleranceMs,
        measure: (run) =>
          Math.round(Math.max(...listPages(run).map((page) => getLatencyMs(run, page)))),
      },
      { title: 'Missing parts', unit: '%', atMost: 3, measure: measureMissingPercent },
    ],
    check: always(
      'Each page is returned on time with the parts that have arrived',
      (run) => [
        ...listPages(run).flatMap((page) => findPartialPageProblem(run, page) ?? []),
        ...listInvalidRequests(run).flatMap((call) => findInvalidRequestProblem(run, call) ?? []),
      ],
      { role: 'performance' },
    ),
  }),

  exercise({
    id: 'adaptive-delay',
    level: 'extension',
    section: 'limit-hedging-with-a-budget',
    title: 'Adapt the hedge delay to the current latency',
    task: 'A fixed hedge delay is too short while the leaves are slow. Make `lib/hedge-delay.ts` derive the delay from the latencies that it receives in `recordLatency`.',
    checklist: [
      {
        id: 'hedge-budget',
        text: `Before, during, and after a slowdown by an unknown factor, hedged requests add at most ${100 * maxHedgeShare}% more calls.`,
      },
      {
        text: `A call that is still pending is hedged within ${normalDelayMs} ms, or within that time multiplied by the factor during the slowdown.`,
      },
    ],
    constraints: [
      `Both requirements apply from ${settleMs / 1_000} s after the start of each of the three phases.`,
      'The service makes 100 reads per second, and the budget is raised so that it does not interfere.',
      'Grading uses factors from 2 to 12, a longer run, and up to 1% stragglers.',
    ],
    success: 'The delay now follows the leaves, so only calls that are unusually slow are hedged.',
    question: 'Why must the samples include the calls that lose to a hedged request?',
    hint: 'A delay at P95 hedges about 5% of the calls at any speed. Consider which samples the percentile should cover, so that it follows both the slowdown and the recovery.',
    answer:
      'The calls that lose are mostly the slow ones. Without them, the samples omit the tail, so the estimated percentile is too low. A lower delay then causes more hedged requests, which remove more slow samples. The budget is still necessary, because the estimate needs time to follow a sudden slowdown.',
    scenario: 'slowdown',
    knobs: { pages: 105, budgetPercent: 100, minSlowdown: 2, maxSlowdown: 12 },
    editable: ['lib/hedge-delay.ts'],
    skip: {
      scenarios: {
        hundred: 'The task is about the slowdown scenario.',
        unhedged: hedgingIsOff,
        ten: hedgingIsOff,
      },
    },
    trials: [
      { knobs: { pages: 210 }, seeds: 2 },
      { knobs: { slowPercent: 0 }, seeds: 1 },
      { knobs: { maxSlowdown: 2 }, seeds: 1 },
      { knobs: { minSlowdown: 12 }, seeds: 1 },
    ],
    suspends: ['without-hedging-1-0'],
    check: always('The hedge delay follows the latency of the leaves', findWrongDelay, {
      role: 'performance',
    }),
  }),
]
