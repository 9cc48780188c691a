/** Measures the recent utilization, queue length, and error rate of each card on the map. */
import type { IndexedTrace } from '../../../../../app/model/trace/indexes/indexed-trace.ts'
import type { Outage } from '../../../../../app/model/trace/indexes/outages.ts'
import { readResponseStatus } from '../../../../../app/model/trace/response-status.ts'
import type { HealthCondition, InstanceFault } from './conditions.ts'
import type { PartitionEffects } from './partitions.ts'
import { type RecentWindow, recentWindowUs } from './recent-window.ts'

/** The inputs that all cards share at one row. */
export interface HealthContext {
  readonly indexes: IndexedTrace
  readonly window: RecentWindow
  readonly outages: readonly Outage[]
  readonly partitions: PartitionEffects
}

export interface CardHealth {
  /** The causes come first, followed by their symptoms. */
  readonly conditions: readonly HealthCondition[]
  /** The mean CPU utilization of the running instances, from 0 to 1. */
  readonly utilization?: number
  /** The number of requests that are waiting for a handler or a core. */
  readonly queued?: number
  /** The fault or saturation of each affected instance, by lane. */
  readonly affectedLanes?: ReadonlyMap<number, InstanceFault | 'saturated'>
}

const saturatedUtilization = 0.95
/** A queue of this length indicates saturation only if it persists. */
const persistentQueueLength = 5
/** A queue of this length indicates saturation immediately. */
const longQueueLength = 20

/** Ignores the short queues that random arrivals cause at a moderate utilization. */
function isQueueSaturated(window: RecentWindow, getLength: (row: number) => number): boolean {
  const length = getLength(window.row)
  if (length < persistentQueueLength) return false
  const earlierRows = [window.quarterRow, window.halfRow]
  return (
    length >= longQueueLength || earlierRows.every((row) => getLength(row) >= persistentQueueLength)
  )
}

const sumOver = <Item>(items: readonly Item[], getValue: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + getValue(item), 0)

const hasOutage = ({ outages }: HealthContext, lane: number, kind: Outage['kind']): boolean =>
  outages.some((outage) => outage.lane === lane && outage.kind === kind)

/** Returns the most severe fault of an instance. */
export function findInstanceFault(context: HealthContext, lane: number): InstanceFault | undefined {
  const { unreachableRegions, unreachableLanes, minorityLanes } = context.partitions
  if (hasOutage(context, lane, 'crash')) return 'crashed'
  if (hasOutage(context, lane, 'pause')) return 'paused'
  if (unreachableRegions.has(context.indexes.trace.lane(lane).place ?? ''))
    return 'regionUnreachable'
  if (unreachableLanes.has(lane)) return 'unreachable'
  if (minorityLanes.has(lane)) return 'partitioned'
  return hasOutage(context, lane, 'slow') ? 'slow' : undefined
}

/** Returns the shares of errors and rejections, if any request ended with one recently. */
export function findOutcomeConditions(
  { indexes: { activity, trace }, window }: HealthContext,
  lanes: readonly number[],
): HealthCondition[] {
  const counts = lanes.map((lane) => activity.countOutcomes(lane, window.startRow, window.row))
  const total = sumOver(counts, (count) => count.total)
  const errors = sumOver(counts, (count) => count.errors)
  const rejections = sumOver(counts, (count) => count.rejections)
  const conditions: HealthCondition[] = []
  if (errors > 0) {
    const share = activity.getErrorShare(lanes, window.row, recentWindowUs)
    // If all newer requests succeed, the errors belong to older ones and have no current rate.
    conditions.push(share > 0 ? { kind: 'errors', share } : { kind: 'lateErrors', count: errors })
  }
  if (rejections > 0) {
    const statuses = new Set<string>()
    for (const lane of lanes) {
      let row = activity.findLastRejection(lane, window.row)
      for (; row > window.startRow; row = activity.findLastRejection(lane, row - 1))
        statuses.add(readResponseStatus(trace, row)?.label ?? '4xx')
    }
    const label = statuses.size === 1 ? [...statuses][0]! : '4xx'
    const status = Number(label) || label
    conditions.push({ kind: 'rejections', share: rejections / total, status })
  }
  return rejections > errors ? conditions.reverse() : conditions
}

