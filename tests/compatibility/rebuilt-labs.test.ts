/** The stored data and the commands of both releases keep working after their labs are rebuilt. */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type {
  ApiEventPayload,
  ApiMethodName,
  ApiParams,
  ApiResult,
} from '../../app/contract/api.ts'
import { validateLabFolder } from '../../app/model/lab/lab-files.ts'
import { parseFlashcards } from '../../app/model/lab/parse-flashcards.ts'
import { parseNote } from '../../app/model/lab/parse-note.ts'
import { startBackend } from '../../main/start-backend.ts'
import { createLabProcessForker } from '../../workers/fork-lab-process.ts'
import { listArchivedLabIds, readLabArchive } from '../../workers/lab-archive.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { type CliTestOutput, createRealSupervisor } from '../support/build.ts'
import { installWithRebuiltLabs } from '../support/rebuilt-labs.ts'
import { repositoryRoot } from '../support/source-files.ts'

type Files = Readonly<Record<string, string>>

const getSamplePath = (name: string) => path.join(repositoryRoot, 'tests/compatibility', name)
const readSample = (name: string) => readFileSync(getSamplePath(name), 'utf8')
const firstRelease: Files = JSON.parse(readSample('data-folder.json'))
const secondRelease: Files = JSON.parse(readSample('57951d8/data-folder.json'))
const oldShop = secondRelease['workspace/retry/shop.ts']!
const outbox = 'transactional-outbox'

let root: string
beforeAll(() => {
  root = mkdtempSync(path.join(os.tmpdir(), 'orrery-rebuilt-'))
  installWithRebuiltLabs(root)
})
afterAll(() => rmSync(root, { recursive: true, force: true }))

function writeFolder(files: Files): string {
  const folder = mkdtempSync(path.join(root, 'data-'))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.join(folder, path.dirname(name)), { recursive: true })
    writeFileSync(path.join(folder, name), text)
  }
  return folder
}

function openApp(dataFolder: string) {
  const app = startBackend({
    ...{ version: '0.0.0', host: 'node', dataFolder },
    patternsFolder: path.join(root, 'patterns'),
    fork: createLabProcessForker(path.join(root, 'out/workers/lab.process.js'), 'cold'),
  })
  onTestFinished(() => app.close())
  let finish: (done: ApiEventPayload<'done'>) => void = () => {}
  const session = app.host.connect((event, payload) => {
    if (event === 'done') finish(payload as ApiEventPayload<'done'>)
  })
  async function call<M extends ApiMethodName>(method: M, params: ApiParams<M>) {
    const response = await session.call(method, params)
    if ('failure' in response) throw new Error(response.failure.message)
    return response.result as ApiResult<M>
  }
  async function run(params: Omit<ApiParams<'startRun'>, 'history'>) {
    const done = new Promise<ApiEventPayload<'done'>>((resolve) => {
      finish = resolve
    })
    await call('startRun', { ...params, history: false })
    return (await done).result
  }
  /** Opens a stored run as a window does, and reports whether it repeats identically. */
  async function repeat(source: ApiParams<'readReplay'>) {
    const { replay, revision, labChanged } = await call('readReplay', source)
    const { lab, variant, scenario, seed, knobs, faults, code } = replay
    const result = await run({ lab, revision, variant, scenario, seed, knobs, faults, code })
    return { revision, labChanged, isIdentical: result.fingerprint === replay.fingerprint }
  }
  return { call, run, repeat, close: () => app.close() }
}

test('every archived revision of a shipped lab still loads', async () => {
  const patterns = path.join(repositoryRoot, 'patterns')
  const supervisor = createRealSupervisor()
  onTestFinished(() => supervisor.close())
  const ids = listArchivedLabIds(patterns)
  expect(ids).toContain(outbox)
  for (const id of ids) {
    for (const { revision, files } of readLabArchive(patterns, id)) {
      const found = {
        problems: validateLabFolder(files),
        parses: parseNote(files['note.md']!).ok && parseFlashcards(files['cards.md']!).ok,
        error: (await supervisor.describe({ id, files })).error,
      }
      expect(found, `${id} ${revision}`).toEqual({ problems: [], parses: true, error: null })
    }
  }
})

