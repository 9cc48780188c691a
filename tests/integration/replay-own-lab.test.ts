/** Tests that the replay of a custom lab needs nothing but itself, and runs only if approved. */
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { defaultDataFolder } from '../../workers/data-folder.ts'
import { openDataFolder } from '../compatibility/release-samples.ts'
import { runOrreryCli } from '../support/build.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'

const folder = createSuiteFolder('orrery-own-replay-')
const at = (name: string): string => path.join(folder, name)

const createService = (total: string): string => `
import { handle } from 'orrery'
import { bonus } from './lib/bonus.ts'
// import './lib/answer.ts'
handle('credit', () => ({ total: ${total} + bonus }))
`
const lab = {
  'lab.ts': `
import { constant, lab, scenario } from 'orrery'
const load = [constant({ to: 'wallet', method: 'credit', rate: 5 })]
export default lab({
  services: { wallet: {} },
  scenarios: { once: scenario({ title: 'One credit', about: 'It arrives.', endMs: 1000, load }) },
})
`,
  'checks.ts': `
import { always } from 'orrery'
export default [always('nothing is credited', () => ({ event: 3, because: 'it was' }))]
`,
  'exercises.ts': '// SECRET exercise\nexport default []\n',
  'services/wallet.ts': `// SECRET solution${createService('1')}`,
  'services/lib/bonus.ts': 'export const bonus = 10\n',
  'services/lib/answer.ts': '// SECRET module\nexport {}\n',
  'naive/wallet.ts': createService('2'),
  'other/wallet.ts': `// SECRET variant${createService('3')}`,
}
const request = {
  variant: 'naive',
  scenario: 'once',
  seed: 1,
  knobs: {},
  faults: [],
  history: true,
}
const file = at('wallet.orrery')

function writeLab(name: string, files: Record<string, string>): string {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(at(`${name}/${file}`)), { recursive: true })
    writeFileSync(at(`${name}/${file}`), text)
  }
  return at(name)
}

beforeAll(async () => {
  const source = writeLab('wallet', lab)
  const { code, error } = await runOrreryCli('run', source, '--variant', 'naive', '--save', file)
  expect(code, error).toBe(0)
  rmSync(source, { recursive: true })
})

test('contains exactly the files that the run loaded, with its verdict and history', () => {
  const text = readFileSync(file, 'utf8')
  const { files, outcome, description } = JSON.parse(text)
  expect(Object.keys(files).sort()).toEqual([
    'checks.ts',
    'lab.ts',
    'naive/wallet.ts',
    'services/lib/bonus.ts',
  ])
  expect(text).not.toContain('SECRET')
  expect(description).toMatchObject({ services: ['wallet'], scenario: { title: 'One credit' } })
  expect(outcome.checks).toMatchObject([{ name: 'nothing is credited', held: false }])
  expect(Object.values(outcome.histories)).toMatchObject([{ message: 'it was' }])
})

test('the command line shows the recording, and runs the code only if it is approved', async () => {
  const refused = await runOrreryCli('replay', file)
  expect(refused).toMatchObject({ code: 2, error: expect.stringContaining('--approve-code') })
  expect(refused.out).toMatch(/original run.*failed +always +nothing is credited/s)
  expect(refused.out).not.toContain('replayed')
  expect(await runOrreryCli('replay', file, '--approve-code')).toMatchObject({
    code: 0,
    out: expect.stringContaining('replayed: identical'),
  })
})

test('--lab uses the current code of the folder without asking', async () => {
  expect((await runOrreryCli('replay', file, '--lab', writeLab('same', lab))).code).toBe(0)
  const changed = writeLab('changed', { ...lab, 'services/lib/bonus.ts': 'export const bonus = 0' })
  const { code, out } = await runOrreryCli('replay', file, '--lab', changed)
  expect(code).toBe(1)
  expect(out).toMatch(/diverged at event.*have changed.*original run/s)
})

