import { always, type CallView, compare, type RequestRules, type Run, type Witness } from 'orrery'
import { memoryKb } from './lab.ts'

export const requestRules: RequestRules = {
  record: { isValid: ({ body }) => body.tags.every((tag: unknown) => typeof tag === 'string') },
  count: { isValid: ({ body }) => typeof body.tag === 'string' },
}

/** The accepted overcount, which is 3% of the stream. */
export const tolerance = 45

export const isAboutRecentUses = (run: Run): boolean => run.scenario === 'fading-trend'

export interface Answer {
  query: CallView
  entries: { tag: string; count: number }[]
  /** The uses that the answer must include. */
  required: Map<string, number>
  /** The uses that it may include, such as those of a request that failed. */
  allowed: Map<string, number>
}

function countUses(batches: CallView[]): Map<string, number> {
  const uses = new Map<string, number>()
  for (const { payload } of batches) {
    for (const tag of payload.tags) uses.set(tag, (uses.get(tag) ?? 0) + 1)
  }
  return uses
}

const answersByRun = new WeakMap<Run, Answer[]>()

export function listAnswers(run: Run): Answer[] {
  const [requiredMs, allowedMs] = isAboutRecentUses(run) ? [990, 1_510] : [run.endMs, run.endMs]
  const batches = run.requests('record')
  function describe(query: CallView): Answer {
    const { method, payload, result, sentMs, event, endEvent } = query
    const within = (ms: number) => batches.filter((batch) => sentMs - batch.sentMs < ms)
    return {
      query,
      entries: method === 'top' ? result : [{ tag: payload.tag, count: result }],
      required: countUses(within(requiredMs).filter((it) => !it.failed && it.endEvent < event)),
      allowed: countUses(within(allowedMs).filter((it) => it.event < endEvent)),
    }
  }
  const queries = run.requests().filter(({ method, failed }) => method !== 'record' && !failed)
  if (!answersByRun.has(run)) answersByRun.set(run, queries.map(describe))
  return answersByRun.get(run)!
}

export function findUndercounts(run: Run): Witness[] {
  return listAnswers(run).flatMap(({ query, entries, required }) =>
    entries.flatMap(({ tag, count }) => {
      const uses = required.get(tag) ?? 0
      if (Number.isFinite(count) && count >= uses) return []
      const because = `\`${query.method}\` reported ${count} for ${tag}; expected at least ${uses}`
      return { event: query.endEvent, subject: tag, because, highlights: [query.method] }
    }),
  )
}

export function findOvercounts(run: Run): Witness[] {
  const period = isAboutRecentUses(run) ? ' in the last 1.5 s' : ''
  return listAnswers(run).flatMap(({ query, entries, allowed }) =>
    entries.flatMap(({ tag, count }) => {
      const uses = allowed.get(tag) ?? 0
      const because =
        `\`${query.method}\` reported ${count} for ${tag}, whose true count${period} is ${uses}; ` +
        `expected at most ${uses + tolerance}`
      return count > uses + tolerance
        ? {
            event: query.endEvent,
            subject: tag,
            because,
            highlights: [query.method],
          }
        : []
    }),
  )
}

export function findWrongRankings(run: Run): Witness[] {
  return listAnswers(run).flatMap(({ query, entries, required, allowed }) => {
    if (query.method !== 'top') return []
    const event = query.endEvent
    const tags = new Set(entries.map(({ tag }) => tag))
    if (entries.length > 3 || tags.size < Math.min(3, required.size)) {
      return { event, because: `the ranking has ${tags.size} distinct hashtags; expected 3` }
    }
    if (entries.some(({ count }, i) => i > 0 && count > entries[i - 1]!.count)) {
      return { event, because: 'the ranking is out of order; expected the highest count first' }
    }
    const lowest = Math.min(...entries.map(({ tag }) => allowed.get(tag) ?? 0))
    return [...required]
      .filter(([tag, uses]) => uses > lowest + tolerance && !tags.has(tag))
      .map(([tag, uses]) => ({
        event,
        subject: tag,
        because: `the ranking omits ${tag} with ${uses} uses, but lists a hashtag with ${lowest}`,
      }))
  })
}

export const listMemoryCrashes = (run: Run): Witness[] =>
  run
    .events('crash')
    .filter(({ name, payload }) => `${name} ${payload}`.includes('out of memory'))
    .map(({ event }) => ({
      event,
      because: `trends ran out of memory; the limit is ${memoryKb} kB`,
    }))

function getMeanError(run: Run): number {
  const errors = listAnswers(run).flatMap(({ entries, required }) =>
    entries.map(({ tag, count }) => Math.abs(count - (required.get(tag) ?? 0))),
  )
  return run.mean(errors)
}

const scenario = 'many-tags'
const accuracy = {
  role: 'performance',
  scenarios: [scenario],
  when: (run: Run) => run.knobs.width >= 24 && run.knobs.depth >= 4,
} as const

export default [
  always(`The service stays within ${memoryKb} kB of memory`, listMemoryCrashes, {
    id: 'bounded-memory',
    role: 'performance',
  }),
  always('No reported count is below the true count', findUndercounts, {
    id: 'never-too-low',
    role: 'invariant',
  }),
  always(`No reported count is more than ${tolerance} too high`, findOvercounts, {
    id: 'small-error',
    ...accuracy,
  }),
  always('The ranking lists the three most used hashtags', findWrongRankings, {
    id: 'finds-the-top',
    ...accuracy,
  }),
  compare('The sketch fits into memory, whereas the exact map does not', {
    id: 'sketch-fits',
    runs: { exact: { scenario, variant: 'naive' }, sketch: { scenario, variant: 'pattern' } },
    measure: (run) => listMemoryCrashes(run).length,
    unit: 'crashes',
    holds: ({ exact, sketch }) => exact > 0 && sketch === 0,
  }),
  compare('More columns and more rows each reduce the mean error', {
    id: 'size-reduces-error',
    runs: {
      narrow: { scenario, variant: 'pattern', knobs: { width: 8 } },
      shallow: { scenario, variant: 'pattern', knobs: { depth: 1 } },
      full: { scenario, variant: 'pattern' },
    },
    measure: getMeanError,
    unit: 'uses',
    holds: ({ narrow, shallow, full }) => full < Math.min(narrow, shallow),
  }),
]
