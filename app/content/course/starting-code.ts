/** Derives the code in which a learner writes an experiment from the code that it suggests. */
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import type { CodeChange } from '../lesson/code-change.ts'
import { type CodeExcerptSettings, findCodeExcerpt } from '../lesson/code-excerpts.ts'

/** The part of a suggested change that is left to the learner. */
export interface CodeGap {
  /** Selects the lines of the suggested code to remove. Without it, the note's own code is used. */
  readonly lines: CodeExcerptSettings | undefined
  /** The paragraphs of the comment that states the goal. */
  readonly task: readonly string[]
  /** The code that replaces the removed lines. */
  readonly stub: readonly string[]
  /** The start of the line that the comment precedes, instead of the first line that changes. */
  readonly above: string | undefined
  /** The start of a comment that the draft omits, because it tells the answer. */
  readonly hidden: string | undefined
  /** Markdown that says what to write. */
  readonly hint: string | undefined
}

export interface StartingCode {
  /** The files that differ from the note's variant. */
  readonly code: LabFileMap
  /** The place of the cursor. */
  readonly file: string
  readonly line: number
}

const taskLabel = 'Your turn:'
const maxStatementLines = 12
/** A longer comment would wrap in the editor next to a note in a small window. */
const commentColumns = 72

function formatTask(task: readonly string[], indentation: string): string[] {
  const row = new RegExp(`\\S.{0,${commentColumns - indentation.length - 4}}(?= |$)|\\S+`, 'g')
  return task
    .flatMap((text, index) => (index === 0 ? `${taskLabel} ${text}` : text).match(row) ?? [])
    .map((text) => `${indentation}// ${text}`)
}

/** Returns the place of the first difference. `code` has only the files that change. */
export function findFirstChange(
  original: LabFileMap,
  code: LabFileMap,
): Omit<StartingCode, 'code'> {
  const [file, text] = Object.entries(code)[0]!
  const before = (original[file] ?? '').split('\n')
  const index = text.split('\n').findIndex((line, at) => line !== before[at])
  return { file, line: Math.max(index, 0) + 1 }
}

/** Returns null if the change is too long to write, and an error message if the gap is invalid. */
export function createStartingCode(
  { change, gap }: { readonly change: CodeChange; readonly gap?: CodeGap | undefined },
  original: LabFileMap,
  suggested: LabFileMap,
): StartingCode | string | null {
  if (gap?.lines === undefined && 'variant' in change) return null
  if (gap === undefined) return { code: {}, ...findFirstChange(original, suggested) }
  const start = gap.lines
    ? removeSolution(gap.lines, gap, original, suggested)
    : markPlace(gap, original, suggested)
  return typeof start === 'string' || !gap.hidden ? start : removeComment(start, gap.hidden)
}

function markPlace(
  { above, task }: CodeGap,
  original: LabFileMap,
  suggested: LabFileMap,
): StartingCode | string {
  const { file, line } = findFirstChange(original, suggested)
  const excerpt = above ? findCodeExcerpt({ file, from: above }, original) : { firstLine: line }
  if (typeof excerpt === 'string') return `In "above": ${excerpt}`
  return replaceLines(original, { code: {}, file, line: excerpt.firstLine }, 0, task, [])
}

function removeComment({ code, file, line }: StartingCode, from: string): StartingCode | string {
  const excerpt = findCodeExcerpt({ file, from }, code)
  if (typeof excerpt === 'string') return `In "hide": ${excerpt}`
  // The goal can follow the comment directly.
  const count = excerpt.text
    .split('\n')
    .findIndex((text) => !text.startsWith('//') || text.includes(taskLabel))
  if (count < 1) return 'In "hide": Name a comment that starts with // and precedes a statement.'
  const lines = code[file]!.split('\n').toSpliced(excerpt.firstLine - 1, count)
  return {
    code: { ...code, [file]: lines.join('\n') },
    file,
    line: excerpt.firstLine < line ? line - count : line,
  }
}

function removeSolution(
  settings: CodeExcerptSettings,
  gap: CodeGap,
  original: LabFileMap,
  suggested: LabFileMap,
): StartingCode | string {
  const files = { ...original, ...suggested }
  const excerpt = findCodeExcerpt(settings, files)
  if (typeof excerpt === 'string') return `In "write": ${excerpt}`
  const count = excerpt.text.split('\n').filter((line) => /^(?!\s*\/\/).*\w/.test(line)).length
  if (count > maxStatementLines)
    return `"write" leaves ${count} lines to the learner. Select at most ${maxStatementLines}.`
  const place = { code: suggested, file: excerpt.file, line: excerpt.firstLine }
  const stub = gap.stub.length > 0 ? gap.stub : ['']
  return replaceLines(files, place, excerpt.lineNumbers.length, gap.task, stub)
}

function replaceLines(
  files: LabFileMap,
  { code, file, line }: StartingCode,
  count: number,
  task: readonly string[],
  stub: readonly string[],
): StartingCode {
  const lines = files[file]!.split(/\r?\n/)
  const indentation = /^ */.exec(lines[line - 1] ?? '')![0]
  const comment = formatTask(task, indentation)
  lines.splice(line - 1, count, ...comment, ...stub.map((text) => indentation + text))
  return { code: { ...code, [file]: lines.join('\n') }, file, line: line + comment.length }
}
