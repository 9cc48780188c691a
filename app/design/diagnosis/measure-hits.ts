/** Measures what gives a hit rate its meaning. With few different keys, any cache has many hits. */
import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import type { ResolvedSystem } from '../challenge/challenge-types.ts'
import { findCallEnds, usersService } from '../challenge/count-calls.ts'
import { type BoardDesign, createEventLocator } from './board-design.ts'
import { isTransactionControl } from './collect-traffic.ts'
import type { MeasuredPeriod } from './measurement-types.ts'

/** The first argument of these commands is not a key. */
const keylessCommand = /SUBSCRIBE|^(?:PUBLISH|EVAL|SCRIPT|SCAN|KEYS|XREAD|XGROUP|XINFO)|MPOP$/

function listKeys(command: string, args: unknown): string[] {
  if (!Array.isArray(args) || keylessCommand.test(command)) return []
  if (command === 'MULTI')
    return args.filter(Array.isArray).flatMap(([name, ...rest]) => listKeys(name, rest))
  return command === 'MGET' ? args : args.slice(0, 1)
}

/** Counts the different keys of each cache and of each cached step. */
export class KeyCounter {
  /** The time at which each key was first used. */
  readonly #keys = new Map<string, Map<string, number>>()

  constructor(trace: TraceReader, { services }: ResolvedSystem, drawn: BoardDesign | undefined) {
    const locate = createEventLocator(trace, drawn)
    const firstSites = new Map<string, string>()
    for (let row = 1; row <= trace.count; row++) {
      if (trace.kind(row) !== EventKind.send && trace.kind(row) !== EventKind.query) continue
      const [from, to = ''] = findCallEnds(trace, row) ?? []
      if (from === usersService) continue
      const [name, atMs] = [trace.name(row), trace.time(row) / 1000]
      if (services[to]?.component?.kind === 'cache')
        for (const key of listKeys(name, trace.payload(row))) this.#add(`cache ${to}`, key, atMs)
      const step = locate(row)?.step ?? ''
      const isCached = drawn?.board.routes[step]?.some(({ part }) => part === 'cache')
      if (!isCached || isTransactionControl(trace, row)) continue
      // A hit in memory leaves no event, but every key misses once and then causes this request.
      const site = `${name} ${trace.line(row)}`
      if (!firstSites.has(step)) firstSites.set(step, site)
      if (firstSites.get(step) === site)
        this.#add(`step ${step}`, JSON.stringify(trace.payload(row)), atMs)
    }
  }

  count(kind: 'cache' | 'step', name: string, untilMs: number): { keys?: number } {
    const times = this.#keys.get(`${kind} ${name}`)?.values()
    return times ? { keys: [...times].filter((atMs) => atMs < untilMs).length } : {}
  }

  #add(subject: string, key: string, atMs: number): void {
    const times = this.#keys.get(subject) ?? new Map<string, number>()
    if (!times.has(key)) this.#keys.set(subject, times.set(key, atMs))
  }
}

/**
 * Redis counts a hit whenever a key exists, even if a table's entry there is incomplete. For a
 * cache that stores a table, this returns the share of reads that needed no other store.
 */
export function measureTableHits(
  { resolved }: BoardDesign,
  cache: string,
  rates: MeasuredPeriod['routes'],
): { hitRatio?: number | null } {
  const routes = [...new Map(resolved.routes.map((route) => [route.id, route])).values()]
  const stored = routes.filter(({ store }) => store?.kind === 'cache' && store.name === cache)
  if (stored.length === 0) return {}
  const getRate = (id: string, index: number) =>
    rates.find(({ step }) => step === id)!.perSecond.at(index)!
  let [reads, misses] = [0, 0]
  for (const { id, step, calls } of stored) {
    if (step.kind !== 'read' || calls.length === 0) continue
    reads += getRate(id, -1)
    misses += getRate(calls[0]!.id, 0)
  }
  for (const { id, stops } of routes) {
    for (const stop of stops) {
      if (stop.type !== 'hop' || stop.hop.part !== 'cache' || stop.hop.store !== cache) continue
      reads += getRate(id, stop.index)
      misses += getRate(id, stop.index + 1)
    }
  }
  return { hitRatio: reads === 0 ? null : Math.max(0, 1 - misses / reads) }
}
