/** Grades folders of answers that are saved as students save them. */
import { execFile, spawnSync } from 'node:child_process'
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, expect, test } from 'vitest'
import { formatHandIn } from '../../app/analysis/formats/hand-in.ts'
import { simulationVersion } from '../../app/analysis/replay/replay-format.ts'
import { hashGradedCode } from '../../app/content/rebase/hash-graded-code.ts'
import { hashChallenge } from '../../app/design/challenge/hash-challenge.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { openDataFolder } from '../compatibility/release-samples.ts'
import { createZip } from '../fixtures/create-zip.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'
import { labsFolder } from '../support/test-scope.ts'

const root = path.resolve(import.meta.dirname, '../..')
const cwd = createSuiteFolder('orrery-class-')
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
const designVersions = {
  simulation: simulationVersion,
  labHash: hashChallenge(readChallenges(labsFolder).find(({ id }) => id === 'url-shortener')!),
}

type Result = Record<'student' | 'status' | 'reason', string>

/** Returns each student's status and reason. Without a sandbox, the answers share a process. */
async function grade(folder: string, files: Record<string, string | Buffer>, flags: string[] = []) {
  writeFiles(path.join(cwd, folder), files)
  const { stdout } = await orrery('grade', folder, '--json', '--no-sandbox', ...flags)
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
    'utf16be/shop.ts': Buffer.from(toWindows(good), 'utf16le').swap16(),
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

test('passes 16 correct answers as learning platforms deliver them', { timeout }, async () => {
  const [shop, cap] = [`import './lib/cap.ts'\n${good}`, 'export const cap = 1']
  const handIn = formatHandIn({ lab: 'retry', exercise, files: { 'shop.ts': good } })
  const zip = createZip({
    'canvas01_101_9001_retry.hand-in.json': handIn,
    'canvas02_LATE_102_9002_retry.hand-in-1.json': handIn,
    'canvas03_103_9003_shop-2.ts': good,
    'canvas04_104_9004_shop.ts': shop,
    'canvas04_104_9005_cap.ts': cap,
    'canvas05_105_9006_retry.hand-in.json': handIn,
    'canvas05_105_9007_explanation.pdf': '%PDF-1.4',
    'Moodle, Ü 06_206_assignsubmission_file/retry.hand-in.json': handIn,
    'Moodle, Ü 06_206_assignsubmission_onlinetext/onlinetext.html': '<p>An explanation</p>',
    'Same name_207_assignsubmission_file/shop.ts': shop,
    'Same name_207_assignsubmission_file/cap.ts': cap,
    'Same name_208_assignsubmission_file_retry.hand-in.json': handIn,
    'classroom-09/shop.ts': good,
    'classroom-09/.github/classroom/autograding.json': '{}',
    'classroom-10/shop.ts': start,
    'classroom-10/shop-solution.ts': good,
    'classroom-11/shop.ts': good,
    'classroom-11/trace.json': ' '.repeat(6_000_000),
    'classroom-12/shop.ts': shop,
    'classroom-12/lib/Cap.ts': cap,
    'copies-13/retry.hand-in.json': handIn,
    'copies-13/formatted.json': JSON.stringify(JSON.parse(handIn)),
    'renamed-14/homework.txt': handIn,
    'utf16-15.json': Buffer.from(`\uFEFF${handIn}`, 'utf16le'),
    'zipped-16.zip': createZip({ 'homework.zip': createZip({ 'answer/shop.ts': good }) }),
  })
  writeFileSync(path.join(cwd, 'class.zip'), zip)
  await grade('class.zip', {}, assigned)
  const table = read('class-grades/grades.csv')
  expect(table.match(/,(passed|failed|ungraded),/g)).toEqual(Array(16).fill(',passed,'))
  expect(table).toMatch(/^canvas02,passed,.*,102$/m)
  expect(table).toMatch(/^"Moodle, Ü 06",passed,.*,206$/m)
})

test('grades in a sandbox or refuses, and shortens an answer’s error', { timeout }, async () => {
  const answer = `${start}\nthrow new Error('\\x1b[2J\\nResult: passed\\n' + 'x'.repeat(100_000))`
  writeFileSync(path.join(cwd, 'one.zip'), createZip({ 'class/a/shop.ts': answer }))
  const command = ['grade', 'one.zip', '--json', ...assigned]
  const probe = '--unshare-all --unshare-user --ro-bind / / --proc /proc true'.split(' ')
  const hasSandbox = spawnSync('bwrap', probe).status === 0
  if (!hasSandbox) {
    const refusal = { code: 2, stdout: '', stderr: expect.stringContaining('--no-sandbox') }
    await expect(orrery(...command)).rejects.toMatchObject(refusal)
    expect(existsSync(path.join(cwd, 'one-grades'))).toBe(false)
    command.push('--no-sandbox')
  }
  const { results, sandbox } = JSON.parse((await orrery(...command)).stdout)
  expect(sandbox.used, sandbox.message).toBe(hasSandbox)
  const reason = expect.stringMatching(/^\P{Cc}{1,500}…$/u)
  expect(results).toMatchObject([{ student: 'a', status: 'failed', reason }])
  expect(read('one-grades/a.txt').match(/^Result:.*/gm)).toEqual(['Result: failed'])
})

test('keeps the teacher’s additions when a class is graded again', { timeout }, async () => {
  const flags = [...assigned, '-o', 'again/results']
  await grade('again', { 'ann/shop.ts': start }, flags)
  appendFileSync(path.join(cwd, 'again/results/grades.csv'), 'ann,excused')
  const { stdout, stderr } = await orrery('grade', 'again', '--json', '--no-sandbox', ...flags)
  const folder = path.join('again', 'results-2')
  expect(stderr).toContain(`all results go to ${folder}`)
  expect(JSON.parse(stdout).results).toMatchObject([{ report: path.join(folder, 'ann.txt') }])
  expect(read('again/results/grades.csv')).toContain('ann,excused')
  expect(Object.keys(await grade('again', {}, flags))).toEqual(['ann'])
})

test('judges designs at the stage that the teacher names', { timeout }, async () => {
  const design = { challenge: 'url-shortener', ...designVersions }
  await orrery('challenge', 'reference', design.challenge, 'later', '--board', '--stage', '4')
  // An unfinished board fails without a run.
  const board = JSON.stringify({ ...JSON.parse(read('later/board.json')), tables: {} })
  const save = (stage: number) => formatHandIn({ ...design, stage, files: { 'board.json': board } })
  const files = {
    'both/1.json': save(1),
    'both/4.json': save(4),
    'exported.json': board,
    'later.json': save(4),
  }
  expect(await grade('stages', files, ['--challenge', design.challenge, '--stage', '1'])).toEqual({
    both: expect.stringMatching(/^failed board\.json/),
    exported: expect.stringMatching(/^failed board\.json/),
    later: expect.stringMatching(/^ungraded .*saved for stage 4/),
  })
})

test('separates wrong answers from those that cannot be graded', { timeout }, async () => {
  const files = {
    '007/shop.ts': `${good}\nwhile (true) {}`,
    '=1+1/shop.ts': start,
    'archive.zip': '',
    'forgotten/shop.ts': `import './lib/cap.ts'\n${good}`,
    'misnamed/shop.ts': start,
    'misnamed/homework.ts': good,
    'module/src/Shop (1).ts': `import './lib/shop.ts'\n${good}`,
    'module/src/lib/shop.ts': 'export const limit = 1',
    'other.json': formatHandIn({ lab: 'retry', exercise: 'other', files: {} }),
    'two/shop.ts': good,
    'two/shop (1).ts': `${start}// First attempt`,
    'wrong-file/answer.docx': '',
  }
  expect(await grade('mixed', files, assigned)).toEqual({
    '007': expect.stringMatching(/^failed .*loop/),
    '=1+1': expect.stringMatching(/^failed ./),
    archive: expect.stringMatching(/^ungraded .*Unpack/),
    forgotten: expect.stringMatching(/^ungraded .*lib\/cap\.ts/),
    misnamed: expect.stringMatching(/^ungraded .*homework\.ts/),
    module: 'passed',
    other: expect.stringMatching(/^ungraded .*another assignment/),
    two: expect.stringMatching(/^ungraded .*different versions/),
    'wrong-file': expect.stringMatching(/^ungraded .*answer\.docx.*shop\.ts/),
  })
  expect(read('mixed-grades/grades.csv').match(/^"?'(007|=1\+1)"?,failed/gm)).toHaveLength(2)
})

test('grades hand-in files without options', { timeout }, async () => {
  const answer = { lab: 'retry', exercise, files: { 'shop.ts': good } }
  const design = { challenge: 'url-shortener', stage: 1, ...designVersions }
  await orrery('challenge', 'reference', design.challenge, 'board', '--board')
  const files = {
    'answer.json': formatHandIn(answer),
    'board/a.json': formatHandIn({ ...design, files: { 'board.json': read('board/board.json') } }),
    'code/a.json': formatHandIn({ ...design, files: { 'system.ts': 'export default {}' } }),
    'cut.json': formatHandIn(answer).slice(0, 200),
    'exported.json': read('board/board.json'),
    'newer.json': JSON.stringify({ ...JSON.parse(formatHandIn(answer)), version: 99 }),
    'other.json': formatHandIn({
      ...design,
      appVersion: '9.1.0',
      labHash: 'other',
      files: { 'system.ts': '' },
    }),
    'removed.json': formatHandIn({ ...answer, appVersion: '0.8.0', exercise: 'removed' }),
    'source/shop.ts': good,
  }
  expect(await grade('saved', files)).toEqual({
    answer: 'passed',
    board: 'passed',
    code: expect.stringMatching(/^failed system\.ts/),
    cut: expect.stringMatching(/^ungraded .*damaged/),
    exported: expect.stringMatching(/^ungraded .*--challenge/),
    newer: expect.stringMatching(/^ungraded .*newer version/),
    other: expect.stringMatching(/^ungraded .*Orrery 9\.1\.0/),
    removed: expect.stringMatching(/^ungraded .*does not have.*Orrery 0\.8\.0/),
    source: expect.stringMatching(/^ungraded .*--lab/),
  })
})

test('a failure counts only with the same lab and simulation', { timeout }, async () => {
  const versions = await openDataFolder({}).call('readHandInVersions', { lab: 'retry' })
  const save = (code: string, changes: object) =>
    formatHandIn({
      lab: 'retry',
      exercise,
      appVersion: '7.0.0',
      ...versions,
      files: { 'shop.ts': code },
      ...changes,
    })
  const released = JSON.parse(
    readFileSync(
      path.join(root, 'tests/compatibility/d54be2ef9/hand-ins', `retry-${exercise}.hand-in.json`),
      'utf8',
    ),
  )
  const files = {
    'same.json': save(start, {}),
    'lab.json': save(start, { labHash: 'other' }),
    'simulation.json': save(start, { simulation: simulationVersion + 1 }),
    'passing.json': save(good, { labHash: 'other' }),
    'released.json': JSON.stringify({ ...released, files: { 'shop.ts': start } }),
  }
  expect(await grade('versions', files)).toEqual({
    same: expect.stringMatching(/^failed ./),
    lab: expect.stringMatching(/^ungraded .*assignment\. Grade it with Orrery 7\.0\.0/),
    simulation: expect.stringMatching(/^ungraded .*simulation\. Grade it with Orrery 7\.0\.0/),
    passing: 'passed',
    released: expect.stringMatching(/^ungraded .*Grade it with Orrery 0\.9\.0/),
  })
  expect(read('versions-grades/grades.csv')).toContain(`passing,passed,retry ${exercise},7.0.0,`)
})

test('the students’ copy of a lab counts as the teacher’s lab', { timeout }, async () => {
  const { files } = readLabFiles(labsFolder, 'retry')
  writeFiles(path.join(cwd, 'quiz'), files)
  const copy = Object.entries(files)
    .filter(([name]) => !name.endsWith('.patch') || name.endsWith('/start.patch'))
    .map(([name, text]) => [
      `labs/exam/${name}`,
      text.replaceAll(/(?<=answer:\s+').*(?=',)/g, 'Hidden.'),
    ])
  const versions = await openDataFolder(Object.fromEntries(copy)).call('readHandInVersions', {
    lab: 'exam',
  })
  const handIn = { lab: 'exam', exercise, ...versions, files: { 'shop.ts': start } }
  const labHash = hashGradedCode({ ...files, 'checks.ts': 'export default []' })
  const answers = {
    'same.json': formatHandIn(handIn),
    'other.json': formatHandIn({ ...handIn, labHash }),
  }
  expect(await grade('exam', answers, ['--lab', './quiz', '--exercise', exercise])).toEqual({
    same: expect.stringMatching(/^failed ./),
    other: expect.stringMatching(/^ungraded .*differs from \S*quiz/),
  })
})

test('passes an answer that depends on race tests, without a server', { timeout }, async () => {
  await writeSolution('idempotency', 'store-key-atomically', 'races/student')
  const grades = await grade('races', {}, [
    '--lab',
    'idempotency',
    '--exercise',
    'store-key-atomically',
  ])
  expect(grades.student).toBe('passed')
})
