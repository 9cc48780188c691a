/** Text files as people save them: in UTF-8 or UTF-16, with a mark at their beginning or not. */

/** Not in the language's own library, though every host has it. */
declare class TextDecoder {
  constructor(label: string, options: { fatal: boolean })
  decode(bytes: Uint8Array): string
}

/** The text of a file's bytes, without its mark; null for bytes that are no Unicode. */
export function textOfFile(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

/** What can be told for certain: a mark says it, and no UTF-8 has a NUL beside its first letter. */
export function encodingOf([first = 1, second = 1]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be'
  return 'utf-8'
}

const wordsShown = 40

/** The first line that bytes in another encoding spoil when they are read as UTF-8. */
export function lostAt(bytes: Uint8Array): { line: number; words: string } {
  const lines = new TextDecoder('utf-8', { fatal: false }).decode(bytes).split('\n')
  const at = lines.findIndex((line) => line.includes('\uFFFD'))
  const text = lines[at] ?? ''
  const from = Math.max(0, text.indexOf('\uFFFD') - wordsShown / 2)
  return { line: at + 1, words: text.slice(from, from + wordsShown).trim() }
}
