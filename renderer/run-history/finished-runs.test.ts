import { beforeEach, expect, test } from 'vitest'
import type { Params } from '../../app/contract/api.ts'
import type { Client } from '../../app/contract/client.ts'
import type { Done, RunResult } from '../../app/protocol/run.ts'
import { drawnBy } from '../../tests/fixtures/trace.ts'
import { RunStore } from '../current-run/run-store.ts'
import { specWith } from './branch.ts'
import { keepable } from './eviction.ts'
import { KeptRuns } from './finished-runs.ts'
import { changedChecks, rootOf, treeOf, verdictText } from './tree.ts'

const spec = (seed: number) =>
  ({
    lab: 'outbox',
    variant: 'naive',
    scenario: 'rush',
    seed,
    knobs: {},
    faults: [],
  }) as unknown as Params<'startRun'>

/** Frames that come when asked for, and a main that names each run it is asked to start. */
class World {
  frames: ((nowMs: number) => void)[] = []
  started: Params<'startRun'>[] = []
  listeners = new Map<string, (payload: never) => void>()
  client = {
    startRun: async (params: Params<'startRun'>) => ({ run: this.started.push(params) }),
    stopRun: async () => ({}),
    on: (event: string, listener: (payload: never) => void) => {
      this.listeners.set(event, listener)
    },
  } as unknown as Client
  store = new RunStore({
    client: () => this.client,
    frames: { next: (callback) => void this.frames.push(callback), nowMs: () => 0 },
  })
  kept = new KeptRuns(this.store, { runs: 3, bytes: 1 << 30 })

  constructor() {
    this.kept.open('outbox')
    this.kept.follow()
  }
  settle(): void {
    for (let i = 0; i < 100 && this.frames.length > 0; i++) {
      for (const frame of this.frames.splice(0)) frame(0)
    }
  }
  /** Brings the run that was started last to its end. */
  async end(fingerprint: string, held = true): Promise<void> {
    await Promise.resolve()
    await Promise.resolve()
    const run = this.started.length
    const writer = drawnBy(`
      load shop
      1000    shop   arrive  →order placeOrder #0
      ${1500 + run} order query commit <1 #1
      2000    order  log     'run ${run}'
    `)
    for (const part of writer.parts()) {
      this.listeners.get('trace')!({ ...part, run } as never)
    }
    const result = { fingerprint, checks: [{ name: 'safe', kind: 'always', held }] }
    const done: Done = {
      type: 'done',
      run,
      result: { ...result, error: null } as unknown as RunResult,
      series: [],
      shapes: [],
      changes: [],
    }
    this.listeners.get('done')!(done as never)
    this.settle()
  }
  async run(seed: number, fingerprint = `f${seed}`): Promise<void> {
    void this.store.start(spec(seed))
    await this.end(fingerprint)
  }
}

let world: World
beforeEach(() => {
  world = new World()
})
const titles = () =>
  world.kept.state.runs.map(({ title }) => title.replace(/^naive · | · rush$/g, ''))

test('kept runs: each run that ends is kept; one made again keeps its place and name', async () => {
  await world.run(1)
  await world.run(2)
  world.kept.rename(1, '  the first ')
  world.kept.rename(2, '   ')
  await world.run(1)
  expect(titles()).toEqual(['the first', 'seed 2'])
  expect(world.kept.state.shown).toBe(1)
  // The same settings with another outcome (the code changed on the disk) are another run.
  await world.run(1, 'other')
  expect(titles()).toEqual(['the first', 'seed 2', 'seed 1'])
})

test('kept runs: one is shown again without being made again, at a row', async () => {
  await world.run(1)
  await world.run(2)
  expect(world.store.state.reader.payload(3)).toBe('run 2')
  world.kept.show(1, 2)
  world.settle()
  expect(world.store.state).toMatchObject({ phase: 'done', rows: 3, cursorRow: 2 })
  expect(world.store.state.reader.payload(3)).toBe('run 1')
  expect(world.store.state.tables).not.toBeNull()
  expect(world.kept.shown!.spec.seed).toBe(1)
  expect(world.started).toHaveLength(2)
  expect(world.kept.state.runs).toHaveLength(2)
})

test('kept runs: while a run is made none is shown; a removed one can be put back', async () => {
  await world.run(1)
  void world.store.start(spec(2))
  expect(world.kept.state.shown).toBeNull()
  await world.end('f2')
  const putBack = world.kept.remove(2)
  expect(titles()).toEqual(['seed 1'])
  putBack()
  expect(titles()).toEqual(['seed 1', 'seed 2'])
  expect(world.kept.state.shown).toBe(2)
})

