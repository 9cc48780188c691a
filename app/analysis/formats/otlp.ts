/**
 * Shared code for the three OTLP/JSON exports. OTLP/JSON is the proto3 JSON mapping with two
 * differences: IDs are lowercase hexadecimal rather than base64, and enums are numbers. 64-bit
 * integers are decimal strings, and field names are lowerCamelCase.
 */

import { fixedEpochMs } from '../../model/protocol/run-epoch.ts'
import type { RunResult } from '../../model/protocol/run-types.ts'
import type { TraceLane } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { formatSpanId } from '../../model/trace/traceparent.ts'
import type { ExportSpan } from './export-spans.ts'

/** The fields that identify a run in an exported file. */
export type ExportedRunInfo = Pick<
  RunResult,
  'lab' | 'variant' | 'scenario' | 'seed' | 'host' | 'knobs' | 'fingerprint'
> & {
  /** The date at which a live run began. */
  readonly epochMs?: number | undefined
}

export type OtlpAttributeValue = string | number | boolean

/** Attributes by name. Undefined values are omitted. */
export type OtlpAttributes = Readonly<Record<string, OtlpAttributeValue | undefined>>

/** Converts attributes to an OTLP `KeyValue` list. */
export function toOtlpKeyValues(attributes: OtlpAttributes) {
  return Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [{ key, value: toOtlpAnyValue(value) }],
  )
}

/** Converts a value to an OTLP `AnyValue`. */
function toOtlpAnyValue(value: OtlpAttributeValue) {
  if (typeof value === 'string') return { stringValue: value }
  if (typeof value === 'boolean') return { boolValue: value }
  return Number.isSafeInteger(value) ? { intValue: String(value) } : { doubleValue: value }
}

/** Returns Unix time in nanoseconds as a string, because it exceeds the safe integer range. */
export function toUnixNanoseconds(timeUs: number, run: ExportedRunInfo): string {
  return String(
    (BigInt(run.epochMs ?? fixedEpochMs) * 1_000n + BigInt(Math.round(timeUs))) * 1_000n,
  )
}

/** A run with the prefix (`mark`) of its trace IDs. */
export interface RunWithTraceIdPrefix extends ExportedRunInfo {
  readonly mark: string
}

/**
 * Derives the trace ID prefix from the fingerprint. A run on real threads has no fingerprint, so
 * its timestamps are hashed instead.
 */
export function withTraceIdPrefix(run: ExportedRunInfo, trace: TraceReader): RunWithTraceIdPrefix {
  const toPrefix = (text: string) => text.slice(0, 16).padStart(16, '0')
  if (run.fingerprint !== '') return { ...run, mark: toPrefix(run.fingerprint) }
  let mark = 0xcbf29ce484222325n
  for (let row = 1; row <= Math.min(trace.count, maxHashedRows); row++) {
    mark = BigInt.asUintN(64, (mark ^ BigInt(Math.round(trace.time(row)))) * 0x100000001b3n)
  }
  return { ...run, mark: toPrefix(mark.toString(16)) }
}
/** In practice, two runs never share 1,000 microsecond timestamps. */
const maxHashedRows = 1_000

/** Returns the trace ID of a span: the run's prefix followed by the ID of the root span. */
export function formatOtlpTraceId(
  { root }: Pick<ExportSpan, 'root'>,
  { mark }: RunWithTraceIdPrefix,
): string {
  return `${mark}${formatSpanId(root)}`
}

/** Returns the OTLP resource for an instance, a load, or the broker in a run. */
export function buildOtlpResource({ service, name, kind }: TraceLane, run: ExportedRunInfo) {
  const knobs = Object.entries(run.knobs).map(([id, value]) => [`orrery.knob.${id}`, value])
  return {
    attributes: toOtlpKeyValues({
      'service.name': service || 'orrery',
      'service.instance.id': name || undefined,
      'orrery.lane.kind': name === '' ? undefined : kind,
      'orrery.lab': run.lab,
      'orrery.variant': run.variant,
      'orrery.scenario': run.scenario,
      'orrery.seed': run.seed,
      'orrery.host': run.host,
      'orrery.fingerprint': run.fingerprint,
      ...Object.fromEntries(knobs),
    }),
  }
}

/** The instrumentation scope of all three exports. */
export const otlpInstrumentationScope = { name: 'orrery' } as const

/** Yields the items of a JSON array. An OTLP file must have each JSON value on one line. */
export function* writeJsonArrayItems<Item>(
  items: Iterable<Item>,
  write: (item: Item) => string,
): Generator<string> {
  let separator = ''
  for (const item of items) {
    yield `${separator}${write(item)}`
    separator = ','
  }
}