test('the app describes the run without evaluating its lab, and repeats it after approval', async () => {
  const { call, runToEnd, dataFolder } = openDataFolder({})
  const saved = JSON.parse(readFileSync(file, 'utf8'))
  const lines = saved.files['lab.ts'].map((line: string) => line.replace('One credit', 'Evaluated'))
  const text = JSON.stringify({ ...saved, files: { ...saved.files, 'lab.ts': lines } })
  const { view, run } = await call('readReplay', { text })
  expect(run).toEqual(view)
  const readTitle = async () =>
    (await call('openLab', { lab: view.lab })).summary.description?.scenarios[0]?.title
  expect(await readTitle()).toBe('One credit')
  await expect(runToEnd({ ...request, lab: view.lab })).rejects.toThrow('has not been approved')
  await expect(call('copyLab', { lab: view.lab })).rejects.toThrow('has not been approved')

  const { files } = await call('reviewCode', { lab: view.lab, variant: 'naive' })
  expect(files.map((pending) => pending.file)).toEqual(
    expect.arrayContaining(Object.keys(saved.files)),
  )
  await call('approveCode', { lab: view.lab, hashes: files.map(({ hash }) => hash) })
  expect(await readTitle()).toBe('Evaluated')
  expect((await runToEnd({ ...request, lab: view.lab })).fingerprint).toBe(saved.fingerprint)
  expect((await call('catalogue', {})).labs.map(({ id }) => id)).not.toContain(view.lab)
  expect(existsSync(path.join(dataFolder, 'labs'))).toBe(false)

  const copy = await call('copyLab', { lab: view.lab })
  expect((await runToEnd({ ...request, lab: copy.lab })).fingerprint).toBe(saved.fingerprint)
})

test('the command line accepts code that was approved in the app', async () => {
  const { call, app, dataFolder } = openDataFolder({})
  const { view } = await call('readReplay', { text: readFileSync(file, 'utf8') })
  const { files } = await call('reviewCode', { lab: view.lab, variant: 'naive' })
  await call('approveCode', { lab: view.lab, hashes: files.map(({ hash }) => hash) })
  await app.close()
  const home = at('home')
  for (const name of ['HOME', 'XDG_DATA_HOME', 'LOCALAPPDATA']) vi.stubEnv(name, home)
  onTestFinished(() => void vi.unstubAllEnvs())
  cpSync(dataFolder, defaultDataFolder(), { recursive: true })
  expect((await runOrreryCli('replay', file)).code).toBe(0)
})

test('a pinned run and a history entry keep their code when the lab changes or is deleted', async () => {
  const stored = Object.entries(lab).map(([name, text]) => [`labs/wallet/${name}`, text])
  const { call, runToEnd } = openDataFolder(Object.fromEntries(stored))
  const { run } = await call('startRun', { ...request, lab: 'wallet' })
  const { text } = await vi.waitFor(() => call('replayText', { run }), { timeout: 60_000 })
  const pinned = await call('keepReplay', { text })
  await call('keepPastRun', { run, title: 'One credit', verdict: 'failed', failed: true })
  const [entry] = (await call('pastRuns', {})).runs
  expect((await call('readReplay', pinned)).run?.lab).toBe('wallet')

  async function expectOriginalRuns(): Promise<void> {
    for (const source of [pinned, { at: entry!.at }]) {
      const { lab: id } = (await call('readReplay', source)).run!
      expect((await runToEnd({ ...request, lab: id })).fingerprint).toBe(entry!.fingerprint)
    }
  }
  await call('saveLabFile', { lab: 'wallet', file: 'naive/wallet.ts', text: createService('5') })
  expect((await runToEnd({ ...request, lab: 'wallet' })).fingerprint).not.toBe(entry!.fingerprint)
  await expectOriginalRuns()
  await call('removeLab', { lab: 'wallet' })
  await expectOriginalRuns()
})
