import { expect, test } from 'vitest'
import { findJsonMistake } from './json-mistakes.ts'

test.each([
  [' \n', 1, 'it is empty'],
  ['{\r\n"a": [1,\r\n', 3, 'it ends before its last value is complete'],
  ['// Exported\n{}', 1, 'it contains a comment'],
  ['{\n"a": 1,\n}', 3, 'a comma precedes “}”'],
  ['[\r1,\r]', 3, 'a comma precedes “]”'],
  ['{\n"a": 1\n"b": 2}', 3, 'a comma is missing before “"b"”'],
  ['```json\n{}\n```', 1, '“```json” is not allowed there'],
  ['{\n"a": NaN}', 2, '“NaN” is not allowed there'],
  ['{\n\u00A0"a": 1}', 2, '“⟨U+00A0⟩” is not allowed there'],
  ['["a\n]', 1, 'the string “"a” is not closed'],
  ['["C:\\data"]', 1, 'contains a backslash or a control character that is not escaped'],
])('explains %j', (text, line, reason) => {
  expect(() => JSON.parse(text)).toThrow(SyntaxError)
  expect(findJsonMistake(text)).toEqual({ line, reason: expect.stringContaining(reason) })
})

test('explains a file that overflows the stack of the parser', () => {
  expect(findJsonMistake('['.repeat(60_000)).reason).toBe('its values are nested too deeply')
})
