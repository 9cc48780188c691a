import { execFileSync, spawnSync } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { createAffectedUnitFinder } from '../../scripts/test/selection/affected-units.mjs'
import {
  orderAffectedUnits,
  rotateUnits,
  shuffleUnits,
} from '../../scripts/test/selection/order-units.mjs'
import { countCommits, readChanges } from '../../scripts/test/selection/recent-changes.mjs'
import { createScheduler, type Phase } from '../../scripts/test/selection/schedule.mjs'
import { planPhases } from '../../scripts/test/selection/selected-steps.mjs'
import { listSelectableUnits } from '../../scripts/test/test-plan.mjs'
import { createTestFolder } from '../support/temporary-files.ts'

const units = shuffleUnits(listSelectableUnits(false), 1)
const findAffected = createAffectedUnitFinder(units)
const redisClient = 'app/simulation/platform/modules/redis/transaction.ts'
const boardHistory = 'renderer/screens/whiteboard/model/board-history.ts'
const engine = 'app/simulation/engine/simulation.ts'

const listAffected = (file: string, kind: string) =>
  findAffected([file]).flatMap(({ unit }) => (unit.kind === kind ? unit.name : []))

test.each([
  [boardHistory, 'files', 'tests/challenges/whiteboard-screen.test.ts'],
  [boardHistory, 'specs', 'tests/e2e/whiteboard.spec.ts'],
  [redisClient, 'files', 'tests/components/redis-differential.test.ts'],
  ['resources/courses/cloud-patterns/deleted.md', 'files', 'tests/repository/course-notes.test.ts'],
  ['docs/reference/components.md', 'files', 'tests/components/examples.test.ts'],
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

const ciUnits = listSelectableUnits(true)
const ciPhases = planPhases(true, changes, false, 7)

/** Returns the units that start, if each advances the clock by `factor` times its CPU time. */
function listStartedUnits(phases: readonly Phase[], seconds: number, factor: number) {
  let remainingSeconds = seconds
  const takeUnit = createScheduler(phases, () => remainingSeconds)
  const taken = []
  for (let unit = takeUnit(); unit !== undefined; unit = takeUnit()) {
    expect(unit.seconds).toBeLessThanOrEqual(remainingSeconds)
    remainingSeconds -= factor * unit.seconds
    taken.push(unit)
  }
  return taken
}

test.each([1, 2])('CI reaches every phase in time if tests take %d times as long', (factor) => {
  const taken = listStartedUnits(ciPhases, 4_000, factor)
  const reasons = taken.map(({ reason }) => reason.replace(/^\w+: .*/, 'affected'))
  expect([...new Set(reasons)].slice(0, 4)).toEqual([
    'released data and consent',
    'changed labs',
    'affected',
    'tests in rotation',
  ])
  expect(taken[reasons.indexOf('changed labs')]!.name).toBe('sharding')
  expect(new Set(taken.map(({ name }) => name)).size).toBe(taken.length)
})

/** CI has about 1,200 s on two cores. This replaces only the rotation, because planning is slow. */
function listNamesAtCommit(phases: readonly Phase[], commitNumber: number) {
  const units = rotateUnits(ciUnits, commitNumber).map((unit) => ({ ...unit, reason: '' }))
  const rotated = phases.with(-1, { ...phases.at(-1)!, units })
  return listStartedUnits(rotated, 1_200, 1 / 2).map(({ name }) => name)
}

test('a commit always has the same plan, and the next commit runs other units', () => {
  const names = listStartedUnits(ciPhases, 1_200, 1 / 2).map(({ name }) => name)
  expect(listNamesAtCommit(ciPhases, 7)).toEqual(names)
  expect(names).not.toEqual(expect.arrayContaining(listNamesAtCommit(ciPhases, 8)))
})

test.each([false, true])('successive commits run every omitted unit (base: %s)', (hasBase) => {
  const phases = hasBase ? planPhases(true, changes, true, 0) : ciPhases
  // One round has a commit for every 300 s of units. A longer unit might not fit.
  const commitCount = Math.ceil(ciUnits.reduce((sum, { seconds }) => sum + seconds, 0) / 300)
  const waiting = new Set(ciUnits.filter(({ seconds }) => seconds <= 300).map(({ name }) => name))
  for (let commit = 1_000; commit < 1_000 + commitCount; commit++) {
    const names = listNamesAtCommit(phases, commit)
    expect(names.length).toBeLessThan(ciUnits.length / 2)
    for (const name of names) waiting.delete(name)
  }
  expect([...waiting]).toEqual([])
})

test('with a base, every changed lab precedes the other tests, and nothing starts too late', () => {
  const phases = planPhases(false, changes, true, 0)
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
  expect([folder, clone, createFolder()].map(countCommits)).toEqual([3, null, null])
  expect(readChanges(clone, 'HEAD~2')).toEqual({ error: expect.stringContaining('--unshallow') })
})
