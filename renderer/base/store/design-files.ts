/** Derives the files of a design from the state of the lab that represents its challenge. */
import type { LabContents } from '../../../app/contract/api.ts'
import { type FileTextsByName, getUserFiles, userVariant } from './variant-files.ts'

/** Returns all files of a design, including those that still have their starting text. */
export function getDesignFiles(
  contents: LabContents,
  edits: FileTextsByName,
  variant = userVariant,
): FileTextsByName {
  if (variant !== userVariant) return contents.variants[variant] ?? {}
  return getUserFiles(contents, edits)
}
