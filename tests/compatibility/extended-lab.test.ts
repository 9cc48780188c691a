/** The work that release 2c0eb50f stored opens in a lab that has since been extended. */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { LabContents } from '../../app/contract/api.ts'
import { encodeLabArchive, getLabArchivePath, readLabArchive } from '../../workers/lab-archive.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { repositoryRoot } from '../support/source-files.ts'
import {
  type DataFiles,
  expectFolderToContain,
  openDataFolder,
  ReleaseSamples,
  writeDataFolder,
} from './release-samples.ts'

const samples = new ReleaseSamples('2c0eb50f')
const { stored } = samples
const lab = 'retry'
const exercise = 'cap-the-wait'
const edits = { 'shop.ts': stored['workspace/retry@2/shop.ts']! }
const answer = { 'shop.ts': stored['answers/retry@2/cap-the-wait/shop.ts']! }

const shipped = path.join(repositoryRoot, 'patterns')
const archive = readLabArchive(shipped, lab).filter(({ revision }) => revision <= 2)
if (archive.length < 2)
  archive.unshift({ revision: 2, simulation: 3, files: readLabFiles(shipped, lab).files })
const released = archive[0]!.files
const addStatement = (file: string): DataFiles => ({ [file]: `${released[file]}void 0\n` })

/** Opens a data folder with a revision 3 of the lab, which has a new variant and these changes. */
function openExtendedLab(data: DataFiles, changes: DataFiles = {}) {
  const files = {
    ...released,
    ...addStatement('lab.ts'),
    'added/shop.ts': released['services/shop.ts']!,
    ...changes,
  }
  const root = writeDataFolder(
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [`patterns/${lab}/${name}`, text]),
    ),
  )
  const patterns = path.join(root, 'patterns')
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  mkdirSync(path.dirname(getLabArchivePath(patterns, lab)), { recursive: true })
  writeFileSync(getLabArchivePath(patterns, lab), encodeLabArchive(archive))
  cpSync(
    path.join(shipped, '../resources/glossary.md'),
    path.join(patterns, '../resources/glossary.md'),
  )
  return openDataFolder(data, patterns)
}

const findAnswer = ({ exerciseCode }: LabContents) =>
  exerciseCode?.find((code) => code.exercise === exercise)?.edits

test('work carries over and still runs after a parameter gets an alias', async () => {
  const shop = released['services/shop.ts']!
  expect(shop).toContain("knob('attempts')")
  const { call, runToEnd } = openExtendedLab(stored, {
    'lab.ts': released['lab.ts']!.replace('attempts: {', "attempts: { alias: 'maxAttempts',"),
    'services/shop.ts': shop.replaceAll("knob('attempts')", "knob('maxAttempts')"),
  })
  const opened = await call('openLab', { lab })
  expect([opened.edits, findAnswer(opened), opened.solvedElsewhere]).toEqual([edits, answer, {}])

  const scenario = opened.summary.description!.scenarios[0]!.id
  const run = { lab, revision: 3, scenario, seed: 1, faults: [], history: false }
  const knobs = { attempts: 2, rate: 20 }
  const withAlias = await runToEnd({ ...run, knobs, variant: 'pattern' })
  const withId = await runToEnd({ ...run, knobs, variant: 'added' })
  expect(withAlias).toMatchObject({ error: null, fingerprint: withId.fingerprint, knobs })
  expect(withAlias.knobs).not.toHaveProperty('maxAttempts')
})

test('edits, answers, and solved marks carry over once, and replays stay archived', async () => {
  const { app, call, runToEnd, dataFolder } = openExtendedLab(
    stored,
    addStatement('services/inventory.ts'),
  )
  const opened = await call('openLab', { lab })
  expect(opened.revisions).toEqual({ revision: 3, archived: false, current: 3, edited: [3] })
  expect([opened.edits, findAnswer(opened)]).toEqual([edits, answer])
  expect(opened).toMatchObject({ needsConsent: false, summary: { solved: [exercise] } })
  expect(opened.solvedElsewhere).toEqual({})
  const { results } = await call('exerciseResults', { lab, revision: 3 })
  expect(results).toEqual(samples.parseLines('results.jsonl'))

  const { replay, revision } = await call('readReplay', { text: samples.read('with-code.orrery') })
  expect(revision).toBe(2)
  const { variant: base, scenario, seed, knobs, faults, code, fingerprint } = replay
  const run = { lab, revision, variant: 'mine', base, scenario, seed, knobs, code }
  expect(await runToEnd({ ...run, faults: [...faults], history: false })).toMatchObject({
    fingerprint,
  })

  await call('resetFile', { lab, revision: 3 })
  expect((await call('openLab', { lab })).edits).toEqual({})
  await call('selectRevision', { lab, revision: 2 })
  expect(await call('openLab', { lab })).toMatchObject({ revisions: { revision: 2 }, edits })
  await app.close()
  const { 'revisions.json': choices, ...others } = stored
  expectFolderToContain(dataFolder, others)
  const saved = readFileSync(path.join(dataFolder, 'revisions.json'), 'utf8')
  expect(JSON.parse(saved)).toMatchObject(JSON.parse(choices!))
})

test('work on changed code stays in its revision', async () => {
  const { call } = openExtendedLab(stored, addStatement('services/shop.ts'))
  expect(await call('openLab', { lab })).toMatchObject({ revisions: { revision: 2 }, edits })
  const current = await call('openLab', { lab, revision: 'current' })
  expect([current.edits, findAnswer(current)]).toEqual([{}, {}])
  expect(current.solvedElsewhere).toEqual({ [exercise]: 2 })
})

test('an answer carries over without the edits, which remain available', async () => {
  const data = { ...stored, 'workspace/retry@2/inventory.ts': '// Mine.' }
  const { call } = openExtendedLab(data, addStatement('services/inventory.ts'))
  const opened = await call('openLab', { lab })
  expect(opened.revisions).toMatchObject({ revision: 3, edited: [3, 2] })
  expect([opened.edits, findAnswer(opened)]).toEqual([{}, answer])
})

test('work in the current revision is not replaced', async () => {
  const { call } = openExtendedLab({
    ...stored,
    'workspace/retry@3/shop.ts': '// Newer.',
    'revisions.json': JSON.stringify({ [lab]: { selected: 2 } }),
  })
  const opened = await call('openLab', { lab })
  expect(opened.revisions).toMatchObject({ revision: 3, edited: [3, 2] })
  expect([opened.edits, findAnswer(opened)]).toEqual([{ 'shop.ts': '// Newer.' }, answer])
})

test('the copy of imported code needs approval, even after it is edited', async () => {
  const { call } = openExtendedLab({})
  await call('restoreDataFile', { file: 'workspace/retry@2/shop.ts', text: edits['shop.ts'] })
  const pending = { revisions: { revision: 3 }, needsConsent: true }
  expect(await call('openLab', { lab })).toMatchObject({ ...pending, edits })
  await call('saveFile', { lab, file: 'shop.ts', text: `${edits['shop.ts']}// Edited.` })
  expect(await call('openLab', { lab })).toMatchObject(pending)
})
