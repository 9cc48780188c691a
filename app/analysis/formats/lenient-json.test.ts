import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseLenientJson } from './lenient-json.ts'

test.each([
  ['a comma too many', '{"a": [1, 2,], "b": {"c": true,},}', { a: [1, 2], b: { c: true } }],
  ['a comma too few', '{"a": 1\n "b": "x // y"}', { a: 1, b: 'x // y' }],
  ['a doubled comma', '{"a": [1,, 2],, "b": 3}', { a: [1, 2], b: 3 }],
  ['no-break spaces', '{\u00A0"a":\u00A01, "b": "\u00A0"}', { a: 1, b: '\u00A0' }],
  ['comments', '// mine\n{"a": 1, /* not 2 */ "b": null} // end', { a: 1, b: null }],
])('parses JSON with %s without losing data', (_what, text, value) => {
  expect(parseLenientJson(text)).toEqual({ value, lost: [], isStrict: false })
})

test.each([
  [
    'half a file',
    '{"a": 1, "b": {"c": 2, "d": "e',
    { a: 1, b: { c: 2 } },
    '“{"a": 1, "b": {"c": 2, "d": "e”',
  ],
  ['a line that does not end', '{"a": "one,\n"b": 2}', { b: 2 }, '“{"a": "one,”'],
  ['a word without quotes', '{"a": yes,\nb: 2, "c": 3}', { c: 3 }, '“{"a": yes,”'],
  ['a missing value', '{"a": ,\n"b": 2}', { b: 2 }, '“{"a": ,”'],
  ['an unfinished number', '{"a": 1, "b": 2.', { a: 1 }, '“{"a": 1, "b": 2.”'],
  ['typographic quotes', '{“a”: “one”,\n"b": {“c”: 1}}', { b: {} }, '“{“a”: “one”,”'],
  ['more behind it', '{"a": 1}}', { a: 1 }, '“{"a": 1}}”'],
  ['nothing', '', undefined, undefined],
  ['a page of the web', '<!doctype html>', undefined, '“<!doctype html>”'],
  ['comments without end', `{"a": 1, ${'/* '.repeat(200_000)}`, { a: 1 }, expect.any(String)],
  ['brackets without end', '['.repeat(100_000), undefined, 'its nested values'],
])('skips only the damaged part of %s', (_what, text, value, firstLoss) => {
  const read = parseLenientJson(text)
  expect([read.value, read.lost[0]]).toEqual([value, firstLoss])
})

test('parses valid JSON exactly and recovers the entries before a truncation', async () => {
  await fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.jsonValue(), { minKeys: 1 }), (value) => {
      const text = JSON.stringify(value)
      expect(parseLenientJson(text)).toEqual({ value: JSON.parse(text), lost: [], isStrict: true })
      const loose = parseLenientJson(`${text.slice(0, -1)},}`)
      expect(loose).toEqual({ value: JSON.parse(text), lost: [], isStrict: false })
      const last = Object.keys(value).at(-1)!
      const { [last]: _, ...others } = value
      const cut = text.slice(0, JSON.stringify(others).length)
      expect(parseLenientJson(cut).value).toEqual(JSON.parse(JSON.stringify(others)))
    }),
    { numRuns: 200 },
  )
})
