import { expect, test } from 'vitest'
import type { Exercise, Run } from '../../../model/sdk/orrery.d.ts'
import { evaluateRunMeasurement } from '../checks/evaluate-check.ts'
import {
  findBestMeasurement,
  isBetterMeasurement,
  isExerciseTargetReached,
  measureExerciseTargets,
  pickWorseMeasurements,
} from './metric-targets.ts'

const exercise = {
  targets: [
    { title: 'calls', atMost: 5, measure: ({ endMs }) => endMs },
    { title: 'served', unit: '%', atLeast: 90, measure: ({ endMs }) => 100 - endMs },
    { title: 'not there yet', measure: (run) => run.table('a', 'b').length },
  ],
} as Partial<Exercise> as Exercise
const measured = (endMs: number) => {
  const context = { view: { endMs } as Run, remainder: {}, truncationPoint: null }
  return measureExerciseTargets(exercise, (it) => evaluateRunMeasurement(it, context as never))
}

test('omits a target that cannot be measured yet', () => {
  expect(measured(4)).toEqual([
    { title: 'calls', unit: '', value: 4, atMost: 5 },
    { title: 'served', unit: '%', value: 96, atLeast: 90 },
  ])
})

test('keeps the worst result of several runs for both upper and lower limits', () => {
  const worst = [measured(4), measured(7), measured(5)].reduce(pickWorseMeasurements, [])
  expect(worst.map(({ value }) => value)).toEqual([7, 93])
  expect(worst.map(isExerciseTargetReached)).toEqual([false, true])
  expect(isBetterMeasurement(measured(4)[1]!, measured(7)[1]!)).toBe(true)
})

test('takes the best result only from submissions that solve the exercise', () => {
  const answer = (solved: boolean, value: number) => ({
    solved,
    measured: [{ title: 'wait', unit: 's', value, atMost: 2 }],
  })
  expect(findBestMeasurement([answer(false, 0)], 'wait')).toBeNull()
  expect(
    findBestMeasurement([answer(true, 1.6), answer(false, 0), answer(true, 1.9)], 'wait')?.value,
  ).toBe(1.6)
})