describe('the app', () => {
  const asRecorded = { labChanged: false, isIdentical: true }

  test('runs the history, pinned runs, cards, and edits of 57951d8 as recorded', async () => {
    const { call, run, repeat } = openApp(writeFolder(secondRelease))
    const { runs } = await call('pastRuns', { lab: 'retry' })
    expect(await repeat({ at: runs[0]!.at })).toEqual({ revision: 1, ...asRecorded })
    const { replays } = await call('keptReplays', {})
    expect(await repeat({ file: replays[0]!.file })).toEqual({ revision: 2, ...asRecorded })

    const card = (await call('study', {})).cards.find(({ run }) => run !== undefined)!
    expect(card.run).toMatchObject({ revision: 1, scenario: 'brown-out' })
    const { event: _, check: __, ...settings } = card.run!
    expect((await run({ lab: card.lab, ...settings })).error).toBeNull()

    const retry = await call('openLab', { lab: 'retry' })
    expect(retry.revisions).toEqual({ revision: 1, archived: true, current: 2, edited: [1] })
    expect(retry.edits).toEqual({ 'shop.ts': oldShop })
    expect(retry.note.markdown).toContain('brown-out')
    expect(retry.summary.description?.exercises.map(({ id }) => id)).toContain('deadline')
    const mine = { lab: 'retry', variant: 'mine', scenario: 'brown-out', seed: 7 }
    const { fingerprint } = await run({ ...mine, knobs: {}, faults: [] })
    expect(fingerprint).toBe(runs[0]!.fingerprint)

    const unedited = await call('openLab', { lab: outbox })
    expect(unedited.revisions).toEqual({ revision: 3, archived: false, current: 3, edited: [] })
  })

  test('recognizes the edits and runs of 5028829, also after the edits are rewritten', async () => {
    const folder = writeFolder(firstRelease)
    const { call, repeat, close } = openApp(folder)
    const text = readSample('by-window.orrery')
    expect(await repeat({ text })).toEqual({ revision: 1, ...asRecorded })
    expect((await call('openLab', { lab: outbox })).revisions?.revision).toBe(1)
    await call('saveFile', { lab: outbox, file: 'order.ts', text: '// Rewritten.' })
    await close()
    const reopened = await openApp(folder).call('openLab', { lab: outbox })
    expect(reopened.revisions?.revision).toBe(1)
    expect(reopened.edits).toEqual({ 'order.ts': '// Rewritten.' })
  })

  test('starting over keeps the old work, and an export carries both', async () => {
    const folder = writeFolder(secondRelease)
    const { call } = openApp(folder)
    await call('selectRevision', { lab: 'retry', revision: 2 })
    const fresh = await call('openLab', { lab: 'retry' })
    expect(fresh.revisions).toEqual({ revision: 2, archived: false, current: 2, edited: [1] })
    expect(fresh.edits).toEqual({})
    await call('saveFile', { lab: 'retry', file: 'storefront.ts', text: '// New work.' })
    expect(readFileSync(path.join(folder, 'workspace/retry/shop.ts'), 'utf8')).toBe(oldShop)
    await call('selectRevision', { lab: 'retry', revision: 1 })

    expect((await call('startExport', {})).omitted).toEqual([])
    const { bytes } = await call('readExport', { offset: 0 })
    const other = openApp(writeFolder({}))
    await other.call('uploadImport', { offset: 0, bytes })
    expect((await other.call('previewImport', {})).rejected).toEqual([])
    while ((await other.call('applyImport', {})).remaining > 0);
    expect((await other.call('openLab', { lab: 'retry' })).edits).toEqual({ 'shop.ts': oldShop })
    const imported = await other.call('openLab', { lab: 'retry', revision: 'current' })
    expect(imported.edits).toEqual({ 'storefront.ts': '// New work.' })
    expect(imported.needsConsent).toBe(true)
    const mine = { lab: 'retry', revision: 2, variant: 'mine', scenario: 'blip', seed: 1 }
    await expect(other.run({ ...mine, knobs: {}, faults: [] })).rejects.toThrow('not been approved')

    await call('resetFile', { lab: 'retry', revision: 2 })
    expect((await call('openLab', { lab: 'retry' })).revisions?.edited).toEqual([1])
  })

  test('calls fall back to the revision that has their names', async () => {
    const folder = writeFolder({})
    const { call, run } = openApp(folder)
    const settings = { variant: 'pattern', scenario: 'blip', seed: 1, knobs: {}, faults: [] }
    const getMetrics = async (change: Partial<ApiParams<'startRun'>>) =>
      Object.keys((await run({ lab: 'retry', ...settings, ...change })).metrics)
    expect(await getMetrics({})).toContain('warehouse.reserve')
    expect(await getMetrics({ knobs: { budget: 50 } })).toContain('inventory.reserve')
    const { changes } = await call('exerciseSolution', { lab: 'retry', exercise: 'deadline' })
    expect(changes.map(({ file }) => file).join()).toMatch(/shop|inventory/)
    await expect(call('openLab', { lab: 'retry', revision: 3 })).rejects.toThrow(
      'retry has no revision 3. Its revisions are: 1, 2 (current).',
    )
    const removed = await call('openLab', { lab: 'tail-latency' })
    expect(removed.revisions).toMatchObject({ archived: true, current: null })

    // A new card stores its revision, so the next rebuild cannot change its run.
    const card = { lab: 'retry', question: 'Why?', answer: '' }
    await call('keepCard', { ...card, run: { ...settings, event: 1, check: '' } })
    expect(JSON.parse(readFileSync(path.join(folder, 'cards.jsonl'), 'utf8')).run.revision).toBe(2)

    await call('saveFile', { lab: 'retry', file: 'shop.ts', text: oldShop })
    expect((await call('openLab', { lab: 'retry' })).revisions?.edited).toEqual([1])
  })

  test('archived code needs no consent, and other code does', async () => {
    const { files } = readLabArchive(path.join(root, 'patterns'), 'retry')[0]!
    const { call } = openApp(writeFolder({}))
    const needsConsent = async (text: string) => {
      await call('restoreDataFile', { file: 'workspace/retry/shop.ts', text })
      return (await call('openLab', { lab: 'retry' })).needsConsent
    }
    expect(await needsConsent(files['naive/shop.ts']!)).toBe(false)
    expect(await needsConsent(oldShop)).toBe(true)
  })
})

