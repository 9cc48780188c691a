import { readdirSync, readFileSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import type { ApiCallerWindow } from '../../app/contract/dispatcher.ts'
import type { ImportSummary } from '../../app/contract/import-export.ts'
import { requiresLinux } from '../../tests/support/prerequisites.ts'
import { createTestFolder, writeFiles } from '../../tests/support/temporary-files.ts'
import { createImportExportHandlers } from '../handlers/import-export.ts'
import { AtomicWriter } from '../storage/atomic-writer.ts'
import type { BeforeImportHook } from './before-import-hook.ts'

type Files = Readonly<Record<string, string | Buffer>>

const stamp = '2026-01-02T03-04-05-678Z'
const latin1 = (text: string) => Buffer.from(text, 'latin1')
const toExport = (files: Readonly<Record<string, string>>) =>
  Buffer.from(JSON.stringify({ orrery: 'data', format: 1, files }))
const toBuffers = (files: Files) =>
  Object.fromEntries(Object.entries(files).map(([file, content]) => [file, Buffer.from(content)]))
const getActions = ({ files, rejected }: ImportSummary) =>
  Object.fromEntries([
    ...files.map(({ file, action }) => [file, action]),
    ...rejected.map(({ file, reason }) => [file, reason]),
  ])

function readTree(folder: string): Record<string, Buffer> {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true })
  const files = entries
    .filter((item) => item.isFile())
    .map((item) => path.join(item.parentPath, item.name))
  return Object.fromEntries(
    files.map((file) => [path.relative(folder, file).replaceAll('\\', '/'), readFileSync(file)]),
  )
}

function createFolder(files: Files = {}, hook?: BeforeImportHook) {
  const folder = createTestFolder('orrery-import-')
  writeFiles(folder, files)
  // The timers of this writer never fire, so an import that waited for one would never finish.
  const writer = new AtomicWriter({ now: () => 0, after: () => () => {} })
  const handlers = createImportExportHandlers(folder, writer, () => writer.flush(), hook)
  const caller: ApiCallerWindow = { emit: () => {}, onDisconnect: () => {} }
  const preview = async (bytes: Buffer) => {
    await handlers.uploadImport({ offset: 0, bytes }, caller)
    return handlers.previewImport({}, caller)
  }
  const applyBatch = async () => handlers.applyImport({}, caller)
  const importAll = async (bytes: Buffer) => {
    const previewed = await preview(bytes)
    let batch = await applyBatch()
    while (batch.remaining > 0) batch = await applyBatch()
    return { actions: getActions(previewed), backupFolder: batch.backupFolder }
  }
  const exportAll = async () => {
    const { sizeBytes, omitted } = await handlers.startExport({}, caller)
    let bytes = Buffer.alloc(0)
    while (bytes.length < sizeBytes) {
      const chunk = await handlers.readExport({ offset: bytes.length }, caller)
      bytes = Buffer.concat([bytes, chunk.bytes])
    }
    return { bytes, omitted }
  }
  const read = (file: string) => readFileSync(path.join(folder, file), 'utf8')
  return { folder, writer, handlers, caller, preview, applyBatch, importAll, exportAll, read }
}

test('import: a JSON file in another encoding is never merged', async () => {
  const [mine, theirs] = ['{"a":{}}', latin1('{"Größe":{}}')]
  const { bytes } = await createFolder({ 'answers.json': theirs }).exportAll()
  const target = createFolder({ 'answers.json': mine })
  await target.importAll(bytes)
  expect(target.read('answers.json')).toBe(mine)
})

test('import: every kind of file makes the round trip byte for byte', async () => {
  const files = {
    'answers.json': latin1('{"retry":{"Größe?":{"said":"a","shown":null}}}'),
    [`backups/import-${stamp}/notes/retry.md`]: 'backed up',
    [`bin/my-a.as-it-was-${stamp}/lab.ts`]: '// removed earlier',
    'bin/my-a/services/shop.ts': '// removed',
    'labs/my-b/naive/cart,coupon@v2.ts': '\uFEFF// with a byte order mark',
    [`labs/my-b/lab.ts.as-it-was-${stamp}`]: '// copy',
    'notes/empty.md': '',
    'notes/Köln am Rhein.md': Buffer.from('\uFEFFKöln', 'utf16le'),
    'notes/retry.md': latin1('Größe'),
    [`progress.as-it-was-${stamp}.json`]: 'null',
    [`progress.as-it-was-${stamp}.json.as-it-was-${stamp}`]: '[]',
    'reviews.jsonl': latin1('{"at":"2026"}\r\n{"q":"\xC3'),
    'runs/a b.orrery': '{}',
    'workspace/retry/shop.ts': '// mine',
  }
  const local = { 'cache/a.json': '', 'consent/a': '', 'electron/a': '', 'instance.json': '' }
  const { bytes, omitted } = await createFolder({ ...files, ...local }).exportAll()
  expect(omitted).toEqual([])
  const target = createFolder()
  expect((await target.importAll(bytes)).backupFolder).toBeNull()
  expect(readTree(target.folder)).toEqual(toBuffers(files))
  const again = await target.importAll(bytes)
  expect(new Set(Object.values(again.actions))).toEqual(new Set(['unchanged']))
})

