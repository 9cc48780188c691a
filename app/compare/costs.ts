/** What a run cost: counted in its trace, timed by its loads. Nothing here is an estimate. */
import type { MetricTotal, RunResult } from '../protocol/run.ts'
import { Kind } from '../trace/format.ts'
import { Handlers } from '../trace/indexes/handlers.ts'
import { callOf, endsOf, rejectCode } from '../trace/message-endpoints.ts'
import type { TraceReader } from '../trace/reader.ts'
import { finished } from './run-to-completion.ts'

/** What is counted in a trace; each belongs to the service that did it or had it done to it. */
export type Count =
  | 'requests'
  | 'calls'
  | 'publishes'
  | 'deliveries'
  | 'statements'
  | 'rows'
  | 'transactions'
  | 'retries'
  | 'redeliveries'
  | 'timeouts'
  | 'failedCalls'
  | 'thrown'
  | 'refused'
  | 'deadLetters'
  | 'lost'
  | 'crashes'

/** What a run cost. */
export interface Costs {
  /** Count → service, or load → how often. */
  readonly counts: ReadonlyMap<Count, ReadonlyMap<string, number>>
  /** `order → broker` → messages sent there: calls, publishes, deliveries. */
  readonly links: ReadonlyMap<string, number>
  /** `clients.placeOrder` → what that load saw; its times are also those of what failed. */
  readonly seen: ReadonlyMap<string, MetricTotal & { readonly failed: number }>
  readonly events: number
  /** Length of the run, virtual ms. */
  readonly virtualMs: number
  /** The trace holds fewer events than the run had: counts are of what it holds. */
  readonly cut: boolean
}

/** Rows counted between two yields. */
const slice = 4_096

/** Counts what a run cost; yields now and then, for whoever must not wait. */
export function* counting(trace: TraceReader, result: RunResult): Generator<undefined, Costs> {
  const tally = new CostTally(trace)
  for (let row = 1; row <= trace.count; row++) {
    tally.add(row)
    if (row % slice === 0) yield
  }
  const loads = new Set(trace.lanes.filter(({ kind }) => kind === 'load').map(({ name }) => name))
  const { metrics } = result
  const seen = Object.entries(metrics).flatMap(([name, total]) => {
    if (total.p50 === undefined || !loads.has(name.slice(0, name.lastIndexOf('.')))) return []
    return [[name, { ...total, failed: metrics[`${name}.failed`]?.count ?? 0 }] as const]
  })
  return {
    counts: tally.counts,
    links: tally.links,
    seen: new Map(seen),
    events: result.events,
    virtualMs: result.virtualMs,
    cut: result.truncated,
  }
}

/** Counts what a run cost, however long it takes. */
export function costsOf(trace: TraceReader, result: RunResult): Costs {
  return finished(counting(trace, result))
}

class CostTally {
  readonly counts = new Map<Count, Map<string, number>>()
  readonly links = new Map<string, number>()
  readonly #trace: TraceReader
  readonly #handlers: Handlers
  /** Handler, service and method of calls that failed: the same once more is a retry. */
  readonly #failed = new Set<string>()

  constructor(trace: TraceReader) {
    this.#trace = trace
    this.#handlers = new Handlers(trace)
  }

  add(row: number): void {
    this.#handlers.extend(row)
    const trace = this.#trace
    const kind = trace.kind(row)
    if (kind < Kind.publish) this.#call(row, kind)
    else if (kind < Kind.query) this.#message(row, kind)
    else if (kind < Kind.sleep) this.#statement(row, kind)
    else if (kind === Kind.crash) this.#count('crashes', row)
    else if (kind === Kind.drop) this.#count('lost', row)
    else if (kind === Kind.uncaught) this.#count('thrown', row)
  }

  #call(row: number, kind: number): void {
    const trace = this.#trace
    switch (kind) {
      case Kind.send:
      case Kind.arrive:
        this.#link(row)
        if (trace.lane(trace.instance(row)).kind === 'load') this.#count('requests', row)
        else {
          this.#count('calls', row)
          if (this.#failed.has(this.#callKey(row))) this.#count('retries', row)
        }
        break
      case Kind.fail:
        this.#count('thrown', row)
        break
      case Kind.reject:
        this.#count(rejectCode(trace, row) === 'timeout' ? 'timeouts' : 'failedCalls', row)
        this.#failed.add(this.#callKey(callOf(trace, row)))
        break
    }
  }

  /** Who asks what of which service, in the course of which work. */
  #callKey(call: number): string {
    const trace = this.#trace
    const { service } = trace.lane(trace.peer(call))
    return `${this.#handlers.of(call)} ${trace.instance(call)} ${service} ${trace.name(call)}`
  }

  #message(row: number, kind: number): void {
    switch (kind) {
      case Kind.publish:
        this.#link(row)
        this.#count('publishes', row)
        if (this.#failed.has(this.#callKey(row))) this.#count('retries', row)
        break
      case Kind.deliver:
        this.#link(row)
        this.#count('deliveries', row)
        if (this.#trace.value(row) > 1) this.#count('redeliveries', row)
        break
      case Kind.nack:
        this.#count('thrown', row)
        break
      case Kind.deadLetter:
        this.#count('deadLetters', row)
        break
    }
  }

  #statement(row: number, kind: number): void {
    const trace = this.#trace
    if (kind === Kind.query) {
      const name = trace.name(row)
      if (name === 'begin') this.#count('transactions', row)
      else if (name !== 'commit' && name !== 'rollback') this.#count('statements', row)
    } else if (kind === Kind.execute) this.#count('rows', row, trace.value(row))
    else if (kind === Kind.refuse) this.#count('refused', row)
  }

  #link(row: number): void {
    const trace = this.#trace
    const { from, to } = endsOf(trace, row)
    const name = `${trace.lane(from).service} → ${trace.lane(to).service}`
    this.links.set(name, (this.links.get(name) ?? 0) + 1)
  }

  #count(what: Count, row: number, by = 1): void {
    if (by === 0) return
    let services = this.counts.get(what)
    if (services === undefined) {
      services = new Map()
      this.counts.set(what, services)
    }
    const { service } = this.#trace.lane(this.#trace.instance(row))
    services.set(service, (services.get(service) ?? 0) + by)
  }
}
