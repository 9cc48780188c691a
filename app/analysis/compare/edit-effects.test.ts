import { expect, test } from 'vitest'
import { parseTestTrace } from '../../../tests/fixtures/trace.ts'
import { findFirstEffect } from './edit-effects.ts'

const createTrace = (...rows: string[]) =>
  parseTestTrace(
    ['load shop', '100 shop send →order place #1', ...rows, '900 shop send →order list'].join('\n'),
  )
const query = '300 order query "insert into orders" #1 ["o-1"]'
const output = '200 order log #1 ["hello"]'

test('printed output is not an effect, and it does not hide one', () => {
  expect(findFirstEffect(createTrace(query), createTrace(output, query))).toBe(0)
  expect(
    findFirstEffect(createTrace(query), createTrace(output, query.replace('o-1', 'o-2'))),
  ).toBe(3)
})

test('a missing event leads to its own request instead of the next one', () => {
  expect(findFirstEffect(createTrace(query), createTrace())).toBe(1)
})
