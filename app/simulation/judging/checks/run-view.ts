/**
 * Builds the view of a finished run that checks receive: its calls, messages, events, and tables.
 */

import type { MetricTotal } from '../../../model/protocol/run-types.ts'
import type {
  CallView,
  EventView,
  Knobs,
  MessageView,
  MetricView,
  Run,
} from '../../../model/sdk/orrery.d.ts'
import { getServiceOfInstance } from '../../../model/trace/fault-target-names.ts'
import { EventKind, eventKindNames, type MetricSeries } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import { type FinalQuery, finalQueryKey } from '../../engine/database-interface.ts'
import type { ReadWatcher } from '../paths/read-watcher.ts'
import { CallViewIndex } from './call-views.ts'
import { type DataBeyondTruncatedTrace, mergeUntracedRequests } from './merge-untraced-requests.ts'
import { findRowsOfKind, groupMessageViewsByName } from './message-views.ts'
import { createMissingError } from './original-names.ts'
import { listOutages, selectOutages } from './outages.ts'
import { findStateChangeRows, reconstructInstanceState } from './state-view.ts'

interface Tables {
  readonly [service: string]: Readonly<Record<string, readonly unknown[]>> | undefined
  readonly [finalQueryKey]?: FinalQuery
}

/**
 * This is a class because V8 retains an object literal with its own getter, and the whole run that
 * it references, until a major garbage collection. That once took a third of a sweep's time.
 */
class EventRecord implements EventView {
  readonly #reader: TraceReader
  readonly #watcher: ReadWatcher | undefined
  readonly event: number
  readonly atMs: number
  readonly kind: string
  readonly instance: string
  readonly peer: string
  readonly name: string
  readonly value: number
  readonly request: number

