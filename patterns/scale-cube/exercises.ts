import {
  always,
  type CallView,
  crash,
  exercise,
  forRequirement,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  findFailures,
  findHighP95,
  findInSpikes,
  findLowPeakThroughput,
  formatMs,
  getEndEvent,
  getLatencyMs,
  listSentIn,
  listServerCalls,
  listValidRequests,
  maxP95Ms,
  measureSpikeP95Ms,
  measureThroughput,
  spike,
  splitRequests,
} from './checks.ts'
import { isValid, spikeIntervalMs } from './lab.ts'

const minHotShopThroughput = 50
const minSharedThroughput = 58

/** This period begins 3 s after the first spike and ends before the second one. */
const betweenSpikes = { fromMs: 6_000, untilMs: spikeIntervalMs }
const serverNumbers = [1, 2, 3, 4, 5, 6]

const crashEachServer = (scenario: string, atMs: number) =>
  serverNumbers.map((n) => ({ scenario, seeds: 1, faults: [crash(`server#${n}`).at(atMs)] }))

const crashAllServers = (atMs: number, restartAfterMs: number) => ({
  faults: [crash('server').at(atMs, { restartAfterMs })],
  seeds: 3,
})

const routerConstraints = [
  'Under normal traffic, which resumes 3 s after a spike, every valid request succeeds even if one server crashes, and P95 latency without a crash is at most 400 ms.',
  { id: 'validates-requests', text: 'Invalid requests do not reach a server.' },
  {
    text: 'Each successful response is the unchanged response of a server to that request.',
    checks: ['correct-responses'],
  },
]

const routerTrials: Trial[] = [
  { knobs: { spikes: 2 }, seeds: 3 },
  { scenario: 'quiet-day', knobs: { invalidRate: 8 }, seeds: 1 },
  ...crashEachServer('quiet-day', 1_300),
  // The server crashes under normal traffic after a spike and stays down during the next one.
  ...serverNumbers.map((n) => ({
    knobs: { spikes: 2 },
    faults: [crash(`server#${n}`).at(betweenSpikes.fromMs + 300)],
    seeds: 1,
  })),
]

function findWrongPlacement(run: Run): Witness | undefined {
  const calls = listServerCalls(run)
  const owners = new Map<string, string>()
  for (const { to, payload, event } of calls) {
    const owner = owners.get(to) ?? payload.shop
    owners.set(to, owner)
    if (owner === payload.shop || to === '') continue
    const because = `'${to}' received requests for both ${owner} and ${payload.shop}. Expected one shop per server.`
    return {
      event,
      because,
      requirement: 'one-shop-per-server',
      subject: [payload.shop, owner, to],
    }
  }
  // Only a spike is certain to use every server of a shard.
  if (run.scenario !== 'hot-shop') return undefined
  const { shop } = splitRequests(run).hot[0]!.payload
  const size = [...owners.values()].filter((owner) => owner === shop).length
  if (size === run.knobs.replicas) return undefined
  return {
    because: `The shard of ${shop} has a size of ${size}. Expected ${run.knobs.replicas}.`,
    subject: shop,
  }
}

function findSlowRequest(run: Run, requests: readonly CallView[], limitMs: number) {
  const slow = requests.find((request) => getLatencyMs(run, request) > limitMs)
  if (slow === undefined) return undefined
  const because = `A request waited ${formatMs(getLatencyMs(run, slow))} for a response or an error. Expected at most ${formatMs(limitMs)}.`
  return { event: getEndEvent(slow), because, requirement: 'timely-response' }
}

function findLowThroughput(actual: number, expected: number, label: string): Witness | undefined {
  if (actual >= expected) return undefined
  return {
    because: `The throughput of ${label} is ${actual} requests per second. Expected at least ${expected}.`,
  }
}

function findForwardedInvalidRequest(run: Run): Witness | undefined {
  const invalid = listServerCalls(run).find(({ payload }) => !isValid(payload))
  if (invalid === undefined) return undefined
  const because = `'${invalid.to}' received the invalid request ${JSON.stringify(invalid.payload)}. Expected the router to reject it.`
  return { event: invalid.event, because, requirement: 'validates-requests' }
}

