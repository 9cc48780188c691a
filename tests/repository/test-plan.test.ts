import { expect, test } from 'vitest'
import {
  describeDuration,
  divideUnits,
  labRunsFile,
  listAllUnits,
  listCheapFiles,
  listQuickFiles,
  listSelectableUnits,
} from '../../scripts/test/test-plan.mjs'
import { readRepositoryFile, repositorySourceFiles } from '../support/source-files.ts'

const selectable = listSelectableUnits(true)
const quick = listQuickFiles()
const units = listAllUnits()
const testFiles = repositorySourceFiles.filter((file) => /\.(test|spec)\.\w+$/.test(file))

test('test:full runs every test file, except the one that repeats a part of another', () => {
  const covered = new Set(units.flatMap(({ files }) => files))
  expect(testFiles.length).toBeGreaterThan(400)
  expect(testFiles.filter((file) => !covered.has(file))).toEqual([labRunsFile])
})

test('.ci/run can select every test that it does not always run', () => {
  const complete = quick.filter((file) => !/tags: .*slow/.test(readRepositoryFile(file)))
  const covered = new Set([
    ...complete,
    ...listCheapFiles(),
    ...selectable.flatMap(({ files }) => files),
  ])
  const missing = testFiles.filter((file) => !covered.has(file))
  expect(missing.filter((name) => !import.meta.url.endsWith(name))).toEqual([])
})

test('npm test checks the repository, and leaves long tests to the selection', () => {
  expect(quick).toContain('tests/repository/layers.test.ts')
  expect([...quick, ...listCheapFiles()]).not.toContain('tests/repository/package.test.ts')
})

test('shards contain every unit once', () => {
  const sharded = divideUnits(units, 7).flat()
  expect(sharded.map(({ name }) => name).sort()).toEqual(units.map(({ name }) => name).sort())
})

test('a duration includes only measured times', () => {
  const some = [90, undefined].map((measuredSeconds) => ({ ...units[0]!, measuredSeconds }))
  expect(describeDuration(some)).toBe(
    '1 of 2 units were measured at 1.5 CPU minutes. The others have no measurement.',
  )
})
