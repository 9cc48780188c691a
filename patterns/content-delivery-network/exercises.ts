import {
  always,
  crash,
  delay,
  drop,
  exercise,
  partition,
  pause,
  type Run,
  type Witness,
} from 'orrery'
import {
  type Call,
  type FileHistory,
  fileName,
  findOldVersions,
  findRedundantFetches,
  findStampede,
  findTtlViolations,
  findWrongResponses,
  hasFaults,
  listCalls,
  listExpiredResponses,
  listHistories,
  listInvalidRequests,
  listOldResponses,
  listPushes,
  listUploads,
  maxPeak,
  measurePeak,
  originFetches,
  readTtl,
  wasCleared,
} from './checks.ts'

/** Checks the Cache-Control header of every file that the origin pushed or returned. */
function findInvalidPolicies(run: Run): Witness[] {
  const { ttlMs, staleSeconds } = run.knobs
  const [low, high] = [Math.ceil(ttlMs / 2_000), ttlMs / 1_000]
  const messages = [
    ...listPushes(run).map(({ event, http }) => ({ event, message: http!.request })),
    ...originFetches(run)
      .filter(({ http }) => http!.status === 200 || http!.status === 304)
      .map(({ endEvent, http }) => ({ event: endEvent, message: http!.response! })),
  ]
  return messages.flatMap(({ event, message }) => {
    const header = message.headers['cache-control'] ?? ''
    const report = (expected: string, requirement?: string) => ({
      event,
      because: `The origin sent \`${header}\`; expected ${expected}.`,
      requirement,
    })
    const ttl = readTtl(header)
    const browserTtl = Number(/max-age=(\d+)/.exec(header)?.[1] ?? 0)
    if (!Number.isInteger(ttl)) return report('a TTL in whole seconds', 'ttl-range')
    if (ttl < low || Math.max(ttl, browserTtl) > high)
      return report(`a TTL from ${low} to ${high} s`, 'ttl-range')
    const directives = header.split(',').map((directive) => directive.trim())
    const missing = ['public', `stale-if-error=${staleSeconds}`].find(
      (directive) => !directives.includes(directive),
    )
    return missing ? report(`it to include \`${missing}\``, 'header-unchanged') : []
  })
}

const limits = { uploadMs: 500, fetches: 20, retryMs: 2_000, responseMs: 4_000, slackMs: 50 }

/** Counts an unconfirmed upload as unanswered, so that failing quickly cannot reach the target. */
function measureUploadMs(run: Run): number {
  const latencies = listUploads(run).map(({ http, latencyMs }) =>
    http!.status === 204 ? latencyMs! : run.endMs,
  )
  return Math.ceil(Math.max(0, ...latencies))
}

/** Returns the periods in which an instance was crashed, paused, or partitioned. */
function listOutages(run: Run) {
  const list = (begin: string, end: string) =>
    run.events(begin).map(({ instance, peer, atMs }) => ({
      kind: begin,
      parties: [instance, peer],
      fromMs: atMs,
      untilMs:
        run.events(end).find((it) => it.instance === instance && it.atMs >= atMs)?.atMs ??
        run.endMs,
    }))
  return [...list('crash', 'restart'), ...list('pause', 'unpause'), ...list('partition', 'heal')]
}

/** Returns the status with which the starting code rejects an invalid request. */
function getRejectionStatus({ to, method, http }: Call): number {
  if (to.startsWith('origin')) return 404
  if (http!.path.includes('%') || http!.request.headers['cache-control']) return 400
  return method.startsWith('POST') ? 405 : 401
}

const rejectionHeaders: Record<number, string> = { 401: 'www-authenticate', 405: 'allow' }

function findWrongRejections(run: Run): Witness[] {
  return listInvalidRequests(run).flatMap((request) => {
    const { to, method, http, event, endEvent } = request
    const expected = getRejectionStatus(request)
    const header = rejectionHeaders[expected]
    if (http!.status === expected && (!header || http!.response!.headers[header])) return []
    const suffix = header ? ` with the header \`${header}\`` : ''
    const because = `${to} returned ${http!.status ?? 'no response'} for the invalid request ${method.split(' ')[0]} ${http!.path}; expected ${expected}${suffix}.`
    return { event: Math.max(event, endEvent), because, requirement: 'errors-unchanged' }
  })
}