test('import: the preview writes nothing, and the import backs up what it changes', async () => {
  const changing = {
    'answers.json': '{"retry":{"Why?":{"said":"mine","shown":null}}}',
    'exercises.json': 'null',
    'notes/retry.md': latin1('Größe'),
    'reviews.jsonl': latin1('{"at":"3"}\n{"at":"1"}\n{"q":"\xC3'),
  }
  const existing = { ...changing, 'progress.json': '{"retry":"passed"}', 'preferences.json': '{}' }
  const { folder, preview, importAll, read } = createFolder(existing)
  const bytes = toExport({
    'answers.json': '{"retry":{"Why?":{"said":"theirs","shown":null}}}',
    'exercises.json': '{"retry":{}}',
    'notes/retry.md': 'theirs',
    'notes/saga.md': 'new',
    'preferences.json': 'null',
    'progress.json': '{"retry":"run"}',
    'reviews.jsonl': '{"at":"2"}\n{"at":"1"}\n',
  })
  expect(getActions(await preview(bytes))).toEqual({
    'answers.json': 'merged',
    'exercises.json': 'replaced',
    'notes/retry.md': 'replaced',
    'notes/saga.md': 'added',
    'preferences.json': 'malformed',
    'progress.json': 'unchanged',
    'reviews.jsonl': 'merged',
  })
  expect(readTree(folder)).toEqual(toBuffers(existing))
  const { backupFolder } = await importAll(bytes)
  expect(readTree(backupFolder!)).toEqual(toBuffers(changing))
  expect(readTree(folder)['reviews.jsonl']).toEqual(
    latin1('{"at":"1"}\n{"at":"2"}\n{"at":"3"}\n{"q":"\xC3\n'),
  )
  expect(JSON.parse(read('answers.json')).retry['Why?'].said).toBe('theirs')
  expect([read('notes/retry.md'), read('preferences.json')]).toEqual(['theirs', '{}'])
})

test('import: an entry of the wrong shape erases nothing, and cards are not doubled', async () => {
  const card = (answer: string) => `${JSON.stringify({ lab: 'retry', question: 'Why?', answer })}\n`
  const { importAll, read } = createFolder({
    'exercises.json': '{"retry":{"a":"2026"},}',
    'cards.jsonl': card('mine'),
  })
  await importAll(
    toExport({ 'exercises.json': '{"retry":null,"saga":{}}', 'cards.jsonl': card('theirs') }),
  )
  expect(JSON.parse(read('exercises.json'))).toEqual({ retry: { a: '2026' }, saga: {} })
  expect(read('cards.jsonl')).toBe(card('theirs'))
})

test('restoreDataFile: it keeps the bytes of a file that is not text, and rejects null', async () => {
  const existing = { 'notes/retry.md': latin1('Größe'), 'progress.json': '{"retry":"run"}' }
  const { folder, handlers, caller, read } = createFolder(existing)
  const restore = (file: string, text: string) => handlers.restoreDataFile({ file, text }, caller)
  expect(await restore('notes/retry.md', 'theirs')).toEqual({ did: 'replaced' })
  const copies = Object.entries(readTree(folder)).filter(([file]) => file.includes('as-it-was'))
  expect(copies.map(([, bytes]) => bytes)).toEqual([existing['notes/retry.md']])
  await expect(restore('progress.json', 'null')).rejects.toThrow('does not contain a JSON object')
  expect(read('progress.json')).toBe(existing['progress.json'])
})

