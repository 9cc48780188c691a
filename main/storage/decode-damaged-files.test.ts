import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { CustomLabStore } from '../labs/custom-labs.ts'
import { LabFolderReader } from '../labs/lab-folders.ts'
import { AtomicWriter } from './atomic-writer.ts'
import { JsonObjectFile } from './json-file.ts'
import { RunHistoryStore } from './run-history.ts'

let folder: string
beforeEach(() => {
  folder = createTestFolder('orrery-damaged-')
})

const readBackups = (where: string) =>
  readdirSync(where)
    .filter((name) => name.includes('.as-it-was-'))
    .map((name) => readFileSync(path.join(where, name)))

const answers = '{"Größe “x”": 1, "Höhe": 2}'
test.each([
  ['truncated UTF-8', Buffer.from(answers).subarray(0, -8)],
  ['truncated UTF-16', Buffer.from(`\uFEFF${answers}`, 'utf16le').subarray(0, -15)],
  ['an invalid escape in a key', Buffer.from('{"a\\x": 2, "Größe “x”": 1}')],
])('damaged JSON: %s leaves the other entries intact', async (_, bytes) => {
  const file = path.join(folder, 'answers.json')
  writeFileSync(file, bytes)
  const entries = new JsonObjectFile(file, new AtomicWriter(), () => {})
  await entries.change({ added: 3 })
  expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual({ 'Größe “x”': 1, added: 3 })
  expect(readBackups(folder)).toEqual([bytes])
})

test('damaged history: a truncated character hides only its own run', () => {
  const run = { orrery: 1, lab: 'retry' }
  const entry = { at: '2026-01-01T00:00:00Z', title: 'Köln', verdict: '', failed: false, run }
  const line = Buffer.from(`${JSON.stringify(entry)}\n`)
  const truncated = line.subarray(0, line.indexOf('ö') + 1)
  writeFileSync(path.join(folder, 'history.jsonl'), Buffer.concat([line, truncated]))
  expect(new RunHistoryStore(folder).list()).toMatchObject([{ title: 'Köln' }])
})

test('damaged lab: saving over a Latin-1 file keeps a copy that is not part of the lab', async () => {
  const lab = path.join(folder, 'labs/my-retry')
  mkdirSync(lab, { recursive: true })
  const original = Buffer.from('// Köln', 'latin1')
  writeFileSync(path.join(lab, 'lab.ts'), original)
  const own = new CustomLabStore(folder)
  await own.save('my-retry', 'lab.ts', '// first')
  await own.save('my-retry', 'lab.ts', '// second')
  expect(readBackups(lab)).toEqual([original])
  const { files } = new LabFolderReader(own.folder, own).read('my-retry')!
  expect(files.files).toEqual({ 'lab.ts': '// second' })
})
