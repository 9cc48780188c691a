/** Orders the services and the queues of an overview, so that the troubled ones come first. */
import type { QueueBacklog } from './queue-backlogs.ts'
import type { RunOverview, ServiceTraffic } from './run-overview.ts'
import { getDurationUs, isFailedRequest } from './served-requests.ts'
import { listSystemChanges } from './system-changes.ts'

export type OverviewPart =
  ({ readonly kind: 'service' } & ServiceTraffic) | ({ readonly kind: 'queue' } & QueueBacklog)

/** A service is slow if a request takes this long, and this many times as long as its median. */
const minSlowUs = 100_000
const minSlowFactor = 10
/** Smaller backlogs that clear occur in every healthy queue. */
const minLongBacklog = 10

/** Returns the class of trouble, from 0 for the worst, and its amount. */
function measureTrouble({ trace }: RunOverview, part: OverviewPart): [number, number] {
  if (part.kind === 'queue') {
    const peak = part.steps.reduce((most, { count }) => Math.max(most, count), 0)
    const isStuck = (part.steps.at(-1)?.count ?? 0) > 0
    return isStuck || peak >= minLongBacklog ? [1, peak] : [4, 0]
  }
  const { requests } = part
  if (requests.length === 0) return [5, 0]
  const errors = requests.filter(isFailedRequest).length
  if (errors > 0) return [0, errors]
  const durationsUs = Float64Array.from(requests, (one) => getDurationUs(trace, one)).sort()
  const [medianUs, maxUs] = [durationsUs[durationsUs.length >> 1]!, durationsUs.at(-1)!]
  return maxUs >= Math.max(minSlowUs, minSlowFactor * medianUs) ? [2, maxUs] : [3, 0]
}

/** Crashes come first, then errors, backlogs, and slow responses. The others keep their order. */
export function listPartsByTrouble(overview: RunOverview): OverviewPart[] {
  const parts: OverviewPart[] = [
    ...overview.services.map((service) => ({ kind: 'service' as const, ...service })),
    ...overview.queues.map((queue) => ({ kind: 'queue' as const, ...queue })),
  ]
  const { trace, lastRow } = overview
  const crashed = listSystemChanges(trace, lastRow)
    .changes.filter(({ kind }) => kind === 'crash')
    .map(({ lane }) => trace.lane(lane).service)
  const measure = (part: OverviewPart): [number, number] =>
    part.kind === 'service' && crashed.includes(part.name)
      ? [-1, 0]
      : measureTrouble(overview, part)
  return parts
    .map((part) => ({ part, trouble: measure(part) }))
    .sort((a, b) => a.trouble[0] - b.trouble[0] || b.trouble[1] - a.trouble[1])
    .map(({ part }) => part)
}
