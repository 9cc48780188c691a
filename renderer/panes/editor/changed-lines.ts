import { diffArrays } from 'diff'

/** Above this many added and removed lines, the whole differing range counts as changed. */
const maxEditLength = 500

/** Returns the 1-based lines of `text` that are not part of its longest match with `original`. */
export function listChangedLines(original: string, text: string): number[] {
  const [before, after] = [original.split(/\r?\n/), text.split(/\r?\n/)]
  // Without the common start and end, a repeated line is marked where it was typed.
  let start = 0
  while (start < after.length && before[start] === after[start]) start++
  while (Math.min(before.length, after.length) > start && before.at(-1) === after.at(-1)) {
    before.pop()
    after.pop()
  }
  const [a, b] = [before.slice(start), after.slice(start)]
  const parts = diffArrays(a, b, { maxEditLength }) ?? [{ added: true, removed: false, value: b }]
  return parts
    .flatMap(({ added, removed, value }) => (removed ? [] : value.map(() => added)))
    .flatMap((isAdded, index) => (isAdded ? [start + index + 1] : []))
}
