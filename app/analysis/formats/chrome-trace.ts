/**
 * Exports the Trace Event Format of chrome://tracing and Perfetto. Each service is a process, and
 * each instance is a thread, with extra threads for concurrent work. Spans become complete events,
 * messages become flow events, and queue depths become counters. Times are in µs.
 */

import { EventKind, type TraceLane } from '../../model/trace/format.ts'
import { InFlightMessageIndex } from '../../model/trace/indexes/in-flight-messages.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { describeEventDetail } from '../../model/trace/text/describe-event.ts'
import { assignSpansToTracks, type SpanTrackLayout } from './assign-span-tracks.ts'
import { buildExportSpans, type ExportSpanIndex } from './export-spans.ts'
import { stringifyLosslessJson } from './lossless-json.ts'
import { type ExportedRunInfo, writeJsonArrayItems } from './otlp.ts'

/** A trace event. Its phase (`ph`) determines its other fields. */
type TraceEvent = Readonly<Record<string, unknown>>

interface ExportContext {
  readonly trace: TraceReader
  readonly spans: ExportSpanIndex
  readonly tracks: SpanTrackLayout
  /** Maps each lane to the process ID of its service. */
  readonly processes: ReadonlyMap<number, number>
}

/** Yields `{ displayTimeUnit, otherData, traceEvents: [ … ] }` in chunks. */
export function* writeChromeTrace(trace: TraceReader, run: ExportedRunInfo): Generator<string> {
  const spans = buildExportSpans(trace)
  const context = {
    trace,
    spans,
    tracks: assignSpansToTracks(spans.all),
    processes: assignProcessIds(trace.lanes),
  }
  const { lab, variant, scenario, seed, host, fingerprint } = run
  const otherData = { lab, variant, scenario, seed: String(seed), host, fingerprint }
  yield `{"displayTimeUnit":"ms","otherData":${stringifyLosslessJson(otherData)},"traceEvents":[`
  yield* writeJsonArrayItems(
    generateEvents(context),
    (event) => `\n${stringifyLosslessJson(event)}`,
  )
  yield '\n]}\n'
}

function* generateEvents(context: ExportContext): Generator<TraceEvent> {
  yield* generateMetadata(context)
  yield* generateSlices(context)
  yield* generateFlows(context)
  yield* generateInstants(context)
  yield* generateCounters(context)
}

/** A load and a service with the same name get separate processes. Lane 0 holds network events. */
function assignProcessIds(lanes: readonly TraceLane[]): Map<number, number> {
  const numbers = new Map<string, number>()
  const processes = new Map<number, number>()
  for (const [lane, { kind, service }] of lanes.entries()) {
    const key = lane === 0 ? '' : `${kind} ${service}`
    if (!numbers.has(key)) numbers.set(key, numbers.size + 1)
    processes.set(lane, numbers.get(key)!)
  }
  return processes
}

/**
 * Thread IDs are unique in the file. Each lane gets one first, followed by the additional tracks.
 */
function getThreadId({ trace, tracks }: ExportContext, track: number): number {
  const { lane, indexInLane: place } = tracks.all[track]!
  return place === 0 ? lane + 1 : trace.lanes.length + 1 + track
}

function getSpanThread(context: ExportContext, row: number): { pid: number; tid: number } {
  const span = context.spans.byRow.get(row)!
  const tid = getThreadId(context, context.tracks.bySpan.get(row)!)
  return { pid: context.processes.get(span.lane)!, tid }
}

function* generateMetadata(context: ExportContext): Generator<TraceEvent> {
  const { trace, tracks, processes } = context
  const namedProcesses = new Set<number>()
  for (const [lane, { name, service }] of trace.lanes.entries()) {
    const pid = processes.get(lane)!
    if (!namedProcesses.has(pid)) {
      namedProcesses.add(pid)
      yield createMetadataEvent('process_name', pid, 0, service || 'network')
    }
    yield createMetadataEvent('thread_name', pid, lane + 1, name || 'network')
  }
  for (const [track, { lane, indexInLane: place }] of tracks.all.entries()) {
    if (place === 0) continue
    const name = `${trace.lane(lane).name} · ${place + 1}`
    yield createMetadataEvent(
      'thread_name',
      processes.get(lane)!,
      getThreadId(context, track),
      name,
    )
  }
}

function createMetadataEvent(what: string, pid: number, tid: number, name: string): TraceEvent {
  return { ph: 'M', name: what, pid, tid, ts: 0, args: { name } }
}

