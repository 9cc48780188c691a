import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { startTestOrrery } from '../../tests/fixtures/test-backend.ts'

test('allows editing every file of a custom lab and no file of a shipped lab', async () => {
  const orrery = startTestOrrery()
  const client = createApiClient(connectInMemory(orrery.app.host))
  const trySave = (file: string, text: string | null, lab = 'my-outbox') =>
    client.saveLabFile({ lab, file, text }).then(
      () => 'saved',
      ({ code, message }) => `${code}: ${message}`,
    )
  try {
    expect(await client.copyLab({ lab: 'outbox' })).toMatchObject({ lab: 'my-outbox' })
    const shipped = await client.openLab({ lab: 'outbox' })
    const copy = await client.openLab({ lab: 'my-outbox' })
    expect([shipped.summary.own, copy.summary.own]).toEqual([false, true])
    // A copy exposes the exercise solutions, which a shipped lab hides.
    expect('exercises.ts' in shipped.definition).toBe(false)
    expect('exercises.ts' in copy.definition).toBe(true)

    expect(await trySave('lab.ts', '// mine', 'outbox')).toBe(
      'invalid: outbox is not a custom lab and cannot be changed. Copy a shipped lab and edit the copy, or restore a lab that you have removed.',
    )
    expect(await trySave('lab.ts', null)).toBe(
      'invalid: lab.ts cannot be deleted because every lab requires it.',
    )
    for (const file of ['../lab.ts', 'services/../lab.ts', 'run.sh', '.git/x.ts', '/x.ts']) {
      expect(await trySave(file, '')).toMatch(/^invalid: /)
    }

    // Other labs are described at the same time, so their events are ignored.
    const described = new Promise((resolve) =>
      client.on('labChanged', ({ id }) => id === 'my-outbox' && resolve(id)),
    )
    expect(await trySave('lab.ts', '// mine')).toBe('saved')
    expect(await described).toBe('my-outbox')
    const file = path.join(orrery.dataFolder, 'labs/my-outbox/lab.ts')
    expect(readFileSync(file, 'utf8')).toBe('// mine')

    expect(await trySave('services/audit.ts', '// audit')).toBe('saved')
    const services = async () =>
      Object.keys((await client.openLab({ lab: 'my-outbox' })).variants.pattern!)
    expect(await services()).toContain('audit.ts')
    expect(await trySave('services/audit.ts', null)).toBe('saved')
    expect(await services()).not.toContain('audit.ts')

    for (const name of ['cards.md', 'naive/a/b.ts', 'exercises/a/solution.patch']) {
      const open = async () => (await client.openLab({ lab: 'my-outbox' })).definition[name]
      expect([await trySave(name, 'text'), await open()]).toEqual(['saved', 'text'])
      expect([await trySave(name, null), await open()]).toEqual(['saved', undefined])
    }

    expect(await client.createLab({})).toMatchObject({ lab: 'my-lab' })
    expect(await client.createLab({})).toMatchObject({ lab: 'my-lab-2' })
    writeFileSync(path.join(orrery.dataFolder, 'labs/my-lab/stray.txt'), '')
    expect((await client.openLab({ lab: 'my-lab' })).faults).toHaveLength(1)
    expect(await trySave('stray.txt', null, 'my-lab')).toBe('saved')
    expect((await client.openLab({ lab: 'my-lab' })).faults).toEqual([])
  } finally {
    await orrery.close()
  }
})
