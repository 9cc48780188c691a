/** Looking things up in ascending lists of whole numbers. */

/** How many items are at most `item`. */
export function countUpTo(items: Int32Array, item: number): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (items[middle]! <= item) low = middle + 1
    else high = middle
  }
  return low
}
