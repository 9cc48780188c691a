/** A finished run as checks see it: calls, messages and tables made of the trace's rows. */

import type { MetricTotal } from '../../protocol/run.ts'
import type {
  CallView,
  EventView,
  Knobs,
  MessageView,
  MetricView,
  Run,
} from '../../sdk/orrery.d.ts'
import { EventKind, kindNames, type MetricSeries } from '../../trace/format.ts'
import type { TraceReader } from '../../trace/reader.ts'
import { serviceOf } from '../../trace/target-names.ts'
import { Calls } from './call-views.ts'
import { messagesOf, rowsOf } from './message-views.ts'
import { stateAt, stateRows } from './state-view.ts'
import { type Rest, withLate } from './untraced-request.ts'

type Tables = Readonly<Record<string, Readonly<Record<string, readonly unknown[]>> | undefined>>

/**
 * A class, since V8 keeps an object with a getter of its own, and the run behind it, until it
 * collects all of its memory: a sweep spent a third of its time on that.
 */
class EventRecord implements EventView {
  readonly #reader: TraceReader
  readonly event: number
  readonly atMs: number
  readonly kind: string
  readonly instance: string
  readonly peer: string
  readonly name: string
  readonly value: number
  readonly request: number

  constructor(reader: TraceReader, row: number) {
    this.#reader = reader
    this.event = row
    this.atMs = reader.time(row) / 1000
    this.kind = reader.kindName(row)
    this.instance = reader.lane(reader.instance(row)).name
    this.peer = reader.lane(reader.peer(row)).name
    this.name = reader.name(row)
    this.value = reader.value(row)
    this.request = reader.request(row)
  }
  get payload(): unknown {
    return this.#reader.payload(this.event)
  }
}

/** What a run measured, by name. */
export interface Measures {
  readonly totals: Readonly<Record<string, MetricTotal>>
  readonly series: readonly MetricSeries[]
}

/** What a run view is made of. */
export interface RunViewInput {
  readonly reader: TraceReader
  readonly tables: Tables
  readonly knobs: Knobs
  readonly scenario: string
  readonly endMs: number
  /** Called when a check reads a metric. Returns null if the run recorded none. */
  readonly measures?: () => Measures | null
  /** Of a cut trace; null where it is whole. */
  readonly rest?: Rest | null
}

/** Answers of a kind of question, each found once. A list is a copy: whoever asks may sort it. */
function remembered<T>(find: (key: string) => T[]): (key: string) => T[] {
  const known = new Map<string, T[]>()
  return (key) => {
    let found = known.get(key)
    if (found === undefined) {
      found = find(key)
      known.set(key, found)
    }
    return found.slice()
  }
}

/** What the trace answers; what nobody asks for is not even looked for. */
function questions(reader: TraceReader, rest: Rest | null) {
  let calls: Calls | undefined
  let published: Map<string, MessageView[]> | undefined
  let delivered: Map<string, MessageView[]> | undefined
  const allCalls = () => {
    calls ??= new Calls(reader)
    return calls.all
  }
  const isLoad = ({ event }: CallView) => reader.lane(reader.instance(event)).kind === 'load'
  return {
    requests: remembered((): CallView[] => {
      const kept = allCalls().filter(isLoad)
      return rest === null ? kept : withLate(kept, reader, rest)
    }),
    callsTo: remembered((service) => allCalls().filter((call) => call.service === service)),
    published: (name: string) => {
      published ??= messagesOf(reader, EventKind.accept)
      return published.get(name) ?? []
    },
    delivered: (name: string) => {
      delivered ??= messagesOf(reader, EventKind.deliver)
      return delivered.get(name) ?? []
    },
    events: remembered((kind) => {
      const code = kindNames.indexOf(kind)
      if (code < 0) throw new TypeError(`There is no kind of event '${kind}'`)
      return rowsOf(reader, code).map((row) => new EventRecord(reader, row))
    }),
  }
}

/** A metric that nobody wrote has counted nothing. */
function metricOf(measures: Measures | null, name: string): MetricView {
  if (measures === null) throw new Error('metrics are kept for checks that call run.metric(…)')
  const points = measures.series.find((one) => one.name === name)?.points ?? []
  return { count: 0, rate: 0, ...measures.totals[name], points }
}

/** What has a name that something in the run does not have. */
const missing = (message: string) => Object.assign(new TypeError(message), { isMissing: true })

/** Answers what the `state` of an instance was. */
function states(reader: TraceReader): Run['state'] {
  const laneOf = (instance: string): number => {
    // The first of several goes by its service's name if it was once the only one.
    const names = [instance, instance.replace(/#1$/, '')]
    const own = reader.lanes.filter(({ kind }) => kind === 'service')
    const found = own.find(({ name }) => names.includes(name))
    if (found !== undefined) return reader.lanes.indexOf(found)
    const known = own.map(({ name }) => name).filter((name) => name !== '')
    throw missing(`There is no instance '${instance}' (there are: ${known.join(', ')})`)
  }
  const rowsOfLane = remembered((lane) => stateRows(reader, Number(lane)))
  return (instance, atMs) => {
    const last = atMs === undefined ? reader.count : reader.rowAt(Math.round(atMs * 1000))
    return stateAt(reader, rowsOfLane(String(laneOf(instance))), last)
  }
}

/** Makes the view that checks are given. */
export function viewRun(input: RunViewInput): Run {
  const { reader, tables, knobs, scenario, endMs, measures, rest = null } = input
  const { requests, callsTo, published, delivered, events } = questions(reader, rest)
  return {
    knobs,
    scenario,
    endMs,
    calls: (service, method) => {
      if (service === undefined) return requests('')
      const found = callsTo(service)
      return method === undefined ? found : found.filter((call) => call.method === method)
    },
    requests: () => requests(''),
    published,
    deliveries: delivered,
    events,
    state: states(reader),
    metric: (name) => metricOf(measures?.() ?? null, name),
    table: <Row>(service: string, table: string) => {
      const own = tables[service]
      const rows = own?.[table]
      if (rows !== undefined) return rows as readonly Row[]
      const known = Object.keys(own ?? {}).join(', ') || 'none'
      const apart = Object.keys(tables).find(
        (name) => name !== service && serviceOf(name) === service,
      )
      throw missing(
        apart === undefined
          ? `Service '${service}' has no table '${table}' (it has: ${known})`
          : `Each instance of '${service}' has tables of its own: run.table('${apart}', '${table}')`,
      )
    },
    percentile,
    mean: (values) =>
      values.length === 0 ? 0 : values.reduce((sum, value) => sum + value, 0) / values.length,
  }
}

/** Nearest-rank percentile: the smallest value that the share `p` of values does not exceed. */
export function percentile(values: readonly number[], p: number): number {
  if (values.length === 0) return 0
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[Math.min(sorted.length - 1, Math.max(0, Math.ceil(sorted.length * p) - 1))]!
}
