/** Tests how the test commands form batches, assign results, and continue a full run. */
import { appendFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { ResultStore } from '../../scripts/test/full-run-results.mjs'
import { createScheduler } from '../../scripts/test/select-units.mjs'
import { listUnitResults, takeBatch } from '../../scripts/test/test-units.mjs'
import { createTestFolder } from '../support/temporary-files.ts'

const createUnit = (name: string, settings = {}) => ({
  kind: 'files' as const,
  name,
  files: [name],
  needsIdleMachine: false,
  measuredSeconds: 10,
  seconds: 10,
  reason: '',
  ...settings,
})
const createRecord = (file: string, settings = {}) => ({
  file,
  group: '',
  title: '',
  state: 'passed' as const,
  reason: '',
  endedMs: 0,
  cpuSeconds: 30,
  ...settings,
})
const [a, b, c] = [createUnit('a'), createUnit('b'), createUnit('c')]
const listNames = (units: readonly { name: string }[]) => units.map(({ name }) => name)

test('a batch has units of one kind, and a unit that needs real time runs alone', () => {
  const timed = createUnit('timed', { needsIdleMachine: true })
  const lab = createUnit('lab', { kind: 'labs' })
  const takeUnit = createScheduler([a, timed, lab, b, c], () => Infinity)
  expect(listNames(takeBatch(takeUnit, [], 25))).toEqual(['a', 'b'])
  expect(listNames(takeBatch(takeUnit, [a], 25))).toEqual(['lab'])
  expect(takeBatch(takeUnit, [timed], 25)).toEqual([])
  expect(listNames(takeBatch(takeUnit, [], 25))).toEqual(['timed'])
})

test('a crash fails every unit of its batch, and a unit without a result fails', () => {
  const listFailures = (...records: ReturnType<typeof createRecord>[]) =>
    listUnitResults([a, b], records, false).map(({ failed }) => failed)
  const [first, second] = [createRecord('a'), createRecord('b')]
  expect(listFailures(first, createRecord('b', { state: 'failed' }))).toEqual([0, 1])
  expect(listFailures(first, second, createRecord('', { state: 'failed' }))).toEqual([1, 1])
  expect(listFailures(first)).toEqual([0, 1])
})

test('a stopped batch has results only for the units that it finished', () => {
  const labs = ['x', 'y', 'z'].map((name) => createUnit(name, { kind: 'labs', files: ['labs'] }))
  const records = ['x', 'x', 'y'].map((group) => createRecord('labs', { group }))
  expect(listUnitResults(labs, records, true)).toMatchObject([
    { name: 'x', passed: 2, cpuSeconds: 60 },
  ])
})

test('a full run continues only on the same sources, and its summary names every skip', () => {
  const file = path.join(createTestFolder('orrery-results-'), 'results.jsonl')
  const skipped = createRecord('b', { state: 'skipped', reason: 'It needs Wine.' })
  const store = new ResultStore(file, 'commit 1')
  for (const result of listUnitResults([a, b], [createRecord('a'), skipped], false))
    store.add(result)
  appendFileSync(file, '{"sources":')

  const continued = new ResultStore(file, 'commit 1')
  expect([a, b, c].map((unit) => continued.hasPassed(unit))).toEqual([true, false, false])
  expect(new ResultStore(file, 'commit 2').hasPassed(a)).toBe(false)
  const summary = continued.summarize([a, b, c])
  expect(summary[0]).toBe('Skipped in b (1 of 1 tests): It needs Wine.')
  expect(summary.at(-1)).toBe('1 of 3 units passed on commit 1.')
})
