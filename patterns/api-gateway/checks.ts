import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRule,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'

/** The signatures of the valid tokens that lab.ts gives to user-1 through user-16. */
const signatures = [
  '42AJA3Cmp0H3fLlowEBV6_gWrb0QFumfhh9ab2D9GWY',
  '-kxW8Yb239HTR5MHiO68gh7zsxmOyE7W8_E0HG1fnrM',
  'rU1nHkN6Zc7zIhk9u5TgtDxRYlOJtgrx0Sn_jAtf8vU',
  'zWb1kS_QoIbVhymULM3PauuBsgXMFs_OBTn-SVvMrl0',
  'kFq1wvdCdrdsLg9EUITQOVZqeYmQNjo5WnD7J1_O7mQ',
  'yyKSTZDahEODBpOoeX-YuXwI-6z-iBePO2CKR5lE0ks',
  '9Cl7MJnVxwRraMVOCjtKa02yEnAAbC7fq3XruaBRw8c',
  '8SAm0wPHlb706aoJeKIy2lzkJ3Q_geRDeEuMpzYKKeM',
  'aKk24nrUSGTYpiNMwoH0LVZtelYoiT1Kp1Fln7uJ6uI',
  '-j9MJVk8MVPuJUlleVcUHGFr_KkbUtxRiXTSKL1CpFA',
  'NLTGzUtzvhqGo4FIBXv36o4RWlU8JGDPWbMouqdWfG4',
  '4qoyzO-RLN1zu8NquN61TksytB9rcpPveA1E7gGTl8s',
  'NdRWfkoiz9o-VIh_2dOrxg6gBqWhPg4PJs7PLxpmzI0',
  'jSi-ES1jXtyO80eG7jz1UsXvmuvKg2r7HPv3BPrPb1o',
  'mwt3mNvIr18d1DkRM_2m8oIt4O_OIHeCmk3CwqOUmTo',
  'gD-OM0eunsX1ou2V-qwJLxm6RjGNE6IjOn9hwbGsVls',
]

/** The checks learn about a token from `user`, `defect`, and `expiresMs`, which must be true. */
function describesToken({ body }: SentRequest): boolean {
  const expected = signatures[Number(body.user.replace('user-', '')) - 1]!
  const isGenuine = body.headers.authorization?.endsWith(`.${expected}`) === true
  return body.defect === undefined && body.expiresMs === undefined ? isGenuine : !isGenuine
}

/** Accepts the requests whose status `createStatusModel` can predict. */
function isPredictable({ body: { method, path, json } }: SentRequest): boolean {
  if (method === 'DELETE') return /^\/v1\/comments\/(comment|missing)-[\w-]+$/.test(path)
  if (method === 'PUT') {
    const hasTexts = [json.videoId, json.text].every(
      (text) => typeof text === 'string' && text !== '',
    )
    const isComplete = hasTexts && Number.isInteger(json.revision) && json.revision > 0
    return /^\/v1\/comments\/[\w-]+$/.test(path) && (isComplete || json.text === undefined)
  }
  if (method !== 'GET') return false
  if (/^\/(threads|v1\/pages|v1\/videos)\/[1-9]\d*$/.test(path)) return true
  const isAboutVideo = /^\/v1\/(suggestions\/[1-9]\d*|videos\/[1-9]\d*\/comments)$/.test(path)
  return isAboutVideo && Number(path.split('/')[3]) <= videoCount
}

const browserRule: RequestRule = {
  isValid: (request) => describesToken(request) && isPredictable(request),
  identify: ({ body }) => (body.method === 'PUT' ? body.path : undefined),
}
/** A direct request counts as a bypass only if it lacks the gateway's secret. */
const directRule: RequestRule = {
  isValid: ({ headers }) => headers['x-gateway-secret']?.startsWith('guess') ?? true,
}

export const requestRules: RequestRules = {
  send: browserRule,
  watch: browserRule,
  'DELETE /comments/:id': directRule,
  'GET /rankings/:id': directRule,
  'GET /videos/:id': directRule,
}

