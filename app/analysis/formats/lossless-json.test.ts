import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseLosslessJson, stringifyLosslessJson } from './lossless-json.ts'

test.each([
  ['a whole number beyond 2⁵³', '9007199254740993', 9007199254740993n],
  ['the last one a double holds', '9007199254740991', 9007199254740991],
  ['one inside', '{"a":[-9007199254740993]}', { a: [-9007199254740993n] }],
  [
    'its digits as text',
    '{"9007199254740993":"9007199254740993"}',
    { '9007199254740993': '9007199254740993' },
  ],
  ['behind a quote in a text', '["\\"",9007199254740993,"\\\\"]', ['"', 9007199254740993n, '\\']],
  ['a fraction', '1.00000000000000000001', 1],
])('parses %s without changing its value', (_what, text, value) => {
  expect(parseLosslessJson(text)).toEqual(value)
})

test('parses like JSON.parse but preserves the digits of large integers', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.bigInt(), (value, number) => {
      const text = `{"a":${JSON.stringify(value)},"b":${number}}`
      const parsed = parseLosslessJson(text) as { a: unknown; b: number | bigint }
      // A large double can be parsed as a bigint with the same value.
      expect(
        JSON.stringify(parsed.a, (_, item) => (typeof item === 'bigint' ? Number(item) : item)),
      ).toBe(JSON.stringify(value))
      expect(BigInt(parsed.b)).toBe(number)
    }),
  )
})

test('serializes numbers that JSON cannot represent as strings rather than null', () => {
  const row = { id: 9007199254740993n, small: 5n, none: null, odd: [Number.NaN, -1 / 0] }
  expect(stringifyLosslessJson(row)).toBe(
    '{"id":"9007199254740993","small":5,"none":null,"odd":["NaN","-Infinity"]}',
  )
})
