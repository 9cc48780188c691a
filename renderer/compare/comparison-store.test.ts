import { beforeEach, expect, test } from 'vitest'
import { aligned } from '../../app/compare/alignment.ts'
import type { Params } from '../../app/contract/api.ts'
import type { Client } from '../../app/contract/client.ts'
import type { Done, RunResult } from '../../app/protocol/run.ts'
import { drawn, drawnBy } from '../../tests/fixtures/trace.ts'
import { RunStore } from '../current-run/run-store.ts'
import { KeptRuns } from '../run-history/finished-runs.ts'
import { Comparison } from './comparison-store.ts'
import { scheduleDifferences } from './compute-comparison.ts'
import { shownLines } from './lines.ts'

const spec = (variant: string, seed = 1) =>
  ({
    lab: 'outbox',
    variant,
    scenario: 'rush',
    seed,
    knobs: {},
    faults: [],
    history: true,
  }) as unknown as Params<'startRun'>

const naive = `
  load shop
  1000 shop  send    →order place #0 =1
  1500 order receive →shop place <1 #1
  1600 order query   "insert" <2 #1
  1700 order reply   →shop place <3 #1 =1`
const pattern = `
  load shop
  1000 shop  send    →order place #0 =1
  1500 order receive →shop place <1 #1
  1550 order query   begin <2 #1
  1650 order query   "insert" <3 #1
  1750 order reply   →shop place <4 #1 =1`

/** Two runs at once over one main, and frames that come when asked for. */
class World {
  frames: ((nowMs: number) => void)[] = []
  started: Params<'startRun'>[] = []
  stopped: number[] = []
  listeners = new Map<string, ((payload: never) => void)[]>()
  edits: Record<string, string> = {}
  client = {
    startRun: async (params: Params<'startRun'>) => ({ run: this.started.push(params) }),
    stopRun: async ({ run }: { run: number }) => {
      this.stopped.push(run)
      return {}
    },
    on: (event: string, listener: (payload: never) => void) => {
      this.listeners.set(event, [...(this.listeners.get(event) ?? []), listener])
    },
  } as unknown as Client
  ports = {
    client: () => this.client,
    frames: {
      next: (callback: (nowMs: number) => void) => void this.frames.push(callback),
      nowMs: () => 0,
    },
  }
  runs = new RunStore(this.ports)
  kept = new KeptRuns(this.runs)
  comparison = new Comparison({
    runs: this.runs,
    other: new RunStore(this.ports),
    kept: this.kept,
    frames: this.ports.frames,
    edits: () => this.edits,
  })

  constructor() {
    this.kept.open('outbox')
    this.kept.follow()
    this.comparison.follow()
  }
  get state() {
    return this.comparison.state
  }
  settle(): void {
    for (let i = 0; i < 100 && this.frames.length > 0; i++) {
      for (const frame of this.frames.splice(0)) frame(0)
    }
  }
  send(event: string, payload: unknown): void {
    for (const listener of this.listeners.get(event) ?? []) listener(payload as never)
  }
  /** Brings a run to its end. */
  async end(run: number, story: string, error: RunResult['error'] = null): Promise<void> {
    await Promise.resolve()
    await Promise.resolve()
    for (const part of drawnBy(story).parts()) this.send('trace', { ...part, run })
    const result = { fingerprint: `f${run}`, checks: [], metrics: {}, events: 5, error }
    const done = { type: 'done', run, result, series: [], shapes: [], changes: [] }
    this.send('done', done as unknown as Done)
    this.settle()
  }
  /** Shows a run of some code. */
  async show(of: Params<'startRun'>, story: string): Promise<void> {
    void this.runs.start(of)
    await this.end(this.started.length, story)
  }
}

let world: World
beforeEach(() => {
  world = new World()
})

test('comparison: other code is run on the same schedule, compared, and kept', async () => {
  await world.show(spec('naive', 7), naive)
  world.comparison.choose({ kind: 'variant', variant: 'pattern' })
  expect(world.state.phase).toBe('running')
  await world.end(2, pattern)
  expect(world.started[1]).toEqual(spec('pattern', 7))
  expect(world.state.phase).toBe('done')
  const { alignment, divergence } = world.state.found!
  expect(divergence).toMatchObject({ row: 3 })
  expect(alignment.counts).toMatchObject({ same: 2, moved: 2, onlyA: 0, onlyB: 1 })
  // The panes go on showing what they showed, and the other run is there to be shown.
  expect(world.runs.state.spec!.variant).toBe('naive')
  expect(world.kept.state.runs.map((run) => run.spec.variant)).toEqual(['naive', 'pattern'])
  expect(world.kept.shown!.spec.variant).toBe('naive')
})

