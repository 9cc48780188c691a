/** A stored answer appears in its lesson, or else under Earlier work, always with its question. */
import { cpSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import type { ApiClient } from '../../app/contract/client.ts'
import type { LessonAnswer } from '../../app/contract/study.ts'
import { readReleasedIdTable } from '../../main/labs/released-id-tables.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'
import { openDataFolder, ReleaseSamples } from './release-samples.ts'

type AnswersByLab = Record<string, Record<string, LessonAnswer> | undefined>

const patterns = path.join(repositoryRoot, 'patterns')

async function readEarlierAnswers(client: ApiClient): Promise<AnswersByLab> {
  const answers: AnswersByLab = {}
  for (const { lab, id, kind } of (await client.listEarlierWork({})).items)
    if (kind === 'predictions') answers[lab] = (await client.readEarlierWork({ lab, id })).answers
  return answers
}

/** Returns a folder with one lab, whose predictions are retired as `lab-ids.mjs` describes. */
function retirePredictions(lab: string, question: string): string {
  const root = createTestFolder('orrery-retired-')
  cpSync(path.join(patterns, lab), path.join(root, 'patterns', lab), { recursive: true })
  const lesson = readFileSync(path.join(patterns, lab, 'note.md'), 'utf8')
  const table = readReleasedIdTable(patterns, lab)
  const predictions = table.predictions.map((entry) => ({
    ...entry,
    ...(lesson.includes(`**${question}** {#${entry.id}}`) && { question }),
    retired: 'The lesson no longer asks it.',
  }))
  writeFiles(root, {
    [`patterns/${lab}/note.md`]: lesson.replace(/^>.*\n/gm, ''),
    [`resources/released-ids/${lab}.json`]: JSON.stringify({ ...table, predictions }),
  })
  return path.join(root, 'patterns')
}

describe.each([
  {
    commit: '57951d8',
    lab: 'transactional-outbox',
    question: 'What happens to this order?',
    // This release stored an answer under the question of its time.
    storedQuestion: 'Who hears of this order?',
    said: 'It is stored and never shipped.',
  },
  {
    commit: '2c0eb50f',
    lab: 'retry',
    question: 'What happens to new orders?',
    said: 'They keep failing at this rate',
  },
  {
    commit: '84fae8aa',
    lab: 'caching',
    question: 'How many queries does the catalog receive each time the entry is missing?',
    said: 'About 1',
  },
])('the answer that release $commit stored', ({ commit, lab, question, storedQuestion, said }) => {
  const text = new ReleaseSamples(commit).stored['answers.json']!

  test('appears in its lesson, which has reworded the prediction', async () => {
    const { client } = openDataFolder({ 'answers.json': text })
    expect((await client.openLab({ lab })).answers).toMatchObject({ [question]: { said } })
    expect(await readEarlierAnswers(client)).toEqual({})
  })

  test('appears under Earlier work when the lesson no longer has the prediction', async () => {
    const { client } = openDataFolder({ 'answers.json': text }, retirePredictions(lab, question))
    const [answer] = Object.values(JSON.parse(text)[lab])
    expect(await readEarlierAnswers(client)).toEqual({
      [lab]: { [storedQuestion ?? question]: answer },
    })
  })
})

test('the answer to every retired prediction appears under Earlier work', async () => {
  const stored: AnswersByLab = {}
  for (const lab of readdirSync(patterns))
    for (const { id, retired } of readReleasedIdTable(patterns, lab).predictions)
      if (retired) stored[lab] = { ...stored[lab], [`{#${id}}`]: { said: id, shown: null } }
  const { client } = openDataFolder({ 'answers.json': JSON.stringify(stored) })
  const earlier = await readEarlierAnswers(client)

  const listAnswers = (all: AnswersByLab) => Object.values(all).flatMap((it) => Object.entries(it!))
  const listChoices = (all: AnswersByLab) => listAnswers(all).map(([, { said }]) => said)
  expect(listChoices(earlier).sort()).toEqual(listChoices(stored).sort())
  expect(listAnswers(earlier).filter(([question]) => question.startsWith('{#'))).toEqual([])
  expect(earlier['two-phase-commit']).toMatchObject({
    'What happens to the debited money?': { said: 'crash-between-commits' },
    'What happens to the withdrawal?': { said: 'withdrawal-during-outage' },
  })
})
