import { expect, test, vi } from 'vitest'
import { SearchService } from './search-service.ts'

// A search waits for only one step of the initial indexing.
vi.mock('node:timers/promises', async (importOriginal) => {
  const timers = await importOriginal<typeof import('node:timers/promises')>()
  return { ...timers, setTimeout: () => timers.setImmediate() }
})

test('partial results start with the open lab, even if it is indexed last', async () => {
  const labs = Array.from({ length: 50 }, (_, index) => ({
    id: `lab-${index}`,
    files: { files: { 'services/shop.ts': "import { db } from 'orrery'" } },
    note: { title: `Lab ${index}`, summary: '', chapter: 'Data', markdown: '', predictions: [] },
    cards: [],
  }))
  const repository = {
    listLabs: async () => ({ labs }),
    guides: [],
    challenges: { list: () => [] },
    searchPhrases: async () => '',
    readSearchContent: () => null,
    courseChapters: [],
    glossary: async () => [],
    getCachedDescription: () => undefined,
  }
  const service = new SearchService(
    repository as never,
    { listLabsWithUserContent: () => [] } as never,
    { boards: { listOwn: () => [] }, cards: { all: () => [] }, marks: { all: () => [] } } as never,
    { findWorkspace: async (lab) => lab, listAnsweredQuestions: () => [] },
  )
  const { hits, isWhole } = await service.find({ query: "from 'orrery'", lab: 'lab-49' })
  expect(isWhole).toBe(false)
  expect(hits[0]?.lab).toBe('lab-49')
  await service.indexer.prepare()
})
