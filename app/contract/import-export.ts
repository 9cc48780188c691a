/** The methods that export and import the user's data. */
import { z } from 'zod'
import { findDataPathProblem } from './data-folder-paths.ts'

/** Returns whether an export contains this path and an import accepts it. */
export const isDataFile = (path: string): boolean => findDataPathProblem(path) === null

/** `readDataFile` also reads files that the user added to the data folder under other names. */
function isReadable(path: string): boolean {
  const [first = '', ...others] = path.split('/')
  const isPlainName = (name: string) => /^[^./\\:\p{Cc}][^/\\:\p{Cc}]{0,200}$/u.test(name)
  if (![first, ...others].every(isPlainName) || first.toLowerCase() === 'instance.json') {
    return false
  }
  if (others.length === 0) return /\.jsonl?$/.test(first)
  return ['workspace', 'answers', 'notes', 'races', 'runs', 'labs'].includes(first)
}

const notADataFile = 'is not a file that Orrery stores in the data folder'

const skipReason = z.enum([
  'unknown-file',
  'unsafe-name',
  'name-collision',
  'malformed',
  'unreadable',
  'too-large',
  'write-failed',
])
/** Why a file is not exported or not imported. */
export type FileSkipReason = z.infer<typeof skipReason>

const skippedFile = z.object({
  file: z.string(),
  reason: skipReason,
  /** The colliding path or the file system's error. It is empty for the other reasons. */
  detail: z.string(),
})
export type SkippedFile = z.infer<typeof skippedFile>

const importedFile = z.object({
  file: z.string(),
  action: z.enum(['added', 'merged', 'replaced', 'unchanged']),
  /** The import brings code into this file. */
  hasCode: z.boolean(),
  /** Both sides have their own version of a text, and no time shows which one is newer. */
  hasConflict: z.boolean().optional(),
  /** For a conflict, when each version was last changed. An older export records no times. */
  existingAt: z.string().optional(),
  importedAt: z.string().optional(),
})
/** What an import does, or would do, to one file. */
export type ImportedFileChange = z.infer<typeof importedFile>

const conflictChoice = z.enum(['keep', 'replace'])
export type ImportConflictChoice = z.infer<typeof conflictChoice>

const importSummary = { files: z.array(importedFile), rejected: z.array(skippedFile) }
export type ImportSummary = z.infer<z.ZodObject<typeof importSummary>>

export const bytesSchema = z.custom<Uint8Array>((value) => value instanceof Uint8Array)
const offset = z.int().nonnegative()

/** A window has at most one export and one import in progress. */
export const importExportMethods = {
  dataFiles: {
    params: z.strictObject({}),
    result: z.object({ files: z.array(z.string()) }),
    says: 'Lists the paths of the user’s files in the data folder.',
  },
  readDataFile: {
    params: z.strictObject({
      file: z.string().refine((path) => isDataFile(path) || isReadable(path), notADataFile),
    }),
    result: z.object({ text: z.string().nullable() }),
    says: 'Returns the text of a file, or null if it is missing or is not Unicode text. Damaged lines of a JSON Lines file are skipped.',
  },
  restoreDataFile: {
    params: z.strictObject({
      file: z.string().refine(isDataFile, notADataFile),
      text: z.string().max(3_500_000),
    }),
    result: z.object({ did: z.enum(['same', 'added', 'merged', 'replaced']) }),
    says: 'Imports one file, and keeps a copy next to any file that it merges or replaces.',
  },
  startExport: {
    params: z.strictObject({}),
    result: z.object({
      sizeBytes: z.int(),
      omitted: z.array(skippedFile),
      /** The names of the headers and fields in saved inputs that may hold a credential. */
      credentials: z.array(z.string()).optional(),
    }),
    says: 'Creates an export of the data folder, and names the files that the export leaves out.',
  },
  readExport: {
    params: z.strictObject({ offset }),
    result: z.object({ bytes: bytesSchema }),
    says: 'Returns the chunk of the export that starts at a byte offset. The last chunk ends the export.',
  },
  uploadImport: {
    params: z.strictObject({ offset, bytes: bytesSchema }),
    result: z.object({}),
    says: 'Receives the next chunk of an export file, of at most 2 MiB. Offset 0 starts a new import.',
  },
  previewImport: {
    params: z.strictObject({}),
    result: z.object(importSummary),
    says: 'Validates the uploaded export and reports what importing it would do, without writing anything.',
  },
  applyImport: {
    params: z.strictObject({
      onConflict: conflictChoice.optional(),
      choices: z.record(z.string(), conflictChoice).optional(),
    }),
    result: z.object({
      ...importSummary,
      remaining: z.int(),
      backupFolder: z.string().nullable(),
    }),
    says: 'Writes the next batch of the previewed import and reports on that batch. Call it until no files remain. The first call can resolve the conflicts, for all files in `onConflict` or by path in `choices`. Otherwise, a dated entry takes its later version, and anything else takes the imported one.',
  },
  closeImport: {
    params: z.strictObject({}),
    result: z.object({}),
    says: 'Discards the uploaded export. Batches that were already written stay.',
  },
}
