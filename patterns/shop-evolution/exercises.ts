import {
  always,
  crash,
  exercise,
  partition,
  pause,
  type Run,
  skew,
  type Trial,
  type Witness,
} from 'orrery'
import { countMachines, listRequests } from './checks.ts'

const maxCatalogCalls = 20
const maxPublications = 3

const skippedTiers = {
  small: 'A lower rate adds no new situation.',
  '12k': 'A lower rate adds no new situation.',
  '300k': 'The capacity scenario is too large to repeat for every answer.',
}

const countCatalogCalls = (run: Run): number => run.calls('catalog', 'browse').length
const getMachineBudget = (run: Run): number => 4 + Math.ceil(run.knobs.tier / 30_000)

/** Finds checkouts that fail while only the broker is down, and events that keep being repeated. */
function findCheckoutProblems(run: Run): Witness[] {
  const isOnlyBrokerDown = run.events('crash').every(({ instance }) => instance === 'broker')
  const failed = listRequests(run, 'checkout')
    .filter(
      ({ outcome, latencyMs }) => isOnlyBrokerDown && (outcome !== 'ok' || latencyMs! > 1_000),
    )
    .map(({ event, payload }) => ({
      event,
      because: `The checkout of ${payload.orderId} failed or took more than 1 s, although its server and database were running.`,
    }))
  const repeated = [...Map.groupBy(run.published('order.placed'), ({ payload }) => payload?.id)]
    .filter(([, events]) => events.length > maxPublications)
    .map(([id, events]) => ({
      event: events.at(-1)!.event,
      because: `The event of ${id} was published ${events.length} times. The limit is ${maxPublications}.`,
    }))
  return [...failed, ...repeated]
}

const atTier = (tier: number): Trial => ({ knobs: { tier }, seeds: 1 })

