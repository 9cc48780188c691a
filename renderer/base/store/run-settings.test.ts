import { expect, test } from 'vitest'
import { closedLabState } from './lab.ts'
import { getRunCode } from './run-code.ts'
import {
  createRunRequest,
  getRunCacheKey,
  resolveKnobValue,
  type ScenarioDescription,
} from './run-settings.ts'

const knob = {
  id: 'rate',
  about: 'Orders a second',
  unit: '/s',
  min: 1,
  max: 500,
  step: 1,
  options: null,
  default: 100,
}
const scenario: ScenarioDescription = {
  id: 'rush',
  title: 'Rush',
  about: '',
  variant: 'pattern',
  seed: 1,
  endMs: 4_000,
  knobs: { rate: 300 },
}
const settings = {
  scenario: 'rush',
  seed: 42,
  knobs: { rate: 7, mode: 'b' },
  faults: [],
  withoutScenarioFaults: false,
}

test("prefers the user's knob value, then the scenario's, then the lab's", () => {
  expect(resolveKnobValue(knob, scenario, { rate: 7 })).toBe(7)
  expect(resolveKnobValue(knob, scenario, {})).toBe(300)
  expect(resolveKnobValue(knob, undefined, {})).toBe(100)
})

test("includes edited files in a run request only for the user's variant", () => {
  const edits = { 'order.ts': '// mine' }
  const state = { ...closedLabState, edits }
  expect(createRunRequest('outbox', getRunCode(state, 'mine'), settings).code).toEqual(edits)
  expect(createRunRequest('outbox', getRunCode(state, 'naive'), settings)).not.toHaveProperty(
    'code',
  )
})

test('computes a cache key that ignores key order but depends on the seed and code', () => {
  const request = createRunRequest(
    'outbox',
    { variant: 'mine', code: { 'a.ts': '1', 'b.ts': '2' } },
    settings,
  )
  const reordered = { ...settings, knobs: { mode: 'b', rate: 7 } }
  expect(
    getRunCacheKey(
      createRunRequest(
        'outbox',
        { variant: 'mine', code: { 'b.ts': '2', 'a.ts': '1' } },
        reordered,
      ),
    ),
  ).toBe(getRunCacheKey(request))
  expect(getRunCacheKey({ ...request, seed: 43 })).not.toBe(getRunCacheKey(request))
  expect(getRunCacheKey({ ...request, code: { 'a.ts': '1', 'b.ts': '3' } })).not.toBe(
    getRunCacheKey(request),
  )
})
