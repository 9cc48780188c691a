import type { ReferenceEntry } from './reference-entry.ts'

export interface ReferenceHit {
  readonly entry: ReferenceEntry
  /** The documented member that the query names, such as `replicas` in `ServiceSpec`. */
  readonly member: string | null
  /** A sentence of the entry that contains a search term. */
  readonly excerpt: string
}

const listMembers = (markdown: string): string[] =>
  [...markdown.matchAll(/^### `(\w+)`$/gm)].map(([, name]) => name!)

function findExcerpt(markdown: string, terms: readonly string[]): string {
  const sentences = markdown
    .replace(/```[\s\S]*?```|^#+ .*|\]\([^)]*\)/gm, '')
    .replace(/[`*[]/g, '')
    .split(/(?<=\.)\s+|\n\n|\|/)
    .map((sentence) => sentence.replace(/\s+/g, ' ').trim())
    .filter((sentence) => /\w/.test(sentence))
  const hasTerm = (sentence: string) => terms.some((term) => sentence.toLowerCase().includes(term))
  return sentences.find(hasTerm) ?? sentences[0] ?? ''
}

/**
 * Returns the entries that contain every word of the query. Matches in a title rank first, followed
 * by matches in the name of a member and then by matches in the text.
 */
export function searchReference(entries: readonly ReferenceEntry[], query: string): ReferenceHit[] {
  const terms: string[] = query.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? []
  const hits = entries.flatMap((entry) => {
    const title = entry.title.toLowerCase()
    const text = `${title} ${entry.markdown.toLowerCase()}`
    if (terms.length === 0 || !terms.every((term) => text.includes(term))) return []
    const member = listMembers(entry.markdown).find((name) => terms.includes(name.toLowerCase()))
    const isExact = title === terms.join(' ')
    const titleScore = terms.reduce(
      (sum, term) => sum + (title === term ? 8 : title.includes(term) ? 2 : 0),
      0,
    )
    const score = (isExact ? 16 : 0) + titleScore + (member === undefined ? 0 : 3)
    const excerpt =
      member === undefined || isExact
        ? findExcerpt(entry.markdown, titleScore > 0 ? [] : terms)
        : findExcerpt(entry.markdown.split(`### \`${member}\``)[1]!, [])
    return [{ score, hit: { entry, member: isExact ? null : (member ?? null), excerpt } }]
  })
  return hits.sort((a, b) => b.score - a.score).map(({ hit }) => hit)
}
