import {
  always,
  type CallView,
  compare,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  open: {
    isValid: ({ body }) =>
      /^\/[\w-]+$/.test(body.path) &&
      Number.isInteger(body.client.network) &&
      body.client.holdMs >= 0,
    identify: ({ body }) => body.path,
  },
  remove: { isValid: ({ body }) => /^server#[1-3]$/.test(body.address) },
  move: { isValid: ({ body }) => /^server#[1-3]$/.test(body.from) && body.to === 'server#4' },
}

export const formatSeconds = (ms: number) => `${(ms / 1_000).toFixed(2)} s`
export const getPages = (run: Run) => run.requests().filter(({ method }) => method === 'open')
export const hasFailed = ({ outcome }: CallView) => outcome !== 'ok' && outcome !== 'pending'
const countFailedPages = (run: Run) => getPages(run).filter(hasFailed).length
export const hasNoBalancer = (run: Run) => run.knobs.front === 'servers'

/** Serializes a flat object regardless of the order of its keys. */
const serialize = (value: object | undefined) => JSON.stringify(Object.entries(value ?? {}).sort())

/** Groups the browser's attempts by path, which is unique to each page request. */
export function getAttempts(run: Run) {
  const calls = [...run.calls('server', 'get'), ...run.calls('balancer', 'get')]
  const sent = calls.filter(({ from }) => from === 'browser')
  return Map.groupBy(sent, ({ payload }): string => payload?.path)
}

/** Returns the latest DNS answer that the network of a page had received before an event. */
export const findAnswer = (lookups: readonly CallView[], page: CallView, event: number) =>
  lookups.findLast(
    ({ payload, outcome, endEvent }) =>
      outcome === 'ok' && endEvent < event && payload?.network === page.payload.client.network,
  )

export function describeFailedPage(run: Run, page: CallView): Witness {
  const attempt = getAttempts(run).get(page.payload.path)?.at(-1)
  const answer = attempt && findAnswer(run.calls('dns', 'lookup'), page, attempt.event)
  const cause = answer
    ? `It used ${attempt.to} (${attempt.outcome}) from a DNS answer that was cached ${formatSeconds(attempt.sentMs - answer.sentMs)} earlier with a TTL of ${formatSeconds(answer.result?.ttlMs)}`
    : `The error was "${page.error}"`
  return {
    event: page.endEvent,
    because: `A page request from network ${page.payload.client.network} failed. ${cause}. Expected a page.`,
    requirement: 'move-without-failures',
    subject: [`network ${page.payload.client.network}`, attempt?.to],
  }
}

/** Returns the record changes that the DNS server confirmed. */
export const getChanges = (run: Run) =>
  run.calls('dns', 'replace').filter(({ outcome }) => outcome === 'ok')

/** Returns each call to a removed address, with the time from the removal to the page request. */
function findLateCalls(run: Run) {
  const attempts = getAttempts(run)
  return getChanges(run).flatMap(({ payload, endMs }) =>
    getPages(run).flatMap((page) => {
      const call = attempts.get(page.payload.path)?.find(({ to }) => to === payload.address)
      const lateMs = (page.startedMs ?? 0) - endMs!
      return call && lateMs > 0 ? [{ page, call, lateMs }] : []
    }),
  )
}

function findUnappliedCommand(run: Run): Witness | undefined {
  const commands = run
    .requests()
    .filter(({ method, outcome }) => method !== 'open' && outcome === 'ok')
  const added = commands.flatMap(({ payload }) => payload.to ?? [])
  const removed = commands.map(({ payload }) => payload.address ?? payload.from)
  const expected = [...new Set(['server#1', 'server#2', 'server#3', ...added])].filter(
    (name) => !removed.includes(name),
  )
  for (const { method, payload, endEvent } of commands) {
    const address: string = payload.address ?? payload.from
    const change = getChanges(run).find((call) => call.payload.address === address)
    const stored = run.table('dns', 'a_records').map((row) => row.address)
    if (!change || change.endEvent > endEvent)
      return {
        event: endEvent,
        because: `\`${method}\` succeeded without a confirmed DNS change. Expected the change first.`,
      }
    if (stored.join() !== expected.join())
      return { because: `The records are ${stored.join(', ')}. Expected ${expected.join(', ')}.` }
    const stale = run
      .calls('dns', 'lookup')
      .find(({ event, result }) => event > change.endEvent && result?.addresses?.includes(address))
    if (stale)
      return {
        event: stale.endEvent,
        because: `A new DNS answer lists ${address} after its removal. Expected only ${expected.join(', ')}.`,
      }
  }
  return undefined
}

export default [
  always(
    'Every page request succeeds',
    (run) => {
      const page = getPages(run).find(hasFailed)
      if (!page) return undefined
      const witness = describeFailedPage(run, page)
      return {
        ...witness,
        because: `${witness.because} Failed requests: ${countFailedPages(run)}.`,
      }
    },
    { id: 'no-failed-pages', role: 'invariant' },
  ),

  always(
    'Each visitor receives the page that a server rendered for the request',
    (run) => {
      const calls = Map.groupBy(run.calls('server', 'get'), ({ payload }) => payload?.path)
      for (const { payload, outcome, result, endEvent } of getPages(run)) {
        if (outcome !== 'ok') continue
        const isRendered = calls
          .get(payload.path)
          ?.some((call) => call.outcome === 'ok' && serialize(call.result) === serialize(result))
        if (!isRendered)
          return {
            event: endEvent,
            because: `The visitor received ${JSON.stringify(result)}. Expected a server's unchanged response for ${payload.path}.`,
            subject: payload.path,
          }
      }
      return undefined
    },
    { id: 'correct-pages', role: 'invariant' },
  ),

  always('A confirmed command changes the stored records and new answers', findUnappliedCommand, {
    id: 'record-change-applied',
    role: 'invariant',
    scenarios: ['server-dies', 'server-moves'],
  }),

  always(
    'While DNS responds, clients stop using a removed address when their cache expires',
    (run) => {
      for (const { page, call, lateMs } of findLateCalls(run)) {
        const limitMs = Math.max(run.knobs.ttlMs, page.payload.client.holdMs)
        if (lateMs > limitMs)
          return {
            event: call.event,
            because: `${call.to} was used ${formatSeconds(lateMs)} after its record was removed. Expected at most ${formatSeconds(limitMs)}.`,
            requirement: 'expired-answer-renewed',
            subject: call.to,
          }
      }
      return undefined
    },
    {
      id: 'ttl-bounds-staleness',
      role: 'invariant',
      cannotJudge: ['repeats'],
      // A resolver deliberately uses an expired answer if its query fails.
      precondition: 'a DNS record changes and no lookup fails',
      when: (run) => getChanges(run).length > 0 && !run.calls('dns', 'lookup').some(hasFailed),
    },
  ),

  sometimes(
    'A client calls an address after its record was removed',
    (run) => {
      const last = findLateCalls(run).at(-1)
      return (
        last && {
          event: last.call.event,
          because: `The last request to ${last.call.to} came ${formatSeconds(last.lateMs)} after its record was removed. The TTL is ${formatSeconds(run.knobs.ttlMs)}.`,
        }
      )
    },
    {
      id: 'removed-address-used',
      role: 'demonstration',
      scenarios: ['server-dies'],
      never: 'No client called an address after its record was removed',
    },
  ),

  sometimes(
    'DNS lists a crashed server first',
    (run) => {
      const crash = run.events('crash').find(({ instance }) => instance === 'server#2')
      const lookup = run
        .calls('dns', 'lookup')
        .find(
          ({ event, result }) =>
            crash && event > crash.event && result?.addresses?.[0] === crash.instance,
        )
      return (
        lookup && {
          event: lookup.endEvent,
          because: 'The DNS answer starts with server#2, which has crashed.',
        }
      )
    },
    {
      id: 'crashed-server-listed',
      role: 'demonstration',
      scenarios: ['server-dies'],
      never: 'DNS never listed a crashed server first',
    },
  ),

  sometimes(
    'The slow server receives about a third of the first attempts',
    (run) => {
      const attempts = [...getAttempts(run).values()].map(([first]) => first!)
      const slow = attempts.filter(({ to }) => to === 'server#3')
      const percent = (100 * slow.length) / attempts.length
      if (!(percent >= 25 && percent <= 42)) return undefined
      return {
        event: slow.at(-1)!.event,
        because: `server#3 received ${percent.toFixed(0)}% of the first attempts.`,
      }
    },
    {
      id: 'equal-shares',
      role: 'demonstration',
      scenarios: ['weak-server'],
      when: hasNoBalancer,
      never: 'The slow server’s share of the first attempts was not close to a third',
    },
  ),

  compare('Client failover prevents the errors that a server crash causes', {
    id: 'failover-prevents-errors',
    runs: { naive: { variant: 'naive' }, pattern: { variant: 'pattern' } },
    measure: countFailedPages,
    unit: 'failed requests',
    holds: ({ naive, pattern }) => naive > 20 && pattern === 0,
  }),

  compare('Draining prevents errors during a move, even without client failover', {
    id: 'draining-prevents-errors',
    runs: {
      immediate: { scenario: 'server-moves', variant: 'no-drain' },
      drained: { scenario: 'server-moves', variant: 'naive' },
      ignoredTtl: { scenario: 'server-moves', variant: 'naive', knobs: { holdMs: 10_000 } },
    },
    measure: countFailedPages,
    unit: 'failed requests',
    seeds: 2,
    holds: ({ immediate, drained, ignoredTtl }) => immediate > 0 && drained + ignoredTtl === 0,
  }),

  compare('With a slow server, load balancers have a lower P95 latency than round-robin DNS', {
    id: 'balancer-follows-load',
    runs: {
      dns: { scenario: 'weak-server' },
      balancer: { scenario: 'weak-server', knobs: { front: 'balancer' } },
    },
    measure: (run) => run.metric('visitors.open').p95 ?? 0,
    unit: 'ms',
    holds: ({ dns, balancer }) => balancer < 250 && dns > 2 * balancer,
  }),

  compare('Clients learn the addresses of the servers only if there is no load balancer', {
    id: 'balancer-hides-addresses',
    runs: {
      dns: { scenario: 'weak-server' },
      balancer: { scenario: 'weak-server', knobs: { front: 'balancer' } },
    },
    measure: (run) => {
      const lookups = run.calls('dns', 'lookup').filter(({ from }) => from === 'browser')
      const addresses = lookups.flatMap(({ result }): string[] => result?.addresses ?? [])
      return new Set(addresses.filter((address) => address.startsWith('server'))).size
    },
    unit: 'server addresses',
    holds: ({ dns, balancer }) => dns === 3 && balancer === 0,
  }),
]
