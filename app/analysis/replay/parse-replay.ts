/** Parses a replay file. The file is untrusted, so every defect produces an error message. */
import { z } from 'zod'
import { formatList } from '../../model/lab/name-suggestions.ts'
import { maxReplayCharacters } from '../../model/protocol/input-limits.ts'
import {
  appVersionSchema,
  codeFileNameSchema,
  faultListSchema,
  knobValuesSchema,
  labIdSchema,
  seedSchema,
  sourceTextSchema,
  variantIdSchema,
} from '../../model/protocol/input-schemas.ts'
import { parseLenientJson } from '../formats/lenient-json.ts'
import { isEmbeddablePath } from './embedded-lab.ts'
import { recordedDescriptionSchema, recordedOutcomeSchema } from './parse-recording.ts'
import { type Replay, replayFormatVersion } from './replay-format.ts'

const name = z.string().min(1).max(100)
const digest = (digits: number) => z.string().regex(new RegExp(`^[0-9a-f]{${digits}}$`))
/** A source file stored as an array of lines. The size limit applies to the joined text. */
const source = z.array(z.string()).transform((lines) => lines.join('\n'))
const base64Lines = z.array(z.string().regex(/^[A-Za-z0-9+/=]{1,100}$/))
const packageName = z.string().regex(/^[@a-z0-9][\w./-]{0,99}$/)
const libraryVersion = z.strictObject({
  version: z.string().regex(/^\d[\w.+-]{0,63}$/),
  hash: digest(16),
})

const replayFileSchema = z.strictObject({
  orrery: z.literal(replayFormatVersion),
  appVersion: appVersionSchema.optional(),
  simulation: z.int().positive().default(1),
  lab: labIdSchema,
  variant: variantIdSchema,
  scenario: name,
  seed: seedSchema,
  knobs: knobValuesSchema.default({}),
  faults: faultListSchema.default([]),
  withoutScenarioFaults: z.boolean().default(false),
  exercise: name.nullable().default(null),
  shipped: digest(16),
  libraries: z.record(packageName, libraryVersion).optional(),
  fingerprint: digest(64),
  /** Releases up to 0.9.0 wrote this key on Windows. It has no effect. */
  unrepeatable: z.literal(true).optional(),
  events: z.int().nonnegative(),
  model: z.looseObject({}).optional(),
  code: z.record(codeFileNameSchema, source.pipe(sourceTextSchema)).default({}),
  batches: z.array(digest(16)).max(100_000).default([]),
  files: z.record(z.string().refine(isEmbeddablePath), source.pipe(sourceTextSchema)).optional(),
  description: recordedDescriptionSchema.optional(),
  outcome: recordedOutcomeSchema.optional(),
  rows: base64Lines.default([]),
  details: base64Lines.optional(),
})

/** Returns the parsed replay, or an error message. */
export function parseReplay(text: string): Replay | string {
  if (text.length > maxReplayCharacters) {
    const maxMillions = maxReplayCharacters / 1_000_000
    return `This file is too long for a replay. The limit is ${maxMillions} million characters.`
  }
  // Some Windows editors add a byte order mark.
  const { value: data, lost } = parseLenientJson(text.replace(/^\uFEFF/, ''))
  if (data === undefined) {
    return 'This is not a replay file because it does not contain valid JSON.'
  }
  if (typeof data !== 'object' || data === null || !('orrery' in data)) {
    return 'This is not a replay file. A replay is a JSON object with an "orrery" field.'
  }
  if (typeof data.orrery !== 'number') {
    const found = JSON.stringify(data.orrery).slice(0, 40)
    return `The "orrery" field of this replay must be a format number without quotes, such as ${replayFormatVersion}, but it is ${found}.`
  }
  if (data.orrery !== replayFormatVersion) {
    return `This replay uses format ${data.orrery}, but this version of Orrery supports only format ${replayFormatVersion}.`
  }
  // A partly parsed replay would describe a different run.
  if (lost[0] !== undefined) return `This replay is damaged: ${lost[0]} cannot be parsed.`
  const parsed = replayFileSchema.safeParse(data, { reportInput: true })
  if (!parsed.success) return describeSchemaError(parsed.error)
  const { orrery: _, ...replay } = parsed.data
  return replay
}

/** What each field that is checked with a regular expression must contain. */
const expectedFormats = new Map([
  ['appVersion', 'a version such as "0.6.0"'],
  ['lab', 'a lab\'s ID of up to 64 lowercase letters, digits, and hyphens, such as "pagination"'],
  ['variant', 'a name of up to 64 lowercase letters, digits, and hyphens, such as "pattern"'],
  ['shipped', '16 lowercase hexadecimal digits'],
  [
    'libraries',
    'a package name with a version such as "9.0.0" and a hash of 16 hexadecimal digits',
  ],
  ['fingerprint', '64 lowercase hexadecimal digits'],
  ['batches', '16 lowercase hexadecimal digits'],
  ['rows', 'a line of up to 100 Base64 characters'],
  ['details', 'a line of up to 100 Base64 characters'],
  ['files', 'a path such as "lab.ts" or "services/order.ts"'],
  ['code', 'a service file such as "order.ts" or a module such as "lib/retry.ts"'],
])

function describeSchemaError({ issues }: z.ZodError): string {
  const issue = issues[0]!
  const at = issue.path.map(String).join('.')
  const prefix = at === '' ? '' : `${at}.`
  if (issue.code === 'unrecognized_keys') {
    const keys = issue.keys.map((key) => `"${prefix}${key}"`.slice(0, 60))
    return `This replay contains ${formatList(keys.slice(0, 5))}, which format ${replayFormatVersion} does not support.`
  }
  if (issue.message.endsWith('received undefined')) {
    return `This replay is missing the required field "${at}".`
  }
  const expected = expectedFormats.get(String(issue.path[0]))
  if (expected !== undefined && (issue.code === 'invalid_format' || issue.code === 'invalid_key')) {
    const found = JSON.stringify(String(issue.input).slice(0, 80))
    return `This replay has an invalid value at "${at.slice(0, 100)}": expected ${expected}, but found ${found}.`
  }
  return `This replay has an invalid value at "${at}": ${issue.message.slice(0, 200)}.`
}