// These values repeat the configuration of the gateway and the sample data of the services.
const rateLimit = 20
const videoCount = 20
const sampleComments = Array.from({ length: 128 }, (_, n) => ({
  id: `comment-${n}`,
  videoId: String((n % videoCount) + 1),
  author: `user-${(n % 16) + 1}`,
}))
const samplesById = new Map(sampleComments.map((comment) => [comment.id, comment]))

export const browserRequests = (run: Run) =>
  run.requests().filter(({ service }) => service === 'browser')
const serviceCalls = (run: Run) =>
  ['videos', 'comments', 'suggestions'].flatMap((service) => run.calls(service))
export const describe = ({ payload }: CallView) =>
  `${payload.method} ${payload.path} by ${payload.user}`
export const resourceId = ({ payload }: CallView): string => payload.path.split('/')[3]
export const isPage = ({ payload }: CallView) => payload.path.startsWith('/v1/pages/')
const status = ({ result }: CallView): number | undefined => result?.status
const isServed = (request: CallView) => (status(request) ?? 500) < 400

export function p95LatencyMs(run: Run, from: string): number {
  const requests = run.requests().filter((request) => request.from === from)
  const latencies = requests.map(({ latencyMs, sentMs }) => latencyMs ?? run.endMs - sentMs)
  return Math.ceil(run.percentile(latencies, 0.95))
}

/** Returns the periods in which an instance was crashed or paused. */
export function listOutages(run: Run) {
  const list = (begin: string, end: string) =>
    run.events(begin).map(({ instance, atMs }) => ({
      kind: begin,
      instance,
      fromMs: atMs,
      untilMs:
        run.events(end).find((it) => it.instance === instance && it.atMs >= atMs)?.atMs ??
        run.endMs,
    }))
  return [...list('crash', 'restart'), ...list('pause', 'unpause')]
}

/** Describes what was wrong with the credentials when the client sent the request. */
export function findDefect({ payload, sentMs }: CallView): string | undefined {
  return sentMs >= payload.expiresMs ? 'a token that had just expired' : payload.defect
}

const readComments = (run: Run) =>
  new Map(run.table('comments', 'comments').map((row) => [row.id, row]))

/**
 * Returns whether the `other` request, once applied, makes an edit of the same comment obsolete.
 */
function supersedes({ payload: other }: CallView, { payload: edit }: CallView): boolean {
  if (other.path !== edit.path || other.user !== edit.user || other.defect) return false
  if (other.method === 'DELETE') return true
  if (other.json.videoId !== edit.json.videoId) return false
  if (other.json.revision === edit.json.revision) return other.json.text !== edit.json.text
  return other.json.revision > edit.json.revision
}

/**
 * Returns a function that lists the correct statuses for a user who is within the rate limit. There
 * are two if an edit overlaps with a conflicting write, because either one can be applied first.
 */
export function createStatusModel(run: Run): (request: CallView) => number[] {
  const writes = browserRequests(run).filter(({ payload }) => payload.method !== 'GET')
  const rows = writes.length > 0 ? readComments(run) : undefined
  return (request) => {
    const { method, path, user, json } = request.payload
    const id = resourceId(request)
    if (findDefect(request)) return [401]
    if (!path.startsWith('/v1/')) return [404]
    if (method === 'GET') return [Number(id) <= videoCount ? 200 : 404]
    if (method === 'PUT' && json.text === undefined) return [400]
    const sample = samplesById.get(id)
    if (sample === undefined) {
      if (method === 'DELETE') return [404]
      // If two users create the same ID, the stored row shows which of them was first.
      const author = rows?.get(id)?.author
      const isTaken = writes.some(({ payload }) => payload.path === path && payload.user === author)
      return [isTaken && author !== user ? 403 : 204]
    }
    if (sample.author !== user) return [403]
    if (method === 'DELETE') return [204]
    const rivals = writes.filter((it) => supersedes(it, request))
    const isObsolete = rivals.some((it) => isServed(it) && it.endMs! < request.sentMs)
    if (isObsolete || json.videoId !== sample.videoId) return [409]
    return rivals.some((it) => it.sentMs < (request.endMs ?? run.endMs)) ? [204, 409] : [204]
  }
}

