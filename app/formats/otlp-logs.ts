/**
 * What services logged, and what befell them, as OTLP/JSON: an ExportLogsServiceRequest. A record
 * carries the ids of the span it was written in, as the trace's own file has them.
 */

import { Kind } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { whatHappened } from '../trace/text/describe-event.ts'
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

/** `{ resourceLogs: [ a lane: [ its records ] ] }`, in pieces. */
export function* otlpLogsPieces(trace: TraceReader, head: RunHead): Generator<string> {
  const run = marked(head, trace)
  const spans = spansOf(trace)
  yield '{"resourceLogs":['
  let between = ''
  for (const [lane, rows] of byLane(told(trace), (row) => trace.instance(row))) {
    yield `${between}\n{"resource":${toJson(resourceOf(trace.lane(lane), run))},`
    yield `"scopeLogs":[{"scope":${toJson(scope)},"logRecords":[`
    yield* listed(rows, (row) => toJson(recordOf(trace, run, spans, row)))
    yield ']}]}'
    between = ','
  }
  yield '\n]}\n'
}

function* told(trace: TraceReader): Generator<number> {
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (kind === Kind.log || kind >= Kind.crash) yield row
  }
}

/** What is no error: a lab's own lines, and what mends. */
const quiet = new Set<number>([
  Kind.log,
  Kind.restart,
  Kind.heal,
  Kind.unpause,
  Kind.unslow,
  Kind.connect,
  Kind.launch,
  Kind.drain,
  Kind.stop,
  Kind.obeyed,
])
const errors = new Set<number>([Kind.crash, Kind.uncaught, Kind.limit])

function recordOf(trace: TraceReader, run: MarkedRun, spans: Spans, row: number) {
  const kind = trace.kind(row)
  const span = spans.byRow.get(spans.handlers.of(row))
  const [severityNumber, severityText] = errors.has(kind)
    ? [17, 'ERROR']
    : quiet.has(kind)
      ? [9, 'INFO']
      : [13, 'WARN']
  return {
    timeUnixNano: nanoseconds(trace.time(row)),
    observedTimeUnixNano: nanoseconds(trace.time(row)),
    severityNumber,
    severityText,
    body: { stringValue: whatHappened(trace, row, 10_000) || trace.kindName(row) },
    attributes: keyValues({
      'orrery.row': row,
      'orrery.kind': trace.kindName(row),
      'code.line.number': trace.line(row) || undefined,
    }),
    ...(span === undefined ? {} : { traceId: traceId(span, run), spanId: spanId(span.row) }),
  }
}