test('import: unknown, unsafe, and colliding names are rejected one by one', async () => {
  const expected = {
    '../x.json': 'unsafe-name',
    '/notes/x.md': 'unsafe-name',
    'notes\\x.md': 'unsafe-name',
    'notes/CON.md': 'unsafe-name',
    'labs/nul/lab.ts': 'unsafe-name',
    'notes/x.md.': 'unsafe-name',
    'notes/x.md ': 'unsafe-name',
    'notes/a:b.md': 'unsafe-name',
    [`notes/${'ö'.repeat(127)}.md`]: 'unsafe-name',
    [`backups/import-${stamp}/../../x.md`]: 'unsafe-name',
    'INSTANCE.json': 'unknown-file',
    'Progress.json': 'unknown-file',
    'package.json': 'unknown-file',
    'consent/approved.json': 'unknown-file',
    'labs/my-a/run.exe': 'unknown-file',
    [`labs/my-a/run.exe.as-it-was-${stamp}`]: 'unknown-file',
    [`backups/import-${stamp}/run.exe`]: 'unknown-file',
    'notes/Retry.md': 'name-collision',
    'notes/Saga.md': 'name-collision',
    'notes/ko\u0308ln.md': 'name-collision',
    'labs/my-a/Services/a.ts': 'name-collision',
    'notes/saga.md': 'added',
    'notes/köln.md': 'added',
    'labs/my-a/services/b.ts': 'added',
  }
  const { folder, importAll } = createFolder({ 'notes/retry.md': 'mine' })
  const bytes = toExport(Object.fromEntries(Object.keys(expected).map((file) => [file, 'x'])))
  expect((await importAll(bytes)).actions).toEqual(expected)
  expect(Object.keys(readTree(folder))).toHaveLength(4)
})

test.runIf(requiresLinux())(
  'export: it names what it leaves out, and the import accepts all the rest',
  async () => {
    const source = createFolder({
      'labs/my-a/.git/HEAD': '',
      'labs/my-a/run.exe': '',
      'notes/.DS_Store': '',
      'notes/CON.md': '',
      'notes/Retry.md': '',
      'notes/retry.md': '',
      'progress.json': 'null',
      'photos/a.png': '',
    })
    symlinkSync('retry.md', path.join(source.folder, 'notes/linked.md'))
    symlinkSync('missing', path.join(source.folder, 'notes/dangling.md'))
    const { bytes, omitted } = await source.exportAll()
    expect(getActions({ files: [], rejected: omitted })).toEqual({
      'labs/my-a/.git/': 'unknown-file',
      'labs/my-a/run.exe': 'unknown-file',
      'notes/CON.md': 'unsafe-name',
      'notes/Retry.md': 'name-collision',
      'notes/dangling.md': 'unreadable',
      'photos/': 'unknown-file',
    })
    expect(Object.entries((await createFolder().importAll(bytes)).actions)).toEqual([
      ['notes/linked.md', 'added'],
      ['notes/retry.md', 'added'],
      [expect.stringMatching(/^progress\.json\.as-it-was-/), 'added'],
    ])
  },
)

test('import: the preview finds code in every kind of file that can hold it', async () => {
  const run = { code: { 'shop.ts': ['// theirs'] } }
  const input = { kind: 'send', to: 'shop', atMs: 0, sql: 'delete from orders' }
  const withCode = {
    'bin/my-a/lab.ts': '',
    'cards.jsonl': JSON.stringify({ run }),
    'history.jsonl': JSON.stringify({ run }),
    'inputs.jsonl': JSON.stringify({ id: 'a', lab: 'retry', input }),
    'labs/my-a/lab.ts': '',
    'labs/my-a/note.md': readFileSync('patterns/ambassador/note.md', 'utf8'),
    'labs/my-a/services/shop.cjs': '',
    'runs/edited.orrery': JSON.stringify(run),
    'runs/sent.orrery': JSON.stringify({ faults: [input] }),
    'workspace/retry/shop.ts': '',
  }
  const unchanged = { 'workspace/saga/shop.ts': '// mine' }
  const without = { ...unchanged, 'runs/plain.orrery': '{"code":{}}', 'notes/a.md': '' }
  const { files } = await createFolder(unchanged).preview(toExport({ ...withCode, ...without }))
  expect(files.filter((item) => item.hasCode).map((item) => item.file)).toEqual(
    Object.keys(withCode),
  )
})

