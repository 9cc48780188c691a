/** Tests the command line with labs in the user's own folders. */

import { exec, execFile } from 'node:child_process'
import { readFileSync, renameSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { runCommandIn } from '../support/run-command.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'

const cwd = createSuiteFolder('orrery-lab-folder-')

const orrery = (...args: string[]) => runCommandIn(cwd, ...args)
const read = (file: string) => readFileSync(path.join(cwd, file), 'utf8')
function write(folder: string, files: Readonly<Record<string, string>>): void {
  writeFiles(path.join(cwd, folder), files)
}
/** Executes the command that follows a label in the output, as a user would in a shell. */
const runSuggested = (label: string, output: string) =>
  promisify(exec)(new RegExp(`^ *${label} {2,}(.*)$`, 'm').exec(output)![1]!, { cwd })
const getFingerprint = (output: string) => /fingerprint {2}(\w{64})/.exec(output)![1]

const service = (body: string) =>
  `import { handle } from 'orrery'\nhandle('get', () => {\n  ${body}\n})\n`
const minimalLab = {
  'lab.ts': `import { constant, lab } from 'orrery'
    const load = [constant({ to: 'api', method: 'get', rate: 10, count: 3 })]
    export default lab({
      services: { api: {} },
      scenarios: { steady: { title: 'Steady', about: '', endMs: 1000, load } },
    })`,
  'services/api.ts': service('return 1'),
}
const checks = `import { always } from 'orrery'
  export default [always('the result is not 2', (run) =>
    run.requests().filter(({ result }) => result === 2).map(() => ({ because: 'it is 2' })))]`

test('the HTTP template passes its crash sweep, and the tutorial bug fails it', async () => {
  expect((await orrery('new', 'web', '--template', 'grpc')).error).toContain('basic, http, api')
  expect((await orrery('new', 'web', '--template', 'http')).code).toBe(0)
  expect((await orrery('run', 'web', '--fail-on-violation')).code).toBe(0)
  expect((await orrery('sweep', 'web', '--crash-points', '--fail-on-violation')).code).toBe(0)
  const faulty = read('web/services/checkout.ts').replace('= order.id', '= crypto.randomUUID()')
  write('web', { 'services/checkout.ts': faulty })
  const failed = await orrery('run', 'web', '--fail-on-violation')
  expect(failed.error).toContain('The check "no order is charged twice" failed.')
})

test('new creates a lab that type-checks and passes, and the tutorial bug fails it', async () => {
  expect((await orrery('new', 'shop')).code).toBe(0)
  write('shop', { 'services/lib/status.ts': 'export enum Status { Paid }' })
  const compiler = path.join(repositoryRoot, 'node_modules', 'typescript', 'bin', 'tsc')
  await promisify(execFile)(process.execPath, [compiler, '-p', 'shop'], { cwd })
  expect((await orrery('run', 'shop', '--fail-on-violation')).code).toBe(0)
  const faulty = read('shop/services/checkout.ts').replace('= order.id', '= crypto.randomUUID()')
  write('shop', { 'random-key/checkout.ts': faulty })
  const failed = await orrery('run', 'shop', '--variant', 'random-key', '--fail-on-violation')
  expect(failed.code).toBe(3)
  expect(failed.error).toContain('The check "no order is charged twice" failed.')
})

test.each(['basic', 'http'])('the %s template passes a sweep of mixed faults', async (template) => {
  await orrery('new', template, '--template', template)
  const sweep = await orrery('sweep', template, '--mode=mix', '--max=20', '--fail-on-violation')
  expect(sweep.code, sweep.out).toBe(0)
})

test('new overwrites nothing, and types updates only the declarations', async () => {
  write('existing', { 'tsconfig.json': '{}' })
  const refused = await orrery('new', 'existing')
  expect(refused).toMatchObject({ code: 2, error: expect.stringContaining('tsconfig.json') })
  expect(() => read('existing/lab.ts')).toThrow('ENOENT')
  write('existing', { ...minimalLab, '.orrery/orrery.d.ts': 'export {}' })
  expect((await orrery('run', './existing')).error).toContain('types ./existing')
  expect((await runCommandIn(path.join(cwd, 'existing'), 'types')).code).toBe(0)
  expect(read('existing/.orrery/orrery.d.ts')).toContain('export function handle')
  expect(read('existing/tsconfig.json')).toBe('{}')
})

test('a lab without checks runs, but its sweep cannot pass', async () => {
  write('minimal', { ...minimalLab, 'services/stock.ts': service('return 1') })
  const plain = await runCommandIn(path.join(cwd, 'minimal'), 'run', '.')
  expect(plain.code).toBe(0)
  expect(plain.error).toContain('services/stock.ts does not run')
  const sweep = await orrery('sweep', 'minimal/', '--seeds', '2')
  expect(sweep).toMatchObject({ code: 4, error: expect.stringContaining('No always or') })
})

test('a failing sweep suggests commands that work, and its replay survives a rename', async () => {
  const folder = "Ann's Shop"
  write(folder, { ...minimalLab, 'checks.ts': checks, 'naive/api.ts': service('return 2') })
  const sweep = ['sweep', `.\\${folder}\\`, '--seeds', '2']
  expect((await orrery(...sweep, '--fail-on-violation')).code).toBe(0)
  const failed = await orrery(
    ...sweep,
    '--variant',
    'naive',
    '--fail-on-violation',
    '-o',
    'a.orrery',
  )
  expect(failed.code).toBe(3)
  const { stdout } = await runSuggested('reproduce', failed.out)
  expect(getFingerprint(stdout)).toBe(getFingerprint(failed.out))
  expect((await runSuggested('replay', failed.error)).stdout).toContain('identical')
  expect((await orrery('replay', 'a.orrery')).error).toContain('add --approve-code')
  renameSync(path.join(cwd, folder), path.join(cwd, 'renamed'))
  const replayed = await orrery('replay', 'a.orrery', '--lab', 'renamed', '--json')
  expect(JSON.parse(replayed.out)).toMatchObject({ verdict: 'identical', labChanged: false })
})

test('trace, sql, and compare accept a path', async () => {
  write('tools', { ...minimalLab, 'checks.ts': checks, 'naive/api.ts': service('return 2') })
  const run = [path.join(cwd, 'tools'), '--variant', 'naive']
  const trace = await orrery('trace', ...run, '--format=csv', '-o', 'a.csv', '--fail-on-violation')
  expect(trace.code).toBe(3)
  expect(read('a.csv')).toContain('arrive')
  const sql = await orrery('sql', ...run, 'select count(*) from calls', '--json')
  expect(JSON.parse(sql.out).rows).toEqual([[3]])
  const compared = await orrery('compare', ...run, '--json')
  expect(JSON.parse(compared.out).divergence).not.toBeNull()
})

test('errors name the file, and an uncaught error fails a sweep by default', async () => {
  write('broken', { ...minimalLab, 'checks.ts': checks, 'naive/api.ts': service('null.name') })
  const sweep = ['sweep', 'broken', '--variant', 'naive', '--seeds', '2']
  expect((await orrery(...sweep, '--no-fail-on-violation')).code).toBe(0)
  const { code, error } = await orrery(...sweep)
  expect(code).toBe(1)
  expect(error).toContain('2 runs had an uncaught error: broken/naive/api.ts:3: TypeError')
  write('broken', { 'checks.ts': "\nthrow new Error('no')" })
  expect((await orrery('run', 'broken')).error).toBe('broken/checks.ts:2: no\n')
})

test('a shipped lab takes precedence over a folder with its name', async () => {
  write('retry', minimalLab)
  const { error } = await orrery('run', 'retry', '--scenario', 'steady-load-typo')
  expect(error).toContain('Using the shipped lab retry.')
  expect((await orrery('run', './retry')).out).toContain('run ./retry --scenario steady')
})
