/** Checks through the contract that a file that cannot be saved or used is never silently lost. */
import { rmSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { startTestOrrery } from '../../tests/fixtures/test-backend.ts'

const lab = 'outbox'

function start(data: Readonly<Record<string, string>> = {}) {
  const { app, dataFolder, close } = startTestOrrery(data)
  onTestFinished(close)
  return { app, dataFolder, client: createApiClient(connectInMemory(app.host)) }
}

test('an export contains the edits and notes that the disk rejected', async () => {
  // A write fails if a file takes the place of its folder, or a folder takes that of its file.
  const { client } = start({ 'workspace/outbox': '', 'notes/outbox.md/blocked': '' })
  const failure = { code: 'storage' }
  await expect(
    client.saveFile({ lab, file: 'lib/a.ts', text: '// unsaved' }),
  ).rejects.toMatchObject(failure)
  await expect(client.saveNote({ lab, text: 'Unsaved.' })).rejects.toMatchObject(failure)
  await client.startExport({})
  const { bytes } = await client.readExport({ offset: 0 })
  expect(JSON.parse(Buffer.from(bytes).toString()).files).toEqual({
    'notes/outbox.md': 'Unsaved.',
    'workspace/outbox/lib/a.ts': '// unsaved',
  })
  expect(await client.readDataFile({ file: 'notes/outbox.md' })).toEqual({ text: 'Unsaved.' })
})

test.each([
  ['My-Shop/lab.ts', 'Rename the folder, for example to my-shop.'],
  ['my_shop/lab.ts', 'Rename the folder, for example to my-shop.'],
  ['my shop/lab.ts', 'Rename the folder, for example to my-shop.'],
  ['Queue/lab.ts', 'Rename the folder, for example to my-queue.'],
  ['my-shop/Lab.ts', 'Rename it to lab.ts.'],
  ['my-shop/checks.ts', 'lab.ts is missing.'],
])('labs/%s is listed with the required change', async (file, change) => {
  const { client, dataFolder } = start({ [`labs/${file}`]: '// lab', 'labs/.git/lab.ts': '' })
  const chapter = (await client.catalogue()).chapters.at(-1)!
  expect(chapter).toEqual({ title: 'Labs with errors', labs: [expect.any(String)] })
  const { summary } = await client.openLab({ lab: chapter.labs[0]! })
  expect(summary.title).toBe(path.dirname(file))
  expect(summary.problem?.message).toContain(change)
  rmSync(path.join(dataFolder, 'labs'), { recursive: true })
  expect((await client.catalogue()).labs).toHaveLength(2)
})

test('a lab that a shipped lab hides is reported once', async () => {
  const { client } = start({ 'labs/queue/lab.ts': '// lab' })
  const notices: string[] = []
  client.on('notice', ({ message }) => notices.push(message))
  await client.catalogue()
  await client.catalogue()
  expect(notices).toEqual([expect.stringMatching(/^“labs\/queue” .* to my-queue\.$/)])
})

test.each(['Order.ts', 'order.TS'])(
  'the edit %s is reported with its correct name',
  async (file) => {
    const { client } = start({ [`workspace/outbox/${file}`]: '// mine' })
    expect((await client.openLab({ lab })).faults).toEqual([
      `${file} is not read because file names are case-sensitive. Rename it to order.ts.`,
    ])
  },
)

test('a text that is too long is reported with its name and the limit', async () => {
  const { app, client } = start()
  const text = 'x'.repeat(540_000)
  const limit = 'because it is longer than the limit of 524,288 characters.'
  const file = 'lib/big.ts'
  const run = {
    lab,
    variant: 'pattern',
    scenario: 'calm',
    seed: 1,
    knobs: {},
    faults: [],
    history: false,
  }
  await expect(client.saveNote({ lab, text })).rejects.toThrow(`Your note was not saved ${limit}`)
  await expect(client.startRun({ ...run, code: { [file]: text } })).rejects.toThrow(
    `${file} cannot run ${limit}`,
  )
  // A program can call the main process without the client.
  expect(await app.host.connect(() => {}).call('saveFile', { lab, file, text })).toEqual({
    failure: {
      code: 'invalid',
      message: `${file} was not saved ${limit} Shorten it or split it up.`,
      detail: 'It has 540,000 characters.',
    },
  })
  await client.saveFile({ lab, file, text: text.slice(0, 524_288) })
})
