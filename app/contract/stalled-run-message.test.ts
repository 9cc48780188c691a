import { expect, test } from 'vitest'
import { formatStalledRunMessage } from './stalled-run-message.ts'

test('reports the source line of a run that has spent a long time on one event', () => {
  const at = {
    run: 1,
    events: 9,
    row: 20,
    virtualMs: 5,
    instance: 'order#2',
    handler: 'placeOrder',
    line: 31,
  }
  expect(formatStalledRunMessage(at, 2_999)).toBe('')
  expect(formatStalledRunMessage(at, 5_900)).toBe(
    'order.ts:31 has been processing one event for 5 s',
  )
  expect(formatStalledRunMessage({ ...at, line: 0 }, 3_000)).toBe(
    'order.ts has been processing one event for 3 s',
  )
  expect(formatStalledRunMessage({ ...at, instance: '' }, 60_000)).toBe('')
})
