import { expect, test } from 'vitest'
import type { RunState } from '../../../workspace/current-run/run-state.ts'
import { createImageCaption } from './caption.ts'

test('shows the label of the variant, and keeps its ID in the description', () => {
  const spec = { lab: 'retry', variant: 'no-jitter', scenario: 'outage', seed: 1 }
  const { run, description } = createImageCaption('Map', { spec, result: null } as RunState)
  expect(run).toContain('retry · No jitter · outage')
  expect(description).toContain('variant no-jitter')
})
