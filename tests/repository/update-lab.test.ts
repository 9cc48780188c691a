/** Tests the decisions of `npm run lab:update`. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { spreadSharedFiles } from '../../scripts/content/shared-files.ts'
import { createTestFolder } from '../support/temporary-files.ts'

function createLabs(texts: Readonly<Record<string, string>>) {
  const folder = createTestFolder('orrery-labs-')
  const getFile = (lab: string) => path.join(folder, lab, 'services/lib/database.ts')
  for (const [lab, text] of Object.entries(texts)) {
    mkdirSync(path.dirname(getFile(lab)), { recursive: true })
    writeFileSync(getFile(lab), text)
  }
  return {
    spread: (...edited: string[]) =>
      spreadSharedFiles(folder, ({ lab }) => edited.includes(lab)).map(({ lab }) => lab),
    read: () => Object.keys(texts).map((lab) => readFileSync(getFile(lab), 'utf8')),
  }
}

test('an edited shared file replaces its copies once, except where a lab has its own', () => {
  const labs = createLabs({ a: 'old', b: 'new', c: 'old', indexing: 'own' })
  expect(labs.spread('b')).toEqual(['a', 'c'])
  expect(labs.read()).toEqual(['new', 'new', 'new', 'own'])
  expect(labs.spread('b')).toEqual([])
})

test('an outdated copy or two different edits replace nothing', () => {
  const outdated = createLabs({ a: 'new', b: 'old', c: 'new' })
  expect(() => outdated.spread('a')).toThrow('patterns/b/services/lib/database.ts')
  expect(outdated.read()).toEqual(['new', 'old', 'new'])
  const rivals = createLabs({ a: 'old', b: 'one', c: 'old', d: 'two' })
  expect(() => rivals.spread('b', 'd')).toThrow('differ from the other copies of database.ts')
  expect(rivals.read()).toEqual(['old', 'one', 'old', 'two'])
})
