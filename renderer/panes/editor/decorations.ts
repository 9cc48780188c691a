/** Computes editor decorations for footnotes, the executing line, and problems. */
import type { RunProblem, RunWarning } from '../../../app/model/protocol/run-types.ts'
import { t } from '../../base/i18n/translate.ts'
import { parseCodeFootnotes } from '../lesson/footnotes.ts'

/** The execution position in a file at the selected event. */
export interface ExecutionPosition {
  readonly file: string
  /** The 1-based line of the selected event. */
  readonly line: number
  /** The lines that the same handler has already executed. */
  readonly executedLines: readonly number[]
  /** A short description of the event. */
  readonly text: string
  /** The index of the service in the lab, which determines its color. */
  readonly service: number
  readonly failed: boolean
}

export interface EditorLineMark {
  readonly line: number
  readonly kind:
    | 'footnote'
    | 'executing'
    | 'ran'
    | 'changed'
    | 'exception'
    | 'subject'
    | 'step'
    | 'value'
    | 'count'
    | 'unexecuted'
  /** Displayed after the code on the line, or before its number for a count. */
  readonly text?: string
  readonly hover?: string
  readonly color?: string
}

/** Answers questions about the recorded run of the displayed file. */
export interface LineInspector {
  selectLine(line: number): void
  /** Resolves to null if no value was recorded. */
  describeVariable(
    line: number,
    path: readonly string[],
  ): Promise<{ text: string; moment: string } | null>
}

/** Returns the CSS class for a service index: `s1` to `s9`, or `s0` for no service. */
export function getServiceColorClass(service: number): string {
  return service < 0 ? 's0' : `s${(service % 9) + 1}`
}

/** `footnotes` contains the footnote numbers that the lesson refers to. */
export function computeEditorLineMarks(
  file: string,
  source: string,
  footnotes: ReadonlySet<number>,
  executing: ExecutionPosition | null,
): EditorLineMark[] {
  const lineCount = source.split('\n').length
  const marks: EditorLineMark[] = []
  for (const { number, line } of parseCodeFootnotes(source)) {
    if (!footnotes.has(number)) continue
    marks.push({ line, kind: 'footnote', hover: t('editor.footnoteLink', { number }) })
  }
  // The code may have been edited since the run, so the line may no longer exist.
  if (!executing || executing.file !== file || executing.line > lineCount) return marks
  const color = executing.failed ? 'fail' : getServiceColorClass(executing.service)
  for (const line of executing.executedLines) {
    if (line !== executing.line && line <= lineCount) {
      marks.push({ line, kind: 'ran', color: getServiceColorClass(executing.service) })
    }
  }
  marks.push({ line: executing.line, kind: 'executing', color, text: executing.text })
  return marks
}

/** Returns the annotation for the executing line, or null if there is none. */
export function findExecutingLineAnnotation(
  marks: readonly EditorLineMark[],
): (EditorLineMark & { text: string; color: string }) | null {
  const mark = marks.find(({ kind, text }) => kind === 'executing' && text)
  return mark ? { ...mark, text: mark.text!, color: mark.color! } : null
}

/** A problem with a source location that the user can navigate to. */
export interface LocatedProblem {
  readonly file: string
  readonly line: number
  readonly column: number
  readonly message: string
  /** True for a warning, as opposed to an error. */
  readonly isWarning?: boolean
}

/**
 * Removes the prefix from a path such as `retry/services/shop.ts` or `retry/lab.ts`. Any other
 * folder is part of a module's name, so `lib/shop.ts` is not confused with `shop.ts`.
 */
function stripLabFolder(path: string): string {
  return path.replace(/^(?:[^/]+\/)?services\/|^[^/]+\/(?=(?:lab|checks|exercises)\.ts$)/, '')
}

/** Returns the problems that have a location in one of `files`, without duplicates. */
export function locateProblems(
  problems: readonly (RunProblem | RunWarning)[],
  files: readonly string[],
): LocatedProblem[] {
  const located = new Map<string, LocatedProblem>()
  const separate = problems.flatMap<RunProblem | RunWarning>(
    (problem) => ('parts' in problem && problem.parts) || problem,
  )
  for (const problem of separate) {
    const { file, line, message } = problem
    const name = file === undefined || files.includes(file) ? file : stripLabFolder(file)
    if (name === undefined || line === undefined || !files.includes(name)) continue
    const key = `${name} ${line} ${message}`
    if (located.has(key)) continue
    const location = { file: name, line, message }
    if (!('code' in problem)) located.set(key, { ...location, column: 1, isWarning: true })
    else located.set(key, { ...location, column: problem.column ?? 1 })
  }
  return [...located.values()]
}
