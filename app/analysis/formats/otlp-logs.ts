/**
 * Exports service logs and fault events as an OTLP/JSON ExportLogsServiceRequest. Each record has
 * the IDs that the trace export assigns to its enclosing span.
 */

import { groupBy } from '../../model/trace/collections.ts'
import { EventKind } from '../../model/trace/format.ts'
import { getLogLevel, type LogLevelName } from '../../model/trace/log-levels.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { describeEventDetail } from '../../model/trace/text/describe-event.ts'
import { formatSpanId } from '../../model/trace/traceparent.ts'
import { buildExportSpans, type ExportSpanIndex } from './export-spans.ts'
import { stringifyLosslessJson } from './lossless-json.ts'
import {
  buildOtlpResource,
  type ExportedRunInfo,
  formatOtlpTraceId,
  otlpInstrumentationScope,
  type RunWithTraceIdPrefix,
  toOtlpKeyValues,
  toUnixNanoseconds,
  withTraceIdPrefix,
  writeJsonArrayItems,
} from './otlp.ts'

/** Yields `{ resourceLogs: [ … ] }` in chunks, with one resource per lane. */
export function* writeOtlpLogs(trace: TraceReader, head: ExportedRunInfo): Generator<string> {
  const run = withTraceIdPrefix(head, trace)
  const spans = buildExportSpans(trace)
  yield '{"resourceLogs":['
  let separator = ''
  for (const [lane, rows] of groupBy(findLogRows(trace), (row) => trace.instance(row))) {
    yield `${separator}{"resource":${stringifyLosslessJson(buildOtlpResource(trace.lane(lane), run))},`
    yield `"scopeLogs":[{"scope":${stringifyLosslessJson(otlpInstrumentationScope)},"logRecords":[`
    yield* writeJsonArrayItems(rows, (row) =>
      stringifyLosslessJson(buildLogRecord(trace, run, spans, row)),
    )
    yield ']}]}'
    separator = ','
  }
  yield ']}\n'
}

function* findLogRows(trace: TraceReader): Generator<number> {
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (kind === EventKind.log || kind >= EventKind.crash) yield row
  }
}

/** Event kinds with INFO severity: recoveries and planned lifecycle events. */
const infoKinds = new Set<number>([
  EventKind.restart,
  EventKind.heal,
  EventKind.unpause,
  EventKind.unslow,
  EventKind.connect,
  EventKind.declare,
  EventKind.assign,
  EventKind.launch,
  EventKind.drain,
  EventKind.stop,
  EventKind.obeyed,
])
const errorKinds = new Set<number>([EventKind.crash, EventKind.uncaught, EventKind.limit])

const severities: Readonly<Record<LogLevelName, readonly [number, string]>> = {
  debug: [5, 'DEBUG'],
  info: [9, 'INFO'],
  warning: [13, 'WARN'],
  error: [17, 'ERROR'],
}

function getExportedLevel(trace: TraceReader, row: number): LogLevelName {
  const kind = trace.kind(row)
  if (kind === EventKind.log) return getLogLevel(trace, row)
  if (errorKinds.has(kind)) return 'error'
  return infoKinds.has(kind) ? 'info' : 'warning'
}

function buildLogRecord(
  trace: TraceReader,
  run: RunWithTraceIdPrefix,
  spans: ExportSpanIndex,
  row: number,
) {
  const span = spans.byRow.get(spans.handlers.getArrivalRow(row))
  const [severityNumber, severityText] = severities[getExportedLevel(trace, row)]
  return {
    timeUnixNano: toUnixNanoseconds(trace.time(row), run),
    observedTimeUnixNano: toUnixNanoseconds(trace.time(row), run),
    severityNumber,
    severityText,
    body: { stringValue: describeEventDetail(trace, row, 10_000) || trace.kindName(row) },
    attributes: toOtlpKeyValues({
      'orrery.row': row,
      'orrery.kind': trace.kindName(row),
      'code.file.path': trace.module(row),
      'code.line.number': trace.line(row) || undefined,
    }),
    ...(span === undefined
      ? {}
      : { traceId: formatOtlpTraceId(span, run), spanId: formatSpanId(span.row) }),
  }
}
