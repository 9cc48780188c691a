/**
 * Everything that a release stores opens in the current version, from its data folder and from its
 * export. Each release wrote its own samples, so they must never be regenerated or reformatted.
 */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { parseProgramResultFile } from '../../app/content/starters/program-result-file.ts'
import type { ApiClient } from '../../app/contract/client.ts'
import { handInSchema } from '../../app/model/protocol/hand-in-schema.ts'
import {
  type DataFiles,
  expectFolderToContain,
  openDataFolder,
  ReleaseSamples,
  releaseCommits,
} from './release-samples.ts'
import { expectSameReplay, expectStoredFile } from './stored-files.ts'

const readDataFolder = (commit: string): DataFiles => new ReleaseSamples(commit).stored

const omitFiles = (files: DataFiles, pattern: RegExp): DataFiles =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !pattern.test(name)))

/** These files belong to one installation. The approvals have their own test below. */
const localFiles = /^(?:consent|cache)\//

async function expectStoredFiles(client: ApiClient, files: DataFiles): Promise<void> {
  for (const [name, text] of Object.entries(files)) {
    await expectStoredFile(client, name, text).catch((error: Error) => {
      error.message = `${name}: ${error.message}`
      throw error
    })
  }
}

/** A custom lab cannot be described until its code is approved. */
async function approveCustomLabs(client: ApiClient): Promise<void> {
  const { labs } = await client.catalogue({})
  for (const { id: lab } of labs.filter(({ own }) => own)) {
    const { files } = await client.reviewCode({ lab })
    await client.approveCode({ lab, hashes: files.map(({ hash }) => hash) })
  }
}

test('there are samples of ten or more releases', () => {
  expect(releaseCommits.length).toBeGreaterThanOrEqual(10)
})

test('a stored file of an unknown kind fails', async () => {
  const check = expectStoredFile(openDataFolder({}).client, 'sketches/first.json', '{}')
  await expect(check).rejects.toThrow('No check knows')
})

describe.each(releaseCommits)('release %s', (commit) => {
  const samples = new ReleaseSamples(commit)
  const { stored } = samples

  test('shows every file of its data folder, and changes none', async () => {
    const { app, client, dataFolder, notices } = openDataFolder(stored)
    await expectStoredFiles(client, omitFiles(stored, localFiles))
    await app.close()
    expect(notices).toEqual([])
    // Opening a lab counts as progress, and opening a notebook can append an anchor.
    const anchors = 'notebook-anchors.jsonl'
    const changing = /^(?:consent\/|progress\.json|notebook-anchors\.jsonl)/
    expectFolderToContain(dataFolder, omitFiles(stored, changing))
    if (anchors in stored)
      expect(readFileSync(path.join(dataFolder, anchors), 'utf8')).toContain(stored[anchors])
  })

  test('opens every replay file that it saved', async () => {
    const { client } = openDataFolder(stored)
    expect(samples.replayFiles).not.toEqual([])
    for (const name of samples.replayFiles) {
      const text = samples.read(name)
      await expectSameReplay((await client.readReplay({ text })).replay, text)
    }
  })

  if (samples.has('hand-ins'))
    test('reads every hand-in file that it saved', () => {
      const names = readdirSync(path.join(import.meta.dirname, commit, 'hand-ins'))
      for (const name of names) {
        const data = JSON.parse(samples.read(`hand-ins/${name}`))
        expect(handInSchema.parse(data).files, name).toEqual(data.files)
      }
    })

  if (samples.has('program-result.json'))
    test('reads the result of an outside program, with its replay', async () => {
      const text = samples.read('program-result.json')
      const result = parseProgramResultFile(text)
      expect(result?.report).toEqual(JSON.parse(text).report)
      const { replay } = await openDataFolder({}).client.readReplay({ text: result!.replay! })
      await expectSameReplay(replay, result!.replay!)
    })

  test('shows every file of its export', async () => {
    // The first release could not export, so the current version exports its folder.
    const bytes = samples.has('export.json')
      ? Buffer.from(samples.read('export.json'))
      : await openDataFolder(stored).exportData()
    const exported: DataFiles = JSON.parse(Buffer.from(bytes).toString()).files
    // An export omits the last result of a design, and that of 57951d8 also omits removed labs.
    const expected = omitFiles(omitFiles(stored, localFiles), /\/(code-)?result\.json$/)
    const names = Object.keys(commit === '57951d8' ? omitFiles(expected, /^bin\//) : expected)
    expect(Object.keys(exported).sort()).toEqual(names.sort())

    const { app, client, dataFolder, importData, notices } = openDataFolder({})
    await importData(bytes)
    await approveCustomLabs(client)
    expectFolderToContain(dataFolder, exported)
    await expectStoredFiles(client, exported)
    await app.close()
    expect(notices).toEqual([])
  })
})

test('code that the user had not approved still needs approval after it is copied', async () => {
  const { client } = openDataFolder(readDataFolder('2c0eb50f'))
  const copyAndReview = async (lab: string): Promise<string[]> => {
    await client.copyEarlierWork({ lab, id: `workspace/${lab}`, workspace: 'variant:pattern' })
    return (await client.reviewCode({ lab })).files.map(({ file }) => file)
  }
  expect(await copyAndReview('circuit-breaker')).toEqual([])
  expect(await copyAndReview('caching')).toEqual(['lib/pending.ts'])
})

test('the work of 0.9.0 is current work, and its provisional pass is labeled', async () => {
  const { client } = openDataFolder(readDataFolder('d54be2ef9'))
  const { items } = await client.listEarlierWork({})
  expect(items.filter(({ kind }) => kind !== 'card')).toEqual([])
  const { solvedEarlier } = await client.exerciseResults({ lab: 'idempotency' })
  expect(solvedEarlier).toEqual(['store-key-atomically'])
})

test('an exercise without `editable` gets an answer, and earlier code remains', async () => {
  const lab = 'my-response-time'
  const stored = readDataFolder('57951d8')
  const solved = stored[`labs/${lab}/services/server.ts`]!.replace(
    'concurrency: 1',
    'concurrency: 2',
  )
  // That release stored the answers to all exercises of a lab as its edits.
  const { client } = openDataFolder({ ...stored, [`workspace/${lab}/server.ts`]: solved })
  const { summary, workspaces, exerciseCode } = await client.openLab({ lab })
  const editable = ['gateway.ts', 'server.ts']
  expect(summary.description!.exercises[0]!.editable.toSorted()).toEqual(editable)
  expect(exerciseCode).toContainEqual(
    expect.objectContaining({ exercise: 'two-at-once', edits: {} }),
  )
  expect(workspaces).toEqual({ 'variant:pattern': { 'server.ts': solved } })
})

test('old passes, backups, and cards do not pass for current ones', async () => {
  const { client } = openDataFolder({
    ...readDataFolder('84fae8aa'),
    ...readDataFolder('2c0eb50f'),
  })
  const lab = 'retry'
  expect(await client.exerciseResults({ lab })).toMatchObject({
    results: [],
    solvedEarlier: ['cap-the-wait'],
  })
  expect((await client.listCodeBackups({ lab })).backups).toEqual([])
  const id = 'reset-2026-12-31T00-22-36-147Z/workspace/retry@2'
  await expect(client.restoreCodeBackup({ lab, id })).rejects.toThrow('Open Earlier work')
  const { cards } = await client.study({})
  expect(cards.flatMap(({ run }) => run ?? [])).toMatchObject([{ isOutdated: true }])
})
