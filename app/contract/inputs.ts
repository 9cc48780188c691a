/** Methods for the inputs that the learner sends into the runs of a workspace. */
import { z } from 'zod'
import {
  editBaseHashSchema,
  faultListEntrySchema,
  labIdSchema,
  userInputSchema,
} from '../model/protocol/input-schemas.ts'
import { workspaceIdSchema } from './workspace-schema.ts'

const savedInput = z.object({
  id: z.string().min(1).max(64),
  at: z.iso.datetime(),
  lab: labIdSchema,
  workspace: workspaceIdSchema,
  /** Null after a removal, so that the file keeps no credential of the input. */
  input: faultListEntrySchema.nullable(),
})
/** A line of `inputs.jsonl`. A later line with the same ID overrides an earlier one. */
export type SavedInput = z.infer<typeof savedInput>
export const isSavedInput = (value: unknown): value is SavedInput =>
  savedInput.safeParse(value).success

export const inputMethods = {
  listInputs: {
    params: z.strictObject({ lab: labIdSchema }),
    result: z.object({ inputs: z.array(savedInput) }),
    says: 'Returns the inputs of all workspaces of a lab, including the removed ones.',
  },
  saveInput: {
    params: z.strictObject({ saved: savedInput, baseHash: editBaseHashSchema }),
    result: z.object({}),
    says: 'Adds, changes, or removes an input. A run sends only the inputs in its own request.',
  },
  replaceCredentials: {
    params: z.strictObject({
      lab: labIdSchema,
      input: userInputSchema,
      ownValues: z.array(z.string()),
    }),
    result: z.object({ input: userInputSchema, names: z.array(z.string()) }),
    says: 'Replaces each credential in an input with a placeholder, unless it is in the lab’s files or in `ownValues`. Call it before you save or run a new input.',
  },
}