function findUploadErrors(run: Run, upload: Call): Witness[] {
  const { sentMs, latencyMs = run.endMs - sentMs, http } = upload
  const report = (observed: string, expected: string, requirement?: string) => [
    {
      event: Math.max(upload.event, upload.endEvent),
      because: `The upload of ${fileName(upload)} ${observed}; expected ${expected}.`,
      requirement,
      subject: fileName(upload),
    },
  ]
  if (latencyMs > limits.responseMs)
    return report(
      `took ${Math.round(latencyMs)} ms`,
      `a response within ${limits.responseMs} ms`,
      'purge-gives-up',
    )
  const outages = listOutages(run).filter(
    ({ fromMs, untilMs }) => fromMs <= sentMs + latencyMs && untilMs >= sentMs,
  )
  // The write can fail while the database is down. Other checks find a false confirmation.
  if (outages.some(({ kind, parties }) => kind === 'crash' && parties.includes('database/origin')))
    return http!.status === 204 || http!.status! >= 500
      ? []
      : report(
          `returned ${http!.status} while the database was down`,
          'a server error',
          'errors-unchanged',
        )
  const isUnreachable = outages.some(
    ({ fromMs, untilMs }) => fromMs <= sentMs && untilMs > sentMs + limits.responseMs,
  )
  if (http!.status === 204 && isUnreachable)
    return report('returned 204 although an edge server was unreachable', '503', 'purge-gives-up')
  if (http!.status !== 204) {
    const observed = `returned ${http!.status} after ${Math.round(latencyMs)} ms`
    if (!outages.some(({ untilMs }) => untilMs > sentMs + 1_000))
      return report(observed, '204 after a retry', 'purge-retried')
    if (http!.status !== 503 || latencyMs < limits.retryMs)
      return report(observed, `503 after at least ${limits.retryMs} ms`, 'purge-gives-up')
  }
  // A lost or delayed message makes an edge server unhealthy without causing an outage.
  if (outages.length === 0 && hasFaults(run)) return []
  const late = listOldResponses(run, upload).find(
    (it) => it.sentMs > sentMs + limits.uploadMs && !outages.some((o) => o.parties.includes(it.to)),
  )
  if (!late) return []
  return report(
    `had not reached the healthy ${late.to} after ${Math.round(late.sentMs - sentMs)} ms`,
    `at most ${limits.uploadMs} ms`,
    'healthy-edge-purged',
  )
}

function findMissedTargets(run: Run): Witness[] {
  if (hasFaults(run)) return []
  const [uploadMs, fetches] = [measureUploadMs(run), originFetches(run).length]
  if (uploadMs > limits.uploadMs)
    return [
      {
        because: `An upload took ${uploadMs} ms; expected at most ${limits.uploadMs} ms.`,
        requirement: 'cheap-upload',
      },
    ]
  const because = `The origin received ${fetches} file requests; expected at most ${limits.fetches}.`
  return fetches > limits.fetches ? [{ because, requirement: 'cheap-upload' }] : []
}

/** Finds file requests that waited for something other than one fetch of the same URL. */
function findNeedlessWaits(run: Run): Witness[] {
  // The margin includes the network latency between the visitor and the edge server.
  const marginMs = limits.slackMs + 5
  const existing = listHistories(run).filter(({ name }) => name !== 'missing.svg')
  return existing.flatMap(({ edge, name, requests, fetches }) =>
    requests.flatMap(({ event, sentMs, endMs = run.endMs }) => {
      const ends = fetches
        .filter((fetch) => fetch.sentMs <= sentMs + marginMs)
        .map((fetch) => fetch.endMs ?? run.endMs)
      const delayMs = endMs - Math.max(sentMs + 5, ...ends) - 5
      if (delayMs <= limits.slackMs) return []
      const because = `${edge} delayed a request for ${name} by a further ${Math.round(delayMs)} ms; expected at most ${limits.slackMs} ms.`
      return { event, because, requirement: 'shared-fetch-ends', subject: name }
    }),
  )
}

/** Each request has its own session cookie, which identifies the fetches that it started. */
const listOwnFetches = (request: Call, fetches: Call[]) =>
  fetches.filter(
    ({ http }) => http!.request.headers.cookie === request.http!.request.headers.cookie,
  )

