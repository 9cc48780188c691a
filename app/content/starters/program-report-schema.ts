/** Validates every part of a report that the window reads, because the user can edit its file. */
import { z } from 'zod'
import { faultListEntrySchema } from '../../model/protocol/input-schemas.ts'
import { storyNoteKinds } from '../../model/protocol/story-types.ts'

const count = z.int().nonnegative()
const texts = z.array(z.string())

/** A scenario's own faults can exceed the limits on added ones, and JSON has no `Infinity`. */
const isTolerable = (issue: z.core.$ZodIssue): boolean =>
  ['unrecognized_keys', 'too_small', 'too_big'].includes(issue.code) ||
  (issue.code === 'invalid_type' && issue.expected === 'number' && issue.input === null)

const fault = z.looseObject({}).refine((value) => {
  const { error } = faultListEntrySchema.safeParse(value, { reportInput: true })
  return error?.issues.every(isTolerable) ?? true
})

const verdict = z.discriminatedUnion('result', [
  z.object({ result: z.literal('passed') }),
  z.object({
    result: z.literal('failed'),
    failure: z.object({
      check: z.string(),
      because: z.string(),
      event: z.number(),
      requirements: texts.optional(),
    }),
  }),
  z.object({
    result: z.literal('withheld'),
    cause: z.string(),
    reason: z.string(),
    remedy: z.string(),
    fault: fault.optional(),
  }),
])

const lockWait = z.object({
  lock: z.enum(['row', 'table', 'advisory', 'other']),
  name: z.string().optional(),
  holder: z.enum(['transaction', 'statement', 'session']),
  others: count.optional(),
  owner: z.object({ name: z.string(), sinceUs: z.number() }).optional(),
  activity: z.number(),
})

const storyRow = z.object({
  kind: z.enum(['request', 'response', 'message', 'statement', 'local', 'fault', 'harm']),
  event: z.number(),
  atMs: z.number(),
  path: texts,
  activity: z.number(),
  label: z.string(),
  detail: z.string(),
  result: z.string(),
  commits: texts,
  isError: z.boolean(),
  notes: z.array(
    z.object({ kind: z.enum(storyNoteKinds), value: z.string(), wait: lockWait.optional() }),
  ),
  untilEvent: z.number().optional(),
  location: z.object({ file: z.string(), line: z.number() }).nullable(),
})

const storyCurve = z.object({
  measure: z.enum(['declared', 'latency', 'failures', 'delay']),
  of: z.string(),
  percentile: z.number(),
  unit: z.string(),
  limit: z.number().nullable(),
  summary: z.object({ label: z.string(), value: z.number().nullable() }).optional(),
  points: z.array(z.object({ atMs: z.number(), value: z.number().nullable() })),
})

const story = z.object({
  message: z.string(),
  subject: z.string(),
  event: z.number(),
  evidence: z.array(z.number()),
  faults: z.array(z.number()),
  machines: texts,
  rows: z.array(storyRow),
  omittedCount: z.number(),
  curve: storyCurve.nullable(),
  counted: z.array(z.number()).optional(),
  names: texts,
  values: texts,
})

export const programReportSchema = z
  .object({
    service: z.string(),
    verdict,
    requirements: z.array(
      z.object({ text: z.string(), checks: texts, state: z.enum(['met', 'failed', 'untested']) }),
    ),
    omittedChecks: z.array(z.object({ name: z.string(), reason: z.string() })),
    trials: z.array(
      z.object({
        scenario: z.string(),
        title: z.string(),
        faults: z.array(fault),
        result: z.enum(['passed', 'failed', 'withheld', 'skipped']),
      }),
    ),
    decisiveTrial: count,
    story: story.nullable(),
    output: z.array(z.object({ atMs: z.number(), kind: z.string(), text: z.string() })),
  })
  .refine(({ trials, decisiveTrial }) => decisiveTrial < trials.length)
