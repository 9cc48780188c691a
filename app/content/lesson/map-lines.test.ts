import { expect, test } from 'vitest'
import { mapLineToEdit, revertChange } from './map-lines.ts'

test('follows moved and replaced lines, and gives a deleted line an empty range', () => {
  const map = mapLineToEdit('a\nb\nc\nd\ne\n', 'new\n  a\nb1\nb2\nc\ne\n')
  expect([1, 2, 3, 4, 5].map((line) => Object.values(map(line)).join('-'))).toEqual([
    '2-2',
    '3-4',
    '5-5',
    '6-5',
    '6-6',
  ])
})

test.each([
  ['a replacement after an edited line', 'aXcd', 'YXcd', 'Ybcd'],
  ['a replacement between edited lines', 'aXcd', 'ZZYXWd', 'ZZYbWd'],
  ['an insertion after an edited line', 'abXcd', 'aYXcd', 'aYcd'],
  ['a deletion', 'acd', 'acdY', 'abcdY'],
  ['a deletion after an edited line', 'acd', 'Ycd', 'Ybcd'],
  ['no deletion if another line was deleted', 'acd', 'abc', false],
  ['no deletion if the line was only edited', 'acd', 'aYcd', false],
  ['no equal line in another place', 'adcd', 'Ybcd', false],
])('reverts %s', (_, changed, text, expected) => {
  const toLines = (letters: string) => letters.replace(/./g, '$&\n')
  const reverted = revertChange(toLines(text), toLines('abcd'), toLines(changed))
  expect(reverted === false ? false : reverted.replaceAll('\n', '')).toBe(expected)
})
