import { beforeEach, expect, test } from 'vitest'
import type { ApiClient } from '../../../app/contract/client.ts'
import type {
  CheckResult,
  RunDoneReport,
  RunResult,
} from '../../../app/model/protocol/run-types.ts'
import { parseTestTraceToWriter, type TestTraceWriter } from '../../../tests/fixtures/trace.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { findNextFailureRow, locateFailedChecks } from './locate-failed-checks.ts'
import { advancePlaybackTime, formatPlaybackSpeed, stepPlaybackSpeed } from './playback.ts'
import { RunStore } from './run-store.ts'

const spec = { lab: 'outbox', variant: 'naive' } as RunRequest

/** A fake main process that assigns run IDs on demand, and a manually advanced clock. */
class Fixture {
  now = 0
  frames: ((nowMs: number) => void)[] = []
  starts: ((run: number | Error) => void)[] = []
  stopped: number[] = []
  listeners = new Map<string, (payload: never) => void>()
  store = new RunStore({
    client: () => this.client,
    frames: { next: (callback) => void this.frames.push(callback), nowMs: () => this.now },
  })
  client = {
    startRun: () =>
      new Promise((resolve, reject) => {
        this.starts.push((run) => (run instanceof Error ? reject(run) : resolve({ run })))
      }),
    stopRun: async ({ run }: { run: number }) => {
      this.stopped.push(run)
      return {}
    },
    on: (event: string, listener: (payload: never) => void) => {
      this.listeners.set(event, listener)
    },
  } as unknown as ApiClient

  /** Runs frames 16 ms apart until no more are requested, up to 100 frames. */
  settle(): void {
    for (let i = 0; i < 100 && this.frames.length > 0; i++) this.frame(16)
  }
  frame(ms: number): void {
    this.now += ms
    for (const frame of this.frames.splice(0)) frame(this.now)
  }
  send(event: string, payload: unknown): void {
    this.listeners.get(event)!(payload as never)
  }
  async begin(run: number): Promise<void> {
    const started = this.store.start(spec).started
    this.starts.shift()!(run)
    await started
  }
}

let fixture: Fixture
let writer: TestTraceWriter
beforeEach(() => {
  fixture = new Fixture()
  writer = parseTestTraceToWriter(`
    load shop
    1000    shop   arrive  →order placeOrder #0
    1500    order  query   commit <1 #1
    2000    order  execute commit <2 #1
    2000    order  crash   'after commit'
    900000  order  restart
  `)
})

function done(
  run: number,
  checks: Partial<CheckResult>[] = [],
  error: RunResult['error'] = null,
): RunDoneReport {
  const result = { checks, error } as unknown as RunResult
  return { type: 'done', run, result, series: [], shapes: [], changes: [] }
}

async function finishRun(): Promise<void> {
  await fixture.begin(1)
  for (const part of writer.parts()) fixture.send('trace', part)
  fixture.send('done', done(1))
  fixture.settle()
}

test('follows a run to its end and then moves to the first failed check', async () => {
  await fixture.begin(1)
  expect(fixture.store.state.phase).toBe('running')
  for (const part of writer.parts()) fixture.send('trace', part)
  fixture.settle()
  expect(fixture.store.state).toMatchObject({ rows: 5, cursorRow: 5 })
  fixture.send('done', done(1, [{ judged: true, held: false, witness: { event: 4, because: '' } }]))
  fixture.settle()
  expect(fixture.store.state).toMatchObject({ phase: 'done', cursorRow: 4 })
  expect(fixture.store.state.tables).not.toBeNull()
})

test('keeps the cursor where the user moved it', async () => {
  await fixture.begin(1)
  for (const part of writer.parts()) fixture.send('trace', part)
  fixture.settle()
  fixture.store.seek(2)
  fixture.send('done', done(1, [{ judged: true, held: false, witness: { event: 4, because: '' } }]))
  fixture.settle()
  expect(fixture.store.state.cursorRow).toBe(2)
})

test('stops a cleared run and ignores its later messages', async () => {
  await fixture.begin(1)
  const [part] = writer.parts()
  fixture.store.clear()
  fixture.send('trace', part)
  fixture.settle()
  expect(fixture.stopped).toEqual([1])
  expect(fixture.store.state).toMatchObject({ phase: 'idle', spec: null, rows: 0 })
})

test('buffers messages until the run has an ID and drops those of other runs', async () => {
  const started = fixture.store.start(spec).started
  for (const part of writer.parts()) fixture.send('trace', part)
  fixture.send('progress', { type: 'progress', run: 99 })
  fixture.settle()
  expect(fixture.store.state.rows).toBe(0)
  fixture.starts.shift()!(1)
  await started
  fixture.settle()
  expect(fixture.store.state.rows).toBe(5)
  expect(fixture.store.state.progress).toBeNull()
})

