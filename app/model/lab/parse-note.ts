/**
 * Parses a lab's lesson into its front matter, live blocks, footnote references, and word count.
 */
import {
  type FrontMatter,
  type FrontMatterItem,
  parseFrontMatter,
  parseStringList,
} from './front-matter.ts'
import { idMarkerPattern, validateMarkerIds } from './id-marker.ts'
import { suggestAlternatives } from './name-suggestions.ts'
import { createParseResult, type ParseResult } from './parse-result.ts'

export interface CourseSource {
  readonly course: string
  readonly section: string
}

/** A pane that is embedded in the lesson, such as `{run scenario="outage" show="latency"}`. */
export interface LessonLiveBlockDirective {
  readonly name: 'run' | 'topology' | 'sequence' | 'table'
  readonly settings: ReadonlyMap<string, string>
  /** The one-based line in the lesson file. */
  readonly line: number
}

/** A standard term that the lesson teaches, with its synonyms. */
export interface LessonTerm {
  readonly term: string
  readonly also: readonly string[]
}

/** A claim with the check that tests it, or with the reason why it turned out to be wrong. */
export type LessonClaim =
  | { readonly claim: string; readonly check: string }
  | { readonly claim: string; readonly wrong: string }

export interface ParsedNote {
  readonly title: string
  readonly summary: string
  readonly chapter: string
  /** The IDs of the prerequisite labs. */
  readonly after: readonly string[]
  readonly sources: readonly CourseSource[]
  readonly models: readonly string[]
  readonly doesNotModel: readonly string[]
  /** Present only in a lesson that follows the standard that `orrery verify` enforces. */
  readonly terms?: readonly LessonTerm[]
  readonly claims?: readonly LessonClaim[]
  /** The SQL queries that compute the lesson's live numbers, by name. */
  readonly figures: Readonly<Record<string, string>>
  /** The lesson without its front matter. */
  readonly markdown: string
  readonly blocks: readonly LessonLiveBlockDirective[]
  /** The distinct footnote numbers in the prose, in ascending order. */
  readonly footnotes: readonly number[]
  /** The number of words of prose, excluding code and live blocks. */
  readonly words: number
}

const keys = [
  'title',
  'summary',
  'chapter',
  'after',
  'sources',
  'models',
  'doesNotModel',
  'figures',
  'terms',
  'claims',
]
/** The settings that each block accepts. */
const blockSettings: Record<LessonLiveBlockDirective['name'], readonly string[]> = {
  run: ['scenario', 'variant', 'show', 'seed', 'knobs'],
  topology: ['scenario', 'variant', 'at'],
  sequence: ['scenario', 'variant', 'from', 'to', 'seed'],
  table: ['scenario', 'variant', 'service', 'name', 'at'],
}

