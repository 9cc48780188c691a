import { expect, test } from 'vitest'
import { parseTestTrace } from '../../../tests/fixtures/trace.ts'
import { listNewRequestFailures } from './failed-requests.ts'
import { findNewException } from './new-exception.ts'

const createTrace = (...rows: string[]) =>
  parseTestTrace(['load shop', '100 shop send →order place #1', ...rows].join('\n'))
const fail = (message: string, name = 'Error') =>
  `400 order fail →shop place #1 ${JSON.stringify({ name, message })}`
const print = (text: string) => `400 order log #1 ${JSON.stringify([text])}`
const find = (before: string[], after: string[]) =>
  findNewException(createTrace(...before), createTrace(...after), undefined, [])?.message

test('an error of the original run is not reported for another ID or a renamed table', () => {
  const before = [fail('o-1 is sold out'), fail('duplicate key in "orders"')]
  expect(find(before, [fail('o-2 is sold out'), fail('duplicate key in "sales"')])).toBeUndefined()
  expect(find(before, [fail('o-2 is sold out'), fail('broken')])).toBe('Error: broken')
})

test('an error that a framework prints is reported instead of its response', () => {
  const response = fail('500 Internal Server Error', 'HttpError')
  expect(find([], [response])).toBeUndefined()
  expect(find([], [response, print('TypeError: x is not a function\n  at order.ts:3')])).toBe(
    'TypeError: x is not a function',
  )
})

test('only failures that are new or more frequent are listed', () => {
  const notFound =
    '400 order reply →shop "POST /orders" #1 {"protocol":"HTTP/1.1","headers":{},"status":404}'
  const before = createTrace(fail('sold out'))
  expect(listNewRequestFailures(before, createTrace(fail('sold out'), notFound, notFound))).toEqual(
    [{ name: 'POST /orders', status: 404, count: 2, firstRow: 3 }],
  )
})
