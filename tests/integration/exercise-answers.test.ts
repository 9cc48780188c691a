/** Each exercise that declares `editable` has its own saved answer in the app. */

import { existsSync, mkdtempSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, onTestFinished, test } from 'vitest'
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import type { ApiEventName, ApiEventPayload, ApiParams } from '../../app/contract/api.ts'
import { createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { startBackend } from '../../main/start-backend.ts'
import { createLabProcessForker } from '../../workers/fork-lab-process.ts'
import { chargeOrder, createPaymentLabFolder, createShop } from '../fixtures/payment-lab.ts'
import { adoptDataFolder } from '../support/adopt-data-folder.ts'
import { readSavedCode } from '../support/saved-code.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'

const lab = 'payment'
const charge = { lab, exercise: 'charge' }
const large = { lab, exercise: 'Charge/large' }
const file = 'shop.ts'
const solution = createShop(chargeOrder, '// My answer.')
const startingShop = createShop('// Charge here.')
const schedule = { scenario: 'small', seed: 1, knobs: {}, faults: [] }

const root = createSuiteFolder('orrery-answers-')
beforeAll(() => writeFiles(path.join(root, 'patterns', lab), createPaymentLabFolder()))

function openApp(files: Readonly<Record<string, string>> = {}) {
  const dataFolder = mkdtempSync(path.join(root, 'data-'))
  writeFiles(dataFolder, files)
  adoptDataFolder(dataFolder)
  const app = startBackend({
    version: '0.0.0',
    host: 'node',
    dataFolder,
    patternsFolder: path.join(root, 'patterns'),
    fork: createLabProcessForker(path.join(repositoryRoot, 'out/workers/lab.process.js'), 'cold'),
  })
  onTestFinished(() => app.close())
  const client = createApiClient(connectInMemory(app.host))
  const next = <E extends ApiEventName>(event: E) =>
    new Promise<ApiEventPayload<E>>((resolve) => client.on(event, resolve))
  return {
    client,
    next,
    dataFolder,
    read: (name: string) => readFileSync(path.join(dataFolder, name), 'utf8'),
    readAnswers: async (params: ApiParams<'openLab'> = { lab }) =>
      (await client.openLab(params)).exerciseCode?.map(({ edits }) => edits),
    grade: async (params: ApiParams<'judgeExercise'>) => {
      const [{ verdict }] = await Promise.all([next('judged'), client.judgeExercise(params)])
      return verdict
    },
    run: async (params: Partial<ApiParams<'startRun'>>) => {
      const saved = await readSavedCode(client, lab, params.exercise)
      const request = { lab, ...schedule, ...saved, history: false, ...params }
      return (await Promise.all([next('done'), client.startRun(request)]))[0]
    },
  }
}

test('stores each answer separately and resets only that answer', async () => {
  const { client, next, read, readAnswers } = openApp()
  await client.saveFile({ lab, file, text: '// free play' })
  await client.saveFile({ ...charge, file, text: '// first' })
  await client.saveFile({ ...charge, file: 'lib/retry.ts', text: '// module' })
  await client.saveFile({ ...large, file, text: '// second' })
  expect(read('answers/payment/charge/lib/retry.ts')).toBe('// module')
  expect(read(`answers/payment/exercise-${hashText(large.exercise)}/shop.ts`)).toBe('// second')
  const first = { [file]: '// first', 'lib/retry.ts': '// module' }
  expect((await client.openLab({ lab })).exerciseCode?.[0]).toEqual({
    exercise: 'charge',
    variant: 'pattern',
    editable: [file],
    edits: first,
    start: { [file]: startingShop, 'lib/notes.ts': 'export const note = 1' },
  })

  const conflict = next('fileConflict')
  await client.saveFile({ ...charge, file, text: '// stale window', baseHash: null })
  expect(await conflict).toMatchObject({ ...charge, file })
  expect(readFileSync((await conflict).copy, 'utf8')).toBe('// first')

  const { removed } = await client.resetFile(charge)
  expect(removed).toEqual({ ...first, [file]: '// stale window' })
  expect(await readAnswers()).toEqual([{}, { [file]: '// second' }, {}])
  expect((await client.resetFile({ lab })).removed).toEqual({ [file]: '// free play' })
  expect(await readAnswers()).toEqual([{}, { [file]: '// second' }, {}])
})

test('refuses changes to the environment, and ignores those of another editor', async () => {
  const { client, dataFolder, grade, run } = openApp({
    'answers/payment/charge/bank.ts': 'broken(',
  })
  for (const name of ['bank.ts', 'lib/notes.ts', 'lib/rules.ts', 'other.ts']) {
    const saving = client.saveFile({ ...large, file: name, text: '// changed' })
    await expect(saving).rejects.toThrow('You can edit shop.ts and add new modules.')
  }
  const unknown = client.saveFile({ lab, exercise: 'gone', file, text: '' })
  await expect(unknown).rejects.toMatchObject({ code: 'not-found' })
  expect(existsSync(path.join(dataFolder, 'workspace', lab))).toBe(false)
  const { error } = await grade({ ...charge, code: { 'bank.ts': '' } })
  expect(error?.message).toContain('read-only')

  const { exerciseCode, faults } = await client.openLab({ lab })
  expect(exerciseCode?.[0]?.edits).toEqual({})
  expect(faults).toEqual([expect.stringContaining('answers/payment/charge/bank.ts is not used.')])
  expect((await run(charge)).result.error).toBeNull()
})

test('solving one exercise does not solve another', async () => {
  const { client, grade, run } = openApp({
    'workspace/payment/shop.ts': createShop(chargeOrder, '// Free play.'),
    'exercises.json': JSON.stringify({ [lab]: { shared: '2026-01-01T00:00:00.000Z' } }),
  })
  expect((await grade(charge)).solved).toBe(false)
  await client.saveFile({ ...charge, file, text: solution })
  expect((await grade({ ...charge, seeds: 1 })).solved).toBe(true)
  const { solved, failed } = await grade(large)
  expect(solved).toBe(false)
  expect((await client.openLab({ lab })).summary.solved.toSorted()).toEqual(['charge', 'shared'])

  // The failed run, its replay, and a sweep all use the code of the answer.
  const { run: id, result } = await run({ ...large, scenario: 'large', seed: failed!.seed })
  expect(result.checks[0]?.witness).toMatchObject({ event: failed!.event })
  const { replay } = await client.readReplay({
    text: (await client.replayText({ run: id })).text,
  })
  expect(replay).toMatchObject({ exercise: large.exercise, code: { [file]: startingShop } })

  const code = (await client.openLab({ lab })).exerciseCode?.[0]?.start
  const starting = await run({ ...charge, variant: 'starting-code', code })
  expect(starting.result.checks[0]?.witness?.because).toContain('was not charged')

  // An exercise without `editable` has its own answer too.
  const shared = { lab, exercise: 'shared' }
  await client.saveFile({ lab, file, text: startingShop })
  expect((await grade(shared)).solved).toBe(true)
  await client.saveFile({ ...shared, file, text: startingShop })
  expect((await grade(shared)).solved).toBe(false)
})

test('a sweep runs the answer instead of the edits of the lab', async () => {
  const { client, next } = openApp({ 'answers/payment/charge/shop.ts': 'const = 1' })
  const sweep = async (params: { lab: string; exercise?: string }) => {
    const saved = await readSavedCode(client, lab, params.exercise)
    const request = { ...params, ...schedule, ...saved, mode: 'seeds', seeds: 1 } as const
    return (await Promise.all([next('sweepDone'), client.startSweep(request)]))[0].result
  }
  expect((await sweep(charge)).error?.message).toContain(file)
  expect((await sweep({ lab })).error).toBeNull()
})

test('an export contains the answers, which need approval after an import', async () => {
  const stored = 'answers/payment/charge/shop.ts'
  const source = openApp()
  await source.client.saveFile({ ...charge, file, text: solution })
  expect((await source.client.dataFiles({})).files).toContain(stored)
  const { text } = await source.client.readDataFile({ file: stored })

  const { client, grade, run } = openApp()
  await client.restoreDataFile({ file: stored, text: text! })
  expect((await client.openLab({ lab })).needsConsent).toBe(true)
  // An edit does not approve the imported file.
  await client.saveFile({ ...charge, file, text: `${solution}// Edited.\n` })
  for (const start of [() => grade(charge), () => run(charge), () => client.copyLab({ lab })]) {
    await expect(start()).rejects.toMatchObject({ code: 'consent' })
  }
  const { files } = await client.reviewCode({ lab })
  expect(files).toMatchObject([{ origin: 'workspace', exercise: 'charge', file }])
  expect(files[0]?.changes.flatMap(({ lines }) => lines)).toContainEqual({
    sign: '-',
    text: '  // Charge here.',
  })
  await client.approveCode({ lab, hashes: files.map(({ hash }) => hash) })
  expect((await client.openLab({ lab })).needsConsent).toBe(false)
  expect((await run(charge)).result.checks[0]?.witness).toBeNull()
})

test("another person's replay of the starting code needs no approval", async () => {
  const source = openApp()
  const { run: id } = await source.run(charge)
  const { text } = await source.client.replayText({ run: id })
  const { client, run } = openApp()
  const { replay } = await client.readReplay({ text })
  const { files } = await client.reviewCode({ lab, variant: 'pattern', code: replay.code })
  expect(files).toEqual([])
  expect((await run(charge)).result.fingerprint).toBe(replay.fingerprint)
})

test("a further variant's edits have their own folder, consent, and backups", async () => {
  const variant = { lab, exercise: 'variant--pattern' }
  const { client, run, read } = openApp({ 'workspace/payment/shop.ts': startingShop })
  const readEdits = async () => (await client.openLab({ lab })).variantEdits?.[variant.exercise]
  await client.restoreDataFile({ file: 'answers/payment/variant--pattern/shop.ts', text: solution })
  expect((await client.openLab({ lab })).needsConsent).toBe(true)
  const request = { base: 'pattern', code: { [file]: `${solution}// Edited.\n` } }
  await expect(run(request)).rejects.toMatchObject({ code: 'consent' })
  const { files } = await client.reviewCode({ lab })
  await client.approveCode({ lab, hashes: files.map(({ hash }) => hash) })
  expect((await run(request)).result.error).toBeNull()

  await client.resetFile(variant)
  expect(await readEdits()).toEqual({})
  const { backups } = await client.listCodeBackups({ lab })
  await client.restoreCodeBackup({ lab, id: backups[0]!.id })
  expect(await readEdits()).toEqual({ [file]: solution })
  const unknown = client.saveFile({ lab, exercise: 'variant--other', file, text: '' })
  await expect(unknown).rejects.toMatchObject({ code: 'not-found' })
  expect(read('workspace/payment/shop.ts')).toBe(startingShop)
})

test('copying a lab copies its answers', async () => {
  const { client, readAnswers } = openApp({ 'answers/payment/charge/shop.ts': solution })
  const copy = await client.copyLab({ lab })
  expect(await readAnswers({ lab: copy.lab })).toEqual([{ [file]: solution }, {}, {}])
  await client.resetFile({ lab: copy.lab, exercise: 'charge' })
  expect(await readAnswers()).toEqual([{ [file]: solution }, {}, {}])
})
