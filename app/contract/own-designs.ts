/** Methods for the user's own designs. The whiteboard's methods accept their IDs as `challenge`. */
import { z } from 'zod'
import { promptNames } from '../design/model/prompts.ts'
import type { ModelTestResult, StoredModelTest } from '../design/model/test-types.ts'
import {
  createUnvalidatedSchema,
  labIdSchema,
  sourceTextSchema,
} from '../model/protocol/input-schemas.ts'
import { designMode, designSource } from './challenges.ts'

const challenge = labIdSchema
const named = { id: z.string(), title: z.string(), summary: z.string() }

export const ownDesignSummarySchema = z.object({
  ...named,
  /** The lab ID under which the design opens. */
  lab: z.string(),
  isDamaged: z.boolean(),
})
export type OwnDesignSummary = z.infer<typeof ownDesignSummarySchema>

export const ownDesignMethods = {
  listOwnDesigns: {
    params: z.strictObject({}),
    result: z.object({
      designs: z.array(ownDesignSummarySchema),
      deleted: z.array(ownDesignSummarySchema),
      examples: z.array(z.object(named)),
    }),
    says: 'Lists the user’s own designs, the deleted ones that have a backup, and the examples.',
  },
  createOwnDesign: {
    params: z.strictObject({
      from: z.union([
        z.strictObject({
          name: z.string(),
          about: z.string().optional(),
          prompt: z.enum(promptNames).optional(),
        }),
        z.strictObject({ example: z.string() }),
        z.strictObject({ copyOf: challenge }),
        z.strictObject({ text: sourceTextSchema }),
      ]),
    }),
    result: ownDesignSummarySchema,
    says: 'Creates a blank design, or one from a prompt, from an example, from another design and its code, or from the text of a `board.json`. A name that is in use gets a number.',
  },
  deleteOwnDesign: {
    params: z.strictObject({ challenge }),
    result: z.object({}),
    says: 'Backs up a design’s `board.json`, even if it is damaged, and removes it. Its code and undo history remain for a restore.',
  },
  restoreOwnDesign: {
    params: z.strictObject({ challenge }),
    result: z.object({}),
    says: 'Restores a deleted design from its newest backup.',
  },
  testOwnDesign: {
    params: z.strictObject({ challenge, ...designSource }),
    result: z.object({
      result: createUnvalidatedSchema<ModelTestResult>().nullable(),
      files: z.record(z.string(), z.string()),
    }),
    says: 'Tests the promises of a board, or those of the saved model against the user’s code, and returns the tested files. It stores the result, and reports its progress and is canceled like a submission.',
  },
  readOwnTest: {
    params: z.strictObject({ challenge, mode: designMode.optional() }),
    result: z.object({
      test: createUnvalidatedSchema<StoredModelTest>().nullable(),
    }),
    says: 'Returns the last test of a design’s board or, in the mode `code`, of its code, with the model and the board or code that it tested.',
  },
}
