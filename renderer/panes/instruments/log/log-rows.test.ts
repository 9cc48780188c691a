import { expect, test } from 'vitest'
import { parseTestTrace } from '../../../../tests/fixtures/trace.ts'
import { IncrementalLogSearch } from './log-rows.ts'

const trace = parseTestTrace(`
  load shop
  1  shop   arrive  →order placeOrder {"id":"o-1"}
  2  order  log     <1 #1 'Order o-1 taken'
  3  order  query   "insert into orders" <1 #1
  4  shop   arrive  →order placeOrder {"id":"o-2"}
  5  order  log     <4 #4 'Order o-2 taken'
  6  order  crash   'at 6'
`)

function findRows(scope: 'said' | 'all', text = '', request = 0): number[] {
  const log = new IncrementalLogSearch(trace, { scope, text, request })
  while (!log.extend(trace.count, () => true)) {}
  return Array.from({ length: log.found.length }, (_, i) => log.found.at(i))
}

test('filters rows by scope, search terms, and request', () => {
  expect(findRows('said')).toEqual([2, 5, 6])
  expect(findRows('all')).toEqual([1, 2, 3, 4, 5, 6])
  expect(findRows('all', 'O-1')).toEqual([1, 2])
  expect(findRows('all', 'order taken')).toEqual([2, 5])
  expect(findRows('all', '', 4)).toEqual([4, 5])
  expect(findRows('said', 'nothing like it')).toEqual([])
})

test('finds the last line at or before the cursor', () => {
  const log = new IncrementalLogSearch(trace, { scope: 'said', text: '', request: 0 })
  log.extend(trace.count, () => false)
  expect([1, 2, 4, 6].map((row) => log.indexAt(row))).toEqual([-1, 0, 0, 2])
})
