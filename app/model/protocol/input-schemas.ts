/** Schemas that validate input from callers: path-safe names, knobs, seeds, and faults. */

import { z } from 'zod'
import { isModuleFile, isServiceCode } from '../lab/lab-files.ts'
import type { FaultKind, FaultOfKind } from '../sdk/fault-kinds.ts'
import { heldSteps } from '../sdk/fault-kinds.ts'
import type { Fault, FaultListEntry, When } from '../sdk/orrery.d.ts'
import { maxAddedFaults, maxTextCharacters, userInputLimits } from './input-limits.ts'
import { findInputProblem } from './user-inputs.ts'

/** A lab's ID, which is the name of its folder. */
export const labIdSchema = z.string().regex(/^[a-z0-9](?:[a-z0-9-]{0,62}[a-z0-9])?$/)
/** A variant's ID, which is either `pattern` or the name of its folder. */
export const variantIdSchema = labIdSchema
export const exerciseIdSchema = z.string().min(1).max(100)
/** The number of a lab's revision, as releases up to 0.9.0 stored it. */
export const revisionSchema = z.int().min(1).max(9_999)
/** The stages of {@link LabProgress} in ascending order. */
export const labProgressSchema = z.enum(['new', 'opened', 'run', 'passed'])
/** The user's progress in a lab. */
export type LabProgress = z.infer<typeof labProgressSchema>
const serviceFilePattern =
  /^(?!(?:con|prn|aux|nul|com\d|lpt\d)[.@])[a-z0-9][a-z0-9_-]{0,62}(?:@[a-z0-9_-]+)?\.ts$/i
/**
 * The name of a service file, such as `order.ts` or `order@v2.ts`. Folders, leading dots, and
 * Windows device names are rejected.
 */
export const serviceFileNameSchema = z.string().regex(serviceFilePattern)
/** The name of a service file, or the path of a module such as `lib/retry.ts`. */
export const codeFileNameSchema = z
  .string()
  .refine(
    (name) =>
      serviceFilePattern.test(name) ||
      isModuleFile(name) ||
      (!name.includes('/') && isModuleFile(`lib/${name}`)),
    'must be a service file such as order.ts or a module such as lib/retry.ts',
  )
/** The text of an edited source file or a note. */
export const sourceTextSchema = z.string().max(maxTextCharacters)
/** A version of a text file, as `hashText` computes it. */
export const textHashSchema = z.string().regex(/^[0-9a-f]{16}$/)
/** The version that an edit started from; null if the file did not exist. */
export const editBaseHashSchema = textHashSchema.nullable().optional()
/** A seed, which is an integer from 0 to 2⁵³ − 1. */
export const seedSchema = z.int().nonnegative()
/** Knob values by ID. */
export const knobValuesSchema = z.record(
  z.string().max(100),
  z.union([z.number(), z.string().max(200)]),
)

