/**
 * Everything that release 57951d8 stores still opens: a data folder, an export, and replay files.
 * That release wrote the samples, so they must never be regenerated or reformatted.
 */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { decodeReplayRows } from '../../app/analysis/replay/rows-codec.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import { expectFolderToContain, openDataFolder, ReleaseSamples } from './release-samples.ts'

const samples = new ReleaseSamples('57951d8')
const { stored, exported } = samples

test('opens a data folder from release 57951d8 without changing it', async () => {
  const { app, call, dataFolder, notices } = openDataFolder(stored)
  expect(await call('readPreferences', {})).toEqual(JSON.parse(stored['preferences.json']!))

  const retry = await call('openLab', { lab: 'retry' })
  expect(retry.edits).toEqual({ 'shop.ts': stored['workspace/retry/shop.ts'] })
  expect(retry.ownNote).toBe(stored['notes/retry.md'])
  expect(retry.summary).toMatchObject({ progress: 'run', solved: ['deadline'], edited: true })

  const outbox = await call('openLab', { lab: 'transactional-outbox' })
  // The saved answer was correct, so it is shown in the current wording of the correct option.
  const option = 'It is stored and never shipped.'
  expect(Object.values(outbox.answers)).toEqual([{ said: option, shown: option }])

  const { cards, reviews } = await call('study', {})
  // Each review is shown with the current wording of its card.
  const [first, second] = cards.filter(({ lab }) => lab === 'retry')
  const questions = [first, second, first].map((card) => card!.question)
  expect(reviews).toMatchObject(
    samples.parseLines('reviews.jsonl').map((review, i) => ({ ...review, question: questions[i] })),
  )
  expect(cards.filter(({ run }) => run !== undefined)).toMatchObject(
    samples.parseLines('cards.jsonl'),
  )
  const { results } = await call('exerciseResults', { lab: 'sharding' })
  expect(results).toEqual(samples.parseLines('results.jsonl'))

  const { runs } = await call('pastRuns', {})
  expect(runs.map(({ lab }) => lab)).toEqual(['transactional-outbox', 'retry'])
  const { replay } = await call('readReplay', { at: runs[1]!.at })
  expect(replay).toMatchObject({ simulation: 2, seed: 7, code: retry.edits })

  const { replays, unread } = await call('keptReplays', {})
  expect(unread).toEqual([])
  expect(replays).toMatchObject([{ lab: 'transactional-outbox', seed: 3, edited: true }])

  const custom = await call('openLab', { lab: 'my-response-time' })
  expect(custom.faults).toEqual([])
  expect(custom.summary).toMatchObject({ title: 'Antwortzeit für mich', own: true, problem: null })
  expect(custom.summary.description?.scenarios.length).toBeGreaterThan(0)

  await app.close()
  expect(notices).toEqual([])
  expectFolderToContain(dataFolder, stored)
})

test('57951d8: a removed lab can be restored', async () => {
  const { call, dataFolder } = openDataFolder(stored)
  await call('restoreLab', { lab: 'my-pagination' })
  expect(existsSync(path.join(dataFolder, 'labs/my-pagination/lab.ts'))).toBe(true)
  const { summary } = await call('openLab', { lab: 'my-pagination' })
  expect(summary).toMatchObject({ own: true, problem: null })
})

test('imports every file of an export from release 57951d8', async () => {
  const { app, call, dataFolder } = openDataFolder({})
  expect(Object.keys(exported).length).toBeGreaterThan(15)
  for (const [file, text] of Object.entries(exported)) await call('restoreDataFile', { file, text })
  await app.close()
  expectFolderToContain(dataFolder, exported)
})

test.each(['with-code', 'without-code'])(
  'opens the replay %s from release 57951d8',
  async (name) => {
    const { call } = openDataFolder({})
    const { replay } = await call('readReplay', { text: samples.read(`${name}.orrery`) })
    expect(replay.simulation).toBe(2)
    expect(Object.keys(replay.code)).toEqual(name === 'with-code' ? ['order.ts'] : [])
    const trace = (await decodeReplayRows(replay.rows)) as TraceReader
    expect(trace.count).toBe(replay.events)
  },
)

test.each(['with-code', 'without-code'])('57951d8: the replay %s is identical', async (name) => {
  expect(await samples.replay(name)).toEqual({ code: 0, reason: null })
})
