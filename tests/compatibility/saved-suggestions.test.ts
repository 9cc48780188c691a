import { expect, test } from 'vitest'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { findSavedSuggestion } from '../../renderer/workspace/revisions/saved-suggestions.ts'
import { readReleasedLab } from '../support/released-lab.ts'

test('recognizes a suggestion that 0.6.0 saved, unless the learner has added to it', () => {
  const pattern = resolveVariantFiles(readReleasedLab('circuit-breaker').files, 'pattern')!
  const file = 'lib/circuit-breaker.ts'
  const text = pattern[file]!.replace('this.options.failureThreshold', '500')
    .replace('// Consecutive', '// [1] Consecutive')
    .replace('// The first call', '// [2] The first call')
    .replace('// Each state change', '// [3] Each state change')
  const contents = { summary: { id: 'circuit-breaker' }, variants: { pattern } }
  const workspace = 'variant:pattern'
  const find = (edits: object) => findSavedSuggestion({ contents, workspace, edits } as never)
  expect(find({ [file]: text })).toEqual({ workspace, file })
  const copied = pattern['checkout.ts']!.replace('// Each attempt', '// [4] Each attempt')
  expect(find({ [file]: text, 'checkout.ts': copied })).toEqual({ workspace, file })
  expect(find({ [file]: `${text}// Mine\n` })).toBeUndefined()
  expect(find({ [file]: text, 'checkout.ts': '// Mine' })).toBeUndefined()
})