const name = z.string().min(1).max(100)
const ms = z.number().nonnegative()
const nth = z.int().positive()
const side = z.enum(['before', 'after'])
const when: z.ZodType<When, When> = z.union([
  z.strictObject({ atMs: ms }),
  z.strictObject({ event: nth }),
  z.strictObject({ side, point: name, nth }),
  z.strictObject({ side, call: nth }),
])
const messageFault = z.strictObject({
  kind: z.enum(['drop', 'duplicate', 'deliver']),
  from: name,
  to: name,
  nth,
})
const faultSchemas = {
  crash: z.strictObject({
    kind: z.literal('crash'),
    target: name,
    when,
    restartAfterMs: z.optional(ms),
    losesDisk: z.optional(z.boolean()),
    silent: z.optional(z.boolean()),
    afterResponse: z.optional(
      z.strictObject({ of: name, methods: z.readonly(z.array(name)), fromMs: ms }),
    ),
  }),
  restart: z.strictObject({ kind: z.literal('restart'), target: name, atMs: ms }),
  start: z.strictObject({
    kind: z.literal('start'),
    service: name,
    atMs: ms,
    version: z.optional(name),
    place: z.optional(name),
  }),
  stop: z.strictObject({
    kind: z.literal('stop'),
    target: name,
    atMs: ms,
    drainMs: z.optional(ms),
  }),
  pause: z.strictObject({
    kind: z.literal('pause'),
    target: name,
    fromMs: ms,
    untilMs: ms,
    after: z.optional(z.strictObject({ point: name, nth })),
  }),
  slow: z.strictObject({
    kind: z.literal('slow'),
    target: name,
    factor: z.number().positive(),
    fromMs: ms,
    untilMs: ms,
  }),
  partition: z.strictObject({
    kind: z.literal('partition'),
    a: name,
    b: name,
    fromMs: ms,
    untilMs: ms,
  }),
  drop: messageFault,
  duplicate: messageFault,
  deliver: messageFault,
  delay: z.strictObject({ kind: z.literal('delay'), from: name, to: name, nth, byMs: ms }),
  overtake: z.strictObject({
    kind: z.literal('overtake'),
    to: name,
    nth,
    by: nth,
    withinMs: z.optional(ms),
  }),
  overlap: z.strictObject({
    kind: z.literal('overlap'),
    target: name,
    commitDelayMs: z.optional(ms),
    commitWindowMs: z.optional(ms),
    holds: z.optional(
      z.array(z.strictObject({ table: name, key: z.optional(z.string()), nth, forMs: ms })),
    ),
  }),
  hold: z.strictObject({
    kind: z.literal('hold'),
    step: z.enum(heldSteps),
    event: nth,
    forMs: ms,
    endsLoad: z.optional(z.string()),
    endsLoadAtMs: z.optional(ms),
  }),
  skew: z.strictObject({
    kind: z.literal('skew'),
    target: name,
    atMs: ms,
    stepMs: z.optional(z.number()),
    driftPpm: z.optional(z.number()),
  }),
} satisfies { [Kind in FaultKind]: z.ZodType<FaultOfKind<Kind>> }
export const userInputSchema = z
  .strictObject({
    kind: z.literal('send'),
    atMs: ms.max(userInputLimits.atMs),
    to: name,
    method: z.optional(z.string().min(1)),
    topic: z.optional(z.string().min(1)),
    sql: z.optional(z.string().min(1)),
    command: z.optional(z.string().min(1)),
    body: z.optional(z.string()),
    bodyBase64: z.optional(z.base64()),
    headers: z.optional(z.record(z.string(), z.string())),
    key: z.optional(z.string()),
    messageId: z.optional(z.string()),
    count: z.optional(nth.max(userInputLimits.copies)),
  })
  .superRefine((input, context) => {
    const problem = findInputProblem(input)
    if (problem !== null) context.addIssue(problem)
  })
