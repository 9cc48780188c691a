/** Gives the built-ins that differ between Node.js and Electron the behavior of Node.js 26. */
import { portableMath } from '../../math/portable-math.ts'
import { type Comparator, timsort } from './timsort.ts'

const { sort, toSorted } = Array.prototype

/**
 * The calls of a comparator are observable: a metered service pays for each one, and they determine
 * the result of a shuffle such as `sort(() => Math.random() - 0.5)`.
 */
export const portableSorting = {
  sort(this: unknown[], compare?: Comparator): unknown[] {
    if (typeof compare !== 'function' || !Array.isArray(this)) return sort.call(this, compare)
    return sortArray(this, compare)
  },
  toSorted(this: unknown[], compare?: Comparator): unknown[] {
    if (typeof compare !== 'function' || !Array.isArray(this)) return toSorted.call(this, compare)
    return sortArray([...this], compare)
  },
}

/** Undefined items and then holes move to the end without being compared. */
function sortArray(array: unknown[], compare: Comparator): unknown[] {
  const { length } = array
  if (length < 2) return array
  const items: unknown[] = []
  let presentCount = 0
  for (let i = 0; i < length; i++) {
    const item = array[i]
    if (item !== undefined) items.push(item)
    if (item !== undefined || i in array) presentCount++
  }
  timsort(items, compare)
  for (let i = 0; i < presentCount; i++) array[i] = items[i]
  for (let i = presentCount; i < length; i++) delete array[i]
  return array
}

export function installPortableBuiltins(): void {
  Object.assign(Math, portableMath)
  Object.assign(Array.prototype, portableSorting)
}
