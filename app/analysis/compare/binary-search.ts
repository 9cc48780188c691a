/**
 * Returns the number of items that are less than or equal to `item`. The array must be sorted in
 * ascending order.
 */
export function countSortedAtMost(items: ArrayLike<number>, item: number): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (items[middle]! <= item) low = middle + 1
    else high = middle
  }
  return low
}
