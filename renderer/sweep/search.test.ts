import { expect, test } from 'vitest'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { resultText } from './status-text.ts'
import { isOf, searchStore, sweepOf } from './sweep-store.ts'

test("omits the run's faults from a sweep, except in seeds mode", () => {
  const crash: Fault = { kind: 'crash', target: 'order', when: { atMs: 1 } }
  const request = { lab: 'a', variant: 'naive', scenario: 's', seed: 1, knobs: {}, history: true }
  const run = { ...request, faults: [crash] }
  const { choices } = searchStore.get()
  expect(sweepOf(run, { ...choices, mode: 'crash-points' }).faults).toEqual([])
  expect(sweepOf(run, { ...choices, mode: 'seeds' }).faults).toEqual([crash])
})

test('reports nothing about checks if the sweep stopped before a run finished', () => {
  const stopped = { schedules: 0, error: { code: 'stopped', message: '' } }
  expect(resultText('seeds', stopped as never)).toEqual([
    'The search stopped before the first run finished.',
  ])
})

test('treats findings as current until the code or a knob changes', () => {
  const run = { lab: 'a', variant: 'mine', scenario: 's', seed: 1, knobs: {}, faults: [] }
  const request = { ...run, history: true, code: { 'a.ts': '1' } }
  const sweep = sweepOf(request, searchStore.get().choices)
  expect(isOf(sweep, { ...request, seed: 7, withoutScenarioFaults: true })).toBe(true)
  expect(isOf(sweep, { ...request, code: { 'a.ts': '2' } })).toBe(false)
  expect(isOf(sweep, { ...request, knobs: { rate: 9 } })).toBe(false)
})