test('import: the hook sees every accepted file before anything is written', async () => {
  const existing = { 'notes/a.md': 'mine' }
  const hook = vi.fn<BeforeImportHook>(async () => {
    await new Promise(setImmediate)
    throw new Error('The hook failed.')
  })
  const { folder, handlers, caller, preview, applyBatch } = createFolder(existing, hook)
  await preview(toExport({ 'notes/a.md': 'theirs', 'labs/my-a/lab.ts': '\uFEFF//', 'x.exe': '' }))
  expect(hook).not.toHaveBeenCalled()
  await expect(applyBatch()).rejects.toThrow('The hook failed.')
  await expect(applyBatch()).rejects.toThrow('The hook failed.')
  expect(hook).toHaveBeenCalledExactlyOnceWith([
    { file: 'labs/my-a/lab.ts', text: '\uFEFF//', existingText: null },
    { file: 'notes/a.md', text: 'theirs', existingText: 'mine' },
  ])
  const restoring = handlers.restoreDataFile({ file: 'notes/b.md', text: '' }, caller)
  await expect(restoring).rejects.toThrow('The hook failed.')
  expect(readTree(folder)).toEqual(toBuffers(existing))
})

test('import: stopping after a batch leaves whole labs, and a second import finishes', async () => {
  const names = ['lab.ts', 'checks.ts', 'exercises.ts', 'note.md', 'cards.md', 'services/a.ts']
  const files = Array.from({ length: 10 }, (_, lab) =>
    names.map((item) => `labs/my-${lab}/${item}`),
  )
  const bytes = toExport(Object.fromEntries(files.flat().map((file) => [file, file])))
  const { folder, handlers, caller, preview, applyBatch, importAll } = createFolder()
  await preview(bytes)
  expect((await applyBatch()).remaining).toBe(30)
  await handlers.closeImport({}, caller)
  await expect(applyBatch()).rejects.toMatchObject({ code: 'not-found' })
  expect(readdirSync(path.join(folder, 'labs'))).toHaveLength(5)
  await importAll(bytes)
  expect(Object.keys(readTree(folder))).toHaveLength(60)
})

test('import: changes made after the preview are merged or backed up', async () => {
  const { folder, writer, preview, applyBatch, read } = createFolder()
  await preview(toExport({ 'notes/a.md': 'theirs', 'reviews.jsonl': '{"at":"1"}\n' }))
  void writer.save(path.join(folder, 'notes/a.md'), 'typed later')
  void writer.save(path.join(folder, 'reviews.jsonl'), '{"at":"2"}\n')
  const batch = await applyBatch()
  expect(getActions(batch)).toEqual({ 'notes/a.md': 'replaced', 'reviews.jsonl': 'merged' })
  expect(readTree(batch.backupFolder!)['notes/a.md']).toEqual(Buffer.from('typed later'))
  expect(read('reviews.jsonl')).toBe('{"at":"1"}\n{"at":"2"}\n')
})

test('import: a file stays if it cannot be read or backed up, or has unsaved changes', async () => {
  const existing = { backups: 'not a folder', 'notes/a.md': 'mine', 'notes/b.md/c': '' }
  const { folder, preview, applyBatch, read } = createFolder(existing)
  const stuck = new AtomicWriter({ now: () => 0, after: () => () => {} })
  void stuck.save(path.join(folder, 'notes/c.md'), 'unsaved')
  const notes = ['a', 'b', 'c', 'd'].map((name) => [`notes/${name}.md`, 'theirs'])
  const { rejected } = await preview(toExport(Object.fromEntries(notes)))
  expect(rejected).toEqual([{ file: 'notes/b.md', reason: 'unreadable', detail: 'it is a folder' }])
  const batch = await applyBatch()
  expect(getActions(batch)).toEqual({
    'notes/a.md': 'write-failed',
    'notes/c.md': 'write-failed',
    'notes/d.md': 'added',
  })
  expect([read('notes/a.md'), batch.backupFolder]).toEqual(['mine', null])
})

test('import: an export of release 57951d8 imports whole, and exports as it was', async () => {
  const released = readFileSync('tests/compatibility/57951d8/export.json')
  const { folder, importAll, exportAll } = createFolder()
  await importAll(released)
  expect(readTree(folder)).toEqual(toBuffers(JSON.parse(released.toString()).files))
  const { modified, ...exported } = JSON.parse((await exportAll()).bytes.toString())
  expect(exported).toEqual(JSON.parse(released.toString()))
  expect(Object.keys(modified)).toEqual(Object.keys(exported.files))
})
