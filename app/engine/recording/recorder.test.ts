import { expect, test } from 'vitest'
import { readerOf, run, type Setup, sha256 } from '../../../tests/engine/harness.ts'
import { poisson } from '../../../tests/engine/lab-words.ts'
import { Kind, payloadChunkBytes } from '../../trace/format.ts'
import type { Simulation } from '../simulation.ts'
import { Recorder } from './recorder.ts'

/** Some thousand requests whose payloads fill several arena chunks. */
const busy = (more: Partial<Setup>) =>
  run({
    seed: 5,
    endMs: 4_000,
    services: {
      store: ({ handle, sleep, log }) => {
        handle('get', async ({ n, text }) => {
          await sleep(2)
          if (n % 10 === 0) log(text.slice(0, 20), n)
          return n
        })
      },
    },
    loads: [
      poisson({
        to: 'store',
        method: 'get',
        rate: 2_000,
        payload: (n) => ({ n, text: `${n}-`.repeat(60) }),
      }),
    ],
    ...more,
  })

test('recorder: the fingerprint is the same however much is kept', async () => {
  const full = await busy({})
  expect(full.sim.recorder.payloads.chunks.length).toBeGreaterThan(2)
  expect(full.sim.recorder.chunks.length).toBeGreaterThan(1)
  const nothing = await busy({ rows: 0 })
  const some = await busy({ rows: 10_000, payloadBytes: 2 * payloadChunkBytes })
  expect(nothing.fingerprint).toBe(full.fingerprint)
  expect(some.fingerprint).toBe(full.fingerprint)
  expect(nothing.sim.recorder.kept).toBe(0)
  expect((await busy({ seed: 6 })).fingerprint).not.toBe(full.fingerprint)
})

test('recorder: payloads of rows that are not kept take no memory', async () => {
  const [full, cut] = [await busy({ endMs: 8_000 }), await busy({ endMs: 8_000, rows: 1 })]
  const chunksOf = ({ sim }: typeof full) => sim.recorder.payloads.chunks.length
  expect(chunksOf(cut)).toBeLessThanOrEqual(chunksOf(full) / 2)
  expect(cut.fingerprint).toBe(full.fingerprint)
})

test('recorder: a limit keeps the beginning, and says that it cut', async () => {
  const full = await busy({})
  const cut = await busy({ rows: 10_000 })
  expect([full.sim.recorder.truncated, cut.sim.recorder.truncated]).toEqual([false, true])
  // A limit is looked at when a chunk is full.
  expect(cut.trace.count).toBe(16_384)
  expect(cut.sim.recorder.count).toBe(full.sim.recorder.count)
  const rows = [1, 5_000, 16_383, 16_384]
  const shown = ({ trace }: typeof full) =>
    rows.map((row) => [trace.kindName(row), trace.time(row), trace.payload(row)])
  expect(shown(cut)).toEqual(shown(full))
})

test('recorder: checks read on where whoever watches has no more', async () => {
  const shown = { rows: 10_000, payloadBytes: payloadChunkBytes }
  const allocated: string[] = []
  const allocate = (kind: string, bytes: number) => {
    allocated.push(kind)
    return new ArrayBuffer(bytes)
  }
  const recorder = new Recorder(
    { rows: 100_000, payloadBytes: 32 * payloadChunkBytes, shown, hash: null },
    { allocate, named: () => {}, joined: () => {} },
  )
  const text = 'x'.repeat(200)
  for (let row = 1; row <= 20_000; row++) {
    recorder.row(row, Kind.log, 0, 0, 0, 0, 0, 0, row)
    recorder.payload({ row, text })
  }
  // A chunk of rows is 16,384, and full before the limit is looked at.
  expect([recorder.shown, recorder.kept]).toEqual([16_384, 20_000])
  expect([recorder.truncated, recorder.isShownWhole]).toEqual([false, false])
  expect(allocated).toEqual(['rows', 'payloads'])
  expect(readerOf({ recorder } as unknown as Simulation).payload(20_000)).toEqual({
    row: 20_000,
    text,
  })
})

test('recorder: payloads past their limit are not kept, rows are', async () => {
  const full = await busy({})
  const cut = await busy({ payloadBytes: payloadChunkBytes })
  expect(cut.sim.recorder.truncated).toBe(true)
  expect(cut.trace.count).toBe(full.trace.count)
  let firstWithout = 0
  for (let row = 1; row <= full.trace.count && firstWithout === 0; row++) {
    if (full.trace.hasPayload(row) && !cut.trace.hasPayload(row)) firstWithout = row
  }
  expect(firstWithout).toBeGreaterThan(1_000)
  for (let row = 1; row < firstWithout; row += 97)
    expect(cut.trace.payload(row)).toEqual(full.trace.payload(row))
})

