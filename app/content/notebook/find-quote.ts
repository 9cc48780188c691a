/** A reworded passage must keep this share of a quotation's words, in their order. */
const minKeptShare = 0.6
const minRewordedWords = 5

const listWords = (text: string): RegExpExecArray[] => [...text.matchAll(/[\p{L}\p{N}]+/gu)]

/** Returns the start and the end of a quotation in a text that may have been reworded. */
export function findQuote(text: string, quote: string, before: string): [number, number] | null {
  let exact: { at: number; shared: number } | null = null
  for (let at = text.indexOf(quote); at >= 0; at = text.indexOf(quote, at + 1)) {
    let shared = 0
    while (shared < before.length && before.at(-1 - shared) === text[at - 1 - shared]) shared++
    if (exact === null || shared > exact.shared) exact = { at, shared }
  }
  if (exact) return [exact.at, exact.at + quote.length]
  return findWithoutSpaces(text, quote) ?? alignWords(text, quote)
}

/** The same words can be separated by a space, a line break, or the end of a block. */
function findWithoutSpaces(text: string, quote: string): [number, number] | null {
  const wanted = quote.replace(/\s/g, '')
  const at = text.replace(/\s/g, '').indexOf(wanted)
  if (at < 0 || wanted === '') return null
  const offsets = [...text.matchAll(/\S/g)].map(({ index }) => index)
  return [offsets[at]!, offsets[at + wanted.length - 1]! + 1]
}

/** Finds the best local alignment of the words, with the Smith–Waterman algorithm. */
function alignWords(text: string, quote: string): [number, number] | null {
  const wanted = listWords(quote).map(([word]) => word.toLowerCase())
  const empty = { score: 0, kept: 0, start: 0, end: 0 }
  let [best, previous] = [empty, wanted.map(() => empty)]
  for (const { 0: word, index } of listWords(text)) {
    const [row, lowercase] = [[] as (typeof empty)[], word.toLowerCase()]
    for (const [at, other] of wanted.entries()) {
      const diagonal = previous[at - 1] ?? empty
      const near = [diagonal, previous[at]!, row[at - 1] ?? empty].reduce((a, b) =>
        b.score > a.score ? b : a,
      )
      let cell = near.score > 1 ? { ...near, score: near.score - 1 } : empty
      if (other === lowercase && diagonal.score + 2 >= cell.score) {
        const start = diagonal === empty ? index : diagonal.start
        cell = {
          score: diagonal.score + 2,
          kept: diagonal.kept + 1,
          start,
          end: index + word.length,
        }
      }
      if (cell.score > best.score) best = cell
      row.push(cell)
    }
    previous = row
  }
  const needed = wanted.length * (wanted.length < minRewordedWords ? 1 : minKeptShare)
  return best.kept > 0 && best.kept >= needed ? [best.start, best.end] : null
}
