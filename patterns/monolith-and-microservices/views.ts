import type {
  CallView,
  ReplicaRequest,
  ReplicaRow,
  ReplicasData,
  SpanPart,
  SpansData,
  SpanTrace,
  TierGroup,
  TierPool,
  TiersData,
  ViewRun,
  ViewSpec,
} from 'orrery'
import { getService, hasFoundTowel, listContractTests, listFailedPurchases } from './checks.ts'
import { teams } from './lab.ts'

const features: TierGroup[] = [
  { name: 'search', color: 'subject' },
  { name: 'checkout', color: 'cost' },
  { name: 'review', color: 'other' },
]
const tierByService = { catalogue: 1, orders: 1, reviews: 1, payment: 2, warehouse: 2 }

/** The shop's role follows from what it does in the run, so it is also right for edited code. */
function listPools(run: ViewRun): TierPool[] {
  const services = Object.entries(tierByService).filter(([name]) => run.calls(name).length > 0)
  const hasWork = run.events('work').some(({ instance }) => instance.startsWith('shop'))
  const isBus = run.calls('shop', 'pay').length > 0
  const shop: TierPool = isBus
    ? { name: 'shop', tier: 0, title: 'service bus' }
    : hasWork
      ? { name: 'shop', tier: 0, title: 'monolith', detail: 'one application, shared cores' }
      : { name: 'shop', tier: 0, title: 'gateway', detail: 'forwards', isProxy: true }
  const isDirect = (name: string) => run.calls(name).some(({ from }) => from.startsWith('shop'))
  return [shop, ...services.map(([name, tier]) => ({ name, tier: isDirect(name) ? 1 : tier }))]
}

function describeShop(run: ViewRun): TiersData {
  const requests = run.requests()
  const lastMs = Math.max(...requests.map(({ sentMs }) => sentMs))
  const lastFailureMs = Math.max(
    0,
    ...requests.map(({ failed, endMs = 0 }) => (failed ? endMs : 0)),
  )
  return {
    groups: features.filter(({ name }) => requests.some(({ method }) => method === name)),
    pools: listPools(run),
    requests: requests.map(({ event, method, endEvent, failed }) => ({
      event,
      group: method,
      ...(endEvent > 0 && { endEvent, isFailure: failed }),
    })),
    // The slow reviews have the same axis in every variant. Other runs end with their load.
    ...(run.knobs.slowReviews > 0 && ['toaster', 'clones'].includes(run.scenario)
      ? {}
      : { period: { fromMs: 0, toMs: Math.max(lastMs + 50, lastFailureMs) } }),
  }
}

const listSlowReviews = (run: ViewRun) => run.events('work').filter(({ value }) => value > 3e6)

const changeNames = { catalogue: 'search fix', warehouse: 'new field', reviews: 'ratings' }
const laneNames: Record<string, string> = {
  search: 'Search "towel"',
  checkout: 'Checkout',
  review: 'Review',
}

function describeResponse(call: CallView): ReplicaRequest {
  const { event, endEvent, method, failed, result } = call
  const isWrong =
    method === 'search'
      ? !hasFoundTowel(call)
      : result?.status === 'confirmed' && !result.shipmentId
  const outcome = failed ? 'failed' : isWrong ? 'wrong' : undefined
  return {
    event,
    ...(endEvent > 0 && { endEvent }),
    client: laneNames[method]!,
    holder: 'shop',
    text: method,
    reply: outcome ?? 'correct',
    outcome,
  }
}

/** Follows a team's change from its submission through the deployments of its service. */
function listChangeRows(run: ViewRun, team: (typeof teams)[number], service: string): ReplicaRow[] {
  const change = { holder: `${team} team`, key: changeNames[team] }
  const code = { holder: `${service} deployment`, key: team }
  const submissions = run.requests('submit').filter(({ payload }) => payload.team === team)
  const launches = run.events('launch').filter(({ peer }) => getService(peer) === service)
  return [
    { ...change, event: 0, text: 'in progress', state: 'missing' },
    { ...code, event: 0, text: 'v1', tone: 'context' },
    ...submissions.map(
      ({ event }): ReplicaRow => ({ ...change, event, text: 'waiting', tone: 'other' }),
    ),
    ...launches.flatMap(({ event, payload }): ReplicaRow[] =>
      payload.version === 'v1'
        ? [
            { ...change, event, text: 'rolled back', state: 'wrong' },
            { ...code, event, text: 'v1', tone: 'context' },
          ]
        : [
            { ...change, event, text: 'live' },
            { ...code, event, text: payload.version, from: change.holder },
          ],
    ),
  ]
}