/** Returns the parts of a successful read, whether it requested a page or a single part. */
export function readParts(request: CallView) {
  const { path, method } = request.payload
  if (method !== 'GET' || status(request) !== 200) return {}
  const { json } = request.result
  if (isPage(request))
    return { video: json?.video, comments: json?.comments, suggestions: json?.suggestions }
  if (path.endsWith('/comments')) return { comments: json }
  return path.startsWith('/v1/suggestions/') ? { suggestions: json } : { video: json }
}

export function findAcceptedInvalidTokens(run: Run): Witness[] {
  const forwarded = new Map(
    serviceCalls(run)
      .filter(({ from }) => from.startsWith('gateway'))
      .map((call) => [call.request, call]),
  )
  return browserRequests(run).flatMap((request) => {
    const defect = findDefect(request)
    if (defect === undefined) return []
    const subject = `${request.payload.method} ${request.payload.path} with ${defect}`
    const call = forwarded.get(request.request)
    if (call)
      return {
        event: call.event,
        because: `${subject} reached ${call.service}; expected 401 from the gateway.`,
        subject: request.payload.path,
      }
    if (request.outcome !== 'ok') return []
    if (status(request) !== 401)
      return {
        event: request.endEvent,
        because: `${subject} returned ${status(request)}; expected 401.`,
        requirement: 'rejects-unauthenticated',
        subject: request.payload.path,
      }
    if (/^Bearer/i.test(request.result.headers['www-authenticate'] ?? '')) return []
    return {
      event: request.endEvent,
      because: `${subject} returned no WWW-Authenticate header; expected Bearer.`,
      requirement: 'rejects-unauthenticated',
      subject: request.payload.path,
    }
  })
}

export function findBypasses(run: Run): Witness[] {
  return run.requests().flatMap(({ http, from, service, endEvent }) => {
    if (http?.status === undefined || http.status === 401 || http.status === 403) return []
    const sent = http.request.headers['x-gateway-secret'] ? 'a wrong' : 'no'
    const because = `${from} bypassed the gateway, and ${service} returned ${http.status}; expected 401 or 403. The request had ${sent} gateway secret.`
    return { event: endEvent, because, requirement: 'no-gateway-bypass', highlights: [http.status] }
  })
}

const requirementsByStatus: Record<number, string> = {
  400: 'conflict-status',
  404: 'delete-status',
  409: 'conflict-status',
}

export function findWrongStatuses(run: Run): Witness[] {
  const expectedStatuses = createStatusModel(run)
  return browserRequests(run).flatMap((request) => {
    const [observed, expected] = [status(request), expectedStatuses(request)]
    if (observed === undefined || observed === 429 || expected.includes(observed)) return []
    // A short-lived token can expire while the request is in flight.
    // HTTP also allows 200 and 201 for a successful write.
    if (expected.includes(204) && [200, 201].includes(observed)) return []
    if (observed === 401 && request.endMs! >= request.payload.expiresMs) return []
    return {
      event: request.endEvent,
      because: `${describe(request)} returned ${observed}; expected ${expected.join(' or ')}.`,
      requirement: requirementsByStatus[expected[0]!],
      subject: [request.payload.path, request.payload.user],
    }
  })
}

export function findWrongContent(run: Run): Witness[] {
  const requests = browserRequests(run)
  const deletions = requests.filter(({ payload }) => payload.method === 'DELETE')
  const mayOmitSuggestions = listOutages(run).length > 0
  return requests.flatMap((request) => {
    const [id, { user }, parts] = [resourceId(request), request.payload, readParts(request)]
    const report = (observed: unknown, expected: string) => ({
      event: request.endEvent,
      because: `${describe(request)} returned ${JSON.stringify(observed) ?? 'nothing'}; expected ${expected}.`,
      subject: [request.payload.path, request.payload.user],
    })
    const { video, comments, suggestions } = parts
    if ('video' in parts && (video?.id !== id || video.title !== `Video ${id}`))
      return report(video, `the details of video ${id}`)
    const isOmitted = suggestions === null && isPage(request) && mayOmitSuggestions
    const isOwn = suggestions?.userId === user && suggestions.videoId === id
    if ('suggestions' in parts && !isOmitted && !(isOwn && suggestions.videoIds?.length === 3))
      return report(suggestions, `the suggestions for ${user} and video ${id}`)
    if (!('comments' in parts)) return []
    if (!Array.isArray(comments)) return report(comments, `the comments on video ${id}`)
    const ids = comments.map((comment) => comment?.id)
    for (const comment of sampleComments) {
      const attempts = deletions.filter((it) => it.payload.path === `/v1/comments/${comment.id}`)
      const isGone = attempts.some((it) => isServed(it) && it.endMs! < request.sentMs)
      if (ids.includes(comment.id)) {
        if (comment.videoId !== id || isGone) return report(ids, `a list without ${comment.id}`)
      } else if (comment.videoId === id && attempts.length === 0)
        return report(ids, `a list with ${comment.id}`)
    }
    return []
  })
}

