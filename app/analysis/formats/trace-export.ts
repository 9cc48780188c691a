/** The trace export formats that the CLI and the app offer. */
import type { RunResult } from '../../model/protocol/run-types.ts'
import type { MetricSeries } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { writeChromeTrace } from './chrome-trace.ts'
import { writeOtlpLogs } from './otlp-logs.ts'
import { writeOtlpMetrics } from './otlp-metrics.ts'
import { writeOtlpTrace } from './otlp-trace.ts'
import { writeTraceCsv } from './run-csv.ts'
import { writeTraceJson } from './trace-json.ts'

/** `otlp` contains only spans, because OTLP uses separate requests for metrics and logs. */
export const traceExportFormats = [
  'otlp',
  'otlp-metrics',
  'otlp-logs',
  'chrome',
  'json',
  'csv',
] as const
export type TraceExportFormat = (typeof traceExportFormats)[number]

/** The data of a finished run that can be exported. */
export interface ExportableRun {
  readonly trace: TraceReader
  readonly result: RunResult
  readonly series: readonly MetricSeries[]
  /** The date at which a live run began. */
  readonly epochMs?: number | undefined
}

const writers: Readonly<Record<TraceExportFormat, (run: ExportableRun) => Iterable<string>>> = {
  otlp: ({ trace, result, epochMs }) => writeOtlpTrace(trace, { ...result, epochMs }),
  'otlp-metrics': ({ trace, result, series, epochMs }) =>
    writeOtlpMetrics(series, trace.lanes, { ...result, epochMs }),
  'otlp-logs': ({ trace, result, epochMs }) => writeOtlpLogs(trace, { ...result, epochMs }),
  chrome: ({ trace, result }) => writeChromeTrace(trace, result),
  json: ({ trace, result }) => writeTraceJson(trace, result),
  csv: ({ trace }) => writeTraceCsv(trace),
}

/** Returns the file contents in chunks, so that a long trace is never held in one string. */
export function writeTraceExport(format: TraceExportFormat, run: ExportableRun): Iterable<string> {
  return writers[format](run)
}
