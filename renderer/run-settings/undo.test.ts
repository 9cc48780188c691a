import { expect, test } from 'vitest'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { plannedFaults, planWith } from './fault-plan.ts'
import { changed, emptyHistory, redone, undone } from './undo.ts'

test('undoes and redoes changes, and discards the redo history after a new change', () => {
  let history = changed(changed(emptyHistory<number>(), 1, ''), 2, '')
  let present = 3
  const undo = () => {
    const result = undone(history, present)
    if (result !== null) ({ history, present } = result)
    return present
  }
  const redo = () => {
    const result = redone(history, present)
    if (result !== null) ({ history, present } = result)
    return present
  }
  expect([undo(), undo(), undo(), redo(), redo(), redo()]).toEqual([2, 1, 1, 2, 3, 3])
  undo()
  history = changed(history, present, '')
  present = 9
  expect([redo(), undo(), undo(), undo()]).toEqual([9, 2, 1, 1])
})

test('merges consecutive changes of one gesture into a single step', () => {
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
  // A change after an undo starts a new gesture.
  const { history: after } = undone(changed(emptyHistory<number>(), 1, 'a'), 2)!
  expect(changed(after, 1, 'a').past).toEqual([1])
})

test('copies all scenario faults into the plan when one of them changes', () => {
  const at = (target: string, atMs: number): Fault => ({ kind: 'crash', target, when: { atMs } })
  const fromScenario = [at('a', 1), at('b', 2)]
  const plan = { faults: [at('c', 3)], withoutScenarioFaults: false }
  const summarize = (input: typeof plan) =>
    plannedFaults(input, fromScenario).map(({ fault, isScenarios }) => [
      (fault as { target: string }).target,
      isScenarios,
    ])
  expect(summarize(plan)).toEqual([
    ['a', true],
    ['b', true],
    ['c', false],
  ])
  const moved = planWith(plan, fromScenario, 2, at('d', 4))
  expect(moved).toEqual({ faults: [at('d', 4)], withoutScenarioFaults: false })
  const without = planWith(plan, fromScenario, 0, null)
  expect(without).toEqual({ faults: [at('b', 2), at('c', 3)], withoutScenarioFaults: true })
  expect(planWith(without, fromScenario, 1, at('e', 5)).faults).toEqual([at('b', 2), at('e', 5)])
})
