import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import type { Replay } from '../../app/analysis/replay/replay-format.ts'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { RunHistoryStore } from './run-history.ts'

let folder: string
beforeEach(() => {
  folder = createTestFolder('orrery-history-')
})

const run = (seed: number, overrides: Partial<Replay> = {}): Replay => ({
  simulation: 2,
  lab: 'retry',
  variant: 'naive',
  scenario: 'steady',
  seed,
  knobs: {},
  faults: [],
  withoutScenarioFaults: false,
  exercise: null,
  code: {},
  shipped: 'a'.repeat(16),
  fingerprint: `${seed}`.padStart(64, '0'),
  events: 9,
  batches: ['b'.repeat(16)],
  rows: [],
  ...overrides,
})
const createSummary = (title: string) => ({ title, verdict: '2 held, 1 failed', failed: true })

test('persists runs and replaces an earlier entry for the same run', async () => {
  const history = new RunHistoryStore(folder)
  await history.record(run(1), createSummary('first'))
  await history.record(run(2, { lab: 'saga' }), createSummary('second'))
  await history.record(run(1), createSummary('first again'))
  const later = new RunHistoryStore(folder)
  expect(later.list().map(({ title, lab }) => [title, lab])).toEqual([
    ['first again', 'retry'],
    ['second', 'saga'],
  ])
  const [only, ...none] = later.list('saga')
  expect([only!.title, only!.edited, none]).toEqual(['second', false, []])
  expect(parseReplay(later.getReplayText(only!.at))).toEqual(run(2, { lab: 'saga', batches: [] }))
  expect(() => later.getReplayText('2020-01-01T00:00:00.000Z')).toThrow(
    'no longer among the recent runs',
  )
})

test('evicts the oldest runs at the limits and preserves unrecognized lines', async () => {
  const unknownLine = '{"from":"a later Orrery"}'
  const old = (seed: number) => {
    const at = new Date(seed).toISOString()
    return JSON.stringify({
      at,
      ...createSummary(`${seed}`),
      run: { orrery: 1, lab: 'retry', seed },
    })
  }
  const lines = [unknownLine, ...Array.from({ length: 1_000 }, (_, seed) => old(seed))]
  writeFileSync(path.join(folder, 'history.jsonl'), lines.join('\n'))
  const history = new RunHistoryStore(folder)
  await history.record(
    run(7, { code: { 'order.ts': 'x'.repeat(600_000) } }),
    createSummary('large'),
  )
  expect(history.list()).toHaveLength(1_000)
  expect(history.list().at(-1)!.title).toBe('1')
  for (const seed of [8, 9, 10]) {
    await history.record(
      run(seed, { code: { 'order.ts': 'y'.repeat(600_000) } }),
      createSummary(`${seed}`),
    )
  }
  expect(history.list().map(({ title }) => title)).toEqual(['10', '9', '8'])
  expect(readFileSync(path.join(folder, 'history.jsonl'), 'utf8').split('\n')[0]).toBe(unknownLine)
})
