import {
  type Chance,
  constant,
  crash,
  type Fault,
  type Knobs,
  lab,
  pause,
  poisson,
  scenario,
} from 'orrery'

/** Twenty minutes of simulated time represent one SLO period. */
const monthMs = 1_200_000

type Interval = [fromMs: number, untilMs: number]

const listServers = ({ servers }: Knobs) =>
  Array.from({ length: servers }, (_, index) => (servers === 1 ? 'server' : `server#${index + 1}`))

/** Draws exponentially distributed outages that cover the given fraction of the time. */
function drawOutages(downShare: number, repairMs: number, chance: Chance): Interval[] {
  if (downShare < 1e-9) return []
  const upMs = (repairMs * (1 - downShare)) / downShare
  const draw = (meanMs: number) => Math.max(1, Math.round(chance.exponential(meanMs)))
  const outages: Interval[] = []
  for (let fromMs = draw(upMs); fromMs < monthMs;) {
    const untilMs = fromMs + draw(repairMs)
    outages.push([fromMs, untilMs])
    fromMs = untilMs + draw(upMs)
  }
  return outages
}

function mergeOverlaps(intervals: Interval[]): Interval[] {
  const merged: Interval[] = []
  for (const [fromMs, untilMs] of intervals.sort((a, b) => a[0] - b[0])) {
    const last = merged.at(-1)
    if (last && fromMs <= last[1]) last[1] = Math.max(last[1], untilMs)
    else merged.push([fromMs, untilMs])
  }
  return merged
}

/** Each server has the same total downtime, however much of it is shared with the others. */
function drawCrashes(knobs: Knobs, chance: Chance): Fault[] {
  const { upMs, repairMs, sharedPercent } = knobs
  const downShare = repairMs / (upMs + repairMs)
  const sharedShare = (downShare * sharedPercent) / 100
  const ownShare = 1 - (1 - downShare) / (1 - sharedShare)
  const shared = drawOutages(sharedShare, repairMs, chance)
  return listServers(knobs).flatMap((server) =>
    mergeOverlaps([...shared, ...drawOutages(ownShare, repairMs, chance)]).map(
      ([fromMs, untilMs]) => crash(server).at(fromMs, { restartAfterMs: untilMs - fromMs }),
    ),
  )
}

const pageRequests = {
  from: 'visitors',
  to: 'shop',
  method: 'open',
  timeoutMs: 10_000,
  payload: (_: number, chance: Chance) => ({ show: chance.integer(1, 20) }),
}

const month = {
  endMs: monthMs + 11_000,
  load: ({ visitors }: Knobs, chance: Chance) => [
    constant({
      ...pageRequests,
      rate: (1_000 * visitors) / monthMs,
      count: visitors,
      startMs: chance.integer(0, 300),
    }),
  ],
  faults: drawCrashes,
}

/** In the scenario `thirty-days`, one second represents one day. */
const shortMonthMs = 30_000
export const shortMonthDownShare = 0.1

/**
 * Gives each server three outages. A sample this small would rarely match the formulas, so the
 * last outages overlap for exactly as long as the servers are expected to be down together.
 */
function planCrashes(knobs: Knobs, chance: Chance): Fault[] {
  const servers = listServers(knobs)
  const sharedShare = (shortMonthDownShare * knobs.sharedPercent) / 100
  const ownShare = 1 - (1 - shortMonthDownShare) / (1 - sharedShare)
  const overlapShare = sharedShare + (1 - sharedShare) * ownShare ** servers.length
  const overlapMs = Math.round(shortMonthMs * overlapShare)
  const ownMs = Math.round((shortMonthMs * shortMonthDownShare - overlapMs) / 3)
  const overlapFromMs = 500 * chance.integer(42, 46)
  return servers.flatMap((server, index) => {
    const outage = (fromMs: number, restartAfterMs: number) =>
      restartAfterMs > 0 ? [crash(server).at(fromMs, { restartAfterMs })] : []
    const firstMs = 2_000 + Math.round((8_000 * index) / servers.length)
    return [
      ...outage(firstMs + 100 * chance.integer(0, 9), ownMs),
      ...outage(firstMs + 8_000 + 100 * chance.integer(0, 9), ownMs),
      ...outage(overlapFromMs - (index % 2 === 0 ? ownMs : 0), ownMs + overlapMs),
    ]
  })
}

/** Each server is the only responsive one for a while. At the end, all servers hang. */
function drawHangs(knobs: Knobs, chance: Chance): Fault[] {
  const servers = listServers(knobs)
  const slotMs = 10_000 / servers.length
  const offset = chance.integer(0, servers.length - 1)
  const hang = (targets: string[], fromMs: number, forMs: number) =>
    targets.map((server) =>
      pause(server)
        .from(fromMs)
        .until(fromMs + forMs),
    )
  const partial = servers.flatMap((_, slot) => {
    const others = servers.filter((_, index) => index !== (slot + offset) % servers.length)
    const fromMs = 3_000 + slot * slotMs + chance.integer(0, 100)
    return hang(others, fromMs, (slotMs * chance.integer(55, 70)) / 100)
  })
  return [
    ...partial,
    ...hang(servers, chance.integer(13_000, 13_200), chance.integer(1_300, 1_800)),
  ]
}