export function findUnauthorizedChanges(run: Run): Witness[] {
  const rows = readComments(run)
  const expectedStatuses = createStatusModel(run)
  const writes = browserRequests(run).filter(({ payload }) => payload.method !== 'GET')
  const permitted = writes.filter((it) => expectedStatuses(it).includes(204))
  return sampleComments.flatMap(({ id, author, videoId }) => {
    const row = rows.get(id)
    const changes = permitted.filter((it) => resourceId(it) === id).map((it) => it.payload)
    const report = (change: string) => ({
      event: writes.find((it) => resourceId(it) === id && isServed(it))?.endEvent,
      because: `${id} was ${change} without a valid request from ${author}; expected no change.`,
      subject: [id, author],
    })
    if ((!row || row.deleted) && !changes.some(({ method }) => method === 'DELETE'))
      return report('deleted')
    if (!row) return []
    const versions = [{ text: 'Great video', revision: 1 }, ...changes.map(({ json }) => json)]
    // A service may erase the text of a deleted comment.
    const isKnown =
      (row.deleted && !row.text) ||
      versions.some((it) => it?.text === row.text && it.revision === row.revision)
    return isKnown && row.author === author && row.video_id === videoId ? [] : report('edited')
  })
}

export function findLostWrites(run: Run): Witness[] {
  const rows = readComments(run)
  return browserRequests(run).flatMap((request) => {
    const { method, user, json } = request.payload
    if (method === 'GET' || !isServed(request)) return []
    const row = rows.get(resourceId(request))
    const isStored =
      method === 'DELETE'
        ? !row || row.deleted
        : row?.author === user &&
          row.video_id === json.videoId &&
          (row.revision === json.revision ? row.text === json.text : row.revision > json.revision)
    if (isStored) return []
    const because = `${describe(request)} was acknowledged, but the row is ${JSON.stringify(row) ?? 'missing'}; expected the change or a newer revision to be stored.`
    return {
      event: request.endEvent,
      because,
      requirement: 'put-is-stored',
      subject: [request.payload.path, request.payload.user],
    }
  })
}

/** Returns the services that a request depends on. */
function listDependencies(request: CallView): string[] {
  if (isPage(request)) return ['videos', 'comments', 'suggestions']
  const { path } = request.payload
  return [['comments', 'suggestions'].find((name) => path.includes(name)) ?? 'videos']
}

const isFailed = (request: CallView) => request.outcome !== 'ok' || status(request) === 429

function findAvoidableFailures(run: Run): Witness[] {
  const outages = listOutages(run)
  const requests = browserRequests(run)
  const isOverQuota = ({ payload, sentMs, endMs = run.endMs }: CallView) =>
    requests.filter(
      (it) =>
        it.payload.user === payload.user &&
        !findDefect(it) &&
        it.sentMs <= endMs &&
        (it.endMs ?? run.endMs) >= sentMs - 1_000,
    ).length > rateLimit
  return requests
    .filter((request) => isFailed(request) && request.from !== 'scraper')
    .filter((request) => status(request) !== 429 || !isOverQuota(request))
    .filter((request) => {
      const required = [
        ...listDependencies(request),
        ...(run.knobs.gateways > 1 ? [] : ['gateway']),
      ]
      return !outages.some(
        ({ instance, fromMs, untilMs }) =>
          required.some((service) => instance.includes(service)) &&
          request.sentMs <= untilMs &&
          (request.endMs ?? run.endMs) >= fromMs,
      )
    })
    .map((request) => ({
      event: request.event,
      because: `${describe(request)} failed (${status(request) ?? request.error ?? 'no response'}) although its services were running; expected it to be handled.`,
      subject: [request.payload.path, request.payload.user],
    }))
}

