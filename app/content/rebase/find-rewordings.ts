/**
 * Finds the names and comments that a change to a lab has replaced. A merge changes only the lines
 * that two versions share, but an answer can also use an old name in the lines that it adds.
 */
import type { Node } from '@babel/types'
import { knobCallPattern } from '../../model/lab/code-changes.ts'
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import { parseCode } from './normalize-code.ts'

/** Each map leads from an old text to its replacement. */
export interface Rewordings {
  readonly variables: ReadonlyMap<string, string>
  readonly knobs: ReadonlyMap<string, string>
  readonly comments: ReadonlyMap<string, string>
}

interface Occurrence {
  readonly text: string
  readonly start: number
  readonly end: number
  readonly isDeclaration?: boolean
  readonly isShorthand?: boolean
}

type Occurrences = Record<keyof Rewordings, Occurrence[]>

const propertyNameKeys = ['key', 'property']

function listOccurrences(source: string): Occurrences {
  const found: Occurrences = { variables: [], knobs: [], comments: [] }
  const file = parseCode(source)
  if (file === null) return found
  const visit = (node: Node, parent: Record<string, unknown>, key: string): void => {
    if (node.type === 'Identifier' && (parent.computed || !propertyNameKeys.includes(key))) {
      const [text, start] = [node.name, node.start!]
      const isDeclaration = key === 'id' || key === 'params'
      const isShorthand = parent.shorthand === true
      // The imported and the local name of an import can be the same text.
      if (found.variables.at(-1)?.start !== start)
        found.variables.push({ text, start, end: start + text.length, isDeclaration, isShorthand })
    }
    for (const [name, value] of Object.entries(node))
      for (const child of [value].flat()) if (child?.type) visit(child, { ...node }, name)
  }
  visit(file.program, {}, '')
  for (const { 0: call, 1: text = '', index } of source.matchAll(knobCallPattern)) {
    const start = index + call.lastIndexOf(text)
    found.knobs.push({ text, start, end: start + text.length })
  }
  for (const comment of file.comments ?? []) {
    const last = found.comments.at(-1)
    const isContinued = last && /^\r?\n *$/.test(source.slice(last.end, comment.start!))
    const start = isContinued ? found.comments.pop()!.start : comment.start!
    found.comments.push({ text: source.slice(start, comment.end!), start, end: comment.end! })
  }
  return found
}

/** The number of tokens on each side that identify the place of a name or a comment. */
const contextTokens = 3

/** Lists the texts of one kind that `files` has and `others` lacks, each with its surroundings. */
function listExclusive(
  kind: keyof Rewordings,
  files: readonly Source[],
  others: readonly Source[],
) {
  const listTexts = (sources: readonly Source[], kinds: readonly (keyof Rewordings)[]) =>
    new Set(sources.flatMap((it) => kinds.flatMap((name) => it[name].map(({ text }) => text))))
  const names = listTexts(others, ['variables', 'knobs'])
  const ownNames = listTexts(files, ['variables', 'knobs'])
  const shared = listTexts(others, [kind])
  // Other names can have changed too, and a formatter adds and removes commas.
  const listTokens = (code: string) =>
    (code.match(/[\w$]+|[^\s,;]/g) ?? []).map((it) =>
      ownNames.has(it) && !names.has(it) ? '' : it,
    )
  return files.flatMap(({ file, code, [kind]: occurrences }) =>
    occurrences
      .filter(({ text, isDeclaration = true }) => isDeclaration && !shared.has(text))
      .map(({ text, start, end }) => {
        const before = listTokens(code.slice(0, start)).slice(-contextTokens)
        const after = listTokens(code.slice(end)).slice(0, contextTokens)
        return { text, context: JSON.stringify([file, before, after]) }
      }),
  )
}

interface Source extends Occurrences {
  readonly file: string
  /** The text with spaces in place of its comments. */
  readonly code: string
}

function readSource([file, text]: readonly [string, string]): Source {
  const occurrences = listOccurrences(text)
  const blanks = occurrences.comments.map((it) => ({ ...it, text: ' '.repeat(it.text.length) }))
  return { ...occurrences, file, code: replaceRanges(text, blanks) }
}

function replaceRanges(source: string, replacements: readonly Occurrence[]): string {
  return replacements
    .toSorted((a, b) => b.start - a.start)
    .reduce((all, { text, start, end }) => all.slice(0, start) + text + all.slice(end), source)
}

/** A text counts as replaced if it is gone, and exactly one new text has the same surroundings. */
export function findRewordings(before: LabFileMap, after: LabFileMap): Rewordings {
  const oldSources = Object.entries(before).map(readSource)
  const newSources = Object.entries(after).map(readSource)
  const pair = (kind: keyof Rewordings): Map<string, string> => {
    const removed = listExclusive(kind, oldSources, newSources)
    const added = listExclusive(kind, newSources, oldSources)
    const listAt = (items: typeof added, context: string) => [
      ...new Set(items.filter((item) => item.context === context).map(({ text }) => text)),
    ]
    return new Map(
      removed.flatMap(({ text, context }) => {
        const [replacement, ...rivals] = listAt(added, context)
        const isUnique = rivals.length === 0 && listAt(removed, context).length === 1
        return replacement !== undefined && isUnique ? [[text, replacement] as const] : []
      }),
    )
  }
  return { variables: pair('variables'), knobs: pair('knobs'), comments: pair('comments') }
}

/** A variable keeps its name in a file that already uses the new name for something else. */
export function applyRewordings(source: string, rewordings: Rewordings): string {
  const kinds = ['variables', 'knobs', 'comments'] as const
  if (kinds.every((kind) => rewordings[kind].size === 0)) return source
  const found = listOccurrences(source)
  const isTaken = (name: string) => found.variables.some(({ text }) => text === name)
  const isInComment = ({ start }: Occurrence) =>
    found.comments.some((comment) => comment.start < start && start < comment.end)
  const replacements = kinds.flatMap((kind) =>
    found[kind].flatMap((occurrence) => {
      const text = rewordings[kind].get(occurrence.text)
      if (text === undefined || isInComment(occurrence)) return []
      if (kind === 'variables' && isTaken(text)) return []
      return { ...occurrence, text: occurrence.isShorthand ? `${occurrence.text}: ${text}` : text }
    }),
  )
  return replaceRanges(source, replacements)
}
