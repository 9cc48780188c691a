import {
  always,
  type CallView,
  compare,
  evidence,
  type RequestRule,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const filePath = /^\/static\/(index\.html|logo\.svg|image-([1-9]|1\d|20)\.svg)(\?|$)/
const changeRule: RequestRule = {
  isValid: ({ path, headers }) =>
    filePath.test(path) && headers.authorization === 'Bearer example-admin-token',
}

export const requestRules: RequestRules = {
  'GET /static/:name': {
    isValid: ({ path }) => filePath.test(path) || path === '/static/missing.svg',
  },
  'GET /cart': { isValid: ({ headers }) => /^session=[^;=]+$/.test(headers.cookie ?? '') },
  'PUT /static/:name': changeRule,
  'DELETE /static/:name': changeRule,
}

const getFile = 'GET /static/:name'
export const maxPeak = 20

// These values repeat the sample data of the origin.
const imageCount = 20
const pageImages = Array.from({ length: 10 }, (_, index) => `image-${index + 1}.svg`)

function getInitialBody(name: string): string | undefined {
  if (name === 'missing.svg') return undefined
  if (name === 'index.html') return pageImages.map((it) => `<img src="/static/${it}">`).join('')
  return `<svg id="${name}">${'<g/>'.repeat(50)}</svg>`
}

export type Call = ReturnType<typeof decode>

/** Reading `http` decodes both messages each time, so the checks work on copies of the calls. */
function decode(call: CallView) {
  const { event, endEvent, from, to, method, outcome, http } = call
  const { sentMs, startedMs, endMs, latencyMs } = call
  const timing = { sentMs, startedMs, endMs, latencyMs }
  const result = http ? undefined : call.result
  return { event, endEvent, from, to, method, outcome, http, result, ...timing }
}

const decodedCalls = new WeakMap<CallView, Call>()

export function listCalls(run: Run, service?: string, method?: string): Call[] {
  return run.calls(service, method).map((call) => {
    if (!decodedCalls.has(call)) decodedCalls.set(call, decode(call))
    return decodedCalls.get(call)!
  })
}

export const fileName = ({ http }: Call) => http!.path.split('?')[0]!.split('/').at(-1)!
const isConfirmed = ({ http }: Call): boolean => [200, 201, 204].includes(http!.status ?? 0)
export const originFetches = (run: Run) => listCalls(run, 'origin', getFile)
const isValid = ({ from }: Call) => from !== 'faulty-client'
export const listInvalidRequests = (run: Run) => listCalls(run).filter((call) => !isValid(call))
export const listPushes = (run: Run) => listCalls(run, 'edge', 'PUT /static/:name').filter(isValid)
export const listUploads = (run: Run) =>
  listCalls(run, 'origin', 'PUT /static/:name').filter(isValid)

export const hasFaults = (run: Run) =>
  ['crash', 'pause', 'partition', 'drop', 'delay'].some((kind) => run.events(kind).length > 0)

/** Returns the TTL in seconds that a shared cache reads from a Cache-Control header. */
export function readTtl(header = ''): number {
  const read = (name: string) => new RegExp(`${name}=([^,\\s]*)`).exec(header)?.[1]
  return Number(read('s-maxage') ?? read('max-age') ?? Number.NaN)
}

/** The traffic for one file at one edge server. */
export interface FileHistory {
  edge: string
  name: string
  requests: Call[]
  fetches: Call[]
  pushes: Call[]
  purges: Call[]
}

const historiesByRun = new WeakMap<Run, FileHistory[]>()

export function listHistories(run: Run): FileHistory[] {
  if (historiesByRun.has(run)) return historiesByRun.get(run)!
  const histories = new Map<string, FileHistory>()
  const historyOf = (edge: string, call: Call) => {
    const name = fileName(call)
    const key = `${edge} ${name}`
    if (!histories.has(key))
      histories.set(key, { edge, name, requests: [], fetches: [], pushes: [], purges: [] })
    return histories.get(key)!
  }
  for (const call of listCalls(run, 'edge', getFile)) historyOf(call.to, call).requests.push(call)
  for (const call of originFetches(run))
    if (call.from.startsWith('edge')) historyOf(call.from, call).fetches.push(call)
  for (const call of listPushes(run)) historyOf(call.to, call).pushes.push(call)
  for (const call of listCalls(run, 'edge', 'DELETE /static/:name').filter(isValid))
    historyOf(call.to, call).purges.push(call)
  historiesByRun.set(run, [...histories.values()])
  return historiesByRun.get(run)!
}

const byEvent = (witnesses: Witness[]) => witnesses.sort((a, b) => a.event! - b.event!)

/** Returns whether a purge or a crash may have removed the cached file during a period. */
export function wasCleared(
  run: Run,
  { edge, purges }: FileHistory,
  fromMs: number,
  untilMs: number,
) {
  const crashes = run.events('crash').filter(({ instance }) => instance === edge)
  const times = [...purges.map((it) => it.startedMs ?? -1), ...crashes.map((it) => it.atMs)]
  return times.some((atMs) => atMs >= fromMs && atMs <= untilMs)
}

const fetchFailedDuring = ({ fetches }: FileHistory, request: Call) =>
  fetches.some(
    ({ outcome, endMs = -1 }) =>
      outcome !== 'ok' && endMs >= request.sentMs && endMs <= request.endMs!,
  )

/** Returns the largest number of file requests that were sent to the origin within one second. */
export function measurePeak(run: Run): { count: number; untilMs: number } {
  const times = originFetches(run).map(({ sentMs }) => sentMs)
  let peak = { count: 0, untilMs: 0 }
  let first = 0
  for (const [last, untilMs] of times.entries()) {
    while (times[first]! <= untilMs - 1_000) first++
    if (last - first + 1 > peak.count) peak = { count: last - first + 1, untilMs }
  }
  return peak
}

export function findStampede(run: Run): Witness[] {
  const { count, untilMs } = measurePeak(run)
  if (count <= maxPeak) return []
  // The origin's queue is longest when the last request of the peak arrives.
  const reply = run
    .events('reply')
    .find(({ instance, atMs }) => instance === 'origin' && atMs >= untilMs + run.knobs.distanceMs)
  const because = `The origin received ${count} file requests within one second, because that many copies were expired or missing; expected at most ${maxPeak}.`
  return [
    {
      event: reply?.event,
      because,
      ...evidence.count(
        'File requests in the busiest second',
        originFetches(run).filter(({ sentMs }) => untilMs - 1_000 < sentMs && sentMs <= untilMs),
        { atMost: maxPeak },
      ),
    },
  ]
}

export function findWrongResponses(run: Run): Witness[] {
  const uploads = listUploads(run)
  return listCalls(run).flatMap((request) => {
    const { http, method, outcome, endEvent: event } = request
    if (outcome !== 'ok') return []
    if (method === 'open') {
      const isComplete = String(request.result) === String(pageImages.map(getInitialBody))
      const because = 'The page has missing or wrong images; expected its ten images.'
      return isComplete ? [] : { event, because }
    }
    if (method === 'GET /cart') {
      const observed = http!.response!.json?.session
      const expected = http!.request.headers.cookie!.split('=')[1]
      const because = `A visitor received the cart of ${observed}; expected the cart of ${expected}.`
      return observed === expected
        ? []
        : { event, because, requirement: 'private-responses', subject: [expected, observed] }
    }
    if (method !== getFile) return []
    const name = fileName(request)
    const initial = getInitialBody(name)
    const expected = initial === undefined ? 404 : 200
    if (http!.status !== expected)
      return { event, because: `${name} returned status ${http!.status}; expected ${expected}.` }
    const { body } = http!.response!
    if (initial === undefined || body === initial) return []
    if (uploads.some((it) => fileName(it) === name && it.http!.request.body === body)) return []
    const because = `${name} returned "${body.slice(0, 30)}"; expected a version of that file.`
    return { event, because }
  })
}

/** Lists the responses with a version that had been replaced by the time of `upload`. */
export function listOldResponses(run: Run, upload: Call): Call[] {
  const name = fileName(upload)
  const earlier = listUploads(run).filter(
    (it) => fileName(it) === name && isConfirmed(it) && it.endMs! < upload.sentMs,
  )
  const oldBodies = [getInitialBody(name), ...earlier.map(({ http }) => http!.request.body)].filter(
    (body) => body !== upload.http!.request.body,
  )
  return listHistories(run)
    .flatMap((history) => (history.name === name ? history.requests : []))
    .filter(({ http }) => http!.status === 200 && oldBodies.includes(http!.response!.body))
}

function explainOldCopy(run: Run, upload: Call, edge: string): string {
  const isPurged = listCalls(run, 'edge', 'DELETE /static/:name').some(
    (purge) =>
      purge.to === edge &&
      isValid(purge) &&
      fileName(purge) === fileName(upload) &&
      purge.sentMs >= upload.sentMs &&
      purge.startedMs! <= upload.endMs!,
  )
  return isPurged
    ? 'A purge had reached it, but it still had the old version or stored it again.'
    : 'No purge had reached it by the time of the confirmation.'
}

export function findOldVersions(run: Run): Witness[] {
  const confirmed = listUploads(run).filter(isConfirmed)
  return byEvent(
    confirmed.flatMap((upload) =>
      listOldResponses(run, upload)
        .filter(({ sentMs }) => sentMs > upload.endMs!)
        .map(({ to, sentMs, endEvent }) => ({
          event: endEvent,
          related: [upload.event],
          because: `${to} served the old ${fileName(upload)} ${Math.ceil(sentMs - upload.endMs!)} ms after the upload was confirmed; expected the new version. ${explainOldCopy(run, upload, to)}`,
          subject: [fileName(upload), to],
        })),
    ),
  )
}

/** Lists the responses that an edge server sent after the TTL of its latest copy had ended. */
export function listExpiredResponses(run: Run) {
  return listHistories(run).flatMap((history) => {
    const copies = [
      ...history.fetches.map(({ endMs, http }) => ({ atMs: endMs, message: http!.response })),
      ...history.pushes.map(({ startedMs, http }) => ({ atMs: startedMs, message: http!.request })),
    ].map(({ atMs = Infinity, message }) => ({
      atMs,
      expiresMs: atMs + (readTtl(message?.headers['cache-control']) * 1_000 || 0),
      isStored: message?.headers.etag !== undefined,
    }))
    return history.requests.flatMap((request) => {
      if (request.http!.status !== 200) return []
      const stored = copies.filter(({ atMs, isStored }) => isStored && atMs <= request.endMs!)
      const overdueMs = request.sentMs - Math.max(0, ...stored.map(({ expiresMs }) => expiresMs))
      if (overdueMs <= 0) return []
      const isPermitted =
        fetchFailedDuring(history, request) && overdueMs <= run.knobs.staleSeconds * 1_000
      const summary = `${history.edge} served ${history.name} ${Math.ceil(overdueMs)} ms after it expired`
      return { event: request.endEvent, summary, isPermitted, overdueMs, request, history }
    })
  })
}

export function findTtlViolations(run: Run): Witness[] {
  return listExpiredResponses(run)
    .filter(({ isPermitted }) => !isPermitted)
    .map(({ event, summary, history }) => ({
      event,
      because: `${summary}; expected revalidation.`,
      subject: history.name,
    }))
}

function findAvoidableErrors(run: Run): Witness[] {
  const isStaleAllowed = run.knobs.staleSeconds * 1_000 >= run.endMs
  return listHistories(run).flatMap((history) =>
    history.requests.flatMap((request) => {
      const status = request.http!.status ?? 0
      if (status < 500) return []
      const report = (reason: string) => ({
        event: request.endEvent,
        because: `${history.edge} returned ${status} for ${history.name} although ${reason}; expected the file.`,
        subject: history.name,
      })
      if (!fetchFailedDuring(history, request)) return report('no fetch failed during the request')
      const served = history.requests.findLast(
        ({ http, endMs }) => http!.status === 200 && endMs! < request.sentMs,
      )
      const hasCopy = served && !wasCleared(run, history, served.sentMs, request.endMs!)
      return hasCopy && isStaleAllowed ? report('it had a stale copy') : []
    }),
  )
}

/** Lists the fetches that a cache hit or another fetch made unnecessary, the worst one first. */
export function findRedundantFetches(run: Run): Witness[] {
  const existing = listHistories(run).filter(({ name }) => getInitialBody(name) !== undefined)
  const redundant = existing.flatMap((history) =>
    history.fetches.flatMap(({ event, sentMs }, index) => {
      const earlier = history.fetches
        .slice(0, index)
        .filter((fetch) => !wasCleared(run, history, fetch.sentMs, sentMs))
      const subject = `${history.edge} fetched ${history.name}`
      const open = earlier.filter(({ endMs = Infinity }) => endMs > sentMs)
      const count = 1 + open.length
      if (count > 1)
        return {
          count,
          event,
          subject: history.name,
          counted: [...open.map((it) => it.event), event],
          value: count,
          limit: 1,
          because: `${subject} ${count} times concurrently; expected once.`,
          requirement: 'revalidates-once',
        }
      const previous = earlier.at(-1)
      const ttlMs = readTtl(previous?.http?.response?.headers['cache-control']) * 1_000
      const because = `${subject} while its copy was fresh; expected a cache hit.`
      return previous && sentMs < previous.sentMs + ttlMs - 1
        ? { count, event, because, requirement: 'revalidates-once', subject: history.name }
        : []
    }),
  )
  return redundant.sort((a, b) => b.count - a.count).map(({ count, ...witness }) => witness)
}

function findFailedRequests(run: Run): Witness[] {
  const requests = run.requests()
  const failed = requests.filter(({ outcome }) => outcome !== 'ok')
  const because = `${failed.length} of ${requests.length} requests failed or received no response; expected 0.`
  return failed.slice(0, 1).map(({ event, endEvent }) => ({
    event: Math.max(event, endEvent),
    because,
    ...evidence.count('Failed requests', failed, { atMost: 0 }),
  }))
}

function measureCartLatencyMs(run: Run): number {
  const carts = run.requests().filter(({ from }) => from === 'buyers')
  return Math.ceil(Math.max(0, ...carts.map((it) => it.latencyMs ?? run.endMs - it.sentMs)))
}

const measurePageMs = (run: Run) => run.calls('browser', 'open')[0]?.latencyMs ?? run.endMs

/**
 * Returns the measured hit ratio minus the predicted one, in percentage points. For one file, a
 * cycle consists of a miss, a fetch that takes R seconds, and hits until the TTL T ends. With λ
 * requests per second, it has 1 + λT requests on average, of which λ(T − R) are hits.
 */
function measureHitRatioError(run: Run): number {
  const { ttlMs, rate, skew, distanceMs, workMs } = run.knobs
  const meanTtl = (Math.ceil(ttlMs / 2_000) + ttlMs / 1_000) / 2
  const fetchSeconds = (2 * distanceMs + workMs) / 1_000
  const weights = Array.from({ length: imageCount }, (_, index) => (index + 1) ** -skew)
  const total = weights.reduce((a, b) => a + b)
  const predicted = weights.reduce((sum, weight) => {
    const fileRate = (rate * weight) / total
    return sum + ((weight / total) * fileRate * (meanTtl - fetchSeconds)) / (1 + fileRate * meanTtl)
  }, 0)
  // The first TTL is excluded, because the cache starts empty.
  const requests = run.requests().filter(({ sentMs }) => sentMs >= ttlMs)
  const hits = requests.filter(({ http }) => http?.response?.headers['x-cache'] === 'HIT')
  return 100 * (hits.length / requests.length - predicted)
}

/** Jitter needs a range of several seconds, and it cannot help an empty cache. */
export const canSpreadExpiry = ({ knobs }: Run) => knobs.filled === 'push' && knobs.ttlMs >= 9_000

export default [
  always('The origin receives at most 20 file requests in any second', findStampede, {
    id: 'origin-peak',
    role: 'performance',
    scenarios: ['release'],
    when: canSpreadExpiry,
  }),
  always('No edge server serves an old version after an upload is confirmed', findOldVersions, {
    id: 'no-old-version',
    role: 'invariant',
    scenarios: ['two-regions', 'new-logo'],
  }),
  always('Each visitor receives the requested file or their own cart', findWrongResponses, {
    id: 'correct-responses',
    role: 'invariant',
  }),
  always(
    'An edge server serves an expired file only as stale-if-error permits',
    findTtlViolations,
    { id: 'ttl-respected', role: 'invariant' },
  ),
  always(
    'An edge server returns an error only if a fetch fails and it has no usable copy',
    findAvoidableErrors,
    { id: 'no-avoidable-errors', role: 'invariant' },
  ),
  always('An edge server fetches a file once for all concurrent misses', findRedundantFetches, {
    id: 'one-fetch-per-miss',
    role: 'performance',
    scenarios: ['popular-file'],
  }),
  always('Every request succeeds', findFailedRequests, {
    id: 'no-failed-requests',
    role: 'performance',
    when: (run) => run.scenario === 'origin-dies' || !hasFaults(run),
  }),
  sometimes(
    'An edge server serves an expired file while the origin is down',
    (run) =>
      byEvent(
        listExpiredResponses(run).map(({ event, summary }) => ({ event, because: `${summary}.` })),
      ),
    {
      id: 'stale-if-error',
      role: 'demonstration',
      scenarios: ['origin-dies'],
      never: 'No edge server served an expired file while the origin was down',
    },
  ),
  compare('TTL jitter divides the peak load on the origin by at least three', {
    id: 'jitter-cuts-peak',
    runs: {
      equal: { scenario: 'release', variant: 'naive' },
      jittered: { scenario: 'release', variant: 'pattern' },
    },
    measure: (run) => measurePeak(run).count,
    unit: 'requests per second',
    seeds: 6,
    holds: ({ equal, jittered }) => jittered * 3 <= equal,
  }),
  compare('TTL jitter at least halves the highest cart latency', {
    id: 'jitter-protects-carts',
    runs: {
      equal: { scenario: 'release', variant: 'naive' },
      jittered: { scenario: 'release', variant: 'pattern' },
    },
    measure: measureCartLatencyMs,
    unit: 'ms',
    holds: ({ equal, jittered }) => jittered * 2 <= equal,
  }),
  compare('Request collapsing at least halves the file requests at the origin', {
    id: 'collapsing-cuts-fetches',
    runs: {
      separate: { scenario: 'popular-file', variant: 'no-collapsing' },
      collapsed: { scenario: 'popular-file' },
    },
    measure: (run) => originFetches(run).length,
    unit: 'requests',
    seeds: 3,
    holds: ({ separate, collapsed }) => collapsed * 2 <= separate,
  }),
  compare('Parallel downloads and a nearby edge server each shorten the page load', {
    id: 'page-load-time',
    runs: {
      sequential: { scenario: 'page' },
      parallel: { scenario: 'page', knobs: { images: 'at-once' } },
      cached: { scenario: 'page', knobs: { images: 'at-once', near: 'everything' } },
    },
    measure: measurePageMs,
    unit: 'ms',
    holds: ({ sequential, parallel, cached }) =>
      parallel * 3 <= sequential && cached * 30 <= parallel,
  }),
  compare('The first visitor causes cache misses with pull but none with push', {
    id: 'push-avoids-cold-misses',
    runs: {
      pull: { scenario: 'page', knobs: { near: 'everything', filled: 'pull' } },
      push: { scenario: 'page', knobs: { near: 'everything', filled: 'push' } },
    },
    measure: (run) => originFetches(run).length,
    unit: 'misses',
    holds: ({ pull, push }) => pull === 11 && push === 0,
  }),
  compare('The hit ratio is within two percentage points of the prediction', {
    id: 'hit-ratio-model',
    runs: {
      skewed: { scenario: 'hit-ratio', knobs: { durationSeconds: 30 } },
      uniform: { scenario: 'hit-ratio', knobs: { durationSeconds: 30, skew: 0 } },
    },
    measure: measureHitRatioError,
    unit: 'percentage points',
    seeds: 3,
    holds: ({ skewed, uniform }) => Math.abs(skewed) <= 2 && Math.abs(uniform) <= 2,
  }),
]
