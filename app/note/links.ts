/** The links of a note's file that speak of runs: what each is, and where it stands. */
import { textLines } from '../lab/parse-note.ts'
import type { Inline } from './inline-types.ts'
import type { Block, Question } from './parse-blocks.ts'

/** A link to an instant or to a number. */
export type RunLink = Extract<Inline, { kind: 'number' | 'instant' }>

/** A link in its file. */
export interface PlacedLink {
  readonly link: RunLink
  /** Place of its `[`, and its line, from 1. */
  readonly at: number
  readonly line: number
  /** `=stillOut`, `@crash:order`. */
  readonly address: string
}

type Part = Block | Inline

/** Every link of a text to an instant or a number, from top to bottom. */
export function linksOf(file: string, parts: readonly Part[]): readonly PlacedLink[] {
  const written = [...withoutCode(file).matchAll(/\]\(([@=][^\s)]*)(?=\)|\s+")/g)]
  return [...linksIn(parts)].flatMap((link, nth) => {
    const found = written[nth]
    if (found === undefined) return []
    const at = file.lastIndexOf('[', found.index)
    return [{ link, at, line: lineOf(file, at), address: found[1]! }]
  })
}

/** Line of a place in a text, from 1. */
export const lineOf = (text: string, at: number): number => text.slice(0, at).split('\n').length

/** The same of a part of it, without their places. */
export function* linksIn(parts: readonly Part[]): Generator<RunLink> {
  for (const part of parts) {
    if (part.kind === 'number' || part.kind === 'instant') yield part
    else yield* linksIn(within(part))
  }
}

/** All questions of a text. */
export function questionsOf(parts: readonly Part[]): readonly Question[] {
  return parts.flatMap((block) => {
    if (block.kind === 'question') return [block]
    if (block.kind === 'list') return questionsOf(block.items.flat())
    return block.kind === 'quote' ? questionsOf(block.blocks) : []
  })
}

function within(part: Part): readonly Part[] {
  switch (part.kind) {
    case 'list':
      return part.items.flat()
    case 'quote':
      return part.blocks
    case 'question':
      return [...part.asked, ...part.answers.flatMap(({ inside }) => inside)]
    case 'table':
      return [part.head, ...part.rows].flat(2)
    default:
      return 'inside' in part ? part.inside : []
  }
}

/** A note's file with blanks in place of code: every place stays where it is. */
function withoutCode(file: string): string {
  const lines = file.split('\n').map((line) => ' '.repeat(line.length))
  for (const [line, index] of textLines(file)) {
    lines[index] = line.replace(/`[^`]*`/g, (code) => ' '.repeat(code.length))
  }
  return lines.join('\n')
}

/** What was meant as a link and is none in Markdown: it would stand in the text as it is. */
export interface Spaced {
  readonly at: number
  readonly text: string
  /** With its spaces. */
  readonly address: string
  readonly problem: string
}

/** Every address with a space in it. */
export function spacedAddresses(file: string): readonly Spaced[] {
  const pattern = /\[([^\]]*)\]\(([@=][^\s)"]*)\s+([^\s)"][^)"]*)\)/g
  return [...withoutCode(file).matchAll(pattern)].map(({ index: at, 1: text, 2: a, 3: b }) => {
    const advice = a!.startsWith('@')
      ? `write \`(${a}:${b!.replace(/\s+/g, '-')})\`.`
      : 'a name has no spaces.'
    const address = `${a} ${b}`
    return {
      at,
      text: text!,
      address,
      problem: `\`(${address})\` is no link in Markdown: ${advice}`,
    }
  })
}
