import {
  always,
  type CallView,
  crash,
  exercise,
  partition,
  pause,
  type Run,
  type Witness,
} from 'orrery'
import {
  describeFailedPage,
  findAnswer,
  formatSeconds,
  getAttempts,
  getChanges,
  getPages,
  hasFailed,
  hasNoBalancer,
} from './checks.ts'

const initialRecords = ['server#1', 'server#2', 'server#3']

/** Returns whether an attempt had failed at a time, or had gone unanswered for 300 ms. */
function isExhausted({ outcome, sentMs, endMs = Infinity }: CallView, atMs: number) {
  if (endMs <= atMs && outcome === 'ok') return false
  return atMs - sentMs > 299.9 || (endMs <= atMs && outcome !== 'timeout' && outcome !== 'aborted')
}

/** Finds a DNS query that the resolver of a visitor's network would not have sent. */
function findExtraQuery(run: Run): Witness | undefined {
  const lookups = run.calls('dns', 'lookup')
  const pages = getPages(run)
  for (const { event, payload, sentMs } of lookups) {
    const page = pages.find((request) => request.payload.client.network === payload?.network)
    const cached = page && findAnswer(lookups, page, event)
    if (page && !(cached && sentMs < cached.sentMs + cached.result.ttlMs - 1)) continue
    return {
      event,
      because: `The browser queried DNS for network ${payload?.network}, which ${page ? 'had a valid cached answer' : 'has no visitors'}. Expected DNS queries only from \`resolve\`, on a cache miss.`,
      requirement: ['uses-resolved-addresses', 'valid-answer-reused'],
      subject: `network ${payload?.network}`,
    }
  }
  return undefined
}

function findFailoverProblem(run: Run): Witness | undefined {
  const extraQuery = findExtraQuery(run)
  if (extraQuery) return extraQuery
  const lookups = run.calls('dns', 'lookup')
  const attemptsByPath = getAttempts(run)
  const calls = run.calls('server', 'get')
  const failedRecently = (address: string, atMs: number) =>
    calls.some(
      (call) =>
        call.to === address &&
        call.sentMs <= atMs &&
        (call.endMs ?? atMs) >= atMs - 3_000 &&
        isExhausted(call, Math.min(atMs, (call.endMs ?? Infinity) - (hasFailed(call) ? 0 : 0.01))),
    )
  for (const page of getPages(run)) {
    const { sentMs, endMs = run.endMs } = page
    if (endMs - sentMs > 2_000)
      return {
        event: page.event,
        because: `A page request waited for ${formatSeconds(endMs - sentMs)}. Expected a page or an error within 2 s.`,
        requirement: 'timely-response',
      }
    const attempts = attemptsByPath.get(page.payload.path) ?? []
    const getListed = (event: number): string[] =>
      findAnswer(lookups, page, event)?.result.addresses ?? []
    const listed = getListed(attempts[0]?.event ?? page.endEvent)
    for (const [index, attempt] of attempts.entries()) {
      const { to, event } = attempt
      const previous = attempts[index - 1]
      if (!listed.includes(to) && !getListed(event).includes(to))
        return {
          event,
          because: `The browser called ${to}. Expected one of [${listed}].`,
          requirement: 'uses-resolved-addresses',
        }
      if (!previous && to !== listed[0] && !failedRecently(listed[0]!, attempt.sentMs))
        return {
          event,
          because: `The browser started with ${to}. Expected the first address, ${listed[0]}.`,
          requirement: 'first-address-first',
          subject: [to, listed[0]],
        }
      if (previous && !isExhausted(previous, attempt.sentMs))
        return {
          event,
          because: `The browser called ${to} ${formatSeconds(attempt.sentMs - previous.sentMs)} after ${previous.to}. Expected it to wait for an error or for 300 ms.`,
          requirement: 'waits-before-next-address',
          subject: [previous.to, to],
        }
    }
    if (!hasFailed(page)) continue
    const untried = (attempts.length > 0 ? listed : initialRecords).filter(
      (address) => !attempts.some((call) => call.to === address && isExhausted(call, endMs)),
    )
    if (untried.length > 0)
      return {
        event: page.endEvent,
        because: `A page request failed although ${untried.join(' and ')} had not failed it. Expected the browser to try every address.`,
        requirement: 'tries-every-address',
        subject: untried,
      }
  }
  return undefined
}

