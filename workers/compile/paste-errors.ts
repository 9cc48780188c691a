/** What copying from a page, a chat or a word processor puts into code, named with its place. */
import { fenceLine, numberOf } from '../../app/formats/pasted-code.ts'

/** A character → what to write instead. Full-width ones are told from their code. */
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
/** Without a width or a picture: they cannot be seen, and mean nothing in code. */
const invisible = /[\p{Cf}\p{Cc}]/u

/** Why the character at an offset cannot be part of code; null if nothing is strange about it. */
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
  // The wide twins of ASCII, as keyboards for Chinese and Japanese have them.
  const isWide = code > 0xff00 && code < 0xff5f
  const instead = isWide ? `\`${String.fromCharCode(code - 0xfee0)}\`` : known
  if (instead === undefined) return null
  return `\`${character}\` (${numberOf(character)}) is no character of code: write ${instead}`
}

/** Offset of the first Markdown fence if one begins or ends the code, or `anywhere`; else −1. */
export function fenceIn(source: string, anywhere = false): number {
  const lines = source.split('\n')
  const isText = (line: string) => line.trim() !== ''
  const ends = [lines.find(isText), lines.findLast(isText)]
  if (!anywhere && !ends.some((line) => line !== undefined && fenceLine.test(line))) return -1
  const at = lines.findIndex((line) => fenceLine.test(line))
  return at < 0 ? -1 : lines.slice(0, at).reduce((sum, line) => sum + line.length + 1, 0)
}

/** What is said of one. */
export const fenceReason =
  'this line is a Markdown fence around the code: delete it and what stands outside of the fences'
