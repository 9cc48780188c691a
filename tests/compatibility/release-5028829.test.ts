/**
 * Verifies that a data folder and replay files from the first release still open completely. That
 * release wrote the samples, so they must never be regenerated.
 */
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import { type Replay, replayToRunSpec } from '../../app/analysis/replay/replay-format.ts'
import { decodeReplayRows } from '../../app/analysis/replay/rows-codec.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import { ReplayStore } from '../../main/storage/replays.ts'
import { UserFiles } from '../../main/storage/user-files.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { repositoryRoot } from '../support/source-files.ts'
import released from './data-folder.json' with { type: 'json' }
import { expectFolderToContain, writeDataFolder } from './release-samples.ts'

const stored: Readonly<Record<string, string>> = released
let folder: string
beforeAll(() => {
  folder = writeDataFolder(stored)
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test('opens a data folder from the first release without changing it', async () => {
  const events: unknown[] = []
  const files = new UserFiles(folder, (...event) => void events.push(event))
  expect(files.preferences.read()).toEqual(JSON.parse(stored['preferences.json']!))
  expect(files.preferences.read()).toMatchObject({
    theme: 'light',
    layout: { folded: ['Traffic'] },
  })
  const labs = ['transactional-outbox', 'retry', 'cqrs', 'indexing']
  const progress = labs.map((lab) => files.progress.getStage(lab))
  expect(progress).toEqual(['passed', 'run', 'opened', 'new'])
  expect(labs.map((lab) => files.isEdited(lab))).toEqual([true, false, false, false])
  const order = stored['workspace/transactional-outbox/order.ts']
  expect(order).toContain('// Für Köln: gelöscht ist gelöscht ✓')
  expect(await files.edits('transactional-outbox')).toEqual({ 'order.ts': order })
  expect(await files.note('transactional-outbox')).toBe(stored['notes/transactional-outbox.md'])
  expect(await files.note('retry')).toBe('Backoff *with* jitter.')
  await files.flush()
  expect(events).toEqual([])
  expectFolderToContain(folder, stored)
})

/** Asserts that a replay parses, is valid for its lab, and contains all of its events. */
async function expectOpens(replay: Replay | string): Promise<Replay> {
  if (typeof replay === 'string') throw new Error(replay)
  const spec = replayToRunSpec(
    replay,
    readLabFiles(path.join(repositoryRoot, 'patterns'), replay.lab),
  )
  expect(spec).toMatchObject({ scenario: replay.scenario, seed: replay.seed })
  const trace = (await decodeReplayRows(replay.rows)) as TraceReader
  expect(trace.count).toBe(replay.events)
  return replay
}

test('lists and opens saved runs from the first release', async () => {
  const replays = new ReplayStore(folder)
  const { replays: listed, unread } = await replays.list()
  expect(unread).toEqual([])
  expect(listed).toHaveLength(readdirSync(path.join(folder, 'runs')).length)
  const opened: Replay[] = []
  for (const { file } of listed) opened.push(await expectOpens(await replays.read({ file })))
  opened.sort((a, b) => (a.scenario < b.scenario ? -1 : 1))
  const order = stored['workspace/transactional-outbox/order.ts']
  const when = { side: 'after', point: 'commit', nth: 5 }
  const faults = [{ kind: 'crash', target: 'shipping', when }]
  expect(opened).toMatchObject([
    { variant: 'pattern', scenario: 'bad-order', seed: 7, code: { 'order.ts': order } },
    { variant: 'naive', scenario: 'crash-between', seed: 7, faults },
  ])
})

test.each(['by-window', 'by-command'])('opens a replay that was saved %s', async (name) => {
  const file = path.join(repositoryRoot, 'tests/compatibility', `${name}.orrery`)
  const replay = await expectOpens(parseReplay(readFileSync(file, 'utf8')))
  if (name === 'by-window') return
  expect(replay).toMatchObject({ knobs: { pollMs: 50, rate: 20 }, seed: 1 })
  expect(replay.faults.map(({ kind }) => kind)).toEqual(['pause', 'drop'])
  expect(replay.code['shipping.ts']).toContain("('lens', 99)")
})

test('shows the recorded events of a partitioned run', async () => {
  const file = path.join(repositoryRoot, 'tests/compatibility/with-a-cut.orrery')
  const replay = await expectOpens(parseReplay(readFileSync(file, 'utf8')))
  const rows = (await decodeReplayRows(replay.rows)) as TraceReader
  const lost = Array.from({ length: rows.count }, (_, at) => at + 1).filter(
    (row) => rows.kindName(row) === 'drop',
  )
  expect(lost.map((row) => rows.lane(rows.peer(row)).name)).toEqual(lost.map(() => 'broker'))
  expect(lost.length).toBeGreaterThan(0)
})
