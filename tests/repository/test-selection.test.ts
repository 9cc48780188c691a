import { execFileSync, spawnSync } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { countCommits, readChanges } from '../../scripts/test/recent-changes.mjs'
import { createScheduler, type PlannedUnit, selectUnits } from '../../scripts/test/select-units.mjs'
import { listSelectableUnits } from '../../scripts/test/test-plan.mjs'
import { requires } from '../support/prerequisites.ts'
import { createTestFolder } from '../support/temporary-files.ts'

const redisClient = 'app/simulation/platform/modules/redis/transaction.ts'
const boardHistory = 'renderer/screens/whiteboard/model/board-history.ts'

const listNames = (units: readonly { name: string }[]): string[] => units.map(({ name }) => name)
const selectNames = (...files: string[]): string[] =>
  listNames(selectUnits(false, [{ name: 'commit', files }], 0))

test.each([
  [boardHistory, 'renderer'],
  [boardHistory, 'tests/e2e/whiteboard.spec.ts'],
  [redisClient, 'tests/components/redis-differential.test.ts'],
  ['resources/courses/cloud-patterns/deleted.md', 'tests/labs/courses.test.ts'],
  ['docs/reference/components.md', 'tests/components/examples.test.ts'],
  ['workers/sql.worker.ts', 'tests/integration/sql-queries.test.ts'],
  ['workers/cli/grade/grade-student.ts', 'tests/integration/grade-class.test.ts'],
  ['resources/challenges/chat/challenge.ts', 'chat/1-of-3'],
  ['tests/challenges/designs/chat.ts', 'chat/1-of-3'],
  ['tests/amqp/amqp-lab.ts', 'tests/amqp/simulation.test.ts'],
])('the nearest tests of %s include %s', (file, name) => {
  expect(selectNames(file).slice(0, 15)).toContain(name)
})

test('a lesson selects only its lab, and a test only itself', () => {
  expect(selectNames('patterns/sharding/note.md')).toEqual(['sharding'])
  expect(selectNames('tests/e2e/log.spec.ts')).toEqual(['tests/e2e/log.spec.ts'])
})

const ciUnits = listSelectableUnits(true)
const labs = listNames(ciUnits.filter(({ kind }) => kind === 'labs'))
const changes = [
  { name: 'edit', files: ['patterns/sharding/exercises.ts', redisClient] },
  { name: 'mechanical', files: labs.map((id) => `patterns/${id}/record.json`) },
]

/** Returns the units that start in the time that CI has for them on two cores. */
function listStartedUnits(commitNumber: number): PlannedUnit[] {
  let remainingSeconds = 1_080
  const takeUnit = createScheduler(selectUnits(true, changes, commitNumber), () => remainingSeconds)
  const started = []
  for (let unit = takeUnit(); unit !== undefined; unit = takeUnit()) {
    expect(unit.seconds).toBeLessThanOrEqual(remainingSeconds)
    remainingSeconds -= unit.seconds / 2
    started.push(unit)
  }
  return started
}

test('CI begins with released data and consent, and many changed labs displace no rule', () => {
  const started = listStartedUnits(7)
  const reasons = new Set(started.map(({ reason }) => reason.replace(/^near .*/, 'near')))
  expect([...reasons]).toEqual(['required', 'changed lab', 'near', 'rotation'])
  const names = listNames(started)
  const required = listNames(started.filter(({ reason }) => reason === 'required'))
  expect(required).toContain('tests/e2e/consent.spec.ts')
  expect(required).toContain('tests/compatibility/hand-ins.test.ts')
  expect(names[required.length]).toBe('sharding')
  expect(new Set(names).size).toBe(names.length)
})

test('30 successive commits run every unit', () => {
  const waiting = new Set(listNames(ciUnits))
  for (let commit = 1_000; commit < 1_030; commit++)
    for (const { name } of listStartedUnits(commit)) waiting.delete(name)
  expect([...waiting]).toEqual([])
})

const createFolder = (): string => createTestFolder('orrery-changes-')

test('a folder without Git has no changes and accepts no base', () => {
  expect(readChanges(createFolder())).toMatchObject({ changes: [] })
  expect(readChanges(createFolder(), 'main')).toHaveProperty('error')
})

const hasGit = spawnSync('git', ['--version']).status === 0

test.runIf(requires(hasGit, 'Git'))(
  'changes come from commits and edits, also in a shallow clone',
  () => {
    const [folder, clone] = [createFolder(), createFolder()]
    const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false']
    const git = (...args: string[]) =>
      execFileSync('git', [...settings.flatMap((setting) => ['-c', setting]), ...args], {
        cwd: folder,
        stdio: 'pipe',
      })
    git('init')
    for (const name of ['first', 'ü ber', 'third']) {
      writeFileSync(path.join(folder, name), name)
      git('add', '.')
      git('commit', '-m', name)
    }
    git('clone', '--depth=2', pathToFileURL(folder).href, clone)
    rmSync(path.join(folder, 'first'))
    writeFileSync(path.join(folder, 'new'), '')
    const edits = { files: ['first', 'new'] }
    expect(readChanges(folder)).toMatchObject({
      changes: [edits, { files: ['third'] }, { files: ['ü ber'] }],
    })
    expect(readChanges(folder, 'HEAD~1')).toMatchObject({
      changes: [edits, { files: ['third'] }],
    })
    expect(readChanges(clone)).toMatchObject({
      changes: [{ files: ['third'] }],
      summary: expect.stringContaining('shallow'),
    })
    expect([folder, clone, createFolder()].map(countCommits)).toEqual([3, null, null])
    expect(readChanges(clone, 'HEAD~2')).toEqual({ error: expect.stringContaining('--unshallow') })
  },
)