/** Parses `note.md` and returns the lesson, or every error in the file. */
export function parseNote(text: string): ParseResult<ParsedNote> {
  const document = parseFrontMatter(text)
  if (!document.ok) return document
  const { head, body, bodyLine } = document.value
  const problems: string[] = []
  for (const key of head.keys()) {
    if (!keys.includes(key))
      problems.push(`unknown key "${key}": ${suggestAlternatives(key, keys)}`)
  }
  const blocks = readBlocks(body, bodyLine, problems)
  const prose = extractProse(body)
  problems.push(...validateMarkerIds(findPredictionIds(prose), 'prediction'))
  const note: ParsedNote = {
    title: readString(head, 'title', problems),
    summary: readString(head, 'summary', problems),
    chapter: readString(head, 'chapter', problems),
    after: readStrings(head, 'after', problems),
    sources: readSources(head, problems),
    models: readStrings(head, 'models', problems),
    doesNotModel: readStrings(head, 'doesNotModel', problems),
    ...(head.has('terms') ? { terms: readTerms(head, problems) } : {}),
    ...(head.has('claims') ? { claims: readClaims(head, problems) } : {}),
    figures: readFigures(head, problems),
    markdown: body.trim(),
    blocks,
    footnotes: findNumbers(prose, /\[(\d+)\](?![(:\d])/g),
    words: prose.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length,
  }
  return createParseResult(note, problems)
}

/** Returns the distinct numbers of `// [1]` markers in source comments, in ascending order. */
export function findCodeFootnotes(source: string): readonly number[] {
  return findNumbers(source, /\/\/.*?\[(\d+)\]/g)
}

/** Returns the IDs of the `{#id}` markers in quotations. */
function findPredictionIds(prose: string): string[] {
  const quoted = prose.split('\n').filter((line) => /^\s*>/.test(line))
  return quoted.flatMap((line) => [...line.matchAll(idMarkerPattern)].map((match) => match[1]!))
}

function findNumbers(text: string, pattern: RegExp): readonly number[] {
  const numbers = new Set<number>()
  for (const match of text.matchAll(pattern)) numbers.add(Number(match[1]))
  return [...numbers].sort((a, b) => a - b)
}

function readString(head: FrontMatter, key: string, problems: string[]): string {
  const value = head.get(key)
  if (typeof value === 'string') return value
  problems.push(`"${key}" is missing from the front matter, or is not one line of text.`)
  return ''
}

function readItems(head: FrontMatter, key: string): readonly FrontMatterItem[] {
  const value = head.get(key) ?? []
  return typeof value === 'string' ? [value] : value
}

function readStrings(head: FrontMatter, key: string, problems: string[]): readonly string[] {
  return readItems(head, key).flatMap((item) => {
    if (typeof item === 'string') return [item]
    problems.push(
      `"${key}" must be a list of strings. Put quotes around any item that contains a colon.`,
    )
    return []
  })
}

function readSources(head: FrontMatter, problems: string[]): readonly CourseSource[] {
  return readItems(head, 'sources').map((item) => {
    const course = typeof item === 'string' ? '' : (item.get('course') ?? '')
    const section = typeof item === 'string' ? '' : (item.get('section') ?? '')
    if (course === '' || section === '') {
      problems.push('each item in "sources" must have the form { course: …, section: … }.')
    }
    return { course, section }
  })
}

function readTerms(head: FrontMatter, problems: string[]): readonly LessonTerm[] {
  return readItems(head, 'terms').map((item) => {
    const fields = typeof item === 'string' ? new Map([['term', item]]) : item
    const term = fields.get('term')?.trim() ?? ''
    if (term === '' || [...fields.keys()].some((key) => key !== 'term' && key !== 'also'))
      problems.push('each item in "terms" must be a term or have the form { term: …, also: […] }.')
    return { term, also: parseStringList(fields.get('also') ?? '') }
  })
}

function readClaims(head: FrontMatter, problems: string[]): readonly LessonClaim[] {
  return readItems(head, 'claims').flatMap((item): LessonClaim[] => {
    if (typeof item !== 'string' && item.size === 2) {
      const [claim, check, wrong] = ['claim', 'check', 'wrong'].map((key) => item.get(key))
      if (claim && check) return [{ claim, check }]
      if (claim && wrong) return [{ claim, wrong }]
    }
    problems.push(
      'each item in "claims" must have the form { claim: …, check: … } or { claim: …, wrong: … }.',
    )
    return []
  })
}

function readFigures(head: FrontMatter, problems: string[]): Readonly<Record<string, string>> {
  const figures = new Map<string, string>()
  for (const item of readItems(head, 'figures')) {
    const fields = typeof item === 'string' ? [] : [...item]
    if (fields.length !== 1) {
      problems.push(
        'each item in "figures" must have the form "- name: select …", where the name contains only letters.',
      )
    }
    for (const [name, query] of fields) {
      if (figures.has(name)) problems.push(`"${name}" is defined more than once in "figures".`)
      figures.set(name, query)
    }
  }
  return Object.fromEntries(figures)
}

/** Yields the lines outside fenced code blocks, with their zero-based indexes. */
export function* iterateProseLines(body: string): Generator<[line: string, index: number]> {
  let fence = ''
  for (const [index, line] of body.split('\n').entries()) {
    const mark = /^\s*(```+|~~~+)/.exec(line)?.[1] ?? ''
    if (fence === '' && mark === '') yield [line, index]
    else if (fence === '') fence = mark
    else if (mark.startsWith(fence)) fence = ''
  }
}

function extractProse(body: string): string {
  const lines: string[] = []
  for (const [line] of iterateProseLines(body)) {
    if (!line.trim().startsWith('{')) lines.push(line.replace(/`[^`]*`/g, 'code'))
  }
  return lines.join('\n')
}

function readBlocks(
  body: string,
  bodyLine: number,
  problems: string[],
): readonly LessonLiveBlockDirective[] {
  const blocks: LessonLiveBlockDirective[] = []
  const names = Object.keys(blockSettings)
  for (const [line, index] of iterateProseLines(body)) {
    const match = /^\{(\w[\w-]*)(.*)\}$/.exec(line.trim())
    if (match === null) continue
    const [, name, rest] = match as unknown as [string, string, string]
    const location = `line ${bodyLine + index}`
    if (!names.includes(name)) {
      problems.push(`${location}: unknown block "${name}": ${suggestAlternatives(name, names)}`)
      continue
    }
    const block = name as LessonLiveBlockDirective['name']
    const settings = new Map<string, string>()
    const pattern = /\s([\w-]+)=(?:"([^"]*)"|([^\s"]+))/g
    for (const [, key, quoted, plain] of rest.matchAll(pattern))
      settings.set(key!, quoted ?? plain!)
    const remainder = rest.replace(pattern, '').trim()
    if (remainder !== '')
      problems.push(
        `${location}: expected a block setting of the form name="value", found "${remainder}".`,
      )
    for (const key of settings.keys()) {
      const valid = blockSettings[block]
      if (!valid.includes(key)) {
        problems.push(
          `${location}: {${block}} has no setting "${key}": ${suggestAlternatives(key, valid)}`,
        )
      }
    }
    blocks.push({ name: block, settings, line: bodyLine + index })
  }
  return blocks
}
