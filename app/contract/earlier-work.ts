/** Methods for the user's work on a lab that has changed since. */
import { z } from 'zod'
import { labIdSchema } from '../model/protocol/input-schemas.ts'
import { codeBackupSchema } from './code-backups.ts'
import { diffHunksSchema } from './consent.ts'
import { lessonAnswersSchema } from './study.ts'
import { workspaceIdSchema } from './workspace-schema.ts'

const earlierWork = z.object({
  lab: z.string(),
  /** The path of the files in the data folder. For a card, it is `cards.jsonl#<hash>`. */
  id: z.string(),
  /** `lab` is a backup of a custom lab's own files, and `card` the code of a custom card's run. */
  kind: z.enum(['edits', 'answer', 'experiment', 'lab', 'card', 'note', 'predictions']),
  /** The variant, the exercise's title or ID, or the card's question, if it is known. */
  subject: z.string().optional(),
  /** Present for a backup. */
  backupReason: codeBackupSchema.shape.reason.optional(),
  /** The time of the last change, if it is known. */
  at: z.iso.datetime().optional(),
  files: z.array(z.string()),
})
/** Stored files that the current version of their lab does not use. */
export type EarlierWork = z.infer<typeof earlierWork>

const copyTarget = z.object({
  workspace: workspaceIdSchema,
  /** The variant, or the title of the exercise. */
  title: z.string(),
  /** The files for which this workspace has no place. */
  rejected: z.array(z.string()),
})
export type CopyTarget = z.infer<typeof copyTarget>

const workKey = { lab: labIdSchema, id: z.string().max(800) }
const workspaceKey = { lab: labIdSchema, workspace: workspaceIdSchema }
const replaced = z.string().nullable()

export const earlierWorkMethods = {
  listEarlierWork: {
    params: z.strictObject({ lab: labIdSchema.optional() }),
    result: z.object({ items: z.array(earlierWork) }),
    says: 'Lists the stored edits, answers, predictions, drafts, and backups that the current version of a lab does not use. Without `lab`, it covers all labs, including those that no longer exist.',
  },
  readEarlierWork: {
    params: z.strictObject(workKey),
    result: z.object({
      files: z.record(z.string(), z.string()),
      /** The starting text of each file for which it is stored. */
      startingTexts: z.record(z.string(), z.string()),
      /** For the kind `predictions`, the answers that the file holds, by question. */
      answers: lessonAnswersSchema.optional(),
      /** The workspaces of the current lab, with the most suitable one first. */
      targets: z.array(copyTarget),
    }),
    says: 'Returns the files of earlier work, and the workspaces into which they can be copied.',
  },
  copyEarlierWork: {
    params: z.strictObject({ ...workKey, workspace: workspaceIdSchema }),
    result: z.object({ copied: z.array(z.string()), rejected: z.array(z.string()), replaced }),
    says: 'Copies earlier work into a workspace, and returns the ID of a backup of the replaced code, if there was any. The original does not change, and imported code still needs approval.',
  },
  reviewStartingCode: {
    params: z.strictObject(workspaceKey),
    result: z.object({
      files: z.array(
        z.object({
          file: z.string(),
          /** False for work of 0.9.0, whose `ownChanges` are relative to the new starting code. */
          hasStartingText: z.boolean(),
          ownChanges: diffHunksSchema,
          labChanges: diffHunksSchema,
          /** The number of places that both the user and the lab have changed. */
          conflicts: z.int(),
        }),
      ),
    }),
    says: 'Describes each edited file of a workspace whose starting code has changed since the first edit.',
  },
  acceptStartingCode: {
    params: z.strictObject({ ...workspaceKey, action: z.enum(['merge', 'keep']) }),
    result: z.object({ replaced }),
    says: 'Makes the current starting code the base of a workspace. `merge` applies the user’s changes to it after a backup, and marks each conflict in the text. `keep` leaves the edits as they are.',
  },
}
