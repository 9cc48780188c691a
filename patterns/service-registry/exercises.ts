import { always, crash, exercise, partition, type Run, slow, start } from 'orrery'
import {
  formatMs,
  getClient,
  getOrders,
  getOutages,
  getShutdown,
  getShutdownIntervals,
  getStockCalls,
  getStockInstances,
  overlaps,
} from './checks.ts'

const maxDiscoveryCalls = 6
const maxFailedCalls = 15

/** Returns the average number of lookups and health checks per refresh interval. */
function measureDiscoveryCalls(run: Run) {
  const count = run.calls('registry', 'lookup').length + run.calls('stock', 'health').length
  return Math.ceil((10 * count * run.knobs.renewMs) / run.endMs) / 10
}

function findExcessDiscoveryCalls(run: Run) {
  const count = measureDiscoveryCalls(run)
  if (count <= maxDiscoveryCalls) return undefined
  return {
    because: `The client sent ${count} lookups and health checks per refresh interval. Expected at most ${maxDiscoveryCalls}.`,
    requirement: 'few-lookups',
  }
}

/** Returns the stock checks sent to an instance in each outage while others were available. */
function getCallsPerOutage(run: Run) {
  const instances = getStockInstances(run).map((instance) => ({
    instance,
    outages: getOutages(run, getClient(run), instance),
  }))
  const hasAlternative = (atMs: number) =>
    instances.some(({ outages }) => !overlaps(outages, atMs, atMs))
  return instances.flatMap(({ instance, outages }) =>
    outages.map((outage) =>
      getStockCalls(run).filter(
        ({ to, sentMs }) =>
          to === instance && overlaps([outage], sentMs, sentMs) && hasAlternative(sentMs),
      ),
    ),
  )
}

function findExcessFailedCalls(run: Run) {
  const calls = getCallsPerOutage(run).find(({ length }) => length > maxFailedCalls)
  if (!calls) return undefined
  const { event, to } = calls[maxFailedCalls]!
  return {
    event,
    because: `${calls.length} stock checks were sent to ${to} during one outage. Expected at most ${maxFailedCalls}.`,
    requirement: 'avoids-failed-instance',
    subject: to,
  }
}

function findSlowOrder(run: Run) {
  const order = getOrders(run).find(({ latencyMs = 0 }) => latencyMs > 700)
  if (!order) return undefined
  return {
    event: order.endEvent,
    because: `An order took ${formatMs(order.latencyMs!)}. Expected at most 700 ms.`,
    requirement: 'timely-order',
  }
}

/** Finds a stock check that was sent again although an instance responded to it in time. */
function findRepeatedCall(run: Run) {
  const answered = new Map<string, string>()
  for (const { event, to, payload, outcome, latencyMs = Infinity } of getStockCalls(run)) {
    const first = answered.get(payload?.id)
    if (first) {
      const because = `The stock check for ${payload?.id} was also sent to ${to}, although ${first} responded within 100 ms. Expected no further call.`
      return { event, because, requirement: 'no-needless-retry', subject: payload?.id }
    }
    if ((outcome === 'ok' || outcome === 'failed') && latencyMs <= 100)
      answered.set(payload?.id, to)
  }
  return undefined
}

/**
 * Finds a healthy instance with an uneven share of the calls. It examines each period in which the
 * set of healthy instances is constant, from 1.5 s after the latest discovery or recovery.
 */