test('keeps the latest metrics while the run is in progress', async () => {
  await fixture.begin(1)
  const series = [{ name: 'order.place', kind: 'latency', stepMs: 50, points: [] }]
  fixture.send('progress', { type: 'progress', run: 1, series })
  fixture.settle()
  expect(fixture.store.state).toMatchObject({ phase: 'running', series })
  fixture.send('progress', { type: 'progress', run: 1, events: 9 })
  fixture.settle()
  expect(fixture.store.state).toMatchObject({ progress: { events: 9 }, series })
})

test('stops the first run when a second one starts, even if its ID arrives late', async () => {
  const first = fixture.store.start(spec).started
  const second = fixture.store.start({ ...spec }).started
  const third = fixture.store.start({ ...spec }).started
  expect(fixture.starts).toHaveLength(1)
  fixture.starts[0]!(1)
  await Promise.all([first, second])
  expect(fixture.stopped).toEqual([1])
  // The second run was superseded before it was requested.
  expect(fixture.starts).toHaveLength(2)
  fixture.starts[1]!(2)
  await third
  expect(fixture.store.state).toMatchObject({ run: 2, phase: 'running' })
})

test('defers a stop request until the run has an ID', async () => {
  const started = fixture.store.start(spec).started
  await fixture.store.stop()
  expect(fixture.stopped).toEqual([])
  fixture.starts.shift()!(7)
  await started
  expect(fixture.stopped).toEqual([7])
})

test('reports an error message for a rejected start and for a failed run', async () => {
  const started = fixture.store.start(spec).started
  fixture.starts.shift()!(new Error('no such lab'))
  await started
  expect(fixture.store.state.phase).toBe('failed')
  expect(fixture.store.state.problem!.message).not.toBe('')
  await fixture.begin(2)
  expect(fixture.store.state.problem).toBeNull()
  fixture.send('done', done(2, [], { code: 'hang', message: 'order.ts:3 never ends.' }))
  fixture.settle()
  expect(fixture.store.state.phase).toBe('failed')
  expect(fixture.store.state.problem!.message).toBe('order.ts:3 never ends.')
})

test('keeps the previous run and reports the error when a run cannot start', async () => {
  await finishRun()
  fixture.store.seek(3)
  const problem = { code: 'syntax', message: 'order.ts, line 3: a value is missing.' } as const
  const { indexes, tables } = fixture.store.state
  for (const run of [2, 3]) {
    await fixture.begin(run)
    fixture.send('progress', { type: 'progress', run, phase: 'compiling' })
    fixture.settle()
    // The previous run stays displayed throughout.
    expect(fixture.store.state).toMatchObject({ phase: 'running', run, rows: 5, cursorRow: 3 })
    fixture.send('runProblem', { run, problem })
    fixture.send('done', done(run, [], problem))
    fixture.settle()
    expect(fixture.store.state.indexes).toBe(indexes)
    expect(fixture.store.state.tables).toBe(tables)
    expect(fixture.store.state.problem).toBeNull()
    expect(fixture.store.state).toMatchObject({ phase: 'done', run: 1, rows: 5, cursorRow: 3 })
    expect(fixture.store.state.refused?.problem).toEqual(problem)
  }
  await fixture.begin(4)
  expect(fixture.store.state).toMatchObject({ phase: 'running', rows: 5, refused: null })
  fixture.store.seek(2)
  const next = parseTestTraceToWriter('1 order log', 4)
  for (const part of next.parts()) fixture.send('trace', part)
  fixture.settle()
  // The cursor position that the user chose in the previous run carries over.
  expect(fixture.store.state).toMatchObject({ phase: 'running', rows: 1, cursorRow: 0 })
  for (const timeUs of [2, 3]) next.row('log', { timeUs, lane: 'order' })
  for (const part of next.parts()) fixture.send('trace', part)
  fixture.settle()
  expect(fixture.store.state).toMatchObject({ rows: 3, cursorRow: 2 })
})

test('steps by event and by visible step', async () => {
  await finishRun()
  const { store } = fixture
  store.first()
  const visitedRows = [store.state.cursorRow]
  for (let i = 0; i < 4; i++) {
    store.stepChange(1)
    visitedRows.push(store.state.cursorRow)
  }
  expect(visitedRows).toEqual([1, 3, 4, 5, 5])
  store.step(-1)
  expect(store.state.cursorRow).toBe(4)
  store.stepChange(-1)
  expect(store.state.cursorRow).toBe(3)
  store.seekTime(1_700)
  expect(store.state.cursorRow).toBe(2)
  store.seek(99)
  expect(store.state.cursorRow).toBe(5)
})