export default [
  exercise({
    id: 'cache-the-catalog',
    title: 'Take the read load off the catalog',
    task: `In the \`microservices\` variant, every product list queries the catalog database, which cannot handle 80,000 requests per second (scale 1:1,000). Change \`gateway.ts\` so that the catalog receives at most ${maxCatalogCalls} \`browse\` calls in this scenario and the latency and utilization checks pass.

Carts and order histories must reflect every confirmed change. Product lists must match their filter, and the sales counts in a list must include every order that was confirmed more than 4 s earlier, even when traffic is low. While the catalog or its database is down or unresponsive, keep serving the lists that you have already loaded, however old they are, before the client times out after 5 s. If you have no list to serve, the request must fail. Why does the same technique not help with carts?`,
    scenario: '80k',
    variant: 'microservices',
    editable: ['gateway.ts'],
    hint: 'A catalog call takes more than 200 ms, so many requests arrive while one is in flight. An order also needs up to a second to reach the catalog. You can import `lru-cache`.',
    check: always(
      'the catalog receives few calls',
      (run) =>
        countCatalogCalls(run) > maxCatalogCalls
          ? {
              because: `The catalog received ${countCatalogCalls(run)} browse calls. The limit is ${maxCatalogCalls}.`,
            }
          : undefined,
      { role: 'performance', scenarios: ['80k'] },
    ),
    targets: [
      { title: 'Calls to the catalog', atMost: maxCatalogCalls, measure: countCatalogCalls },
    ],
    trials: [
      { scenario: 'outage', seeds: 1 },
      // At a low rate, a list can expire several seconds before the next request for it.
      { scenario: 'small', knobs: { tier: 1_500 }, seeds: 3 },
      // The first call fails while the cache is still empty.
      {
        scenario: '12k',
        faults: [crash('database/catalog').at(500, { restartAfterMs: 30 })],
        seeds: 1,
      },
      // This outage outlasts any expiry that the task allows.
      {
        scenario: 'outage',
        faults: [crash('catalog').at(9_000, { restartAfterMs: 7_000 })],
        seeds: 1,
      },
      // The fallback must have no age limit. The clock step makes this outage appear to last a day.
      {
        scenario: 'outage',
        faults: [
          crash('catalog').at(9_000, { restartAfterMs: 13_000 }),
          skew('gateway', { stepMs: 86_400_000 }).at(12_000),
        ],
        seeds: 1,
      },
      // A paused catalog does not refuse calls, so only a timeout ends them.
      { scenario: 'outage', faults: [pause('catalog').from(7_000).until(15_000)], seeds: 1 },
    ],
    skip: {
      scenarios: { ...skippedTiers, small: 'A trial runs this scenario with more orders.' },
    },
    answer:
      'All customers request the same few lists, so one catalog call can serve thousands of them. Include the whole filter in the key, let concurrent misses share one call, and keep an expired entry as a fallback. Serving an expired entry during every refresh (stale-while-revalidate) needs an age limit, because a rarely requested list can be arbitrarily old. A cart has only one reader and changes often, so few reads would hit a cache, and every change must still reach the database.',
  }),
  exercise({
    id: 'remove-the-dual-write',
    title: 'Keep the sales counts correct across services',
    task: `After the split, \`lib/checkout.ts\` stores an order and then publishes it on \`order.placed\`. If either step is interrupted, the catalog's sales counts can stay wrong.

Make the counts include every stored order and no others, even if a server, a database, or the broker crashes. Lists must show an order within 4 s, counted from the end of any outage, and utilization must stay at or below 85%. While the broker is down or unreachable, a checkout must still succeed within 1 s. If a checkout cannot reach its database, it must fail. A repeated checkout must still return the original order, and no event may be published more than ${maxPublications} times. Why did the monolith not have this problem?`,
    scenario: '12k',
    editable: ['lib/checkout.ts'],
    hint: '`placeOrder` accepts a transaction, and this module can create tables with `db.migrate`. The catalog already ignores duplicate events.',
    check: always('checkout does not wait for the broker or flood it', findCheckoutProblems, {
      role: 'performance',
    }),
    trials: [
      { faults: [crash('broker').at(2_000, { restartAfterMs: 4_500 })], seeds: 1 },
      {
        faults: [crash('broker').at(2_000, { restartAfterMs: 3_500 }), crash('orders-a').at(5_300)],
        seeds: 1,
      },
      { faults: [partition('orders-a', 'broker').from(2_000).until(4_500)], seeds: 1 },
      // The database crashes before it responds to the first statement of the second checkout.
      { faults: [crash('database/main').at(2_850, { restartAfterMs: 300 })], seeds: 1 },
      { crashPoints: true },
      { scenario: 'outage', seeds: 1 },
    ],
    skip: { scenarios: { small: skippedTiers.small, '300k': skippedTiers['300k'] } },
    // A crash of the only gateway exceeds the latency objective, whatever the answer does.
    suspends: ['95-100-requests-answered'],
    answer:
      'The monolith stored the order and updated the counts in one transaction. Two services have no common transaction, so the order service commits the event with the order, and a relay publishes it afterward. The relay must track each event. A cursor over a sequence or a timestamp would skip orders, because concurrent transactions can commit out of order.',
  }),
  exercise({
    id: 'the-bill',
    title: 'Plan capacity within a budget',
    task: `\`lib/plan.ts\` deploys 14 machines regardless of the traffic, and its order database is overloaded at 160,000 requests per second. Derive the plan from \`knob('tier')\`, which is the real request rate. Grading uses rates from 20,000 to 260,000 requests per second, simulated at a scale of 1:1,000.

Meet the P95 objective of 2 s, use at most 85% of any resource, and keep the other checks passing. The budget is four machines plus one for every 30,000 requests per second, rounded up. Each server and each database counts as one machine, and the broker is free. Why is meeting the latency objective in a short test not enough?`,
    scenario: '80k',
    editable: ['lib/plan.ts'],
    hint: 'A visit of 24 requests sends 6 requests (0.03 ms each) and 9 statements (0.02 ms each) to its shard, and one order event to the catalog (0.03 ms). The relay on each order server adds up to 8% to the utilization of its database. A gateway needs 0.004 ms per request, and its cache refreshes use about 30% of a catalog server. `lib/capacity.ts` has a formula.',
    check: always(
      'the plan stays within the budget',
      (run) =>
        countMachines(run) > getMachineBudget(run)
          ? {
              because: `The plan uses ${countMachines(run)} machines at ${run.knobs.tier} requests/s (scale 1:1,000). The budget is ${getMachineBudget(run)}.`,
            }
          : undefined,
      { role: 'performance' },
    ),
    targets: [
      { title: 'Machines at 80,000 requests/s (scale 1:1,000)', atMost: 7, measure: countMachines },
    ],
    trials: [atTier(20_000), atTier(130_000), atTier(160_000), atTier(230_000), atTier(260_000)],
    skip: {
      scenarios: { ...skippedTiers, outage: 'The task covers rates from 20,000 requests/s.' },
      duplicate: 'The plan does not handle messages.',
      crash: 'The plan does not change how services recover.',
    },
    answer:
      'At 125% utilization, the backlog grows by only 0.25 s per second, so a short test passes although a long peak would fail. Multiply the rate by the cost per request for each resource, and divide by a target utilization that leaves headroom. Here, each run starts with empty shards. In production, adding a shard also means moving the rows of the customers that it takes over.',
  }),
]
