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
