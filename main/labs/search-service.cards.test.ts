import { expect, test, vi } from 'vitest'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { LabRepository } from './lab-repository.ts'
import { SearchService } from './search-service.ts'

test('finds each of many custom cards, and follows an edit and a removal', async () => {
  const folder = createTestFolder('orrery-search-')
  const createCard = (question: string) => ({ lab: 'retry', question, answer: 'Yes.' })
  let cards = Array.from({ length: 250 }, (_, index) => createCard(`Is it okapi${index}x?`))
  const repository = new LabRepository(folder, `${folder}/cache.json`, vi.fn())
  vi.spyOn(repository.challenges, 'list').mockReturnValue([])
  vi.spyOn(repository, 'guides', 'get').mockReturnValue([])
  vi.spyOn(repository, 'courseChapters', 'get').mockReturnValue([])
  const service = new SearchService(
    repository,
    { listLabsWithUserContent: () => [] } as never,
    {
      boards: { listOwn: () => [] },
      cards: { all: () => cards },
      marks: { all: () => [] },
    } as never,
    { findWorkspace: async (lab) => lab, listAnsweredQuestions: () => [] },
  )
  async function countHits(query: string): Promise<number> {
    await service.find({ query: '', lab: null })
    for (;;) {
      const { hits, isWhole } = await service.find({ query, lab: null })
      if (isWhole) return hits.filter(({ kind }) => kind === 'card').length
    }
  }
  for (const index of [0, 100, 249]) expect(await countHits(`okapi${index}x`)).toBe(1)
  cards = [createCard('Is it a zebra?'), ...cards.slice(1, 150)]
  expect(await countHits('zebra')).toBe(1)
  for (const index of [0, 150, 249]) expect(await countHits(`okapi${index}x`)).toBe(0)
})
