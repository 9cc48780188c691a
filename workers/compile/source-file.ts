import type { Program } from 'acorn'
import MagicString from 'magic-string'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'

/**
 * The kind of file to compile. Services are asynchronous and track call lines, and lab files define
 * data.
 */
export type CompiledFileKind = 'service' | 'lab'

/** Converts offsets in a text to lines and columns, both of which start at 1. */
export class SourceLineIndex {
  readonly #starts = [0]
  constructor(text: string) {
    for (const end of text.matchAll(/\r\n?|[\n\u2028\u2029]/g)) {
      this.#starts.push(end.index + end[0].length)
    }
  }

  /** Returns the line that contains the offset. */
  at(offset: number): number {
    let low = 0
    let high = this.#starts.length
    while (high - low > 1) {
      const middle = (low + high) >> 1
      if (this.#starts[middle]! <= offset) low = middle
      else high = middle
    }
    return low + 1
  }

  column(offset: number): number {
    return offset - this.#starts[this.at(offset) - 1]! + 1
  }

  /** Returns the offset at which a line starts. The line number is clamped to the text. */
  offset(line: number): number {
    return this.#starts[Math.min(Math.max(line, 1), this.#starts.length) - 1]!
  }
}

/** A file that is being compiled, with its JavaScript text, pending edits, and errors. */
export class SourceFile {
  readonly file: string
  readonly kind: CompiledFileKind
  readonly text: string
  readonly tree: Program
  readonly edits: MagicString
  readonly lines: SourceLineIndex
  readonly #problems: { offset: number; reason: string; problem: RunProblem }[] = []

  constructor(file: string, kind: CompiledFileKind, text: string, tree: Program) {
    this.file = file
    this.kind = kind
    this.text = text
    this.tree = tree
    this.edits = new MagicString(text)
    this.lines = new SourceLineIndex(text)
  }

  /**
   * Records a compile error. `reason` is the message without its location prefix or final period.
   */
  reportError(offset: number, code: 'syntax' | 'import', reason: string): void {
    const problem = createCompileProblem(this.file, code, this.lines.at(offset), reason)
    this.#problems.push({
      offset,
      reason,
      problem: { ...problem, column: this.lines.column(offset) },
    })
  }

  /** Returns the first occurrence of each error as one problem, or null if there is no error. */
  getProblem(): RunProblem | null {
    const distinct = this.#problems
      .toSorted((a, b) => a.offset - b.offset)
      .filter(
        (error, index, all) =>
          index ===
          all.findIndex(({ offset, reason }) => reason === error.reason || offset === error.offset),
      )
    return combineProblems(distinct.map(({ problem }) => problem))
  }

  /**
   * Removes code but keeps its line breaks. A semicolon keeps the surrounding statements separate.
   */
  blank(start: number, end: number): void {
    const breaks = this.text.slice(start, end).match(/\r\n?|[\n\u2028\u2029]/g) ?? []
    this.edits.update(start, end, [';', ...breaks].join(''))
  }

  /** Returns the offset after the next `token` at or after `from`, skipping comments. */
  findTokenEnd(token: string, from: number): number {
    const { text } = this
    let at = from
    while (at < text.length && !text.startsWith(token, at)) {
      if (text.startsWith('//', at)) at += text.slice(at).search(/[\r\n\u2028\u2029]/)
      else if (text.startsWith('/*', at)) at = text.indexOf('*/', at) + 2
      else at += 1
    }
    return at + token.length
  }
}

/** Creates a `Problem` whose message starts with the file and line. */
export function createCompileProblem(
  file: string,
  code: RunProblem['code'],
  line: number,
  reason: string,
): RunProblem {
  return { code, message: `${file}, line ${line}: ${reason}.`, file, line }
}

/** Combines compile errors into one problem, which has the location of the first. */
export function combineProblems(problems: readonly RunProblem[]): RunProblem | null {
  const all = problems.flatMap((problem) => problem.parts ?? problem)
  const parts = [...new Map(all.map((part) => [part.message, part])).values()]
  if (parts.length <= 1) return parts[0] ?? null
  return { ...parts[0]!, message: parts.map(({ message }) => message).join('\n'), parts }
}
