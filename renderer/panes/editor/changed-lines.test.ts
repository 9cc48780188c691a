import { expect, test } from 'vitest'
import { listChangedLines } from './changed-lines.ts'

test.each([
  ['a b c', 'a b c', []],
  ['a b c', 'a c', []],
  ['a b c d e', 'x a b y d e z', [1, 4, 7]],
  ['a b c d', 'a d d', [2]],
])('finds the lines that differ between "%s" and "%s"', (original, text, lines) => {
  const toLines = (words: string) => words.replaceAll(' ', '\n')
  expect(listChangedLines(toLines(original), toLines(text))).toEqual(lines)
})

test('finds the new lines of a text that has changed too much to be aligned', () => {
  const added = Array.from({ length: 600 }, (_, index) => `line ${index}`)
  const text = ['first', ...added, 'last'].join('\r\n')
  expect(listChangedLines('first\nlast', text)).toEqual(added.map((_, index) => index + 2))
})
