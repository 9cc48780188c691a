/**
 * Methods for design challenges. A challenge also has a lab ID, with which `openLab`, `saveFile`,
 * `startRun`, and the consent methods work on the user's design.
 */

import { z } from 'zod'
import type { ChallengeSpec } from '../design/challenge/challenge-types.ts'
import { designFailureSchema } from '../design/diagnosis/failure-types.ts'
import {
  designMeasurementsSchema,
  examinedRowsSchema,
} from '../design/diagnosis/measurement-types.ts'
import { boardSchema } from '../design/whiteboard/parse-board.ts'
import {
  codeFileNameSchema,
  createUnvalidatedSchema,
  editBaseHashSchema,
  faultListEntrySchema,
  labIdSchema,
  seedSchema,
  sourceTextSchema,
} from '../model/protocol/input-schemas.ts'
import type { JudgeProgress } from '../model/protocol/task-types.ts'
import { sourceWorkspaceField } from './workspace-schema.ts'

const files = z.record(z.string(), z.string())
export const stageKey = { challenge: labIdSchema, stage: z.int().min(1).max(99) }
export const board = boardSchema
export const designMode = z.enum(['board', 'code'])
export const designSource = {
  ...sourceWorkspaceField,
  /** Files that override the user's files, whether or not they are saved. */
  code: z.record(codeFileNameSchema, sourceTextSchema).optional(),
  /** A board, whose generated files are used instead of the user's code. */
  board: board.optional(),
}
export const designError = z.object({
  message: z.string(),
  file: z.string().optional(),
  line: z.number().optional(),
})

export const challengeSummarySchema = z.object({
  id: z.string(),
  /** The lab ID of the user's design. */
  lab: z.string(),
  title: z.string(),
  summary: z.string(),
  stages: z.int(),
  hasAnswer: z.boolean().optional(),
  /** The labs that prepare for the challenge. */
  labs: z.array(z.string()).readonly().optional(),
  /** The highest stage that the user has passed on the whiteboard or in code, or 0. */
  passedStages: z.int(),
})
export type ChallengeSummary = z.infer<typeof challengeSummarySchema>

export const challengeContentsSchema = z.object({
  id: z.string(),
  spec: createUnvalidatedSchema<ChallengeSpec>(),
  /** The product, its API, and its invariants, in Markdown. */
  requirements: z.string(),
  /** The machines, their prices, and the rules of the judge, in Markdown. */
  platformRules: z.string(),
  /** The building blocks, by their path in a design. */
  blocks: files,
  /** The reference design of each stage. */
  references: z.array(files),
})
export type ChallengeContents = z.infer<typeof challengeContentsSchema>

const amount = z.number().nonnegative().max(1_000_000)
const capacity = { cores: amount, databases: amount, bill: amount }

const estimate = z.object({
  kind: z.literal('estimate'),
  ...stageKey,
  at: z.iso.datetime(),
  ...capacity,
})
export type CapacityEstimate = z.infer<typeof estimate>

const moment = z.object({
  scenario: z.string(),
  seed: seedSchema,
  event: z.int(),
  faults: z.array(faultListEntrySchema).readonly().optional(),
})

const requirement = z.object({
  id: z.string(),
  name: z.string(),
  trial: z.string().nullable(),
  status: z.enum(['passed', 'failed', 'not-evaluated']),
  measured: z.number().nullable(),
  limit: z.number().nullable(),
  unit: z.string(),
  reason: z.string().optional(),
  moment: moment.optional(),
  lab: labIdSchema.optional(),
})
export type DesignRequirement = z.infer<typeof requirement>

