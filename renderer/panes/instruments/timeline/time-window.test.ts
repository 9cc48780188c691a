import { expect, test } from 'vitest'
import { indexTrace } from '../../../../tests/fixtures/indexed-trace.ts'
import { findTimeRangeAroundRow } from './time-window.ts'

test("includes the cursor's time even where only timers fire", () => {
  const calls = Array.from(
    { length: 200 },
    (_, i) => `${500_000 + 1_000 * i} shop arrive →order place`,
  )
  const text = ['load shop · service order', '1000 order fire', ...calls, '900000 order fire']
  const indexes = indexTrace(text.join('\n'))
  expect(findTimeRangeAroundRow(indexes, 1, 2_000_000)!.fromUs).toBeLessThanOrEqual(1_000)
  expect(findTimeRangeAroundRow(indexes, 202, 2_000_000)!.toUs).toBeGreaterThanOrEqual(900_000)
})
