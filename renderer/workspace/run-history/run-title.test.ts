import { expect, test } from 'vitest'
import { formatRunTitle, replaceVariantInTitle } from './run-title.ts'

test('starts a title with the label of the variant, which converts to its ID', () => {
  const run = { lab: 'retry', variant: 'mine', scenario: 'outage', seed: 1 }
  const title = formatRunTitle({ ...run, knobs: {}, faults: [], history: false })
  expect(title).toBe('Your code · seed 1 · outage')
  expect(replaceVariantInTitle(title, 'Your code', 'mine')).toBe('mine · seed 1 · outage')
  expect(replaceVariantInTitle('mine is faster', 'mine', 'Your code')).toBe('mine is faster')
})
