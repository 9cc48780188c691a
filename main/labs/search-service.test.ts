import { expect, test } from 'vitest'
import { createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { startTestOrrery } from '../../tests/fixtures/test-backend.ts'

test('finds text that was written after the previous search started', async () => {
  const orrery = startTestOrrery({ 'notes/queue.md': 'Ask Mira on Tuesday.' })
  const client = createApiClient(connectInMemory(orrery.app.host))
  const search = async (query: string): Promise<string[]> => {
    const { hits, isWhole } = await client.find({ query, lab: null })
    if (!isWhole && query !== '') return search(query)
    return hits.map(({ kind, lab }) => `${kind} ${lab}`)
  }
  try {
    expect(await search('relay')).toContain('code outbox')
    await search('')
    expect(await search('mira')).toEqual(['own note queue'])
    await client.saveNote({ lab: 'queue', text: '' })
    await client.saveNote({ lab: 'outbox', text: 'Ask Mira again.' })
    await client.saveFile({ lab: 'queue', file: 'broker.ts', text: '// for mira' })
    await search('')
    expect((await search('mira')).sort()).toEqual(['own code queue', 'own note outbox'])

    const files = [{ path: 'okapi.md', bytes: new TextEncoder().encode('# Zebras\nAnd **gnus**.') }]
    const { id: notebook } = await client.addNotebook({ source: { name: 'zoo', files } })
    await search('')
    for (const word of ['okapi', 'zebras', 'gnus'])
      expect(await search(word)).toEqual(['own note null'])
    const at = new Date().toISOString()
    await client.saveNotebookRecord({
      record: { kind: 'notebook', notebook, name: 'zoo', isRemoved: true, at },
    })
    await search('')
    expect(await search('gnus')).toEqual([])
  } finally {
    await orrery.close()
  }
})
