import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { isDataFile } from '../../app/contract/import-export.ts'
import { createTestFolder, writeFiles } from '../../tests/support/temporary-files.ts'
import { AtomicWriter } from '../storage/atomic-writer.ts'
import { createImportExportHandlers } from './import-export.ts'

function dataFolder(files: Record<string, string | Buffer>) {
  const folder = createTestFolder('orrery-data-')
  writeFiles(folder, files)
  // These methods do not use the caller.
  const handlers = createImportExportHandlers(folder, new AtomicWriter(), async () => {})
  const call = <Answer>(method: keyof typeof handlers, params: object) =>
    Promise.resolve((handlers[method] as (params: object) => Answer | Promise<Answer>)(params))
  const read = (file: string) => readFileSync(path.join(folder, file), 'utf8')
  return { folder, call, read }
}

test('copies all user files, and no other files, to another data folder', async () => {
  const files = {
    'workspace/retry/shop.ts': 'mine',
    'notes/retry.md': 'Größe “x”\n',
    'runs/a b.orrery': '{}',
    'progress.json': '{"retry":"run"}',
    'reviews.jsonl': '{"at":"2026-01-01"}\n',
  }
  const old = dataFolder({ ...files, 'cache/descriptions.json': '[]', '.lock': 'x', lock: 'y' })
  const { files: names } = await old.call<{ files: string[] }>('dataFiles', {})
  expect(names).toEqual(Object.keys(files).sort())
  const fresh = dataFolder({})
  for (const file of names) {
    const { text } = await old.call<{ text: string }>('readDataFile', { file })
    expect(await fresh.call('restoreDataFile', { file, text })).toEqual({ did: 'added' })
    expect(fresh.read(file)).toBe(old.read(file))
    expect(await fresh.call('restoreDataFile', { file, text })).toEqual({ did: 'same' })
  }
})

test('merges an imported file with an existing one or backs up the existing one', async () => {
  const { folder, call, read } = dataFolder({
    'progress.json': '{"retry":"passed","saga":"opened"}',
    'exercises.json': '{"retry":{"a":"2026-02-02"}}',
    'reviews.jsonl': '{"at":"2026-03-01"}\n{"at":"2026-01-01"}\nhalf a li',
    'notes/retry.md': 'of here',
  })
  const restore = (file: string, text: string) => call('restoreDataFile', { file, text })
  await restore('progress.json', '{"retry":"run","saga":"run","cqrs":"opened"}')
  expect(JSON.parse(read('progress.json'))).toEqual({
    retry: 'passed',
    saga: 'run',
    cqrs: 'opened',
  })
  await restore('exercises.json', '{"retry":{"b":"2026-01-01"}}')
  expect(JSON.parse(read('exercises.json')).retry).toEqual({ a: '2026-02-02', b: '2026-01-01' })
  await restore('reviews.jsonl', '{"at":"2026-02-01"}\n{"at":"2026-01-01"}\n')
  expect(read('reviews.jsonl').split('\n').slice(0, 4)).toEqual([
    'half a li',
    ...['{"at":"2026-01-01"}', '{"at":"2026-02-01"}', '{"at":"2026-03-01"}'],
  ])
  expect(await restore('notes/retry.md', 'of there')).toEqual({ did: 'replaced' })
  const backup = readdirSync(path.join(folder, 'notes')).find((name) => name !== 'retry.md')!
  expect([read('notes/retry.md'), read(`notes/${backup}`)]).toEqual(['of there', 'of here'])
})

test("rejects paths outside the user's data", () => {
  for (const file of [
    '../x.json',
    'notes/../../x.md',
    '/etc/x.json',
    'a\\b.json',
    'cache/x.json',
    'instance.json',
    'lock',
  ])
    expect(isDataFile(file), file).toBe(false)
})
