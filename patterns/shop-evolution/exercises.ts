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
import { countMachines, describeBottleneck, listCustomerRequests, listRequests } from './checks.ts'

const maxCatalogCalls = 20
const maxPublications = 3

const skippedTiers = {
  small: 'A lower rate adds no new situation.',
  '12k': 'A lower rate adds no new situation.',
  '200k': 'The scenario is too large to repeat for every answer.',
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
      subject: payload.orderId,
    }))
  const repeated = [...Map.groupBy(run.published('order.placed'), ({ payload }) => payload?.id)]
    .filter(([, events]) => events.length > maxPublications)
    .map(([id, events]) => ({
      event: events.at(-1)!.event,
      because: `The event of ${id} was published ${events.length} times. The limit is ${maxPublications}.`,
      requirement: 'few-publications',
    }))
  return [...failed, ...repeated]
}

/** At this rate or below, the uncached monolith's database can execute every statement. */
const sustainableTier = 30_000

const measureServedLists = (run: Run): number => {
  const lists = listCustomerRequests(run).filter(({ method }) => method === 'browse')
  return Math.floor((100 * lists.filter(({ failed }) => !failed).length) / lists.length)
}

function findSheddingProblem(run: Run): Witness | undefined {
  const recoveredMs = Math.max(0, ...run.events('restart').map(({ atMs }) => atMs + 1_000))
  const requests = listCustomerRequests(run).filter(({ sentMs }) => sentMs >= recoveredMs)
  const answered = new Set(
    run.calls('shop', 'browse').flatMap((call) => (call.failed ? [] : call.request)),
  )
  for (const { method, failed, waitedMs, request, lastEvent: event } of requests) {
    const waited = `${Math.round(waitedMs)} ms`
    if (waitedMs > 1_500) {
      const because = `The \`${method}\` request waited ${waited}. Expected a result within 1500 ms. ${describeBottleneck(run)}`
      return { event, because, highlights: [method] }
    }
    if (failed && method !== 'browse')
      return {
        event,
        because: `The \`${method}\` request failed. Expected only lists to be rejected.`,
      }
    if (failed && run.knobs.tier <= sustainableTier)
      return {
        event,
        because: `A list was rejected although there was room for it. ${describeBottleneck(run)}`,
        requirement: 'no-needless-rejection',
      }
    if (!failed && method === 'browse' && !answered.has(request))
      return {
        event,
        because: 'A list did not come from its own call to the shop. Expected no cache.',
        requirement: 'no-cache',
      }
  }
  if (run.knobs.tier <= sustainableTier || measureServedLists(run) >= 25) return undefined
  return {
    because: `The gateway served ${measureServedLists(run)}% of the lists. Expected at least 25%. ${describeBottleneck(run)}`,
    requirement: 'lists-served',
  }
}

const atTier = (tier: number): Trial => ({ knobs: { tier }, seeds: 1 })

const capacityChecks = ['95-100-requests-answered', 'waits-not-grow-while']