/** The lab's own checks cover failures and P95 latency in the scenario without a spike. */
function findNormalTrafficViolation(run: Run): Witness | undefined {
  if (run.scenario === 'quiet-day') return findForwardedInvalidRequest(run)
  const requests = listSentIn(listValidRequests(run), betweenSpikes)
  if (requests.length === 0) return undefined
  const label = 'the three shops after the spike'
  const failure = findFailures(requests, label)
  if (run.events('crash').length > 0) return failure
  return failure ?? findHighP95(run, requests, label, betweenSpikes)
}

function findUnprotectedShop(run: Run): Witness | undefined {
  // After an outage, only the requests that follow the restart count.
  const restart = run.events('restart').at(-1)
  const recoveredMs = restart === undefined ? 0 : restart.atMs + 100
  const keepRecovered = (requests: readonly CallView[]) =>
    requests.filter(({ sentMs }) => sentMs >= recoveredMs)
  const violation =
    findNormalTrafficViolation(run) ?? findSlowRequest(run, keepRecovered(run.requests()), 700)
  if (run.scenario === 'quiet-day') return violation
  const isServerDown = run.events('crash').length > run.events('restart').length
  const spikeViolation = findInSpikes(run, (whole) => {
    const { hot, others, label } = splitRequests(run, whole)
    const failure = forRequirement(
      'other-shops-succeed',
      findFailures(keepRecovered(others), label),
    )
    if (isServerDown) return failure
    const period = { ...whole, fromMs: Math.max(whole.fromMs, recoveredMs) }
    return (
      forRequirement('other-shops-latency', findHighP95(run, others, label, period)) ??
      failure ??
      forRequirement(
        'hot-shop-throughput',
        findLowThroughput(measureThroughput(hot, period), minHotShopThroughput, 'the hot shop'),
      )
    )
  })
  return spikeViolation ?? violation
}

const listCheckouts = (run: Run) =>
  listValidRequests(run).filter(({ payload }) => payload.function === 'checkout')
const listSharedRequests = (run: Run) =>
  listValidRequests(run).filter(({ payload }) => payload.function !== 'checkout')

function findUnprotectedCheckout(run: Run): Witness | undefined {
  const checkouts = listCheckouts(run)
  const failure =
    forRequirement('checkouts-succeed', findFailures(checkouts, 'checkout')) ??
    findSlowRequest(run, run.requests(), 3_000)
  const normalViolation = findNormalTrafficViolation(run)
  if (run.scenario === 'quiet-day' || run.events('crash').length > 0)
    return failure ?? normalViolation
  const spikeViolation = findInSpikes(run, (period) => {
    const throughput = measureThroughput(listSharedRequests(run), period)
    return (
      forRequirement('checkout-latency', findHighP95(run, checkouts, 'checkout', period)) ??
      forRequirement(
        'browse-throughput',
        findLowThroughput(throughput, minSharedThroughput, 'browse and search'),
      )
    )
  })
  return normalViolation ?? spikeViolation ?? failure
}

