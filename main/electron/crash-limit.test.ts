import { expect, test } from 'vitest'
import { createCrashLimit } from './crash-limit.ts'

test('stops reloading at the third crash within a minute, and then counts again', () => {
  expect([0, 1_000, 2_000, 3_000].map(createCrashLimit())).toEqual([true, true, false, true])
})

test('always reloads if the crashes are far apart', () => {
  expect([0, 40_000, 80_000, 120_000].map(createCrashLimit())).not.toContain(false)
})
