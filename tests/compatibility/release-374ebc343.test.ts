/**
 * Everything that release 374ebc343 (0.7.0) stores still opens, including the user's own notes,
 * highlights, and a design with rules. That release wrote the samples, so they must never be
 * regenerated or reformatted.
 */
import path from 'node:path'
import { expect, test } from 'vitest'
import { formatBoard } from '../../app/design/whiteboard/parse-board.ts'
import { runOrreryCli } from '../support/build.ts'
import { expectFolderToContain, openDataFolder, ReleaseSamples } from './release-samples.ts'

const samples = new ReleaseSamples('374ebc343')
const { stored } = samples

test('374ebc343: opens the edits of two variants, a solved answer, and a note', async () => {
  const id = 'transactional-outbox'
  const lab = await openDataFolder(stored).call('openLab', { lab: id, revision: 4 })
  expect(lab.edits).toEqual({ 'order.ts': stored[`workspace/${id}@4/order.ts`] })
  expect(lab.origin).toBe('naive')
  expect(lab.variantEdits).toMatchObject({
    'variant--pattern': samples.listFiles(`answers/${id}@4/variant--pattern`),
  })
  expect(lab.ownNote).toBe(stored[`notes/${id}.md`])
  expect(lab.summary.solved).toEqual(['repair-the-relay'])
  expect(lab.exerciseCode?.map(({ edits }) => edits)).toContainEqual(
    samples.listFiles(`answers/${id}@4/repair-the-relay`),
  )
})

test('374ebc343: opens own notes with their pairing, highlights, and card', async () => {
  const { call, notices } = openDataFolder(stored)
  const { notebooks } = await call('listNotebooks', {})
  expect(notebooks).toMatchObject([{ name: 'resilience.md' }])
  const { section, sections } = await call('openNotebook', { notebook: notebooks[0]!.id })
  expect(sections.slice(-2)).toMatchObject([
    { id: section, heading: 'Circuit breakers', lab: 'circuit-breaker' },
    { heading: 'Größe der Warteschlange', lab: 'backpressure' },
  ])
  const { marks } = await call('listMarks', {})
  expect(marks).toMatchObject(samples.parseLines('marks.jsonl'))
  expect(marks[0]!.source).toContain(section)
  expect(sections.at(-2)!.markdown).toContain(marks[0]!.quote)
  const { cards } = await call('study', {})
  expect(cards).toContainEqual(expect.objectContaining(samples.parseLines('cards.jsonl')[0]))
  expect(notices).toEqual([])
})

test('374ebc343: opens a design with rules, its last test, and a passed board', async () => {
  const { app, call, dataFolder, notices } = openDataFolder(stored)
  const challenge = (await call('listOwnDesigns', {})).designs[0]!.id
  const { board } = await call('openBoard', { challenge })
  expect(board?.model?.rules).toMatchObject([{ kind: 'atMost' }, { kind: 'agrees' }])
  expect(formatBoard(board!)).toBe(stored[`boards/${challenge}/board.json`])
  expect((await call('readOwnTest', { challenge })).test?.result.passed).toBe(true)
  expect((await call('challengeProgress', { challenge: 'url-shortener' })).passedStages).toBe(1)
  await app.close()
  expect(notices).toEqual([])
  expectFolderToContain(dataFolder, stored)
})

test('imports every file of an export from release 374ebc343', () => samples.expectCompleteImport())

test('374ebc343: every replay is identical and needs no new approval', async () => {
  const { repeatReplay } = openDataFolder(stored)
  for (const name of ['without-code', 'with-code', 'exercise-answer', 'design', 'own-design']) {
    const { replay, result } = await repeatReplay(samples.read(`${name}.orrery`))
    expect(result, name).toMatchObject({ error: null, fingerprint: replay.fingerprint })
  }
})

test('374ebc343: grades the hand-in file of an answer', { timeout: 300_000 }, async () => {
  const output = path.join(openDataFolder({}).dataFolder, 'grades')
  const folder = path.join(import.meta.dirname, '374ebc343/hand-ins')
  const { out } = await runOrreryCli('grade', folder, '--output', output, '--json')
  expect(JSON.parse(out).results).toMatchObject([{ status: 'passed', revision: 4 }])
})
