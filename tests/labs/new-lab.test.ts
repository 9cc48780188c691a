import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { parseNote } from '../../app/model/lab/parse-note.ts'

const repository = fileURLToPath(new URL('../..', import.meta.url))
const script = 'scripts/content/new-lab.mjs'
const template = 'resources/templates/lab'
let root = ''
let folder = ''

beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'orrery-new-'))
  folder = join(root, 'patterns')
  for (const name of [script, template])
    cpSync(join(repository, name), join(root, name), { recursive: true })
})
afterAll(() => rmSync(root, { recursive: true }))

const run = (...ids: string[]) =>
  spawnSync(process.execPath, [join(root, script), ...ids], { encoding: 'utf8' })

test("copies the template and sets the new lab's ID and title", () => {
  const { status, stdout } = run('message-queue')
  expect(stdout).toContain('Created patterns/message-queue.')
  expect(status).toBe(0)
  const note = parseNote(readFileSync(join(folder, 'message-queue/note.md'), 'utf8'))
  expect(note.ok && note.value.title).toBe('Message queue')
  expect(readFileSync(join(folder, 'message-queue/lab.ts'), 'utf8')).toBe(
    readFileSync(join(repository, template, 'lab.ts'), 'utf8'),
  )
})

test('rejects an invalid, existing, or missing ID with an error message', () => {
  run('taken')
  const results = [['Taken'], ['two--dashes'], ['../out'], ['taken'], []].map((ids) => run(...ids))
  expect(results.map(({ status }) => status)).toEqual([2, 2, 2, 2, 2])
  expect(results.map(({ stderr }) => stderr.trim())).toEqual([
    '"Taken" is not a valid lab ID. Use lowercase words separated by single hyphens, such as message-queue.',
    '"two--dashes" is not a valid lab ID. Use lowercase words separated by single hyphens, such as message-queue.',
    '"../out" is not a valid lab ID. Use lowercase words separated by single hyphens, such as message-queue.',
    'The lab "taken" already exists. Choose another ID, or edit patterns/taken.',
    'The lab ID is missing. Example: npm run pattern:new message-queue',
  ])
  expect(existsSync(join(folder, '../out'))).toBe(false)
})