  constructor(reader: TraceReader, row: number, watcher: ReadWatcher | undefined) {
    this.#reader = reader
    this.#watcher = watcher
    this.event = row
    this.atMs = reader.time(row) / 1000
    this.kind = reader.kindName(row)
    this.instance = reader.lane(reader.instance(row)).name
    this.peer = reader.lane(reader.peer(row)).name
    this.name = reader.name(row)
    this.value = reader.value(row)
    this.request = reader.request(row)
    watcher?.watchName(this)
  }
  get payload(): unknown {
    const payload = this.#reader.payload(this.event)
    if (this.#watcher === undefined || payload === undefined || payload === null) return payload
    // The name of a change of `state` can contain an ID.
    const name = this.#reader.name(this.event)
    const source = this.kind === 'state' ? name.replace(/\d+/g, '') : name
    return this.#watcher.getRoot('event', this.kind, source).read('payload', payload)
  }
  /** `JSON.stringify` would otherwise omit the getter. */
  toJSON(): object {
    return { ...this, payload: this.payload }
  }
}

/** The metrics of a run, by name. */
export interface RunMetricData {
  readonly totals: Readonly<Record<string, MetricTotal>>
  readonly series: readonly MetricSeries[]
}

export interface RunViewInput {
  readonly reader: TraceReader
  readonly tables: Tables
  readonly knobs: Knobs
  readonly scenario: string
  readonly endMs: number
  /** Called when a check reads a metric. Returns null if the run recorded none. */
  readonly measures?: () => RunMetricData | null
  /** What happened after a truncated trace ended, or null if the trace is complete. */
  readonly remainder?: DataBeyondTruncatedTrace | null
  readonly watcher?: ReadWatcher | undefined
}

/** Memoizes a lookup. Each call returns a copy, so the caller may sort it. */
function memoize<T>(find: (key: string) => T[]): (key: string) => T[] {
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

/** Creates lazy queries over the trace. Nothing is computed until a check requests it. */
function createQueries({ reader, remainder = null, endMs, watcher }: RunViewInput) {
  let calls: CallViewIndex | undefined
  let published: Map<string, MessageView[]> | undefined
  let delivered: Map<string, MessageView[]> | undefined
  const allCalls = () => {
    calls ??= new CallViewIndex(reader, endMs, watcher)
    return calls.all
  }
  const isLoad = ({ event }: CallView) => reader.lane(reader.instance(event)).kind === 'load'
  return {
    requests: memoize((): CallView[] => {
      const recorded = allCalls().filter(isLoad)
      return remainder === null
        ? recorded
        : mergeUntracedRequests(recorded, reader, remainder, endMs)
    }),
    callsTo: memoize((service) => allCalls().filter((call) => call.service === service)),
    published: (name: string) => {
      published ??= groupMessageViewsByName(reader, EventKind.accept, watcher)
      return published.get(name) ?? []
    },
    delivered: (name: string) => {
      delivered ??= groupMessageViewsByName(reader, EventKind.deliver, watcher)
      return delivered.get(name) ?? []
    },
    events: memoize((kind) => {
      const code = eventKindNames.indexOf(kind)
      if (code < 0) throw new TypeError(`Unknown event kind '${kind}'.`)
      return findRowsOfKind(reader, code).map((row) => new EventRecord(reader, row, watcher))
    }),
  }
}

/** Returns a metric. A metric that was never recorded has a count of zero. */
function getMetric(measures: RunMetricData | null, name: string): MetricView {
  if (measures === null)
    throw new Error('Metrics are recorded only for checks that call run.metric(…)')
  const points = measures.series.find((series) => series.name === name)?.points ?? []
  return { count: 0, rate: 0, ...measures.totals[name], points }
}

/** Creates the function that returns an instance's `state` at a given time. */
function createStateReader(reader: TraceReader): Run['state'] {
  const findLane = (instance: string): number => {
    // The first instance uses its service's name if it was once the only instance.
    const names = [instance, instance.replace(/#1$/, '')]
    const own = reader.lanes.filter(({ kind }) => kind === 'service')
    const found = own.find(({ name }) => names.includes(name))
    if (found !== undefined) return reader.lanes.indexOf(found)
    const known = own.map(({ name }) => name).filter((name) => name !== '')
    throw createMissingError(
      `There is no instance '${instance}'. Available instances: ${known.join(', ')}.`,
    )
  }
  const rowsOfLane = memoize((lane) => findStateChangeRows(reader, Number(lane)))
  return (instance, atMs) => {
    const last = atMs === undefined ? reader.count : reader.rowAt(Math.round(atMs * 1000))
    return reconstructInstanceState(reader, rowsOfLane(String(findLane(instance))), last)
  }
}

/** Starting and stopping an instance are ordinary operations, so they are not listed. */
const faultEventKinds = [
  'crash',
  'pause',
  'slow',
  'partition',
  'drop',
  'duplicate',
  'delay',
  'skew',
]

/** Creates the view that checks receive. */
export function createRunView(input: RunViewInput): Run {
  const { reader, tables, knobs, scenario, endMs, measures } = input
  const { requests, callsTo, published, delivered, events } = createQueries(input)
  const outages = memoize(() => listOutages(events, endMs))
  let hasFaults: boolean | undefined
  return {
    knobs,
    scenario,
    endMs,
    calls: (service, method) => {
      if (service === undefined) return requests('')
      const found = callsTo(service)
      // Reading `call.method` here would count as a read by the check.
      return method === undefined
        ? found
        : found.filter(({ event }) => reader.name(event) === method)
    },
    requests: (method) =>
      method === undefined ? requests('') : requests('').filter((call) => call.method === method),
    outages: (target) =>
      target === undefined ? outages('') : selectOutages(outages(''), target, reader.lanes),
    hasFaults: () => {
      hasFaults ??= faultEventKinds.some((kind) => events(kind).length > 0)
      return hasFaults
    },
    published,
    deliveries: delivered,
    events,
    state: createStateReader(reader),
    metric: (name) => getMetric(measures?.() ?? null, name),
    table: <Row>(service: string, table: string) => {
      const own = tables[service]
      const rows = own?.[table]
      if (rows !== undefined) return rows as readonly Row[]
      const known = Object.keys(own ?? {}).join(', ') || 'none'
      const instanceName = Object.keys(tables).find(
        (name) => name !== service && getServiceOfInstance(name) === service,
      )
      throw createMissingError(
        instanceName === undefined
          ? `Service '${service}' has no table '${table}'. Available tables: ${known}.`
          : `Each instance of '${service}' has its own tables. Use run.table('${instanceName}', '${table}')`,
      )
    },
    query: <Row>(service: string, sql: string) => {
      const outcome = tables[finalQueryKey]?.(service, sql)
      if (outcome === undefined)
        throw createMissingError(`Service '${service}' has no database in the simulation.`)
      if (outcome.error !== null)
        throw createMissingError(`the query \`${sql}\` failed: ${outcome.error.message}`)
      return outcome.rows as readonly Row[]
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
