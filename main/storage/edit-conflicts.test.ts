/** A save never destroys a version of a file that its author has not seen. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import type { FileSaveConflictEvent } from '../../app/contract/api.ts'
import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { CustomLabStore } from '../labs/custom-labs.ts'
import { AtomicWriter } from './atomic-writer.ts'
import { UserFiles } from './user-files.ts'

let folder: string
let writer: AtomicWriter
let files: UserFiles
let labs: CustomLabStore
let conflicts: FileSaveConflictEvent[]

beforeEach(() => {
  folder = createTestFolder('orrery-conflicts-')
  conflicts = []
  const broadcast: EmitApiEvent = (event, payload) => {
    if (event === 'fileConflict') conflicts.push(payload as FileSaveConflictEvent)
  }
  // The clock never fires, so a write stays pending until the test flushes it.
  writer = new AtomicWriter({ now: () => 0, after: () => () => {} })
  files = new UserFiles(folder, broadcast, writer)
  labs = new CustomLabStore(folder, writer, broadcast)
})

const read = (file: string): string => readFileSync(path.resolve(folder, file), 'utf8')
const copies = (): string[] => conflicts.map(({ copy }) => read(copy))

function writeExternally(file: string, content: string | Buffer): void {
  mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
  writeFileSync(path.join(folder, file), content)
}

type Save = (text: string, baseHash?: string | null) => Promise<void>
const kinds: [file: string, save: Save][] = [
  ['workspace/retry/app.ts', (text, base) => files.saveEdit('retry', 'app.ts', text, base)],
  ['notes/retry.md', (text, base) => files.saveNote('retry', text, base)],
  ['labs/my-retry/lab.ts', (text, base) => labs.save('my-retry', 'lab.ts', text, base)],
]

test.each(kinds)('%s: consecutive saves from one window make no copy', async (file, save) => {
  void save('a', null)
  void save('ab', hashText('a'))
  const flushing = writer.flush()
  void save('abc', hashText('ab'))
  await flushing
  await writer.flush()
  expect([read(file), copies()]).toEqual(['abc', []])
})

test.each(kinds)('%s: an external edit is kept in a copy', async (file, save) => {
  writeExternally(file, 'external')
  void save('window', hashText('start'))
  await writer.flush()
  expect([read(file), copies()]).toEqual(['window', ['external']])
})

test.each(kinds)('%s: the pending text of another window is kept', async (file, save) => {
  void save('first', null)
  void save('second', null)
  void save('third', hashText('first'))
  await writer.flush()
  expect([read(file), copies()]).toEqual(['third', ['first', 'second']])
})

test.each(kinds)('%s: an external edit during the write delay is kept', async (file, save) => {
  writeExternally(file, 'start')
  void save('window', hashText('start'))
  writeExternally(file, 'external')
  await writer.flush()
  void save('at exit', hashText('window'))
  writeExternally(file, 'external again')
  writer.flushNow()
  expect([read(file), copies()]).toEqual(['at exit', ['external', 'external again']])
})

test.each(kinds)('%s: a save without a hash replaces the file', async (file, save) => {
  writeExternally(file, 'start')
  void save('script')
  await writer.flush()
  expect([read(file), copies()]).toEqual(['script', []])
})

test.each(kinds)('%s: encoding and line endings are not a conflict', async (file, save) => {
  writeExternally(file, Buffer.from('\uFEFFa\r\nb', 'utf16le'))
  void save('a\nbc', hashText('a\nb'))
  await writer.flush()
  expect([read(file), copies()]).toEqual(['a\nbc', []])
})

test('a reset keeps the files that the window has not seen', async () => {
  writeExternally('workspace/retry/seen.ts', 'seen')
  writeExternally('workspace/retry/changed.ts', 'changed')
  writeExternally('workspace/retry/new.ts', 'new')
  const baseHashes = { 'seen.ts': hashText('seen'), 'changed.ts': hashText('old') }
  await files.removeEdits('retry', undefined, baseHashes)
  await writer.flush()
  expect(await files.edits('retry')).toEqual({})
  expect(copies().sort()).toEqual(['changed', 'new'])
})

test('clearing a note or deleting a service keeps a newer version', async () => {
  writeExternally('notes/retry.md', 'newer note')
  writeExternally('labs/my-retry/services/app.ts', 'newer service')
  void files.saveNote('retry', '', hashText('old'))
  void labs.save('my-retry', 'services/app.ts', null, hashText('old'))
  await writer.flush()
  expect(copies()).toEqual(['newer note', 'newer service'])
  expect(existsSync(path.join(folder, 'notes/retry.md'))).toBe(false)
  expect(readdirSync(path.join(folder, 'labs/my-retry'), { recursive: true })).toEqual(['services'])
})

test('a save fails if the other version cannot be copied', async () => {
  writeExternally('labs/my-retry/lab.ts', 'external')
  writeExternally('bin', 'a file in the place of the folder')
  const saved = labs.save('my-retry', 'lab.ts', 'window', null)
  await expect(Promise.all([saved, writer.flush()])).rejects.toMatchObject({ code: 'storage' })
  expect(labs.readFile('my-retry', 'lab.ts')).toBe('window')
  expect(read('labs/my-retry/lab.ts')).toBe('external')
})