function findUnevenShare(run: Run) {
  const lookups = run.calls('registry', 'lookup').filter(({ outcome }) => outcome === 'ok')
  const instances = getStockInstances(run).map((instance) => {
    const discoveredMs = lookups.find(({ result }) => result.includes(instance))?.endMs ?? Infinity
    const absences = [
      { fromMs: 0, untilMs: discoveredMs },
      ...getOutages(run, getClient(run), instance),
      ...getShutdownIntervals(run, instance),
    ]
    return { instance, absences }
  })
  const absences = instances.flatMap(({ absences }) => absences)
  const returns = absences.map(({ untilMs }) => untilMs)
  const changes = [...absences.map(({ fromMs }) => fromMs), ...returns]
  for (const changeMs of changes.filter(Number.isFinite)) {
    const settled = returns.filter((atMs) => atMs <= changeMs).map((atMs) => atMs + 1_500)
    const fromMs = Math.max(changeMs, ...settled)
    const untilMs = Math.min(...changes.filter((atMs) => atMs > changeMs))
    const healthy = instances
      .filter(({ absences }) => !overlaps(absences, fromMs + 1, fromMs + 1))
      .map(({ instance }) => instance)
    const calls = getStockCalls(run).filter(
      ({ to, sentMs }) => healthy.includes(to) && sentMs >= fromMs && sentMs < untilMs,
    )
    const share = calls.length / healthy.length
    // Random selection is also correct, so the test needs enough calls and wide limits.
    if (healthy.length === 0 || share < 25) continue
    for (const instance of healthy) {
      const count = calls.filter(({ to }) => to === instance).length
      if (count >= 0.4 * share && count <= 1.6 * share) continue
      return {
        event: calls.at(-1)!.event,
        because: `${instance} received ${count} of the ${calls.length} stock checks that went to ${healthy.length} healthy instances. Expected an even share of about ${Math.round(share)}.`,
        requirement: 'even-share',
      }
    }
  }
  return undefined
}

function findWrongExit(run: Run) {
  const shutdown = getShutdown(run)
  const unrequested = run
    .events('stop')
    .find(({ instance, atMs }) => instance !== shutdown?.to || atMs < shutdown.sentMs)
  if (unrequested) {
    const because = `${unrequested.instance} exited without a shutdown call. Expected it to keep running.`
    return { event: unrequested.event, because, requirement: 'runs-until-shutdown' }
  }
  if (!shutdown) return undefined
  const { to, sentMs, outcome, event } = shutdown
  if (outcome !== 'ok')
    return {
      event,
      because: `The outcome of the shutdown call was "${outcome}". Expected "ok".`,
      requirement: 'runs-until-shutdown',
    }
  const isReachable = !overlaps(getOutages(run, to, 'registry'), sentMs, sentMs + 200)
  const limitMs = run.knobs.renewMs + (isReachable ? 600 : run.knobs.leaseMs + 800)
  const stop = run.events('stop').find(({ instance }) => instance === to)
  const elapsedMs = (stop?.atMs ?? run.endMs) - sentMs
  if (stop && elapsedMs <= limitMs) return undefined
  return {
    event: stop?.event,
    because: `${to} ran for ${formatMs(elapsedMs)} after the shutdown call. Expected it to exit within ${formatMs(limitMs)}.`,
    requirement: 'exits-after-shutdown',
  }
}

function findUnregisteredInstance(run: Run) {
  if (run.knobs.lossPercent > 0) return undefined
  const shutdown = getShutdown(run)
  for (const instance of getStockInstances(run)) {
    const readyMs = run.events('ready').find((ready) => ready.instance === instance)!.atMs
    const outages = getOutages(run, instance, 'registry')
    const lookup = run
      .calls('registry', 'lookup')
      .find(
        ({ outcome, result, sentMs, endMs = run.endMs }) =>
          outcome === 'ok' &&
          !result.includes(instance) &&
          sentMs > readyMs + 100 &&
          !(instance === shutdown?.to && endMs >= shutdown.sentMs) &&
          !overlaps(outages, sentMs - run.knobs.beatMs - 100, endMs),
      )
    if (!lookup) continue
    return {
      event: lookup.endEvent,
      because: `A lookup omitted ${instance}, which was running. Expected it to be registered.`,
      requirement: 'runs-until-shutdown',
    }
  }
  return undefined
}

const isolate = (instance: string, fromMs: number, untilMs: number) =>
  partition(instance, '*').from(fromMs).until(untilMs)
const registryPartition = partition('stock', 'registry').from(1_100).until(6_000)
const replacement = start('stock').at(2_600)

function findOrderWithoutAddress(run: Run) {
  const routed = new Set(getStockCalls(run).map(({ request }) => request))
  const order = getOrders(run).find(({ request }) => !routed.has(request))
  if (!order) return undefined
  const lookup = run.calls('registry', 'lookup').findLast((call) => call.lastEvent < order.event)
  const cause = lookup?.failed ? 'had failed' : `had returned [${lookup?.result ?? ''}]`
  return {
    event: order.lastEvent,
    because: `The shop called no instance for ${order.payload.id}. Its latest lookup ${cause}. Expected it to use an address that it already knew.`,
    subject: order.payload.id,
  }
}