/** Finds requests for a cart or a missing file that were delayed or received another response. */
function findUnsharedErrors(run: Run): Witness[] {
  const carts = {
    name: 'cart',
    requests: listCalls(run, 'edge', 'GET /cart'),
    fetches: listCalls(run, 'origin', 'GET /cart').filter(({ from }) => from.startsWith('edge')),
  }
  const missing = listHistories(run).filter(({ name }) => name === 'missing.svg')
  return [carts, ...missing].flatMap(({ name, requests, fetches }) =>
    requests.flatMap((request) => {
      const [own, repeated] = listOwnFetches(request, fetches)
      if (!own) return []
      const report = (event: number, problem: string) => ({
        event,
        because: `A ${name} request ${problem}.`,
        requirement: 'private-responses',
      })
      if (repeated)
        return report(repeated.event, 'started a second fetch; expected it to use its first one')
      const ends = fetches
        .filter((fetch) => fetch !== own && fetch.sentMs <= request.sentMs + limits.slackMs)
        .map((fetch) => fetch.endMs ?? run.endMs)
      const queuedMs = own.sentMs - Math.max(request.sentMs + 5, ...ends)
      if (queuedMs > limits.slackMs)
        return report(
          own.event,
          `queued for a further ${Math.round(queuedMs)} ms before its own fetch; expected at most ${limits.slackMs} ms`,
        )
      const heldMs = (request.endMs ?? run.endMs) - 5 - (own.endMs ?? run.endMs)
      if (heldMs > limits.slackMs)
        return report(
          own.endEvent,
          `waited ${Math.round(heldMs)} ms after its own fetch; expected at most ${limits.slackMs} ms`,
        )
      if (own.outcome !== 'ok' || !request.http!.response) return []
      const changed = findChangedHeader(request.http!.response.headers, own.http!.response!.headers)
      return changed
        ? report(request.endEvent, `received a wrong \`${changed}\` header; expected the origin's`)
        : []
    }),
  )
}

/** Finds 404 responses that were shared, and errors whose status does not match their cause. */
function findWrongErrors(run: Run): Witness[] {
  const countNotFound = (calls: Call[]) => calls.filter((it) => it.http!.status === 404).length
  return listHistories(run).flatMap(({ edge, name, requests, fetches }): Witness[] => {
    const [served, fetched] = [countNotFound(requests), countNotFound(fetches)]
    if (served > fetched) {
      const because = `${edge} returned 404 for ${name} ${served} times but received it in only ${fetched} of its fetches; expected one fetch for each response that is not shareable.`
      return [{ event: requests.at(-1)!.endEvent, because, requirement: 'private-responses' }]
    }
    return requests.flatMap(({ http, sentMs, endMs = run.endMs, endEvent }) => {
      const status = http!.status ?? 0
      const expected: number[] = fetches
        .filter((it) => it.outcome !== 'ok' && it.endMs! >= sentMs && it.endMs! <= endMs)
        .map(({ outcome }) => (outcome === 'timeout' ? 504 : 502))
      if (status < 500 || expected.length === 0 || expected.includes(status)) return []
      const because = `${edge} returned ${status} for ${name}; expected ${expected[0]}.`
      return { event: endEvent, because }
    })
  })
}

/** Finds fetches that did not revalidate the copy that the edge server had. */
function findMissingRevalidations(run: Run): Witness[] {
  return listHistories(run).flatMap((history) =>
    history.fetches.flatMap(({ event, sentMs, http }) => {
      const hasCopy = history.fetches.some(
        (it) =>
          it.outcome === 'ok' &&
          it.http!.status === 200 &&
          it.endMs! < sentMs &&
          !wasCleared(run, history, it.sentMs, sentMs),
      )
      if (!hasCopy || http!.request.headers['if-none-match']) return []
      const because = `${history.edge} fetched ${history.name} without the ETag of its copy; expected \`If-None-Match\`.`
      return { event, because, subject: history.name }
    }),
  )
}

type HeaderValues = Readonly<Record<string, string | undefined>>

const originHeaders = ['content-type', 'cache-control', 'etag']

const findChangedHeader = (served: HeaderValues, original: HeaderValues) =>
  originHeaders.find((name) => original[name] && served[name] !== original[name])

