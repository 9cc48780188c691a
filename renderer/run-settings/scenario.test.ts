import { beforeEach, expect, test } from 'vitest'
import type { LabContents } from '../../app/contract/api.ts'
import { noticeStore } from '../store/client.ts'
import { labStore } from '../store/lab.ts'
import { settingsStore } from '../store/settings.ts'
import { chooseScenario } from './scenario.ts'

const scenario = (id: string, variant: string, seed: number) => ({ id, variant, seed })
const scenarios = [scenario('calm', 'pattern', 1), scenario('crash', 'naive', 5)]
const contents = { summary: { description: { scenarios } } } as unknown as LabContents

beforeEach(() => {
  labStore.set({ contents, variant: 'pattern', edits: {} })
  settingsStore.set({ scenario: 'calm', seed: 1, knobs: { rate: 7 } })
  noticeStore.set({ notices: [] })
})
const shown = () => [labStore.get().variant, settingsStore.get().scenario]
const said = () => noticeStore.get().notices.at(-1)

test('scenario: brings the code it is meant to be seen with, and the way back', () => {
  chooseScenario('crash')
  expect(shown()).toEqual(['naive', 'crash'])
  expect(said()?.action?.label).toBe('Back to pattern')
  said()?.action?.run()
  expect(shown()).toEqual(['pattern', 'crash'])
})

test('scenario: never takes the reader’s own code away, but offers to', () => {
  labStore.set({ variant: 'mine', edits: { 'order.ts': '' } })
  chooseScenario('crash')
  expect(shown()).toEqual(['mine', 'crash'])
  said()?.action?.run()
  expect(shown()).toEqual(['naive', 'crash'])
})

test('scenario: has its seed, until the reader chooses another', () => {
  chooseScenario('crash')
  expect(settingsStore.get()).toMatchObject({ seed: 5, knobs: { rate: 7 } })
  settingsStore.set({ seed: 42 })
  chooseScenario('calm')
  expect(settingsStore.get().seed).toBe(42)
})

test('scenario: one that the lab does not have changes nothing', () => {
  chooseScenario('gone')
  expect(shown()).toEqual(['pattern', 'calm'])
})
