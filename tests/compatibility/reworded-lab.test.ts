/** The data that release 57951d8 stored carries over when every text that identified it changes. */

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { ApiMethodName, ApiParams, ApiResult } from '../../app/contract/api.ts'
import { findStoredCheckResult } from '../../app/model/lab/check-ids.ts'
import { formatAnkiExport } from '../../app/progress/study/anki.ts'
import { unpackReviews } from '../../app/progress/study/review-table.ts'
import { getCardHistories, getStudyCardKey } from '../../app/progress/study/spaced-repetition.ts'
import { readReleasedIdTable } from '../../main/labs/released-id-tables.ts'
import { startBackend } from '../../main/start-backend.ts'
import { findReleasedIdProblems } from '../../scripts/release/released-items.ts'
import { createLabProcessForker } from '../../workers/fork-lab-process.ts'
import { adoptDataFolder } from '../support/adopt-data-folder.ts'
import { runCommand } from '../support/run-command.ts'
import { repositoryRoot } from '../support/source-files.ts'

const patterns = path.join(repositoryRoot, 'patterns')
const sample: Record<string, string> = JSON.parse(
  readFileSync(path.join(repositoryRoot, 'tests/compatibility/57951d8/data-folder.json'), 'utf8'),
)
const userFiles = ['answers.json', 'cards.jsonl', 'reviews.jsonl', 'progress.json']
const root = mkdtempSync(path.join(os.tmpdir(), 'orrery-reworded-'))
const patternsFolder = path.join(root, 'patterns')
const outbox = 'transactional-outbox'
const retryIds = readReleasedIdTable(patterns, 'retry')
const predictionId = readReleasedIdTable(patterns, outbox).predictions[0]!.id
const checkId = retryIds.checks[0]!.id

function writeFile(file: string, text: string): void {
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, text)
}

/** Replaces the lesson, cards, and checks of both labs, and reverses the order of the cards. */
beforeAll(() => {
  const cards = retryIds.cards.map(({ id }, index) => `## Question ${index}? {#${id}}\nAn answer.`)
  const files = {
    'note.md': `---\ntitle: Reworded\nsummary: A summary.\nchapter: Traffic\n---
> **Which service receives the event?** {#${predictionId}}
> 1. [No service receives it.](@crash-between/naive/end)
> 2. The shipping service receives it.`,
    'checks.ts': `import { always, compare } from 'orrery'
export default [
  always('the attempts are bounded', () => undefined, { id: '${checkId}' }),
  always('it has no ID', () => undefined),
  compare('the runs agree', { id: 'agree', runs: { a: {}, b: {} }, measure: () => 1, holds: () => true }),
]`,
    'exercises.ts': 'export default []',
  }
  for (const lab of ['retry', outbox]) {
    for (const name of [lab, `../resources/released-ids/${lab}.json`])
      cpSync(path.join(patterns, name), path.join(patternsFolder, name), { recursive: true })
    for (const [name, text] of Object.entries(files))
      writeFile(path.join(patternsFolder, lab, name), text)
  }
  writeFile(path.join(patternsFolder, 'retry/cards.md'), cards.toReversed().join('\n'))
})
afterAll(() => rmSync(root, { recursive: true, force: true }))

function createDataFolder(): string {
  const folder = mkdtempSync(path.join(root, 'data-'))
  for (const name of userFiles) writeFile(path.join(folder, name), sample[name]!)
  adoptDataFolder(folder)
  return folder
}

function startApp(dataFolder = createDataFolder()) {
  const fork = createLabProcessForker(
    path.join(repositoryRoot, 'out/workers/lab.process.js'),
    'cold',
  )
  const app = startBackend({ version: '0.0.0', host: 'node', dataFolder, patternsFolder, fork })
  onTestFinished(() => app.close())
  const session = app.host.connect(() => {})
  async function call<M extends ApiMethodName>(method: M, params: ApiParams<M>) {
    const response = await session.call(method, params)
    if ('failure' in response) throw new Error(`${method}: ${response.failure.message}`)
    return response.result as ApiResult<M>
  }
  const readFile = (name: string) => readFileSync(path.join(dataFolder, name), 'utf8')
  return { app, call, dataFolder, readFile }
}

