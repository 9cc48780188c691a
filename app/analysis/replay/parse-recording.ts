/** Validates the recording in a replay file. Unknown keys are dropped. */
import { z } from 'zod'
import { faultListEntrySchema } from '../../model/protocol/input-schemas.ts'
import { splitFaultList } from '../../model/protocol/input-settings.ts'
import { runProblemCodes } from '../../model/protocol/run-types.ts'
import { storyNoteKinds } from '../../model/protocol/story-types.ts'
import { decompressLines } from './compressed-lines.ts'
import { nonFiniteNumberNames } from './recorded-json.ts'
import type { RecordedDescription, RecordedDetails, RecordedOutcome } from './recording.ts'

declare const TextDecoder: new () => { decode(bytes: Uint8Array): string }

const text = z.string()
const texts = z.array(text)
const flag = z.boolean().exactOptional()
const marker = z.literal(true).exactOptional()
const count = z.int().nonnegative()
const events = z.array(count)
const amount = z.union([z.number(), z.enum(nonFiniteNumberNames).transform(Number)])
const knobValue = z.union([z.number(), text])
const knobValues = z.record(text, knobValue)

export const recordedDescriptionSchema: z.ZodType<RecordedDescription> = z.object({
  title: text,
  services: texts,
  scenario: z.object({ title: text, about: text, endMs: z.number(), knobs: knobValues }),
  knobs: z.array(
    z.object({
      id: text,
      alias: text.exactOptional(),
      about: text,
      unit: text,
      min: z.number().nullable(),
      max: z.number().nullable(),
      step: z.number().nullable(),
      options: texts.nullable(),
      default: knobValue,
    }),
  ),
})

const curve = z.object({
  measure: z.enum(['declared', 'latency', 'failures', 'delay']),
  of: text,
  percentile: z.number(),
  unit: text,
  limit: amount.nullable(),
  bound: z.enum(['maximum', 'minimum']).exactOptional(),
  shape: z.enum(['line', 'dots', 'steps']).exactOptional(),
  isTotal: flag,
  summary: z.object({ label: text, value: amount }).exactOptional(),
  measuredCount: count.exactOptional(),
  points: z.array(z.object({ atMs: z.number(), value: amount })),
})

const witness = z.object({
  event: count,
  because: text,
  requirements: texts.exactOptional(),
  subject: text.exactOptional(),
  terms: z.object({ keys: texts, values: texts }).exactOptional(),
  view: text.exactOptional(),
  related: events.exactOptional(),
  faults: events.exactOptional(),
  isFinal: flag,
  counted: events.exactOptional(),
  value: amount.exactOptional(),
  limit: amount.exactOptional(),
  unit: text.exactOptional(),
  curve: curve.exactOptional(),
})

const missingRow = z.object({ service: text, table: text, column: text, value: knobValue })

const check = z.object({
  id: text.exactOptional(),
  name: text,
  kind: z.enum(['always', 'sometimes', 'eventually']),
  judged: z.boolean(),
  held: z.boolean(),
  never: text.exactOptional(),
  witness: witness.nullable(),
  count,
  withoutInputs: z.enum(['held', 'failed']).exactOptional(),
  isRenamed: marker,
  lostPath: z
    .object({ path: text, source: text.exactOptional(), replacement: text.exactOptional() })
    .exactOptional(),
  missing: z.array(missingRow).exactOptional(),
  measurement: z.object({ value: amount.nullable(), limit: amount, unit: text }).exactOptional(),
})

const problem = z.object({
  code: z.enum(runProblemCodes),
  message: text,
  file: text.exactOptional(),
  line: count.exactOptional(),
  service: text.exactOptional(),
  handler: text.exactOptional(),
  event: count.exactOptional(),
})

const warning = z.object({
  message: text,
  file: text,
  line: count,
  service: text,
  isLimit: marker,
})

const lockWait = z.object({
  lock: z.enum(['row', 'table', 'advisory', 'other']),
  name: text.exactOptional(),
  holder: z.enum(['transaction', 'statement', 'session']),
  others: count.exactOptional(),
  isQueued: marker,
  owner: z.object({ name: text, sinceUs: z.number() }).exactOptional(),
  activity: count,
})

const historyRow = z.object({
  kind: z.enum(['request', 'response', 'message', 'statement', 'local', 'fault', 'harm']),
  event: count,
  atMs: z.number(),
  path: texts,
  activity: count,
  label: text,
  detail: text,
  result: text,
  commits: texts,
  isError: z.boolean(),
  isComparison: flag,
  notes: z.array(
    z.object({ kind: z.enum(storyNoteKinds), value: text, wait: lockWait.exactOptional() }),
  ),
  untilEvent: count.exactOptional(),
  location: z.object({ file: text, line: count }).nullable(),
})

const history = z.object({
  message: text,
  subject: text,
  view: text.exactOptional(),
  event: count,
  evidence: events,
  faults: events,
  machines: texts,
  rows: z.array(historyRow),
  omittedCount: count,
  curve: curve.nullable(),
  counted: events.exactOptional(),
  names: texts,
  values: texts,
})

export const recordedOutcomeSchema: z.ZodType<RecordedOutcome> = z.object({
  virtualMs: z.number().nonnegative(),
  truncated: z.boolean(),
  knobs: knobValues,
  checks: z.array(check),
  error: problem.nullable(),
  uncaught: z.array(problem),
  remarks: z.array(warning),
  histories: z.record(text, history),
})

const optionalAmount = amount.exactOptional()
const percentiles = {
  p50: optionalAmount,
  p95: optionalAmount,
  p99: optionalAmount,
  max: optionalAmount,
}
const cells = z.array(text.nullable())

const detailsSchema = z.object({
  series: z.array(
    z.object({
      name: text,
      kind: z.enum(['latency', 'count', 'gauge', 'observe']),
      stepMs: z.number().positive(),
      points: z.array(z.object({ atMs: z.number(), value: amount, ...percentiles })),
    }),
  ),
  shapes: z.array(
    z.object({
      service: text,
      table: text,
      columns: texts,
      key: events,
      rows: z.array(cells),
      more: count.exactOptional(),
    }),
  ),
  changes: z.array(
    z.object({
      event: count,
      service: text,
      table: text,
      op: z.enum(['insert', 'update', 'delete']),
      before: cells.nullable(),
      after: cells.nullable(),
    }),
  ),
  faults: z.array(faultListEntrySchema).transform((entries) => splitFaultList(entries).faults),
  metrics: z.record(
    text,
    z.object({
      count: amount,
      rate: amount,
      mean: optionalAmount,
      ...percentiles,
      p999: optionalAmount,
      value: optionalAmount,
    }),
  ),
}) satisfies z.ZodType<RecordedDetails>

/** Decodes `Replay.details`. Returns null if there are none, or an error message. */
export async function decodeReplayDetails(
  lines: readonly string[] = [],
): Promise<RecordedDetails | null | string> {
  if (lines.length === 0) return null
  try {
    const bytes = await decompressLines(lines)
    if (bytes === null) return 'The tables and charts in this replay exceed the size limit.'
    return detailsSchema.parse(JSON.parse(new TextDecoder().decode(bytes)))
  } catch {
    return 'The tables and charts in this replay are damaged.'
  }
}
