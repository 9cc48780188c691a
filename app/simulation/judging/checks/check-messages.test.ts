import { expect, test } from 'vitest'
import { atMost, formatMs, forRequirement } from './check-messages.ts'

test('formatMs rounds to whole milliseconds', () => {
  expect([0.4, 12.5, 1_500].map(formatMs)).toEqual(['0 ms', '13 ms', '1500 ms'])
})

test('atMost accepts the limit itself and names the event of a violation', () => {
  expect(atMost('the count', 3, 3)).toEqual([])
  expect(atMost('the count', 4, 3, { event: 7 })).toEqual([
    { event: 7, because: 'the count is 4; expected at most 3', value: 4, limit: 3 },
  ])
})

test('forRequirement keeps the shape of its witnesses', () => {
  const named = { because: 'b', requirement: 'a' }
  expect(forRequirement('a', { because: 'b' })).toEqual(named)
  expect(forRequirement('a', [{ because: 'b', requirement: 'other' }])).toEqual([named])
  expect(forRequirement('a', undefined)).toBeUndefined()
})

test.each([
  [120.449, 100, 'ms', '120 ms; expected at most 100 ms'],
  [100.004, 100, 'ms', '100.004 ms; expected at most 100 ms'],
  [2.5, 1, '%', '2.5%; expected at most 1%'],
  [0.024449, 0.01, '', '0.0244; expected at most 0.01'],
  [Number.NaN, 1, '', 'NaN; expected at most 1'],
])('atMost reports %d with the limit %d', (value, limit, unit, message) => {
  expect(atMost('it', value, limit, { unit })).toMatchObject([
    { value, limit, because: `it is ${message}` },
  ])
})
