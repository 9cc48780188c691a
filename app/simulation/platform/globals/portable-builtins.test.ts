import { expect, test } from 'vitest'
import { SeededRandom } from '../../engine/random.ts'
import { portableSorting } from './portable-builtins.ts'
import type { Comparator } from './timsort.ts'

/** Sorts ascending, descending, and unordered stretches. Equal keys differ in their fraction. */
function traceSort({ sort }: typeof portableSorting, seed: number, isShuffle: boolean) {
  const random = new SeededRandom(seed, 0)
  const items: number[] = []
  for (let stretches = random.below(12); stretches > 0; stretches--) {
    const [first, slope, noise] = [random.below(300), random.below(5) - 2, random.below(2) * 200]
    for (let i = random.below(1 << (seed % 10)); i >= 0; i--)
      items.push(first + slope * i + random.below(noise + 1) + random.below(8) / 8)
  }
  let comparisons = 0
  const compare = (a: number, b: number) => {
    comparisons = (comparisons * 31 + a * 80_056 + b * 8) | 0
    return isShuffle ? random.float() - (1 + (seed % 7)) / 8 : Math.floor(a) - Math.floor(b)
  }
  return { result: sort.call(items, compare as Comparator).join(), comparisons }
}

const seeds = Array.from({ length: 200 }, (_, seed) => seed)

test.each([false, true])('makes the comparisons of Node.js (shuffle: %s)', (isShuffle) => {
  for (const seed of seeds)
    expect(traceSort(portableSorting, seed, isShuffle)).toEqual(traceSort([], seed, isShuffle))
})

test.each(['sort', 'toSorted'] as const)(
  '%s treats holes and mistakes as the built-in does',
  (name) => {
    const comparators = [
      (a: number, b: number) => a - b,
      (a: number, b: number) => a > b,
      (a: number, b: number) => BigInt(a - b),
      () => undefined,
      undefined,
      'descending',
    ]
    for (const compare of comparators) {
      const [actual, expected] = [portableSorting, Array.prototype].map((methods) => {
        const array = Object.assign([3, undefined, 10], { 5: 2 })
        try {
          return [array, methods[name].call(array, compare as Comparator)]
        } catch (error) {
          return [array, String(error)]
        }
      })
      expect(actual).toStrictEqual(expected)
    }
  },
)
