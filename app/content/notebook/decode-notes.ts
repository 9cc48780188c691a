import {
  decodeTextFile,
  isUnmarkedUtf16,
  TextEncodingError,
} from '../../analysis/formats/decode-text.ts'

export const notesFilePattern = /\.(md|markdown|mdx|txt|text)$/i
export const notebookLimits = { fileMb: 16, totalMb: 64, files: 10_000 } as const

/** The message names the file, the problem, and the remedy. */
export class NotesFileError extends Error {}

export function requireNotesFileSize(name: string, sizeBytes: number): void {
  if (sizeBytes <= notebookLimits.fileMb << 20) return
  throw new NotesFileError(
    `${name} is larger than the limit of ${notebookLimits.fileMb} MB. Split it into smaller files.`,
  )
}

/** Throws a {@link NotesFileError} if the file is not text, or is in another encoding. */
export function decodeNotes(name: string, bytes: Uint8Array): string {
  const text = decodeTextFile(bytes)
  const hasNul = text?.includes('\0') ?? (bytes.includes(0) && !isUnmarkedUtf16(bytes))
  if (hasNul || String.fromCharCode(...bytes.subarray(0, 4)) === '%PDF')
    throw new NotesFileError(
      `${name} is not a text file. Save it as Markdown or as plain text in UTF-8.`,
    )
  if (text === null) throw new NotesFileError(new TextEncodingError(name, bytes).message)
  return text
}
