import { expect, test, vi } from 'vitest'
import { createTestSimulation } from '../../../../tests/engine/harness.ts'
import { createInstanceInstrumentationHooks } from './instrumentation-hooks.ts'

const createLoopGuard = (turns: number) => {
  const budgets = { turns, awaits: 100 }
  const sim = createTestSimulation({ services: { shop: () => {} }, budgets })
  const { instance } = sim.deployment.replicas.get('shop')!
  const { $t } = createInstanceInstrumentationHooks(sim, instance)
  return { sim, turn: $t as (line: number) => void }
}

test('allows a long loop and stops an infinite loop with its line number', () => {
  const { sim, turn } = createLoopGuard(30_000_000)
  for (let turns = 0; turns < 30_000_000; turns++) turn(7)
  expect(() => turn(7)).toThrow(
    'Possible infinite loop at line 7: more than 30,000,000 iterations ran while handling one event.',
  )
  // The next event starts a new count, but its budget is lower after an infinite loop in the run.
  sim.turns = 0
  for (let turns = 0; turns < 10_000_000; turns++) turn(7)
  expect(() => turn(7)).toThrow(/more than 10,000,000 iterations/)
  expect(sim.problem).toBeNull()
})

test('handles the rejection of a promise that a crashed instance awaits', async () => {
  const sim = createTestSimulation({ services: { shop: () => {} } })
  const { instance } = sim.deployment.replicas.get('shop')!
  const { $w } = createInstanceInstrumentationHooks(sim, instance)
  const guardAwait = $w as (awaited: unknown, line: number) => Promise<unknown>
  const onUnhandled = vi.fn()
  const onResume = vi.fn()
  instance.alive = false
  process.on('unhandledRejection', onUnhandled)
  guardAwait(Promise.reject(new Error('Overloaded')), 7).then(onResume, onResume)
  await new Promise((resolve) => setImmediate(resolve))
  process.off('unhandledRejection', onUnhandled)
  expect(onUnhandled).not.toHaveBeenCalled()
  expect(onResume).not.toHaveBeenCalled()
})
