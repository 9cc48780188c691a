// @module-tag slow
/** Checks consent through the contract, by watching everything that is sent to a lab process. */

import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, test } from 'vitest'
import type { ApiParams } from '../../app/contract/api.ts'
import { type ApiClient, createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import {
  createFakeLabProcess,
  startTestOrrery,
  type TestOrrery,
} from '../../tests/fixtures/test-backend.ts'
import { readSavedCode } from '../../tests/support/saved-code.ts'
import { writeFiles } from '../../tests/support/temporary-files.ts'
import { getConsentRecordsPath } from '../../workers/consent-records.ts'
import { getResourcePath } from '../../workers/content-paths.ts'
import { type OrreryBackend, startBackend } from '../start-backend.ts'

const foreign = "console.log('FOREIGN')"
const consentFailure = { code: 'consent' }
const schedule = { variant: 'pattern', scenario: 'calm', seed: 1, knobs: {}, faults: [] }
const userVariant = { variant: 'mine', workspace: 'variant:pattern' } as const
const lab = 'outbox'
const at = '2026-01-01T00:00:00.000Z'

let fixture: TestOrrery
let app: OrreryBackend
let client: ApiClient
/** Every command that a lab process has received, as JSON. */
let sent: string[]

function write(files: Readonly<Record<string, string>>): void {
  writeFiles(fixture.dataFolder, files)
}

function launch(): void {
  const { dataFolder, patternsFolder } = fixture
  const fork = () => {
    const process = createFakeLabProcess()
    const send: typeof process.send = (command) => {
      sent.push(JSON.stringify(command))
      process.send(command)
    }
    return { ...process, send }
  }
  app = startBackend({ version: '0.0.0', host: 'node', dataFolder, patternsFolder, fork })
  client = createApiClient(connectInMemory(app.host))
}

async function start(data: Readonly<Record<string, string>> = {}): Promise<void> {
  await startWithoutRecords(data)
  await client.confirmOwnCode({ isOwn: true })
}

async function startWithoutRecords(data: Readonly<Record<string, string>>): Promise<void> {
  fixture = startTestOrrery()
  await fixture.app.close()
  rmSync(fixture.dataFolder, { recursive: true })
  const template = getResourcePath(fixture.patternsFolder, 'templates', 'project')
  cpSync('resources/templates/project', template, { recursive: true })
  write(data)
  sent = []
  launch()
}

async function restart(whileStopped: () => void = () => {}): Promise<void> {
  await app.close()
  whileStopped()
  launch()
}

afterEach(async () => {
  await app.close()
  await fixture.close()
})

const wasSent = (text: string): boolean => sent.some((command) => command.includes(text))

async function run(params: Partial<ApiParams<'startRun'>> = {}): Promise<number> {
  const done = new Promise((resolve) => client.on('done', resolve))
  const started = await client.startRun({ lab, ...schedule, history: false, ...params })
  await done
  return started.run
}

function replayWith(text: string | null, labId = lab): Record<string, unknown> {
  const known = { shipped: '0'.repeat(16), fingerprint: 'f'.repeat(64), events: 3 }
  const code = text === null ? {} : { code: { 'order.ts': text.split('\n') } }
  return { orrery: 1, lab: labId, ...schedule, ...known, ...code }
}
const replayText = (text: string | null): string => JSON.stringify(replayWith(text))
const historyLine = (text: string): string =>
  `${JSON.stringify({ at, title: 'A run', verdict: '', failed: false, run: replayWith(text) })}\n`
const cardLine = (code: object): string => {
  const card = { lab, question: 'Why?', answer: 'Because.' }
  return `${JSON.stringify({ ...card, run: { ...schedule, ...code, event: 1, check: 'c' } })}\n`
}

async function importFiles(files: Readonly<Record<string, string>>): Promise<void> {
  await Promise.all(
    Object.entries(files).map(([file, text]) => client.restoreDataFile({ file, text })),
  )
}

async function importExport(files: Readonly<Record<string, string>>): Promise<void> {
  const bytes = new TextEncoder().encode(JSON.stringify({ orrery: 'data', format: 1, files }))
  await client.uploadImport({ offset: 0, bytes })
  await client.previewImport()
  expect(await client.applyImport()).toMatchObject({ remaining: 0, rejected: [] })
}

/** A copy of the shipped lab with some files replaced. */
function labFiles(changes: Readonly<Record<string, string>>): Record<string, string> {
  const shipped = ['note.md', 'lab.ts', 'checks.ts', 'exercises.ts', 'services/order.ts'].map(
    (file) => [file, readFileSync(path.join(fixture.patternsFolder, lab, file), 'utf8')],
  )
  const all = Object.entries({ ...Object.fromEntries(shipped), ...changes })
  return Object.fromEntries(all.map(([file, text]) => [`labs/my-outbox/${file}`, String(text)]))
}

async function approve(params: ApiParams<'reviewCode'>): Promise<void> {
  const { files } = await client.reviewCode(params)
  await client.approveCode({ lab: params.lab, hashes: files.map(({ hash }) => hash) })
}

/** Tries every method that runs service code. */
async function expectBlocked(params: Partial<ApiParams<'startRun'>>): Promise<void> {
  const request = { lab, ...schedule, ...params }
  const { code } = params
  const attempts: (() => Promise<unknown>)[] = [
    () => run(params),
    () => run({ ...params, host: 'threads' }),
    () => client.exportProject(request),
    () => client.prepareRun({ ...request, history: true }),
    () => client.startSweep({ ...request, mode: 'seeds', seeds: 2 }),
    () => client.startSweep({ ...request, mode: 'comparisons', seeds: 1 }),
  ]
  // An exercise has its own files, so it runs no variant of the lab's workspace.
  if (params.variant === undefined)
    attempts.push(() =>
      client.judgeExercise({ lab: request.lab, exercise: 'easy', ...(code && { code }) }),
    )
  for (const attempt of attempts) await expect(attempt()).rejects.toMatchObject(consentFailure)
  expect(wasSent('FOREIGN')).toBe(false)
}

describe('replays, history, and cards', () => {
  const code = { 'order.ts': foreign }
  const arrivals: Record<string, () => Promise<unknown>> = {
    'a dropped or chosen file': () => client.readReplay({ text: replayText(foreign) }),
    'a file from the operating system': async () => {
      write({ '../given.orrery': replayText(foreign) })
      const given = new Promise((resolve) => client.on('replayGiven', resolve))
      app.open([path.join(fixture.dataFolder, '../given.orrery')])
      await given
      await client.takeReplay()
    },
    'a file that was copied into runs/': async () => {
      await restart(() => write({ 'runs/copied.orrery': replayText(foreign) }))
      await client.readReplay({ file: 'copied.orrery' })
    },
    'a file that was saved without being run': async () =>
      client.readReplay(await client.keepReplay({ text: replayText(foreign) })),
    'an imported saved run': () => importFiles({ 'runs/theirs.orrery': replayText(foreign) }),
    'imported history': async () => {
      await importFiles({ 'history.jsonl': historyLine(foreign) })
      await client.readReplay({ at })
    },
    'a card that was imported in a batch': () =>
      importExport({ 'cards.jsonl': cardLine({ code }) }),
    'an imported backup': () =>
      importExport({
        'backups/import-2026-01-01T00-00-00-000Z/workspace/outbox/order.ts': foreign,
      }),
    'an imported lab in the bin': () => importExport({ 'bin/my-a/services/order.ts': foreign }),
    'an imported card': () => importFiles({ 'cards.jsonl': cardLine({ code }) }),
  }

  test.each(Object.keys(arrivals))('code in %s runs only after approval', async (name) => {
    await start()
    await arrivals[name]!()
    await expectBlocked({ code })
    await restart()
    await expectBlocked({ code })
    await approve({ lab, code })
    await restart()
    await run({ code })
    expect(wasSent('FOREIGN')).toBe(true)
  })

  test('the review is a diff, and changed code needs approval again', async () => {
    await start()
    await client.readReplay({ text: replayText(foreign) })
    const lines = [
      { sign: '-', text: '// naive order' },
      { sign: '+', text: foreign },
    ]
    expect(await client.reviewCode({ lab, variant: 'naive', code })).toMatchObject({
      files: [{ origin: 'run', file: 'order.ts', changes: [{ line: 1, lines }] }],
    })
    await approve({ lab, code })
    await client.readReplay({ text: replayText(`${foreign};`) })
    await expectBlocked({ code: { 'order.ts': `${foreign};` } })
  })

  test('a replay needs no approval without code, or with shipped or own code', async () => {
    await start({
      'workspace/outbox/order.ts': '// in the workspace',
      'runs/old.orrery': replayText('// saved before the upgrade'),
      'history.jsonl': historyLine('// in the history'),
    })
    const saved = await run({ code: { 'order.ts': '// saved after the upgrade' } })
    await client.replayText({ run: saved })
    await restart()
    await run({ code: { 'order.ts': '// sent by a program' } })
    const own = ['in the workspace', 'in the history', 'sent by a program', 'naive order']
    const texts = [...own, 'saved before the upgrade', 'saved after the upgrade']
    for (const text of [null, ...texts.map((comment) => `// ${comment}`)]) {
      const { replay } = await client.readReplay({ text: replayText(text) })
      expect(await client.reviewCode({ lab, code: replay.code }), `${text}`).toEqual({ files: [] })
      await run({ code: replay.code })
    }
  })

  test('saving the code of a replay and then editing it does not approve it', async () => {
    await start()
    await client.readReplay({ text: replayText(foreign) })
    await client.saveFile({ lab, file: 'order.ts', text: foreign })
    await client.saveFile({ lab, file: 'order.ts', text: `${foreign};` })
    await expectBlocked(await readSavedCode(client, lab))
  })

  test('the lab definition in an imported card needs approval', async () => {
    await start()
    await client.copyLab({ lab })
    const definition = { 'lab.ts': foreign }
    await importFiles({ 'cards.jsonl': cardLine({ definition }) })
    await expect(run({ lab: 'my-outbox', definition })).rejects.toMatchObject(consentFailure)
    expect(wasSent('FOREIGN')).toBe(false)
    await approve({ lab: 'my-outbox', definition })
    await run({ lab: 'my-outbox', definition })
    expect(wasSent('FOREIGN')).toBe(true)
  })
})

describe('imported workspace files', () => {
  const file = 'order.ts'
  const imported = { 'workspace/outbox/order.ts': foreign }

  test('keeps them pending through edits, restarts, and copies until they are approved', async () => {
    await start()
    await importFiles(imported)
    expect(await client.openLab({ lab })).toMatchObject({ needsConsent: true })
    await expectBlocked(await readSavedCode(client, lab))
    await expectBlocked({ ...userVariant, code: { [file]: `${foreign} ` } })
    await client.saveFile({ lab, file, text: `${foreign};` })
    await restart(() => write({ 'workspace/outbox/order.ts': `${foreign};;` }))
    await expectBlocked(await readSavedCode(client, lab))
    await expect(client.copyLab({ lab })).rejects.toMatchObject(consentFailure)
    await client.readReplay({ text: replayText(`${foreign};;`) })
    await expectBlocked({ code: { [file]: `${foreign};;` } })

    // The shipped code and a program's own code still run.
    await run()
    await run({ code: { [file]: '// sent by a program' } })

    await approve({ lab })
    write({ 'workspace/outbox/order.ts': `${foreign} // edited after the approval` })
    await run(await readSavedCode(client, lab))
    expect(wasSent('edited after the approval')).toBe(true)
  })

  test('an approval covers only the text that was reviewed', async () => {
    await start()
    await importFiles(imported)
    const { files } = await client.reviewCode({ lab })
    await importFiles({ 'workspace/outbox/order.ts': `${foreign};` })
    await client.approveCode({ lab, hashes: files.map(({ hash }) => hash) })
    await expectBlocked(await readSavedCode(client, lab))
  })

  test('undoing a discard leaves them pending, and new code in their place is trusted', async () => {
    await start()
    await importFiles(imported)
    const { removed } = await client.resetFile({ lab, file })
    await client.saveFile({ lab, file, text: removed[file]! })
    await expectBlocked(await readSavedCode(client, lab))
    await client.resetFile({ lab, file })
    await client.saveFile({ lab, file, text: '// typed' })
    await run(await readSavedCode(client, lab))
    expect(wasSent('// typed')).toBe(true)
  })

  test('needs no approval to import a backup of the current files', async () => {
    const data = { 'workspace/outbox/order.ts': '// mine', 'labs/my-a/lab.ts': '// my lab' }
    await start(data)
    await importFiles(data)
    expect(await client.reviewCode({ lab })).toEqual({ files: [] })
    expect(await client.reviewCode({ lab: 'my-a' })).toEqual({ files: [] })
  })
})

describe('imported labs', () => {
  const copy = 'my-outbox'

  test.each(['lab.ts', 'checks.ts', 'exercises.ts', 'services/order.ts', 'services/a,b.ts'])(
    'a lab with foreign code in %s is listed, but it is not described or run',
    async (file) => {
      await start()
      await importExport(labFiles({ [file]: foreign }))
      const listed = new Promise((resolve) =>
        client.on('labChanged', (summary) => summary.id === copy && resolve(summary)),
      )
      expect((await client.catalogue()).labs.map(({ id }) => id)).toEqual(['queue', lab, copy])
      const problem = { message: expect.stringContaining('has not been approved') }
      expect(await listed).toMatchObject({ description: null, problem })
      expect(await client.openLab({ lab: copy })).toMatchObject({ needsConsent: true })
      await client.find({ query: 'outbox', lab: null })
      await client.study()
      const solution = client.exerciseSolution({ lab: copy, exercise: 'easy' })
      await expect(solution).rejects.toMatchObject(consentFailure)
      await expect(client.copyLab({ lab: copy })).rejects.toMatchObject(consentFailure)
      await expectBlocked({ lab: copy })

      await approve({ lab: copy })
      const { summary, needsConsent } = await client.openLab({ lab: copy })
      expect([summary.problem, needsConsent, wasSent('FOREIGN')]).toEqual([null, false, true])
    },
  )

  test('editing, renaming, removing, and restoring a lab do not approve it', async () => {
    await start()
    await importFiles(labFiles({ 'lab.ts': foreign }))
    await expectBlocked({ lab: copy, definition: { 'lab.ts': `${foreign} ` } })
    await client.saveLabFile({ lab: copy, file: 'lab.ts', text: `${foreign};` })
    await client.renameLab({ lab: copy, title: 'Another title' })
    await client.removeLab({ lab: copy })
    await restart()
    await client.restoreLab({ lab: copy })
    await client.openLab({ lab: copy })
    await expectBlocked({ lab: copy })
  })

  test('a folder that is copied by hand stays pending, even with a byte order mark', async () => {
    await start()
    await importFiles(labFiles({ 'lab.ts': `\uFEFF${foreign}` }))
    const labs = path.join(fixture.dataFolder, 'labs')
    cpSync(path.join(labs, copy), path.join(labs, 'my-twin'), { recursive: true })
    await client.saveLabFile({ lab: 'my-twin', file: 'lab.ts', text: `${foreign};` })
    await expectBlocked({ lab: 'my-twin' })
  })

  test('the SQL queries of an imported lesson need approval, and its prose does not', async () => {
    await start()
    const note = readFileSync(path.join(fixture.patternsFolder, lab, 'note.md'), 'utf8')
    await importFiles(labFiles({ 'note.md': `${note}More prose.\n` }))
    expect(await client.reviewCode({ lab: copy })).toEqual({ files: [] })
    const figures = "figures:\n  - orders: select 'FOREIGN'\nmodels: []"
    await importFiles({ 'labs/my-outbox/note.md': note.replace('models: []', figures) })
    await expectBlocked({ lab: copy })
  })

  test('only the imported file of the user’s own lab needs approval', async () => {
    await start({ 'labs/my-a/lab.ts': '// mine', 'labs/my-b/lab.ts': '// also mine' })
    await importFiles({ 'labs/my-a/checks.ts': foreign })
    const { files } = await client.reviewCode({ lab: 'my-a' })
    expect(files.map(({ file }) => file)).toEqual(['checks.ts'])
    write({ 'labs/my-c/lab.ts': '// created in another editor' })
    await run({ lab: 'my-b' })
    await run({ lab: 'my-c' })
  })

  test('a lab with the ID of a shipped lab does not affect the shipped lab', async () => {
    await start()
    await importFiles({ 'labs/outbox/lab.ts': foreign })
    expect((await client.catalogue()).labs.map(({ id }) => id)).toEqual(['queue', lab])
    await run()
    expect(wasSent('FOREIGN')).toBe(false)
  })
})

describe('a data folder without a consent folder', () => {
  const code = { 'order.ts': `${foreign} // card` }
  const places = [{ lab: 'my-outbox' }, userVariant, { code }]
  const isAsking = async () => (await client.hasUnconfirmedCode({})).isUnconfirmed

  test.each([true, false])('asks until it is told whether the code is own: %s', async (isOwn) => {
    await startWithoutRecords({})
    expect(await isAsking()).toBe(false)
    await restart(() => {
      rmSync(path.join(fixture.dataFolder, 'consent'), { recursive: true })
      write(labFiles({ 'lab.ts': `${foreign} // lab` }))
      write({ 'workspace/outbox/order.ts': foreign, 'cards.jsonl': cardLine({ code }) })
    })
    for (const params of places) await expectBlocked(params)
    await restart()
    expect(await isAsking()).toBe(true)
    await client.confirmOwnCode({ isOwn })
    await client.confirmOwnCode({ isOwn: true })
    await restart()
    expect(await isAsking()).toBe(false)
    for (const params of places) await (isOwn ? run : expectBlocked)(params)
    expect(wasSent('FOREIGN')).toBe(isOwn)
  })
})

describe('consent records', () => {
  const damages: Record<string, (file: string) => void> = {
    truncated: (file) => writeFileSync(file, readFileSync(file, 'utf8').slice(0, 100)),
    'an empty object': (file) => writeFileSync(file, '{}'),
    deleted: (file) => rmSync(file),
    'valid JSON that lacks the pending code': (file) => {
      const records = JSON.parse(readFileSync(file, 'utf8'))
      writeFileSync(file, JSON.stringify({ ...records, pending: [], restricted: [] }))
    },
  }

  test.each(Object.keys(damages))('nothing is approved if the file is %s', async (name) => {
    await start()
    const code = { 'order.ts': `${foreign} // card` }
    await importFiles({
      ...labFiles({ 'lab.ts': `${foreign} // lab` }),
      'workspace/outbox/order.ts': foreign,
      'cards.jsonl': cardLine({ code }),
    })
    await restart(() => damages[name]!(getConsentRecordsPath(fixture.dataFolder)))
    const notice = new Promise((resolve) => client.on('notice', resolve))
    await run()
    expect(await notice).toMatchObject({ message: expect.stringContaining('missing or damaged') })
    await restart()
    for (const params of [{ lab: 'my-outbox' }, userVariant, { code }]) {
      await expectBlocked(params)
    }
    await approve({ lab })
    await run(await readSavedCode(client, lab))
  })

  test('does not allow reading or importing the records as a data file', async () => {
    await start({ 'notes/outbox.md': 'A note.' })
    const text = readFileSync(getConsentRecordsPath(fixture.dataFolder), 'utf8')
    expect(await client.dataFiles()).toMatchObject({ files: ['notes/outbox.md'] })
    for (const file of ['consent/records.json', 'CONSENT/records.json']) {
      await expect(client.readDataFile({ file })).rejects.toMatchObject({ code: 'invalid' })
      await expect(importFiles({ [file]: text })).rejects.toMatchObject({ code: 'invalid' })
    }
  })

  test('leaves the records out of an export', async () => {
    await start({ 'notes/outbox.md': 'A note.' })
    await client.startExport()
    const { bytes } = await client.readExport({ offset: 0 })
    const { files } = JSON.parse(new TextDecoder().decode(bytes))
    expect(Object.keys(files)).toEqual(['notes/outbox.md'])
  })

  test('an import writes no code if the records cannot be saved', async () => {
    await start()
    rmSync(path.join(fixture.dataFolder, 'consent'), { recursive: true })
    write({ consent: 'A file is in the way of the folder.' })
    for (let attempt = 0; attempt < 2; attempt++) {
      const importing = importFiles({ 'workspace/outbox/order.ts': foreign })
      await expect(importing).rejects.toMatchObject({ code: 'storage' })
    }
    expect(readdirSync(path.join(fixture.dataFolder, 'workspace'))).toEqual([])
    await client.readReplay({ text: replayText(foreign) })
    await expectBlocked({ code: { 'order.ts': foreign } })
  })
})

describe('modules', () => {
  const file = 'lib/retry.ts'

  test('a module in a replay needs approval and is shown as a new file', async () => {
    await start()
    const code = { [file]: foreign }
    await client.readReplay({
      text: JSON.stringify({ ...replayWith(null), code: { [file]: [foreign] } }),
    })
    await expectBlocked({ code })
    expect((await client.reviewCode({ lab, code })).files).toMatchObject([
      { origin: 'run', file, changes: [{ line: 1, lines: [{ sign: '+', text: foreign }] }] },
    ])
    await approve({ lab, code })
    await run({ code })
    expect(wasSent('FOREIGN')).toBe(true)
  })

  test('an imported workspace module needs approval, even after an edit', async () => {
    await start()
    await importExport({ [`workspace/${lab}/${file}`]: foreign })
    await client.saveFile({ lab, file, text: `${foreign}\n// edited` })
    expect((await client.openLab({ lab })).needsConsent).toBe(true)
    await expectBlocked(await readSavedCode(client, lab))
    await approve({ lab })
    await run(await readSavedCode(client, lab))
    expect(wasSent('FOREIGN')).toBe(true)
  })

  test('a module of an imported lab needs approval', async () => {
    await start()
    await importExport(labFiles({ [`services/${file}`]: foreign }))
    await expectBlocked({ lab: 'my-outbox' })
    const { files } = await client.reviewCode({ lab: 'my-outbox' })
    expect(files).toMatchObject([{ origin: 'lab', file: `services/${file}` }])
  })
})
