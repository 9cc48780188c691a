/** Applies the text replacements that define an exercise's solution and its wrong answers. */
import { isModuleFile, moduleNameRule } from '../lab/lab-files.ts'
import type { Edit } from '../sdk/orrery.d.ts'

/**
 * Returns the new contents of the files that `edits` change. An empty `find` creates a module.
 * Throws if any other `find` text does not occur exactly once, which is a mistake in the lab.
 */
export function applyExerciseEdits(
  services: Readonly<Record<string, string>>,
  edits: readonly Edit[],
): Record<string, string> {
  const edited: Record<string, string> = {}
  for (const { file, find, put } of edits) {
    const text = edited[file] ?? services[file]
    if (find === '') {
      if (text !== undefined) throw new Error(`Cannot create ${file} because it already exists.`)
      if (!isModuleFile(file)) throw new Error(`Cannot create ${file}. ${moduleNameRule}`)
      edited[file] = put
      continue
    }
    if (text === undefined) throw new Error(`Cannot edit ${file} because the file does not exist.`)
    const count = text.split(find).length - 1
    if (count !== 1)
      throw new Error(`“${find}” must occur once in ${file}, but it occurs ${count} times.`)
    edited[file] = text.replace(find, () => put)
  }
  return edited
}
