import { type Chance, lab, partition, pause, poisson, ramp, scenario } from 'orrery'

const nightRate = 15
const sections = ['world', 'business', 'sports', 'culture']

const getPage = {
  from: 'readers',
  to: 'balancer',
  method: 'page',
  payload: (_n: number, chance: Chance) => ({
    section: chance.pick(sections),
    article: chance.integer(1, 1_000_000),
    // A paragraph takes 1 ms to render, so an average page takes 30 ms.
    paragraphs: chance.integer(10, 50),
  }),
}

const dayMs = 20_000

/** Creates traffic that rises once from its nightly rate, stays at `rate`, and falls once. */
function createDay(rate: number, morningMs: number, riseMs: number, steadyMs: number) {
  const noonMs = morningMs + riseMs
  const eveningMs = noonMs + steadyMs
  const nightMs = eveningMs + 2_000
  const periods = [
    [200, morningMs, nightRate, nightRate],
    [morningMs, noonMs, nightRate, rate],
    [noonMs, eveningMs, rate, rate],
    [eveningMs, nightMs, rate, nightRate],
    [nightMs, dayMs - 1_000, nightRate, nightRate],
  ] as const
  return periods.map(([startMs, untilMs, fromRate, toRate]) =>
    ramp({ ...getPage, startMs, untilMs, fromRate, toRate }),
  )
}

export default lab({
  services: {
    balancer: {},
    server: { replicas: ({ minServers }) => minServers, startMs: ({ startMs }) => startMs },
    scaler: {},
  },
  links: [
    { from: 'balancer', to: 'server', latencyMs: 1 },
    { from: 'scaler', to: 'server', latencyMs: 1 },
  ],
  knobs: {
    target: { about: 'Target CPU utilization', unit: '%', min: 40, max: 70, step: 5, default: 50 },
    patienceMs: {
      about: 'Stabilization window for scaling in',
      unit: 'ms',
      min: 1_000,
      max: 3_000,
      step: 200,
      default: 2_000,
    },
    startMs: {
      about: 'Startup time of a server',
      unit: 'ms',
      min: 100,
      max: 1_500,
      step: 100,
      default: 500,
    },
    minServers: { about: 'Minimum fleet size', unit: 'servers', min: 2, max: 8, default: 2 },
    maxServers: {
      about: 'Maximum fleet size (a higher minimum takes precedence)',
      unit: 'servers',
      min: 5,
      max: 20,
      default: 10,
    },
    peakRate: {
      about: 'Request rate at the noon peak',
      unit: '1/s',
      min: 20,
      max: 160,
      step: 10,
      default: 120,
    },
  },
  scenarios: {
    flapping: scenario({
      title: 'Steady daytime traffic',
      about:
        'Traffic rises to 60 requests per second, stays there, and falls in the evening. Watch how often the fleet size changes in the Servers chart.',
      endMs: dayMs,
      load: (_knobs, chance) => createDay(60, chance.integer(300, 600), 1_400, 11_000),
      variant: 'naive',
    }),
    day: scenario({
      title: 'Traffic with a noon peak',
      about:
        'Traffic is low for most of the day and peaks at noon. Compare the fleet size with the recommendation.',
      endMs: dayMs,
      load: ({ peakRate }, chance) =>
        createDay(peakRate, chance.integer(2_500, 5_500), 4_000, 2_500),
    }),
    'metrics-outage': scenario({
      title: 'Metrics outage',
      about:
        'A network partition separates the autoscaler from four healthy servers for 2.5 s. Watch whether it stops them.',
      endMs: 10_000,
      load: [poisson({ ...getPage, rate: nightRate, startMs: 200, untilMs: 7_500 })],
      faults: (_knobs, chance) => {
        const fromMs = chance.integer(900, 1_300)
        return [
          partition('scaler', 'server')
            .from(fromMs)
            .until(fromMs + 2_500),
        ]
      },
      knobs: { minServers: 4 },
      variant: 'one-probe',
    }),
    'servers-hang': scenario({
      title: 'All servers hang',
      about: 'Every server stops responding at night. Watch whether the autoscaler replaces them.',
      endMs: 10_000,
      load: [poisson({ ...getPage, rate: nightRate, startMs: 200, untilMs: 7_500 })],
      faults: ({ minServers }, chance) => {
        const fromMs = chance.integer(900, 1_300)
        return Array.from({ length: minServers }, (_, i) =>
          pause(`server#${i + 1}`)
            .from(fromMs)
            .until(9_900),
        )
      },
    }),
  },
  charts: [
    { title: 'Servers', unit: 'servers', series: ['scaler.servers', 'scaler.recommended'] },
    { title: 'Page latency', unit: 'ms', series: ['readers.page'] },
  ],
  untoleratedFaults: [
    {
      kind: ['crash', 'partition'],
      target: 'balancer',
      checks: ['no-failed-requests'],
      reason:
        'The lab has one load balancer, and readers do not retry, so requests fail while it is down or unreachable. More servers cannot help, and a production load balancer needs its own redundancy.',
    },
    {
      kind: ['crash', 'pause', 'partition'],
      target: 'scaler',
      scenarios: ['servers-hang'],
      checks: ['lost-requests'],
      reason:
        'Only the autoscaler replaces servers that hang. If all of them hang while it is unavailable, requests fail until it returns.',
    },
  ],
})
