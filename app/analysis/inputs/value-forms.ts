/** Finds a value in the forms in which texts contain it. */

/** A value of this length is unlikely to equal other text by chance. */
export const minDistinctiveLength = 16

/** Lists a value as it is, in JSON, and in a URL. */
export function listValueForms(value: string): string[] {
  const inUrl = encodeURIComponent(value.toWellFormed())
  // A client can copy a token into a URL without escaping its plus signs.
  const withPlusSigns = value.replaceAll(' ', '+')
  return [...new Set([value, JSON.stringify(value).slice(1, -1), inUrl, withPlusSigns])]
}

/** A short value must be a whole word, because almost every text contains `a`. */
export function hasValue(text: string, value: string): boolean {
  for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
    const neighbors = text.charAt(at - 1) + text.charAt(at + value.length)
    if (value.length >= minDistinctiveLength || !/\w/.test(neighbors)) return true
  }
  return false
}

/** Reads all texts. For many values, use a `TextIndex`. */
export function occursIn(texts: Iterable<string>, value: string): boolean {
  const forms = listValueForms(value)
  for (const text of texts) for (const form of forms) if (hasValue(text, form)) return true
  return false
}
