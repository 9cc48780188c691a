import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { Address } from '../store/url-state.ts'
import { addressWriter } from './url-sync.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** A writer, what it has written, and a way to show something else. */
function written(first: Address | null) {
  const hashes: string[] = []
  let address = first
  const changed = addressWriter(
    () => address,
    (hash) => void hashes.push(hash),
  )
  const show = (next: Address | null) => {
    address = next
    changed()
  }
  changed()
  return { hashes, show }
}

test('other code is in the address at once, also while the run plays on', () => {
  const { hashes, show } = written({ lab: 'retry', variant: 'once', event: 1 })
  for (let event = 2; event < 10; event++) {
    vi.advanceTimersByTime(16)
    show({ lab: 'retry', variant: 'once', event })
  }
  show({ lab: 'retry', variant: 'mine', event: 10 })
  expect(hashes).toEqual(['#retry?variant=once&event=1', '#retry?variant=mine&event=10'])
})

test('an event is written when it has come to rest', () => {
  const { hashes, show } = written({ lab: 'retry' })
  show({ lab: 'retry', event: 5 })
  vi.advanceTimersByTime(100)
  show({ lab: 'retry', event: 6 })
  vi.advanceTimersByTime(199)
  expect(hashes).toEqual(['#retry'])
  vi.advanceTimersByTime(1)
  expect(hashes).toEqual(['#retry', '#retry?event=6'])
})

test('a lab on its way leaves the address that led to it', () => {
  const { hashes, show } = written(null)
  vi.advanceTimersByTime(1_000)
  expect(hashes).toEqual([])
  show({ lab: null })
  expect(hashes).toEqual([])
})
