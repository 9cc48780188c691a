/**
 * Operations whose results ECMAScript leaves to the engine, and that lab code can put into a trace.
 * This file is bundled and evaluated in a realm.
 */
import { SeededRandom } from '../../app/simulation/engine/random.ts'
import { portableMath } from '../../app/simulation/math/portable-math.ts'
import { exponentiate } from '../../app/simulation/math/power.ts'
import { hashMathResults, listMathInputs } from './math-samples.ts'

// biome-ignore lint/suspicious/noExplicitAny: the probes make mistakes that the types would prevent
const untyped = (value?: unknown): any => value

function hashTexts(texts: readonly unknown[]): number {
  let hash = 0
  for (const character of texts.join()) hash = (hash * 31 + character.codePointAt(0)!) >>> 0
  return hash
}

const formatSamples = (format: (value: number) => unknown) => () =>
  hashTexts(listMathInputs(2_000).map(([value]) => format(value!)))

/** A metered service pays for each comparison, and a random comparator depends on their order. */
function hashComparisons(length: number, isTyped = false): number {
  const random = new SeededRandom(1, 0)
  const compared: number[] = []
  const values = Array.from({ length }, () => random.below(1_000))
  const array = isTyped ? Float64Array.from(values) : values
  array.sort((a, b) => {
    compared.push(a, b)
    return a - b
  })
  return hashTexts(compared)
}

const words = 'a A ä z Z å ö ß ss é e item10 item2 a-b a_b a.b a:b a#1 1 Ж 中 😀'.split(' ')

const probes: Record<string, () => unknown> = {
  'powers of two': () => hashTexts(Array.from({ length: 65 }, (_, exponent) => 2 ** exponent)),
  'decimal numbers': formatSamples((x) => [x, x.toFixed(3), x.toPrecision(5), x.toExponential()]),
  'numbers in base 16': formatSamples((x) => x.toString(16)),
  'numbers in base 36': formatSamples((x) => [x.toString(36), Number.parseInt(x.toString(36), 36)]),
  'localized numbers': formatSamples((x) => x.toLocaleString()),
  'number formats': () =>
    (
      [
        { style: 'currency', currency: 'EUR' },
        { style: 'percent' },
        { notation: 'compact' },
      ] as const
    ).map((options) => (1234.565).toLocaleString('en-US', options)),
  collation: () =>
    [undefined, 'de', 'sv'].map((locale) =>
      words.toSorted((a, b) => a.localeCompare(b, locale)).join(' '),
    ),
  'letter case': () => words.join(' ').toLocaleUpperCase().normalize('NFKC'),
  'informal dates': () =>
    ['2024-1-5 10:00 UTC', 'Jan 5 2024 GMT+2', '1/5/24 UTC', '2024-02-30', 'soon'].map(Date.parse),
  'comparisons in a sort': () =>
    [2, 5, 20, 63, 100, 300, 1_000, 5_000].map((length) => hashComparisons(length)),
  'comparisons in a typed array': () => [5, 300].map((length) => hashComparisons(length, true)),
  Temporal: () => {
    const night = Temporal.ZonedDateTime.from('2026-03-08T02:30[America/New_York]')
    const span = night.until(night.add({ months: 13, nanoseconds: 7 }), { largestUnit: 'year' })
    return [night, span, span.total({ unit: 'day', relativeTo: night }), night.weekOfYear]
  },
  'invalid Temporal date': () => Temporal.PlainDate.from('2026-02-30'),
  'resource without a method': () => {
    using _resource = untyped({})
  },
  'reading from undefined': () => untyped().id,
  'writing to null': () => {
    untyped(null).id = 1
  },
  'writing to a frozen object': () => {
    untyped(Object.freeze({ id: 1 })).id = 2
  },
  'calling a missing method': () => untyped({}).save(),
  'destructuring undefined': () => {
    const { id } = untyped()
    return id
  },
  'iterating over an object': () => [...untyped({})],
  'reducing an empty array': () => [].reduce((sum) => sum),
  'invalid array length': () => new Array(-1),
  'invalid date': () => new Date(Number.NaN).toISOString(),
  'invalid BigInt': () => BigInt(1.5),
  'invalid regular expression': () => new RegExp(untyped('(')),
  'invalid URI': () => decodeURIComponent('%'),
  'mixing BigInt and Number': () => untyped(1n) + 1,
  'negative BigInt exponent': () => exponentiate(untyped(2n), untyped(-1n)),
  'BigInt in JSON': () => JSON.stringify(1n),
  'circular JSON': () => {
    const order = untyped({})
    order.self = order
    return JSON.stringify(order)
  },
  ...Object.fromEntries(
    [
      '',
      'undefined',
      '<html>',
      '{',
      '{"id":1',
      '{id:1}',
      '{"id":1,}',
      '[1,]',
      '{}\n{}',
      '"a',
      '{"id"}',
      '01',
      '"\\x"',
    ].map((text) => [`parsing ${text}`, () => JSON.parse(text)]),
  ),
}

function describeOutcome(probe: () => unknown): string {
  try {
    return String(probe())
  } catch (error) {
    return String(error)
  }
}

export const probeLanguage = (): Record<string, string> =>
  Object.fromEntries(Object.entries(probes).map(([name, probe]) => [name, describeOutcome(probe)]))

export const probeMath = (): Record<string, number> =>
  hashMathResults(Math, [...Object.keys(portableMath), 'hypot'])

/** Returns the number of microtasks that `Array.fromAsync` takes for several kinds of input. */
export async function probeMicrotasks(): Promise<number[]> {
  async function* generate() {
    yield* [1, 2]
  }
  const counts: number[] = []
  for (const items of [[], [1, Promise.resolve(2)], { length: 2 }, generate()]) {
    let isDone = false
    void Array.fromAsync(untyped(items), String).then(() => (isDone = true))
    let count = 0
    for (; !isDone; count++) await null
    counts.push(count)
  }
  return counts
}
