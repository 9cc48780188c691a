import { beforeEach, expect, test } from 'vitest'
import type { LabContents } from '../../../app/contract/api.ts'
import { labStore } from '../../base/store/lab.ts'
import { noticeStore } from '../../base/store/rpc-client-and-notices.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { chooseScenario } from './select-scenario.ts'

const scenario = (id: string, variant: string, seed: number) => ({ id, variant, seed })
const scenarios = [scenario('calm', 'pattern', 1), scenario('crash', 'naive', 5)]
const summary = { description: { scenarios, services: ['order'] } }
const variants = { pattern: { 'order.ts': '' }, naive: { 'order.ts': '' } }
const contents = { summary, variants, definition: {} } as unknown as LabContents

beforeEach(() => {
  labStore.set({ contents, variant: 'pattern', edits: {} })
  runSettingsStore.set({ scenario: 'calm', seed: 1, knobs: { rate: 7 } })
  noticeStore.set({ notices: [] })
})
const getSelection = () => [labStore.get().variant, runSettingsStore.get().scenario]
const getLastNotice = () => noticeStore.get().notices.at(-1)

test("switches to the scenario's variant and offers to switch back", () => {
  chooseScenario('crash')
  expect(getSelection()).toEqual(['naive', 'crash'])
  expect(getLastNotice()?.action?.label).toBe('Back to Pattern')
  getLastNotice()?.action?.run()
  expect(getSelection()).toEqual(['pattern', 'crash'])
})

test("leaves the user's code open and offers the scenario's variant", () => {
  labStore.set({ variant: 'mine', edits: { 'order.ts': '' } })
  chooseScenario('crash')
  expect(getSelection()).toEqual(['mine', 'crash'])
  getLastNotice()?.action?.run()
  expect(getSelection()).toEqual(['naive', 'crash'])
})

test("uses the scenario's seed until the user chooses another", () => {
  chooseScenario('crash')
  expect(runSettingsStore.get()).toMatchObject({ seed: 5, knobs: { rate: 7 } })
  runSettingsStore.set({ seed: 42 })
  chooseScenario('calm')
  expect(runSettingsStore.get().seed).toBe(42)
})

test('ignores an unknown scenario', () => {
  chooseScenario('gone')
  expect(getSelection()).toEqual(['pattern', 'calm'])
})
