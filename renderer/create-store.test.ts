import { expect, test } from 'vitest'
import { createStore } from './create-store.ts'

test('notifies listeners only when a value changes', () => {
  const store = createStore({ seed: 42, lab: 'outbox' })
  let notifications = 0
  const unsubscribe = store.subscribe(() => {
    notifications += 1
  })
  store.set({ seed: 43 })
  store.set({ seed: 43 })
  store.set((state) => ({ seed: state.seed + 1 }))
  expect(store.get()).toEqual({ seed: 44, lab: 'outbox' })
  expect(notifications).toBe(2)
  unsubscribe()
  store.set({ seed: 1 })
  expect(notifications).toBe(2)
})

test('does not skip a listener when another unsubscribes during notification', () => {
  const store = createStore({ at: 0 })
  const calls: string[] = []
  const unsubscribe = store.subscribe(() => {
    calls.push('first')
    unsubscribe()
  })
  store.subscribe(() => calls.push('second'))
  store.set({ at: 1 })
  store.set({ at: 2 })
  expect(calls).toEqual(['first', 'second', 'second'])
})
