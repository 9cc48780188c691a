/** Checks through the contract that the main process handles modules like service files. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import { type ApiClient, createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import type { RunDoneReport } from '../../app/model/protocol/run-types.ts'
import { startTestOrrery, type TestOrrery } from '../../tests/fixtures/test-backend.ts'
import { readSavedCode } from '../../tests/support/saved-code.ts'
import { listDataFiles } from '../transfer/data-export.ts'

const lab = 'outbox'
const file = 'lib/retry.ts'
const stored = `workspace/${lab}/${file}`
const schedule = { variant: 'pattern', scenario: 'calm', seed: 1, knobs: {}, faults: [] }

let orrery: TestOrrery
let client: ApiClient

function start(data: Readonly<Record<string, string>> = {}): void {
  orrery = startTestOrrery(data)
  client = createApiClient(connectInMemory(orrery.app.host))
}
afterEach(() => orrery.close())

const getPath = (name: string) => path.join(orrery.dataFolder, name)

test('saves and deletes a module that the lab does not have', async () => {
  start()
  await client.saveFile({ lab, file, text: '// retry', baseHash: null })
  expect(readFileSync(getPath(stored), 'utf8')).toBe('// retry')
  const opened = await client.openLab({ lab })
  expect(opened).toMatchObject({ edits: { [file]: '// retry' }, faults: [], unsaved: [] })
  expect(await client.resetFile({ lab })).toEqual({ removed: { [file]: '// retry' } })
  expect(existsSync(getPath(stored))).toBe(false)
  expect((await client.openLab({ lab })).summary.edited).toBe(false)
})

test('rejects a path that is not a module', async () => {
  start()
  for (const file of ['../queue/a.ts', 'lib/../../a.ts', '/lib/a.ts', 'lib\\a.ts', 'nul/a.ts']) {
    await expect(client.saveFile({ lab, file, text: '' })).rejects.toMatchObject({
      code: 'invalid',
    })
  }
})

test('finds modules that another editor wrote and reports an invalid path', async () => {
  const others = ['node_modules/zod/index.ts', '.git/hook.ts', 'lib/my jitter.ts']
  start({
    [stored]: '// retry',
    ...Object.fromEntries(others.map((name) => [`workspace/${lab}/${name}`, ''])),
  })
  const notices: string[] = []
  client.on('notice', ({ message }) => notices.push(message))
  const { edits, summary } = await client.openLab({ lab })
  expect(edits).toEqual({ [file]: '// retry' })
  expect(summary.edited).toBe(true)
  expect(notices).toEqual([
    expect.stringMatching(/^lib\/my jitter\.ts is not used because its path/),
  ])
})

test('keeps an external change that a save replaces, and exports both versions', async () => {
  start({ [stored]: '// first' })
  const conflict = new Promise<{ file: string; copy: string }>((resolve) =>
    client.on('fileConflict', resolve),
  )
  writeFileSync(getPath(stored), '// external')
  await client.saveFile({ lab, file, text: '// typed', baseHash: hashText('// first') })
  expect((await conflict).file).toBe(file)
  expect(readFileSync((await conflict).copy, 'utf8')).toBe('// external')
  expect((await client.openLab({ lab })).edits).toEqual({ [file]: '// typed' })
  expect(
    listDataFiles(orrery.dataFolder).files.filter((name) => name.startsWith(stored)),
  ).toHaveLength(2)
})

test('a replay, the history, and a card keep the modules of their run', async () => {
  start({ [stored]: '// retry' })
  const code = { [file]: '// retry' }
  const done = new Promise<RunDoneReport>((resolve) => client.on('done', resolve))
  const saved = await readSavedCode(client, lab)
  const { run } = await client.startRun({ lab, ...schedule, ...saved, history: false })
  // The fake lab process returns the code that it received.
  expect((await done).result.tables.order?.code).toEqual([code])
  await client.keepPastRun({ run, title: 'A run', verdict: '', failed: false })
  const { text } = await client.replayText({ run })
  const card = { lab, question: 'Why?', answer: 'Because.' }
  await client.keepCard({
    card: { ...card, run: { ...schedule, code, event: 1, check: 'c' } },
    base: null,
  })
  await client.resetFile({ lab, file })

  const [past] = (await client.pastRuns({ lab })).runs
  for (const source of [{ text }, { at: past!.at }]) {
    expect(await client.readReplay(source)).toMatchObject({ replay: { code }, labChanged: false })
  }
  expect(readFileSync(getPath('cards.jsonl'), 'utf8')).toContain(JSON.stringify(code))
})

test('a copied lab contains the modules, which can be searched, exported, and removed', async () => {
  start({ [stored]: '// backoff' })
  const { lab: copy } = await client.copyLab({ lab })
  const opened = await client.openLab({ lab: copy })
  expect(opened.faults).toEqual([])
  expect(opened.variants.naive?.[file]).toBe('// backoff')
  const search = async () =>
    (await client.find({ query: 'backoff', lab: copy })).hits.map(({ place }) => place)
  await expect
    .poll(search, { timeout: 10_000 })
    .toContainEqual({ kind: 'code', lab: copy, variant: 'pattern', file })
  expect(listDataFiles(orrery.dataFolder).files).toContain(`labs/${copy}/services/${file}`)
  await client.saveLabFile({ lab: copy, file: `services/${file}`, text: null })
  expect((await client.openLab({ lab: copy })).variants.pattern?.[file]).toBeUndefined()
})
