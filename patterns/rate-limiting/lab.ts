import { burst, type Chance, constant, type Knobs, lab, poisson, scenario } from 'orrery'

/** Creates the API keys of a group of users. A key does not reveal the kind of user. */
const createKeys = (count: number, chance: Chance) =>
  Array.from({ length: count }, () => chance.id('key'))

// Every request names a different item, so checks can match it with its call to the API.
const getPrice = (keys: readonly string[]) => ({
  to: 'gateway',
  method: 'GET /prices/:item',
  http: (_n: number, chance: Chance) => ({
    params: { item: chance.id('item') },
    headers: { 'x-api-key': chance.pick(keys) },
  }),
})

const placeOrder = (keys: readonly string[]) => ({
  to: 'gateway',
  method: 'POST /orders',
  http: (_n: number, chance: Chance) => ({
    json: { item: chance.id('item') },
    headers: { 'x-api-key': chance.pick(keys) },
  }),
})

/** Creates the load of forty ordinary users, who stay far below the limit. */
const others = ({ rate }: Knobs, chance: Chance, startMs: number, untilMs: number) =>
  poisson({ from: 'others', ...getPrice(createKeys(40, chance)), rate, startMs, untilMs })

export default lab({
  services: {
    gateway: { replicas: ({ gateways }) => gateways },
    api: { routes: ['/prices/:item'], cpuMs: { '*': ({ callMs }) => callMs } },
  },
  links: [
    { from: '*', to: 'gateway', latencyMs: [0.5, 1] },
    { from: 'gateway', to: 'api', latencyMs: [0.5, 1] },
  ],
  knobs: {
    algorithm: {
      about: 'Token bucket, sliding window log, or sliding window counter (pattern variant)',
      options: ['bucket', 'log', 'counter'],
      default: 'bucket',
    },
    limit: {
      about: 'Maximum requests per user and window (the token bucket can reject requests below it)',
      unit: 'requests',
      min: 30,
      max: 100,
      step: 10,
      default: 50,
    },
    windowMs: {
      about: 'Length of the window',
      unit: 'ms',
      min: 2_000,
      max: 10_000,
      step: 1_000,
      default: 5_000,
    },
    burst: { about: 'Capacity of the token bucket', unit: 'tokens', min: 1, max: 25, default: 5 },
    inside: {
      alias: 'maxInFlight',
      about: 'Maximum number of requests in flight from each gateway to the API',
      unit: 'requests',
      min: 5,
      max: 1_000,
      default: 500,
    },
    gateways: { about: 'Number of gateways', unit: 'gateways', min: 1, max: 4, default: 1 },
    rate: {
      about: 'Total request rate of the forty ordinary users',
      unit: '1/s',
      min: 5,
      max: 50,
      default: 30,
    },
    callMs: { about: 'CPU time per API request', unit: 'ms', min: 2, max: 12, default: 10 },
  },
  scenarios: {
    bursts: scenario({
      title: 'Two bursts from one script',
      about:
        'A script sends 40 requests in 100 ms, waits for one second, and sends 40 more. Compare the latency of other users with and without a token bucket.',
      endMs: 3_500,
      load: (knobs, chance) => {
        const script = { from: 'script', ...getPrice(createKeys(1, chance)), rate: 400, count: 40 }
        return [
          others(knobs, chance, 0, 2_000),
          constant({ ...script, startMs: 300 }),
          constant({ ...script, startMs: 1_400 }),
        ]
      },
      variant: 'open',
    }),
    edge: scenario({
      title: 'Burst at a window boundary',
      about:
        'A script sends its whole limit just before the window ends and again just after. Watch how many requests reach the API and how the latency of other users changes.',
      endMs: ({ windowMs }) => windowMs + 3_000,
      load: (knobs, chance) => {
        const { limit, windowMs } = knobs
        const script = { from: 'script', ...getPrice(createKeys(1, chance)), rate: 500 }
        const beforeMs = windowMs - 2 * limit - chance.integer(4, 12)
        return [
          others(knobs, chance, 0, windowMs + 2_000),
          constant({ ...script, count: limit, startMs: beforeMs }),
          constant({ ...script, count: limit, startMs: windowMs + chance.integer(0, 4) }),
        ]
      },
      variant: 'naive',
    }),
    flood: scenario({
      title: 'Flood from one user',
      about:
        'Shortly before a window ends, a script starts to send 200 requests per second for 2.5 s. Compare the latency of other users with and without a rate limit.',
      endMs: ({ windowMs }) => windowMs + 6_500,
      load: (knobs, chance) => [
        others(knobs, chance, knobs.windowMs - 2_000, knobs.windowMs + 3_000),
        constant({
          from: 'script',
          ...getPrice(createKeys(1, chance)),
          rate: 200,
          count: 500,
          startMs: knobs.windowMs - chance.integer(300, 500),
        }),
      ],
      variant: 'open',
    }),
    crowd: scenario({
      title: 'Overload from many users',
      about:
        'Three hundred users stay within their limits, but together they send 150 requests per second to an API that can serve 100. Watch the number of requests in flight.',
      endMs: 5_500,
      load: (_knobs, chance) => {
        const keys = createKeys(300, chance)
        const period = { startMs: 200, untilMs: 3_200 }
        return [
          poisson({ from: 'others', ...getPrice(keys), rate: 120, ...period }),
          poisson({ from: 'buyers', ...placeOrder(keys), rate: 30, ...period }),
        ]
      },
      knobs: { inside: 15 },
      variant: 'no-throttle',
    }),
    'two-gateways': scenario({
      title: 'Two gateways with separate counters',
      about:
        'A script spreads 50 requests per second over both gateways, and each gateway applies the limit separately. An app sends 8 requests per second over one connection to the first gateway.',
      endMs: 7_500,
      load: (knobs, chance) => [
        others(knobs, chance, 0, 6_000),
        burst({
          from: 'script',
          ...getPrice(createKeys(1, chance)),
          size: 4,
          everyMs: 80,
          startMs: chance.integer(300, 500),
          untilMs: 6_000,
        }),
        constant({
          from: 'app',
          ...getPrice(createKeys(1, chance)),
          to: 'gateway#1',
          rate: 8,
          startMs: chance.integer(0, 200),
          untilMs: 6_000,
        }),
      ],
      knobs: { gateways: 2 },
    }),
  },
  charts: [
    { title: 'Latency of other users', unit: 'ms', series: ['others.GET /prices/:item'] },
    {
      title: 'Gateway responses by status',
      unit: '1/s',
      series: ['gateway.HTTP.200', 'gateway.HTTP.429', 'gateway.HTTP.503'],
    },
  ],
  untoleratedFaults: [
    {
      kind: 'crash',
      target: 'gateway',
      checks: ['limit-in-any-window'],
      reason:
        'The counters are in the memory of the gateway, so a restart gives each user a new allowance. A user can then exceed the limit by one bucket, or by one full limit with a window algorithm.',
    },
    {
      kind: 'crash',
      target: 'gateway#1',
      scenarios: ['two-gateways'],
      checks: ['recovery'],
      reason:
        'The app is pinned to the first gateway and does not fail over, so its requests fail for as long as that gateway is down.',
    },
    {
      kind: 'knob',
      target: 'algorithm=counter',
      checks: ['limit-in-any-window'],
      reason:
        'The sliding window counter assumes that the requests of the previous window were evenly spaced. If they arrived at its end, the counter admits more than the limit.',
    },
  ],
})