function describeReleases(run: ViewRun): ReplicasData {
  // A team's module runs in the shop unless its service receives calls.
  const locate = (team: string): string => (run.calls(team).length > 0 ? team : 'shop')
  const deployments = Map.groupBy(teams, locate)
  const ordered = [...deployments.values()].flat()
  const misses = run.requests('search').filter((search) => !hasFoundTowel(search))
  return {
    layout: 'placed',
    holders: [
      ...ordered.map((team, i) => ({
        name: `${team} team`,
        title: `${team} team`,
        box: [34 * i, 0, 32, 36],
        keys: [changeNames[team]],
      })),
      ...[...deployments].map(([service, keys]) => ({
        // The name of the service would refer to its first instance, which a release stops.
        name: `${service} deployment`,
        title: service === 'shop' ? 'monolith' : `${service} service`,
        box: [34 * ordered.indexOf(keys[0]!), 60, 34 * keys.length - 2, 36],
        keys,
        columns: keys.length,
      })),
    ],
    links: teams.map((team) => ({
      event: 0,
      from: `${team} team`,
      to: `${locate(team)} deployment`,
      text: 'releases',
    })),
    rows: teams.flatMap((team) => listChangeRows(run, team, locate(team))),
    totals: misses.map(({ lastEvent }, i) => ({
      event: lastEvent,
      value: i + 1,
      label: i === 0 ? 'search missed the towel' : 'searches missed the towel',
    })),
    clients: Object.values(laneNames),
    requests: run
      .requests()
      .filter(({ service }) => service === 'shop')
      .map(describeResponse),
    period: { fromMs: 0, toMs: 4_800 },
  }
}

type ContractFailure = { consumer: string; field: string; expected: string; actual: string }

/** Shows the fields that `ship` returned, and then those that the contract test reported. */
function listFieldCards(test: CallView, shipment: CallView | undefined): SpanPart[] {
  const returned = Object.entries(shipment?.result ?? {}).map(
    ([key, value]): SpanPart => ({
      event: shipment!.endEvent,
      key,
      value: typeof value,
      note: 'returned by ship',
      state: 'done',
    }),
  )
  const failures: ContractFailure[] = test.result?.failures ?? []
  const reported = failures.map(
    ({ consumer, field, expected, actual }): SpanPart => ({
      event: test.endEvent,
      key: field.replace(/^ship\./, ''),
      value: expected === 'a response' ? 'failed' : actual,
      note: `${consumer} needs it`,
      state: 'failed',
    }),
  )
  return [...returned, ...reported]
}

function describeVerdict({ result }: CallView): string {
  const failure: ContractFailure | undefined = result?.failures?.[0]
  if (result?.canRelease) return 'This version satisfies the contract.'
  if (failure === undefined) return 'The contract test did not finish.'
  return `The contract of ${failure.consumer} fails on ${failure.field}.`
}

function describeContractTests(run: ViewRun): SpansData {
  const toSpan = ({ event, endEvent, failed }: CallView, lane: number) => ({
    event,
    endEvent: endEvent < 0 ? undefined : endEvent,
    lane,
    outcome: failed ? ('failed' as const) : undefined,
  })
  const traces = listContractTests(run).map(({ test, calls, shipment }): SpanTrace => {
    const { event, endEvent } = toSpan(test, 0)
    const hasPassed = test.result?.canRelease === true
    const verdict = hasPassed ? 'passed' : 'failed'
    const ends = endEvent === undefined ? [] : [endEvent]
    return {
      event,
      endEvent,
      title: `Warehouse ${test.payload?.version}`,
      scaleMs: 10,
      isFeatured: !hasPassed,
      spans: [
        { ...toSpan(test, 0), role: 'client', label: 'running', result: verdict },
        ...calls.map((call) => ({
          ...toSpan(call, call.method === 'ship' ? 2 : 1),
          parentLane: 0,
        })),
      ],
      parts: [
        { event, key: 'Contract test', value: '…', state: 'pending' },
        ...listFieldCards(test, shipment),
        ...ends.map((event) => ({
          event,
          key: 'Contract test',
          value: verdict,
          state: hasPassed ? ('done' as const) : ('failed' as const),
        })),
      ],
      statuses: [
        { event, text: 'The test sends the contract’s requests to this version.' },
        ...ends.map((event) => ({ event, text: describeVerdict(test), isFailure: !hasPassed })),
      ],
    }
  })
  const calls = ['reserve', 'ship'].map((name) => ({ name, detail: 'test to warehouse' }))
  return { lanes: [{ name: 'Contract test' }, ...calls], traces }
}

