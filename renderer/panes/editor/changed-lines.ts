/** Above this many pairs of differing lines, the whole differing range counts as changed. */
const maxComparisons = 250_000

/** Returns the 1-based lines of `text` that are not part of its longest match with `original`. */
export function listChangedLines(original: string, text: string): number[] {
  const [before, after] = [original.split(/\r?\n/), text.split(/\r?\n/)]
  let start = 0
  while (start < after.length && before[start] === after[start]) start++
  while (Math.min(before.length, after.length) > start && before.at(-1) === after.at(-1)) {
    before.pop()
    after.pop()
  }
  const [a, b] = [before.slice(start), after.slice(start)]
  if (a.length * b.length > maxComparisons) return b.map((_, index) => start + index + 1)
  // lengths[i][j] is the length of the longest common subsequence of a[i…] and b[j…].
  const lengths = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1))
  const at = (i: number, j: number) => lengths[i]![j]!
  for (let i = a.length - 1; i >= 0; i--)
    for (let j = b.length - 1; j >= 0; j--)
      lengths[i]![j] = a[i] === b[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1))
  const changed: number[] = []
  for (let i = 0, j = 0; j < b.length; j++) {
    while (i < a.length && a[i] !== b[j] && at(i + 1, j) > at(i, j + 1)) i++
    if (a[i] === b[j]) i++
    else changed.push(start + j + 1)
  }
  return changed
}
