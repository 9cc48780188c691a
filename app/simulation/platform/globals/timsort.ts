/** Timsort, with exactly the comparisons that Node.js 26 makes, in the same order. */

export type Comparator = (a: unknown, b: unknown) => number

/** After this many consecutive items from one run, a merge searches instead of stepping. */
const initialGallopThreshold = 7
/** A shorter array is sorted by insertion alone, without a search for ordered items. */
const minSizeForRuns = 8

interface SortState {
  readonly items: unknown[]
  readonly compare: Comparator
  gallopThreshold: number
}

/** The unary plus rejects a BigInt, as the built-in sort does. */
const isLess = (compare: Comparator, a: unknown, b: unknown): boolean => +compare(a, b) < 0

export function timsort(items: unknown[], compare: Comparator): void {
  const state = { items, compare, gallopThreshold: initialGallopThreshold }
  if (items.length < minSizeForRuns) {
    insertItems(state, 0, 1, items.length)
    return
  }
  let minRun = items.length
  let roundUp = 0
  for (; minRun >= 64; minRun >>= 1) roundUp |= minRun & 1
  // The boundaries of the runs that are not merged yet. Run i ends at `bounds[i]`.
  const bounds = [0]
  const getSize = (run: number) =>
    run < 1 ? Number.POSITIVE_INFINITY : bounds[run]! - bounds[run - 1]!
  const isTooShort = (run: number) =>
    run >= 1 && getSize(run) <= getSize(run + 1) + getSize(run + 2)
  const mergeRuns = (isFinal: boolean) => {
    for (let last = bounds.length - 1; last > 1; last--) {
      const isUnbalanced = isTooShort(last - 2) || isTooShort(last - 3)
      if (!isFinal && !isUnbalanced && getSize(last - 1) > getSize(last)) return
      const run = getSize(last - 2) < getSize(last) ? last - 2 : last - 1
      mergeAdjacent(state, bounds[run - 1]!, bounds[run]!, bounds[run + 1]!)
      bounds.splice(run, 1)
    }
  }
  for (let end = 0; end < items.length;) {
    end = createRun(state, end, Math.min(items.length, end + minRun + roundUp))
    bounds.push(end)
    mergeRuns(false)
  }
  mergeRuns(true)
}

/** Finds the ordered items at `start`, extends them by binary insertion, and returns their end. */
function createRun(state: SortState, start: number, minEnd: number): number {
  const { items, compare } = state
  if (start + 1 === items.length) return items.length
  const isDescending = isLess(compare, items[start + 1], items[start])
  let end = start + 2
  while (end < items.length && isLess(compare, items[end], items[end - 1]) === isDescending) end++
  for (let low = start, high = end - 1; isDescending && low < high; low++, high--) {
    const item = items[low]
    items[low] = items[high]
    items[high] = item
  }
  insertItems(state, start, end, minEnd)
  return Math.max(end, minEnd)
}

/** Inserts each item from `first` until `limit` into the ordered items that begin at `start`. */
function insertItems({ items, compare }: SortState, start: number, first: number, limit: number) {
  for (let end = first; end < limit; end++) {
    const item = items[end]
    let low = start
    for (let high = end; low < high;) {
      const middle = (low + high) >>> 1
      if (isLess(compare, item, items[middle])) high = middle
      else low = middle + 1
    }
    for (let at = end; at > low; at--) items[at] = items[at - 1]
    items[low] = item
  }
}

/**
 * Searches with doubling steps through `size` indexes, from `first` in the direction of `step`.
 * Returns how many of them are on the near side of the point where `isBefore` changes.
 */
function gallop(
  first: number,
  size: number,
  step: number,
  isBefore: (index: number) => boolean,
): number {
  const isNear = (offset: number) => isBefore(first + offset * step) === step > 0
  let low = 0
  let high = 0
  for (; high < size && isNear(high); high = 2 * high + 1) low = high + 1
  for (high = Math.min(high, size); low < high;) {
    const middle = (low + high - (step > 0 ? 0 : 1)) >>> 1
    if (isNear(middle)) low = middle + 1
    else high = middle
  }
  return low
}

/** Omits the items at both ends that are already in place, and merges the others. */
function mergeAdjacent(state: SortState, start: number, middle: number, end: number): void {
  const { items, compare } = state
  const from =
    start + gallop(start, middle - start, 1, (at) => !isLess(compare, items[middle], items[at]))
  if (from === middle) return
  const to =
    end - gallop(end - 1, end - middle, -1, (at) => isLess(compare, items[at], items[middle - 1]))
  if (to > middle) merge(state, from, middle, to)
}

/** Merges from the side of the shorter run, whose farthest item is known to be the last one. */
function merge(state: SortState, start: number, middle: number, end: number): void {
  const { items, compare } = state
  const source = items.slice(start, end)
  const isForward = middle - start <= end - middle
  const step = isForward ? 1 : -1
  const left = { at: isForward ? 0 : middle - start - 1, size: middle - start }
  const right = { at: (isForward ? middle : end - 1) - start, size: end - middle }
  const shorter = isForward ? left : right
  const longer = isForward ? right : left
  let target = isForward ? start : end - 1
  /** Moves items to the result, and returns whether the others still need comparisons. */
  const take = (run: typeof left, count: number): boolean => {
    for (let i = 0; i < count; i++, target += step, run.at += step) items[target] = source[run.at]
    run.size -= count
    return longer.size > 0 && shorter.size > 1
  }
  const takeSingly = (): boolean => {
    for (let winner = left, streak = 0; streak < state.gallopThreshold;) {
      const run = isLess(compare, source[right.at], source[left.at]) ? longer : shorter
      if (!take(run, 1)) return false
      streak = run === winner ? streak + 1 : 1
      winner = run
    }
    return true
  }
  const takeInBlocks = (): boolean => {
    for (; ; state.gallopThreshold = Math.max(1, state.gallopThreshold - 1)) {
      const fromLeft = gallop(
        left.at,
        left.size,
        step,
        (at) => !isLess(compare, source[right.at], source[at]),
      )
      if (!take(left, fromLeft) || !take(right, 1)) return false
      const fromRight = gallop(right.at, right.size, step, (at) =>
        isLess(compare, source[at], source[left.at]),
      )
      if (!take(right, fromRight) || !take(left, 1)) return false
      if (Math.max(fromLeft, fromRight) < initialGallopThreshold) return true
    }
  }
  if (take(longer, 1)) while (takeSingly() && takeInBlocks()) state.gallopThreshold++
  take(longer, longer.size)
  take(shorter, shorter.size)
}
