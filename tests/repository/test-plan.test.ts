import { expect, test } from 'vitest'
import {
  answersFile,
  cheapFiles,
  designsFile,
  divideUnits,
  isRequired,
  labFiles,
  listAllUnits,
  listQuickFiles,
  listSelectableUnits,
  slowUnitSeconds,
} from '../../scripts/test/test-plan.mjs'
import { readRepositoryFile, repositorySourceFiles } from '../support/source-files.ts'

const selectable = listSelectableUnits(true)
const rotating = new Set([...cheapFiles, ...selectable.map(({ name }) => name)])
const quick = listQuickFiles()
const units = listAllUnits()
const testFiles = repositorySourceFiles.filter((file) => /\.(test|spec)\.\w+$/.test(file))

test('every test file is in npm test or in the rotation', () => {
  const covered = new Set([...quick, ...rotating, ...labFiles, answersFile, designsFile])
  expect(testFiles.length).toBeGreaterThan(400)
  expect(testFiles.filter((file) => !covered.has(file))).toEqual([])
})

test('the rotation reaches every lab, exercise, design, and slow test', () => {
  const slow = quick.filter((file) => /tags: .*slow/.test(readRepositoryFile(file)))
  const others = units.map(({ name }) => name).filter((name) => !quick.includes(name))
  const missing = [...slow, ...others].filter((name) => !rotating.has(name))
  expect(missing.filter((name) => !import.meta.url.endsWith(name))).toEqual([])
})

test('the tests of released data and of consent are required', () => {
  const releases = testFiles.filter((file) => file.startsWith('tests/compatibility/release-'))
  expect(releases.length).toBeGreaterThan(3)
  expect(selectable.filter(isRequired).map(({ name }) => name)).toEqual(
    expect.arrayContaining([...releases, 'tests/e2e/consent.spec.ts']),
  )
})

test('the plan names only tests that exist', () => {
  const known = new Set([...testFiles, ...units.map(({ name }) => name)])
  const named = [
    ...quick,
    ...cheapFiles,
    ...labFiles,
    answersFile,
    designsFile,
    ...Object.keys(slowUnitSeconds),
  ]
  expect(named.filter((name) => !known.has(name))).toEqual([])
})

test('shards contain every unit once', () => {
  const sharded = divideUnits(units, 7).flat()
  expect(sharded.map(({ name }) => name).sort()).toEqual(units.map(({ name }) => name).sort())
})
