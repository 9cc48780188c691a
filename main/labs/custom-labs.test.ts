import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { parseNote } from '../../app/model/lab/parse-note.ts'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { CustomLabStore } from './custom-labs.ts'

let data: string
beforeEach(() => {
  data = createTestFolder('orrery-own-')
})

const frontMatter =
  'summary: s\nchapter: Traffic\nafter: []\nsources: []\nmodels: []\ndoesNotModel: []'
const retry = {
  id: 'retry',
  files: { 'lab.ts': 'lab', 'note.md': `---\ntitle: "Retry"\n${frontMatter}\n---\n# Retry\n` },
}
const readTitle = (lab: string) => {
  const note = parseNote(readFileSync(path.join(data, 'labs', lab, 'note.md'), 'utf8'))
  return note.ok ? note.value.title : note.problems
}

test('gives concurrent copies distinct IDs that have not been used before', async () => {
  const store = new CustomLabStore(data)
  const isKnown = (id: string) => id === 'my-retry-2'
  const copies = await Promise.all([1, 2, 3].map(() => store.copy(retry, {}, isKnown)))
  expect(copies.map(({ lab }) => lab)).toEqual(['my-retry', 'my-retry-3', 'my-retry-4'])
  expect(readdirSync(path.join(data, 'labs')).sort()).toEqual(copies.map(({ lab }) => lab))
  expect(readTitle('my-retry')).toBe('Retry (copy)')
})

test.each(['Patience', 'What "retry" costs: $1, twice', "'tis retried"])(
  'renames a lab to %s',
  async (title) => {
    const store = new CustomLabStore(data)
    await store.copy(retry, {})
    const note = readFileSync(path.join(data, 'labs/my-retry/note.md'), 'utf8')
    await store.rename('my-retry', { 'note.md': note }, title)
    expect(readTitle('my-retry')).toBe(title)
  },
)

test('moves a removed lab to the bin without overwriting an older one, and restores it', async () => {
  const store = new CustomLabStore(data)
  mkdirSync(path.join(data, 'bin', 'my-retry'), { recursive: true })
  writeFileSync(path.join(data, 'bin', 'my-retry', 'old.txt'), 'old')
  await store.copy({ ...retry, id: 'my-retry' }, {})
  expect(readdirSync(path.join(data, 'labs'))).toEqual(['my-retry-2'])
  mkdirSync(path.join(data, 'labs', 'my-retry'))
  writeFileSync(path.join(data, 'labs', 'my-retry', 'lab.ts'), 'by hand')
  await store.remove('my-retry')
  expect([store.has('my-retry'), readdirSync(path.join(data, 'bin')).length]).toEqual([false, 2])
  await store.restore('my-retry')
  expect(readFileSync(path.join(data, 'labs/my-retry/lab.ts'), 'utf8')).toBe('by hand')
  await expect(store.restore('my-retry')).rejects.toMatchObject({ code: 'invalid' })
  await expect(store.restore('my-saga')).rejects.toMatchObject({ code: 'not-found' })
})

test('includes changes that are not on disk yet', async () => {
  const store = new CustomLabStore(data)
  await store.copy(retry, {})
  const saving = store.save('my-retry', 'lab.ts', 'newer')
  expect(store.withUnsaved('my-retry', { 'lab.ts': 'lab' })).toEqual({ 'lab.ts': 'newer' })
  await saving
  expect(readFileSync(path.join(data, 'labs/my-retry/lab.ts'), 'utf8')).toBe('newer')
})