/** Lists the copies of a file that had reached the edge server by the end of a request. */
function listCopies({ fetches, pushes }: FileHistory, request: Call) {
  const fetched = fetches
    .filter(({ outcome, endMs }) => outcome === 'ok' && endMs! <= request.endMs!)
    .map(({ sentMs, http }) => ({ createdMs: sentMs, headers: http!.response!.headers }))
  const pushed = pushes
    .filter(({ startedMs = Infinity }) => startedMs <= request.endMs!)
    .map(({ startedMs, http }) => ({ createdMs: startedMs!, headers: http!.request.headers }))
  return [...fetched, ...pushed]
}

/** A request that shares a successful fetch can count as either a hit or a miss. */
function listCacheResults(history: FileHistory, request: Call): string[] {
  const getResult = ({ outcome }: Call) => (outcome === 'ok' ? 'MISS' : 'STALE')
  const ended = history.fetches.filter(
    ({ endMs = -1 }) => endMs >= request.sentMs && endMs <= request.endMs!,
  )
  const own = listOwnFetches(request, ended)
  if (own.length > 0) return own.map(getResult)
  const results: string[] = ended.map(getResult)
  const isFresh = listCopies(history, request).some(
    ({ createdMs, headers }) =>
      request.startedMs! < createdMs + readTtl(headers['cache-control']) * 1_000,
  )
  return isFresh || results.includes('MISS') ? [...results, 'HIT'] : results
}

/** Compares the headers of each file response with the copies that the edge server received. */
function findWrongHeaders(run: Run): Witness[] {
  return listHistories(run).flatMap((history) =>
    history.requests.flatMap((request) => {
      const { http, endMs = run.endMs, endEvent: event } = request
      if (http!.status !== 200) return []
      const { headers } = http!.response!
      const report = (observed: string, expected: string) => ({
        event,
        because: `${history.edge} served ${history.name} ${observed}; expected ${expected}.`,
        subject: history.name,
      })
      const missing = [...originHeaders, 'age', 'x-cache'].find((name) => !headers[name])
      if (missing)
        return report(
          `without the header \`${missing}\``,
          'the same headers as in the starting code',
        )
      const copies = listCopies(history, request).filter(
        (copy) => !findChangedHeader(headers, copy.headers),
      )
      if (copies.length === 0) return report('with changed headers', "the origin's headers")
      const hasAge = ({ createdMs }: { createdMs: number }) =>
        [endMs - limits.slackMs - 5, endMs - 5, endMs].some(
          (atMs) => headers.age === String(Math.floor((atMs - createdMs) / 1_000)),
        )
      if (!copies.some(hasAge))
        return report(`with \`age: ${headers.age}\``, 'the age of its copy in seconds')
      const results = listCacheResults(history, request)
      // `findTtlViolations` reports an expired copy that was served without a fetch.
      if (results.length === 0 || results.includes(headers['x-cache']!)) return []
      return report(`with \`x-cache: ${headers['x-cache']}\``, `\`${results[0]}\``)
    }),
  )
}

/** Finds a response of the origin that does not let the edge servers reuse it for one TTL. */
function findUncachedFiles(run: Run): Witness[] {
  const expected = run.knobs.ttlMs / 1_000
  return originFetches(run).flatMap(({ from, http, endEvent: event }) => {
    if (http!.response === undefined) return []
    const header = http!.response.headers['cache-control'] ?? ''
    const report = (problem: string, requirement?: string) => ({
      event,
      because: `The origin sent \`${header}\`${problem}`,
      requirement,
    })
    if (/private|no-store|no-cache/.test(header))
      return report(
        `, so ${from} kept no copy. Expected a header that lets all visitors share one.`,
        'shared-copy',
      )
    if (readTtl(header) === expected) return []
    return report(`. Expected a TTL of ${expected} s in \`max-age\`, which counts seconds.`)
  })
}

const graceMs = 500

/** Finds an expired copy that was too old to serve, or that was served without a fetch. */
function findUnrefreshedCopies(run: Run): Witness[] {
  return listExpiredResponses(run).flatMap((response) => {
    const { event, summary, overdueMs, isPermitted, request, history } = response
    if (isPermitted) return []
    if (overdueMs > graceMs)
      return {
        event,
        because: `${summary}; expected it to wait for the origin after ${graceMs} ms.`,
        subject: history.name,
      }
    const isRefreshing = history.fetches.some(
      ({ sentMs, endMs = run.endMs }) =>
        sentMs <= request.endMs! + limits.slackMs && endMs >= request.sentMs,
    )
    return isRefreshing
      ? []
      : {
          event,
          because: `${summary} and started no fetch; expected one.`,
          requirement: 'revalidates-once',
          subject: history.name,
        }
  })
}

