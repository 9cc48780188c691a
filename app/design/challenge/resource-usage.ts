/** Explains a verdict by what happened inside the system. */
import type { RunDoneReport } from '../../model/protocol/run-types.ts'
import { getServiceOfInstance } from '../../model/trace/fault-target-names.ts'
import type { MetricSeries } from '../../model/trace/format.ts'
import type { ChallengeTrial, Machine, ResolvedSystem } from './challenge-types.ts'
import type { ResourceUsage } from './verdict-types.ts'

/** Above this utilization, queueing dominates the latency. */
const saturation = 0.85
/** Without faults or errors, only queueing explains a missed limit, even at a lower utilization. */
const saturationWithoutFaults = 0.6
/** Shards are evenly loaded if the least busy one has this share of the busiest one's load. */
const evenShare = 0.7

/** The users set this gauge to 1 while the traffic is measured. */
const measuringGauge = 'users.measuring'

type RunMeasurements = Pick<RunDoneReport, 'series' | 'result'>

const round = (value: number): number => Math.round(value * 100) / 100

export function findMeasuredPeriod({ series }: RunMeasurements): {
  fromMs: number
  untilMs: number
} {
  const gauge = series.find(({ name }) => name === measuringGauge)?.points ?? []
  const fromMs = gauge.find(({ value }) => value === 1)?.atMs ?? 0
  const untilMs = gauge.find(({ value, atMs }) => value === 0 && atMs > fromMs)?.atMs ?? fromMs
  return { fromMs, untilMs }
}

export function measureResourceUsage(
  report: RunMeasurements,
  system: ResolvedSystem,
  { fromMs, untilMs } = findMeasuredPeriod(report),
): ResourceUsage {
  const { series, result } = report
  const find = (name: string) => series.find((item) => item.name === name)
  const mean = (metric: MetricSeries | undefined, isBusyTime: boolean): number => {
    if (metric === undefined) return 0
    // The first and the last step are only partly within the measured traffic.
    const inside = metric.points.filter(({ atMs }) => atMs > fromMs && atMs < untilMs)
    const steps = Math.max(1, Math.round((untilMs - fromMs) / metric.stepMs) - 1)
    const sum = inside.reduce((total, { value }) => total + value, 0)
    return Math.min(1, sum / steps / (isBusyTime ? metric.stepMs : 1))
  }
  const outOfMemory = Object.keys(system.services).filter(
    (service) => (result.metrics[`${service}.outOfMemory`]?.count ?? 0) > 0,
  )
  /** Waiting requests can exhaust the memory, and the downtime must not hide that overload. */
  const meanWhileWorking = (metric: MetricSeries | undefined): number => {
    const values = (metric?.points ?? [])
      .filter(({ atMs, value }) => atMs > fromMs && atMs < untilMs && value > 0)
      .map(({ value }) => value)
    return Math.min(1, values.reduce((sum, value) => sum + value, 0) / (values.length || 1))
  }
  const loads = system.machines.flatMap(({ name, kind, cores = 0, hasDisk }) => {
    const busy = (target: string, isDatabase: boolean) => {
      const utilization = mean(find(`${target}.busyMs`), true)
      return { name: target, utilization, cores: 0, databases: Number(isDatabase) }
    }
    if (kind === 'log') return []
    const isDatabase = kind === 'database' || kind === 'read-replica'
    if (isDatabase || kind === 'broker') return [busy(name, isDatabase)]
    const metric = find(`${name}.utilisation`)
    const wasKilled = outOfMemory.includes(getServiceOfInstance(name))
    const utilization = wasKilled ? meanWhileWorking(metric) : mean(metric, false)
    const cpu = { name, utilization, cores, databases: 0 }
    return hasDisk ? [cpu, busy(`database/${name}`, true)] : [cpu]
  })
  const total = (resource: 'cores' | 'databases') =>
    round(loads.reduce((sum, load) => sum + load.utilization * load[resource], 0))
  return {
    machines: loads
      .sort((a, b) => b.utilization - a.utilization)
      .map(({ name, utilization }) => ({ name, utilization: round(utilization) })),
    cores: total('cores'),
    databases: total('databases'),
    outOfMemory,
  }
}

export const isSaturated = ({ machines }: ResourceUsage): boolean =>
  machines.some(({ utilization }) => utilization >= saturation)

export interface Bottleneck {
  readonly text: string
  /** The lab about the exhausted resource, if the trial's own remedy does not apply. */
  readonly lab?: string
  /** Absent if only the memory was exhausted. */
  readonly machine?: string
}

/** A saturated machine comes first, because its waiting requests also exhaust the memory. */
export function findBottleneck(
  { machines: loads, outOfMemory: [service] }: ResourceUsage,
  { machines }: ResolvedSystem,
  { faults, stall, remedy }: ChallengeTrial,
  hasHandlerError = false,
): Bottleneck | null {
  const [busiest] = loads
  const killed =
    service &&
    `An instance of ${service} ran out of memory and was killed. Waiting requests use memory too.`
  const limit = faults || stall || killed || hasHandlerError ? saturation : saturationWithoutFaults
  if (busiest === undefined || busiest.utilization < limit)
    return killed ? { text: killed, lab: 'caching' } : null
  const { name, utilization } = busiest
  // An instance's disk is not listed as a machine.
  const machine = machines.find((item) => item.name === name)
  const isInstance = machine?.kind === 'instance'
  const shards = machine?.kind === 'database' ? listShardLoads(machine, machines, loads) : []
  const isEven = shards.length > 1 && Math.min(...shards) >= evenShare * utilization
  const text = [
    `${isInstance ? `The CPU of ${name}` : name} was ${Math.round(utilization * 100)}% busy.`,
    isEven &&
      `The ${shards.length} shards are evenly loaded, so do less work for each request, or add a shard.`,
    shards.length > 1 &&
      !isEven &&
      `The least busy shard was ${Math.round(Math.min(...shards) * 100)}% busy.`,
    killed,
  ]
    .filter(Boolean)
    .join(' ')
  if (isInstance) return { text, machine: name, lab: 'scale-up-and-out' }
  return {
    text,
    machine: name,
    ...(isEven && remedy === 'sharding' && { lab: 'degradation-point' }),
  }
}

function listShardLoads(
  { kind, declaredAs }: Machine,
  machines: readonly Machine[],
  loads: ResourceUsage['machines'],
): number[] {
  return machines
    .filter((other) => other.kind === kind && other.declaredAs === declaredAs)
    .map(({ name }) => loads.find((load) => load.name === name)!.utilization)
}