export default [
  {
    kind: 'replicas',
    title: 'Releases',
    scenarios: ['releases'],
    variants: { naive: 'Monolith', pattern: 'Microservices' },
    data: describeReleases,
    captions: {
      'releases/naive': (run) => [
        { event: 0, text: 'Finished changes wait for the release that all three teams share.' },
        {
          event: run.events('launch')[0]!.event,
          text: 'The release fixes the search and breaks the reviews.',
        },
        {
          event: run.events('launch')[1]!.event,
          text: 'The rollback repairs the reviews, but it also removes the search fix.',
        },
      ],
      'releases/pattern': (run) => [
        { event: 0, text: 'Each team releases its service as soon as its change is ready.' },
        {
          event: run.events('launch')[3]!.event,
          text: 'Only the reviews service is rolled back, so the search fix stays live.',
        },
      ],
    },
  },
  {
    kind: 'tiers',
    title: 'Cores',
    scenarios: ['toaster', 'clones', 'sale', 'partial-failure'],
    knob: 'slowReviews',
    variants: { naive: 'Monolith', pattern: 'Microservices' },
    data: describeShop,
    captions: {
      'toaster/naive': (run) => [
        { event: 0, text: 'All three features share the five cores of one application.' },
        {
          event: listSlowReviews(run)[0]!.event,
          text: 'A slow review takes a core and keeps it for more than 3 s.',
        },
        {
          event: listSlowReviews(run)[4]!.event,
          text: 'Reviews hold all five cores, so searches and checkouts wait behind them.',
        },
        {
          event: listFailedPurchases(run)[0]!.lastEvent,
          text: 'Searches and checkouts time out, although nothing is wrong with their code.',
        },
        {
          event: run.eventAt(
            listSlowReviews(run)[0]!.atMs + listSlowReviews(run)[0]!.value / 1_000,
          ),
          text: 'The monolith recovers when the slow reviews finish, but every feature has had failures.',
        },
      ],
      'toaster/pattern': (run) => [
        { event: 0, text: 'The same five cores now belong to five separate services.' },
        {
          event: listSlowReviews(run)[0]!.event,
          text: 'The first slow review arrives.',
        },
        {
          event: run.eventAt(listSlowReviews(run)[0]!.atMs + 500),
          text: 'Slow reviews block only the reviews service, so search and checkout continue.',
        },
      ],
      'partial-failure/pattern': (run) => [
        { event: 0, text: 'Each service runs in its own process and can be released separately.' },
        { event: run.events('crash')[0]!.event, text: 'The warehouse service has stopped.' },
        {
          event: run.events('restart')[0]!.event,
          text: 'The warehouse is back, and no other service had to restart.',
        },
      ],
      'toaster/naive?slowReviews=0': () => [
        { event: 0, text: 'The steps of a checkout are function calls that run on any free core.' },
      ],
      'toaster/pattern?slowReviews=0': () => [
        {
          event: 0,
          text: 'Each checkout makes network calls to the payment and warehouse services.',
        },
      ],
    },
  },
  {
    kind: 'tiers',
    title: 'Service bus',
    scenarios: ['many-orders'],
    knob: 'busMs',
    knobLabel: 'Bus time',
    variants: { bus: 'Service bus', pattern: 'Direct calls' },
    data: describeShop,
    captions: {
      'many-orders/bus': () => [
        {
          event: 0,
          text: 'Every message passes through the bus, so it saturates before any service does.',
        },
      ],
    },
  },
  {
    kind: 'spans',
    title: 'Contract test',
    scenarios: ['contracts'],
    variants: { pattern: 'Microservices' },
    data: describeContractTests,
  },
] satisfies ViewSpec[]
