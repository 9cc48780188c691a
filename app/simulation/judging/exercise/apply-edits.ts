/** Applies the text replacements that define an exercise's solution and its wrong answers. */
import { isModuleFile, moduleNameRule } from '../../../model/lab/lab-files.ts'
import type { Edit } from '../../../model/sdk/orrery.d.ts'
import { applyHunk } from './apply-hunk.ts'
import { PatchError } from './parse-patch.ts'

/**
 * Returns the new contents of the files that `edits` change. An empty `find` creates a module.
 * Throws if any other `find` text does not occur exactly once, which is a mistake in the lab. For
 * an edit from a patch, the error is a {@link PatchError}.
 */
export function applyExerciseEdits(
  services: Readonly<Record<string, string>>,
  edits: readonly Edit[],
): Record<string, string> {
  const edited: Record<string, string> = {}
  for (const edit of edits) {
    const { file, find, put, hunk } = edit
    const text = edited[file] ?? services[file]
    if (find === '') {
      if (text !== undefined)
        throw createError(edit, `Cannot create ${file} because it already exists.`)
      if (!isModuleFile(file)) throw new Error(`Cannot create ${file}. ${moduleNameRule}`)
      edited[file] = put
      continue
    }
    if (text === undefined)
      throw createError(edit, `Cannot edit ${file} because the file does not exist.`)
    if (hunk !== undefined) {
      edited[file] = applyHunk(text, edit, hunk)
      continue
    }
    const count = text.split(find).length - 1
    if (count !== 1)
      throw new Error(`“${find}” must occur once in ${file}, but it occurs ${count} times.`)
    edited[file] = text.replace(find, () => put)
  }
  return edited
}

function createError({ hunk }: Edit, reason: string): Error {
  return hunk === undefined ? new Error(reason) : new PatchError(hunk.patch, hunk.line, reason)
}
