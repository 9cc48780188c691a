import {
  always,
  type CallView,
  compare,
  evidence,
  formatMs,
  type RequestRule,
  type RequestRules,
  type Run,
  type Witness,
} from 'orrery'
import { degreeM } from './lab.ts'

const isPosition = ({ lat, lon }: { lat: number; lon: number }): boolean =>
  [lat, lon].every(Number.isFinite) && Math.abs(lat) <= 85 && Math.abs(lon) <= 180
const searchRule: RequestRule = {
  isValid: ({ body }) =>
    isPosition(body.center) &&
    body.radiusM > 0 &&
    body.radiusM <= 5_000 &&
    Number.isInteger(body.limit) &&
    body.limit >= 1,
}

export const requestRules: RequestRules = {
  findNearby: searchRule,
  findRestaurants: searchRule,
  reportPosition: {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      isPosition(body) &&
      Number.isInteger(body.seq) &&
      body.seq >= 1 &&
      body.seq <= 2 ** 31 - 1,
    identify: ({ body }) => [body.id, body.seq],
  },
}

export const maxLatencyMs = 60
export const maxShardedLatencyMs = 250
/** Allows for rounding, and for the flat map on which the checks measure. */
const toleranceM = 2

interface Result {
  id: string
  distanceM: number
  problem?: 'missing' | 'wrong'
}

export const listSearches = (run: Run): CallView[] =>
  run.requests('findNearby').filter(({ failed }) => !failed)

/** Measures the distance to every point, except a driver whose report failed or was in progress. */
function measureDistances(run: Run, search: CallView) {
  const reports = run.requests('reportPosition').toSorted((a, b) => a.payload.seq - b.payload.seq)
  const table =
    search.method === 'findNearby'
      ? run.table('locator', 'drivers')
      : run.table('shard', 'restaurants')
  const points = new Map(table.map((row) => [row.id, row]))
  const uncertain = new Set<string>()
  for (const { payload } of reports) points.delete(payload.id)
  for (const { event, endEvent, failed, payload } of reports) {
    if (event > search.endEvent) continue
    if (failed || endEvent > search.event) uncertain.add(payload.id)
    points.set(payload.id, payload)
  }
  const { center } = search.payload
  const distances = new Map<string, number>()
  for (const [id, { lat, lon }] of points) {
    const east = (lon - center.lon) * Math.cos(((lat + center.lat) * Math.PI) / 360)
    if (!uncertain.has(id))
      distances.set(id, Math.round(Math.hypot(east, lat - center.lat) * degreeM.lat))
  }
  return { distances, uncertain }
}

/** Returns the points of a response and those that it lacks, nearest first. */
export function judgeResults(run: Run, search: CallView): Result[] {
  const { distances, uncertain } = measureDistances(run, search)
  const { radiusM, limit } = search.payload
  const rows: Result[] = Array.isArray(search.result) ? search.result.map(Object) : []
  const results = rows.map(({ id, distanceM }, i): Result => {
    const isTrue = uncertain.has(id) || Math.abs(distances.get(id)! - distanceM) <= toleranceM
    const isInOrder = rows.slice(0, i).every((row) => row.id !== id && row.distanceM <= distanceM)
    const isValid = isTrue && isInOrder && distanceM <= radiusM && i < limit
    return { id, distanceM, problem: isValid ? undefined : 'wrong' }
  })
  const reachM = rows.length < limit ? radiusM : Math.min(radiusM, rows.at(-1)!.distanceM)
  const expected = [...distances]
    .filter(([, distanceM]) => distanceM < reachM - toleranceM)
    .sort((a, b) => a[1] - b[1])
    .slice(0, limit)
  for (const [id, distanceM] of expected) {
    if (!rows.some((row) => row.id === id)) results.push({ id, distanceM, problem: 'missing' })
  }
  return results.sort((a, b) => a.distanceM - b.distanceM)
}