test('reviews, due dates, Anki GUIDs, answers, and custom cards carry over', async () => {
  const { app, call, readFile } = startApp()
  const { cards, reviews: table } = await call('study', {})
  const reviews = unpackReviews(table)
  expect(reviews.map(({ question }) => question)).toEqual([
    'Question 0?',
    'Question 1?',
    'Question 0?',
  ])
  const stored = sample['reviews.jsonl']!.trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  const card = cards.find(({ question }) => question === 'Question 0?')!
  const memory = getCardHistories(reviews).get(getStudyCardKey(card))?.memory
  expect(memory?.reps).toBe(2)
  expect(memory).toEqual(getCardHistories(stored).get(getStudyCardKey(stored[0]))?.memory)

  const anki = formatAnkiExport([card], String)
  expect(anki).toContain('"orrery-retry-which-failures-deserve-a-retry-and-which-never-do"')
  expect(anki).not.toContain('{#')

  const { answers } = await call('openLab', { lab: outbox })
  const option = 'No service receives it.'
  expect(answers).toEqual({ 'Which service receives the event?': { said: option, shown: option } })

  const { summary } = await call('openLab', { lab: 'retry' })
  const { checks } = summary.description!
  const { run } = cards.find((custom) => custom.run !== undefined)!
  expect(findStoredCheckResult(run!, checks, checks)?.name).toBe('the attempts are bounded')
  expect(summary.progress).toBe('run')

  await app.close()
  for (const name of userFiles) expect(readFile(name), name).toBe(sample[name])
})

test('new reviews and answers are stored under their IDs', async () => {
  const { app, call, dataFolder, readFile } = startApp()
  const review = { lab: 'retry', grade: 2, at: '2026-12-27T10:00:00.000Z' } as const
  await call('addReview', { ...review, id: retryIds.cards[2]!.id, question: 'A draft wording?' })
  const edited = unpackReviews((await call('study', {})).reviews)
  expect(edited.at(-1)?.question).toBe('Question 2?')
  for (const shown of edited.slice(-2)) await call('undoReview', shown)
  expect(readFile('reviews.jsonl')).not.toContain('A draft wording?')

  const question = 'Which service receives the event?'
  const answer = { said: 'The shipping service receives it.', shown: 'No service receives it.' }
  await call('saveAnswer', { lab: outbox, question, answer })
  const { optionSeed } = await call('openLab', { lab: outbox })
  await app.close()
  expect(JSON.parse(readFile('answers.json'))).toEqual({
    [outbox]: { [`{#${predictionId}}`]: answer },
  })

  const reopened = await startApp(dataFolder).call('openLab', { lab: outbox })
  expect(reopened).toMatchObject({ answers: { [question]: answer }, optionSeed })

  const otherUser = startApp()
  await otherUser.call('saveAnswer', { lab: outbox, question, answer: null })
  const reset = await otherUser.call('openLab', { lab: outbox })
  expect(reset.answers).toEqual({})
  expect(reset.optionSeed).not.toBe(optionSeed)
})

test('JSON output has the IDs of checks and comparisons', async () => {
  const folder = path.join(patternsFolder, 'retry')
  const { out } = await runCommand('run', folder, '--comparisons', '--json')
  expect(JSON.parse(out)).toMatchObject({
    checks: [
      { id: checkId, name: 'the attempts are bounded', held: true },
      { id: 'it-has-no-id', name: 'it has no ID' },
    ],
    comparisons: [{ id: 'agree', name: 'the runs agree' }],
  })
})

test('rewording an item without its ID, or editing the released text, is reported', () => {
  const reword = (items: readonly { id: string; retired?: string; options?: object }[]) =>
    items
      .filter(({ retired }) => retired === undefined)
      .map(({ id, options = {} }) => ({ id, text: `${id}?`, options: Object.values(options) }))
  const current = {
    cards: reword(retryIds.cards),
    predictions: reword(retryIds.predictions),
    checks: reword(retryIds.checks),
  }
  const findProblems = (table: object, items: object) =>
    findReleasedIdProblems({ ...retryIds, ...table }, { ...current, ...items })
  const [first, ...others] = retryIds.cards
  const forgotten = { cards: [{ text: 'Reworded?' }, ...reword(others)] }
  const retired = { cards: [{ ...first, retired: 'The lab no longer covers it.' }, ...others] }
  expect(findProblems({}, {})).toEqual([])
  expect(findProblems({}, forgotten)).toEqual([expect.stringContaining(`Add {#${first!.id}}`)])
  expect(findProblems({}, { predictions: [], checks: current.checks.slice(1) })).toHaveLength(
    retryIds.predictions.length + 1,
  )
  const predictions = current.predictions.map((item) => ({ ...item, options: [] }))
  expect(findProblems({}, { predictions })[0]).toContain('It has no option')
  expect(findProblems(retired, forgotten)).toEqual([])
  expect(findProblems(retired, {})).toEqual([expect.stringContaining('still uses')])
  const removePredictions = (added: object) =>
    findProblems(
      { predictions: retryIds.predictions.map((it) => ({ ...it, retired: 'Wrong.', ...added })) },
      { predictions: [] },
    )
  expect(removePredictions({})).toEqual([expect.stringContaining('last wording as "question"')])
  expect(removePredictions({ question: 'Why?' })).toEqual([])
  expect(findProblems({ cards: others }, forgotten)).toEqual([
    expect.stringContaining('has changed'),
  ])
})