const hasDnsCrashed = (run: Run) =>
  run.events('crash').some(({ instance }) => instance === 'dns' || instance === 'database/dns')

function findRemoveProblem(run: Run, remove: CallView): Witness | undefined {
  const [stop] = run.events('stop')
  if (stop)
    return {
      event: stop.event,
      because: `${stop.instance} was stopped. Expected \`remove\` to change only the DNS record.`,
      requirement: 'remove-unchanged',
    }
  if (hasDnsCrashed(run) || (remove.outcome === 'ok' && remove.latencyMs! <= 500)) return undefined
  return {
    event: remove.event,
    because: `\`remove\` ended as ${remove.outcome} after ${formatSeconds((remove.endMs ?? run.endMs) - remove.sentMs)}. Expected it to succeed without waiting.`,
    requirement: 'remove-unchanged',
  }
}

function findMoveProblem(run: Run): Witness | undefined {
  const remove = run.requests().find(({ method }) => method === 'remove')
  if (remove) return findRemoveProblem(run, remove)
  const failed = getPages(run).find(hasFailed)
  if (failed) return describeFailedPage(run, failed)
  const move = run.requests().find(({ method }) => method === 'move')
  if (!move) return undefined
  const { from } = move.payload
  const other = run.events('stop').find(({ instance }) => instance !== from)
  if (other)
    return {
      event: other.event,
      because: `${other.instance} stopped. Expected only ${from}.`,
      requirement: 'move-completes',
    }
  const [stop] = run.events('stop')
  const [change] = getChanges(run)
  const expiryMs = (change?.endMs ?? Infinity) + run.knobs.ttlMs
  if (stop && stop.atMs < expiryMs - 1)
    return {
      event: stop.event,
      because: change
        ? `${from} stopped ${formatSeconds(stop.atMs - change.endMs!)} after the DNS change. Expected it to run while a cached answer could be valid, for ${formatSeconds(run.knobs.ttlMs)}.`
        : `${from} stopped without a confirmed DNS change. Expected it to keep running.`,
      requirement: 'old-server-stays',
    }
  if (move.outcome === 'ok' && !(stop && stop.event < move.endEvent))
    return {
      event: move.endEvent,
      because: `\`move\` succeeded while ${from} was running. Expected it to have stopped.`,
      requirement: 'move-completes',
    }
  // The deadlines do not apply if a dependency of the command is unavailable.
  if (run.events('crash').length + run.events('partition').length > 0) return undefined
  if (run.events('pause').some(({ instance }) => instance === 'dns')) return undefined
  if (!stop || !change || move.outcome !== 'ok')
    return {
      because: `\`move\` ended as ${move.outcome}. Expected it to stop ${from} in time.`,
      requirement: 'old-server-stops',
    }
  if (change.endMs! - move.sentMs > 500)
    return {
      event: change.event,
      because: `The record changed after ${formatSeconds(change.endMs! - move.sentMs)}. Expected at most 0.5 s.`,
      requirement: 'move-completes',
    }
  const lastMs = run.calls('server', 'get').findLast(({ to }) => to === from)?.startedMs ?? 0
  const idleMs = stop.atMs - Math.max(expiryMs, lastMs)
  if (idleMs <= 3_000) return undefined
  return {
    event: stop.event,
    because: `${from} ran for ${formatSeconds(idleMs)} after it was no longer needed. Expected at most 3 s.`,
    requirement: 'old-server-stops',
  }
}

