import {
  always,
  type CallView,
  compare,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  open: { isValid: ({ body }) => typeof body.pageId === 'string' },
  startBackup: {
    isValid: ({ body }) =>
      [body.durationMs, body.slowdown].every((value) => Number.isFinite(value) && value > 0),
  },
}

const slowMs = 1_000
export const maxBurst = 20
const listOpenRequests = (run: Run) => run.requests().filter(({ method }) => method === 'open')
const hasPageId = ({ payload }: CallView) => typeof payload?.pageId === 'string'
export const listPages = (run: Run) => listOpenRequests(run).filter(hasPageId)
export const listInvalidRequests = (run: Run) =>
  listOpenRequests(run).filter((request) => !hasPageId(request))
export const getLatencyMs = (run: Run, call: CallView) => call.latencyMs ?? run.endMs - call.sentMs
export const formatMs = (value: number) => `${value.toFixed(0)} ms`
export const formatPercent = (share: number) => `${(100 * share).toFixed(1)}%`
const listLatencies = (run: Run) => listPages(run).map((page) => getLatencyMs(run, page))
const countSlowPages = (run: Run) => listLatencies(run).filter((ms) => ms >= slowMs).length

const readsByRun = new WeakMap<Run, Map<number, Map<number, CallView[]>>>()

/** Returns the calls to the leaves by page request and part. Each list is one read. */
export function groupReads(run: Run) {
  const cached = readsByRun.get(run)
  if (cached) return cached
  const pages = new Map<number, Map<number, CallView[]>>()
  for (const call of run.calls('leaf', 'read')) {
    const parts = pages.get(call.request) ?? new Map<number, CallView[]>()
    const part = call.payload?.part
    pages.set(call.request, parts.set(part, [...(parts.get(part) ?? []), call]))
  }
  readsByRun.set(run, pages)
  return pages
}

export const listReads = (run: Run) =>
  [...groupReads(run).values()].flatMap((parts) => [...parts.values()])

export const hasConnectionError = ({ outcome }: CallView) =>
  outcome === 'refused' || outcome === 'lost'

/** Returns the hedged requests of a read: its further calls, except for failovers. */
export function listHedges(calls: readonly CallView[]): CallView[] {
  if (calls.length <= 1) return []
  const broken = calls.filter(hasConnectionError)
  return calls.slice(1).filter((call) => {
    const index = broken.findIndex(({ endMs }) => endMs === call.sentMs)
    if (index >= 0) broken.splice(index, 1)
    return index < 0
  })
}

/** Returns the hedged requests as a share of the reads. */
export const measureHedgeShare = (reads: readonly CallView[][]) =>
  reads.flatMap(listHedges).length / Math.max(1, reads.length)

/** Finds a period with more hedged requests than the burst plus the budget for its reads. */
function findBudgetViolation(run: Run): Witness | undefined {
  const share = run.knobs.budgetPercent / 100
  // If the network duplicates a page request, each execution starts its own reads.
  const executions = new Map<number, number>()
  for (const { instance, request } of [...run.events('reply'), ...run.events('fail')]) {
    if (instance === 'page') executions.set(request, (executions.get(request) ?? 0) + 1)
  }
  const steps = [
    ...listReads(run).flatMap((calls) => {
      const count = executions.get(calls[0]!.request) ?? 1
      return [
        ...calls.slice(0, count).map(({ event, sentMs: atMs }) => ({ event, atMs, kind: 'read' })),
        ...listHedges(calls.slice(count - 1)).map(({ event, sentMs: atMs }) => ({
          event,
          atMs,
          kind: 'hedge',
        })),
      ]
    }),
    ...run.events('crash').filter(({ instance }) => instance === 'page'),
  ].sort((a, b) => a.event - b.event)
  let reads = 0
  let hedges = 0
  for (const { event, kind } of steps) {
    if (kind === 'read') reads += 1
    if (kind === 'hedge') hedges += 1
    // A restarted service has a new budget.
    if (kind === 'crash' || hedges <= share * reads) [reads, hedges] = [0, 0]
    const allowed = Math.floor(maxBurst + share * reads + 1e-6)
    if (hedges > allowed) {
      const sent = steps
        .filter((step) => step.kind === 'hedge' && step.event <= event)
        .slice(-hedges)
      const because = `The page service sent ${hedges} hedged requests in a period with ${reads} reads. Expected at most ${allowed}.`
      return {
        event,
        because,
        ...evidence.count(`Hedged requests for ${reads} reads`, sent, { atMost: allowed }),
      }
    }
  }
  return undefined
}

