import { expect, onTestFinished, test, vi } from 'vitest'
import { throttle } from './throttle.ts'

test('passes the first and the last value of a burst, and none after it is canceled', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const values: number[] = []
  const pass = throttle((value: number) => values.push(value))
  for (let value = 1; value <= 200; value++) pass(value)
  expect(values).toEqual([1])
  vi.runAllTimers()
  expect(values).toEqual([1, 200])
  pass(201)
  pass(202)
  pass.cancel()
  vi.runAllTimers()
  expect(values).toEqual([1, 200, 201])
})
