/** Groups and searches lists, such as the rows of a trace. */

export function appendTo<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  const list = map.get(key)
  if (list === undefined) map.set(key, [value])
  else list.push(value)
}

/** Returns the number of leading positions that satisfy a condition, by binary search. */
export function countLeading(length: number, holds: (position: number) => boolean): number {
  let [low, high] = [0, length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (holds(middle)) low = middle + 1
    else high = middle
  }
  return low
}

/** Groups items by a key, in the order in which the keys first occur. */
export function groupBy<K, V>(items: Iterable<V>, getKey: (item: V) => K): Map<K, V[]> {
  const groups = new Map<K, V[]>()
  for (const item of items) appendTo(groups, getKey(item), item)
  return groups
}
