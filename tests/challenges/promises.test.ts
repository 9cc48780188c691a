/** The probes decide a promise by themselves, without any invariant of the challenge. */
import path from 'node:path'
import { expect, test } from 'vitest'
import { getStartingDesign } from '../../app/design/challenge/challenge-library.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { judgeCase } from './design-cases.ts'

test('reports each promise as held, broken, or untested', { timeout: 300_000 }, async () => {
  const challenges = readChallenges(path.join(repositoryRoot, 'patterns'))
  const shop = challenges.find(({ id }) => id === 'online-shop')!
  const library = { ...shop.library, 'online-shop/invariants.ts': 'export const invariants = []' }
  const board = { 'tables.cart_items.unique': null, 'routes.charge': [{ part: 'afterCommit' }] }
  const item = { name: 'two-mistakes', base: 2, stage: 2, trial: 'interruptions', board }
  const { promises } = await judgeCase({ ...shop, library }, item, 1)
  expect(promises).toMatchObject([
    { id: 'fresh-prices', status: 'held', probes: 6 },
    { id: 'cart-items', status: 'broken', reason: expect.stringContaining('3 times') },
    { id: 'order-history', status: 'held' },
    { id: 'charged-once', status: 'broken' },
    { id: 'payment-deadline', status: 'broken', reason: expect.stringContaining('a commit') },
    { id: 'found-offers', status: 'untested', reason: 'None of these scenarios probes it.' },
  ])
})

test('no invariant passes while its operations always fail', { timeout: 300_000 }, async () => {
  const challenges = readChallenges(path.join(repositoryRoot, 'patterns'))
  const bank = challenges.find(({ id }) => id === 'bank')!
  const item = { name: 'starter', base: 1, stage: 1, files: getStartingDesign(bank) }
  const { requirements } = await judgeCase(bank, item, 1)
  const listIds = (wanted: string) =>
    requirements.flatMap((it) => (it.status === wanted ? it.id : []))
  expect(listIds('failed')).toContain('availability')
  expect(listIds('passed')).toEqual(['budget'])
  expect(requirements.find(({ status }) => status === 'not-evaluated')!.reason).toMatch(
    /^No `\w+` request succeeded/,
  )
})