/** Draws brief outages, long outages, and a period of repeated crashes of all servers. */
function drawIncidents(_: Knobs, chance: Chance): Fault[] {
  const outage = (earliestMs: number, latestMs: number, minMs: number, maxMs: number) =>
    crash('server').at(chance.integer(earliestMs, latestMs), {
      restartAfterMs: chance.integer(minMs, maxMs),
    })
  const repeatedCrashes = Array.from({ length: 12 }, (_, index) =>
    outage(43_000 + 1_000 * index, 43_300 + 1_000 * index, 150, 500),
  )
  return [
    outage(10_000, 16_000, 1_000, 2_000),
    outage(23_000, 27_000, 5_000, 9_000),
    ...repeatedCrashes,
    outage(56_000, 58_000, 6_000, 8_000),
    outage(78_000, 83_000, 3_000, 8_000),
    outage(94_000, 97_000, 300, 1_200),
    outage(121_000, 121_500, 1_500, 2_500),
  ]
}

export default lab({
  services: {
    shop: {},
    server: { replicas: ({ servers }) => servers, cores: 8, cpuMs: { '*': 2 } },
  },
  links: [{ from: 'shop', to: 'server', latencyMs: [0.5, 1.5] }],
  knobs: {
    servers: { about: 'Number of servers', unit: 'servers', min: 1, max: 4, default: 2 },
    upMs: {
      alias: 'mtbfMs',
      about: 'Mean time between failures (MTBF) in the 20-minute scenarios',
      unit: 'ms',
      min: 3_000,
      max: 60_000,
      step: 1_000,
      default: 9_000,
    },
    repairMs: {
      about: 'Mean time to recovery (MTTR) in the 20-minute scenarios',
      unit: 'ms',
      min: 250,
      max: 4_000,
      step: 250,
      default: 1_000,
    },
    sharedPercent: {
      about: 'Share of downtime that has a common cause',
      unit: '%',
      min: 0,
      max: 100,
      step: 10,
      default: 0,
    },
    timeoutMs: {
      about: 'Timeout of a call to a server',
      unit: 'ms',
      min: 50,
      max: 400,
      step: 50,
      default: 200,
    },
    promise: {
      alias: 'sloPercent',
      about: 'Availability SLO',
      unit: '%',
      min: 80,
      max: 99,
      default: 95,
    },
    visitors: {
      alias: 'expectedRequests',
      about: 'Page requests per SLO period',
      unit: 'requests',
      min: 300,
      max: 3_000,
      step: 300,
      default: 600,
    },
  },
  scenarios: {
    'thirty-days': scenario({
      title: 'Three outages per server',
      about: 'One second represents one day, and each server is down for three of the 30 days.',
      endMs: shortMonthMs + 100,
      load: ({ visitors }) => [
        constant({
          ...pageRequests,
          rate: (1_000 * visitors) / shortMonthMs,
          count: visitors,
          startMs: 5,
        }),
      ],
      faults: planCrashes,
      variant: 'naive',
    }),
    month: scenario({
      ...month,
      title: 'Independent server crashes',
      about:
        'Twenty minutes represent one month, in which each server is up 90% of the time. ' +
        'Watch the error budget.',
      variant: 'naive',
    }),
    chain: scenario({
      ...month,
      title: 'Dependencies in series',
      about: 'In the variant series, a page needs the seats and the offers from two servers.',
      variant: 'series',
    }),
    alone: scenario({
      ...month,
      title: 'Single server',
      about: 'The shop has only one server, so it cannot fail over.',
      knobs: { servers: 1 },
    }),
    hang: scenario({
      title: 'Unresponsive servers',
      about:
        'The servers stop responding, first separately and then together. ' +
        'Watch the latency that failover adds.',
      endMs: 18_000,
      load: ({ visitors }) => [
        poisson({ ...pageRequests, rate: visitors / 30, untilMs: 15_500, timeoutMs: 2_000 }),
      ],
      faults: drawHangs,
    }),
    incidents: scenario({
      title: 'Incidents and alerting',
      about:
        'Traffic varies, and all servers have brief and long outages. ' +
        'A few requests are invalid. A pager polls the alert and the error budget.',
      endMs: 131_000,
      load: ({ visitors }) => [
        poisson({ ...pageRequests, rate: visitors / 80, untilMs: 40_000 }),
        poisson({ ...pageRequests, rate: visitors / 200, startMs: 40_000, untilMs: 62_000 }),
        poisson({ ...pageRequests, rate: visitors / 100, startMs: 70_000, untilMs: 100_000 }),
        // This request arrives during the last outage and is the only one within 20 s.
        constant({ ...pageRequests, rate: 10, count: 1, startMs: 122_000 }),
        constant({ ...pageRequests, rate: 0.1, count: 3, payload: () => ({ show: 'latest' }) }),
        poisson({ from: 'pager', to: 'shop', method: 'getAlert', rate: 2, untilMs: 130_500 }),
        constant({ from: 'pager', to: 'shop', method: 'getBudget', rate: 0.5, untilMs: 130_500 }),
      ],
      faults: drawIncidents,
    }),
  },
  charts: [{ title: 'Error budget', unit: 'requests', series: ['shop.budget'] }],
})
