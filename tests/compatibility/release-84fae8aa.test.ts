/**
 * Everything that release 84fae8aa stores still opens: a data folder with backups, an export, and
 * replay files. That release wrote the samples, so they must never be regenerated or reformatted.
 */

import { expect, test } from 'vitest'
import { listViewProblems } from '../../app/content/verify/content/figure-findings.ts'
import { expectFolderToContain, openDataFolder, ReleaseSamples } from './release-samples.ts'

const samples = new ReleaseSamples('84fae8aa')
const { stored } = samples
const designLab = 'challenge-url-shortener'

test('opens a data folder from release 84fae8aa without changing it', async () => {
  const { app, call, dataFolder, notices } = openDataFolder(stored)
  expect(await call('readPreferences', {})).toEqual(JSON.parse(stored['preferences.json']!))

  const retry = await call('openLab', { lab: 'retry' })
  expect(retry.edits).toEqual(samples.listFiles('workspace/retry@2'))
  expect(retry.ownNote).toBe(stored['notes/retry.md'])

  const warmUp = 'one-key-per-top-up'
  const { summary, exerciseCode } = await call('openLab', { lab: 'idempotency', revision: 3 })
  expect(summary.solved).toEqual([warmUp])
  expect(exerciseCode?.find(({ exercise }) => exercise === warmUp)?.edits).toEqual(
    samples.listFiles(`answers/idempotency@3/${warmUp}`),
  )
  const { results } = await call('exerciseResults', { lab: 'idempotency', revision: 3 })
  expect(results).toEqual(samples.parseLines('results.jsonl'))

  const { reviews } = await call('study', {})
  expect(reviews).toMatchObject(
    samples.parseLines('reviews.jsonl').map(({ id, grade, at }) => ({ id, grade, at })),
  )
  const { runs } = await call('pastRuns', {})
  expect(runs).toHaveLength(samples.parseLines('history.jsonl').length)
  for (const { at, fingerprint } of runs)
    expect(await call('readReplay', { at })).toMatchObject({ replay: { fingerprint } })
  expect(await call('keptReplays', {})).toMatchObject({ replays: [{ lab: 'retry' }], unread: [] })

  const design = await call('openLab', { lab: designLab })
  expect(design.edits).toEqual(samples.listFiles(`workspace/${designLab}`))
  expect(await call('challengeProgress', { challenge: 'url-shortener' })).toMatchObject({
    passedStages: 3,
    estimates: [{ bill: 220 }],
    results: [{ passed: true, stage: 3 }],
  })
  expect(await call('listCodeBackups', { lab: designLab })).toMatchObject({
    backups: [{ reason: 'passed', stage: 3 }],
  })

  await app.close()
  expect(notices).toEqual([])
  expectFolderToContain(dataFolder, stored)
})

test('84fae8aa: restores a backup and shows a wrong prediction', async () => {
  const { call } = openDataFolder(stored)
  const { backups } = await call('listCodeBackups', { lab: 'retry' })
  expect(backups).toMatchObject([{ reason: 'reset', files: ['shop.ts'] }])
  await call('restoreCodeBackup', { lab: 'retry', id: backups[0]!.id })
  const { edits } = await call('openLab', { lab: 'retry' })
  expect(edits).toEqual(samples.listFiles(`backups/${backups[0]!.id}`))

  const { answers, note } = await call('openLab', { lab: 'caching' })
  const { said, shown } = Object.values(answers)[0]!
  expect(said).not.toBe(shown)
  expect(note.markdown).toContain(`. ${said}\n`)
  expect(note.markdown).toContain(`[${shown}]`)
})

test('imports every file of an export from release 84fae8aa', () => samples.expectCompleteImport())

test('84fae8aa: every replay of a lab is identical and has its figure', async () => {
  const { repeatReplay } = openDataFolder(stored)
  const labs = ['without-code', 'with-code', 'exercise-answer', 'database', 'custom-lab']
  for (const name of labs) {
    const { replay, result, views = [] } = await repeatReplay(samples.read(`${name}.orrery`))
    expect(result, name).toMatchObject({ error: null, fingerprint: replay.fingerprint })
    expect(views.length, name).toBeGreaterThan(0)
    expect(views.flatMap(listViewProblems), name).toEqual([])
  }
})

test('84fae8aa: a design with a cache runs', async () => {
  const { result } = await openDataFolder(stored).repeatReplay(samples.read('design.orrery'))
  expect(result).toMatchObject({ error: null, uncaught: [] })
  expect(new Set(result.checks.map(({ held }) => held))).toEqual(new Set([true]))
  expect(result.remarks).toMatchObject([
    { file: 'lib/redirects.ts', message: expect.stringContaining('rejectInFlight') },
  ])
})