describe('the command line', () => {
  const runCli = (...args: string[]) =>
    new Promise<CliTestOutput>((resolve) => {
      const program = path.join(root, 'out/workers/cli.js')
      execFile(process.execPath, [program, ...args], (failure, out, error) =>
        resolve({ code: Number(failure?.code ?? 0), out, error }),
      )
    })

  test.each([
    ['by-window.orrery', 1],
    ['57951d8/with-code.orrery', 2],
  ])('replays %s with revision %i', async (name, revision) => {
    const { out, error } = await runCli('replay', getSamplePath(name), '--json')
    expect(JSON.parse(out)).toMatchObject({ verdict: 'identical', labChanged: false })
    expect(error).toContain(`Using archived revision ${revision} of ${outbox}`)
  })

  const fault = JSON.stringify({ kind: 'pause', target: 'inventory', fromMs: 1, untilMs: 2 })
  test.each([
    ['scenario "brown-out"', () => ['--scenario', 'brown-out']],
    ['variant "no-budget"', () => ['--variant', 'no-budget']],
    ['parameter "budget"', () => ['--set', 'budget=50']],
    ['exercise "deadline"', () => ['--exercise', 'deadline']],
    ['target "inventory"', () => ['--fault', fault]],
    ['service file shop.ts', () => ['--code', writeFolder({ 'shop.ts': oldShop, 'x.ts': '' })]],
  ])('falls back for the %s', async (name, getArgs) => {
    const { code, error } = await runCli('run', 'retry', ...getArgs(), '--json')
    expect(error).toContain(
      `Using archived revision 1 of retry, because the current revision has no ${name}.`,
    )
    expect(code).toBe(0)
  })

  test('prefers the current lab, and suggests a command that reproduces the run', async () => {
    const getFingerprint = ({ out }: CliTestOutput) => /^fingerprint +(\w+)$/m.exec(out)![1]
    const current = await runCli('run', 'retry', '--scenario', 'blip')
    expect(current.out + current.error).not.toContain('revision')
    const archived = await runCli('run', 'retry', '--scenario', 'blip', '--revision', '1')
    expect(getFingerprint(archived)).not.toBe(getFingerprint(current))
    const suggested = /^reproduce .* (run retry .*)$/m.exec(archived.out)![1]!
    expect(getFingerprint(await runCli(...suggested.split(' ')))).toBe(getFingerprint(archived))
  })

  test('runs and grades old service files on the revision that has their parameters', async () => {
    const getFolder = (files: Files) => writeFolder({ 'order.ts': files['services/order.ts']! })
    const patterns = path.join(root, 'patterns')
    const old = getFolder(readLabArchive(patterns, outbox)[0]!.files)
    const archived = await runCli('run', outbox, '--code', old)
    expect(archived.error).toContain('revision 2 of transactional-outbox, because the code appears')
    const current = getFolder(readLabFiles(patterns, outbox).files)
    expect((await runCli('run', outbox, '--code', current)).error).not.toContain('revision')
    const graded = await runCli('exercise', outbox, 'tidy-outbox', '--code', old)
    expect(graded.error).toMatch(/graded with revision 2 .*parameter "pollMs" does not exist/)
    expect(graded.error).not.toContain('Using archived')
  })

  test('compares two runs of one revision, and shows archived exercises', async () => {
    const compared = await runCli('compare', 'retry', '--with-variant', 'no-budget')
    expect(compared.out.match(/run retry --revision 1/g)).toHaveLength(2)
    const { out } = await runCli('exercise', 'retry', 'deadline')
    expect(out).toContain('exercise retry --revision 1 deadline --code DIR')
    expect((await runCli('exercise', 'tail-latency')).error).toContain('no longer shipped')
  })

  test.each([
    [['--scenario', 'nowhere'], 'slowdown'],
    [['--revision', 'current', '--scenario', 'brown-out'], 'Unknown scenario "brown-out"'],
    [['--revision', '7'], 'retry has no revision 7'],
    [['--revision', 'old'], '--revision must be a positive integer or "current"'],
  ])('rejects %j', async (args, message) => {
    const { code, error } = await runCli('run', 'retry', ...args)
    expect(error).toContain(message)
    expect(code).toBe(2)
  })
})
