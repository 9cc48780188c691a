import {
  burst,
  type CallView,
  type Chance,
  constant,
  crash,
  duplicate,
  type HistoryData,
  type Knobs,
  type Load,
  lab,
  partition,
  scenario,
  skew,
  type ViewRun,
} from 'orrery'

export type Value = string[] | number
export type Operation = {
  action?: 'add' | 'remove'
  item?: string
  amount?: number
  address?: string
}

type Step = [region: number, atMs: number, operation: Operation]

/** Random writes happen at the first `writeGridSize` multiples of `writeGridMs`. */
export const writeGridMs = 80
export const writeGridSize = 25

const regions = ['eu', 'us', 'asia']
const [eu, us] = [0, 1]
const endMs = 3_000
const items = ['book', 'kettle', 'lamp', 'mug', 'scarf', 'tent']
const streets = ['Elm St', 'High St', 'Mill Rd', 'Oak Ave', 'Park Ln', 'River Rd']

const getLeader = (region: number) => `leader#${region + 1}`
const listRegions = ({ leaders }: Knobs) => Array.from({ length: leaders }, (_, region) => region)
const createKey = (type: string, chance: Chance) => `${type}/${chance.integer(100, 999)}`

/** Each client uses the leader in its own region and does not retry. */
const getClient = (region: number) => ({
  from: `${regions[region]}-clients`,
  place: regions[region],
  to: getLeader(region),
  timeoutMs: 500,
})

const write = (region: number, startMs: number, key: string, operation: Operation) =>
  burst({
    ...getClient(region),
    method: 'write',
    size: 1,
    startMs,
    payload: (_n, chance) => ({ requestId: chance.id('request'), key, operation }),
  })

/** Reads a key from every leader, for the last time 50 ms before the end. */
const reads = (knobs: Knobs, key: string, everyMs = 500) =>
  listRegions(knobs).map((region) =>
    burst({
      ...getClient(region),
      method: 'read',
      size: 1,
      startMs: (endMs - 50) % everyMs,
      everyMs,
      payload: () => ({ key }),
    }),
  )

/** Creates one user's writes, each of which happens up to 40 ms after its listed time. */
function createScript(type: string, knobs: Knobs, chance: Chance) {
  const key = createKey(type, chance)
  return (steps: Step[], createMore?: (knobs: Knobs, key: string) => Load[]): Load[] => [
    ...steps.map(([region, atMs, operation]) =>
      write(region, atMs + chance.integer(0, 40), key, operation),
    ),
    ...reads(knobs, key),
    ...(createMore?.(knobs, key) ?? []),
  ]
}

/** The EU adds a mug many times before the partition and removes it after the book. */
function createExtraWrites({ extraAdditions }: Knobs, key: string): Load[] {
  if (extraAdditions === 0) return []
  const operation: Operation = { action: 'add', item: 'mug' }
  const additions = constant({
    ...getClient(eu),
    method: 'write',
    rate: 250,
    startMs: 50,
    count: extraAdditions,
    payload: (n) => ({ requestId: `extra-${n}`, key, operation }),
  })
  return [additions, write(eu, 800, key, { action: 'remove', item: 'mug' })]
}

function createOperation(type: string, names: readonly string[], chance: Chance): Operation {
  if (type === 'address') return { address: chance.pick(names) }
  if (type === 'cart') {
    return { action: chance.chance(0.55) ? 'add' : 'remove', item: chance.pick(names) }
  }
  return { amount: chance.integer(100_000, 999_999) * chance.pick([1, -1]) }
}

/** Two leaders concurrently accept the same write, and one or both undo it before replication. */
function createRace(type: string, names: readonly string[]): Step[] {
  const [first, second, third] = names
  const operations: Record<string, Operation[]> = {
    cart: [
      { action: 'add', item: first },
      { action: 'remove', item: first },
    ],
    counter: [{ amount: 7 }, { amount: -7 }],
    address: [{ address: first }, { address: second }, { address: third }],
  }
  const [shared, ...undos] = operations[type]!
  return [
    [eu, 100, shared!],
    [us, 100, shared!],
    ...undos.map((operation, region): Step => [region, 115, operation]),
  ]
}

