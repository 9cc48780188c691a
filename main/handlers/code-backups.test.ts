// @module-tag slow
/** Checks through the contract that no reset and no restore loses code. */

import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { type ApiClient, createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { createFakeLabProcess, startTestOrrery } from '../../tests/fixtures/test-backend.ts'
import { readSavedCode } from '../../tests/support/saved-code.ts'
import { startBackend } from '../start-backend.ts'
import { createDataExport } from '../transfer/data-export.ts'

const lab = 'outbox'
const stored = `workspace/${lab}`
const edits = { 'order.ts': '// mine', 'lib/retry.ts': '// retry' }
const storedEdits = { [`${stored}/order.ts`]: '// mine', [`${stored}/lib/retry.ts`]: '// retry' }
const importedBackup = 'backups/reset-2026-01-02T03-04-05-006Z'

function start(data: Readonly<Record<string, string>> = {}) {
  const { app, dataFolder, patternsFolder, close } = startTestOrrery(data)
  onTestFinished(close)
  const restart = async (): Promise<ApiClient> => {
    await app.close()
    const options = { version: '0.0.0', host: 'node', dataFolder, patternsFolder } as const
    const next = startBackend({ ...options, fork: createFakeLabProcess })
    onTestFinished(() => next.close())
    return createApiClient(connectInMemory(next.host))
  }
  return { client: createApiClient(connectInMemory(app.host)), dataFolder, restart }
}

async function restoreLatest(client: ApiClient, id = lab): Promise<string | null> {
  const [latest] = (await client.listCodeBackups({ lab: id })).backups
  return (await client.restoreCodeBackup({ lab: id, id: latest!.id })).replaced
}

const readEdits = async (client: ApiClient) => (await client.openLab({ lab })).edits

const run = async (client: ApiClient, id = lab) =>
  client.startRun({
    lab: id,
    ...(await readSavedCode(client, id)),
    scenario: 'calm',
    seed: 1,
    knobs: {},
    faults: [],
    history: false,
  })

test('a reset can be restored after a restart, and so can the code that it replaces', async () => {
  const first = start(storedEdits)
  await first.client.resetFile({ lab })
  const client = await first.restart()
  await client.saveFile({ lab, file: 'relay.ts', text: '// later' })
  const { backups } = await client.listCodeBackups({ lab })
  expect(backups).toMatchObject([
    { reason: 'reset', target: 'workspace', files: ['lib/retry.ts', 'order.ts'] },
  ])
  const { files } = await client.previewCodeBackup({ lab, id: backups[0]!.id })
  expect(
    files.map(({ file, changes }) => [
      file,
      ...changes[0]!.lines.map(({ sign, text }) => sign + text),
    ]),
  ).toEqual([
    ['lib/retry.ts', '+// retry'],
    ['order.ts', '-// order', '+// mine'],
    ['relay.ts', '-// later', '+// relay'],
  ])

  const replaced = await restoreLatest(client)
  expect(await readEdits(client)).toEqual(edits)
  await client.restoreCodeBackup({ lab, id: replaced! })
  expect(await readEdits(client)).toEqual({ 'relay.ts': '// later' })
  expect((await client.listCodeBackups({ lab: 'queue' })).backups).toEqual([])
})

test.each(Object.keys(edits))('restoring %s alone leaves the other edits', async (file) => {
  const { client } = start(storedEdits)
  await client.resetFile({ lab, file })
  await client.saveFile({ lab, file: 'relay.ts', text: '// later' })
  await restoreLatest(client)
  expect(await readEdits(client)).toEqual({ ...edits, 'relay.ts': '// later' })
})

test('restoring the code that an import replaced leaves the other edits', async () => {
  const backup = `backups/import-2026-01-02T03-04-05-006Z/${stored}/order.ts`
  const { client } = start({ ...storedEdits, [backup]: '// replaced' })
  await restoreLatest(client)
  expect(await readEdits(client)).toEqual({ ...edits, 'order.ts': '// replaced' })
})

test('a deleted module of a custom lab can be restored', async () => {
  const { client } = start(storedEdits)
  const { lab: copy } = await client.copyLab({ lab })
  const file = 'services/lib/retry.ts'
  await client.saveLabFile({ lab: copy, file, text: null })
  await client.saveLabFile({ lab: copy, file, text: '// new' })
  const replaced = await restoreLatest(client, copy)
  expect((await client.openLab({ lab: copy })).definition[file]).toBe('// retry')
  await client.restoreCodeBackup({ lab: copy, id: replaced! })
  expect((await client.openLab({ lab: copy })).definition[file]).toBe('// new')
})

test('nothing is reset if the backup cannot be written', async () => {
  const { client } = start({ ...storedEdits, backups: 'This file blocks the folder.' })
  await expect(client.resetFile({ lab })).rejects.toMatchObject({
    code: 'storage',
    message: expect.stringMatching(/^Nothing was reset because a backup could not be written/),
  })
  expect(await readEdits(client)).toEqual(edits)
})

test('a backup of a service that no longer exists changes nothing', async () => {
  const { client } = start({ ...storedEdits, [`${importedBackup}/${stored}/gone.ts`]: '// gone' })
  await expect(restoreLatest(client)).rejects.toThrow('outbox has no service file gone.ts')
  await expect(client.restoreCodeBackup({ lab, id: '../workspace' })).rejects.toMatchObject({
    code: 'not-found',
  })
  expect(await readEdits(client)).toEqual(edits)
})

test('an exported backup needs approval in another data folder, even after an edit', async () => {
  const source = start(storedEdits)
  await source.client.resetFile({ lab })
  const { bytes, omitted } = createDataExport(source.dataFolder)
  expect(omitted).toEqual([])
  const { client } = start()
  await client.uploadImport({ offset: 0, bytes: new Uint8Array(bytes) })
  expect((await client.previewImport({})).files).toMatchObject([
    { hasCode: true },
    { hasCode: true },
  ])
  await client.applyImport({})
  await restoreLatest(client)
  await client.saveFile({ lab, file: 'order.ts', text: '// mine, edited' })
  const { files } = await client.reviewCode({ lab })
  expect(files.map(({ file }) => file)).toEqual(['lib/retry.ts', 'order.ts'])
  await expect(run(client)).rejects.toMatchObject({ code: 'consent' })
  await client.approveCode({ lab, hashes: files.map(({ hash }) => hash) })
  await run(client)
})

test('an imported backup of a custom lab’s file needs approval', async () => {
  const { client } = start()
  const { lab: copy } = await client.copyLab({ lab })
  await client.restoreDataFile({
    file: `${importedBackup}/labs/${copy}/services/order.ts`,
    text: '// foreign',
  })
  await restoreLatest(client, copy)
  await expect(run(client, copy)).rejects.toMatchObject({ code: 'consent' })
})

test('a reset and a restore do not approve imported code that another editor changed', async () => {
  const { client, dataFolder } = start()
  await client.restoreDataFile({ file: `${stored}/order.ts`, text: '// foreign' })
  writeFileSync(path.join(dataFolder, stored, 'order.ts'), '// foreign, formatted')
  await client.resetFile({ lab })
  await restoreLatest(client)
  expect(readFileSync(path.join(dataFolder, stored, 'order.ts'), 'utf8')).toContain('formatted')
  await expect(run(client)).rejects.toMatchObject({ code: 'consent' })
})

test('the user’s own backup replaces imported code without an approval', async () => {
  const { client } = start(storedEdits)
  await client.resetFile({ lab })
  await client.restoreDataFile({ file: `${stored}/order.ts`, text: '// foreign' })
  const replaced = await restoreLatest(client)
  await run(client)
  await client.restoreCodeBackup({ lab, id: replaced! })
  await expect(run(client)).rejects.toMatchObject({ code: 'consent' })
})

test('losing the approval records does not approve an imported backup', async () => {
  const first = start()
  await first.client.restoreDataFile({
    file: `${importedBackup}/${stored}/order.ts`,
    text: '// foreign',
  })
  rmSync(path.join(first.dataFolder, 'consent/records.json'))
  const client = await first.restart()
  await restoreLatest(client)
  await expect(run(client)).rejects.toMatchObject({ code: 'consent' })
})