test('kept runs: another lab begins with none; back in the first its own are there', async () => {
  await world.run(1)
  await world.run(2)
  world.store.seek(2)
  world.settle()
  const putBack = world.kept.remove(1)
  world.kept.open('saga')
  expect(titles()).toEqual([])
  expect(world.store.state).toMatchObject({ phase: 'idle', result: null, rows: 0 })
  putBack()
  expect([titles(), world.kept.left]).toEqual([[], undefined])
  world.kept.open('outbox')
  expect(titles()).toEqual(['seed 1', 'seed 2'])
  expect(world.kept.left).toEqual({ id: 2, row: 2 })
  expect(world.kept.state.shown).toBeNull()
})

test('kept runs: a branch knows its parent, and stands alone when that is removed', async () => {
  await world.run(1)
  world.kept.start(spec(9), { parent: 1, event: 2, change: 'this message is lost' })
  await world.end('f9', false)
  const branch = world.kept.shown!
  expect(branch).toMatchObject({ title: 'this message is lost', branch: { parent: 1, event: 2 } })
  world.kept.remove(1)
  expect(world.kept.get(branch.id)!.branch).toBeNull()
})

test('kept runs: over the limit the oldest goes and is named; parents of the shown one stay', async () => {
  await world.run(1)
  await world.run(2)
  world.kept.start(spec(3), { parent: 1, event: 2, change: 'delayed' })
  await world.end('f3')
  world.kept.start(spec(4), { parent: 1, event: 2, change: 'dropped' })
  await world.end('f4')
  expect(titles()).toEqual(['seed 1', 'delayed', 'dropped'])
  expect(world.kept.state.letGo).toEqual(['naive · seed 2 · rush'])
  world.kept.open('saga')
  expect(world.kept.state.letGo).toEqual([])
})

test('bound: bytes count too; the shown run stays whatever it takes', () => {
  const run = (id: number, bytes: number, parent: number | null = null) => ({
    id,
    bytes,
    branch: parent === null ? null : { parent },
  })
  const ids = (runs: { id: number }[]) => runs.map(({ id }) => id).join()
  const limits = { runs: 10, bytes: 100 }
  const made = keepable([run(1, 40), run(2, 40), run(3, 40)], 1, limits)
  expect([ids(made.keep), ids(made.letGo)]).toEqual(['1,3', '2'])
  expect(ids(keepable([run(1, 40), run(2, 400)], 2, limits).keep)).toBe('2')
  const orphan = keepable([run(1, 90), run(2, 40, 1)], 9, limits)
  expect(orphan.keep).toEqual([run(2, 40)])
})

test('tree: branches stand under their parent, with rails beside those that go on', () => {
  const run = (id: number, parent: number | null) => ({
    id,
    branch: parent === null ? null : { parent },
  })
  const runs = [run(1, null), run(2, null), run(3, 1), run(4, 3), run(5, 1)]
  const drawn = treeOf(runs).map(
    ({ run, rails, last }) =>
      rails.map((on) => (on ? '│' : ' ')).join('') +
      (run.branch ? (last ? '└' : '├') : '') +
      run.id,
  )
  expect(drawn).toEqual(['1', '├3', '│└4', '└5', '2'])
  expect(rootOf(runs, 4)!.id).toBe(1)
  expect(rootOf(runs, 2)!.id).toBe(2)
})

test('tree: verdicts in words, and what changed against the parent', () => {
  const checks = (...held: boolean[]) =>
    held.map((one, at) => {
      return { name: `c${at}`, kind: 'always' as const, judged: true, held: one }
    }) as never[]
  expect(verdictText(checks(true, true))).toBe('2 held')
  expect(verdictText(checks(true, false))).toBe('1 held, 1 failed')
  expect(verdictText(checks())).toBe('no checks')
  // What never happened breaks nothing: it may be of another scenario.
  const rare = { name: 'rare', kind: 'sometimes', judged: true, held: false }
  const open = { name: 'open', kind: 'always', judged: false, held: false }
  expect(verdictText([...checks(true), rare] as never)).toBe('1 held, 1 unseen')
  expect(verdictText([...checks(true), open] as never)).toBe('1 held, 1 not judged')
  expect(changedChecks(checks(true, false, true), checks(true, true, false))).toEqual({
    nowHeld: ['c2'],
    nowFailed: ['c1'],
  })
})

test('branch: the scenario’s faults stay the scenario’s until one of them is changed', () => {
  const crash = (target: string, atMs: number) =>
    ({ kind: 'crash', target, when: { atMs } }) as const
  const own = [crash('a', 1)]
  const added = [crash('b', 2)]
  const parent = { spec: { faults: added }, faults: [...own, ...added] } as never
  const more = crash('c', 3)
  expect(specWith(parent, [...own, ...added, more])).toEqual({ faults: [...added, more] })
  expect(specWith(parent, added)).toEqual({ faults: added, withoutScenarioFaults: true })
  const taken = { spec: { faults: added, withoutScenarioFaults: true }, faults: added } as never
  expect(specWith(taken, [...added, more])).toEqual({
    faults: [...added, more],
    withoutScenarioFaults: true,
  })
})
