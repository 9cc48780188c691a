import {
  always,
  type CallView,
  compare,
  eventually,
  forRequirement,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

function isStep({ action, id, text }: Record<string, unknown>): boolean {
  if (action === 'reload') return true
  if (action === 'delete') return typeof id === 'string'
  return (
    (action === 'post' || action === 'reply') && typeof id === 'string' && typeof text === 'string'
  )
}

export const requestRules: RequestRules = {
  visit: {
    isValid: ({ body }) => typeof body.id === 'string' && body.steps.every(isStep),
    // Two visits that post the same comment repeat each other.
    identify: ({ body }) => body.steps[0].id ?? body.id,
  },
  read: { isValid: ({ body }) => Object.values(body.token).every(Number.isInteger) },
}

interface Comment {
  id: string
  text: string
  replyTo: string | null
}

const localLimitMs = 15

const isOk = ({ outcome }: CallView): boolean => outcome === 'ok'
const isFromPhone = ({ from }: CallView): boolean => from === 'phone'
export const writtenId = ({ payload }: CallView): string => payload.comment?.id ?? payload.id
const listComments = ({ result }: CallView): Comment[] => result?.comments ?? []
export const listIds = (read: CallView): string[] => listComments(read).map(({ id }) => id)
export const listPages = (run: Run): CallView[] => run.calls('replica', 'read').filter(isOk)
export const listCalls = (run: Run, method: string): CallView[] =>
  run.calls('replica', method).filter(isFromPhone)
const listWrites = (run: Run): CallView[] => [
  ...listCalls(run, 'post'),
  ...listCalls(run, 'delete'),
]

export const listPeerCalls = (run: Run): CallView[] =>
  run.calls('replica').filter(({ from }) => from.startsWith('replica'))

/** Returns the successful calls of a method that a session completed before the given call. */
const listEarlier = (run: Run, call: CallView, method: string): CallView[] =>
  listCalls(run, method).filter(
    (other) => isOk(other) && other.request === call.request && other.endEvent < call.event,
  )

/** Returns a required comment that a page lacks, unless its author has asked to delete it. */
function findMissing(run: Run, page: CallView, required: string[]): string | undefined {
  const deletions = listCalls(run, 'delete').filter(({ event }) => event < page.endEvent)
  const accountedFor = new Set([...listIds(page), ...deletions.map(writtenId)])
  return required.find((id) => !accountedFor.has(id))
}

/** Returns a comment on a page whose deletion the session had confirmed before a call. */
function findUndeleted(run: Run, page: CallView, call: CallView): string | undefined {
  const deleted = listEarlier(run, call, 'delete').map(writtenId)
  return listIds(page).find((id) => deleted.includes(id))
}

/** Lists the comments that a page lacks although its session has posted or seen them. */
export function listMissing(run: Run, page: CallView): string[] {
  const posted = listEarlier(run, page, 'post').map(writtenId)
  const seen = listEarlier(run, page, 'read').flatMap(listIds)
  return [...posted, ...seen].filter((id) => findMissing(run, page, [id]))
}

/** States why the token did not prevent a missing comment. */
function explainToken(run: Run, page: CallView, source: CallView | undefined): string {
  const entries = Object.entries<number>(source?.result?.token ?? {})
  const isCovered = entries.every(([origin, last]) => page.payload.token?.[origin] >= last)
  if (!isCovered) return `. The request's token did not include that ${source?.method}`
  const hasPulled = listPeerCalls(run).some(({ parent }) => parent?.event === page.event)
  return `. The token included it, but the replica responded ${hasPulled ? 'before it had caught up' : 'without catching up'}`
}

const witness = (page: CallView, problem: string, ...ids: string[]): Witness => ({
  event: page.endEvent,
  because: `the page from ${page.to} ${problem}`,
  subject: [...ids, page.to],
})

/** Returns the first violation in each session. */
function findPerSession(run: Run, test: (page: CallView) => Witness | undefined): Witness[] {
  const violations = new Map<number, Witness>()
  for (const page of listPages(run)) {
    const problem = violations.has(page.request) ? undefined : test(page)
    if (problem) violations.set(page.request, problem)
  }
  return [...violations.values()]
}

const findMissedWrites = (run: Run): Witness[] =>
  findPerSession(run, (page) => {
    const missing = findMissing(run, page, listEarlier(run, page, 'post').map(writtenId))
    if (missing) {
      const post = listEarlier(run, page, 'post').find((call) => writtenId(call) === missing)
      return witness(
        page,
        `lacks ${missing}; expected it because this session posted it${explainToken(run, page, post)}`,
        missing,
      )
    }
    const deleted = findUndeleted(run, page, page)
    return deleted
      ? witness(
          page,
          `shows ${deleted}; expected it to be absent because this session deleted it`,
          deleted,
        )
      : undefined
  })

const findRegressions = (run: Run): Witness[] =>
  findPerSession(run, (page) => {
    const earlier = listEarlier(run, page, 'read').map(listIds)
    const seen = earlier.flat()
    const missing = findMissing(run, page, seen)
    if (missing) {
      const read = listEarlier(run, page, 'read').find((call) => listIds(call).includes(missing))
      return witness(
        page,
        `lacks ${missing}; expected it because this session has seen it${explainToken(run, page, read)}`,
        missing,
      )
    }
    const restored = listIds(page).find((id) => seen.includes(id) && !earlier.at(-1)!.includes(id))
    return restored
      ? witness(page, `shows ${restored} again; expected it to stay deleted`, restored)
      : undefined
  })

/** Finds pages that show a comment without the earlier posts or reads of its author. */
function findMissingDependencies(run: Run, method: 'post' | 'read'): Witness[] {
  const posts = listCalls(run, 'post').map((post) => ({
    id: writtenId(post),
    required: listEarlier(run, post, method).flatMap((call) =>
      method === 'post' ? writtenId(call) : listIds(call),
    ),
  }))
  const verb = method === 'post' ? 'posted' : 'read'
  return forRequirement(
    'write-order',
    findPerSession(run, (page) => {
      for (const { id, required } of posts) {
        const missing =
          required.length > 0 && listIds(page).includes(id) && findMissing(run, page, required)
        if (missing)
          return witness(
            page,
            `shows ${id} without ${missing}; expected both, because the author ${verb} ${missing} first`,
            missing,
            id,
          )
      }
      return undefined
    }),
  )
}

export const findSessionViolations = (run: Run): Witness[] => [
  ...findMissingDependencies(run, 'post'),
  ...findMissingDependencies(run, 'read'),
  ...findMissedWrites(run),
  ...findRegressions(run),
]

function findInventedComments(run: Run): Witness[] {
  const posted = new Map<string, Comment>(
    listCalls(run, 'post').map(({ payload }) => [payload.comment.id, payload.comment]),
  )
  return findPerSession(run, (page) => {
    if (!Array.isArray(page.result?.comments))
      return witness(page, 'has no `comments`; expected an array')
    if (new Set(listIds(page)).size < listIds(page).length)
      return witness(page, 'repeats a comment; expected each comment once')
    const wrong = listComments(page).find(({ id, text, replyTo }) => {
      const original = posted.get(id)
      return !original || original.text !== text || original.replyTo !== replyTo
    })
    return (
      wrong && witness(page, `shows ${JSON.stringify(wrong)}; expected a comment as it was posted`)
    )
  })
}

/** Compares the auditors' pages with each other and with the confirmed writes. */
export function findDivergence(run: Run): Witness[] {
  // Only the scenario's reads are certain to come at the end of the run.
  const audits = run.requests('read').filter(({ from }) => from !== 'you')
  const writes = listWrites(run)
  // A write that a fault has postponed until the last round may still be in transit.
  const cutoffMs = run.endMs - run.knobs.syncMs - 250
  const late = writes.filter(({ endMs = run.endMs }) => endMs > cutoffMs).map(writtenId)
  const settled = (ids: string[]): string[] => ids.filter((id) => !late.includes(id))
  const confirmed = (method: string): string[] =>
    settled(listCalls(run, method).filter(isOk).map(writtenId))
  // A deleted comment is reported at the replica that shows it, not at those that lack it.
  const shown = settled(audits.flatMap(listIds)).filter((id) => !confirmed('delete').includes(id))
  const required = [...confirmed('post'), ...shown]
  return audits.flatMap((page) => {
    if (!isOk(page)) {
      if (run.events('delay').length > 0) return []
      return { event: page.event, because: `the final read is ${page.outcome}; expected a page` }
    }
    const deleted = confirmed('delete').find((id) => listIds(page).includes(id))
    if (deleted)
      return witness(page, `still shows ${deleted} at the end; expected it to be deleted`, deleted)
    const missing =
      findMissing(run, page, required) ?? shown.find((id) => !listIds(page).includes(id))
    return missing
      ? witness(page, `lacks ${missing} at the end; expected it on every replica`, missing)
      : []
  })
}

/** Finds slow requests at healthy replicas that already had everything that the session needed. */
function findSlowLocalRequests(run: Run): Witness[] {
  const faults = [...run.events('crash'), ...run.events('pause')]
  const calls = run.calls('replica').filter(isFromPhone)
  return calls.flatMap((call, index) => {
    if (faults.some(({ instance }) => instance.includes(call.to || 'replica'))) return []
    const previous = calls
      .slice(0, index)
      .findLast((other) => other.request === call.request && isOk(other))
    if (previous && previous.to !== call.to) return []
    const { latencyMs = 0 } = call
    if (latencyMs <= localLimitMs) return []
    const actual = `a ${call.method} that needed no other replica took ${Math.ceil(latencyMs)} ms`
    const reason = previous
      ? 'this replica served the previous request and should already have the writes in the token'
      : 'the session has no earlier writes or reads'
    const because = `${actual}; expected at most ${localLimitMs} ms, because ${reason}`
    return { event: call.event, because }
  })
}

/** Returns the time from the last post until every replica has received every comment. */
function measureConvergenceMs(run: Run): number {
  const posts = listCalls(run, 'post').filter(isOk)
  const transfers = listPeerCalls(run).flatMap(
    ({ from, to, payload, result, startedMs, endMs }) => [
      { replica: from, atMs: endMs ?? run.endMs, text: JSON.stringify(result ?? null) },
      { replica: to, atMs: startedMs ?? run.endMs, text: JSON.stringify(payload ?? null) },
    ],
  )
  const arrivals = posts.flatMap((post) =>
    ['replica#1', 'replica#2', 'replica#3']
      .filter((name) => name !== post.to)
      .map((name) => {
        const copies = transfers.filter(
          ({ replica, text }) => replica === name && text.includes(`"${writtenId(post)}"`),
        )
        return Math.min(run.endMs, ...copies.map(({ atMs }) => atMs))
      }),
  )
  const lastPostMs = Math.max(0, ...posts.map(({ endMs = 0 }) => endMs))
  return Math.ceil(Math.max(lastPostMs, ...arrivals) - lastPostMs)
}

const convergenceLimitMs = (run: Run): number => run.knobs.syncMs + 100

export default [
  always('each session reads its own writes', findMissedWrites, {
    id: 'read-your-writes',
    role: 'invariant',
  }),
  always('no session reads an older page after a newer one', findRegressions, {
    id: 'monotonic-reads',
    role: 'invariant',
  }),
  always(
    'a comment appears only with the earlier posts of its session',
    (run) => findMissingDependencies(run, 'post'),
    { id: 'monotonic-writes', role: 'invariant', scenarios: ['replies'] },
  ),
  always(
    'a comment appears only with the comments that its author had read',
    (run) => findMissingDependencies(run, 'read'),
    { id: 'writes-follow-reads', role: 'invariant', scenarios: ['replies'] },
  ),
  always('pages contain only posted comments, each at most once', findInventedComments, {
    id: 'valid-pages',
    role: 'invariant',
  }),
  eventually(
    'all replicas show the same comments and reflect every confirmed write',
    findDivergence,
    {
      id: 'convergence',
      role: 'invariant',
    },
  ),
  always(
    'replicas converge within the anti-entropy interval plus 100 ms of the last post',
    (run) => {
      const [actual, limit] = [measureConvergenceMs(run), convergenceLimitMs(run)]
      if (actual <= limit) return undefined
      return { because: `convergence took ${actual} ms; expected at most ${limit} ms` }
    },
    {
      id: 'convergence-time',
      role: 'performance',
      scenarios: ['reload'],
      measure: (run) => ({
        value: measureConvergenceMs(run),
        limit: convergenceLimitMs(run),
        unit: 'ms',
      }),
    },
  ),
  always('a request that needs no other replica takes at most 15 ms', findSlowLocalRequests, {
    id: 'local-latency',
    role: 'performance',
  }),
  always(
    'every visit succeeds',
    (run) =>
      run
        .calls('phone', 'visit')
        .filter((visit) => !isOk(visit))
        .map(({ event, outcome }) => ({
          event,
          because: `the outcome of a visit is ${outcome}; expected ok`,
        })),
    { id: 'visits-succeed', role: 'performance' },
  ),
  sometimes(
    'a replica catches up before it responds',
    (run) => {
      const pull = listPeerCalls(run).find(({ parent }) => parent !== undefined)
      return pull && { event: pull.event, because: `${pull.from} calls ${pull.to} for a session` }
    },
    {
      id: 'replica-catches-up',
      role: 'demonstration',
      scenarios: ['reload'],
      when: (run) =>
        listCalls(run, 'read').some(({ payload }) => Object.keys(payload.token ?? {}).length > 0),
      never: 'No replica caught up before it responded',
    },
  ),

  compare('comments disappear without a session token, but not with one', {
    id: 'token-prevents-regressions',
    runs: { naive: { variant: 'naive', scenario: 'reload' }, token: { scenario: 'reload' } },
    measure: (run) => findRegressions(run).length,
    unit: 'sessions',
    holds: ({ naive, token }) => naive > 0 && token === 0,
  }),
  compare('a reply can precede what its author read, unless sessions have a token', {
    id: 'token-orders-replies',
    runs: { naive: { variant: 'naive', scenario: 'replies' }, token: { scenario: 'replies' } },
    measure: (run) => findMissingDependencies(run, 'read').length,
    unit: 'sessions',
    seeds: 3,
    holds: ({ naive, token }) => naive > 0 && token === 0,
  }),
  compare('sticky sessions provide both read guarantees only until a replica crashes', {
    id: 'sticky-until-crash',
    runs: {
      healthy: { variant: 'sticky', scenario: 'reload' },
      crash: { variant: 'sticky', scenario: 'replica-crash' },
      token: { scenario: 'replica-crash' },
    },
    measure: (run) => findMissedWrites(run).length + findRegressions(run).length,
    unit: 'violations',
    holds: ({ healthy, crash, token }) => healthy === 0 && crash > 0 && token === 0,
  }),
  compare('waiting for all replicas adds a round trip to each post', {
    id: 'strict-latency',
    runs: { strict: { variant: 'strict', scenario: 'reload' }, token: { scenario: 'reload' } },
    measure: (run) => run.mean(listCalls(run, 'post').map(({ latencyMs = 0 }) => latencyMs)),
    unit: 'ms per post',
    holds: ({ strict, token }) => strict >= token + 36,
  }),
]
