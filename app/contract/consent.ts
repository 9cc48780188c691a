/** Methods for reviewing and approving code that came from a replay or an import. */
import { z } from 'zod'
import {
  inputSettingsFields,
  labIdSchema,
  runRequestFields,
  variantIdSchema,
} from '../model/protocol/input-schemas.ts'

const hash = z.string().regex(/^[0-9a-f]{64}$/)

export const diffHunksSchema = z.array(
  z.object({
    line: z.int(),
    lines: z.array(z.object({ sign: z.enum([' ', '-', '+']), text: z.string() })),
  }),
)

const pendingFile = z.object({
  /** Whether the file belongs to the lab, to the user's workspace, or to the run in the request. */
  origin: z.enum(['lab', 'workspace', 'run']),
  /** Present if the workspace is the answer to this exercise. */
  exercise: z.string().optional(),
  file: z.string(),
  /** The SHA-256 hash of the code, which `approveCode` takes. */
  hash,
  /** The differences from the lab's version of the file. `line` counts from 1 in that version. */
  changes: diffHunksSchema,
})
/** A file that does not run until the user approves it. */
export type FileAwaitingApproval = z.infer<typeof pendingFile>

export const consentMethods = {
  reviewCode: {
    params: z.strictObject({
      lab: labIdSchema,
      /** The default is `mine`, which includes the user's workspace files and answers. */
      variant: variantIdSchema.optional(),
      code: runRequestFields.code,
      definition: runRequestFields.definition,
      ...inputSettingsFields,
    }),
    result: z.object({ files: z.array(pendingFile) }),
    says: 'Lists the files of a lab or a run that need approval, each with a diff. It runs no code.',
  },
  approveCode: {
    params: z.strictObject({ lab: labIdSchema, hashes: z.array(hash).max(10_000) }),
    result: z.object({}),
    says: 'Approves the code with these hashes from `reviewCode`. Until then, calls that would run it fail with `consent`.',
  },
  hasUnconfirmedCode: {
    params: z.strictObject({}),
    result: z.object({ isUnconfirmed: z.boolean() }),
    says: 'Returns whether the app found code in a data folder without a `consent` folder. That code needs approval until `confirmOwnCode` says that it is the user’s own.',
  },
  confirmOwnCode: {
    params: z.strictObject({ isOwn: z.boolean() }),
    result: z.object({}),
    says: 'Records whether that code is the user’s own. Only the first answer counts.',
  },
}
