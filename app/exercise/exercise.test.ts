/** How the runs of an exercise are chosen, and what in them speaks against an answer. */
import { expect, test } from 'vitest'
import type { CheckResult } from '../protocol/run.ts'
import { define } from '../runtime/lab-definition.ts'
import type { Check, Exercise, LabSpec } from '../sdk/orrery.d.ts'
import { editedFiles } from './edits.ts'
import { failureIn, suspendedFor } from './failure.ts'
import { changesOf } from './solution-diff.ts'
import { trialsOf } from './trials.ts'

const check = (name: string, more: Partial<Check> = {}): Check => {
  return { kind: 'always', name, test: () => undefined, ...more }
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
const trialsWith = (more: Partial<Exercise>) => {
  const exercise = { ...task, ...more }
  const files = { 'lab.ts': spec, 'checks.ts': [check('sold')], 'exercises.ts': [exercise] }
  return trialsOf(define('shop', files).spec, exercise)
}

test('exercise: an answer is tried on five seeds of its scenario, then on its trials', () => {
  const crash = { kind: 'crash', target: 'shop', when: { atMs: 5 } } as const
  const trials = [
    { scenario: 'busy', knobs: { rate: 9 } },
    { faults: [crash], seeds: 2 },
  ]
  const plain = { scenario: 'calm', knobs: { rate: 2 }, faults: [], crashPoints: false }
  expect(trialsWith({ knobs: { rate: 2 }, trials })).toEqual([
    { ...plain, seed: 1, seeds: 5 },
    { ...plain, scenario: 'busy', knobs: { rate: 9 }, seed: 40, seeds: 5 },
    { ...plain, faults: [crash], seed: 1, seeds: 2 },
  ])
  const everywhere = trialsWith({ seed: 7, trials: [{ crashPoints: true }] })
  expect(everywhere.map(({ seed, seeds }) => [seed, seeds])).toEqual([
    [7, 5],
    [7, 1],
  ])
})

test('exercise: one that was written before there were trials is judged by one run', () => {
  expect(trialsWith({}).map(({ seeds }) => seeds)).toEqual([1])
})

const result = (name: string, more: Partial<CheckResult> = {}): CheckResult => {
  return { name, kind: 'always', judged: true, held: true, witness: null, count: 0, ...more }
}
const broken = (because: string) => ({ held: false, witness: { event: 9, because }, count: 1 })
/** What is said of a run with these checks, besides the exercise's own. */
const toldOf = (checks: readonly CheckResult[], more: Partial<Exercise> = {}) => {
  const before: Exercise = { ...task, id: 'before', suspends: ['kept'] }
  const exercise = { ...task, wrong: [], ...more }
  const after: Exercise = { ...task, id: 'after', suspends: ['sold'] }
  const suspended = suspendedFor([before, exercise, after], exercise)
  return failureIn(exercise, suspended, 'calm', checks)?.because ?? 'solved'
}

test('exercise: its own check comes first, then the lab’s but for those it suspends', () => {
  const own = result('it is done once')
  const lost = result('sold', broken('o-1 was lost'))
  expect(toldOf([own, result('sold')])).toBe('solved')
  expect(toldOf([own, lost])).toBe('o-1 was lost')
  expect(toldOf([result('it is done once', broken('o-1 came twice')), lost])).toBe('o-1 came twice')
  expect(toldOf([own, lost], { suspends: ['sold'] })).toBe('solved')
  expect(toldOf([own, result('sold', { ...broken('no table'), judged: false })])).toBe('no table')
  expect(toldOf([own, result('seen', { kind: 'sometimes', held: false })])).toBe('solved')
  expect(toldOf([own, result('kept', broken('o-1 is gone'))])).toBe('solved')
  expect(failureIn(task, new Set(), 'calm', [own, lost])).toBeNull()
})

test('exercise: a run that gives its check no occasion solves nothing', () => {
  expect(toldOf([result('sold')])).toBe('this run gives no occasion to see it')
  const elsewhere = { check: check('it is done once', { scenarios: ['busy'] }) }
  expect(toldOf([result('sold')], elsewhere)).toBe('solved')
})

test('exercise: values that are not there are not compared aloud', () => {
  const said = (because: string) => toldOf([result('it is done once', broken(because))])
  expect(said('undefined + undefined, not 12')).toMatch(/^what this compares is not there yet/)
  const error = "Cannot read properties of undefined (reading 'id')"
  expect(said(error)).toBe(error)
  expect(toldOf([result('it is done once', { kind: 'sometimes', held: false })])).toBe(
    'it did not happen',
  )
})

test('exercise: edits follow one another, and each finds its place once', () => {
  const services = { 'shop.ts': 'a b a', 'other.ts': 'b' }
  const edit = (find: string, put: string, file = 'shop.ts') => ({ file, find, put })
  expect(editedFiles(services, [edit('b', 'c $& d'), edit('c', 'a')])).toEqual({
    'shop.ts': 'a a $& d a',
  })
  expect(() => editedFiles(services, [edit('a', 'c')])).toThrow('“a” is 2 times in shop.ts')
  expect(() => editedFiles(services, [edit('a', 'c', 'gone.ts')])).toThrow('there is no gone.ts')
})

test('exercise: a solution is shown as a diff, with two lines around each change', () => {
  const services = { 'shop.ts': 'one\ntwo\nthree\nfour\nfive\nsix\nseven\neight\n' }
  const edit = (find: string, put: string) => ({ file: 'shop.ts', find, put })
  const edits = [edit('two', 'twice'), edit('twice\n', 'twice\ntwice\n'), edit('eight\n', '')]
  const shown = changesOf(services, edits).map(({ file, line, lines }) => {
    return [`${file}:${line}`, ...lines.map(({ sign, text }) => sign + text)]
  })
  expect(shown).toEqual([
    ['shop.ts:1', ' one', '-two', '+twice', '+twice', ' three', ' four'],
    ['shop.ts:6', ' six', ' seven', '-eight', ' '],
  ])
})