/** Finds a part of a response that is wrong or that no leaf had returned. */
export function findWrongPart(run: Run, page: CallView, expected: number[]): Witness | undefined {
  const { event, replyEvent, payload, request, result } = page
  const parts = Array.isArray(result?.parts) ? result.parts : []
  if (parts.length !== expected.length) {
    return {
      event,
      because: `A page had ${parts.length} parts. Expected ${expected.length}.`,
    }
  }
  for (const [index, part] of expected.entries()) {
    const text = `Part ${part} of ${payload.pageId}`
    if (parts[index]?.text !== text || parts[index].part !== part) {
      const because = `Entry ${index} of parts was ${JSON.stringify(parts[index])}. Expected ${JSON.stringify({ part, text })}.`
      return { event, because }
    }
    const calls = groupReads(run).get(request)?.get(part) ?? []
    if (!calls.some((call) => call.outcome === 'ok' && call.endEvent < replyEvent)) {
      const because = `A page contained part ${part} before any leaf had returned it. Expected a leaf's response.`
      return { event, because }
    }
  }
  return undefined
}

const hasNoHedges = (run: Run) => measureHedgeShare(listReads(run)) === 0

/** The latency and cost bounds assume the default delay, budget, and share of stragglers. */
const hasDefaultTuning = ({ knobs }: Run) =>
  knobs.hedgeMs === 40 && knobs.budgetPercent >= 10 && knobs.slowPercent <= 1

