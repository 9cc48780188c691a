/** The trace export formats that the CLI and the app offer. */
import type { RunResult } from '../protocol/run.ts'
import type { MetricSeries } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { chromePieces } from './chrome.ts'
import { otlpLogsPieces } from './otlp-logs.ts'
import { otlpMetricsPieces } from './otlp-metrics.ts'
import { otlpTracePieces } from './otlp-trace.ts'
import { traceCsv } from './run-csv.ts'
import { jsonPieces } from './trace-json.ts'

/** `otlp` contains only spans, because OTLP uses separate requests for metrics and logs. */
export const traceFormats = ['otlp', 'otlp-metrics', 'otlp-logs', 'chrome', 'json', 'csv'] as const
export type TraceFormat = (typeof traceFormats)[number]

/** The data of a finished run that can be exported. */
export interface Recorded {
  readonly trace: TraceReader
  readonly result: RunResult
  readonly series: readonly MetricSeries[]
}

const writers: Readonly<Record<TraceFormat, (run: Recorded) => Iterable<string>>> = {
  otlp: ({ trace, result }) => otlpTracePieces(trace, result),
  'otlp-metrics': ({ trace, result, series }) => otlpMetricsPieces(series, trace.lanes, result),
  'otlp-logs': ({ trace, result }) => otlpLogsPieces(trace, result),
  chrome: ({ trace, result }) => chromePieces(trace, result),
  json: ({ trace, result }) => jsonPieces(trace, result),
  csv: ({ trace }) => traceCsv(trace),
}

/** Returns the file contents in chunks, so that a long trace is never held in one string. */
export function tracePieces(format: TraceFormat, run: Recorded): Iterable<string> {
  return writers[format](run)
}
