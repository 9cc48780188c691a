/** Methods for the guides and their worksheets. */
import { z } from 'zod'
import { maxEstimateLength } from '../content/guide/parse-estimate.ts'
import {
  createUnvalidatedSchema,
  editBaseHashSchema,
  labIdSchema,
} from '../model/protocol/input-schemas.ts'
import type { SqlQueryResult } from '../model/protocol/sql-query.ts'

export const guideSummarySchema = z.object({
  id: z.string(),
  /** The lab ID under which the guide's cards and their reviews are stored. */
  lab: z.string(),
  title: z.string(),
  summary: z.string(),
  minutes: z.int(),
  hasPractice: z.boolean().optional(),
  questions: z.int(),
  answered: z.int(),
  /** True once every question has been answered. */
  isDone: z.boolean(),
  /** The questions whose latest complete answer had a mistake. */
  missed: z.array(z.object({ id: z.string(), text: z.string() })),
  /** When the learner last read or answered anything in the guide. */
  lastActiveAt: z.string().nullable(),
})
export type GuideSummary = z.infer<typeof guideSummarySchema>

const recordFields = { guide: labIdSchema, question: z.string().max(100), at: z.iso.datetime() }
const attempts = z.array(z.string().max(maxEstimateLength * 5)).max(1_000)
const answer = z.object({
  kind: z.literal('answer'),
  ...recordFields,
  attempts,
  isSkipped: z.boolean().optional(),
  /** The last complete answer, which counts while the learner answers the question again. */
  previous: attempts.optional(),
})
export type GuideAnswer = z.infer<typeof answer>
/** `question` is the displayed question, and `block` is the first visible block of the text. */
const position = z.object({ kind: z.literal('position'), ...recordFields, block: z.int().min(0) })

const record = z.union([answer, position])
/** A line of `guides.jsonl`. A later line overrides an earlier one. */
export type GuideRecord = z.infer<typeof record>

export const isGuideRecord = (value: unknown): value is GuideRecord =>
  record.safeParse(value).success

export const guideMethods = {
  openGuide: {
    params: z.strictObject({ guide: labIdSchema }),
    result: z.object({ markdown: z.string(), records: z.array(record) }),
    says: 'Returns the text of a guide, and the user’s answers and reading position.',
  },
  saveGuideRecord: {
    params: z.strictObject({ record, baseHash: editBaseHashSchema }),
    result: guideSummarySchema,
    says: 'Saves an answer or the reading position, and returns the guide’s progress.',
  },
  queryGuide: {
    params: z.strictObject({ guide: labIdSchema, sql: z.string().max(100_000) }),
    result: createUnvalidatedSchema<SqlQueryResult>(),
    says: 'Runs a read-only SQL query on the example database of a guide.',
  },
  executeSqlScript: {
    params: z.strictObject({
      sql: z.string().max(100_000),
      earlierScripts: z.array(z.string().max(100_000)).max(100),
    }),
    result: createUnvalidatedSchema<SqlQueryResult>(),
    says: 'Executes SQL scripts in an empty database, and returns the result of the last statement.',
  },
}