const maxFailoverMs = 2_000
const maxQueryRate = 12
const maxCheckRate = 20
const detectionMs = 1_000

function getOutages(run: Run) {
  const pair = (start: string, end: string) =>
    run.events(start).map(({ instance, atMs }) => ({
      instance,
      fromMs: atMs,
      untilMs:
        run.events(end).find((event) => event.instance === instance && event.atMs > atMs)?.atMs ??
        Infinity,
    }))
  return [...pair('crash', 'restart'), ...pair('pause', 'unpause')]
}

/** Returns the failed page request that was sent longest after the start of an outage. */
function findLatestFailure(run: Run) {
  const starts = getOutages(run).map(({ fromMs }) => fromMs)
  const failures = getPages(run)
    .filter(hasFailed)
    .map((page) => ({
      page,
      afterMs: page.sentMs - Math.max(0, ...starts.filter((atMs) => atMs <= page.endMs!)),
    }))
  return failures.toSorted((a, b) => b.afterMs - a.afterMs)[0]
}

const measureFailoverMs = (run: Run) => Math.round(findLatestFailure(run)?.afterMs ?? 0)
const toRate = (run: Run, count: number) => Math.ceil((10_000 * count) / run.endMs) / 10
const measureQueryRate = (run: Run) =>
  toRate(run, run.calls('dns', 'lookup').filter(({ from }) => from === 'browser').length)

/** The periods in which the DNS server cannot reach a server, in one trial per scenario. */
const isolations: Record<string, { instance: string; fromMs: number; untilMs: number }[]> = {
  'server-dies': initialRecords.map((instance) => ({ instance, fromMs: 600, untilMs: 2_900 })),
  'server-moves': [
    { instance: 'server#4', fromMs: 4_500, untilMs: 7_400 },
    ...initialRecords.map((instance) => ({ instance, fromMs: 5_600, untilMs: 7_400 })),
  ],
}

function findAnswerProblem(run: Run): Witness | undefined {
  const isIsolated = run.events('partition').length > 0
  const outages = [...getOutages(run), ...(isIsolated ? (isolations[run.scenario] ?? []) : [])]
  const [change] = getChanges(run)
  let recent: string[][] = []
  for (const lookup of run.calls('dns', 'lookup')) {
    const { event, endEvent, startedMs: atMs, outcome, payload, result } = lookup
    const during = outages.filter((o) => atMs! >= o.fromMs && atMs! <= o.untilMs + detectionMs)
    if (atMs === undefined || during.some(({ instance }) => instance === 'dns')) {
      recent = []
      continue
    }
    const listed: string[] = result?.addresses ?? []
    const report = (expected: string, requirement?: string) => ({
      event: endEvent < 0 ? event : endEvent,
      because: `The DNS answer at ${formatSeconds(atMs)} is [${listed.join(', ')}] (${outcome}). Expected ${expected}.`,
      requirement,
      subject: listed,
    })
    if (listed.length === 0) return report('at least one address', 'answer-not-empty')
    if (!hasNoBalancer(run) && payload.name === 'shop.example') {
      if (String(listed.toSorted()) === 'balancer#1,balancer#2') continue
      return report('the public name to list the load balancers', 'lists-load-balancers')
    }
    const isChanged = change && atMs >= change.startedMs!
    const kept = initialRecords.filter((name) => !isChanged || name !== change.payload.address)
    const added: string[] = isChanged ? change.payload.by : []
    const known = isChanged && atMs > change.endMs! + detectionMs ? [...kept, ...added] : kept
    const allowed = [...(isChanged && atMs > change.endMs! ? kept : initialRecords), ...added]
    const unknown = listed.find((name) => !allowed.includes(name))
    if (unknown)
      return report(
        `it to omit ${unknown}, which is not a configured record`,
        'lists-healthy-servers',
      )
    const down = during
      .filter(({ fromMs, untilMs }) => atMs > fromMs + detectionMs && atMs < untilMs)
      .map(({ instance }) => instance)
    const isAllDown = known.every((name) => down.includes(name))
    const healthy = known.filter((name) => !during.some(({ instance }) => instance === name))
    const required = isAllDown ? known : healthy
    const missing = required.find((name) => !listed.includes(name))
    if (missing && atMs > detectionMs)
      return report(`it to list ${missing}`, 'lists-healthy-servers')
    const unhealthy = listed.find((name) => down.includes(name))
    if (unhealthy && healthy.length > 0)
      return report(
        `it to omit ${unhealthy}, which has been unavailable for more than 1 s`,
        'omits-failed-server',
      )
    // With load balancers, queries for two names can share one rotation counter.
    if (!hasNoBalancer(run)) continue
    if (String(recent[0]?.toSorted()) !== String(listed.toSorted())) recent = []
    recent = [...recent, listed].slice(-listed.length)
    if (new Set(recent.map(([first]) => first)).size < recent.length)
      return report('the addresses to rotate, so that each one is first in turn', 'answers-rotate')
  }
  return undefined
}