function* generateSlices(context: ExportContext): Generator<TraceEvent> {
  const { trace, spans } = context
  for (const { row, name, role, startUs, endUs, request, failure } of spans.all) {
    yield {
      ph: 'X',
      cat: role,
      name,
      ...getSpanThread(context, row),
      ts: startUs,
      dur: endUs - startUs,
      args: {
        row,
        request,
        line: trace.line(row),
        module: trace.module(row),
        ...(failure === '' ? {} : { failure }),
      },
    }
  }
}

/** Yields a flow arrow from the sender to each arrival. The flow ID is the row of the arrival. */
function* generateFlows(context: ExportContext): Generator<TraceEvent> {
  const { trace, spans } = context
  const withImmediateChild = new Set(
    spans.all
      .filter(({ parent, startUs }) => spans.byRow.get(parent)?.startUs === startUs)
      .map(({ parent }) => parent),
  )
  for (const { row, parent, role, startUs } of spans.all) {
    const from = spans.byRow.get(parent)
    if (from === undefined || (role !== 'server' && role !== 'consumer')) continue
    const flow = { cat: 'message', name: trace.name(row) || 'message', id: String(row) }
    yield { ph: 's', ...flow, ...getSpanThread(context, parent), ts: from.startUs }
    // With `bp`, a viewer binds the arrow to the innermost slice, which would be the child.
    // Without it, the arrow binds to the next slice that starts, which is the handler.
    const bindsToNext = withImmediateChild.has(row) && from.startUs < startUs
    const end = bindsToNext ? { ts: startUs - 0.5 } : { bp: 'e', ts: startUs }
    yield { ph: 'f', ...flow, ...getSpanThread(context, row), ...end }
  }
}

/** Yields instant events for logs, state changes, and faults. */
function* generateInstants(context: ExportContext): Generator<TraceEvent> {
  const { trace, spans, processes } = context
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    const isMark = kind === EventKind.log || kind === EventKind.state || kind === EventKind.block
    if (!isMark && kind < EventKind.crash) continue
    const lane = trace.instance(row)
    const handler = spans.byRow.get(spans.handlers.getArrivalRow(row))
    const inHandler = handler?.lane === lane && handler.endUs >= trace.time(row)
    const place = inHandler
      ? getSpanThread(context, handler.row)
      : { pid: processes.get(lane)!, tid: lane + 1 }
    const args = { row, what: describeEventDetail(trace, row) }
    const name = trace.kindName(row)
    yield { ph: 'i', s: 't', cat: 'mark', name, ...place, ts: trace.time(row), args }
  }
}

/**
 * Yields a counter event whenever the queued or active work of an instance or the broker changes.
 */
function* generateCounters({ trace, spans, processes }: ExportContext): Generator<TraceEvent> {
  const queues = new InFlightMessageIndex(trace, spans.handlers)
  queues.extend(trace.count)
  const last = new Map<string, string>()
  const broker = trace.lanes.findIndex(({ kind }) => kind === 'broker')
  for (let row = 1; row <= trace.count; row++) {
    for (const lane of new Set([trace.instance(row), trace.peer(row)])) {
      if (trace.lane(lane).kind !== 'service' || lane === 0) continue
      const { waiting, activeHandlers } = queues.loadAt(lane, row)
      const name = `${trace.lane(lane).name} requests`
      if (!updateIfChanged(last, name, `${waiting} ${activeHandlers}`)) continue
      const place = { pid: processes.get(lane)!, tid: 0 }
      yield {
        ph: 'C',
        name,
        ...place,
        ts: trace.time(row),
        args: { waiting, working: activeHandlers },
      }
    }
    if (broker < 0 || !backlogKinds.has(trace.kind(row))) continue
    const now = new Map(queues.backlogsAt(row).map(({ name, count }) => [name, count]))
    for (const queue of new Set([...now.keys(), ...last.keys()])) {
      if (queue.endsWith(' requests')) continue
      const waiting = now.get(queue) ?? 0
      if (!updateIfChanged(last, queue, `${waiting} 0`)) continue
      const place = { pid: processes.get(broker)!, tid: 0 }
      yield {
        ph: 'C',
        name: queue || 'unnamed queue',
        ...place,
        ts: trace.time(row),
        args: { waiting },
      }
    }
  }
}

/** The initial value of a counter, for which no event is written. */
const initialCounter = '0 0'

const backlogKinds = new Set<number>([
  EventKind.accept,
  EventKind.deliver,
  EventKind.requeue,
  EventKind.deadLetter,
])

function updateIfChanged(last: Map<string, string>, key: string, value: string): boolean {
  if ((last.get(key) ?? initialCounter) === value) return false
  last.set(key, value)
  return true
}