/** Sends random writes to one key and a race to another. Some random writes are simultaneous. */
function createRandomWrites(knobs: Knobs, chance: Chance): Load[] {
  const { dataType } = knobs
  const key = createKey(dataType, chance)
  const raceKey = `${key}0`
  const first = chance.integer(0, 3)
  const names = dataType === 'cart' ? items.slice(first, first + 3) : streets.slice(first)
  const writes = Array.from({ length: dataType === 'counter' ? 40 : 20 }, () => {
    const region = chance.pick(listRegions(knobs))
    const operation = createOperation(dataType, names, chance)
    return write(region, writeGridMs * chance.integer(2, writeGridSize), key, operation)
  })
  const race = createRace(dataType, names).map(([region, atMs, operation]) =>
    write(region, atMs, raceKey, operation),
  )
  return [...race, ...writes, ...reads(knobs, key), ...reads(knobs, raceKey, endMs)]
}

function createRandomFaults(knobs: Knobs, chance: Chance) {
  const leaders = listRegions(knobs).map(getLeader)
  const listPeers = (leader: string) => leaders.filter((other) => other !== leader)
  const isolate = (leader: string, fromMs: number) => {
    const untilMs = fromMs + chance.integer(400, 600)
    return listPeers(leader).map((peer) => partition(leader, peer).from(fromMs).until(untilMs))
  }
  return [
    skew(chance.pick(leaders), { stepMs: knobs.skewMs }).at(0),
    ...isolate(chance.pick(leaders), chance.integer(300, 500)),
    ...isolate(chance.pick(leaders), chance.integer(1_200, 1_500)),
    ...leaders.map((from) => duplicate(from, chance.pick(listPeers(from)), chance.integer(1, 8))),
  ]
}

const partitionLeaders = (fromMs: number, untilMs: number) =>
  partition(getLeader(eu), getLeader(us)).from(fromMs).until(untilMs)

export const formatValue = (value: unknown) =>
  Array.isArray(value) ? `[${value.join(', ')}]` : String(JSON.stringify(value))

export function formatOperation({ action, item, amount, address }: Operation): string {
  if (action !== undefined) return `${action} ${item}`
  if (amount !== undefined) return amount < 0 ? `subtract ${-amount}` : `add ${amount}`
  return `set ${address}`
}

function describeHistory(run: ViewRun): HistoryData {
  const getLabel = ({ method, payload, outcome, result }: CallView) => {
    if (method === 'write') return formatOperation(payload.operation)
    return outcome === 'ok' ? `read → ${formatValue(result?.value)}` : 'read'
  }
  const operations = run.requests().map((request) => ({
    event: request.event,
    client: request.from,
    key: request.payload.key,
    label: getLabel(request),
    startMs: request.sentMs,
    ...(request.outcome === 'ok' ? { endMs: request.endMs, endEvent: request.endEvent } : {}),
  }))
  return { operations }
}