export default [
  exercise({
    id: 'choose-the-key',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Choose the axis that makes the data fit',
    task: 'Each shop has two servers. Catalogs are small, but browse, search, and checkout each need 60 MB of a 100 MB cache. Change how `findServers` chooses the pool.',
    checklist: [
      {
        text: 'Throughput reaches 65 requests per second.',
        checks: ['spike-is-confined', 'peak-throughput'],
        trials: ['main'],
      },
      {
        text: 'A spike in one function does not delay the others.',
        checks: ['spike-is-confined', 'others-latency', 'others-succeed'],
        trials: ['spike'],
      },
    ],
    hint: 'Only one large dataset fits in a cache. Which field of a visit decides which large dataset it needs?',
    success: 'You now route along the y-axis, so each server needs only one large dataset.',
    question: 'What would you do if the catalogs then outgrew the remaining memory?',
    answer:
      'Combine the axes. Shard each function by shop, so that a server needs the data of one function and one catalog. That takes nine pools, and you can clone the servers within each.',
    scenario: 'peak-load',
    variant: 'naive',
    knobs: { axis: 'clones', dataSize: 'large-function-data' },
    editable: ['router.ts'],
    trials: [{ name: 'spike', scenario: 'hot-function', knobs: { dataSize: 'small' } }],
    check: always(
      'The functions do not slow each other down',
      (run) =>
        run.scenario === 'peak-load'
          ? findLowPeakThroughput(run)
          : findHighP95(run, splitRequests(run).others, 'the other functions', spike),
      { id: 'spike-is-confined', role: 'performance' },
    ),
  }),

  exercise({
    id: 'own-server',
    alias: 'shard-by-shop',
    level: 'rebuild',
    section: 'isolate-a-traffic-spike',
    title: 'Give each shop its own shard',
    task: 'Every server serves all three shops, so a spike in one shop delays the others. Change `findShard` so that each shop has its own servers.',
    checklist: [
      { id: 'one-shop-per-server', text: 'No server receives requests for two shops.' },
      {
        text: 'Each shop has exactly `replicas` servers. That parameter varies, and there are always three times as many servers.',
      },
      {
        text: 'During a spike in any shop, all requests for the other shops succeed, with a P95 latency of at most 400 ms.',
        checks: ['others-latency', 'others-succeed'],
      },
      {
        text: 'Under normal traffic, no request fails if one server crashes.',
        checks: ['no-failed-requests'],
      },
    ],
    success: 'This is the z-axis. A spike now fills the queues of only one shard.',
    question: 'How does this change affect the hot shop?',
    hint: "`lib/visit.ts` exports the list of shops, and `instances('server')` includes crashed servers. The router and the servers each call `findShard`, so it must return the same result in every process.",
    answer:
      'The hot shop loses throughput, because it can use only a third of the servers, even while the other shards have spare capacity. Sharding protects the other shops. To serve more of the spike, you must add replicas to the hot shard.',
    scenario: 'hot-shop',
    variant: 'naive',
    knobs: { axis: 'shop' },
    editable: ['lib/shard-map.ts'],
    check: always('Each shop has its own `replicas` servers', findWrongPlacement, {
      id: 'one-shop-per-server',
      role: 'performance',
    }),
    trials: [
      // The check measures only the hot shard. Each shop is hot in one of the first five seeds.
      { knobs: { replicas: 3 }, seeds: 5 },
      { knobs: { replicas: 4 }, seeds: 5 },
      ...crashEachServer('quiet-day', 1_300),
    ],
    skip: { scenarios: { 'hot-function': 'Shards do not isolate a hot function.' } },
  }),

  exercise({
    id: 'paying-goes-on',
    alias: 'protect-checkout',
    level: 'extension',
    section: 'isolate-a-traffic-spike',
    title: 'Keep checkout available during a spike',
    task: 'Six clones share all functions, so a spike in browse or search delays checkout. Change `router.ts` so that it protects checkout and wastes little capacity.',
    checklist: [
      {
        id: 'checkout-latency',
        text: 'Without a crash, the P95 latency of checkout during each spike is at most 400 ms.',
      },
      {
        id: 'browse-throughput',
        text: 'Without a crash, browse and search together complete at least 58 requests per second during each spike.',
      },
      {
        id: 'checkouts-succeed',
        text: 'Every checkout request succeeds, even if servers crash one at a time.',
      },
    ],
    constraints: [
      'You may reject excess browse and search requests by throwing an error.',
      { id: 'timely-response', text: 'Every request ends within 3 s.' },
      ...routerConstraints,
    ],
    success:
      'Checkout now has its own servers, and the other functions still share their spare capacity.',
    question: 'Why is a separate pool for every function not the best choice here?',
    hint: '`forward` accepts any list of servers and retries within that list. One server completes about 16 requests per second, and checkout receives 12.',
    answer:
      'A pool cannot use the idle capacity of another pool. With three pools of two servers, the hot function is limited to about 33 requests per second while the two other pools are mostly idle. Separate only the function that needs protection, give it a spare replica, and let the remaining functions share the other servers.',
    scenario: 'hot-function',
    variant: 'naive',
    knobs: { axis: 'clones' },
    editable: ['router.ts'],
    suspends: ['others-latency', 'others-succeed'],
    targets: [
      {
        title: 'P95 latency of checkout',
        unit: 'ms',
        atMost: maxP95Ms,
        measure: (run) => measureSpikeP95Ms(run, listCheckouts(run)),
      },
      {
        title: 'Throughput of browse and search',
        unit: '1/s',
        atLeast: minSharedThroughput,
        measure: (run) => measureThroughput(listSharedRequests(run)),
      },
    ],
    check: always('Checkout stays available during the spike', findUnprotectedCheckout, {
      id: 'checkout-is-protected',
      role: 'performance',
      scenarios: ['hot-function', 'quiet-day'],
    }),
    trials: [
      // With seed 1, three checkout requests arrive shortly before the second crash time.
      ...crashEachServer('hot-function', 1_300),
      ...crashEachServer('hot-function', 1_810),
      ...routerTrials,
      {
        knobs: { spikes: 2 },
        faults: serverNumbers.map((n) =>
          crash(`server#${n}`).at(n * 1_700, { restartAfterMs: 500 }),
        ),
        seeds: 1,
      },
    ],
    skip: {
      scenarios: {
        'hot-shop': 'A spike in one shop also multiplies the checkout traffic.',
        'peak-load': 'The task does not cover an overload of all functions.',
      },
      failedRequests: 'The task allows rejections and sets a minimum throughput instead.',
    },
  }),

  exercise({
    id: 'full-house',
    alias: 'share-spare-capacity',
    level: 'extension',
    section: 'isolate-a-traffic-spike',
    title: 'Protect other shops without wasting capacity',
    task: 'Six clones share all shops, so a spike in any one shop delays the others. Shards would leave most servers idle during the spike. Change `router.ts` so that it protects the other shops and still lets the hot shop use spare capacity.',
    checklist: [
      {
        id: 'other-shops-succeed',
        text: 'During each spike, all requests for the other shops succeed, even if one server crashes.',
      },
      {
        id: 'other-shops-latency',
        text: 'While all servers are running, the P95 latency of those requests is at most 400 ms.',
      },
      {
        id: 'hot-shop-throughput',
        text: 'While all servers are running, the hot shop completes at least 50 requests per second.',
      },
      {
        id: 'timely-response',
        text: 'Every request ends within 700 ms. You may reject the hot shop’s excess requests by throwing an error.',
      },
    ],
    constraints: [
      'If all servers crash, these requirements apply again from 100 ms after they restart.',
      ...routerConstraints,
    ],
    success: 'One shop can no longer fill the queues, but it can still use every idle server.',
    question: 'What would shards provide that your solution does not?',
    hint: 'A shard of two servers completes only 33 requests per second. Count the requests that each shop has in flight, and remember that `forward` can throw.',
    answer:
      'A concurrency limit per shop bounds the queue that one shop can create and still lets that shop use idle servers. However, every server still loads the data of every shop, and a request that crashes a server can reach all of them. Shards reduce the data per server and confine such a failure to one shard.',
    scenario: 'hot-shop',
    variant: 'naive',
    knobs: { axis: 'clones' },
    editable: ['router.ts'],
    // The exercise's check replaces these two, because it allows failures during an outage.
    suspends: ['others-latency', 'others-succeed'],
    targets: [
      {
        title: 'P95 latency of the other shops',
        unit: 'ms',
        atMost: maxP95Ms,
        measure: (run) => measureSpikeP95Ms(run, splitRequests(run).others),
      },
      {
        title: 'Throughput of the hot shop',
        unit: '1/s',
        atLeast: minHotShopThroughput,
        measure: (run) => measureThroughput(splitRequests(run).hot),
      },
    ],
    check: always(
      'The other shops are protected, and the hot shop uses the spare capacity',
      findUnprotectedShop,
      {
        id: 'other-shops-are-protected',
        role: 'performance',
        scenarios: ['hot-shop', 'quiet-day'],
      },
    ),
    trials: [
      ...crashEachServer('hot-shop', 2_100),
      crashAllServers(1_100, 300),
      crashAllServers(1_450, 20),
      crashAllServers(500, 1_200),
      ...routerTrials,
    ],
    skip: {
      scenarios: {
        'hot-function': 'A spike in one function affects all shops equally.',
        'peak-load': 'The task does not cover an overload of all shops.',
      },
      failedRequests: 'The task allows rejections and sets a minimum throughput instead.',
    },
  }),
]
