/** Parses the patches that have a header: an alternative solution, and the wrong answers. */
import { formatList } from '../../../model/lab/name-suggestions.ts'
import { normalizeText } from '../../../model/lab/normalize-text.ts'
import type { AlternativeSolution, Edit } from '../../../model/sdk/orrery.d.ts'
import { PatchError, parsePatch } from './parse-patch.ts'

/** One answer in `wrong.patch`. */
export interface WrongAnswerSection {
  readonly name: string
  readonly title: string
  readonly told: string
  /** The name of the patch whose result `edits` apply to. */
  readonly base: string
  readonly edits: readonly Edit[]
  /** The lines of the file at which the section starts and at which it names its base. */
  readonly line: number
  readonly baseLine: number
  readonly lineCount: number
  /** The lines of the header that start with `#`. */
  readonly comments: readonly string[]
}

interface Header {
  readonly fields: ReadonlyMap<string, { readonly value: string; readonly line: number }>
  readonly comments: readonly string[]
  readonly lineCount: number
}

/** Starts the first line of a wrong answer. No line of a hunk can start with it. */
export const sectionMarker = '==='
/** The base of a wrong answer that does not name one. */
export const defaultBase = 'solution'

export const isWrongAnswerName = (name: string): boolean => /^wrong-[a-z0-9-]+$/.test(name)

const splitLines = (text: string): string[] => normalizeText(text).replace(/\n$/, '').split('\n')
const isCommentOrBlank = (line: string): boolean => line.startsWith('#') || line.trim() === ''

/** Reads `key: value` lines and comments up to the start of the diff. */
function parseHeader(
  file: string,
  lines: readonly string[],
  firstLine: number,
  keys: readonly string[],
): Header {
  const diffStart = lines.findIndex((text) => /^(--- |diff |@@ )/.test(text))
  const header = diffStart === -1 ? lines : lines.slice(0, diffStart)
  const fields = new Map<string, { value: string; line: number }>()
  for (const [index, text] of header.entries()) {
    if (isCommentOrBlank(text)) continue
    const line = firstLine + index
    const [, key = '', value = ''] = /^(\w+):(.*)$/.exec(text) ?? []
    if (!keys.includes(key)) {
      const names = formatList(keys.map((name) => `"${name}:"`))
      const reason = `“${text}” is not a header field. The header can contain ${names}. Start a comment with #.`
      throw new PatchError(file, line, reason)
    }
    if (fields.has(key))
      throw new PatchError(file, line, `The header sets "${key}:" twice. Remove one of the lines.`)
    fields.set(key, { value: value.trim(), line })
  }
  const comments = header.filter((text) => text.startsWith('#'))
  return { fields, comments, lineCount: header.length }
}

function requireTitle(file: string, line: number, { fields }: Header): string {
  const title = fields.get('title')?.value
  if (title) return title
  const reason = 'The answer has no title. Add a line such as "title: Use a timer" before the diff.'
  throw new PatchError(file, line, reason)
}

/** Parses an `alternative-*.patch` file. Throws a {@link PatchError}. */
export function parseAlternative(file: string, text: string): AlternativeSolution {
  const header = parseHeader(file, splitLines(text), 1, ['title'])
  return { title: requireTitle(file, 1, header), edits: parsePatch(file, text) }
}

/** Parses `wrong.patch` without applying it. Throws a {@link PatchError}. */
export function parseWrongAnswers(file: string, text: string): WrongAnswerSection[] {
  const lines = splitLines(text)
  const starts = lines.flatMap((line, index) => (line.startsWith(sectionMarker) ? index : []))
  const stray = lines.slice(0, starts[0]).findIndex((line) => !isCommentOrBlank(line))
  if (stray !== -1) {
    const reason = `Expected the name of a wrong answer, such as "${sectionMarker} wrong-no-retry".`
    throw new PatchError(file, stray + 1, reason)
  }
  const sections = starts.map((start, index) =>
    parseSection(file, lines.slice(start, starts[index + 1]), start + 1),
  )
  for (const { name, line } of sections) {
    const first = sections.find((other) => other.name === name)!
    if (first.line === line) continue
    throw new PatchError(
      file,
      line,
      `Line ${first.line} already uses the name ${name}. Rename one of the answers.`,
    )
  }
  return sections
}

function parseSection(file: string, lines: readonly string[], line: number): WrongAnswerSection {
  const name = lines[0]!.slice(sectionMarker.length).trim()
  if (!isWrongAnswerName(name)) {
    const reason = `“${name}” is not a valid name. Use lowercase letters, digits, and hyphens after wrong-, as in "${sectionMarker} wrong-no-retry".`
    throw new PatchError(file, line, reason)
  }
  const header = parseHeader(file, lines.slice(1), line + 1, ['title', 'told', 'base'])
  const title = requireTitle(file, line, header)
  const told = header.fields.get('told')?.value
  if (told === undefined) {
    const reason = `${name} has no expected message. Add "told:" and a part of the message that must reject the answer.`
    throw new PatchError(file, line, reason)
  }
  const diffStart = 1 + header.lineCount
  const edits = parsePatch(file, `${lines.slice(diffStart).join('\n')}\n`, line + diffStart)
  if (edits.length === 0)
    throw new PatchError(file, line, `${name} has no changes. Add a diff after its header.`)
  const { value: base = defaultBase, line: baseLine = line } = header.fields.get('base') ?? {}
  const { comments } = header
  return { name, title, told, base, edits, line, baseLine, lineCount: lines.length, comments }
}
