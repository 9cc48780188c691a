/** Methods for the copies of code that Orrery keeps before a reset and after a passed stage. */
import { z } from 'zod'
import { labIdSchema } from '../model/protocol/input-schemas.ts'
import { diffHunksSchema } from './consent.ts'

export const codeBackupSchema = z.object({
  /** The path of the backup's files in `backups/`. */
  id: z.string(),
  /**
   * - `reset`: All edits were reset.
   * - `reset-file`: One file was reset, or a module was deleted.
   * - `delete`: A file of a custom lab was deleted.
   * - `restore`: Another backup was restored.
   * - `copy`: Earlier work was copied over these files.
   * - `merge`: The user's changes were applied to new starting code.
   * - `passed`: The design passed `stage`.
   * - `whiteboard`: The user switched between the whiteboard and code.
   * - `import`: An import replaced these files.
   */
  reason: z.enum([
    'reset',
    'reset-file',
    'delete',
    'restore',
    'copy',
    'merge',
    'passed',
    'whiteboard',
    'import',
  ]),
  stage: z.int().optional(),
  at: z.iso.datetime(),
  /** Whether the files are edits of the lab, an answer, or the own files of a custom lab. */
  target: z.enum(['workspace', 'answer', 'lab']),
  /** For an answer, the ID of its exercise. */
  exercise: z.string().optional(),
  /** For edits of the lab, the variant that they started from, if that is recorded. */
  origin: z.string().optional(),
  files: z.array(z.string()),
})
export type CodeBackup = z.infer<typeof codeBackupSchema>

const backupKey = z.strictObject({ lab: labIdSchema, id: z.string().max(800) })

export const codeBackupMethods = {
  listCodeBackups: {
    params: z.strictObject({ lab: labIdSchema }),
    result: z.object({ backups: z.array(codeBackupSchema) }),
    says: 'Lists the backups of a lab’s or a design’s code and of its answers, newest first. It omits those that were made for an earlier version.',
  },
  previewCodeBackup: {
    params: backupKey,
    result: z.object({
      files: z.array(z.object({ file: z.string(), changes: diffHunksSchema })),
      /** Explains each file that can no longer be restored. */
      problems: z.array(z.string()),
    }),
    says: 'Returns the changes that restoring a backup would make to the current code.',
  },
  restoreCodeBackup: {
    params: backupKey,
    result: z.object({ replaced: z.string().nullable() }),
    says: 'Restores a backup, and returns the ID of a new backup that holds the replaced code, if there was any. Imported code still needs approval.',
  },
}
