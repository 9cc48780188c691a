/** The `{#id}` marker, which gives a card or a prediction a stable ID. */

/** Matches a marker and the whitespace before it. The first group is the ID. */
export const idMarkerPattern = /(?<!\s)\s*\{#([^{}\n]*)\}/g

/** Explains {@link isStableId} in error messages. */
export const stableIdRule =
  'An ID has at most 100 characters and consists of lowercase letters, digits, and single hyphens.'

export const isStableId = (id: unknown): id is string =>
  typeof id === 'string' && id.length <= 100 && /^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(id)

/** Returns an error message for each ID that is invalid or repeated. */
export function validateMarkerIds(ids: readonly string[], subject: string): string[] {
  return ids.flatMap((id, index) => {
    if (!isStableId(id)) return [`the ${subject} ID {#${id}} is not valid. ${stableIdRule}`]
    if (ids.indexOf(id) === index) return []
    return [`the ID {#${id}} appears more than once. Give each ${subject} a unique ID.`]
  })
}