export const findWrongResults = (run: Run): Witness[] =>
  listSearches(run).flatMap((search) =>
    judgeResults(run, search).flatMap(({ id, distanceM, problem }) => {
      const { radiusM, limit } = search.payload
      const expected = `expected up to ${limit} distinct drivers in the radius, nearest first`
      const outcome =
        problem === 'missing'
          ? `missed driver ${id}, who was ${distanceM} m away`
          : `returned driver ${id} at ${distanceM} m; ${expected}`
      const because = `the search within ${radiusM} m ${outcome}`
      return problem ? { event: search.endEvent, because, subject: id } : []
    }),
  )

export const findSlow = (searches: CallView[]): Witness[] =>
  searches
    .filter(({ waitedMs }) => waitedMs > maxLatencyMs)
    .map(({ endEvent, waitedMs }) => ({
      event: endEvent,
      because: `a search took ${formatMs(waitedMs)}; expected at most ${maxLatencyMs} ms`,
    }))

const findWrongRestaurants = (run: Run): Witness[] =>
  run.requests('findRestaurants').flatMap((search) =>
    (search.failed ? [] : judgeResults(run, search)).flatMap(({ id, distanceM, problem }) => {
      const verb = problem === 'missing' ? 'missed' : 'wrongly returned'
      const because = `the search ${verb} restaurant ${id} at ${distanceM} m; expected the nearest ones in order`
      return problem ? { event: search.endEvent, because, subject: id } : []
    }),
  )

function checkShardedLatency(run: Run): Witness | undefined {
  const searches = run.requests('findRestaurants')
  const late = searches.filter(({ failed, waitedMs }) => failed || waitedMs > maxShardedLatencyMs)
  if (late.length === 0) return undefined
  return {
    event: late[0]!.lastEvent,
    because: `${late.length} of ${searches.length} searches failed or took more than ${maxShardedLatencyMs} ms; expected 0`,
    ...evidence.count('Slow or failed searches', late, { atMost: 0 }),
  }
}

const scenario = 'two-riders'
const hasRiders = (run: Run): boolean => run.scenario !== 'dense-city'

export default [
  always('A search returns the nearest drivers within its radius', findWrongResults, {
    id: 'correct-results',
    when: hasRiders,
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  always(
    `A search within 500 m takes at most ${maxLatencyMs} ms`,
    (run) => findSlow(listSearches(run).filter(({ payload }) => payload.radiusM <= 500)),
    { id: 'fast-searches', role: 'performance', when: (run) => hasRiders(run) && !run.hasFaults() },
  ),
  always('A search across shards returns the nearest restaurants', findWrongRestaurants, {
    id: 'correct-across-shards',
    role: 'invariant',
    scenarios: ['dense-city'],
  }),
  always(`The shards answer every search within ${maxShardedLatencyMs} ms`, checkShardedLatency, {
    id: 'no-hot-shard',
    role: 'performance',
    scenarios: ['dense-city'],
    when: (run) => !run.hasFaults(),
  }),
  compare('A search needs the neighboring cells, and they must be large enough', {
    id: 'cells-cover-circle',
    runs: {
      one: { scenario, variant: 'naive' },
      small: { scenario, variant: 'fixed-precision', knobs: { precision: 7 } },
      nine: { scenario, variant: 'pattern' },
    },
    measure: (run) => findWrongResults(run).length,
    unit: 'missed drivers',
    holds: ({ one, small, nine }) => one > 0 && small > 0 && nine === 0,
  }),
  compare('Cells that fit the radius are faster than cells that cover the city', {
    id: 'small-cells-are-faster',
    runs: {
      city: { scenario, variant: 'fixed-precision', knobs: { precision: 4 } },
      fitted: { scenario, variant: 'pattern' },
    },
    measure: (run) => run.mean(listSearches(run).map(({ waitedMs }) => waitedMs)),
    unit: 'ms',
    holds: ({ city, fitted }) => city > 4 * fitted,
  }),
  compare('Shards with equal load answer at least twice as fast as shards with equal areas', {
    id: 'balance-by-load',
    runs: {
      area: { scenario: 'dense-city', variant: 'equal-areas' },
      load: { scenario: 'dense-city', variant: 'pattern' },
    },
    measure: (run) => run.mean(run.requests('findRestaurants').map(({ waitedMs }) => waitedMs)),
    unit: 'ms',
    holds: ({ area, load }) => area >= 2 * load,
  }),
]
