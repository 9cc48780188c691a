import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { exampleNames } from '../../app/design/model/examples.ts'
import { runCommand } from '../support/run-command.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'

const root = createSuiteFolder('orrery-board-')
const timeout = 300_000

async function create(example: string, edit = (text: string) => text) {
  const folder = mkdtempSync(path.join(root, 'board-'))
  expect((await runCommand('board', 'new', folder, '--example', example)).code).toBe(0)
  const file = path.join(folder, 'board.json')
  writeFileSync(file, edit(readFileSync(file, 'utf8')))
  return folder
}

test.for(exampleNames)('%s keeps all of its promises', { timeout }, async (example) => {
  const { code, out } = await runCommand('board', 'test', await create(example), '--json')
  const { promises, passed, warnings } = JSON.parse(out)
  expect([code, passed, warnings]).toEqual([0, true, []])
  expect(promises.length).toBeGreaterThan(8)
  for (const promise of promises) expect(promise).toMatchObject({ status: 'held' })
})

test.for(exampleNames)('%s names its challenge if it has one', async (example) => {
  const folder = mkdtempSync(path.join(root, 'board-'))
  const { out } = await runCommand('board', 'new', folder, '--example', example)
  expect(out.includes(`challenge show ${example}`)).toBe(example !== 'likes')
})

test('a file can be renamed by hand, and the report uses the new names', { timeout }, async () => {
  const edit = (text: string) =>
    text
      .replace('"likes"', '"order"')
      .replace('"totals"', '"Größe"')
      .replace('"ttlMs": 1500', '"ttlMs": 60000')
  const folder = await create('likes', edit)
  const { code, out } = await runCommand('board', 'test', folder)
  expect(code).toBe(3)
  expect(out).toContain('✗ A read of Größe is at most 2 s old.')
  expect(out).toContain('11 held, 1 broken, 0 not tested')
  const again = await runCommand('board', 'new', folder, '--example', 'likes')
  expect(again.error).toContain('Nothing was written')
})

test('the report starts with the tested load and keeps a lost requirement', {
  timeout,
}, async () => {
  const edit = (text: string) =>
    text.replace('"replaceIfVersion"', '"replace"').replace(/"rate": [\d.]+/, '"rate": 1000000')
  const { out } = await runCommand('board', 'test', await create('file-sync', edit))
  expect(out.split('\n')[1]).toMatch(/^Tested with \d\d? requests .* not with the declared 1,000,/)
  expect(out).toMatch(/– If several requests change the same row .*\n +Not tested\. With “Replace”/)
  expect(out).toMatch(/At \d\d? requests per second: .* 1 not tested/)
})

test.each([
  ['"table": "t2",', '', 'Step 2 of like: Choose a table for this step.'],
  ['"verb": "add"', '"verb": "insert"', 'model.operations.0.steps.0.verb'],
  ['"id": "c2"', '"id": "c1"', 'The ID c1 is used twice'],
  ['"s5": [', '"s9": [', "no step with the ID 's9'"],
  ['"routes": {', '"routes": ', 'not valid JSON'],
  ['"Likes"', `"${'x'.repeat(70_000)}"`, 'the limit is 65536'],
])('a mistake at %s is reported with its place', async (before, after, message) => {
  const folder = await create('likes', (text) => text.replace(before, after))
  const { code, error, out } = await runCommand('board', 'test', folder, '--json')
  expect([code, JSON.parse(out).passed]).toEqual([1, false])
  expect(error).toContain(message)
})