test('comparison: a run that was made before is not made again', async () => {
  await world.show(spec('pattern'), pattern)
  await world.show(spec('naive'), naive)
  world.comparison.choose({ kind: 'variant', variant: 'pattern' })
  world.settle()
  expect([world.state.phase, world.started.length]).toEqual(['done', 2])
  world.comparison.choose({ kind: 'kept', id: 1 })
  world.settle()
  expect(world.state.found!.b.spec.variant).toBe('pattern')
  world.comparison.choose({ kind: 'kept', id: 99 })
  expect(world.state).toMatchObject({ choice: null, phase: 'none', found: null })
})

test('comparison: it follows the shown run, and says when both would be the same', async () => {
  await world.show(spec('naive'), naive)
  world.comparison.choose({ kind: 'variant', variant: 'pattern' })
  await world.end(2, pattern)
  void world.runs.start(spec('naive', 2))
  expect(world.state).toMatchObject({ phase: 'waiting', found: null })
  await world.end(3, naive)
  expect(world.state.phase).toBe('running')
  await world.end(4, pattern)
  expect(world.started[3]).toEqual(spec('pattern', 2))
  expect(world.state.found!.a.spec.seed).toBe(2)
  await world.show(spec('pattern', 2), pattern)
  expect(world.state).toMatchObject({ phase: 'same', found: null })
})

test('comparison: the reader’s code is what it is when it is chosen', async () => {
  world.edits = { 'order.ts': 'one' }
  await world.show(spec('pattern'), pattern)
  world.comparison.choose({ kind: 'variant', variant: 'mine' })
  await world.end(2, naive)
  expect(world.started[1]).toEqual({ ...spec('mine'), code: { 'order.ts': 'one' } })
  world.edits = { 'order.ts': 'two' }
  world.comparison.choose({ kind: 'variant', variant: 'mine' })
  await world.end(3, naive)
  expect(world.started[2]!.code).toEqual({ 'order.ts': 'two' })
})

test('comparison: code that does not compile is told, not compared', async () => {
  await world.show(spec('naive'), naive)
  world.comparison.choose({ kind: 'variant', variant: 'mine' })
  const message = 'order.ts:1: a bracket is missing.'
  await world.end(2, '', { code: 'syntax', message })
  expect(world.state).toMatchObject({ phase: 'failed', problem: message, found: null })
})

test('comparison: given up, the other run is stopped', async () => {
  await world.show(spec('naive'), naive)
  world.comparison.choose({ kind: 'variant', variant: 'pattern' })
  await Promise.resolve()
  await Promise.resolve()
  world.comparison.choose(null)
  expect(world.stopped).toEqual([2])
  await world.end(2, pattern)
  expect(world.state).toMatchObject({ phase: 'none', found: null })
})

test('comparison: one clock, moved by what is looked at in either run', async () => {
  await world.show(spec('naive'), naive)
  world.comparison.choose({ kind: 'variant', variant: 'pattern' })
  await world.end(2, pattern)
  const { comparison, runs } = world
  comparison.goToParting()
  // B begins a transaction where A inserts at once: A stands before it.
  expect([runs.state.cursorRow, comparison.lineAt(runs.state.cursorRow)]).toEqual([2, 2])
  comparison.goToDifference(-1)
  expect(comparison.lineAt(2)).toBe(2)
  // Wound by another pane, the line is that of A's row.
  runs.seek(4)
  expect(comparison.lineAt(runs.state.cursorRow)).toBe(4)
  comparison.goToDifference(-1)
  expect(comparison.lineAt(runs.state.cursorRow)).toBe(2)
  runs.seek(0)
  expect(comparison.lineAt(0)).toBe(-1)
})

test('lines: only differences, and only one request', () => {
  const alignment = aligned(drawn(naive), drawn(pattern))
  const lines = (onlyDifferences: boolean, request: number) => [
    ...shownLines(alignment, { onlyDifferences, request }),
  ]
  expect(lines(false, 0)).toEqual([0, 1, 2, 3, 4])
  expect(lines(true, 0)).toEqual([2])
  expect(lines(false, 1)).toEqual([0, 1, 2, 3, 4])
  expect(lines(false, 3)).toEqual([3])
})

test('schedule: what else differs is named', () => {
  const one = spec('naive')
  expect(scheduleDifferences(one, spec('pattern'))).toEqual([])
  const other = { ...spec('naive', 2), scenario: 'calm', knobs: { rate: 2 } }
  expect(scheduleDifferences(one, other)).toEqual([
    'another scenario',
    'another seed',
    'other knobs',
  ])
  expect(scheduleDifferences(one, { ...one, withoutScenarioFaults: true })).toEqual([
    'other faults',
  ])
})
