import { appendFileSync, cpSync, truncateSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test, vi } from 'vitest'
import { searchContent } from '../../app/content/search/search-content.ts'
import { SearchIndex } from '../../app/content/search/search-index.ts'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { LabRepository } from './lab-repository.ts'
import { SearchIndexer } from './search-indexer.ts'
import { writeSearchContent } from './stored-search-content.ts'

let folder: string
const resolve = (name: string): string => path.join(folder, name)

async function open(isStored: boolean): Promise<SearchIndexer> {
  const repository = new LabRepository(resolve('patterns'), resolve('cache.json'), vi.fn())
  if (isStored) repository.useSearchIndex(resolve('search.bin'))
  const indexer = new SearchIndexer(repository)
  await indexer.prepare()
  return indexer
}

const search = ({ indexes }: SearchIndexer, query: string) =>
  searchContent(indexes, query, { openLab: null, isVisible: () => true })

beforeEach(async () => {
  folder = createTestFolder('orrery-search-')
  for (const name of ['patterns/retry', 'patterns/caching']) {
    cpSync(new URL(`../../${name}`, import.meta.url), resolve(name), { recursive: true })
  }
  writeSearchContent(resolve('search.bin'), await (await open(false)).save())
})

test('the stored index gives the same hits without indexing, also with a later text', async () => {
  const computed = await open(false)
  const setDocuments = vi.spyOn(SearchIndex.prototype, 'setDocuments')
  const stored = await open(true)
  expect(setDocuments).not.toHaveBeenCalled()
  setDocuments.mockRestore()
  expect(stored.indexes.subjects!.saveTexts()).toEqual(computed.indexes.subjects!.saveTexts())
  const place = { kind: 'own note', lab: 'retry' } as const
  const note = { ...place, title: '', text: 'Add jitter to the cache.', place }
  for (const indexer of [computed, stored]) await indexer.updateIndex('own', '', () => [note])
  for (const query of [
    'jitter',
    'ca',
    'cached prices',
    'TTL',
    'await sleep(',
    'too many retries',
  ]) {
    expect(search(computed, query), query).not.toEqual([])
    expect(search(stored, query), query).toEqual(search(computed, query))
  }
})

test('a lab that has changed since the build is indexed again', async () => {
  appendFileSync(resolve('patterns/retry/note.md'), '\nAn okapi appears.\n')
  const stored = await open(true)
  expect(search(stored, 'okapi')).toMatchObject([{ kind: 'lesson', lab: 'retry' }])
})

test('a damaged index is computed again', async () => {
  truncateSync(resolve('search.bin'), 100)
  expect(search(await open(true), 'jitter')).toEqual(search(await open(false), 'jitter'))
})
