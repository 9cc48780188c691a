import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { type Replay, serializeReplay } from '../../app/analysis/replay/replay-format.ts'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { AtomicWriter } from './atomic-writer.ts'
import { ReplayStore } from './replays.ts'

const replay: Replay = {
  lab: 'outbox',
  variant: 'naive',
  scenario: 'crash',
  seed: 7,
  knobs: {},
  faults: [],
  withoutScenarioFaults: false,
  exercise: null,
  code: {},
  simulation: 2,
  shipped: '0'.repeat(16),
  fingerprint: 'ab'.repeat(32),
  events: 12,
  batches: [],
  rows: [],
}
const text = serializeReplay(replay)
const file = `${replay.fingerprint}.orrery`

let folder: string
let replays: ReplayStore
beforeEach(() => {
  folder = createTestFolder('orrery-runs-')
  // These tests do not need the write delay.
  const after = (_ms: number, task: () => void) => {
    queueMicrotask(task)
    return () => {}
  }
  replays = new ReplayStore(folder, new AtomicWriter({ now: () => 0, after }))
})
const onDisk = () => readdirSync(path.join(folder, 'runs')).sort()

test('saves a replay by fingerprint, reads it, removes it, and saves it again', async () => {
  expect(await replays.save(text)).toBe(file)
  expect(await replays.save(text)).toBe(file)
  expect(onDisk()).toEqual([file])
  expect(readFileSync(path.join(folder, 'runs', file), 'utf8')).toBe(text)
  expect(await replays.read({ file })).toEqual(replay)
  const { replays: listed, unread } = await replays.list()
  expect(listed).toMatchObject([{ file, lab: 'outbox', seed: 7, edited: false, faults: 0 }])
  expect(unread).toEqual([])
  const removed = await replays.remove(file)
  expect(onDisk()).toEqual([])
  expect(await replays.save(removed)).toBe(file)
})

test('does not overwrite a different replay with the same fingerprint', async () => {
  await replays.save(text)
  const edited = { ...replay, code: { 'order.ts': '// mine' } }
  const secondFile = await replays.save(serializeReplay(edited))
  expect(secondFile).toBe(`${replay.fingerprint}-2.orrery`)
  expect(await replays.read({ file })).toEqual(replay)
  expect(await replays.read({ file: secondFile })).toEqual(edited)
  // Rows and batches are optional, so the same run with them replaces its own file.
  const withRows = { ...replay, rows: ['AAAA'] }
  expect(await replays.save(serializeReplay(withRows))).toBe(file)
  expect(await replays.read({ file })).toEqual(withRows)
})

test('reports an unreadable file and leaves it unchanged', async () => {
  expect(await replays.list()).toEqual({ replays: [], unread: [] })
  mkdirSync(path.join(folder, 'runs'))
  writeFileSync(path.join(folder, 'runs', file), 'half a f')
  writeFileSync(path.join(folder, 'runs', 'cut.orrery'), text.slice(0, -10))
  writeFileSync(path.join(folder, 'runs', 'notes.txt'), 'x')
  expect(await replays.list()).toEqual({ replays: [], unread: [file, 'cut.orrery'].sort() })
  await expect(replays.read({ file })).rejects.toThrow('This is not a replay file')
  expect(await replays.save(text)).toBe(`${replay.fingerprint}-2.orrery`)
  expect(readFileSync(path.join(folder, 'runs', file), 'utf8')).toBe('half a f')
  await expect(replays.save('{}')).rejects.toThrow('This is not a replay file')
  await expect(replays.remove(`${'0'.repeat(64)}.orrery`)).rejects.toThrow(
    'was not found in the saved runs',
  )
})

test('reads a file that the user added, regardless of its name and encoding', async () => {
  const edited = { ...replay, code: { 'order.ts': '// für “dich”' } }
  const windows = `\uFEFF${serializeReplay(edited).replaceAll('\n', '\r\n')}`
  mkdirSync(path.join(folder, 'runs'))
  writeFileSync(path.join(folder, 'runs', 'Für Ada (2).orrery'), Buffer.from(windows, 'utf16le'))
  const { replays: listed, unread } = await replays.list()
  expect(unread).toEqual([])
  expect(listed.map((entry) => entry.file)).toEqual(['Für Ada (2).orrery'])
  expect(await replays.read({ file: 'Für Ada (2).orrery' })).toEqual(edited)
  await replays.remove('Für Ada (2).orrery')
  expect(onDisk()).toEqual([])
})
