import { expect, test } from 'vitest'
import { guessColumns } from './guess-columns.ts'

test('guesses the type of each column, and skips empty and repeated names', () => {
  const columns = guessColumns('postId, user_id,, like count; Größe, body, image, body,', 'Posts')
  expect(columns.map(({ name, type }) => `${name}: ${type}`)).toEqual([
    'postId: id',
    'user_id: reference',
    'like count: number',
    'Größe: number',
    'body: text',
    'image: file',
  ])
})

test('a code is an ID only in the first table that has it', () => {
  expect(guessColumns('code', 'links')[0]!.type).toBe('id')
  const clicks = guessColumns('id, code', 'clicks', ['id', 'code'])
  expect(clicks.map(({ type }) => type)).toEqual(['id', 'reference'])
})
