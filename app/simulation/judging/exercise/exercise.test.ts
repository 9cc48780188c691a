/** Tests how grading selects the runs of an exercise and which check results fail a submission. */
import { expect, test } from 'vitest'
import type { CheckResult } from '../../../model/protocol/run-types.ts'
import type { Check, Exercise, LabSpec } from '../../../model/sdk/orrery.d.ts'
import { createLabDefinition } from '../../definition/lab-definition.ts'
import { applyExerciseEdits } from './apply-edits.ts'
import { findExerciseFailure } from './find-grading-failure.ts'
import { planGradingTrials } from './plan-grading-runs.ts'
import { diffExerciseEdits } from './solution-diff.ts'

const check = (name: string, overrides: Partial<Check> = {}): Check => {
  return { kind: 'always', name, test: () => undefined, ...overrides }
}
const calm = { title: 'Calm', about: 'Nothing happens.', endMs: 100, load: [] }
const spec: LabSpec = {
  services: { shop: {} },
  knobs: { rate: { about: 'Requests', unit: '1/s', min: 1, max: 10, default: 5 } },
  scenarios: { calm, busy: { ...calm, seed: 40 } },
}
const task: Exercise = {
  ...{ id: 'once', title: 'Once', task: 'Do it once.', scenario: 'calm', solution: [] },
  check: check('it is done once'),
}
const planWith = (overrides: Partial<Exercise>) => {
  const exercise = { ...task, ...overrides }
  const files = { 'lab.ts': spec, 'checks.ts': [check('sold')], 'exercises.ts': [exercise] }
  return planGradingTrials(createLabDefinition('shop', files).spec, exercise)
}

test('grades a submission on five seeds of its scenario and then on its trials', () => {
  const crash = { kind: 'crash', target: 'shop', when: { atMs: 5 } } as const
  const trials = [
    { scenario: 'busy', knobs: { rate: 9 } },
    { faults: [crash], seeds: 2 },
  ]
  const plain = {
    scenario: 'calm',
    knobs: { rate: 2 },
    faults: [],
    crashPoints: false,
    name: 'unnamed',
  }
  expect(planWith({ knobs: { rate: 2 }, trials })).toEqual([
    { ...plain, name: 'main', seed: 1, seeds: 5 },
    { ...plain, scenario: 'busy', knobs: { rate: 9 }, seed: 40, seeds: 5 },
    { ...plain, faults: [crash], seed: 1, seeds: 2 },
  ])
  const everywhere = planWith({ seed: 7, trials: [{ crashPoints: true }] })
  expect(everywhere.map(({ seed, seeds }) => [seed, seeds])).toEqual([
    [7, 5],
    [7, 1],
  ])
})

const result = (name: string, overrides: Partial<CheckResult> = {}): CheckResult => {
  return { name, kind: 'always', judged: true, held: true, witness: null, count: 0, ...overrides }
}
const broken = (because: string) => ({ held: false, witness: { event: 9, because }, count: 1 })
/** Returns the failure message for a run with these check results, or `solved`. */
const gradeChecks = (checks: readonly CheckResult[], overrides: Partial<Exercise> = {}) => {
  return findExerciseFailure({ ...task, ...overrides }, 'calm', checks)?.because ?? 'solved'
}

test('evaluates the exercise check first and then the lab checks that are not suspended', () => {
  const own = result('it is done once')
  const lost = result('sold', broken('o-1 was lost'))
  expect(gradeChecks([own, result('sold')])).toBe('solved')
  expect(gradeChecks([own, lost])).toBe('o-1 was lost')
  expect(gradeChecks([result('it is done once', broken('o-1 came twice')), lost])).toBe(
    'o-1 came twice',
  )
  expect(gradeChecks([own, lost], { suspends: ['sold'] })).toBe('solved')
  expect(gradeChecks([own, result('sold', { ...broken('no table'), judged: false })])).toBe(
    'no table',
  )
  expect(gradeChecks([own, result('seen', { kind: 'sometimes', held: false })])).toBe('solved')
})

test('fails a run in which the exercise check was not evaluated', () => {
  expect(gradeChecks([result('sold')])).toBe(
    'The requirement was not evaluated because its precondition did not occur in this run.',
  )
  const elsewhere = { check: check('it is done once', { scenarios: ['busy'] }) }
  expect(gradeChecks([result('sold')], elsewhere)).toBe('solved')
})

test('replaces a comparison of undefined values with a hint', () => {
  const getMessage = (because: string) => gradeChecks([result('it is done once', broken(because))])
  expect(getMessage('undefined + undefined, not 12')).toMatch(
    /^A value that this requirement reads is missing/,
  )
  const error = "Cannot read properties of undefined (reading 'id')"
  expect(getMessage(error)).toBe(error)
  expect(gradeChecks([result('it is done once', { kind: 'sometimes', held: false })])).toBe(
    'The expected event was not observed.',
  )
})

test('applies edits in order and requires each one to match exactly once', () => {
  const services = { 'shop.ts': 'a b a', 'other.ts': 'b' }
  const edit = (find: string, put: string, file = 'shop.ts') => ({ file, find, put })
  expect(applyExerciseEdits(services, [edit('b', 'c $& d'), edit('c', 'a')])).toEqual({
    'shop.ts': 'a a $& d a',
  })
  expect(() => applyExerciseEdits(services, [edit('a', 'c')])).toThrow(
    '“a” must occur once in shop.ts, but it occurs 2 times',
  )
  expect(() => applyExerciseEdits(services, [edit('a', 'c', 'gone.ts')])).toThrow(
    'Cannot edit gone.ts',
  )
})

test('shows a solution as a diff with two lines of context', () => {
  const services = { 'shop.ts': 'one\ntwo\nthree\nfour\nfive\nsix\nseven\neight\n' }
  const edit = (find: string, put: string) => ({ file: 'shop.ts', find, put })
  const edits = [edit('two', 'twice'), edit('twice\n', 'twice\ntwice\n'), edit('eight\n', '')]
  const shown = diffExerciseEdits(services, edits).map(({ file, line, lines }) => {
    return [`${file}:${line}`, ...lines.map(({ sign, text }) => sign + text)]
  })
  expect(shown).toEqual([
    ['shop.ts:1', ' one', '-two', '+twice', '+twice', ' three', ' four'],
    ['shop.ts:6', ' six', ' seven', '-eight', ' '],
  ])
})