/** Finds a visitor who waited although the edge server had a copy that had only just expired. */
function findBlockedVisitors(run: Run): Witness[] {
  return listHistories(run).flatMap((history) =>
    history.requests.flatMap((request) => {
      const { sentMs, latencyMs = run.endMs - sentMs } = request
      const copy = history.fetches.findLast(
        ({ outcome, endMs }) => outcome === 'ok' && endMs! < sentMs,
      )
      if (!copy || latencyMs <= limits.slackMs) return []
      if (wasCleared(run, history, copy.sentMs, sentMs + latencyMs)) return []
      const ttlMs = readTtl(copy.http!.response!.headers['cache-control']) * 1_000
      const overdueMs = Math.round(sentMs - copy.sentMs - ttlMs)
      // The margin covers the time that the request takes to reach the edge server.
      if (!(overdueMs < graceMs - 20)) return []
      return {
        event: Math.max(request.event, request.endEvent),
        because: `A visitor waited ${Math.round(latencyMs)} ms for ${history.name}, although the copy at ${history.edge} had expired only ${Math.max(0, overdueMs)} ms earlier; expected an immediate response.`,
        requirement: 'serves-stale',
        subject: history.name,
      }
    }),
  )
}

/** The first response for the logo arrives after the purge that makes it obsolete. */
const lateResponse = delay('origin', 'edge#1', 1, 1_500)

const backoffReason =
  'Each failed attempt already takes a round trip, and the task sets no limit on the retry rate.'

