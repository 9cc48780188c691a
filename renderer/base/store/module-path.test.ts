import { expect, test } from 'vitest'
import { parseModulePath } from './module-path.ts'

test.each([
  ['retry', 'lib/retry.ts'],
  [' ./lib/retry.ts ', 'lib/retry.ts'],
  ['domain/orders/total', 'domain/orders/total.ts'],
  ['lib/', null],
  ['lib/retry.js', null],
  ['../retry', null],
])('reads %j as %j', (input, file) => {
  expect(parseModulePath(input)).toBe(file)
})
