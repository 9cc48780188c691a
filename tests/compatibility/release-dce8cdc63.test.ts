/**
 * Everything that release dce8cdc63 (0.6.0) stores still opens, including designs of the user's
 * own and edits of several variants. That release wrote the samples, so they must never be
 * regenerated or reformatted.
 */
import path from 'node:path'
import { expect, test } from 'vitest'
import { formatBoard, parseBoard } from '../../app/design/whiteboard/parse-board.ts'
import { runOrreryCli } from '../support/build.ts'
import { expectFolderToContain, openDataFolder, ReleaseSamples } from './release-samples.ts'

const samples = new ReleaseSamples('dce8cdc63')
const { stored } = samples
const challenge = 'url-shortener'

test('dce8cdc63: opens the edits of two variants of a lab', async () => {
  const lab = await openDataFolder(stored).call('openLab', { lab: 'cap-theorem', revision: 3 })
  expect(lab.edits).toEqual(samples.listFiles('workspace/cap-theorem@3'))
  expect(lab.origin).toBe('naive')
  expect(lab.variantEdits).toMatchObject({
    'variant--pattern': samples.listFiles('answers/cap-theorem@3/variant--pattern'),
  })
})

// The lab's workspace started from `once`, and was then edited until it resembled `naive`.
test('dce8cdc63: opens workspaces that claim one variant, an answer, and a note', async () => {
  const lab = await openDataFolder(stored).call('openLab', { lab: 'retry', revision: 2 })
  expect(lab.edits).toEqual(samples.listFiles('workspace/retry@2'))
  for (const id of ['variant--naive', 'variant--once'])
    expect(lab.variantEdits?.[id]).toEqual(samples.listFiles(`answers/retry@2/${id}`))
  expect(lab.ownNote).toBe(stored['notes/retry.md'])
  expect(lab.summary.solved).toEqual(['cap-the-wait'])
  expect(lab.exerciseCode?.map(({ edits }) => edits)).toContainEqual(
    samples.listFiles('answers/retry@2/cap-the-wait'),
  )
})

test('dce8cdc63: infers the variant of a workspace once, and keeps it in a backup', async () => {
  const { call } = openDataFolder(stored)
  const address = { lab: 'retry', revision: 2 }
  const readOrigin = async () => (await call('openLab', address)).origin
  const { origin, variants } = await call('openLab', address)
  expect(origin).toBe('naive')
  const edit = { ...address, file: 'shop.ts', text: variants.once!['shop.ts']! }
  await call('saveFile', edit)
  expect(await readOrigin()).toBe('naive')
  await call('resetFile', address)
  await call('saveFile', { ...edit, text: `${edit.text}\n`, origin: 'in-step' })
  expect(await readOrigin()).toBe('in-step')
  const { backups } = await call('listCodeBackups', { lab: 'retry' })
  await call('restoreCodeBackup', { lab: 'retry', id: backups[0]!.id })
  expect(await readOrigin()).toBe('naive')
})

test('dce8cdc63: opens a versioned board, its pass, and an unfinished interview', async () => {
  const { app, call, dataFolder, notices } = openDataFolder(stored)
  const { board, history, answers, backups } = await call('openBoard', { challenge })
  expect(board).toMatchObject({ revision: 4, drawing: { notes: [{ text: 'Größe prüfen' }] } })
  expect(board).toEqual(parseBoard(samples.read('exported-board.json')))
  expect(history).toEqual(JSON.parse(stored[`boards/${challenge}/history.json`]!))
  expect(backups).toMatchObject([{ reason: 'passed', stage: 1 }])
  expect(Object.values(answers)).toEqual(['302, so that clicks are counted.'])
  expect((await call('challengeProgress', { challenge })).passedStages).toBe(1)
  const { records } = await call('openInterviews', { challenge })
  expect(records).toMatchObject(samples.parseLines('interviews.jsonl'))
  await app.close()
  expect(notices).toEqual([])
  expectFolderToContain(dataFolder, stored)
})

test('dce8cdc63: opens own designs on the whiteboard and in code, and a deleted one', async () => {
  const { call, notices } = openDataFolder(stored)
  const { designs, deleted } = await call('listOwnDesigns', {})
  expect(designs).toMatchObject([{ title: 'Bäckerei' }, { id: 'own-46d81819' }])
  for (const [index, { id }] of designs.entries()) {
    const { board, mode } = await call('openBoard', { challenge: id })
    expect(formatBoard(board!)).toBe(stored[`boards/${id}/board.json`])
    expect(mode).toBe(['board', 'code'][index])
  }
  const { lab } = designs[1]!
  expect((await call('openLab', { lab })).edits).toEqual(samples.listFiles(`workspace/${lab}`))
  await call('restoreOwnDesign', { challenge: deleted[0]!.id })
  expect((await call('listOwnDesigns', {})).designs).toContainEqual(deleted[0])
  expect(notices).toEqual([])
})

test('imports every file of an export from release dce8cdc63', () => samples.expectCompleteImport())

test('dce8cdc63: every replay is identical and needs no new approval', async () => {
  const { repeatReplay } = openDataFolder(stored)
  const ofLabs = ['without-code', 'with-code', 'further-variant', 'exercise-answer']
  for (const name of [...ofLabs, 'design', 'own-design']) {
    const { replay, result } = await repeatReplay(samples.read(`${name}.orrery`))
    expect(result, name).toMatchObject({ error: null, fingerprint: replay.fingerprint })
  }
})

test('dce8cdc63: grades the hand-in file of a board', { timeout: 300_000 }, async () => {
  const output = path.join(openDataFolder({}).dataFolder, 'grades')
  const folder = path.join(import.meta.dirname, 'dce8cdc63/hand-ins')
  const { out } = await runOrreryCli('grade', folder, '--output', output, '--json')
  const [{ status, reason }] = JSON.parse(out).results
  expect(`${status} ${reason}`).toMatch(/^passed|^ungraded .*PostgreSQL server/)
})
