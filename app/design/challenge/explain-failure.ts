/** Finds what the machines of a failed run contributed to its failure. */
import type { RunResult } from '../../model/protocol/run-types.ts'
import { EventKind, type MetricSeries } from '../../model/trace/format.ts'
import { OutageIndex } from '../../model/trace/indexes/outages.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import type { ChallengeSpec, ChallengeTrial, Machine, ResolvedSystem } from './challenge-types.ts'
import type { Bottleneck } from './resource-usage.ts'

/** Returns the first cache that had evicted keys by this time. */
export function findFullCache(
  series: readonly MetricSeries[],
  { machines }: ResolvedSystem,
  atMs: number,
): (Bottleneck & { readonly cache: string }) | null {
  for (const { name } of machines.filter(({ kind }) => kind === 'cache')) {
    const { points = [], stepMs = 0 } = series.find((one) => one.name === `${name}.evictions`) ?? {}
    const evicting = points.filter((point) => point.value > 0 && point.atMs - stepMs < atMs)
    if (evicting.length === 0) continue
    const count = evicting.reduce((sum, { value }) => sum + value, 0)
    const keys = count === 1 ? '1 key' : `${count.toLocaleString('en-US')} keys`
    const seconds = (evicting.at(-1)!.atMs / 1000).toFixed(1)
    const text = `The memory of ${name} was full, and it had evicted ${keys} by ${seconds} s.`
    return { cache: name, text, lab: 'caching' }
  }
  return null
}

/** Returns the machines that were down at an event and did not return. */
function listLostMachines(
  trace: TraceReader,
  { machines }: ResolvedSystem,
  event: number,
): Machine[] {
  const outages = new OutageIndex(trace)
  outages.extend(trace.count)
  const names = outages
    .at(event)
    .filter(({ kind, to }) => kind === 'crash' && to > trace.count)
    .map(({ lane }) => trace.lane(lane).name)
  return machines.filter(({ name }) => names.includes(name))
}

/** Returns a sentence if a primary was lost while one of its read replicas survived. */
export function describeSurvivingReplica(
  trace: TraceReader,
  system: ResolvedSystem,
  event: number,
): string | undefined {
  const lost = listLostMachines(trace, system, event)
  const replica = system.machines.find(
    (machine) => !lost.includes(machine) && lost.some(({ name }) => name === machine.primary),
  )
  if (replica === undefined) return undefined
  return `${replica.primary} stayed down although ${replica.name} was running, because a read replica on this platform never takes over as the primary.`
}

/** Queueing does not explain an error that arrives within the latency limit. */
export function hasHandlerError(
  trace: TraceReader,
  { checks }: RunResult,
  { p99Ms }: ChallengeTrial,
): boolean {
  const event = checks.find(({ id, held }) => id === 'availability' && !held)?.witness?.event
  if (!event || trace.kind(event) !== EventKind.reject) return false
  return trace.time(event) - trace.time(trace.value(event)) < p99Ms * 1000
}

/** Returns the longest time that the promises of a requirement allow, unless they allow none. */
export function findPromisedMs({ promises = [] }: ChallengeSpec, id?: string): number | undefined {
  const own = promises.filter((promise) => promise.id === id)
  return Math.max(0, ...own.map(({ withinMs }) => withinMs)) || undefined
}

/** A few old messages indicate errors instead of a lack of capacity. */
const minBacklog = 10

/** Returns a sentence if, at an event, consumers were further behind than a limit. */
export function describeConsumerLag(
  trace: TraceReader,
  event: number,
  limitMs = Number.POSITIVE_INFINITY,
): string | undefined {
  const waiting = new Set<number>()
  for (let row = 1; row <= event; row++) {
    if (trace.kind(row) === EventKind.accept) waiting.add(row)
    else if (trace.kind(row) === EventKind.ack) waiting.delete(trace.parent(trace.value(row)))
  }
  const [oldest] = waiting
  if (oldest === undefined) return undefined
  const lagUs = trace.time(event) - trace.time(oldest)
  if (lagUs < limitMs * 1000) return undefined
  const getTopic = (row: number) => trace.name(trace.parent(row))
  const { length } = [...waiting].filter((row) => getTopic(row) === getTopic(oldest))
  if (length < minBacklog) return undefined
  return `The consumers of ${getTopic(oldest)} were ${(lagUs / 1e6).toFixed(1)} s behind, with ${length} unacknowledged messages.`
}
