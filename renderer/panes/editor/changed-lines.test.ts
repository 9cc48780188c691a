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
