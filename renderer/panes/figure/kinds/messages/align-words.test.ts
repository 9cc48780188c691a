import { expect, test } from 'vitest'
import { alignWords, limitWords } from './align-words.ts'

const align = (binding: string, keyLength: number) =>
  alignWords(binding.split('.'), keyLength).map(({ column, span }) => `${column}+${span}`)

test('only # stretches, and it moves the words after it', () => {
  expect(align('order.*', 3)).toEqual(['0+1', '1+1'])
  expect(align('a.#.d', 4)).toEqual(['0+1', '1+2', '3+1'])
  expect(align('a.#', 1)).toEqual(['0+1', '1+1'])
})

test('a long key keeps its remaining words in the last column', () => {
  expect(limitWords(['a', 'b', 'c', 'd', 'e'])).toEqual(['a', 'b', 'c', 'd.e'])
})