/** An import can supply results, so the verdict is validated. */
export const designResultSchema = z.object({
  kind: z.literal('result'),
  ...stageKey,
  at: z.iso.datetime(),
  /** Identifies the files that were judged. */
  designHash: z.string(),
  platformVersion: z.int(),
  passed: z.boolean(),
  /** False if a requirement was not evaluated. */
  complete: z.boolean(),
  bill: z.number().nullable(),
  requirements: z.array(requirement).readonly(),
  bottleneck: z.string().nullable(),
  /** Present if one machine limited a failed run. */
  overload: z
    .object({
      machine: z.string(),
      moment,
      atMs: z.number(),
      consumers: z
        .array(
          z.object({
            label: z.string(),
            handler: z.string().optional(),
            count: z.int(),
            share: z.number(),
            file: z.string().optional(),
            line: z.int().optional(),
            rows: examinedRowsSchema.optional(),
          }),
        )
        .readonly(),
    })
    .optional(),
  usage: z
    .array(
      z.object({
        trial: z.string(),
        cores: z.number(),
        databases: z.number(),
        machines: z.array(z.object({ name: z.string(), utilization: z.number() })).readonly(),
      }),
    )
    .readonly(),
  warnings: z
    .array(z.object({ message: z.string(), file: z.string(), line: z.number() }))
    .readonly()
    .optional(),
  /** Present if the design could not run. */
  error: designError.optional(),
  /** A sentence about another machine that contributed to the failure. */
  cause: z.string().optional(),
  /** The run that failed, or else the first run of the stage's busiest trial. */
  measurements: designMeasurementsSchema.optional(),
  failure: designFailureSchema.optional(),
  /** A board is stored with its generated files, because the generator can change. */
  board: board.optional(),
  files: files.optional(),
})
export type DesignResult = z.infer<typeof designResultSchema>

/** A line of `challenges.jsonl`. */
export type ChallengeRecord = CapacityEstimate | DesignResult
export const isChallengeRecord = (value: unknown): value is ChallengeRecord =>
  estimate.safeParse(value).success || designResultSchema.safeParse(value).success

export const challengeMethods = {
  readPassedDesign: {
    params: z.strictObject({ challenge: labIdSchema, designHash: z.string().max(100) }),
    result: z.object({ files: z.record(z.string(), z.string()) }),
    says: 'Returns the code of a passed result from its backup.',
  },
  challengeProgress: {
    params: z.strictObject({ challenge: labIdSchema }),
    result: z.object({
      passedStages: z.int(),
      estimates: z.array(estimate),
      results: z.array(designResultSchema),
      boardResults: z.array(designResultSchema),
      passedByMode: z.object({ board: z.int(), code: z.int() }),
    }),
    says: 'Returns the highest passed stage of a challenge, and the stored estimates and results, oldest first. The results of boards are separate from those of code.',
  },
  saveEstimate: {
    params: z.strictObject({ ...stageKey, ...capacity, baseHash: editBaseHashSchema }),
    result: z.object({}),
    says: 'Saves the user’s estimate of the busy cores, the busy databases, and the monthly bill for a stage.',
  },
  submitDesign: {
    params: z.strictObject({ ...stageKey, ...designSource, isRehearsal: z.boolean().optional() }),
    result: z.object({ result: designResultSchema.nullable() }),
    says: 'Judges a board or the user’s code, stores the result, and returns it. A design that passes is kept as a backup. A rehearsal stores nothing. The result is null if the submission was canceled. A new submission cancels the window’s previous one.',
  },
  cancelSubmission: {
    params: z.strictObject({}),
    result: z.object({}),
    says: 'Cancels the calling window’s submission of a design, if there is one.',
  },
  referenceDesign: {
    params: z.strictObject({ ...stageKey, mode: designMode.optional() }),
    result: z.object({
      files,
      ...capacity,
      machines: z.array(z.object({ name: z.string(), utilization: z.number() })).readonly(),
      calls: z.array(z.object({ from: z.string(), to: z.string(), perSecond: z.number() })),
      measurements: designMeasurementsSchema,
    }),
    says: 'Returns the files of a stage’s reference design or reference board, with its bill, and its usage and call rates in a practice run.',
  },
}

export const challengeEvents = {
  submissionProgress: {
    payload: createUnvalidatedSchema<JudgeProgress>(),
    says: 'Reports each run of a submission to the window that submitted the design.',
  },
}
