/** Finds the event links and live numbers in a lesson, and their source positions. */
import { textLines } from '../lab/parse-note.ts'
import type { Inline } from './inline-types.ts'
import type { Block, Question } from './parse-blocks.ts'

/** An event link or a live number. */
export type RunLink = Extract<Inline, { kind: 'number' | 'instant' }>

export interface PlacedLink {
  readonly link: RunLink
  /** The offset of the link's `[`. The line number is one-based. */
  readonly at: number
  readonly line: number
  /** An address such as `=stillOut` or `@crash:order`. */
  readonly address: string
}

type Part = Block | Inline

/** Returns every event link and live number in document order. */
export function linksOf(file: string, parts: readonly Part[]): readonly PlacedLink[] {
  const matches = [...blankOutCode(file).matchAll(/\]\(([@=][^\s)]*)(?=\)|\s+")/g)]
  return [...linksIn(parts)].flatMap((link, index) => {
    const match = matches[index]
    if (match === undefined) return []
    const at = file.lastIndexOf('[', match.index)
    return [{ link, at, line: lineOf(file, at), address: match[1]! }]
  })
}

/** Returns the one-based line number of an offset. */
export const lineOf = (text: string, at: number): number => text.slice(0, at).split('\n').length

/** Yields the event links and live numbers without their source positions. */
export function* linksIn(parts: readonly Part[]): Generator<RunLink> {
  for (const part of parts) {
    if (part.kind === 'number' || part.kind === 'instant') yield part
    else yield* linksIn(getChildren(part))
  }
}

export function questionsOf(parts: readonly Part[]): readonly Question[] {
  return parts.flatMap((block) => {
    if (block.kind === 'question') return [block]
    if (block.kind === 'list') return questionsOf(block.items.flat())
    return block.kind === 'quote' ? questionsOf(block.blocks) : []
  })
}

function getChildren(part: Part): readonly Part[] {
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

/** Replaces code with spaces, which preserves all offsets. */
function blankOutCode(file: string): string {
  const lines = file.split('\n').map((line) => ' '.repeat(line.length))
  for (const [line, index] of textLines(file)) {
    lines[index] = line.replace(/`[^`]*`/g, (code) => ' '.repeat(code.length))
  }
  return lines.join('\n')
}

/** An intended link that Markdown renders as literal text because its address contains a space. */
export interface Spaced {
  readonly at: number
  readonly text: string
  /** The address, including its spaces. */
  readonly address: string
  readonly problem: string
}

export function spacedAddresses(file: string): readonly Spaced[] {
  const pattern = /\[([^\]]*)\]\(([@=][^\s)"]*)\s+([^\s)"][^)"]*)\)/g
  return [...blankOutCode(file).matchAll(pattern)].map(({ index: at, 1: text, 2: a, 3: b }) => {
    const advice = a!.startsWith('@')
      ? `write \`(${a}:${b!.replace(/\s+/g, '-')})\`.`
      : 'remove the spaces from the name.'
    const address = `${a} ${b}`
    return {
      at,
      text: text!,
      address,
      problem: `\`(${address})\` is not a valid Markdown link: ${advice}`,
    }
  })
}
