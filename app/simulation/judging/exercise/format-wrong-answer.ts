/** Writes a wrong answer as its difference from the nearest correct answer or the starting code. */
import type { LabFileMap } from '../../../model/lab/lab-files.ts'
import { defaultBase, sectionMarker, type WrongAnswerSection } from './answer-patches.ts'
import { applyExerciseEdits } from './apply-edits.ts'
import { defaultContextLines, formatPatch } from './format-patch.ts'
import { PatchError, parsePatch } from './parse-patch.ts'

/**
 * Returns a section of `wrong.patch`. `code` and each of `bases` contain all files. The bases must
 * include the starting code, because a patch cannot delete a module that another base has added.
 */
export function formatWrongAnswer(
  { name, title, told, comments }: Pick<WrongAnswerSection, 'name' | 'title' | 'told' | 'comments'>,
  code: LabFileMap,
  bases: ReadonlyMap<string, LabFileMap>,
): string {
  const candidates = [...bases]
    .filter(([, files]) => Object.keys(files).every((file) => Object.hasOwn(code, file)))
    .map(([base, files]) => ({ base, diff: formatShortPatch(files, code) }))
    .filter(({ diff }) => diff !== '')
  const countLines = (text: string) => text.split('\n').length
  const { base, diff } = candidates.sort((a, b) => countLines(a.diff) - countLines(b.diff))[0]!
  const header = [
    `${sectionMarker} ${name}`,
    ...comments,
    `title: ${title}`,
    `told: ${told}`.trimEnd(),
    ...(base === defaultBase ? [] : [`base: ${base}`]),
  ]
  return `${header.join('\n')}\n${diff}`
}

/** Uses the least context that locates each hunk without its line number, which can go stale. */
function formatShortPatch(base: LabFileMap, code: LabFileMap): string {
  for (let contextLines = 1; contextLines < defaultContextLines; contextLines++) {
    const patch = formatPatch(base, code, contextLines)
    if (isUnambiguous(base, patch)) return patch
  }
  return formatPatch(base, code)
}

function isUnambiguous(base: LabFileMap, patch: string): boolean {
  try {
    const edits = parsePatch('', patch)
    applyExerciseEdits(
      base,
      edits.map((edit) => ({ ...edit, hunk: { ...edit.hunk!, targetLine: 0 } })),
    )
    return true
  } catch (error) {
    if (error instanceof PatchError) return false
    throw error
  }
}
