/**
 * Detects characters and Markdown fences that come from pasting code from a web page, a chat, or a
 * word processor.
 */
import { fenceLine, numberOf } from '../../app/formats/pasted-code.ts'

/**
 * Lookalike characters and their replacements. Full-width characters are detected by code point
 * instead.
 */
const lookalikes: readonly (readonly [characters: string, instead: string])[] = [
  ['‘’‚‛“”„‟«»‹›′″´', `a straight quotation mark, ' or "`],
  ['–—−‐‑‒', '`-`'],
  ['…', 'three dots, `...`'],
  ['×', '`*`'],
  ['÷', '`/`'],
  ['≠', '`!==`'],
  ['≤', '`<=`'],
  ['≥', '`>=`'],
  ['→⇒', '`=>`'],
  [';', '`;`'],
  ['、', '`,`'],
  ['。', '`.`'],
]
/** Matches invisible format and control characters. */
const invisible = /[\p{Cf}\p{Cc}]/u

/** Returns an error message if the character at `offset` is a typical paste artifact, or null. */
export function strangeCharacter(source: string, offset: number): string | null {
  const character = String.fromCodePoint(source.codePointAt(offset) ?? 0x20)
  if (character === '\uFFFD') {
    return 'a letter was lost here (�): the file was in another encoding; save it as UTF-8'
  }
  if (invisible.test(character) && !/\s/.test(character)) {
    const count = source.split(character).length - 1
    const more = count === 1 ? '' : `; the file has ${count} of them`
    return `an invisible character (${numberOf(character)}) stands here: delete it${more}`
  }
  const known = lookalikes.find(([characters]) => characters.includes(character))?.[1]
  const code = character.codePointAt(0)!
  // Full-width forms of ASCII characters, which Chinese and Japanese input methods produce.
  const isWide = code > 0xff00 && code < 0xff5f
  const replacement = isWide ? `\`${String.fromCharCode(code - 0xfee0)}\`` : known
  if (replacement === undefined) return null
  return `\`${character}\` (${numberOf(character)}) is no character of code: write ${replacement}`
}

/**
 * Returns the offset of the first Markdown fence, or -1. Unless `anywhere` is set, the code must
 * start or end with a fence.
 */
export function fenceIn(source: string, anywhere = false): number {
  const lines = source.split('\n')
  const isText = (line: string) => line.trim() !== ''
  const ends = [lines.find(isText), lines.findLast(isText)]
  if (!anywhere && !ends.some((line) => line !== undefined && fenceLine.test(line))) return -1
  const lineIndex = lines.findIndex((line) => fenceLine.test(line))
  return lineIndex < 0
    ? -1
    : lines.slice(0, lineIndex).reduce((sum, line) => sum + line.length + 1, 0)
}

export const fenceReason =
  'this line is a Markdown fence around the code: delete it and what stands outside of the fences'
