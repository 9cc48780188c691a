import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { parseNote } from '../../app/lab/parse-note.ts'
import { OwnLabs } from './custom-labs.ts'

let data: string
beforeEach(() => {
  data = mkdtempSync(path.join(os.tmpdir(), 'orrery-own-'))
})
afterEach(() => rmSync(data, { recursive: true, force: true }))

const head = 'summary: s\nchapter: Traffic\nafter: []\nsources: []\nmodels: []\ndoesNotModel: []'
const retry = {
  id: 'retry',
  files: { 'lab.ts': 'lab', 'note.md': `---\ntitle: "Retry"\n${head}\n---\n# Retry\n` },
}
const titleNow = (lab: string) => {
  const note = parseNote(readFileSync(path.join(data, 'labs', lab, 'note.md'), 'utf8'))
  return note.ok ? note.value.title : note.problems
}

test('own labs: copies made at once have names of their own, and none that was used', async () => {
  const own = new OwnLabs(data)
  const isKnown = (id: string) => id === 'my-retry-2'
  const copies = await Promise.all([1, 2, 3].map(() => own.copy(retry, {}, isKnown)))
  expect(copies.map(({ lab }) => lab)).toEqual(['my-retry', 'my-retry-3', 'my-retry-4'])
  expect(readdirSync(path.join(data, 'labs')).sort()).toEqual(copies.map(({ lab }) => lab))
  expect(titleNow('my-retry')).toBe('Retry, my way')
})

test.each(['Patience', 'What "retry" costs: $1, twice', "'tis retried"])(
  'own labs: one is called %s',
  async (title) => {
    const own = new OwnLabs(data)
    await own.copy(retry, {})
    const note = readFileSync(path.join(data, 'labs/my-retry/note.md'), 'utf8')
    await own.rename('my-retry', { 'note.md': note }, title)
    expect(titleNow('my-retry')).toBe(title)
  },
)

test('own labs: a removed one lies in the bin, beside what was there, and comes back', async () => {
  const own = new OwnLabs(data)
  mkdirSync(path.join(data, 'bin', 'my-retry'), { recursive: true })
  writeFileSync(path.join(data, 'bin', 'my-retry', 'old.txt'), 'old')
  await own.copy({ ...retry, id: 'my-retry' }, {})
  expect(readdirSync(path.join(data, 'labs'))).toEqual(['my-retry-2'])
  mkdirSync(path.join(data, 'labs', 'my-retry'))
  writeFileSync(path.join(data, 'labs', 'my-retry', 'lab.ts'), 'by hand')
  await own.remove('my-retry')
  expect([own.has('my-retry'), readdirSync(path.join(data, 'bin')).length]).toEqual([false, 2])
  await own.restore('my-retry')
  expect(readFileSync(path.join(data, 'labs/my-retry/lab.ts'), 'utf8')).toBe('by hand')
  await expect(own.restore('my-retry')).rejects.toMatchObject({ code: 'invalid' })
  await expect(own.restore('my-saga')).rejects.toMatchObject({ code: 'not-found' })
})

test('own labs: what the disk does not have yet is there', async () => {
  const own = new OwnLabs(data)
  await own.copy(retry, {})
  const saving = own.save('my-retry', 'lab.ts', 'newer')
  expect(own.withUnsaved('my-retry', { 'lab.ts': 'lab' })).toEqual({ 'lab.ts': 'newer' })
  await saving
  expect(readFileSync(path.join(data, 'labs/my-retry/lab.ts'), 'utf8')).toBe('newer')
})
