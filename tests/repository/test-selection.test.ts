import { execFileSync, spawnSync } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { createAffectedUnitFinder } from '../../scripts/test/selection/affected-units.mjs'
import { orderAffectedUnits, shuffleUnits } from '../../scripts/test/selection/order-units.mjs'
import { readChanges } from '../../scripts/test/selection/recent-changes.mjs'
import { createScheduler } from '../../scripts/test/selection/schedule.mjs'
import { planPhases } from '../../scripts/test/selection/selected-steps.mjs'
import { listSelectableUnits } from '../../scripts/test/test-plan.mjs'
import { createTestFolder } from '../support/temporary-files.ts'

const units = shuffleUnits(listSelectableUnits(false), 1)
const findAffected = createAffectedUnitFinder(units)
const redisClient = 'app/simulation/runtime/modules/redis/transaction.ts'
const boardHistory = 'renderer/screens/whiteboard/model/board-history.ts'
const engine = 'app/simulation/engine/simulation.ts'

const listAffected = (file: string, kind: string) =>
  findAffected([file]).flatMap(({ unit }) => (unit.kind === kind ? unit.name : []))

test.each([
  [boardHistory, 'files', 'tests/challenges/whiteboard-screen.test.ts'],
  [boardHistory, 'specs', 'tests/e2e/whiteboard.spec.ts'],
  [redisClient, 'files', 'tests/components/redis-differential.test.ts'],
  ['resources/courses/cloud-patterns/deleted.md', 'files', 'tests/repository/course-notes.test.ts'],
  ['docs/components.md', 'files', 'tests/components/examples.test.ts'],
  ['workers/sql.worker.ts', 'files', 'tests/integration/sql-queries.test.ts'],
  ['resources/challenges/chat/challenge.ts', 'designs', 'chat/1-of-3'],
  ['patterns/sharding/checks.ts', 'labs', 'sharding'],
  ['electron-builder.yml', 'specs', 'tests/e2e/packaged.spec.ts'],
])('after a change to %s, the nearest %s include %s', (file, kind, name) => {
  expect(listAffected(file, kind).slice(0, 12)).toContain(name)
})

test.each([
  [engine, 'labs'],
  [engine, 'designs'],
  [engine, 'specs'],
  ['main/electron/preload.ts', 'specs'],
  ['package-lock.json', 'files'],
])('%s affects all %s', (file, kind) => {
  expect(listAffected(file, kind)).toHaveLength(units.filter((unit) => unit.kind === kind).length)
})

test('a lesson affects only its own lab, and a screen affects none', () => {
  expect(listAffected('patterns/sharding/note.md', 'labs')).toEqual(['sharding'])
  expect(listAffected(boardHistory, 'labs')).toEqual([])
})

test('99 later commits to the engine do not displace the tests of an earlier commit', () => {
  const changes = [...Array(99).fill(engine), redisClient].map((file) => ({
    name: 'commit',
    files: [file],
    weight: 1,
  }))
  const affected = new Map([engine, redisClient].map((file) => [file, findAffected([file])]))
  const plan = orderAffectedUnits(changes, ([file]) => affected.get(file!)!)
  const position = plan.findIndex(({ name }) => name.includes('redis-differential'))
  expect(position).toBeGreaterThanOrEqual(0)
  expect(plan.slice(0, position).reduce((sum, { seconds }) => sum + seconds, 0)).toBeLessThan(600)
})

const labs = units.filter(({ kind }) => kind === 'labs').map(({ name }) => name)
const changes = [
  { name: 'mechanical', files: labs.map((id) => `patterns/${id}/record.json`), weight: 1 },
  { name: 'edit', files: ['patterns/sharding/exercises.ts', engine], weight: 1 / 2 },
]

test.each([1, 2])('CI reaches every phase in time if tests take %d times as long', (factor) => {
  let remainingSeconds = 4_000
  const takeUnit = createScheduler(planPhases(true, changes, false), () => remainingSeconds)
  const taken = []
  for (let unit = takeUnit(); unit !== undefined; unit = takeUnit()) {
    expect(unit.seconds).toBeLessThanOrEqual(remainingSeconds)
    remainingSeconds -= factor * unit.seconds
    taken.push(unit)
  }
  const reasons = taken.map(({ reason }) => reason.replace(/^\w+: .*/, 'affected'))
  expect([...new Set(reasons)].slice(0, 4)).toEqual([
    'released data and consent',
    'changed labs',
    'affected',
    'other labs',
  ])
  expect(taken[reasons.indexOf('changed labs')]!.name).toBe('sharding')
  expect(new Set(taken.map(({ name }) => name)).size).toBe(taken.length)
})

test('with a base, every changed lab precedes the other tests, and nothing starts too late', () => {
  const phases = planPhases(false, changes, true)
  let remainingSeconds = 1e6
  const takeUnit = createScheduler(phases, () => remainingSeconds)
  remainingSeconds = 1e3
  expect(new Set(labs.slice(1).map(() => takeUnit()!.kind))).toEqual(new Set(['labs']))
  expect(createScheduler(phases, () => -60)()).toBeUndefined()
})

function createFolder(): string {
  const folder = createTestFolder('orrery-changes-')
  return folder
}

test('a folder without Git has no changes and accepts no base', () => {
  expect(readChanges(createFolder())).toMatchObject({ changes: [] })
  expect(readChanges(createFolder(), 'main')).toHaveProperty('error')
})

const hasGit = spawnSync('git', ['--version']).status === 0

test.runIf(hasGit)('changes come from commits and edits, also in a shallow clone', () => {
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
  const edits = { files: ['first', 'new'], weight: 1 }
  expect(readChanges(folder)).toMatchObject({
    changes: [edits, { files: ['third'], weight: 1 / 2 }, { files: ['ü ber'], weight: 1 / 3 }],
  })
  expect(readChanges(folder, 'HEAD~1')).toMatchObject({
    changes: [edits, { files: ['third'], weight: 1 }],
  })
  expect(readChanges(clone)).toMatchObject({
    changes: [{ files: ['third'] }],
    summary: expect.stringContaining('shallow'),
  })
  expect(readChanges(clone, 'HEAD~2')).toEqual({ error: expect.stringContaining('--unshallow') })
})
