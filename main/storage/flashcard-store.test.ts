import { setTimeout } from 'node:timers/promises'
import { expect, test, vi } from 'vitest'
import { createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { startTestOrrery } from '../../tests/fixtures/test-backend.ts'
import { LabRepository } from '../labs/lab-repository.ts'

test('keeps the later of two concurrent answers even if its lab lookup finishes first', async () => {
  const orrery = startTestOrrery()
  const client = createApiClient(connectInMemory(orrery.app.host))
  const { lab } = LabRepository.prototype
  const slowLookup = vi
    .spyOn(LabRepository.prototype, 'lab')
    .mockImplementationOnce(async function (this: LabRepository, id) {
      await setTimeout(50)
      return lab.call(this, id)
    })
  try {
    const question = 'Who hears of it?'
    const answers = [null, 'Nobody'].map((shown) => ({ said: 'Everybody', shown }))
    await Promise.all(
      answers.map((answer) => client.saveAnswer({ lab: 'outbox', question, answer })),
    )
    expect(slowLookup).toHaveBeenCalledTimes(2)
    const { answers: saved } = await client.openLab({ lab: 'outbox' })
    expect(saved).toEqual({ [question]: answers[1] })
  } finally {
    slowLookup.mockRestore()
    await orrery.close()
  }
})
