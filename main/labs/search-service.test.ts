import { expect, test } from 'vitest'
import { createClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { startTestOrrery } from '../../tests/fixtures/orrery.ts'

test('find: what was written since a search began is found by the next', async () => {
  const orrery = startTestOrrery({ 'notes/queue.md': 'Ask Mira on Tuesday.' })
  const client = createClient(connectInMemory(orrery.app.host))
  const found = async (query: string): Promise<string[]> => {
    const { hits, isWhole } = await client.find({ query, lab: null })
    if (!isWhole && query !== '') return found(query)
    return hits.map(({ kind, lab }) => `${kind} ${lab}`)
  }
  try {
    expect(await found('relay')).toContain('code outbox')
    await found('')
    expect(await found('mira')).toEqual(['own note queue'])
    await client.saveNote({ lab: 'queue', text: '' })
    await client.saveNote({ lab: 'outbox', text: 'Ask Mira again.' })
    await client.saveFile({ lab: 'queue', file: 'broker.ts', text: '// for mira' })
    await found('')
    expect((await found('mira')).sort()).toEqual(['own code queue', 'own note outbox'])
  } finally {
    await orrery.close()
  }
})