export default lab({
  services: {
    leader: {
      replicas: ({ leaders }) => leaders,
      places: regions,
      database: { each: 'instance' },
      cpuMs: { '*': 0.2 },
    },
  },
  links: [
    ...regions.map((region) => ({ from: `${region}-clients`, to: 'leader', latencyMs: 1 })),
    { from: 'leader', to: 'leader', latencyMs: [20, 60] },
  ],
  knobs: {
    leaders: { about: 'Number of leaders', unit: 'leaders', min: 2, max: 3, step: 1, default: 2 },
    antiEntropyMs: {
      about: 'Interval between anti-entropy rounds',
      unit: 'ms',
      min: 300,
      max: 500,
      step: 100,
      default: 400,
    },
    skewMs: {
      about: "How far one leader's clock is ahead",
      unit: 'ms',
      min: 0,
      max: 2_000,
      step: 100,
      default: 2_000,
    },
    extraAdditions: {
      about: 'Additions of a mug that the EU later removes (removal scenario)',
      unit: 'writes',
      min: 0,
      max: 120,
      step: 10,
      default: 0,
    },
    dataType: {
      about: 'Data type of the random writes',
      options: ['cart', 'counter', 'address'],
      default: 'cart',
    },
  },
  scenarios: {
    'concurrent-adds': scenario({
      title: 'Concurrent additions to a cart',
      about:
        'While the leaders are partitioned, each adds a different item to the same cart. Watch the cart after the partition ends.',
      endMs,
      load: (knobs, chance) =>
        createScript(
          'cart',
          knobs,
          chance,
        )([
          [eu, 150, { action: 'add', item: 'book' }],
          [eu, 700, { action: 'add', item: 'lamp' }],
          [us, 1_100, { action: 'add', item: 'kettle' }],
        ]),
      knobs: { skewMs: 0 },
      faults: ({ skewMs }) => [
        ...(skewMs > 0 ? [skew(getLeader(eu), { stepMs: skewMs }).at(0)] : []),
        partitionLeaders(600, 1_500),
      ],
      variant: 'naive',
    }),
    'removed-item': scenario({
      title: 'Removal during a partition',
      about:
        'One leader removes the book from a cart while the other adds a kettle. Watch whether the book stays removed.',
      endMs,
      load: (knobs, chance) =>
        createScript(
          'cart',
          knobs,
          chance,
        )(
          [
            [eu, 150, { action: 'add', item: 'book' }],
            [eu, 700, { action: 'remove', item: 'book' }],
            [us, 1_100, { action: 'add', item: 'kettle' }],
          ],
          createExtraWrites,
        ),
      faults: [partitionLeaders(600, 1_500)],
      variant: 'no-tombstones',
    }),
    'clock-skew': scenario({
      title: 'Address changes with clock skew',
      about:
        'The clock of the EU leader is ahead. The shipping address changes in the EU and then in the US. Later, both leaders change it during a partition.',
      endMs,
      load: (knobs, chance) =>
        createScript(
          'address',
          knobs,
          chance,
        )([
          [eu, 150, { address: 'Elm St' }],
          [us, 650, { address: 'Oak Ave' }],
          [eu, 1_150, { address: 'Mill Rd' }],
          [us, 1_300, { address: 'Park Ln' }],
          [us, 2_100, { address: 'Park Ln' }],
        ]),
      faults: ({ skewMs }) => [
        skew(getLeader(eu), { stepMs: skewMs }).at(0),
        partitionLeaders(1_100, 1_600),
      ],
      variant: 'naive',
    }),
    'missed-updates': scenario({
      title: 'Counter updates during an outage',
      about:
        'Both leaders change a counter. The US leader then crashes and misses two updates. Watch whether it catches up after its restart.',
      endMs,
      load: (knobs, chance) => {
        const key = createKey('counter', chance)
        const startMs = chance.integer(150, 250)
        return [
          write(eu, startMs, key, { amount: 5 }),
          write(us, startMs + 5, key, { amount: 3 }),
          write(eu, startMs + 600, key, { amount: 10 }),
          write(eu, startMs + 900, key, { amount: -4 }),
          ...reads(knobs, key),
        ]
      },
      faults: (_knobs, chance) => [
        crash(getLeader(us)).at(chance.integer(550, 650), { restartAfterMs: 700 }),
      ],
      variant: 'no-anti-entropy',
    }),
    'random-writes': scenario({
      title: 'Random writes on three leaders',
      about:
        'Three leaders accept random writes during partitions and clock skew, while the network reorders and duplicates their messages. Select the data type under the parameters.',
      endMs,
      knobs: { leaders: 3 },
      load: createRandomWrites,
      faults: createRandomFaults,
      variant: 'naive',
    }),
  },
  views: [{ kind: 'history', title: 'Client operations', data: describeHistory }],
  charts: [
    {
      title: 'Counter value by region',
      unit: 'points',
      series: regions.map((region) => `leader.counter-${region}`),
    },
  ],
})