function findHealthCheckProblem(run: Run): Witness | undefined {
  const rejected = run.calls('dns', 'replace').find(hasFailed)
  if (rejected && !hasDnsCrashed(run))
    return {
      event: rejected.endEvent,
      because: `\`replace\` failed with "${rejected.error}". Expected it to change the record.`,
      requirement: 'replace-unchanged',
    }
  const problem = findAnswerProblem(run)
  if (problem) return problem
  const latest = findLatestFailure(run)
  if (latest && latest.afterMs > maxFailoverMs)
    return {
      event: latest.page.endEvent,
      because: `A page request failed ${formatSeconds(latest.afterMs)} after an outage began. Expected no failures after 2 s.`,
      requirement: 'fails-over',
    }
  if (measureQueryRate(run) > maxQueryRate)
    return {
      because: `The browsers sent ${measureQueryRate(run)} DNS queries per second. Expected at most ${maxQueryRate}.`,
      requirement: 'query-rate',
    }
  const calls = [...run.calls('server', 'status'), ...run.calls('server', 'get')]
  const rate = toRate(run, calls.filter(({ from }) => from === 'dns').length)
  if (rate <= maxCheckRate) return undefined
  return {
    because: `DNS sent ${rate} health checks per second. Expected at most ${maxCheckRate}.`,
    requirement: 'query-rate',
  }
}

const affectsLaterCommands =
  'The defect affects only later commands, and the task specifies at most one command per run.'

/** Finds a page that was requested with an answer whose TTL had already ended. */
function findExpiredAnswer(run: Run): Witness | undefined {
  const lookups = run.calls('dns', 'lookup')
  const attempts = getAttempts(run)
  for (const page of getPages(run)) {
    const attempt = attempts.get(page.payload.path)?.[0]
    const answer = attempt && findAnswer(lookups, page, attempt.event)
    if (!answer || page.sentMs <= answer.endMs! + answer.result.ttlMs) continue
    return {
      event: attempt.event,
      because: `Network ${page.payload.client.network} used an answer that had expired: it was ${formatSeconds(page.sentMs - answer.sentMs)} old, and its TTL is ${formatSeconds(answer.result.ttlMs)}. Expected a new DNS query.`,
      requirement: 'expired-answer-renewed',
      subject: `network ${page.payload.client.network}`,
    }
  }
  return undefined
}