export default [
  always(
    'Every successful page contains all of its parts, in order, as the leaves returned them',
    (run) => {
      const all = Array.from({ length: run.knobs.parts }, (_, part) => part)
      const served = listPages(run).filter(({ outcome }) => outcome === 'ok')
      return served.flatMap((page) => findWrongPart(run, page, all) ?? [])
    },
    { id: 'pages-are-complete', role: 'invariant' },
  ),

  always('Hedged requests stay within the budget in every period', findBudgetViolation, {
    id: 'hedge-budget',
    role: 'invariant',
  }),

  always(
    'A connection error fails a page only if the read has failed on every leaf',
    (run) => {
      const hasFailed = ({ outcome }: CallView) => outcome !== 'ok' && outcome !== 'pending'
      const isExhausted = (calls: CallView[]) =>
        calls.some(({ outcome }) => outcome === 'timeout' || outcome === 'failed') ||
        new Set(calls.filter(hasFailed).map(({ to }) => to)).size === 3
      return listPages(run)
        .filter(({ outcome }) => outcome === 'failed')
        .filter(
          ({ request }) => ![...(groupReads(run).get(request)?.values() ?? [])].some(isExhausted),
        )
        .map(({ event, error }) => ({
          event,
          because: `A page failed with '${error}', although each read had another leaf to use. Expected a failover.`,
        }))
    },
    { id: 'reads-fail-over', role: 'invariant' },
  ),

  always(
    'No page request fails',
    (run) => {
      const failed = listPages(run).filter(({ outcome }) => outcome !== 'ok')
      const because = `${failed.length} of ${listPages(run).length} page requests failed or did not finish. Expected 0.`
      return (
        failed[0] && {
          event: failed[0].event,
          because,
          ...evidence.count('Failed page requests', failed, { atMost: 0 }),
        }
      )
    },
    { id: 'no-failed-requests', role: 'performance' },
  ),

  always(
    'At most 5% of the pages, rounded up, take more than 200 ms',
    (run) => {
      const late = listPages(run).filter((page) => getLatencyMs(run, page) > 200)
      const allowed = Math.ceil(listPages(run).length / 20)
      if (late.length <= allowed) return undefined
      const because = `${late.length} of ${listPages(run).length} pages took more than 200 ms. Expected at most ${allowed}.`
      // At the last late response, the latency chart shows every page that the message counts.
      const event = Math.max(...late.map((page) => Math.max(page.event, page.endEvent)))
      return {
        event,
        because,
        ...evidence.count('Pages that took more than 200 ms', late, { atMost: allowed }),
      }
    },
    {
      id: 'hedged-all-pages-thirty',
      role: 'performance',
      scenarios: ['hundred'],
      when: hasDefaultTuning,
    },
  ),

  always(
    'Hedging adds at most 6% more calls',
    (run) => {
      const share = measureHedgeShare(listReads(run))
      if (share <= 0.06) return undefined
      return { because: `Hedging added ${formatPercent(share)} more calls. Expected at most 6%.` }
    },
    {
      id: 'hedging-costs-6-more',
      role: 'performance',
      scenarios: ['hundred'],
      // In a smaller sample, the share varies too much.
      when: (run) => hasDefaultTuning(run) && run.knobs.parts * run.knobs.pages >= 2_000,
    },
  ),

  always(
    'Without hedging, the share of slow pages is 1 − (1 − p)ⁿ, within sampling error',
    (run) => {
      const count = listPages(run).length
      const share = 1 - (1 - run.knobs.slowPercent / 100) ** run.knobs.parts
      const margin = 4.5 * Math.sqrt(count * share * (1 - share)) + 1
      const slow = countSlowPages(run)
      if (Math.abs(slow - count * share) <= margin) return undefined
      const because = `${slow} of ${count} pages took at least 1 s. Expected ${(count * share).toFixed(0)} ± ${margin.toFixed(0)}.`
      return { because }
    },
    { id: 'without-hedging-1-0', role: 'demonstration', when: hasNoHedges },
  ),

  always(
    'A page takes as long as its slowest read',
    (run) =>
      listPages(run).flatMap((page) => {
        if (page.outcome !== 'ok') return []
        const reads = [...(groupReads(run).get(page.request)?.values() ?? [])]
        const getEndMs = (calls: CallView[]) =>
          Math.min(...calls.filter(({ outcome }) => outcome === 'ok').map(({ endMs }) => endMs!))
        const slowestMs = Math.max(page.sentMs, ...reads.map(getEndMs)) - page.sentMs
        if (Math.abs(page.latencyMs! - slowestMs) <= 1) return []
        const because = `A page took ${formatMs(page.latencyMs!)}. Expected ${formatMs(slowestMs)}, the latency of its slowest read.`
        return { event: page.event, because }
      }),
    { id: 'page-takes-long-slowest', role: 'demonstration' },
  ),

  sometimes(
    'More than half of the pages take at least 1 s',
    (run) => {
      const [slow, count] = [countSlowPages(run), listPages(run).length]
      return slow > count / 2
        ? { because: `${slow} of ${count} pages took at least 1 s.` }
        : undefined
    },
    {
      id: 'half-pages-slow-though',
      role: 'demonstration',
      scenarios: ['hundred', 'unhedged'],
      when: hasNoHedges,
      never: 'At most half of the pages took at least 1 s',
    },
  ),

  sometimes(
    'A single straggler makes a page slow',
    (run) => {
      const page = listPages(run).find(({ request }) => {
        const calls = [...(groupReads(run).get(request)?.values() ?? [])].flat()
        return calls.filter((call) => getLatencyMs(run, call) >= slowMs).length === 1
      })
      return (
        page && {
          event: page.endEvent,
          because: `The page took ${formatMs(getLatencyMs(run, page))}.`,
        }
      )
    },
    {
      id: 'page-slow-because-call',
      role: 'demonstration',
      scenarios: ['hundred', 'unhedged'],
      when: hasNoHedges,
      never: 'No page was slow because of a single straggler',
    },
  ),

  sometimes(
    'A hedged request finishes before a straggler',
    (run) => {
      for (const [first, second] of listReads(run)) {
        if (second?.outcome !== 'ok' || getLatencyMs(run, first!) < slowMs) continue
        const readMs = second.endMs! - first!.sentMs
        if (readMs >= slowMs) continue
        const because = `The first call took ${formatMs(getLatencyMs(run, first!))}, but the read finished after ${formatMs(readMs)}.`
        return { event: second.endEvent, because }
      }
      return undefined
    },
    {
      id: 'second-request-overtakes-first',
      role: 'demonstration',
      scenarios: ['hundred'],
      when: (run) => !hasNoHedges(run),
      never: 'No hedged request finished before a straggler',
    },
  ),

  compare('Hedging at least halves the P99 page latency', {
    id: 'hedging-cuts-p99',
    runs: {
      unhedged: { variant: 'naive', knobs: { pages: 100 } },
      hedged: { knobs: { pages: 100 } },
    },
    measure: (run) => run.percentile(listLatencies(run), 0.99),
    unit: 'ms P99 page latency',
    holds: ({ unhedged, hedged }) => 2 * hedged <= unhedged,
  }),

  compare('During a slowdown, the budget prevents most hedged requests', {
    id: 'budget-limits-load',
    runs: {
      unlimited: { scenario: 'slowdown', variant: 'no-budget' },
      limited: { scenario: 'slowdown' },
    },
    measure: (run) => 100 * measureHedgeShare(listReads(run)),
    unit: '% more calls',
    holds: ({ unlimited, limited }) => unlimited > 2 * limited,
  }),
]