const connection = { atMs: ms, connection: nth }
const sentText = z.optional(z.string())
const binaryParamSchema = z.strictObject({ bytea: z.string().regex(/^\\x(?:[0-9a-f]{2})*$/) })
const extendedQuerySchema = z.strictObject({
  action: z.optional(
    z.enum([
      'prepare',
      'bind',
      'execute',
      'fetch',
      'describeStatement',
      'describePortal',
      'closeStatement',
      'closePortal',
    ]),
  ),
  statement: sentText,
  portal: sentText,
  types: z.array(z.uint32()),
  params: z.optional(z.array(z.union([z.string(), z.null(), binaryParamSchema]))),
  resultFormats: z.optional(z.array(z.int().min(0).max(1))),
  columnTypes: z.optional(z.array(z.uint32())),
  maxRows: z.optional(z.int32().min(1)),
})
const ofProcess = { atMs: ms, process: nth }
const programBody = { body: sentText, bodyBase64: z.optional(z.base64()) }
const programMessage = {
  headers: z.record(z.string(), z.union([z.string(), z.array(z.string())])),
  ...programBody,
}
const liveInputSchema = z.discriminatedUnion('kind', [
  userInputSchema,
  z.strictObject({ kind: z.literal('ready'), ...ofProcess }),
  z.strictObject({ kind: z.literal('exit'), ...ofProcess, reason: z.string() }),
  z.strictObject({
    kind: z.literal('reply'),
    ...ofProcess,
    call: nth,
    response: z.optional(z.strictObject({ status: nth, ...programMessage })),
    isStreamed: z.optional(z.boolean()),
  }),
  z.strictObject({ kind: z.literal('chunk'), ...ofProcess, call: nth, ...programBody }),
  z.strictObject({
    kind: z.literal('call'),
    ...ofProcess,
    call: nth,
    to: name,
    request: z.strictObject({ method: z.string(), path: z.string(), ...programMessage }),
  }),
  z.strictObject({ kind: z.enum(['abort', 'end']), ...ofProcess, call: nth }),
  z.strictObject({ kind: z.literal('date'), atMs: ms, epochMs: z.int().min(0) }),
  z.strictObject({
    kind: z.literal('open'),
    ...connection,
    protocol: z.enum(['sql', 'redis', 'amqp', 'kafka']),
    to: name,
    options: sentText,
    process: z.optional(nth),
  }),
  z.strictObject({
    kind: z.literal('data'),
    ...connection,
    sql: sentText,
    command: sentText,
    bytes: sentText,
    kafkaRequest: z.optional(z.base64()),
    extended: z.optional(extendedQuerySchema),
    rejection: z.optional(z.strictObject({ code: z.string(), message: z.string() })),
  }),
  z.strictObject({ kind: z.literal('close'), ...connection }),
  z.strictObject({ kind: z.literal('cancel'), ...connection }),
  z.strictObject({ kind: z.literal('leave'), atMs: ms, input: z.int().min(0) }),
  z.strictObject({ kind: z.literal('read'), atMs: ms, input: z.int().min(0), bytes: nth }),
  z.strictObject({ kind: z.enum(['crash', 'restart']), atMs: ms, target: name }),
  z.strictObject({ kind: z.enum(['traffic', 'stop']), atMs: ms }),
])
const liveRecordingSchema = z.strictObject({
  kind: z.literal('live'),
  program: z.optional(
    z.strictObject({
      service: name,
      handlers: z.optional(z.array(z.string())),
      // Stored recordings have this key, which is ignored.
      usesServer: z.optional(z.boolean()),
    }),
  ),
  epochMs: z.int().min(0),
  endMs: ms.max(userInputLimits.atMs),
  checks: z.array(z.string()),
  views: z.array(z.string()),
  routes: z.array(z.string()),
  inputs: z.array(liveInputSchema),
  answers: z.array(z.int()),
  outsideCredentials: z.optional(z.array(z.string())),
})
const noTrafficSchema = z.strictObject({ kind: z.literal('noTraffic') })
// A discriminated union rejects a schema that is listed twice.
const [firstFaultSchema, ...otherFaultSchemas] = new Set(Object.values(faultSchemas))
export const faultSchema: z.ZodType<Fault, Fault> = z.discriminatedUnion('kind', [
  firstFaultSchema!,
  ...otherFaultSchemas,
])
export const faultListEntrySchema: z.ZodType<FaultListEntry, FaultListEntry> = z.discriminatedUnion(
  'kind',
  [firstFaultSchema!, ...otherFaultSchemas, userInputSchema, noTrafficSchema, liveRecordingSchema],
)
/** The `faults` of a stored run, which also lists its inputs. */
export const faultListSchema = z.array(faultListEntrySchema).max(maxAddedFaults).readonly()

const labCodePathSchema = z
  .string()
  .refine(
    (path) => serviceFilePattern.test(path) || isServiceCode(path),
    'must be a path such as lab.ts or services/order.ts',
  )

/** The fields of `InputSettings`. */
export const inputSettingsFields = {
  inputs: z.array(userInputSchema).readonly().optional(),
  withoutTraffic: z.boolean().optional(),
  liveRecording: liveRecordingSchema.optional(),
}

/** The fields that identify a run. They are shared by all requests that start a run or a sweep. */
export const runRequestFields = {
  lab: labIdSchema,
  /** A shipped variant, or `mine` or `starting-code` for `code` on top of `base`. */
  variant: variantIdSchema,
  /** The variant that `code` overrides in those two. Defaults to `pattern`. */
  base: variantIdSchema.optional(),
  scenario: name,
  seed: seedSchema,
  knobs: knobValuesSchema,
  /** Faults in addition to those of the scenario. A sweep includes them in every schedule. */
  faults: z.array(faultSchema).max(maxAddedFaults).readonly(),
  ...inputSettingsFields,
  /** Omits the scenario's own faults. */
  withoutScenarioFaults: z.boolean().optional(),
  /** Service files and modules, saved or unsaved, that override all others. */
  code: z.record(codeFileNameSchema, sourceTextSchema).optional(),
  /** Overrides for the code of a custom lab, by path, such as `lab.ts` or `services/order.ts`. */
  definition: z.record(labCodePathSchema, sourceTextSchema).optional(),
  /** If true, saved code that `definition` omits is not part of the run. */
  isDefinitionComplete: z.boolean().optional(),
}

export type Json = null | boolean | number | string | Json[] | { [key: string]: Json }
export const jsonSchema: z.ZodType<Json, Json> = z.json()

/**
 * Accepts any object without validating its contents. Use it for values that Orrery itself
 * produced, which may contain a million rows.
 */
export function createUnvalidatedSchema<T extends object>(): z.ZodType<T, T> {
  return z.custom<T>((value) => typeof value === 'object' && value !== null)
}

export const appVersionSchema = z.string().regex(/^\d[\w.+-]{0,63}$/)