/** Finds calls for a response that the same gateway received less than one TTL earlier. */
export function findRedundantCalls(
  run: Run,
  service: string,
  keyOf: (call: CallView) => string,
): Witness[] {
  const crashes = run.events('crash')
  const calls = run.calls(service).filter(({ from }) => from.startsWith('gateway'))
  return calls.flatMap((call) => {
    // The margins allow a TTL to start when the call is sent or when its response arrives.
    const earlier = calls.find(
      (it) =>
        it.from === call.from &&
        it.http?.status === 200 &&
        it.endMs! + 1 < call.sentMs &&
        call.sentMs < it.sentMs + run.knobs.keepMs - 50 &&
        keyOf(it) === keyOf(call) &&
        !crashes.some(
          ({ instance, atMs }) => instance === it.from && atMs >= it.sentMs && atMs <= call.sentMs,
        ),
    )
    if (earlier === undefined) return []
    const because = `${call.from} called ${service} for ${keyOf(call)} again after ${Math.round(call.sentMs - earlier.sentMs)} ms; expected a cache hit for ${run.knobs.keepMs} ms.`
    return {
      event: call.event,
      because,
      requirement: 'cache-lifetime',
      subject: [call.http?.path, call.from],
    }
  })
}

/** Finds parts that their service did not return during the request or within one TTL before it. */
export function findStaleParts(run: Run, part: 'video' | 'suggestions'): Witness[] {
  const service = part === 'video' ? 'videos' : 'suggestions'
  const responses = run
    .calls(service)
    .filter(({ http }) => http?.status === 200)
    .map((call) => ({ call, json: call.http!.response!.json }))
  return browserRequests(run).flatMap((request) => {
    const value = readParts(request)[part]
    if (!value) return []
    const sources = responses.filter(
      ({ call, json }) =>
        call.endMs! <= request.endMs! &&
        Object.keys(json).every((key) => String(json[key]) === String(value[key])),
    )
    const event = request.endEvent
    if (sources.length === 0)
      return {
        event,
        because: `${describe(request)} returned data that the ${service} service never sent; expected its unchanged response.`,
        requirement: 'unchanged-suggestions',
        subject: [request.payload.path, request.payload.user],
      }
    const ageMs = request.sentMs - Math.max(...sources.map(({ call }) => call.endMs!))
    if (ageMs <= run.knobs.keepMs) return []
    return {
      event,
      because: `${describe(request)} returned a response from ${service} that was ${Math.round(ageMs)} ms old; expected at most ${run.knobs.keepMs} ms.`,
      requirement: ['cache-lifetime', 'unchanged-suggestions'],
      subject: [request.payload.path, request.payload.user],
    }
  })
}

function findRateLimitViolations(run: Run): Witness[] {
  const requests = run.requests().filter(({ from }) => from === 'scraper')
  const served = requests.filter(isServed)
  if (served.length === 0) return []
  // Each instance admits one quota per window, and a restart begins a new window.
  const durationMs = Math.max(...served.map(({ endMs }) => endMs!)) - served[0]!.sentMs
  const windows = run.knobs.gateways * Math.ceil(durationMs / 1_000) + run.events('restart').length
  const excess = served[rateLimit * windows]
  if (excess)
    return [
      {
        event: excess.endEvent,
        because: `The scraper was served ${served.length} times; expected at most ${rateLimit * windows}.`,
      },
    ]
  return requests
    .filter((it) => status(it) === 429 && !(Number(it.result.headers['retry-after']) >= 1))
    .map(({ endEvent }) => ({
      event: endEvent,
      because: 'A 429 response has no usable Retry-After header; expected at least 1 second.',
    }))
}

