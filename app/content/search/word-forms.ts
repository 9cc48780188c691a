/** Makes matching independent of case, hyphens, plurals, and British spellings. */

/** Returns the words of a text in lowercase, without accents and apostrophes. */
export const splitIntoWords = (text: string): readonly string[] =>
  text
    .normalize('NFKD')
    .replace(/[\p{M}'’]/gu, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? []

export const toUsSpelling = (word: string): string =>
  word
    .replace(/(?<=\p{L}{3}[iy])s(?=(?:e[drs]?|ing|ations?|abl[ey]|ability)$)/u, 'z')
    .replace(/(?<=\p{L}{3})our(?=s?$)/u, 'or')
    .replace(/(?<=cen|me)tre(?=s?$)/, 'ter')
    .replace(/(?<=\p{L}{3}[ae])ll(?=ing$|ed$)/u, 'l')
    .replace('dgement', 'dgment')

const toBritishSpelling = (word: string) =>
  word
    .replace(/(?<=[iy])z/, 's')
    .replace(/(?<=\p{L}{3}[bi])or(?=s?$)/u, 'our')
    .replace(/(?<=cen)ter(?=s?$)/, 'tre')
    .replace('dgment', 'dgement')

/** Short words are left alone, because most of them are abbreviations such as DNS. */
function toStem(word: string): string {
  if (word.length <= 3) return word
  return toUsSpelling(word)
    .replace(/indices$/, 'index')
    .replace(/(?<![siu])s$/, '')
    .replace(/(?<=.{3})e$/, '')
    .replace(/y$/, 'i')
}

/**
 * Returns the lookup keys of a term. Two spellings of a term share at least one key. The first key
 * ignores word boundaries ("time-out"), and the second ignores plurals ("points of presence").
 */
export function createTermKeys(term: string): readonly [string, string] {
  const words = splitIntoWords(term)
  return [toStem(words.map(toUsSpelling).join('')), words.map(toStem).join('')]
}

const toStems = (text: string) => ` ${splitIntoWords(text).map(toStem).join(' ')} `

/** Returns true if the text contains the words of the phrase in sequence. */
export const containsPhrase = (text: string, phrase: string): boolean =>
  toStems(text).includes(toStems(phrase))

export const startsWithPhrase = (text: string, phrase: string): boolean =>
  toStems(text).startsWith(toStems(phrase))

/** Returns the other spellings and numbers of a lowercase word. Some are not real words. */
export function listWordForms(word: string): readonly string[] {
  if (word.length < 3) return []
  const forms = [word, toUsSpelling(word), toBritishSpelling(word)].flatMap((spelling) => {
    const plural = spelling.replace(/(?<=[^aeiou])y$/, 'ie').replace(/(?<=s|x|ch|sh)$/, 'e')
    if (spelling.length === 3 || !/[^siu]s$/.test(spelling)) return [spelling, `${plural}s`]
    const singular = spelling.replace(/ies$/, 'y').replace(/(?<=ss|x|ch|sh)es$/, '')
    return [spelling, singular, spelling.slice(0, -1)]
  })
  return [...new Set(forms)].filter((form) => form !== word)
}