export default [
  exercise({
    id: 'honor-the-ttl',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Make the resolver honor the TTL',
    task: 'This resolver keeps its first answer forever, so browsers never learn that an address was removed. Fix `resolve`.',
    checklist: [
      {
        id: 'expired-answer-renewed',
        text: 'An expired answer leads to a new query.',
        checks: ['ttl-is-honored', 'ttl-bounds-staleness'],
      },
      { id: 'valid-answer-reused', text: 'A valid answer is reused without a query.' },
    ],
    hint: '`expiresMs` is a point in time, whereas the TTL is a duration.',
    success: 'A change to the records now reaches every network within one TTL.',
    question: 'Why can the DNS server not tell the resolvers about a change?',
    answer:
      'DNS only answers queries. It has no way to recall an answer, and the server does not know which resolvers, operating systems, and applications hold a copy. The TTL is its only control over how long they use one.',
    scenario: 'server-dies',
    variant: 'pattern',
    editable: ['lib/resolver.ts'],
    check: always(
      'The resolver reuses an answer until its TTL ends',
      (run) => findExpiredAnswer(run) ?? findExtraQuery(run),
      { id: 'ttl-is-honored', role: 'performance' },
    ),
  }),

  exercise({
    id: 'the-next-address',
    alias: 'client-failover',
    level: 'rebuild',
    section: 'a-server-that-does-not-respond',
    title: 'Fail over in the client',
    task: 'A page request fails if its server is down, although the DNS answer lists other addresses. Change `browser.ts` so that it uses them when any number of servers crash or stop responding.',
    checklist: [
      {
        id: 'tries-every-address',
        text: '`open` fails only after it has tried every address in the answer.',
      },
      {
        id: 'timely-response',
        text: 'Every request ends within 2 s. An answer has at most three addresses.',
      },
      {
        id: 'waits-before-next-address',
        text: 'The browser makes another attempt only after the previous one has returned an error or has gone unanswered for at least 300 ms.',
      },
    ],
    constraints: [
      { text: '`open` returns a server’s response unchanged.', checks: ['correct-pages'] },
      {
        id: 'uses-resolved-addresses',
        text: 'The browser calls only addresses from `resolve` and sends no DNS queries itself.',
      },
      {
        id: 'first-address-first',
        text: 'It starts with the first address, unless that address has failed in the last 3 s.',
      },
    ],
    success:
      'This is client failover. An outdated answer now costs time instead of causing an error.',
    question:
      'Why does the crashed server still receive connection attempts after the errors are gone?',
    hint: '`open` discards all addresses except the first. A crashed server refuses a call immediately, but consider how long `getPage` waits for a frozen one.',
    answer:
      'Failover changes neither the DNS records nor the cached answers. DNS lists the crashed server until the operator removes its record, and caches keep it for up to one more TTL. Clients whose answer starts with that address still try it, which costs them a round trip or a timeout instead of an error.',
    scenario: 'server-dies',
    variant: 'naive',
    editable: ['browser.ts'],
    trials: [
      { faults: [pause('server#3').from(2_500).until(5_200)], seeds: 1 },
      {
        faults: ['server#1', 'server#3'].map((to) =>
          partition('browser', to).from(600).until(3_000),
        ),
        seeds: 1,
      },
      { faults: [partition('browser', 'server').from(600).until(3_200)], seeds: 1 },
      { faults: [partition('browser', 'server').from(6_000).until(8_000)], seeds: 1 },
    ],
    suspends: ['no-failed-pages'],
    skip: {
      failedRequests: 'The check determines for each request whether it was allowed to fail.',
      scenarios: { 'weak-server': 'The task covers outages and not overload.' },
    },
    check: always('The browser tries the addresses one at a time', findFailoverProblem, {
      id: 'client-fails-over',
      role: 'performance',
    }),
    equivalentMutants: {
      'browser.ts remove-write errors.push(error)': 'The list only adds detail to the final error.',
      'browser.ts remove-write failedAtMs.set(address, performance.now())':
        'The task allows the browser to avoid a failed address but does not require it.',
    },
  }),

  exercise({
    id: 'move-quietly',
    alias: 'drain-old-server',
    level: 'rebuild',
    section: 'replace-a-server-safely',
    title: 'Replace a server without errors',
    task: '`move` stops the old server as soon as its DNS record is replaced, and the browsers do not fail over. Change `admin.ts` so that the old server runs until no client needs it.',
    checklist: [
      {
        id: 'move-without-failures',
        text: 'The move causes no page request to fail. Some clients ignore the TTL for a time that you cannot predict, but they send a request at least once per second.',
      },
      {
        id: 'old-server-stays',
        text: 'The old server runs for as long as an idle client that honors the TTL (the parameter `ttlMs`) could still have its address.',
      },
      {
        id: 'old-server-stops',
        text: 'It stops within 3 s after its last page request or the end of that period, whichever is later.',
      },
    ],
    constraints: [
      {
        id: 'move-completes',
        text: '`move` replaces the record within 500 ms, stops only the old server, and succeeds only after that server has stopped.',
      },
      'If the DNS server or a web server is unavailable, `move` may retry or fail, and the deadlines do not apply. The first two requirements still do.',
      { id: 'remove-unchanged', text: '`remove` keeps working as it does now.' },
      'The operator sends one command per run.',
    ],
    success: 'The old server now drains before it stops.',
    question: 'Why is neither a fixed wait nor an idle server sufficient by itself?',
    hint: '`getIdleMs` reports how long a server has received no page requests. Consider what an idle server does not tell you, and what a failed status call means.',
    answer:
      'A fixed wait covers clients that honor the TTL, but the operator cannot know how long other clients keep an address. An idle server shows only that no client is using the address now, and a client with a valid cached answer can still return. Wait for one TTL after the confirmed change, and then wait until the traffic has ended.',
    scenario: 'server-moves',
    variant: 'no-drain',
    editable: ['admin.ts'],
    trials: [
      { knobs: { ttlMs: 500 }, seeds: 1 },
      { knobs: { ttlMs: 5_000 }, faults: [pause('browser').from(3_000).until(6_500)], seeds: 1 },
      { knobs: { ttlMs: 1_000, holdMs: 20_000 }, seeds: 4 },
      {
        knobs: { holdMs: 14_000 },
        faults: [partition('admin', 'server').from(5_000).until(9_500)],
        seeds: 2,
      },
      { faults: [crash('dns').at(3_050, { restartAfterMs: 700 })], seeds: 1 },
      { faults: [pause('dns').from(3_050).until(4_200)], seeds: 1 },
      { faults: [crash('server#4').at(2_500)], seeds: 1 },
      {
        scenario: 'server-dies',
        faults: [crash('dns').at(5_250, { restartAfterMs: 400 })],
        seeds: 1,
      },
    ],
    // These browsers cannot survive a server crash. The exercise's check covers the move.
    suspends: ['no-failed-pages'],
    skip: {
      scenarios: {
        'weak-server': 'The operator sends no command in this scenario.',
        'server-outages': 'The operator sends no command in this scenario.',
      },
    },
    check: always('The old server stops when clients no longer need it', findMoveProblem, {
      id: 'server-is-drained',
      role: 'performance',
      scenarios: ['server-moves', 'server-dies'],
    }),
    equivalentMutants: {
      'admin.ts remove-sleep sleep(500)': 'The task does not limit the number of status calls.',
      'admin.ts return-constant handle(remove)': affectsLaterCommands,
      'admin.ts respond-early handle(remove)': affectsLaterCommands,
      'admin.ts return-constant handle(move)': affectsLaterCommands,
      'admin.ts respond-early handle(move)': affectsLaterCommands,
      'admin.ts respond-early await platform.stop(from, { drainMs: 1_000 })':
        'The server is idle, so it stops before the response reaches the operator.',
    },
  }),

  exercise({
    id: 'a-name-service-that-looks',
    alias: 'dns-failover',
    level: 'extension',
    section: 'health-checks-in-dns',
    title: 'Fail over in DNS',
    task: 'The browsers do not fail over, and DNS lists each server throughout its outage. Change `dns.ts` so that it directs clients to working servers.',
    checklist: [
      {
        id: 'omits-failed-server',
        text: 'Within 1 s, answers omit a server that has crashed or stopped responding.',
      },
      {
        id: 'lists-healthy-servers',
        text: 'Within 1 s after a server recovers or the operator adds it, answers list it. They list all other configured records and no other addresses.',
      },
      {
        id: 'answer-not-empty',
        text: 'An answer is never empty. If every server has been unreachable for 1 s, it lists all configured records.',
      },
      {
        id: 'fails-over',
        text: 'As long as another server is available, no page request that is sent more than 2 s after the start of an outage fails because of that outage.',
      },
      {
        id: 'query-rate',
        text: 'Averaged over a run, the browsers send at most 12 queries per second, and the DNS server sends at most 20 calls per second to the servers.',
      },
    ],
    constraints: [
      {
        id: 'answers-rotate',
        text: 'Answers keep their shape and still rotate, so that each listed address is first in turn.',
      },
      {
        id: 'replace-unchanged',
        text: '`replace` keeps working. In some scenarios, the operator changes one record per run.',
      },
      {
        id: 'lists-load-balancers',
        text: 'If the parameter `front` is `balancer`, the public name still lists the load balancers instead of the servers.',
      },
    ],
    success: 'This is DNS failover. Errors now end after the detection time plus the TTL.',
    question: 'Why can DNS not reduce the number of failed requests to zero?',
    hint: 'Each server handles the method `status`. The failover time is the detection time plus the TTL that the answer contains, and each of the twelve networks sends about one query per TTL.',
    answer:
      'A health check needs time to detect a failure, and answers that were cached before the detection stay in use until they expire. More frequent checks and a shorter TTL reduce both periods, but they add traffic, and some clients ignore the TTL. The requests in between succeed only if the client tries another address.',
    scenario: 'server-outages',
    variant: 'naive',
    editable: ['dns.ts'],
    trials: [
      ...Object.entries(isolations).map(([scenario, periods]) => ({
        scenario,
        faults: periods.map(({ instance, fromMs, untilMs }) =>
          partition('dns', instance).from(fromMs).until(untilMs),
        ),
        seeds: 1,
      })),
      {
        scenario: 'server-moves',
        faults: [crash('dns').at(4_500, { restartAfterMs: 200 })],
        seeds: 1,
      },
      { scenario: 'server-moves', faults: [crash('server#4').at(5_000)], seeds: 1 },
      {
        scenario: 'server-moves',
        faults: [
          crash('server#4').at(4_300, { restartAfterMs: 1_400 }),
          pause('server#4').from(7_200).until(10_000),
        ],
        seeds: 1,
      },
      {
        scenario: 'server-dies',
        faults: [crash('server#3').at(300, { restartAfterMs: 7_000 })],
        seeds: 1,
      },
      { knobs: { front: 'balancer' }, seeds: 1 },
      {
        scenario: 'server-moves',
        faults: [crash('database/dns').at(3_000, { restartAfterMs: 600 })],
        seeds: 1,
      },
    ],
    suspends: ['no-failed-pages'],
    skip: {
      failedRequests: 'The failover time limits the failed requests instead.',
      scenarios: { 'weak-server': 'The task covers outages and not overload.' },
    },
    targets: [
      { title: 'Failover time', unit: 'ms', atMost: maxFailoverMs, measure: measureFailoverMs },
      { title: 'DNS queries', unit: '1/s', atMost: maxQueryRate, measure: measureQueryRate },
    ],
    check: always('DNS directs clients to healthy servers in time', findHealthCheckProblem, {
      id: 'dns-fails-over',
      role: 'performance',
    }),
    equivalentMutants: {
      'dns.ts return-constant handle(replace)': affectsLaterCommands,
      'dns.ts respond-early handle(replace)': affectsLaterCommands,
    },
  }),
]
