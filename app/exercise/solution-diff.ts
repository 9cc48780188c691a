/** A solution as a diff: the lines that go and come, with a few around them. */
import type { Edit } from '../sdk/orrery.d.ts'
import { editedFiles } from './edits.ts'

/** A line as both files have it, as only the first has it, or as only the second. */
export interface DiffLine {
  readonly sign: ' ' | '-' | '+'
  readonly text: string
}

/** A place where a file changes. */
export interface Change {
  readonly file: string
  /** Where its first line stands in the file as it was, from 1. */
  readonly line: number
  readonly lines: readonly DiffLine[]
}

/** Unchanged lines shown around a change. */
const around = 2

/** What `edits` change, file by file; throws as {@link editedFiles} does. */
export function changesOf(
  services: Readonly<Record<string, string>>,
  edits: readonly Edit[],
): Change[] {
  return Object.entries(editedFiles(services, edits)).flatMap(([file, text]) =>
    places(aligned(services[file]!.split('\n'), text.split('\n'))).map((place) => {
      return { file, ...place }
    }),
  )
}

/** Returns the places where two versions of one file differ. */
export function diffTexts(before: string, after: string): Omit<Change, 'file'>[] {
  return places(aligned(before.split('\n'), after.split('\n')))
}

/** Both texts in one, with as few lines that go or come as there can be. */
function aligned(before: readonly string[], after: readonly string[]): DiffLine[] {
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && before[head] === after[head]) head++
  let foot = 0
  while (foot < shorter - head && before.at(-1 - foot) === after.at(-1 - foot)) foot++
  const same = (lines: readonly string[]) => lines.map((text) => ({ sign: ' ', text }) as const)
  return [
    ...same(before.slice(0, head)),
    ...differing(before.slice(head, before.length - foot), after.slice(head, after.length - foot)),
    ...same(before.slice(before.length - foot)),
  ]
}

function differing(before: readonly string[], after: readonly string[]): DiffLine[] {
  // shared[i][j]: how many lines `before` from i on and `after` from j on can have in common.
  const shared = Array.from({ length: before.length + 1 }, () => new Uint32Array(after.length + 1))
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      const [here, below] = [shared[i]!, shared[i + 1]!]
      here[j] = before[i] === after[j] ? below[j + 1]! + 1 : Math.max(below[j]!, here[j + 1]!)
    }
  }
  const lines: DiffLine[] = []
  let i = 0
  let j = 0
  while (i < before.length || j < after.length) {
    if (i < before.length && before[i] === after[j]) {
      lines.push({ sign: ' ', text: before[i]! })
      i++
      j++
    } else if (
      j === after.length ||
      (i < before.length && shared[i + 1]![j]! >= shared[i]![j + 1]!)
    )
      lines.push({ sign: '-', text: before[i++]! })
    else lines.push({ sign: '+', text: after[j++]! })
  }
  return lines
}

/** The parts that change, each with the lines around it; parts that touch are one. */
function places(lines: readonly DiffLine[]): Omit<Change, 'file'>[] {
  const isNear = lines.map((_, at) =>
    lines.slice(Math.max(0, at - around), at + around + 1).some(({ sign }) => sign !== ' '),
  )
  const found: { line: number; lines: DiffLine[] }[] = []
  let line = 1
  lines.forEach((one, at) => {
    if (isNear[at] && !isNear[at - 1]) found.push({ line, lines: [] })
    if (isNear[at]) found.at(-1)!.lines.push(one)
    if (one.sign !== '+') line++
  })
  return found
}
