/**
 * Exports service logs and fault events as an OTLP/JSON ExportLogsServiceRequest. Each record has
 * the IDs that the trace export assigns to its enclosing span.
 */

import { EventKind } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { describeEventDetail } from '../trace/text/describe-event.ts'
import { spanId } from '../trace/traceparent.ts'
import { toJson } from './json.ts'
import {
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
import { type Spans, spansOf } from './spans.ts'

/** Yields `{ resourceLogs: [ … ] }` in chunks, with one resource per lane. */
export function* otlpLogsPieces(trace: TraceReader, head: RunHead): Generator<string> {
  const run = marked(head, trace)
  const spans = spansOf(trace)
  yield '{"resourceLogs":['
  let separator = ''
  for (const [lane, rows] of byLane(findLogRows(trace), (row) => trace.instance(row))) {
    yield `${separator}\n{"resource":${toJson(resourceOf(trace.lane(lane), run))},`
    yield `"scopeLogs":[{"scope":${toJson(scope)},"logRecords":[`
    yield* listed(rows, (row) => toJson(buildLogRecord(trace, run, spans, row)))
    yield ']}]}'
    separator = ','
  }
  yield '\n]}\n'
}

function* findLogRows(trace: TraceReader): Generator<number> {
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (kind === EventKind.log || kind >= EventKind.crash) yield row
  }
}

/** Event kinds with INFO severity: service logs, recoveries, and planned lifecycle events. */
const infoKinds = new Set<number>([
  EventKind.log,
  EventKind.restart,
  EventKind.heal,
  EventKind.unpause,
  EventKind.unslow,
  EventKind.connect,
  EventKind.launch,
  EventKind.drain,
  EventKind.stop,
  EventKind.obeyed,
])
const errorKinds = new Set<number>([EventKind.crash, EventKind.uncaught, EventKind.limit])

function buildLogRecord(trace: TraceReader, run: MarkedRun, spans: Spans, row: number) {
  const kind = trace.kind(row)
  const span = spans.byRow.get(spans.handlers.of(row))
  const [severityNumber, severityText] = errorKinds.has(kind)
    ? [17, 'ERROR']
    : infoKinds.has(kind)
      ? [9, 'INFO']
      : [13, 'WARN']
  return {
    timeUnixNano: nanoseconds(trace.time(row)),
    observedTimeUnixNano: nanoseconds(trace.time(row)),
    severityNumber,
    severityText,
    body: { stringValue: describeEventDetail(trace, row, 10_000) || trace.kindName(row) },
    attributes: keyValues({
      'orrery.row': row,
      'orrery.kind': trace.kindName(row),
      'code.line.number': trace.line(row) || undefined,
    }),
    ...(span === undefined ? {} : { traceId: traceId(span, run), spanId: spanId(span.row) }),
  }
}
