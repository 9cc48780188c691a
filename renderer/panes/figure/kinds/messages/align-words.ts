/** Positions the words of a binding below those of a routing key. It does not decide a match. */

const maxColumns = 4

/** Joins the words that do not fit into the last column. */
export const limitWords = (words: readonly string[]): readonly string[] =>
  words.length > maxColumns
    ? [...words.slice(0, maxColumns - 1), words.slice(maxColumns - 1).join('.')]
    : words

/** Returns the columns that each word of a binding covers. The first `#` takes the spare ones. */
export function alignWords(
  binding: readonly string[],
  keyLength: number,
): { word: string; column: number; span: number }[] {
  const hash = binding.indexOf('#')
  const spare = hash < 0 ? 0 : Math.max(0, keyLength - binding.length)
  return binding.map((word, i) => ({
    word,
    column: i > hash ? i + spare : i,
    span: i === hash ? 1 + spare : 1,
  }))
}
