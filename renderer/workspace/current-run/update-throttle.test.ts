import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { RunUpdateMessage } from './subscribe-to-run-updates.ts'
import { UpdateThrottle } from './update-throttle.ts'

let batches: string[]
let throttle: UpdateThrottle
const add = (type: string, run: number, requested: number | null = 2) =>
  throttle.add({ type, run } as RunUpdateMessage, requested)

beforeEach(() => {
  vi.useFakeTimers()
  batches = []
  throttle = new UpdateThrottle((all) => batches.push(all.map((it) => it.type + it.run).join(' ')))
  throttle.begin()
})
afterEach(() => vi.useRealTimers())

test('a short run arrives at once, and leaves no timer', () => {
  add('trace', 2)
  vi.advanceTimersByTime(900)
  add('done', 1)
  expect(batches).toEqual([])
  add('done', 2)
  expect(batches).toEqual(['trace2 done1 done2'])
  throttle.reset()
  expect(vi.getTimerCount()).toBe(0)
})

test('a longer run shows its progress after a second, and then at intervals', () => {
  for (let step = 0; step < 6; step++) {
    add('progress', 2)
    vi.advanceTimersByTime(250)
  }
  expect(batches).toEqual(['progress2 progress2 progress2 progress2', 'progress2 progress2'])
})

test('a run can end before its ID is known', () => {
  add('done', 2, null)
  expect(batches).toEqual(['done2'])
})
