/** Verifies that users' data can be connected to every released card, prediction, and check. */
import { readdirSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { releasedIdsFolder } from '../../app/ids/released-ids.ts'
import { readReleasedIdTable } from '../../main/labs/released-id-tables.ts'
import { findReleasedIdProblems, readLabItems } from '../../scripts/released-items.ts'
import { repositoryRoot } from '../support/source-files.ts'

const patterns = path.join(repositoryRoot, 'patterns')
const labs = readdirSync(path.join(patterns, releasedIdsFolder)).map((file) =>
  path.basename(file, '.json'),
)

test('every released lab has a table', () => {
  expect(labs.length).toBeGreaterThanOrEqual(67)
})

test.each(labs)(
  '%s: every released card, prediction, and check exists or is retired',
  async (lab) => {
    const current = await readLabItems(path.join(patterns, lab), (file) => import(file))
    const problems = findReleasedIdProblems(readReleasedIdTable(patterns, lab), current)
    expect(problems, `patterns/_ids/${lab}.json (run \`npm run ids -- ${lab}\`)`).toEqual([])
  },
)