test('plays at the selected speed, skips idle time, and pauses at the end', async () => {
  await finishRun()
  const { store } = fixture
  store.setSpeed(0.01)
  store.seek(1)
  store.play()
  // At 1/100×, each millisecond advances 10 µs. The next row is 500 µs later, which takes 50 ms.
  fixture.frame(40)
  expect(store.state.cursorRow).toBe(1)
  fixture.frame(10)
  expect(store.state.cursorRow).toBe(2)
  fixture.frame(50)
  expect(store.state.cursorRow).toBe(4)
  // The restart is 898 ms away, which would take 90 s at this speed, so the gap is shortened to 200
  // ms.
  fixture.frame(10)
  fixture.frame(200)
  expect(store.state).toMatchObject({ cursorRow: 5, playing: false })
})

test('hides covered rows until playback reaches them', async () => {
  await fixture.begin(1)
  for (const part of writer.parts()) fixture.send('trace', part)
  fixture.send('done', done(1, [{ judged: true, held: false, witness: { event: 4, because: '' } }]))
  fixture.settle()
  const { store } = fixture
  store.cover(2)
  expect(store.state).toMatchObject({ rows: 2, cursorRow: 2, result: null })
  store.seek(5)
  store.stepChange(1)
  store.nextFailed()
  expect(store.state.cursorRow).toBe(2)
  expect(store.state.indexes.outages.all).toEqual([])
  store.revealUpTo(5)
  // Playing from 1.5 ms to 900 ms takes at most 2.5 s, which is a little under half of real-time
  // speed.
  fixture.frame(10)
  expect(store.state).toMatchObject({ rows: 2, cursorRow: 4, result: null, playing: true })
  fixture.frame(16)
  expect(store.state.indexes.outages.all).toHaveLength(1)
  for (let i = 0; i < 200; i++) fixture.frame(16)
  expect(store.state).toMatchObject({ rows: 5, cursorRow: 5, cover: null, playing: false })
  expect(store.state.result!.checks).toHaveLength(1)
})

test('uncovers the whole run when the reveal is paused', async () => {
  await finishRun()
  const { store } = fixture
  store.cover(2)
  store.revealUpTo(5)
  store.togglePlay()
  expect(store.state).toMatchObject({ rows: 5, cursorRow: 2, cover: null, playing: false })
})

test('recomputes the steps for a new filter without moving the cursor', async () => {
  await fixture.begin(1)
  for (const part of writer.parts()) fixture.send('trace', part)
  fixture.settle()
  fixture.store.seek(4)
  fixture.store.setFilter({ show: 1 })
  fixture.settle()
  const { steps } = fixture.store.state.indexes
  expect(steps.count).toBe(1)
  expect(fixture.store.state.cursorRow).toBe(4)
})

test('cycles through failed checks in trace order', () => {
  const check = (event: number, held = false) =>
    ({ judged: true, held, witness: { event, because: '' } }) as unknown as CheckResult
  const failures = locateFailedChecks([check(40), check(7), check(3, true), check(9_999)], 100)
  expect(failures.map(({ row }) => row)).toEqual([7, 40, 100])
  expect([1, 7, 50, 100].map((row) => findNextFailureRow(failures, row))).toEqual([7, 40, 100, 7])
  expect(findNextFailureRow([], 5)).toBe(5)
})

test('formats speeds as ratios and shortens long idle gaps', () => {
  expect([10, 1, 0.1, 0.0001].map(formatPlaybackSpeed)).toEqual(['10×', '1×', '1/10×', '1/10000×'])
  expect(stepPlaybackSpeed(0.01, -1)).toBe(0.1)
  expect(stepPlaybackSpeed(10, -1)).toBe(10)
  expect(stepPlaybackSpeed(0.0001, 1)).toBe(0.0001)
  expect(advancePlaybackTime(0, 10, 1, 5_000)).toBe(10_000)
  expect(advancePlaybackTime(0, 10, 1, 5_000_000)).toBe(5_000_000 - 200_000 + 10_000)
})

test('ends a run whose connection is lost, because its result cannot arrive', async () => {
  await fixture.begin(1)
  fixture.send('connection', { state: 'lost' })
  expect(fixture.store.state).toMatchObject({ phase: 'failed', problem: { code: 'died' } })
})
