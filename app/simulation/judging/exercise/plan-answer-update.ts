/** Determines the patches to write when an author saves an answer in an exercise's folder. */
import type { LabFileMap } from '../../../model/lab/lab-files.ts'
import { getPatchPath } from '../../../model/lab/patch-files.ts'
import type { Edit } from '../../../model/sdk/orrery.d.ts'
import { isWrongAnswerName, type WrongAnswerSection } from './answer-patches.ts'
import { applyExerciseEdits } from './apply-edits.ts'
import {
  isAlternativeName,
  listBaseNames,
  readBaseEdits,
  readWrongAnswers,
  resolveWrongAnswerEdits,
  wrongPatchName,
} from './exercise-folder.ts'
import { formatPatch } from './format-patch.ts'
import { formatWrongAnswer } from './format-wrong-answer.ts'
import { PatchError } from './parse-patch.ts'

/** The solution, an alternative, or a wrong answer. A header field that is omitted is kept. */
export interface SavedAnswer {
  readonly name: string
  readonly title?: string
  readonly told?: string
  /** All files of the answer, which must differ from the starting code. */
  readonly code: LabFileMap
}

export interface AnswerUpdate {
  /** The new text of the patches, by path within the lab. */
  readonly files: LabFileMap
  readonly warnings: readonly string[]
}

/** Throws a {@link PatchError} if `wrong.patch` is malformed. */
export function planAnswerUpdate(
  lab: LabFileMap,
  exercise: string,
  startingCode: LabFileMap,
  answer: SavedAnswer,
): AnswerUpdate {
  const plan = isWrongAnswerName(answer.name) ? planWrongAnswer : planCorrectAnswer
  return plan(lab, exercise, startingCode, answer)
}

function planWrongAnswer(
  lab: LabFileMap,
  exercise: string,
  startingCode: LabFileMap,
  { name, code, ...fields }: SavedAnswer,
): AnswerUpdate {
  const file = getPatchPath(exercise, wrongPatchName)
  const previous = readWrongAnswers(lab, exercise).find((section) => section.name === name)
  const title = fields.title ?? previous?.title ?? deriveTitle(name)
  const told = fields.told ?? previous?.told ?? ''
  const header = { name, title, told, comments: previous?.comments ?? [] }
  const section = formatWrongAnswer(header, code, resolveBases(lab, exercise, startingCode))
  const warning = `${name} has no expected message, so any rejection passes verification. Set one with --told, or in ${file}.`
  return {
    files: { [file]: writeSection(lab[file] ?? '', section, previous) },
    warnings: told === '' ? [warning] : [],
  }
}

/**
 * A wrong answer follows the changes to its base as long as its diff applies. Otherwise, it keeps
 * its code and receives a new diff, because the old base is needed to recover that code.
 */
function planCorrectAnswer(
  lab: LabFileMap,
  exercise: string,
  startingCode: LabFileMap,
  answer: SavedAnswer,
): AnswerUpdate {
  const file = getPatchPath(exercise, answer.name)
  const header = isAlternativeName(answer.name) ? formatHeader(lab[file] ?? '', answer) : ''
  const files = { [file]: header + formatPatch(startingCode, answer.code) }
  const bases = resolveBases({ ...lab, ...files }, exercise, startingCode)
  const wrongFile = getPatchPath(exercise, wrongPatchName)
  const warnings: string[] = []
  // The last section is replaced first, so that the line numbers of the others remain valid.
  for (const section of readWrongAnswers(lab, exercise).reverse()) {
    if (section.base !== answer.name || tryApply(answer.code, () => section.edits)) continue
    const code = tryApply(startingCode, () => resolveWrongAnswerEdits(lab, exercise, section))
    const problem = `${section.name} does not apply to the new ${answer.name}`
    if (code === null) {
      warnings.unshift(`${problem}. Update it in ${wrongFile}.`)
      continue
    }
    const text = formatWrongAnswer(section, code, bases)
    files[wrongFile] = writeSection(files[wrongFile] ?? lab[wrongFile]!, text, section)
    warnings.unshift(`${problem}, so its diff was rewritten to keep its previous code.`)
  }
  return { files, warnings }
}

function formatHeader(previous: string, { name, title }: SavedAnswer): string {
  const previousTitle = /^title:(.*)/m.exec(previous)?.[1]?.trim()
  const comments = previous.match(/^#.*\n/gm) ?? []
  return `${comments.join('')}title: ${title ?? (previousTitle || deriveTitle(name))}\n`
}

/** Turns `wrong-no-retry` into `No retry`. */
function deriveTitle(name: string): string {
  const words = name.split('-').slice(1).join(' ').trim() || name
  return words.charAt(0).toUpperCase() + words.slice(1)
}

/** Returns the code of each base. It omits a base whose own patch does not apply. */
function resolveBases(
  lab: LabFileMap,
  exercise: string,
  startingCode: LabFileMap,
): Map<string, LabFileMap> {
  const bases = new Map<string, LabFileMap>()
  for (const name of listBaseNames(lab, exercise)) {
    const code = tryApply(startingCode, () => readBaseEdits(lab, exercise, name))
    if (code !== null) bases.set(name, code)
  }
  return bases
}

/** Returns all files after the edits, or null if the edits are malformed or do not apply. */
function tryApply(code: LabFileMap, readEdits: () => readonly Edit[]): LabFileMap | null {
  try {
    return { ...code, ...applyExerciseEdits(code, readEdits()) }
  } catch (error) {
    if (error instanceof PatchError) return null
    throw error
  }
}

/** Replaces `previous` with a new section, or appends the section. A blank line separates two. */
export function writeSection(text: string, section: string, previous?: WrongAnswerSection): string {
  if (previous === undefined)
    return text.trim() === '' ? section : `${text.replace(/(?<!\n)\n*$/, '')}\n\n${section}`
  const lines = text.split('\n')
  const before = lines.slice(0, previous.line - 1).map((line) => `${line}\n`)
  const after = lines.slice(previous.line - 1 + previous.lineCount).join('\n')
  return before.join('') + section + (after === '' ? '' : `\n${after}`)
}
