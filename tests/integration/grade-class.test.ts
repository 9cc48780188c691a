/** Grades folders of answers that are saved as students save them. */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { formatHandIn } from '../../app/analysis/formats/hand-in.ts'
import { challengePlatform } from '../../app/design/challenge/platform.ts'
import { readLabArchive } from '../../workers/lab-archive.ts'

const root = path.resolve(import.meta.dirname, '../..')
const cwd = mkdtempSync(path.join(os.tmpdir(), 'orrery-class-'))
const env = {
  ...process.env,
  ORRERY_POSTGRES: '',
  ORRERY_SYSTEM_POSTGRES: '0',
  XDG_CACHE_HOME: cwd,
}
const orrery = (...args: string[]) =>
  promisify(execFile)(process.execPath, [path.join(root, 'out/workers/cli.js'), ...args], {
    cwd,
    env,
  })
const read = (file: string) => readFileSync(path.join(cwd, file), 'utf8')
const exercise = 'cap-the-backoff'
const assigned = ['--lab', 'retry', '--exercise', exercise]
const timeout = 300_000

type Result = Record<'student' | 'status' | 'reason', string>

/** Returns the status and the reason of each student. */
async function grade(folder: string, files: Record<string, string | Buffer>, flags: string[] = []) {
  for (const [name, contents] of Object.entries(files)) {
    const file = path.join(cwd, folder, name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, contents)
  }
  const { stdout } = await orrery('grade', folder, '--json', ...flags)
  const results: Result[] = JSON.parse(stdout).results
  return Object.fromEntries(
    results.map(({ student, status, reason }) => [student, `${status} ${reason}`.trim()]),
  )
}

const writeSolution = (lab: string, id: string, folder: string) =>
  orrery('patch', path.join(root, 'patterns', lab), id, '--to', folder)

let good: string
let start: string
beforeAll(async () => {
  await orrery('exercise', 'retry', exercise, '--start', 'start')
  await writeSolution('retry', 'cap-the-wait', 'good')
  good = read('good/shop.ts')
  start = read('start/shop.ts')
}, timeout)
afterAll(() => rmSync(cwd, { recursive: true }))

test('passes 15 correct answers that were saved awkwardly', { timeout }, async () => {
  const inventory = read('start/inventory.ts')
  const toWindows = (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`
  const reformat = (text: string) => text.replace(/from '(.*)'/g, 'from "$1";')
  const files = {
    'plain/shop.ts': good,
    'Last, First_123_file/shop.ts': good,
    'app-folder/cap-the-wait/shop.ts': good,
    'unzipped/my-answer/shop.ts': good,
    'unzipped/my-answer/inventory.ts': inventory,
    'second-download/shop (1).ts': good,
    'notepad/shop.ts.txt': good,
    'capital/Shop.ts': good,
    'utf16/shop.ts': Buffer.from(toWindows(good), 'utf16le'),
    'windows-1252/shop.ts': Buffer.from(`// Lösung\n${good}`, 'latin1'),
    'crlf-bom/shop.ts': toWindows(good),
    'crlf-bom/inventory.ts': toWindows(inventory),
    'formatted/shop.ts': reformat(good),
    'formatted/inventory.ts': reformat(inventory),
    'no-final-newline/shop.ts': good,
    'no-final-newline/inventory.ts': inventory.trimEnd(),
    'with-copy/shop.ts': good,
    'with-copy/shop copy.ts': start,
    'with-copy/__MACOSX/._shop.ts': '\0\x05',
    'no-extension/shop.ts': good.replaceAll(".ts'", "'"),
    'student_123_shop.ts': good,
  }
  const grades = await grade('awkward', files, assigned)
  expect(Object.values(grades)).toEqual(Array(15).fill('passed'))
  expect(grades).toHaveProperty('student_123')
  expect(read('awkward-grades/grades.csv')).toContain('\r\n"Last, First_123_file",passed,')
  expect(read('awkward-grades/formatted.txt')).toContain('inventory.ts were ignored')
})

test('separates wrong answers from those that cannot be graded', { timeout }, async () => {
  const files = {
    '007/shop.ts': `${good}\nwhile (true) {}`,
    '=1+1/shop.ts': start,
    'archive.zip': '',
    'module/src/Shop (1).ts': `import './lib/shop.ts'\n${good}`,
    'module/src/lib/shop.ts': 'export const limit = 1',
    'other.json': formatHandIn({ lab: 'retry', exercise: 'other', revision: 1, files: {} }),
    'two/shop.ts': good,
    'two/shop (1).ts': `${start}// First attempt`,
    'wrong-file/answer.docx': '',
  }
  expect(await grade('mixed', files, assigned)).toEqual({
    '007': expect.stringMatching(/^failed .*loop/),
    '=1+1': expect.stringMatching(/^failed ./),
    archive: expect.stringMatching(/^ungraded .*Unpack/),
    module: 'passed',
    other: expect.stringMatching(/^ungraded .*another assignment/),
    two: expect.stringMatching(/^ungraded .*different versions/),
    'wrong-file': expect.stringMatching(/^ungraded .*answer\.docx.*shop\.ts/),
  })
  expect(read('mixed-grades/grades.csv').match(/^'(007|=1\+1),failed/gm)).toHaveLength(2)
})

test('grades hand-in files without options', { timeout }, async () => {
  const revision = readLabArchive(path.join(root, 'patterns'), 'retry').length + 1
  const answer = { lab: 'retry', exercise, revision, files: { 'shop.ts': good } }
  const design = { challenge: 'url-shortener', stage: 1, revision: challengePlatform.version }
  await orrery('challenge', 'reference', design.challenge, 'board', '--board')
  const files = {
    'answer.json': formatHandIn(answer),
    'board/a.json': formatHandIn({ ...design, files: { 'board.json': read('board/board.json') } }),
    'code/a.json': formatHandIn({ ...design, files: { 'system.ts': 'export default {}' } }),
    'cut.json': formatHandIn(answer).slice(0, 200),
    'newer.json': formatHandIn({ ...answer, revision: 99 }),
    'other.json': formatHandIn({ ...design, appVersion: '9.1.0', revision: 99, files: {} }),
    'released.json': formatHandIn({
      ...design,
      revision: 3,
      files: { 'board.json': read('board/board.json') },
    }),
    'source/shop.ts': good,
  }
  expect(await grade('saved', files)).toEqual({
    answer: 'passed',
    board: expect.stringMatching(/^ungraded .*PostgreSQL server/),
    code: expect.stringMatching(/^failed system\.ts/),
    cut: expect.stringMatching(/^ungraded .*damaged/),
    newer: expect.stringMatching(/^ungraded .*99/),
    other: expect.stringMatching(/^ungraded .*9\.1\.0.*--revision current/),
    released: expect.stringMatching(/^ungraded .*PostgreSQL server/),
    source: expect.stringMatching(/^ungraded .*--lab/),
  })
})

test('does not pass an answer whose race tests could not run', { timeout }, async () => {
  await writeSolution('idempotency', 'another-amount', 'races/student')
  const grades = await grade('races', {}, ['--lab', 'idempotency', '--exercise', 'reused-keys'])
  expect(grades.student).toMatch(/^ungraded .*PostgreSQL/)
})
