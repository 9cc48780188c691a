import { beforeAll, beforeEach, expect, test } from 'vitest'
import type { LabContents } from '../../../app/contract/api.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { labStore } from '../../base/store/lab.ts'
import { runSettingsStore, setKnob, setSeed } from '../../base/store/run-settings.ts'
import { runStore } from '../current-run/run-store.ts'
import { addFault } from './fault-plan.ts'
import { watchForStaleHolds } from './stale-holds.ts'
import { getNextRunRequest } from './start-and-stop-run.ts'

const summary = { id: 'tickets', description: { scenarios: [], services: ['booth'] } }
const variants = { pattern: { 'booth.ts': '' } }
const contents = { summary, variants, definition: {}, workspaces: {} } as unknown as LabContents
const overlap: Fault = { kind: 'overlap', target: 'database/booth' }

const listKinds = (): string[] => runSettingsStore.get().faults.map(({ kind }) => kind)

beforeAll(watchForStaleHolds)
beforeEach(() => {
  const hold: Fault = { kind: 'hold', step: 'message', event: 12, forMs: 5 }
  runStore.store.set({ spec: null })
  labStore.set({ contents, variant: 'mine', edits: { 'booth.ts': 'racy' } })
  runSettingsStore.set({ scenario: 'main', seed: 1, knobs: {}, faults: [overlap, hold] })
  runStore.store.set({ spec: getNextRunRequest() })
})

test.for([
  ['the code', () => labStore.set({ edits: { 'booth.ts': 'repaired' } })],
  ['the scenario', () => runSettingsStore.set({ scenario: 'other' })],
  ['the seed', () => setSeed(2)],
  ['a parameter', () => setKnob('rate', 5)],
] as const)('a change of %s removes only the holds', ([, change]) => {
  change()
  expect(listKinds()).toEqual(['overlap'])
})

test('a further fault or another open file keeps them', () => {
  addFault(overlap)
  labStore.set({ file: 'lab.ts' })
  expect(listKinds()).toEqual(['overlap', 'hold', 'overlap'])
})

test('the holds of a restored run are removed too', () => {
  runSettingsStore.set(({ faults }) => ({ faults: structuredClone(faults) }))
  expect(listKinds()).toEqual(['overlap', 'hold'])
  labStore.set({ edits: { 'booth.ts': 'repaired' } })
  expect(listKinds()).toEqual(['overlap'])
})
