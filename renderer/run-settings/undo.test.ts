import { expect, test } from 'vitest'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { plannedFaults, planWith } from './fault-plan.ts'
import { changed, emptyHistory, redone, undone } from './undo.ts'

test('undo: goes back and forward through what was done, until something else is done', () => {
  let history = changed(changed(emptyHistory<number>(), 1, ''), 2, '')
  let present = 3
  const back = () => {
    const made = undone(history, present)
    if (made !== null) ({ history, present } = made)
    return present
  }
  const forth = () => {
    const made = redone(history, present)
    if (made !== null) ({ history, present } = made)
    return present
  }
  expect([back(), back(), back(), forth(), forth(), forth()]).toEqual([2, 1, 1, 2, 3, 3])
  back()
  history = changed(history, present, '')
  present = 9
  expect([forth(), back(), back(), back()]).toEqual([9, 2, 1, 1])
})

test('undo: a drag is one step, two drags are two', () => {
  let history = emptyHistory<number>()
  for (const [before, gesture] of [
    [1, 'a'],
    [2, 'a'],
    [3, 'a'],
    [4, 'b'],
    [5, ''],
    [6, ''],
  ] as const) {
    history = changed(history, before, gesture)
  }
  expect(history.past).toEqual([1, 4, 5, 6])
  // What comes after a step back is a gesture of its own.
  const { history: after } = undone(changed(emptyHistory<number>(), 1, 'a'), 2)!
  expect(changed(after, 1, 'a').past).toEqual([1])
})

test('plan: a change to one of the scenario’s faults takes them all over', () => {
  const at = (target: string, atMs: number): Fault => ({ kind: 'crash', target, when: { atMs } })
  const own = [at('a', 1), at('b', 2)]
  const plan = { faults: [at('c', 3)], withoutScenarioFaults: false }
  const told = (given: typeof plan) =>
    plannedFaults(given, own).map(({ fault, isScenarios }) => [
      (fault as { target: string }).target,
      isScenarios,
    ])
  expect(told(plan)).toEqual([
    ['a', true],
    ['b', true],
    ['c', false],
  ])
  const moved = planWith(plan, own, 2, at('d', 4))
  expect(moved).toEqual({ faults: [at('d', 4)], withoutScenarioFaults: false })
  const without = planWith(plan, own, 0, null)
  expect(without).toEqual({ faults: [at('b', 2), at('c', 3)], withoutScenarioFaults: true })
  expect(planWith(without, own, 1, at('e', 5)).faults).toEqual([at('b', 2), at('e', 5)])
})