export function findWrongGatewayErrors(run: Run): Witness[] {
  const upstream = serviceCalls(run)
  return run.calls('gateway').flatMap(({ http, request, endEvent }) => {
    if (http?.status === undefined || http.status < 500) return []
    const outcomes = upstream.filter((it) => it.request === request).map((it) => it.outcome)
    const expected = outcomes
      .filter((it) => it !== 'ok')
      .map((it) => (it === 'timeout' ? 504 : 502))
    // A gateway that combines concurrent reads makes no separate call for some requests.
    if (outcomes.length === 0) expected.push(502, 504)
    if (expected.some((it) => it === http.status)) return []
    return {
      event: endEvent,
      because: `${http.path} returned ${http.status}; expected ${expected[0] ?? 'no error'}.`,
      subject: http.path,
      highlights: [http.status],
    }
  })
}

function limitLatency(run: Run, from: string, limitMs: number): Witness | undefined {
  const p95 = p95LatencyMs(run, from)
  if (p95 <= limitMs) return undefined
  const requests = run.requests().filter((it) => it.from === from)
  const slow = requests.find((it) => (it.latencyMs ?? 0) >= p95 - 1)
  return {
    event: slow?.endEvent,
    ...evidence.latency(`Latency of the ${from}`, requests, { statistic: 0.95, atMost: limitMs }),
    because: `P95 latency of the ${from} is ${p95} ms; expected at most ${limitMs} ms.`,
  }
}

const hasDirectClients = (run: Run) =>
  run.calls('gateway').length > 0 && run.requests().some(({ http }) => http)

const findStatus = (run: Run, code: number) =>
  run
    .calls('gateway')
    .filter(({ http }) => http?.status === code)
    .map(({ endEvent, http }) => ({ event: endEvent, because: `${http!.path} returned ${code}.` }))

