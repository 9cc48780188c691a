import { expect, test } from 'vitest'
import { shortenKey } from './shorten-key.ts'
import { shortenText } from './text.tsx'

test('a shortened key keeps the part that differs', () => {
  const keys = [
    'product:17',
    'product:28',
    'session:a:preferences',
    'session:b:preferences',
    'inventory',
    '#1',
  ]
  expect(keys.map((key) => shortenKey(key, keys, 48))).toEqual([
    '…ct:17',
    '…ct:28',
    '…a:pr…',
    '…b:pr…',
    'inven…',
    '#1',
  ])
})

test('a shortened text never ends inside an emoji', () => {
  expect(shortenText('ab😀😀😀', 48, { isMono: true })).toBe('ab😀…')
})
