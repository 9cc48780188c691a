/**
 * Everything that release 3ea13a43 stores still opens, including boards, interviews, and hand-in
 * files. That release wrote the samples, so they must never be regenerated or reformatted.
 */
import path from 'node:path'
import { expect, test } from 'vitest'
import { hashDesign } from '../../app/design/challenge/design-workspace.ts'
import { findFollowUpKey } from '../../app/progress/ids/follow-up-answers.ts'
import { parseInterview } from '../../app/progress/interview/parse-interview.ts'
import { summarizeInterview } from '../../app/progress/interview/summarize-interview.ts'
import { version } from '../../package.json' with { type: 'json' }
import { readChallenges } from '../../workers/read-challenges.ts'
import { runOrreryCli } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { expectFolderToContain, openDataFolder, ReleaseSamples } from './release-samples.ts'

const samples = new ReleaseSamples('3ea13a43')
const { stored } = samples
const challenge = 'url-shortener'
const { spec } = readChallenges(path.join(repositoryRoot, 'patterns')).find(
  ({ id }) => id === challenge,
)!

test('3ea13a43: opens a board, its pass, and an interview without changing them', async () => {
  const { app, call, dataFolder, notices } = openDataFolder(stored)
  const { board, history, answers, backups } = await call('openBoard', { challenge })
  expect(board).toMatchObject(JSON.parse(stored[`boards/${challenge}/board.json`]!))
  expect(history).toMatchObject({ undo: [{ challenge }], redo: [{ challenge }] })
  expect(backups).toMatchObject([{ reason: 'passed', stage: 1, board }])
  const { followUps } = spec.stages[0]!.debrief
  expect(followUps.flatMap(({ id }) => answers[findFollowUpKey(answers, id)] ?? [])).toEqual([
    '302, so that clicks are counted.',
  ])
  const { passedStages, boardResults } = await call('challengeProgress', { challenge })
  expect(passedStages).toBe(1)
  expect(boardResults).toMatchObject([
    { passed: true, designHash: hashDesign(boardResults[0]!.files!) },
  ])

  const { markdown, records } = await call('openInterviews', { challenge })
  expect(records).toMatchObject(samples.parseLines('interviews.jsonl'))
  expect(summarizeInterview(parseInterview(challenge, markdown), spec, records[0]!)).toMatchObject({
    notAsked: [{ id: 'durability' }],
    unhelpful: [{ text: 'Which hash function should make the codes?' }],
    totals: { estimate: { done: 1, count: 3 } },
    models: [],
    stages: [{ submissions: 1 }],
    followUps: [{ isCorrect: false }, { answer: 'A counter' }],
  })
  await app.close()
  expect(notices).toEqual([])
  expectFolderToContain(dataFolder, stored)
})

test('3ea13a43: guide answers stay correct, and course notes stay read', async () => {
  const { guides = [], courses = [] } = await openDataFolder(stored).call('catalogue', {})
  const answers = samples.parseLines('guides.jsonl').filter(({ kind }) => kind === 'answer')
  expect(guides.reduce((sum, { answered }) => sum + answered, 0)).toBe(answers.length)
  expect(guides.flatMap(({ missed }) => missed)).toEqual([])
  const [first, second, last] = samples.parseLines('courses.jsonl').map(({ section }) => section)
  const { chapters, position } = courses.find(({ id }) => id === 'cloud-patterns')!
  expect(chapters[0]).toMatchObject({ read: 2, readSections: [first, second] })
  expect(position?.section).toBe(last)
})

test('3ea13a43: opens the edits, the note, and the solved answer of a lab', async () => {
  const lab = await openDataFolder(stored).call('openLab', { lab: 'retry', revision: 2 })
  expect(lab.edits).toEqual(samples.listFiles('workspace/retry@2'))
  expect(lab.ownNote).toBe(stored['notes/retry.md'])
  expect(lab.summary.solved).toEqual(['cap-the-wait'])
  expect(lab.exerciseCode?.map(({ edits }) => edits)).toContainEqual(
    samples.listFiles('answers/retry@2/cap-the-wait'),
  )
})

test('imports every file of an export from release 3ea13a43', () => samples.expectCompleteImport())

test('3ea13a43: every replay is identical and needs no new approval', async () => {
  const { call, repeatReplay } = openDataFolder(stored)
  for (const name of ['without-code', 'with-code', 'exercise-answer', 'design']) {
    const text = samples.read(`${name}.orrery`)
    // The comments of the lab differ from those of the release, which the replay reports.
    const labChanged = name !== 'design'
    expect(await call('readReplay', { text }), name).toMatchObject({ labChanged })
    const { replay, result, run } = await repeatReplay(text)
    expect(result, name).toMatchObject({ error: null, fingerprint: replay.fingerprint })
    const savedAgain = await call('replayText', { run })
    expect(await call('readReplay', { text: savedAgain.text }), name).toMatchObject({
      replay: { appVersion: version },
    })
  }
})

test('3ea13a43: grades the hand-in files of an answer and a board', {
  timeout: 300_000,
}, async () => {
  const folder = path.join(import.meta.dirname, '3ea13a43/hand-ins')
  const grade = async (...options: string[]) => {
    const output = path.join(openDataFolder({}).dataFolder, 'grades')
    const { out } = await runOrreryCli('grade', folder, ...options, '--output', output, '--json')
    return JSON.parse(out).results
  }
  // The answer needs its own revision, because the current lab uses HTTP.
  const [answer] = await grade()
  expect(answer).toMatchObject({ status: 'passed', revision: 2 })
  const [, board] = await grade('--revision', 'current')
  expect(`${board.status} ${board.reason}`).toMatch(/^passed|^ungraded .*PostgreSQL server/)
})
