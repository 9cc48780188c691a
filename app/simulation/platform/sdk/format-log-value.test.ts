import { expect, test } from 'vitest'
import { formatLogArgs } from './format-log-value.ts'

const circular: unknown[] = [1]
circular.push(circular)
class Lock {
  #held = true
  get held() {
    return this.#held
  }
}
class Order {
  id = 'o-1'
}

const values: [value: unknown, text: string][] = [
  // Values that are formatted as JSON.
  ['a "text"', 'a "text"'],
  [
    { id: 'o-1', items: [{ price: 9.5, gone: null }], ok: true },
    '{"id":"o-1","items":[{"price":9.5,"gone":null}],"ok":true}',
  ],
  [{ 'a b': 'ä\n"' }, '{"a b":"ä\\n\\""}'],
  [new Date(0), '"1970-01-01T00:00:00.000Z"'],
  [{ toJSON: () => ({ a: 1 }) }, '{"a":1}'],
  [new Order(), '{"id":"o-1"}'],
  // Values that JSON cannot represent.
  [Number.NaN, 'NaN'],
  [[Number.NaN, Number.POSITIVE_INFINITY, undefined, -0], '[NaN,Infinity,undefined,0]'],
  [{ a: undefined }, '{"a":undefined}'],
  [[9007199254740993n], '[9007199254740993n]'],
  [
    new Map<unknown, unknown>([
      ['o-1', 5],
      [{ a: 1 }, new Map()],
    ]),
    'Map(2) {"o-1" => 5,{"a":1} => Map(0) {}}',
  ],
  [new Set(['a']), 'Set(1) {"a"}'],
  [new TypeError('no'), 'TypeError: no'],
  [
    [{ status: 'rejected', reason: new Error('card declined') }],
    '[{"status":"rejected","reason":Error: card declined}]',
  ],
  [new AggregateError([new Error('a'), 'b'], 'all'), 'AggregateError: all (Error: a; b)'],
  [new Error('outer', { cause: new Error('inner') }), 'Error: outer (Error: inner)'],
  [new Date(Number.NaN), 'Invalid Date'],
  [/a/g, '/a/g'],
  [
    [Symbol('s'), () => 1, function go() {}, Order],
    '[Symbol(s),[Function (no name)],[Function go],[Function Order]]',
  ],
  [new Uint8Array([1, 2]), 'Uint8Array [1,2]'],
  [new Lock(), 'Lock {}'],
  [Promise.resolve(1), 'Promise {}'],
  [new WeakMap(), 'WeakMap {}'],
  [circular, '[1,[itself]]'],
  [[circular, circular], '[[1,[itself]],[1,[itself]]]'],
]
test.each(values.map(([, text], index) => [text, index] as const))('formats %s', (text, index) => {
  const [value] = values[index]!
  expect(formatLogArgs([value])).toBe(text)
  expect(formatLogArgs(['it is', value, 1])).toBe(`it is ${text} 1`)
})

test('truncates a long line after a complete value and reports the omitted count', () => {
  const many = Array.from({ length: 5_000 }, (_, i) => 100_000 + i)
  const text = formatLogArgs([many])
  expect(text).toMatch(/^\[100000,.*,101428,… 3571 more\]$/)
  expect(text.length).toBeLessThan(10_100)
  expect(formatLogArgs([{ many }, 'and', 'more'])).toMatch(/,… \d+ more\]\} … 2 more$/)
  expect(formatLogArgs(['x'.repeat(10_500)])).toBe(`${'x'.repeat(10_000)}… 500 more characters`)
  const numbers = `${'x '.repeat(4_998)}1234567.5 8`
  expect(formatLogArgs([numbers])).toBe(`${'x '.repeat(4_998)}… 11 more characters`)
  expect(formatLogArgs([['😀'.repeat(6_000)]])).toMatch(/^\["(😀)+… \d+ more characters",?.*\]$/u)
})

test('does not read the values that it omits', () => {
  let read = 0
  const costly = Array.from({ length: 50_000 }, () => ({
    get a() {
      read++
      return 123_456_789
    },
  }))
  formatLogArgs([costly])
  expect(read).toBeLessThan(1_000)
})