export default [
  always(
    'A request with an invalid token gets 401 and is not forwarded',
    findAcceptedInvalidTokens,
    { id: 'invalid-tokens-rejected', role: 'invariant' },
  ),
  always('Services reject requests that bypass the gateway', findBypasses, {
    id: 'no-bypass',
    role: 'invariant',
    precondition: 'the gateway receives a request',
    when: hasDirectClients,
  }),
  sometimes(
    'A service rejects a direct request',
    (run) =>
      run
        .requests()
        .filter(({ from, http }) => from === 'script' && [401, 403].includes(http?.status ?? 0))
        .map(({ event, http }) => ({
          event,
          because: `The script called comments and got ${http!.status}.`,
        })),
    {
      id: 'bypass-attempted',
      role: 'demonstration',
      when: hasDirectClients,
      never: 'No service rejected a direct request',
    },
  ),
  always('Only its author can change a comment', findUnauthorizedChanges, {
    id: 'author-only',
    role: 'invariant',
  }),
  always('Each response has the correct status', findWrongStatuses, {
    id: 'correct-status',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  always('Each read returns the data for its user and video', findWrongContent, {
    id: 'correct-content',
    role: 'invariant',
  }),
  eventually('Each acknowledged write is stored until a newer one replaces it', findLostWrites, {
    id: 'writes-stored',
    role: 'invariant',
  }),
  always('Requests fail only while a service that they need is down', findAvoidableFailures, {
    id: 'no-avoidable-failures',
    role: 'performance',
  }),
  always('A cached video is never older than the TTL', (run) => findStaleParts(run, 'video'), {
    id: 'cache-expires',
    role: 'invariant',
    scenarios: ['page'],
  }),
  always(
    'A gateway serves a cached video without calling the service',
    (run) => findRedundantCalls(run, 'videos', ({ http }) => http!.path),
    {
      id: 'cache-hits',
      role: 'performance',
      scenarios: ['page'],
      precondition: 'the gateway receives a request',
      when: (run) => run.calls('gateway').length > 0,
    },
  ),
  always(
    'The browser loads a page with one request',
    (run) => {
      const calls = [...serviceCalls(run), ...run.calls('gateway')].filter(
        ({ from }) => from === 'browser',
      )
      return browserRequests(run)
        .filter(isPage)
        .flatMap(({ request, event }) => {
          // A retry at another gateway has the same path, so it does not count again.
          const own = calls.filter((call) => call.request === request)
          const count = new Set(own.map(({ http }) => http?.path)).size
          return count <= 1
            ? []
            : { event, because: `The browser sent ${count} requests for a page; expected 1.` }
        })
    },
    { id: 'one-request-per-page', role: 'performance', scenarios: ['page'] },
  ),
  always(
    'P95 latency of reading comments is at most 200 ms',
    (run) => limitLatency(run, 'readers', 200),
    { id: 'comments-latency', role: 'performance', scenarios: ['ranking'] },
  ),
  always('Requests above the rate limit get 429 with Retry-After', findRateLimitViolations, {
    id: 'rate-limit',
    role: 'invariant',
    scenarios: ['flood'],
  }),
  always(
    'The gateway returns 504 for a timeout and 502 for other service failures',
    findWrongGatewayErrors,
    { id: 'gateway-errors', role: 'invariant', scenarios: ['service-outage'] },
  ),
  always(
    'P95 latency during a service outage is at most 500 ms',
    (run) => limitLatency(run, 'visitors', 500),
    { id: 'outage-latency', role: 'performance', scenarios: ['service-outage'] },
  ),
  sometimes(
    'The gateway returns both 504 and 502',
    (run) => (findStatus(run, 504).length > 0 ? findStatus(run, 502) : []),
    {
      id: 'outage-observed',
      role: 'demonstration',
      scenarios: ['service-outage'],
      never: 'The gateway never returned 504, or never returned 502',
    },
  ),
  sometimes(
    'Another gateway serves a request after a crash',
    (run) => {
      const calls = run.calls('gateway')
      const failed = new Set(
        calls.filter(({ outcome }) => outcome === 'lost').map((it) => it.request),
      )
      return calls
        .filter(({ request, outcome }) => outcome === 'ok' && failed.has(request))
        .map(({ event, to, http }) => ({
          event,
          because: `The browser retried ${http!.path} at ${to}.`,
        }))
    },
    {
      id: 'failover',
      role: 'demonstration',
      scenarios: ['gateway-dies'],
      when: (run) => run.knobs.gateways > 1 && run.calls('gateway').length > 0,
      never: 'No other gateway served a request after a crash',
    },
  ),

  compare('The gateway rejects invalid tokens that one service accepts on its own', {
    id: 'central-authentication',
    runs: { direct: { scenario: 'expired', variant: 'naive' }, gateway: { scenario: 'expired' } },
    measure: (run) => browserRequests(run).filter((it) => findDefect(it) && isServed(it)).length,
    unit: 'invalid requests served',
    holds: ({ direct, gateway }) => direct > 0 && gateway === 0,
  }),
  compare('Composition is faster than sequential requests but not than parallel requests', {
    id: 'composition-latency',
    runs: {
      sequential: { scenario: 'page', variant: 'naive', knobs: { parts: 'in-turn' } },
      parallel: { scenario: 'page', variant: 'naive' },
      gateway: { scenario: 'page' },
    },
    measure: (run) => run.metric('visitors.watch').p50 ?? 0,
    unit: 'ms per page',
    holds: ({ sequential, parallel, gateway }) => gateway * 2 < sequential && gateway >= parallel,
  }),
  compare('Ranking in the gateway delays requests that need no ranking', {
    id: 'business-logic-bottleneck',
    runs: {
      inGateway: { scenario: 'ranking', variant: 'logic-inside' },
      inService: { scenario: 'ranking' },
    },
    measure: (run) => p95LatencyMs(run, 'readers'),
    unit: 'ms (P95 of reading comments)',
    holds: ({ inGateway, inService }) => inGateway > 2 * inService,
  }),
  compare('A gateway crash fails requests with one instance but not with two', {
    id: 'redundant-gateways',
    runs: {
      one: { scenario: 'gateway-dies', knobs: { gateways: 1 } },
      two: { scenario: 'gateway-dies' },
    },
    measure: (run) => browserRequests(run).filter(isFailed).length,
    unit: 'failed requests',
    holds: ({ one, two }) => one > 0 && two === 0,
  }),
]