export default [
  exercise({
    id: 'allow-caching',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Let the edge servers keep the logo',
    task: 'The origin forbids caching, so every visitor waits for a round trip to California. Change the header that `cacheControl` returns.',
    checklist: [
      { id: 'shared-copy', text: 'All visitors of an edge server share one copy.' },
      { text: 'The copy expires after `ttlMs` milliseconds.' },
    ],
    hint: 'Replace `no-store` with the directive that gives the TTL in seconds.',
    success:
      'One header has turned most requests into hits, without any change to the edge servers.',
    question: 'Why must a shopping cart not have this header?',
    answer:
      'The edge server finds a copy by its URL, so it would show the first cart that it fetched to every visitor until the TTL ended. A personal response needs `private` or `no-store`.',
    scenario: 'two-regions',
    variant: 'no-cache',
    editable: ['lib/cache-policy.ts'],
    trials: [{ knobs: { ttlMs: 2_000 } }],
    check: always('The edge servers may reuse each file for one TTL', findUncachedFiles, {
      id: 'files-are-cacheable',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'not-all-at-once',
    title: 'Prevent a stampede after a release',
    alias: 'add-ttl-jitter',
    level: 'rebuild',
    section: 'when-many-copies-expire-together',
    task: 'The origin gives every file the same TTL, so all pushed files expire together. Change the `Cache-Control` header so that they do not.',
    checklist: [
      {
        text: 'After a release, the origin receives at most 20 file requests in any second if `ttlMs` is at least 9 s.',
        checks: ['spread-expiry', 'origin-peak'],
      },
      {
        id: 'ttl-range',
        text: 'Every TTL is a whole number of seconds, at least half of `ttlMs` and at most `ttlMs`.',
      },
    ],
    constraints: [
      {
        id: 'header-unchanged',
        text: 'The header keeps `public`, and its `stale-if-error` value still follows the parameter `staleSeconds`.',
      },
      '`ttlMs` can be from 2 to 14 s.',
    ],
    success: 'This is TTL jitter.',
    question:
      'Why does the peak fall although the total number of requests to the origin does not?',
    hint: 'The origin calls `cacheControl` in `lib/cache-policy.ts` once for each copy that it pushes or returns. Consider how many different expiry times the permitted range offers.',
    answer:
      'Every copy still expires and is revalidated by the next request, so the work is not removed. It is spread over several seconds, in which the origin can keep up. The total even rises in the long run, because the average TTL is shorter.',
    scenario: 'release',
    variant: 'no-purge',
    editable: ['lib/cache-policy.ts'],
    trials: [
      { knobs: { ttlMs: 9_000, staleSeconds: 30 }, seeds: 1 },
      { knobs: { ttlMs: 14_000, rate: 30, staleSeconds: 0 }, seeds: 1 },
    ],
    skip: {
      scenarios: {
        'two-regions': 'This scenario needs the purge, which the next exercise adds.',
        page: 'The page loads before any file expires.',
        'popular-file': 'This scenario tests the edge server, which is not editable.',
        'new-logo': 'The next exercise adds the purge.',
        'hit-ratio': 'The permitted range of TTLs already determines the hit ratio.',
      },
      duplicate: 'The header does not depend on the delivery of messages.',
      crash: 'The header does not depend on stored state.',
    },
    targets: [
      {
        title: 'Peak file requests at the origin',
        unit: '1/s',
        atMost: maxPeak,
        measure: (run) => measurePeak(run).count,
      },
    ],
    check: always(
      'Files expire at different times within the permitted TTL',
      (run) => [
        ...findInvalidPolicies(run),
        ...(run.scenario === 'release' ? findStampede(run) : []),
      ],
      { id: 'spread-expiry', role: 'performance', scenarios: ['release', 'origin-dies'] },
    ),
  }),

  exercise({
    id: 'a-new-logo',
    title: 'Invalidate a changed file',
    alias: 'purge-after-upload',
    level: 'rebuild',
    section: 'purge-a-changed-file',
    task: 'After an upload, the edge servers keep serving the old file until its TTL ends. Change the origin so that an upload of any file also removes the old copies.',
    checklist: [
      {
        text: 'An upload returns 204 only when the file is stored and no later request to any edge server can receive an older version.',
        checks: ['upload-invalidates', 'no-old-version'],
      },
      {
        id: 'purge-retried',
        text: 'If an edge server is down or unresponsive or a message is lost, the upload still returns 204 if the problem ends within 1 s.',
      },
      {
        id: 'purge-gives-up',
        text: 'If an edge server never confirms, the upload returns 503, no sooner than 2 s after it began. It always responds within 4 s.',
      },
      {
        id: 'healthy-edge-purged',
        text: 'A healthy edge server stops serving the old version within 500 ms of the upload, even if another one is unavailable.',
      },
    ],
    constraints: [
      {
        id: 'cheap-upload',
        text: 'Without faults, each upload takes at most 500 ms, and the origin receives at most 20 file requests in the whole scenario.',
      },
      {
        id: 'errors-unchanged',
        text: 'An unknown file still returns 404, and a failed database write still causes a 5xx status.',
      },
      'A client can repeat an upload, and the number of edge servers varies.',
      'The database responds within 400 ms.',
    ],
    success: 'This is invalidation by purge. A confirmed upload is now visible in every region.',
    question:
      'What does a versioned URL such as `logo.3f9a.svg` achieve that this solution cannot?',
    hint: "`instances('edge')` lists the edge servers, and `sendToEdge(edge, 'DELETE', name)` from `lib/admin.ts` makes one attempt to purge a file. A push does not replace a fresh copy. Consider what an edge server fetches if the purge arrives before the database has the new version.",
    answer:
      'A purge reaches only the CDN, so a browser can keep the old file until its own copy expires. No cache has an old copy of a new URL, so a versioned file needs no purge and can have a very long TTL. The page that refers to the file must still be purged or have a short TTL.',
    scenario: 'new-logo',
    variant: 'no-purge',
    editable: ['lib/uploads.ts'],
    trials: [
      {
        faults: [
          crash('edge#1').at(950, { restartAfterMs: 900 }),
          crash('edge#2').at(2_750, { restartAfterMs: 500 }),
        ],
        seeds: 1,
      },
      { faults: [crash('edge#2').at(950, { restartAfterMs: 6_450 })], seeds: 1 },
      // Five responses precede the first purge on this link.
      { faults: [drop('origin', 'edge#2', 6)], seeds: 1 },
      {
        knobs: { unusualRequests: 'on' },
        faults: [partition('origin', 'edge#1').from(950).until(7_400)],
        seeds: 1,
      },
      {
        faults: [
          pause('edge#2').from(950).until(7_400),
          pause('database/origin').from(950).until(1_350),
        ],
        seeds: 1,
      },
      {
        knobs: { edges: 1 },
        faults: [crash('database/origin').at(1_750, { restartAfterMs: 500 })],
        seeds: 1,
      },
      { faults: [pause('database/origin').from(950).until(1_350)], seeds: 1 },
      { faults: [lateResponse], seeds: 1 },
    ],
    skip: {
      scenarios: {
        'two-regions': 'The main scenario already replaces the logo.',
        release: 'This scenario has no uploads.',
        page: 'This scenario has no uploads.',
        'popular-file': 'This scenario has no uploads.',
        'hit-ratio': 'This scenario has no uploads.',
      },
      duplicate: 'An immediate repetition of an upload or a purge does not change the result.',
    },
    targets: [
      {
        title: 'Outdated responses',
        atMost: 0,
        measure: (run) => findOldVersions(run).length,
      },
      { title: 'Slowest upload', unit: 'ms', atMost: limits.uploadMs, measure: measureUploadMs },
      {
        title: 'File requests at the origin',
        atMost: limits.fetches,
        measure: (run) => originFetches(run).length,
      },
    ],
    check: always(
      'An upload replaces the file at every edge server or reports a failure',
      (run) => [
        ...findOldVersions(run),
        ...listUploads(run).flatMap((upload) => findUploadErrors(run, upload)),
        ...findMissedTargets(run),
        ...findWrongRejections(run),
      ],
      { id: 'upload-invalidates', role: 'performance', scenarios: ['new-logo'] },
    ),
    equivalentMutants: {
      'lib/uploads.ts remove-sleep sleep(100)': backoffReason,
      'lib/uploads.ts remove-sleep sleep(200)': backoffReason,
    },
  }),

  exercise({
    id: 'one-fetch-for-all',
    title: 'Collapse concurrent cache misses',
    alias: 'collapse-requests',
    level: 'rebuild',
    section: 'when-a-popular-file-is-missing',
    task: 'The edge server sends every cache miss to the origin, even if it is already fetching the same URL. Make concurrent misses share one fetch.',
    checklist: [
      {
        text: 'Concurrent misses with the same cache key share one fetch if its response is shareable.',
        checks: ['collapse-misses', 'one-fetch-per-miss'],
      },
      {
        text: 'If that fetch fails, each waiting request receives the stale copy, or the same 502 or 504 status as it does now. The next request starts a new fetch.',
        checks: ['collapse-misses', 'no-avoidable-errors'],
        trials: ['failed-fetches'],
      },
      {
        id: 'private-responses',
        text: 'A response that is not shareable, such as a cart or a 404 response, goes only to the request that started the fetch. The others then start their own fetches in parallel, within 50 ms.',
        checks: ['collapse-misses', 'correct-responses'],
      },
      {
        text: 'A request that arrives after a purge does not share a fetch that started before the purge.',
        checks: ['no-old-version'],
      },
    ],
    constraints: [
      {
        id: 'shared-fetch-ends',
        text: 'All requests that share a fetch receive its outcome within 50 ms, and none waits for another key.',
      },
      'The edge server keeps its other behavior, including TTLs, revalidation, `stale-if-error`, response headers, pushes, purges, and the rejection of invalid requests.',
    ],
    success: 'This is request collapsing.',
    question: 'Why does request collapsing not prevent the stampede in the release scenario?',
    hint: 'Many requests can await one promise. Decide where `load` can keep the promise of `refresh` so that a purge discards it, and when to remove it. You know `entry.isShareable` only after the response has arrived.',
    answer:
      'Request collapsing merges only requests for the same cache key at the same edge server. If 20 files expire together at two edge servers, the origin still receives 40 requests. TTL jitter spreads those requests over time, and an origin shield merges the requests of different edge servers.',
    scenario: 'popular-file',
    variant: 'no-collapsing',
    editable: ['edge.ts'],
    trials: [
      {
        name: 'failed-fetches',
        faults: [
          crash('origin').at(250, { restartAfterMs: 200 }),
          crash('origin').at(1_300, { restartAfterMs: 900 }),
        ],
        seeds: 2,
      },
      { name: 'failed-fetches', faults: [pause('origin').from(150).until(2_250)], seeds: 1 },
      {
        name: 'failed-fetches',
        scenario: 'hit-ratio',
        knobs: { ttlMs: 2_000, staleSeconds: 0 },
        faults: [crash('origin').at(1_000)],
        seeds: 1,
      },
      // Revalidations time out while the edge server has stale copies.
      {
        name: 'failed-fetches',
        scenario: 'hit-ratio',
        knobs: { ttlMs: 2_000 },
        faults: [pause('origin').from(900).until(4_400)],
        seeds: 1,
      },
      { scenario: 'new-logo', knobs: { unusualRequests: 'on' }, seeds: 1 },
      // The fetch from before the purge ends while the fetch from after it is still in flight.
      {
        scenario: 'new-logo',
        knobs: { edges: 2, ttlMs: 10_000 },
        faults: [
          delay('origin', 'edge#1', 1, 1_200),
          pause('database/origin').from(1_150).until(1_850),
        ],
        seeds: 1,
      },
      // The 23rd message is the push of the logo, which then arrives after the first purge.
      {
        scenario: 'new-logo',
        knobs: { edges: 2, filled: 'push', ttlMs: 10_000 },
        faults: [delay('origin', 'edge#1', 23, 950)],
        seeds: 1,
      },
    ],
    skip: {
      scenarios: {
        'two-regions': 'The main scenario already tests hits and misses.',
        release: 'The origin crash scenario also tests pushes and expiry.',
        page: 'The page requests each file only once.',
        'hit-ratio': 'The main scenario already tests hits and misses.',
      },
      duplicate:
        'A duplicated request is one more concurrent miss, which the scenario already has.',
    },
    check: always(
      'Concurrent misses share one fetch without needless waiting',
      (run) => [
        ...findWrongRejections(run),
        ...findWrongResponses(run),
        ...findRedundantFetches(run),
        ...findNeedlessWaits(run),
        ...findUnsharedErrors(run),
        ...findWrongErrors(run),
        ...findMissingRevalidations(run),
        ...findTtlViolations(run),
        ...findWrongHeaders(run),
      ],
      { id: 'collapse-misses', role: 'performance' },
    ),
  }),

  exercise({
    id: 'refresh-in-background',
    level: 'extension',
    section: 'how-it-works',
    title: 'Hide the round trip after a copy expires',
    task: 'Whenever a copy expires, the next visitor waits for the origin, although the file has rarely changed. Let the edge server answer that visitor immediately and refresh the copy in the background.',
    checklist: [
      {
        id: 'serves-stale',
        text: `For ${graceMs} ms after a copy expires, requests receive it without waiting.`,
      },
      {
        id: 'revalidates-once',
        text: 'Such a request starts a fetch, unless one for that file is already in flight.',
      },
      { text: 'A request for an older copy waits for the origin, as it does now.' },
      { text: 'A background fetch can fail without crashing the edge server.', trials: ['outage'] },
    ],
    constraints: [
      { text: 'A purged copy is never served.', checks: ['no-old-version'] },
      {
        text: '`stale-if-error` still applies after a failed fetch.',
        checks: ['no-avoidable-errors'],
      },
      {
        text: 'Each visitor receives the requested file or their own cart.',
        checks: ['correct-responses'],
      },
      `The ${graceMs} ms apply to every file, so you need not read them from a header.`,
    ],
    hint: '`get` can call `load` without awaiting it. An unhandled rejection ends a Node.js process.',
    success: 'This is `stale-while-revalidate`. Popular files no longer make any visitor wait.',
    question: 'Which files does this not help, and what does it cost?',
    answer:
      'It does not help a file that has no requests shortly after its expiry, or one that the edge server has never fetched. The cost is that a visitor can receive an old version for up to 500 ms longer than the TTL.',
    scenario: 'hit-ratio',
    knobs: { ttlMs: 2_000 },
    editable: ['edge.ts'],
    trials: [
      { name: 'outage', faults: [crash('origin').at(1_000)], seeds: 1 },
      { name: 'outage', faults: [pause('origin').from(1_000).until(1_900)], seeds: 1 },
      // The logo expires shortly before its second replacement.
      { scenario: 'new-logo', knobs: { ttlMs: 2_000 }, seeds: 1 },
    ],
    skip: {
      scenarios: {
        release: 'The main scenario already tests expiry.',
        page: 'The page loads before any file expires.',
        'origin-dies': 'The trials already crash the origin.',
      },
      duplicate: 'A duplicated request is one more request for the same file.',
    },
    suspends: ['ttl-respected'],
    check: always(
      'A copy that has just expired is served immediately and refreshed',
      (run) => [
        ...findBlockedVisitors(run),
        ...findUnrefreshedCopies(run),
        ...findRedundantFetches(run),
      ],
      { id: 'stale-while-revalidate', role: 'performance' },
    ),
  }),
]
