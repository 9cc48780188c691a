import { expect, test } from 'vitest'
import { getScenarioLabel } from './scenario-label.ts'

const knobs = [{ id: 'size', about: 'Size', unit: '', default: 1 }]

test.each([
  ['Server at 80% utilization', 80, 80, 'Server at 80% utilization'],
  ['Server at 80% utilization', 10, 5, 'Size: 5'],
  ['80,000 requests/s', 80_000, 160_000, 'Size: 160,000'],
  ['Scaling out from two machines to eight', 8, 4, 'Size: 4'],
  ['Fan-out of 100', 10, 20, 'Fan-out of 100'],
])('labels "%s" after a change from %d to %d', (title, original, size, label) => {
  expect(getScenarioLabel({ title, knobs: { size: original } }, knobs, { size })).toBe(label)
})
