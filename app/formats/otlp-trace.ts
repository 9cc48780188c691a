/** A trace as OTLP/JSON: an ExportTraceServiceRequest, as collectors and Jaeger import it. */

import { Kind } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { spanId } from '../trace/traceparent.ts'
import { toJson } from './json.ts'
import {
  type Attributes,
  byLane,
  keyValues,
  listed,
  type MarkedRun,
  marked,
  nanoseconds,
  type RunHead,
  resourceOf,
  scope,
  traceId,
} from './otlp.ts'
import { type Span, type Spans, spansOf } from './spans.ts'

/** A trace and the run it is of. */
interface Subject {
  readonly trace: TraceReader
  readonly run: MarkedRun
  readonly spans: Spans
  /** Rows that are events of a span, by the span's row. */
  readonly events: ReadonlyMap<number, readonly number[]>
}

const kindCodes: Record<Span['role'], number> = {
  internal: 1,
  server: 2,
  client: 3,
  producer: 4,
  consumer: 5,
}

/** `{ resourceSpans: [ a lane: [ its spans ] ] }`, in pieces. */
export function* otlpTracePieces(trace: TraceReader, run: RunHead): Generator<string> {
  const spans = spansOf(trace)
  const subject = { trace, run: marked(run, trace), spans, events: eventRows(trace, spans) }
  yield '{"resourceSpans":['
  let between = ''
  for (const [lane, own] of byLane(spans.all, (span) => span.lane)) {
    yield `${between}\n{"resource":${toJson(resourceOf(trace.lane(lane), run))},`
    yield `"scopeSpans":[{"scope":${toJson(scope)},"spans":[`
    yield* listed(own, (span) => toJson(spanOf(subject, span)))
    yield ']}]}'
    between = ','
  }
  yield '\n]}\n'
}

function spanOf(subject: Subject, span: Span) {
  const { trace, run } = subject
  const events = (subject.events.get(span.row) ?? []).map((row) => eventOf(trace, row))
  const links = linksOf(subject, span)
  return {
    traceId: traceId(span, run),
    spanId: spanId(span.row),
    ...(span.parent > 0 ? { parentSpanId: spanId(span.parent) } : {}),
    name: span.name.replace(/\s+/g, ' ').trim() || trace.kindName(span.row),
    kind: kindCodes[span.role],
    startTimeUnixNano: nanoseconds(span.startUs),
    endTimeUnixNano: nanoseconds(span.endUs),
    attributes: keyValues({
      'orrery.row': span.row,
      'orrery.kind': trace.kindName(span.row),
      'orrery.request': span.request,
      'code.line.number': trace.line(span.row) || undefined,
      ...conventionsOf(trace, span),
    }),
    ...(events.length > 0 ? { events } : {}),
    ...(links.length > 0 ? { links } : {}),
    status: span.failure === '' ? {} : { code: 2, message: span.failure },
  }
}

/** What OpenTelemetry calls such things everywhere. */
function conventionsOf(trace: TraceReader, { row, endRow, lane }: Span): Attributes {
  const name = trace.name(row)
  switch (trace.kind(row)) {
    case Kind.send:
      return rpc(trace.lane(trace.peer(row)).service, name)
    case Kind.arrive:
    case Kind.receive:
      return rpc(trace.lane(lane).service, name)
    case Kind.publish:
      return messaging(name, 'send')
    case Kind.deliver: {
      const { id } = (trace.payload(row) ?? {}) as { id?: unknown }
      return {
        ...messaging(name, 'process'),
        'messaging.message.id': id === undefined ? undefined : String(id),
        'orrery.attempt': trace.value(row),
      }
    }
    case Kind.query: {
      const answered = endRow !== 0 && trace.kind(endRow) === Kind.rows
      return {
        'db.system.name': 'postgresql',
        'db.query.text': name,
        'db.response.returned_rows': answered ? trace.value(endRow) : undefined,
      }
    }
    default:
      return {}
  }
}

function rpc(service: string, method: string): Attributes {
  return { 'rpc.system': 'orrery', 'rpc.service': service, 'rpc.method': method }
}

function messaging(destination: string, operation: string): Attributes {
  return {
    'messaging.system': 'orrery',
    'messaging.destination.name': destination,
    'messaging.operation.type': operation,
  }
}

/** A consumer is tied to its producer; work done in passing to the request it is for. */
function linksOf({ run, spans }: Subject, { role, parent, link }: Span) {
  const rows = [role === 'consumer' ? parent : 0, link]
  return rows.flatMap((row) => {
    const other = spans.byRow.get(row)
    return other === undefined ? [] : [{ traceId: traceId(other, run), spanId: spanId(row) }]
  })
}

const ofCode = new Set<number>([Kind.log, Kind.state, Kind.start, Kind.uncaught])
const ofMessages = new Set<number>([Kind.drop, Kind.duplicate, Kind.delay])
const failures = new Set<number>([Kind.fail, Kind.nack, Kind.reject, Kind.refuse])

function eventRows(trace: TraceReader, { all, byRow, handlers }: Spans): Map<number, number[]> {
  const events = new Map<number, number[]>()
  const add = (owner: number, row: number) => {
    if (!byRow.has(owner)) return
    const known = events.get(owner)
    if (known === undefined) events.set(owner, [row])
    else known.push(row)
  }
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (ofCode.has(kind)) add(handlers.of(row), row)
    else if (ofMessages.has(kind)) {
      const parent = trace.parent(row)
      add(byRow.has(parent) ? parent : handlers.of(parent), row)
    }
  }
  for (const { row, endRow } of all) {
    if (endRow !== 0 && failures.has(trace.kind(endRow))) add(row, endRow)
  }
  return events
}

function eventOf(trace: TraceReader, row: number) {
  const kind = trace.kind(row)
  const isFailure = failures.has(kind) || kind === Kind.uncaught
  return {
    timeUnixNano: nanoseconds(trace.time(row)),
    // OpenTelemetry's word, which viewers look for.
    name: isFailure ? 'exception' : trace.kindName(row),
    attributes: keyValues({
      'orrery.row': row,
      ...(isFailure ? exception(trace, row) : { 'orrery.text': textOf(trace, row) }),
    }),
  }
}

function exception(trace: TraceReader, row: number): Attributes {
  const { name, code, message } = (trace.payload(row) ?? {}) as Record<string, unknown>
  return {
    'exception.type': String(name ?? code ?? 'Error'),
    'exception.message': message === undefined ? undefined : String(message),
  }
}

function textOf(trace: TraceReader, row: number): string | undefined {
  const payload = trace.payload(row)
  const text = typeof payload === 'string' ? payload : payload === undefined ? '' : toJson(payload)
  const told = trace.kind(row) === Kind.state ? `${trace.name(row)} = ${text}` : text
  return told === '' ? undefined : told
}
