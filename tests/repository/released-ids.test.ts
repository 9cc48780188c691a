/** Verifies that users' data can be connected to all released content. */

import { readdirSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { parseChapter } from '../../app/content/course/parse-chapter.ts'
import { listPredictionItems, SavedAnswerResolver } from '../../app/progress/ids/saved-answers.ts'
import { readReleasedIdTable } from '../../main/labs/released-id-tables.ts'
import {
  findContentIdProblems,
  listContentIds,
  readContentIdTable,
} from '../../scripts/release/released-content-ids.ts'
import { findReleasedIdProblems, readLabItems } from '../../scripts/release/released-items.ts'
import { getResourcePath } from '../../workers/content-paths.ts'
import { readRepositoryFile, repositoryRoot } from '../support/source-files.ts'

const patterns = path.join(repositoryRoot, 'patterns')
const labs = readdirSync(getResourcePath(patterns, 'released-ids'))
  .filter((file) => !file.startsWith('_'))
  .map((file) => path.basename(file, '.json'))

test('every released lab has a table', () => {
  expect(labs.length).toBeGreaterThanOrEqual(67)
})

test('every released course note, question, and item exists or is retired', () => {
  const table = readContentIdTable(patterns)
  expect(table.released.length).toBeGreaterThan(600)
  const problems = findContentIdProblems(table, listContentIds(patterns))
  expect(problems, 'resources/released-ids/_content.json').toEqual([])
})

test('reports an ID that is lost, repeated, or used after it was retired', () => {
  const table = { released: ['a', 'b', 'c'], retired: { c: 'The note was wrong.' } }
  expect(findContentIdProblems(table, ['a', 'b', 'new'])).toEqual([])
  expect(findContentIdProblems(table, ['b', 'b', 'c']).map(([id]) => id)).toEqual(['a', 'b', 'c'])
})

test('a course note keeps its ID when its title changes', () => {
  expect(parseChapter('caches', '## New title {#old-title}\n\nText.').notes).toMatchObject([
    { id: 'old-title', title: 'New title', covers: ['New title'], markdown: 'Text.' },
  ])
})

test.each(labs)(
  '%s: every released card, prediction, and check exists or is retired',
  async (lab) => {
    const current = await readLabItems(path.join(patterns, lab), (file) => import(file))
    // Without an ID, progress would be stored under a text, which no table records.
    expect(
      Object.values(current)
        .flat()
        .filter(({ id }) => id === undefined),
    ).toEqual([])
    const problems = findReleasedIdProblems(readReleasedIdTable(patterns, lab), current)
    expect(problems, `resources/released-ids/${lab}.json (run \`npm run ids -- ${lab}\`)`).toEqual(
      [],
    )
  },
)

test.each([
  [
    'async-api',
    'ten-get-report',
    'All three do, because the report is almost finished when the retry arrives.',
  ],
  ['cap-theorem', 'lamps-sold-end', '4, because neither node can replicate a sale'],
  ['cap-theorem', 'lamps-sold-end', '8, because each node checks the stock first'],
  ['eventual-consistency', 'see-comment-then-lose', 'None, because a stored comment is never lost'],
  [
    'scatter-gather',
    'traveller-see-prices',
    'After about 60 ms, because the call to vendor 5 fails immediately',
  ],
])('%s: a released wrong answer to %s matches a current wrong option', (lab, id, said) => {
  const lesson = readRepositoryFile(`patterns/${lab}/note.md`)
  const { text, options, correct } = listPredictionItems(lesson).find((item) => item.id === id)!
  const resolver = new SavedAnswerResolver(lesson, readReleasedIdTable(patterns, lab).predictions)
  const answers = resolver.resolve({ [`{#${id}}`]: { said, shown: correct } })
  expect(options.filter((option) => option !== correct)).toContain(answers[text]?.said)
})