test('recorder: any column but line and payload place is in the fingerprint', () => {
  const base = [1, Kind.log, 1, 2, 1, 10, 3, 4, 5] as const
  const print = (values: readonly number[], payload: unknown = 'x') => {
    const recorder = new Recorder(
      { rows: 10, payloadBytes: payloadChunkBytes, hash: sha256() },
      { allocate: (_kind, size) => new ArrayBuffer(size), named: () => {}, joined: () => {} },
    )
    recorder.row(
      ...(values as [number, number, number, number, number, number, number, number, number]),
    )
    recorder.payload(payload)
    return recorder.fingerprint()
  }
  const different = base.map((_, at) => {
    const other: number[] = [...base]
    other[at]! += 1
    return print(other) !== print(base)
  })
  // time, kind, instance, peer, name, line, parent, request, value.
  expect(different).toEqual([true, true, true, true, true, false, true, true, true])
  expect(print(base, 'y')).not.toBe(print(base))
  expect(print(base)).toBe(print(base))
})

test('recorder: the spelling of names and lanes is in the fingerprint', () => {
  const print = (name: string, lane: string) => {
    const recorder = new Recorder(
      { rows: 10, payloadBytes: payloadChunkBytes, hash: sha256() },
      { allocate: (_kind, size) => new ArrayBuffer(size), named: () => {}, joined: () => {} },
    )
    recorder.nameOf(name)
    recorder.lane({ name: lane, service: lane, kind: 'service' })
    return recorder.fingerprint()
  }
  expect(new Set([print('a', 'b'), print('a', 'c'), print('c', 'b')]).size).toBe(3)
})

test('recorder: too many names share one; too large a payload is told to be cut', () => {
  const recorder = new Recorder(
    { rows: 10, payloadBytes: 4 * payloadChunkBytes, hash: null },
    { allocate: (_kind, size) => new ArrayBuffer(size), named: () => {}, joined: () => {} },
  )
  for (let i = 0; i < 70_000; i++) recorder.nameOf(`name ${i}`)
  expect(recorder.names.length).toBeLessThan(65_536)
  expect(recorder.nameOf('one more')).toBe(recorder.nameOf('and another'))
  recorder.row(0, Kind.log, 0, 0, 0, 0, 0, 0, 0)
  recorder.payload('x'.repeat(payloadChunkBytes))
  recorder.row(0, Kind.log, 0, 0, 0, 0, 0, 0, 0)
  recorder.payload('next')
  const trace = readerOf({ recorder } as unknown as Parameters<typeof readerOf>[0])
  expect([trace.payload(1), trace.payload(2)]).toEqual([{ cut: 'too large to keep' }, 'next'])
})

test('recorder: the first batch that differs holds the first difference', () => {
  const batches = (change: { row?: number; name?: string; payload?: unknown }) => {
    const recorder = new Recorder(
      { rows: 10, payloadBytes: payloadChunkBytes, hash: sha256() },
      { allocate: (_kind, size) => new ArrayBuffer(size), named: () => {}, joined: () => {} },
    )
    for (let row = 1; row <= 4_000; row++) {
      const name = row === change.row ? (change.name ?? 'usual') : row === 2_100 ? 'new' : 'usual'
      recorder.row(row, Kind.log, 0, 0, recorder.nameOf(name), 0, 0, 0, 0)
      recorder.payload(row === change.row ? (change.payload ?? 'usual') : 'usual')
    }
    return recorder.batches
  }
  const usual = batches({})
  expect(usual).toHaveLength(3)
  expect(new Set(usual).size).toBe(3)
  const first = (other: string[]) => other.findIndex((one, i) => one !== usual[i])
  expect(first(batches({}))).toBe(-1)
  expect(first(batches({ row: 1_000, payload: 'other' }))).toBe(0)
  expect(first(batches({ row: 1_025, payload: 'other' }))).toBe(1)
  expect(first(batches({ row: 1_500, name: 'other' }))).toBe(1)
  // The same number in another spelling.
  expect(first(batches({ row: 2_100, name: 'anew' }))).toBe(2)
})
