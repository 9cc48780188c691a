/** The forms a run's trace is written in, for the command line and the window. */
import type { RunResult } from '../protocol/run.ts'
import type { MetricSeries } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { chromePieces } from './chrome.ts'
import { otlpLogsPieces } from './otlp-logs.ts'
import { otlpMetricsPieces } from './otlp-metrics.ts'
import { otlpTracePieces } from './otlp-trace.ts'
import { traceCsv } from './run-csv.ts'
import { jsonPieces } from './trace-json.ts'

/** Formats of a trace. `otlp` is its spans; metrics and logs are requests of their own there. */
export const traceFormats = ['otlp', 'otlp-metrics', 'otlp-logs', 'chrome', 'json', 'csv'] as const
/** One of {@link traceFormats}. */
export type TraceFormat = (typeof traceFormats)[number]

/** A run that has ended, as far as a file tells of it. */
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

/** Pieces of the text of a whole file: a long trace is never one string. */
export function tracePieces(format: TraceFormat, run: Recorded): Iterable<string> {
  return writers[format](run)
}