export default [
  exercise({
    id: 'move-the-machines',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Add machines where the bottleneck is',
    task: 'Requests time out at 20,000 requests per second. The team added three gateways, which did not help. Correct the plan.',
    checklist: [
      {
        text: 'Requests finish in time, and no resource exceeds 85% utilization.',
        checks: capacityChecks,
      },
      { text: 'The shop uses at most six machines, including the database.' },
    ],
    hint: 'Run the starting code and look for the queue. Multiply the request rate by the time per request to get the number of busy machines.',
    success:
      'The same six machines now handle the load, because the capacity is where the queue was.',
    question: 'Up to which rate could you keep up by adding servers?',
    answer:
      'The limit is about 40,000 requests per second. A request needs 1.25 statements on average, and the database executes 50,000 per second, so the database becomes the bottleneck at that rate.',
    scenario: '12k',
    variant: 'copies',
    knobs: { tier: 20_000 },
    editable: ['lib/plan.ts'],
    check: always(
      'the plan uses at most six machines',
      (run) =>
        countMachines(run) > 6
          ? {
              because: `The plan uses ${countMachines(run)} machines, including the database. The budget is 6.`,
            }
          : undefined,
      { id: 'six-machines', role: 'performance' },
    ),
  }),
  exercise({
    id: 'cache-the-catalog',
    level: 'rebuild',
    section: 'when-a-database-is-down',
    title: 'Take the read load off the catalog',
    task: 'In the `microservices` variant, every product list queries the catalog database, which cannot handle 80,000 requests per second (scale 1:1,000). Add a cache to `gateway.ts`.',
    checklist: [
      {
        text: `The catalog receives at most ${maxCatalogCalls} \`browse\` calls in this scenario.`,
      },
      {
        text: 'The sales counts in a list include every order that was confirmed more than 4 s earlier, even when traffic is low.',
        checks: ['lists-fresh'],
      },
      {
        text: 'While the catalog or its database is down or unresponsive, the gateway serves the lists that it has loaded, however old they are, before the client times out after 5 s.',
        checks: ['lists-available'],
      },
    ],
    constraints: [
      {
        text: 'P95 latency is at most 2 s, and no resource exceeds 85% utilization.',
        checks: capacityChecks,
      },
      {
        text: 'A list matches its filter. If the gateway has no list to serve, the request fails.',
        checks: ['lists-correct'],
      },
      {
        text: 'Carts and order histories reflect every confirmed change.',
        checks: ['customer-all-ordered', 'history-correct'],
      },
    ],
    success: 'One catalog call now serves every request for the same list until that list expires.',
    question: 'Why does the same technique not help with carts?',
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
    level: 'rebuild',
    section: 'sales-counts-across-databases',
    title: 'Keep the sales counts correct across services',
    task: '`lib/checkout.ts` stores an order and then publishes it on `order.placed`. If either step is interrupted, the catalog’s sales counts can stay wrong. Make them reliable.',
    checklist: [
      {
        text: 'The counts include every stored order and no others, even if a server, a database, or the broker crashes.',
        checks: ['sales-counted-once'],
      },
      { text: 'While the broker is down or unreachable, a checkout still succeeds within 1 s.' },
      {
        text: 'Lists show an order within 4 s, counted from the end of any outage.',
        checks: ['lists-fresh'],
      },
    ],
    constraints: [
      {
        id: 'few-publications',
        text: `No event is published more than ${maxPublications} times.`,
      },
      { text: 'Utilization stays at or below 85%.', checks: ['waits-not-grow-while'] },
      {
        text: 'A checkout that cannot reach its database fails, and a repeated checkout returns the original order.',
        checks: ['customer-all-ordered', 'accepted-written'],
      },
    ],
    success:
      'Each event now follows from a committed order, so a crash can delay a sales count but cannot lose it.',
    question: 'Why did the monolith not have this problem?',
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
    skip: {
      scenarios: {
        small: skippedTiers.small,
        '200k': skippedTiers['200k'],
        '300k': skippedTiers['300k'],
      },
    },
    // A crash of the only gateway exceeds the latency objective, whatever the answer does.
    suspends: ['95-100-requests-answered'],
    answer:
      'The monolith stored the order and updated the counts in one transaction. Two services have no common transaction, so the order service commits the event with the order, and a relay publishes it afterward. The relay must track each event. A cursor over a sequence or a timestamp would skip orders, because concurrent transactions can commit out of order.',
  }),
  exercise({
    id: 'the-bill',
    alias: 'plan-capacity',
    level: 'rebuild',
    section: 'shard-the-writes',
    title: 'Plan capacity within a budget',
    task: "`lib/plan.ts` deploys 14 machines regardless of the traffic, and its order database is overloaded at 160,000 requests per second. Derive the plan from `knob('tier')`, which is the real request rate.",
    checklist: [
      {
        text: 'P95 latency is at most 2 s, and no resource exceeds 85% utilization.',
        checks: capacityChecks,
      },
      {
        text: 'The plan uses at most four machines plus one for every 30,000 requests per second, rounded up.',
      },
    ],
    constraints: [
      'Grading uses rates from 20,000 to 260,000 requests per second, simulated at a scale of 1:1,000.',
      'Each server and each database counts as one machine, and the broker is free.',
      'The other checks of the lab keep passing.',
    ],
    success: 'Each tier now grows with its own share of the load.',
    question: 'Why is meeting the latency objective in a short test not enough?',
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
  exercise({
    id: 'protect-checkout',
    level: 'extension',
    section: 'how-it-works',
    title: 'Keep selling while the database is overloaded',
    task: 'A sale brings 60,000 requests per second to the monolith, which has no cache, and every kind of request queues at the database. You cannot add capacity today. Change `gateway.ts` so that it rejects some product lists with an error and keeps everything else working.',
    checklist: [
      {
        text: 'Every request gets a response or an error within 1.5 s, and only product lists fail.',
      },
      { id: 'lists-served', text: 'At least 25% of the lists are served.' },
      {
        id: 'no-needless-rejection',
        text: 'At 30,000 requests per second or less, no list is rejected.',
      },
    ],
    constraints: [
      {
        id: 'no-cache',
        text: 'Each list comes from its own call to the shop, so you cannot use a cache.',
      },
      'After a crash of the database, the requirements apply again 1 s after its restart.',
    ],
    hint: 'A list takes about 250 ms while the database keeps up, and longer once it has a queue. Three quarters of the requests are lists. Work out how many are in flight at 30,000 requests per second, which the lab simulates as 30.',
    success:
      'This is load shedding by priority. The database is as busy as before, but its queue stays short.',
    question:
      'Why does a limit on concurrent lists adapt to the load better than rejecting a fixed share of them?',
    answer:
      'The number of lists in flight is their rate multiplied by their latency. When the database has a queue, latency rises, so the same limit admits fewer lists per second. When the queue is gone, the limit is not reached and rejects nothing. A fixed share is right for only one request rate and one database speed.',
    scenario: '80k',
    variant: 'copies',
    knobs: { tier: 60_000 },
    editable: ['gateway.ts'],
    suspends: capacityChecks,
    trials: [
      { knobs: { tier: sustainableTier }, seeds: 2 },
      // Lists that fail during the outage must not count as in flight afterward.
      {
        knobs: { tier: 20_000 },
        faults: [crash('database/main').at(1_000, { restartAfterMs: 1_200 })],
        seeds: 1,
      },
    ],
    skip: {
      scenarios: Object.fromEntries(
        [...Object.keys(skippedTiers), 'outage'].map((id) => [
          id,
          'The trials set the rates and the outage of this task.',
        ]),
      ),
      failedRequests: 'The task defines how many lists may be rejected.',
    },
    targets: [
      { title: 'Lists served', unit: '%', atLeast: 25, measure: measureServedLists },
      {
        title: 'Slowest request',
        unit: 'ms',
        atMost: 1_500,
        measure: (run) =>
          Math.ceil(Math.max(...listCustomerRequests(run).map(({ waitedMs }) => waitedMs))),
      },
    ],
    check: always('the gateway rejects only as many lists as it must', findSheddingProblem, {
      id: 'sheds-only-lists',
      role: 'performance',
    }),
  }),
]