/** Measures the instances that share one card. `lanes` contains those that have been started. */
export function measureServiceHealth(context: HealthContext, lanes: readonly number[]): CardHealth {
  const { activity, queues } = context.indexes
  const { row, startRow, startUs, quarterRow, quarterUs, endUs } = context.window
  const affectedLanes = new Map<number, InstanceFault | 'saturated'>()
  const faultCounts = new Map<InstanceFault, number>()
  let [utilizationSum, running, queued, isSaturated] = [0, 0, 0, false]
  for (const lane of lanes) {
    const fault = findInstanceFault(context, lane)
    if (fault !== undefined) {
      affectedLanes.set(lane, fault)
      faultCounts.set(fault, (faultCounts.get(fault) ?? 0) + 1)
    }
    if (fault === 'crashed') continue
    const getQueueLength = (at: number) =>
      queues.loadAt(lane, at).waiting + activity.countQueuedCpuJobs(lane, at)
    queued += getQueueLength(row)
    // The jobs of a paused instance stay unfinished without using the CPU.
    if (fault === 'paused') continue
    const measureSince = (fromRow: number, fromUs: number) =>
      (activity.getBusyUs(lane, row, endUs) - activity.getBusyUs(lane, fromRow, fromUs)) /
      Math.max(1, endUs - fromUs)
    const hasLongQueue = isQueueSaturated(context.window, getQueueLength)
    // A burst fills a queue in less than a second, and the whole window would understate its load.
    const utilization = hasLongQueue
      ? measureSince(quarterRow, quarterUs)
      : measureSince(startRow, startUs)
    utilizationSum += utilization
    running++
    if (utilization < saturatedUtilization && !hasLongQueue) continue
    isSaturated = true
    if (fault === undefined) affectedLanes.set(lane, 'saturated')
  }
  const conditions: HealthCondition[] = [...faultCounts].map(([kind, count]) => ({
    kind,
    count,
    total: lanes.length,
  }))
  if (isSaturated) conditions.push({ kind: 'saturated', count: queued })
  // Every request to a crashed instance fails, so its error rate adds no information.
  if (faultCounts.get('crashed') !== lanes.length)
    conditions.push(...findOutcomeConditions(context, lanes))
  return { conditions, utilization: utilizationSum / Math.max(1, running), queued, affectedLanes }
}

/** Returns the number of statements that wait for a database, or 0 unless it is saturated. */
export function countSaturatingStatements(
  { indexes: { activity }, window }: HealthContext,
  clientLanes: readonly number[],
): number {
  const countPending = (row: number) =>
    sumOver(clientLanes, (lane) => activity.countPendingStatements(lane, row))
  return isQueueSaturated(window, countPending) ? countPending(window.row) : 0
}

/** Returns the undelivered messages of a queue, or the lag of a log's slowest consumer groups. */
function countBacklog({ queues, partitions }: IndexedTrace, name: string, row: number): number {
  if (partitions.countOf(name) === 0) return queues.countBacklog(name, row)
  return sumOver(
    partitions.at(name, row),
    ({ end, readers }) => end - Math.min(end, ...readers.map(({ next }) => next)),
  )
}

/** Measures the topics and queues that share one card. */
export function measureQueueHealth(context: HealthContext, names: readonly string[]): CardHealth {
  const { indexes, window, outages } = context
  const isBrokerDown = outages.some(
    ({ kind, lane }) => kind === 'crash' && indexes.trace.lane(lane).kind === 'broker',
  )
  const conditions: HealthCondition[] = isBrokerDown ? [{ kind: 'brokerDown' }] : []
  let deadLetters = 0
  const growths: number[] = []
  for (const name of names) {
    if (indexes.bindings.types.has(name)) continue
    const getLength = (row: number) => countBacklog(indexes, name, row)
    if (name.endsWith('.dead')) deadLetters += getLength(window.row)
    else if (isQueueSaturated(window, getLength))
      growths.push(getLength(window.row) - getLength(window.startRow))
  }
  // A backlog that is shrinking is a queue doing its job.
  const growth = Math.max(-1, ...growths)
  if (growth >= 0) conditions.push({ kind: 'backlog', isGrowing: growth > 0 })
  if (deadLetters > 0) conditions.push({ kind: 'deadLetters', count: deadLetters })
  return { conditions }
}
