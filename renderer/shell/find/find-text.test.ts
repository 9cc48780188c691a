import { expect, test } from 'vitest'
import { findInPieces } from './find-text.ts'

const find = (pieces: readonly string[], query: string) =>
  findInPieces(pieces, query).map((match) => match.join(' to '))

test('finds text across pieces, regardless of case and line breaks', () => {
  expect(find(['A Retry\n', '', 'storm', ', retry storm'], 'retry storm')).toEqual([
    '0,2 to 2,5',
    '3,2 to 3,13',
  ])
})

test('treats symbols literally, and finds nothing for a blank query', () => {
  expect(find(['call(a.b) axb'], 'a.b)')).toEqual(['0,5 to 0,9'])
  expect(find(['a b'], ' ')).toEqual([])
})