export default [
  exercise({
    id: 'keep-the-cache',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Keep the addresses when a lookup fails',
    task: 'While the registry is down, the shop forgets its addresses, and orders fail. Fix `refresh`.',
    checklist: [
      {
        text: 'Orders succeed during the outage.',
        checks: ['cache-is-kept', 'no-failed-orders', 'failed-requests'],
      },
      {
        text: 'While the registry works, the shop still drops a crashed instance and finds a new one.',
        checks: ['failed-instance-removed', 'healthy-instances-used'],
      },
    ],
    hint: 'Decide for which values of `listed` the cache should change.',
    success: 'The shop now survives an outage of the registry with its last list.',
    question: 'Which wrong list can still replace a correct one?',
    answer:
      'An incomplete list can. A registry that has just restarted, or that cannot receive some heartbeats, returns only some of the healthy instances. The shop then sends all orders to those. The next exercise handles that case.',
    scenario: 'registry-dies',
    variant: 'naive',
    editable: ['lib/discovery.ts'],
    trials: [{ scenario: 'instance-dies', seeds: 1 }],
    check: always('The shop has an address for every order', findOrderWithoutAddress, {
      id: 'cache-is-kept',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'the-last-list',
    alias: 'survive-registry-outage',
    level: 'rebuild',
    section: 'survive-an-incomplete-list',
    title: 'Serve orders during a registry outage',
    task: 'The shop replaces its cached addresses with the result of every lookup. Change `lib/discovery.ts` so that it keeps working if the registry is unavailable, or returns an empty or partial list, for up to 10 s.',
    checklist: [
      {
        text: 'Every order succeeds while the shop can reach a stock instance, including right after a network failure between the shop and all instances.',
        checks: ['no-failed-orders', 'failed-requests'],
      },
      {
        text: 'Every healthy instance gets a stock check at least once per second, from the time it registers with a registry that the shop can reach. This includes an instance that fails and recovers during the registry outage, and a new instance that reuses an address.',
        checks: ['healthy-instances-used'],
      },
      {
        text: 'While another instance is available, an instance that crashes or stops responding gets no stock checks after `leaseMs + renewMs + 400` ms.',
        checks: ['failed-instance-removed'],
      },
      {
        text: 'The shop sends at most 6 lookups and health checks per `renewMs` on average. Each instance has a `health` method that returns `{ healthy: boolean }`.',
      },
    ],
    constraints: [
      {
        text: 'The shop uses only addresses that a lookup has returned.',
        checks: ['discovered-addresses'],
      },
      {
        text: 'An instance that shuts down keeps serving for `renewMs + 300` ms after it deregisters, and it gets no stock checks after that.',
        checks: ['graceful-shutdown'],
      },
      'Grading uses values of `renewMs` up to 600 ms.',
    ],
    success: 'The shop now verifies a missing address before it discards it.',
    question: 'When is a stale address worse than no address?',
    hint: 'An address that is missing from a lookup can belong to a crashed instance or to a healthy one. The shop can find out which it is without the registry. Also consider how the shop notices that an instance has recovered, and what it should conclude if no instance responds.',
    answer:
      'A stale address is worse if it has been reassigned to another service or tenant, because the call can then succeed at the wrong destination. Clients guard against this by verifying the identity of the server, for example with TLS. Otherwise, a stale address costs a failed attempt and a retry, whereas an empty list fails every request.',
    scenario: 'registry-dies',
    variant: 'naive',
    editable: ['lib/discovery.ts'],
    trials: [
      { faults: [partition('shop', 'stock').from(1_900).until(2_600)], seeds: 1 },
      { faults: [partition('shop', 'stock').from(1_900).until(2_700)], seeds: 1 },
      // One instance stops responding and another crashes. Both recover during a long outage.
      {
        knobs: { outageMs: 10_000 },
        faults: [
          isolate('stock#2', 1_400, 10_000),
          crash('stock#3').at(4_000, { restartAfterMs: 2_500 }),
        ],
        seeds: 1,
      },
      // An instance crashes while lookups get no response, and the lease leaves little time.
      {
        scenario: 'instance-dies',
        knobs: { leaseMs: 400 },
        faults: [partition('shop', 'registry').from(1_100).until(4_000)],
        seeds: 3,
      },
      {
        scenario: 'instance-dies',
        faults: [partition('shop', 'registry').from(900).until(2_600)],
        seeds: 1,
      },
      { scenario: 'update', knobs: { renewMs: 100, leaseMs: 500 }, seeds: 2 },
      { scenario: 'update', faults: [crash('registry').at(1_100)], seeds: 1 },
      // A new instance reuses the address of the one that has shut down.
      { scenario: 'update', knobs: { leaseMs: 3_000 }, faults: [replacement], seeds: 1 },
      // An instance starts during a registry outage and registers when the outage ends.
      ...[4_300, 8_000].map((restartAfterMs) => ({
        scenario: 'cut-off',
        knobs: { outageMs: restartAfterMs + 1_000 },
        faults: [crash('registry').at(1_500, { restartAfterMs }), start('stock').at(3_000)],
        seeds: 1,
      })),
      {
        scenario: 'cut-off',
        knobs: { outageMs: 10_000 },
        faults: [
          partition('registry', 'stock#1').from(1_000).until(11_000),
          partition('shop', 'stock#1').from(7_000).until(7_700),
        ],
        seeds: 1,
      },
      // A fourth instance joins before the registry crashes, and the refresh interval is long.
      {
        scenario: 'cut-off',
        knobs: { renewMs: 600, outageMs: 4_500 },
        faults: [start('stock').at(900), crash('registry').at(2_000)],
        seeds: 1,
      },
    ],
    skip: { duplicate: 'Lookups and health checks only read data, so a duplicate has no effect.' },
    check: always('The shop limits its lookups and health checks', findExcessDiscoveryCalls, {
      id: 'bounded-discovery-traffic',
      role: 'performance',
    }),
    equivalentMutants: {
      'lib/discovery.ts remove-write lastSeenMs.delete(address)':
        'A removed address then keeps receiving health checks but no stock checks. With four instances, that stays within the limit.',
    },
  }),

  exercise({
    id: 'sign-off',
    alias: 'deregister',
    level: 'rebuild',
    section: 'deregister-before-shutdown',
    title: 'Shut down without failed calls',
    task: 'A stock instance exits as soon as it receives `shutdown`, so the shop keeps calling an address that refuses connections. Change `lib/registration.ts` so that a shutdown causes no failed call.',
    checklist: [
      {
        text: 'No stock check fails because of the shutdown, even if the registry is down or restarts, the instance or the shop cannot reach it, or another instance has been unresponsive for some time.',
        checks: ['graceful-shutdown'],
      },
      {
        id: 'exits-after-shutdown',
        text: 'If the instance can reach the registry, it exits with `platform.stop` within `renewMs + 600` ms of the call. Otherwise, it exits within `leaseMs + renewMs + 800` ms.',
      },
    ],
    constraints: [
      {
        id: 'runs-until-shutdown',
        text: 'An instance stays registered and keeps running until it receives `shutdown`, and that call succeeds.',
      },
      'Grading varies `renewMs` and `leaseMs`.',
    ],
    success: 'The instance now leaves every cache before it exits.',
    question: 'Why does the registry still need leases if instances deregister?',
    hint: 'Read `lib/discovery.ts` to see which two conditions remove an address from the cache, and how long a refresh can take. `notifyRegistry` returns whether the registry confirmed the call.',
    answer:
      'An instance that crashes or loses its network cannot deregister. Without a lease, its entry would stay in the registry indefinitely. Deregistration removes the entry sooner in a planned shutdown, and the lease covers the cases in which that call is never made or never arrives.',
    scenario: 'update',
    variant: 'pattern',
    editable: ['lib/registration.ts'],
    trials: [
      { knobs: { renewMs: 1_000 }, seeds: 3 },
      { knobs: { renewMs: 100, leaseMs: 500 }, seeds: 1 },
      { knobs: { leaseMs: 3_000 }, faults: [registryPartition], seeds: 1 },
      { knobs: { leaseMs: 500 }, faults: [registryPartition], seeds: 1 },
      { knobs: { renewMs: 1_000, leaseMs: 2_300 }, faults: [registryPartition], seeds: 2 },
      { faults: [crash('registry').at(800)], seeds: 1 },
      // The registry restarts after the lease has expired but before the instance exits.
      {
        knobs: { renewMs: 1_000 },
        faults: [crash('registry').at(1_100, { restartAfterMs: 1_600 })],
        seeds: 3,
      },
      // Each lookup times out, so the time between two refreshes exceeds `renewMs`.
      { faults: [partition('shop', 'registry').from(1_100).until(3_000)], seeds: 5 },
      // A health check of another instance also times out, so each refresh takes 200 ms.
      {
        knobs: { renewMs: 100, leaseMs: 500 },
        faults: [
          partition('shop', 'registry').from(400).until(3_000),
          partition('shop', 'stock#2').from(400).until(3_000),
        ],
        seeds: 6,
      },
      // The registry still holds the entry of the previous process when the instance deregisters.
      {
        knobs: { leaseMs: 3_000 },
        faults: [crash('stock#1').at(1_000, { restartAfterMs: 50 })],
        seeds: 1,
      },
      // Slow instances are often processing a call, so an abrupt exit loses it.
      { faults: [slow('stock', 20).from(1_000).until(3_000)], seeds: 1 },
    ],
    skip: {
      scenarios: {
        'short-lease': 'Leases are meant to expire in this scenario, and no instance shuts down.',
        'cut-off': 'The registry crash and the trials already test registration after an outage.',
      },
    },
    check: always(
      'An instance stays registered until its shutdown and then exits in time',
      (run) => findWrongExit(run) ?? findUnregisteredInstance(run),
      { id: 'timely-exit', role: 'performance' },
    ),
    equivalentMutants: {
      'lib/registration.ts remove-sleep sleep(100)':
        'The instance then retries without a pause. The task does not limit the number of attempts.',
      'lib/registration.ts return-constant handle(shutdown)':
        'Only the first shutdown call has an effect, and the response is always empty.',
      'lib/registration.ts swallow-error handle(shutdown)': 'The handler does not throw.',
      'lib/registration.ts respond-early handle(shutdown)':
        'The handler already responds before the shutdown has finished.',
    },
  }),

  exercise({
    id: 'few-vain-calls',
    alias: 'eject-failed-instances',
    level: 'extension',
    section: 'choose-the-length-of-a-lease',
    title: 'Avoid a failed instance before its lease expires',
    task: 'With a lease of 3 s, the shop keeps sending a share of its stock checks to a failed instance. Change `lib/load-balancer.ts` so that it avoids that instance without waiting for the registry.',
    checklist: [
      {
        id: 'avoids-failed-instance',
        text: 'While other instances are available, a failed instance gets at most 15 stock checks during each outage, whether it refuses connections or stops responding.',
      },
      {
        text: 'Every healthy instance, including a new or recovered one, gets a stock check at least once per second from its next heartbeat on.',
        checks: ['healthy-instances-used'],
      },
      {
        text: 'Every valid order returns the result of its stock check while the shop can reach an instance, including right after a network failure between the shop and all instances.',
        checks: ['no-failed-orders', 'correct-responses', 'failed-requests'],
      },
      {
        id: 'timely-order',
        text: 'No order takes more than 700 ms. A healthy instance can take 100 ms to respond.',
      },
      {
        id: 'even-share',
        text: 'Each healthy instance gets 40% to 160% of an even share of the stock checks, even while another instance is down. A new or recovered instance reaches that share within 1.5 s.',
      },
    ],
    constraints: [
      { text: 'The shop uses only addresses from `discover`.', checks: ['discovered-addresses'] },
      {
        id: 'no-needless-retry',
        text: 'A stock check is not repeated if an instance answers or rejects it within 100 ms, and a rejection fails the order.',
      },
      {
        id: 'few-lookups',
        text: 'The shop sends at most 6 lookups and health checks per `renewMs` on average, including those of `discover`.',
      },
      'Outages last up to 4 s, can repeat, and can affect several of up to four instances simultaneously.',
      'The router uses the same module, and grading covers both types of discovery.',
    ],
    success: 'The client now learns about a failure from its own calls.',
    question: 'Why is a much shorter lease a poor substitute for this change?',
    hint: 'The `catch` block in `lib/load-balancer.ts` learns about a failure long before the registry does. Decide how an instance returns to the rotation, what happens if every instance has failed recently, and how many attempts fit into 700 ms.',
    answer:
      'A shorter lease needs more frequent heartbeats from every instance, or a single late heartbeat removes a healthy instance. The registry also cannot detect a network failure between one client and one instance. The client observes its own failed calls, so it can eject the instance and test it with an occasional request until it recovers. This technique is called passive health checking or outlier detection.',
    scenario: 'instance-dies',
    variant: 'pattern',
    knobs: { leaseMs: 3_000 },
    editable: ['lib/load-balancer.ts'],
    trials: [
      { scenario: 'cut-off', faults: [isolate('stock#1', 900, 4_800)], seeds: 1 },
      {
        scenario: 'cut-off',
        knobs: { outageMs: 500 },
        faults: [partition('shop', 'stock').from(2_000).until(2_700)],
        seeds: 2,
      },
      // The same instance fails twice. The registry notices neither failure.
      {
        scenario: 'update',
        knobs: { leaseMs: 5_000 },
        faults: [
          partition('shop', 'stock#3').from(600).until(900),
          partition('shop', 'stock#3').from(2_200).until(5_500),
        ],
        seeds: 1,
      },
      // The instances are slow at first. Later, a new one reuses the address of a stopped one.
      {
        scenario: 'update',
        faults: [slow('stock', 30).from(600).until(1_200), replacement],
        seeds: 1,
      },
      // An instance crashes twice. Its address stays in the cache during both restarts.
      {
        scenario: 'cut-off',
        knobs: { leaseMs: 5_000, outageMs: 7_000 },
        faults: [
          crash('stock#2').at(700, { restartAfterMs: 400 }),
          crash('stock#2').at(2_400, { restartAfterMs: 2_500 }),
        ],
        seeds: 1,
      },
      // Two instances stop responding and recover at different times, before their leases expire.
      {
        scenario: 'cut-off',
        knobs: { leaseMs: 5_000, outageMs: 4_500 },
        faults: [
          partition('shop', 'stock#1').from(1_000).until(5_000),
          partition('shop', 'stock#2').from(1_100).until(4_500),
        ],
        seeds: 2,
      },
      {
        scenario: 'cut-off',
        knobs: { discovery: 'server-side', leaseMs: 5_000, outageMs: 6_000 },
        faults: [partition('router', 'stock#2').from(1_700).until(4_000)],
        seeds: 1,
      },
      { knobs: { discovery: 'server-side', invalidPercent: 20 }, seeds: 1 },
      // An instance that has never registered must not receive calls.
      {
        scenario: 'registry-dies',
        faults: [partition('stock#3', 'registry').from(0).until(5_000)],
        seeds: 1,
      },
      // A fourth instance joins. Later, only that instance responds, and finally none does.
      {
        scenario: 'cut-off',
        knobs: { leaseMs: 5_000, outageMs: 6_000 },
        faults: [
          start('stock').at(700),
          ...[1, 2, 3].map((n) => partition('shop', `stock#${n}`).from(6_700).until(9_500)),
          partition('shop', 'stock#4').from(7_800).until(9_500),
        ],
        seeds: 1,
      },
    ],
    skip: {
      duplicate: 'Stock checks only read data, so a duplicate has no effect.',
      scenarios: { 'short-lease': 'This exercise uses a long lease.' },
    },
    targets: [
      {
        title: 'Stock checks sent to the failed instance',
        unit: 'calls',
        atMost: maxFailedCalls,
        measure: (run) => Math.max(0, ...getCallsPerOutage(run).map(({ length }) => length)),
      },
      {
        title: 'Lookups and health checks per refresh interval',
        unit: 'calls',
        atMost: maxDiscoveryCalls,
        measure: measureDiscoveryCalls,
      },
    ],
    check: always(
      'The client avoids a failed instance with little additional traffic',
      (run) =>
        findRepeatedCall(run) ??
        findExcessFailedCalls(run) ??
        findExcessDiscoveryCalls(run) ??
        findSlowOrder(run) ??
        findUnevenShare(run),
      { id: 'failed-instance-avoided', role: 'performance' },
    ),
    equivalentMutants: {
      'lib/load-balancer.ts remove-write ejected.delete(address)':
        'This statement frees the entry of an address that has left the cache. Without it, an address that returns rejoins the rotation after one successful probe.',
    },
  }),
]
