/**
 * The Trace Event Format of chrome://tracing and Perfetto. A process for each service, a thread for
 * each instance (and more where an instance does several things at once), a complete slice for each
 * span, an arrow for each message, counters for what waits. Times are µs, as they are.
 */

import { Kind, type Lane } from '../trace/format.ts'
import { Queues } from '../trace/indexes/in-flight.ts'
import type { TraceReader } from '../trace/reader.ts'
import { whatHappened } from '../trace/text/describe-event.ts'
import { toJson } from './json.ts'
import { listed, type RunHead } from './otlp.ts'
import { type Spans, spansOf } from './spans.ts'
import { type Tracks, tracksOf } from './tracks.ts'

/** An event as the format has it; which fields it has is the phase's (`ph`) matter. */
type TraceEvent = Readonly<Record<string, unknown>>

interface Subject {
  readonly trace: TraceReader
  readonly spans: Spans
  readonly tracks: Tracks
  /** Lane → number of its service's process. */
  readonly processes: ReadonlyMap<number, number>
}

/** `{ displayTimeUnit, otherData, traceEvents: [ … ] }`, in pieces. */
export function* chromePieces(trace: TraceReader, run: RunHead): Generator<string> {
  const spans = spansOf(trace)
  const subject = {
    trace,
    spans,
    tracks: tracksOf(spans.all),
    processes: processesOf(trace.lanes),
  }
  const { lab, variant, scenario, seed, host, fingerprint } = run
  const other = { lab, variant, scenario, seed: String(seed), host, fingerprint }
  yield `{"displayTimeUnit":"ms","otherData":${toJson(other)},"traceEvents":[`
  yield* listed(eventsOf(subject), toJson)
  yield '\n]}\n'
}

function* eventsOf(subject: Subject): Generator<TraceEvent> {
  yield* names(subject)
  yield* slices(subject)
  yield* arrows(subject)
  yield* marks(subject)
  yield* counters(subject)
}

/** A load and a service of one name are two; lane 0 is nobody: what befalls the network. */
function processesOf(lanes: readonly Lane[]): Map<number, number> {
  const numbers = new Map<string, number>()
  const processes = new Map<number, number>()
  for (const [lane, { kind, service }] of lanes.entries()) {
    const key = lane === 0 ? '' : `${kind} ${service}`
    if (!numbers.has(key)) numbers.set(key, numbers.size + 1)
    processes.set(lane, numbers.get(key)!)
  }
  return processes
}

/** Threads are numbered over the whole file: first one for each lane, then the further tracks. */
function threadOf({ trace, tracks }: Subject, track: number): number {
  const { lane, place } = tracks.all[track]!
  return place === 0 ? lane + 1 : trace.lanes.length + 1 + track
}

function placeOf(subject: Subject, row: number): { pid: number; tid: number } {
  const span = subject.spans.byRow.get(row)!
  const tid = threadOf(subject, subject.tracks.bySpan.get(row)!)
  return { pid: subject.processes.get(span.lane)!, tid }
}

function* names(subject: Subject): Generator<TraceEvent> {
  const { trace, tracks, processes } = subject
  const told = new Set<number>()
  for (const [lane, { name, service }] of trace.lanes.entries()) {
    const pid = processes.get(lane)!
    if (!told.has(pid)) {
      told.add(pid)
      yield named('process_name', pid, 0, service || 'network')
    }
    yield named('thread_name', pid, lane + 1, name || 'network')
  }
  for (const [track, { lane, place }] of tracks.all.entries()) {
    if (place === 0) continue
    const name = `${trace.lane(lane).name} · ${place + 1}`
    yield named('thread_name', processes.get(lane)!, threadOf(subject, track), name)
  }
}

function named(what: string, pid: number, tid: number, name: string): TraceEvent {
  return { ph: 'M', name: what, pid, tid, ts: 0, args: { name } }
}

function* slices(subject: Subject): Generator<TraceEvent> {
  const { trace, spans } = subject
  for (const { row, name, role, startUs, endUs, request, failure } of spans.all) {
    yield {
      ph: 'X',
      cat: role,
      name,
      ...placeOf(subject, row),
      ts: startUs,
      dur: endUs - startUs,
      args: { row, request, line: trace.line(row), ...(failure === '' ? {} : { failure }) },
    }
  }
}

/** An arrow for each arrival, from where its message left. Its id is the arrival's row. */
function* arrows(subject: Subject): Generator<TraceEvent> {
  const { trace, spans } = subject
  for (const { row, parent, role, startUs } of spans.all) {
    const from = spans.byRow.get(parent)
    if (from === undefined || (role !== 'server' && role !== 'consumer')) continue
    const one = { cat: 'message', name: trace.name(row) || 'message', id: String(row) }
    yield { ph: 's', ...one, ...placeOf(subject, parent), ts: from.startUs }
    yield { ph: 'f', bp: 'e', ...one, ...placeOf(subject, row), ts: startUs }
  }
}

/** Rows that are an instant, not a span, and worth a mark. */
function* marks(subject: Subject): Generator<TraceEvent> {
  const { trace, spans, processes } = subject
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (kind !== Kind.log && kind !== Kind.state && kind < Kind.crash) continue
    const lane = trace.instance(row)
    const handler = spans.byRow.get(spans.handlers.of(row))
    const own = handler?.lane === lane && handler.endUs >= trace.time(row)
    const place = own ? placeOf(subject, handler.row) : { pid: processes.get(lane)!, tid: lane + 1 }
    const args = { row, what: whatHappened(trace, row) }
    const name = trace.kindName(row)
    yield { ph: 'i', s: 't', cat: 'mark', name, ...place, ts: trace.time(row), args }
  }
}

/** What waits and is in work at each instance, and at the broker, whenever that changes. */
function* counters({ trace, spans, processes }: Subject): Generator<TraceEvent> {
  const queues = new Queues(trace, spans.handlers)
  queues.extend(trace.count)
  const last = new Map<string, string>()
  const broker = trace.lanes.findIndex(({ kind }) => kind === 'broker')
  for (let row = 1; row <= trace.count; row++) {
    for (const lane of new Set([trace.instance(row), trace.peer(row)])) {
      if (trace.lane(lane).kind !== 'service' || lane === 0) continue
      const { waiting, working } = queues.loadAt(lane, row)
      const name = `${trace.lane(lane).name} requests`
      if (!changed(last, name, `${waiting} ${working}`)) continue
      const place = { pid: processes.get(lane)!, tid: 0 }
      yield { ph: 'C', name, ...place, ts: trace.time(row), args: { waiting, working } }
    }
    if (broker < 0 || !movesBacklog.has(trace.kind(row))) continue
    const now = new Map(queues.backlogsAt(row).map(({ name, count }) => [name, count]))
    for (const queue of new Set([...now.keys(), ...last.keys()])) {
      if (queue.endsWith(' requests')) continue
      const waiting = now.get(queue) ?? 0
      if (!changed(last, queue, `${waiting} 0`)) continue
      const place = { pid: processes.get(broker)!, tid: 0 }
      yield {
        ph: 'C',
        name: queue || 'a queue without a name',
        ...place,
        ts: trace.time(row),
        args: { waiting },
      }
    }
  }
}

/** Where a counter begins: what is not there yet needs no word. */
const nothing = '0 0'

const movesBacklog = new Set<number>([Kind.accept, Kind.deliver, Kind.requeue, Kind.deadLetter])

function changed(last: Map<string, string>, key: string, value: string): boolean {
  if ((last.get(key) ?? nothing) === value) return false
  last.set(key, value)
  return true
}
