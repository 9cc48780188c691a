import { expect, test } from 'vitest'
import type { LabContents } from '../../../app/contract/api.ts'
import { formatIdAsLabel } from '../../base/store/variant-label.ts'
import { chooseVariants } from './figure-choices.ts'

const variants = { naive: {}, pattern: {}, 'no-jitter': {}, once: {} }
const contents = { variants } as unknown as LabContents
const choose = (offered: string[], selected: string, hasEdits = false) =>
  chooseVariants(contents, offered, { selected, hasEdits })

test('offers naive and pattern, and adds the user’s code after an edit', () => {
  const others = ['no-jitter', 'once']
  expect(choose([], 'naive')).toEqual({ shown: ['naive', 'pattern'], others })
  expect(choose([], 'naive', true)).toEqual({ shown: ['naive', 'pattern', 'mine'], others })
})

test('always shows the selected variant, among at most three shipped ones', () => {
  expect(choose([], 'once').shown).toEqual(['naive', 'pattern', 'once'])
  expect(choose(['pattern', 'naive', 'no-jitter', 'once'], 'once')).toEqual({
    shown: ['pattern', 'naive', 'once'],
    others: ['no-jitter'],
  })
})

test('turns IDs into labels', () => {
  const labels = ['no-jitter', 'checkEveryMs', 'ttlMs', 'limit'].map(formatIdAsLabel)
  expect(labels).toEqual(['No jitter', 'Check every', 'TTL', 'Limit'])
})
