/**
 * What the three forms of OTLP/JSON have in common. It is proto3's JSON with two differences: ids
 * are lower-case hexadecimal instead of base64, and enumerations are numbers. 64-bit integers are
 * decimal text, field names lowerCamelCase.
 */

import type { RunResult } from '../protocol/run.ts'
import { runEpochMs } from '../protocol/run-epoch.ts'
import type { Lane } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { spanId } from '../trace/traceparent.ts'
import type { Span } from './spans.ts'

/** What a file tells of the run it is from. */
export type RunHead = Pick<
  RunResult,
  'lab' | 'variant' | 'scenario' | 'seed' | 'host' | 'knobs' | 'fingerprint'
>

/** An attribute's value: text, a truth, a whole number or another. */
export type Value = string | number | boolean

/** Attributes by name; what is undefined is left out. */
export type Attributes = Readonly<Record<string, Value | undefined>>

/** Attributes as the protocol lists them. */
export function keyValues(attributes: Attributes) {
  return Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [{ key, value: anyValue(value) }],
  )
}

/** A value with its type, as the protocol wants it. */
export function anyValue(value: Value) {
  if (typeof value === 'string') return { stringValue: value }
  if (typeof value === 'boolean') return { boolValue: value }
  return Number.isSafeInteger(value) ? { intValue: String(value) } : { doubleValue: value }
}

/** Unix time in ns, as text: it is beyond what a number holds. */
export function nanoseconds(timeUs: number): string {
  return String((BigInt(runEpochMs) * 1_000n + BigInt(Math.round(timeUs))) * 1_000n)
}

/** A run with what its ids begin with. */
export interface MarkedRun extends RunHead {
  readonly mark: string
}

/** A measured run has no fingerprint, but instants that no other run has. */
export function marked(run: RunHead, trace: TraceReader): MarkedRun {
  const asText = (text: string) => text.slice(0, 16).padStart(16, '0')
  if (run.fingerprint !== '') return { ...run, mark: asText(run.fingerprint) }
  let mark = 0xcbf29ce484222325n
  for (let row = 1; row <= Math.min(trace.count, rowsMarked); row++) {
    mark = BigInt.asUintN(64, (mark ^ BigInt(Math.round(trace.time(row)))) * 0x100000001b3n)
  }
  return { ...run, mark: asText(mark.toString(16)) }
}
/** A thousand instants in microseconds are never the same twice. */
const rowsMarked = 1_000

/** The id of the tree a span is of; half of it is the run's. */
export function traceId({ root }: Pick<Span, 'root'>, { mark }: MarkedRun): string {
  return `${mark}${spanId(root)}`
}

/** Who did it: an instance, a load or the broker, and of which run. */
export function resourceOf({ service, name, kind }: Lane, run: RunHead) {
  const knobs = Object.entries(run.knobs).map(([id, value]) => [`orrery.knob.${id}`, value])
  return {
    attributes: keyValues({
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

/** Who measured: the same in all forms. */
export const scope = { name: 'orrery' } as const

/** Things by lane, lanes as they are first met. */
export function byLane<Item>(
  items: Iterable<Item>,
  laneOf: (item: Item) => number,
): Map<number, Item[]> {
  const lanes = new Map<number, Item[]>()
  for (const item of items) {
    const lane = laneOf(item)
    const known = lanes.get(lane)
    if (known === undefined) lanes.set(lane, [item])
    else known.push(item)
  }
  return lanes
}

/** Items of a JSON array, a line each, the comma before all but the first. */
export function* listed<Item>(
  items: Iterable<Item>,
  write: (item: Item) => string,
): Generator<string> {
  let between = ''
  for (const item of items) {
    yield `${between}\n${write(item)}`
    between = ','
  }
}
