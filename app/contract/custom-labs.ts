/** Methods for custom labs, which start as a blank lab or as a copy of another lab. */
import { z } from 'zod'
import {
  editBaseHashSchema,
  labIdSchema,
  sourceTextSchema,
} from '../model/protocol/input-schemas.ts'
import { findDataPathProblem } from './data-folder-paths.ts'

/** A relative path that stays inside the lab's folder on every platform. */
const labFilePath = z
  .string()
  .refine(
    (path) => findDataPathProblem(`labs/lab/${path}`) !== 'unsafe-name',
    'must be a path within the lab, such as lab.ts, note.md, or services/order.ts',
  )

const labParams = z.strictObject({ lab: labIdSchema })

export const customLabMethods = {
  createLab: {
    params: z.strictObject({}),
    result: z.object({ lab: labIdSchema, folder: z.string() }),
    says: 'Creates a custom lab with two services and one scenario, and returns its ID and folder.',
  },
  copyLab: {
    params: labParams.extend({
      keepsWorkspaces: z.boolean().optional(),
    }),
    result: z.object({ lab: labIdSchema, folder: z.string() }),
    says: 'Copies a lab, including the user’s edits, into a custom lab and returns its ID and folder. The edits of the default workspace replace the files in `services/`, or with `keepsWorkspaces`, they remain edits of their variant.',
  },
  saveLabFile: {
    params: z.strictObject({
      lab: labIdSchema,
      file: labFilePath,
      /** Null deletes the file and keeps a backup. `lab.ts` cannot be deleted. */
      text: sourceTextSchema.nullable(),
      baseHash: editBaseHashSchema,
      /** The earlier text of `lab.ts`, if a deletion also changes it. The backup includes it. */
      definition: sourceTextSchema.optional(),
    }),
    result: z.object({}),
    says: 'Saves a file of a custom lab. A `labChanged` event then delivers the new description.',
  },
  renameLab: {
    params: z.strictObject({ lab: labIdSchema, title: z.string().trim().min(1).max(120) }),
    result: z.object({}),
    says: 'Changes the title of a custom lab. Its ID does not change.',
  },
  removeLab: {
    params: labParams,
    result: z.object({ folder: z.string() }),
    says: 'Moves a custom lab to the bin and returns its new folder.',
  },
  restoreLab: {
    params: labParams,
    result: z.object({}),
    says: 'Restores a custom lab from the bin.',
  },
}
