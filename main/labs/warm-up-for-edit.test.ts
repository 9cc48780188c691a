import { afterEach, expect, test, vi } from 'vitest'
import { warmUpForEdit } from './warm-up-for-edit.ts'

const lab = { id: 'shop', files: { 'services/shop.ts': 'start()' } }
const spec = { lab, variant: 'pattern', scenario: 'steady', seed: 1, knobs: {} }

afterEach(() => void vi.useRealTimers())

test('runs new edits of the shipped file until another job stops one', async () => {
  const prepare = vi.fn().mockResolvedValueOnce(true).mockResolvedValue(false)
  await warmUpForEdit({ prepare }, spec, 'shop.ts')
  expect(prepare.mock.calls.map(([{ code }]) => code)).toEqual([
    { 'shop.ts': 'start()\nvoid 0' },
    { 'shop.ts': 'start()\nvoid 1' },
  ])
})

test.each([
  [10, 8],
  [2_000, 2],
])('executes a run of %i ms %i times', async (runMs, count) => {
  vi.useFakeTimers()
  const prepare = vi.fn(async () => {
    vi.advanceTimersByTime(runMs)
    return true
  })
  await warmUpForEdit({ prepare }, spec, 'lib/new-file.ts')
  expect(prepare).toHaveBeenCalledTimes(count)
  expect(prepare).toHaveBeenLastCalledWith({ ...spec, code: {} }, { isUrgent: true })
})
