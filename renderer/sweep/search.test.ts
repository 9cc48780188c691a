import { expect, test } from 'vitest'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { resultText } from './status-text.ts'
import { isOf, searchStore, sweepOf } from './sweep-store.ts'

test('search: faults of the run stay out of it, but not where only seeds differ', () => {
  const crash: Fault = { kind: 'crash', target: 'order', when: { atMs: 1 } }
  const made = { lab: 'a', variant: 'naive', scenario: 's', seed: 1, knobs: {}, history: true }
  const run = { ...made, faults: [crash] }
  const { choices } = searchStore.get()
  expect(sweepOf(run, { ...choices, mode: 'crash-points' }).faults).toEqual([])
  expect(sweepOf(run, { ...choices, mode: 'seeds' }).faults).toEqual([crash])
})

test('search: stopped before a run was over, it says nothing of checks', () => {
  const stopped = { schedules: 0, error: { code: 'stopped', message: '' } }
  expect(resultText('seeds', stopped as never)).toEqual(['Stopped before the first run was over.'])
})

test('search: its findings are of the shown code until that, or a knob, is changed', () => {
  const run = { lab: 'a', variant: 'mine', scenario: 's', seed: 1, knobs: {}, faults: [] }
  const made = { ...run, history: true, code: { 'a.ts': '1' } }
  const asked = sweepOf(made, searchStore.get().choices)
  expect(isOf(asked, { ...made, seed: 7, withoutScenarioFaults: true })).toBe(true)
  expect(isOf(asked, { ...made, code: { 'a.ts': '2' } })).toBe(false)
  expect(isOf(asked, { ...made, knobs: { rate: 9 } })).toBe(false)
})
