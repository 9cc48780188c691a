import { beforeEach, expect, test, vi } from 'vitest'
import type { LabContents } from '../../../app/contract/api.ts'
import type { ApiClient } from '../../../app/contract/client.ts'
import { replaceLabContents, showLabFile, showVariant } from './displayed-code.ts'
import { canEditCurrentFile, editFile } from './edit-code.ts'
import { labStore } from './lab.ts'
import { openLab } from './open-lab.ts'
import { resetUserEdits, undoUserEditsReset } from './reset-edits.ts'
import { noticeStore, setRpcClient } from './rpc-client-and-notices.ts'
import { getRunCode } from './run-code.ts'
import { createRunRequest, runSettingsStore } from './run-settings.ts'
import { flushPendingCodeEdits } from './save-code.ts'
import { removeSuggestedCode, showSuggestedCode } from './temporary-variants.ts'
import {
  copyVariantAsEdits,
  getDefaultComparisonVariant,
  getVariantFileText,
  listDifferingFiles,
  listLabVariants,
  listServiceFiles,
} from './variant-files.ts'
import { getEditedVariant, listOpenableWorkspaces } from './workspaces.ts'

const contents = {
  summary: {
    id: 'outbox',
    own: false,
    description: { services: ['order', 'relay'], scenarios: [{ id: 'calm', variant: 'naive' }] },
  },
  variants: {
    pattern: { 'relay.ts': 'relay', 'order.ts': 'order' },
    naive: { 'relay.ts': 'relay', 'order.ts': 'naive order' },
  },
  differs: { pattern: [], naive: ['order.ts'] },
  definition: { 'lab.ts': 'lab', 'checks.ts': 'checks' },
  workspaces: {},
  unsaved: [],
} as unknown as LabContents

const disk = new Map<string, string>()
let isDiskFull = false

beforeEach(async () => {
  vi.useFakeTimers()
  isDiskFull = false
  setRpcClient({
    openLab: async () => ({
      ...contents,
      workspaces: disk.size > 0 ? { 'variant:naive': Object.fromEntries(disk) } : {},
    }),
    saveFile: async ({ lab, file, text }: { lab: string; file: string; text: string }) => {
      if (isDiskFull) throw new Error('disk full')
      if (lab !== 'outbox') throw new Error(`${lab} has no ${file}`)
      disk.set(file, text)
      return {}
    },
    resetFile: async ({ file }: { file?: string }) => {
      const removed = Object.fromEntries([...disk].filter(([name]) => !file || name === file))
      for (const name of Object.keys(removed)) disk.delete(name)
      return { removed }
    },
    markProgress: async () => ({ progress: 'opened' }),
    savePreferences: async () => ({}),
  } as unknown as ApiClient)
  await flushPendingCodeEdits()
  disk.clear()
  await openLab({ lab: 'outbox' })
})

test("orders files by service and lists the user's variant last", () => {
  expect(listServiceFiles(contents)).toEqual(['order.ts', 'relay.ts'])
  expect(listLabVariants(contents)).toEqual(['naive', 'pattern', 'mine'])
  expect(getVariantFileText(contents, { 'order.ts': 'x' }, 'mine', 'order.ts')).toBe('x')
  expect(getVariantFileText(contents, {}, 'mine', 'order.ts')).toBe('order')
  expect(listDifferingFiles(contents, {}, 'naive', 'pattern')).toEqual(['order.ts'])
  expect(copyVariantAsEdits(contents, 'naive')).toEqual({ 'order.ts': 'naive order' })
  expect([
    getDefaultComparisonVariant(contents, 'pattern'),
    getDefaultComparisonVariant(contents, 'mine'),
  ]).toEqual(['naive', 'pattern'])
})

test("opens the first scenario's variant, or the user's variant if there are edits", async () => {
  expect(labStore.get()).toMatchObject({ variant: 'naive', file: 'order.ts' })
  disk.set('order.ts', 'mine')
  await openLab({ lab: 'outbox' })
  expect(labStore.get()).toMatchObject({ variant: 'mine', edits: { 'order.ts': 'mine' } })
})

test('copies a built-in variant on the first edit and saves it after a delay', async () => {
  editFile('relay.ts', 'relay!')
  expect(labStore.get()).toMatchObject({
    variant: 'mine',
    edits: { 'order.ts': 'naive order', 'relay.ts': 'relay!' },
    saving: 'saving',
  })
  await vi.advanceTimersByTimeAsync(300)
  expect([...disk]).toEqual([
    ['order.ts', 'naive order'],
    ['relay.ts', 'relay!'],
  ])
  expect(labStore.get().saving).toBe('saved')
})

test('makes built-in variants read-only once the user has edits', () => {
  expect(canEditCurrentFile(labStore.get())).toBe(true)
  editFile('order.ts', 'x')
  expect(canEditCurrentFile(labStore.get())).toBe(true)
  expect(canEditCurrentFile({ ...labStore.get(), variant: 'naive' })).toBe(false)
  expect(canEditCurrentFile({ ...labStore.get(), file: 'lab.ts' })).toBe(false)
})

test('retains and retries an edit that failed to save', async () => {
  isDiskFull = true
  editFile('order.ts', 'x')
  await vi.advanceTimersByTimeAsync(300)
  expect(labStore.get().saving).toBe('failed')
  isDiskFull = false
  await flushPendingCodeEdits()
  expect(disk.get('order.ts')).toBe('x')
  expect(labStore.get().saving).toBe('saved')
})

test('never saves a failed edit into the next lab', async () => {
  isDiskFull = true
  editFile('order.ts', 'x')
  await openLab({ lab: 'saga' })
  isDiskFull = false
  await flushPendingCodeEdits()
  expect([disk.get('order.ts'), labStore.get().saving]).toEqual(['x', 'saved'])
})

test('resets one file and can undo the reset', async () => {
  editFile('order.ts', 'x')
  await flushPendingCodeEdits()
  await resetUserEdits('order.ts')
  expect(labStore.get().edits).toEqual({})
  expect(disk.size).toBe(0)
  undoUserEditsReset()
  await vi.advanceTimersByTimeAsync(0)
  expect(labStore.get()).toMatchObject({ variant: 'mine', edits: { 'order.ts': 'x' } })
  expect(disk.get('order.ts')).toBe('x')
})

test('offers to undo a reset only until the next edit', async () => {
  const countOffers = () => noticeStore.get().notices.filter(({ action }) => action).length
  editFile('order.ts', 'x')
  await flushPendingCodeEdits()
  await resetUserEdits('order.ts')
  expect(countOffers()).toBe(1)
  editFile('order.ts', 'y')
  await flushPendingCodeEdits()
  expect(countOffers()).toBe(0)
})

test('edits, saves, and runs lab.ts of a custom lab like a service file', async () => {
  const savedFiles = new Map<string, string | null>()
  setRpcClient({
    openLab: async () => ({ ...contents, summary: { ...contents.summary, own: true } }),
    saveLabFile: async ({ file, text }: { file: string; text: string | null }) => {
      savedFiles.set(file, text)
      return {}
    },
    markProgress: async () => ({ progress: 'opened' }),
  } as unknown as ApiClient)
  await openLab({ lab: 'outbox' })
  showLabFile('lab.ts')
  expect(canEditCurrentFile(labStore.get())).toBe(true)
  editFile('lab.ts', 'another lab')
  const params = createRunRequest('outbox', 'naive', runSettingsStore.get())
  expect(params.definition).toEqual({ 'lab.ts': 'another lab', 'checks.ts': 'checks' })
  expect(labStore.get()).toMatchObject({ variant: 'naive', edits: {}, saving: 'saving' })
  await flushPendingCodeEdits()
  expect([[...savedFiles], labStore.get().saving]).toEqual([[['lab.ts', 'another lab']], 'saved'])
  expect(createRunRequest('retry', 'naive', runSettingsStore.get()).definition).toBeUndefined()
})

test('switches files only if the displayed file was removed', () => {
  const without = { ...contents, variants: { pattern: { 'order.ts': 'order' } } }
  showLabFile('relay.ts')
  replaceLabContents(without)
  expect(labStore.get().file).toBe('order.ts')
  showLabFile('lab.ts')
  replaceLabContents(without)
  expect(labStore.get().file).toBe('lab.ts')
})

test('each variant keeps its own edits', () => {
  editFile('relay.ts', 'first')
  showVariant('pattern')
  expect(canEditCurrentFile(labStore.get())).toBe(true)
  editFile('relay.ts', 'second')
  expect(getRunCode(labStore.get(), 'mine')).toEqual({
    variant: 'mine',
    workspace: 'variant:pattern',
    base: 'pattern',
    code: { 'relay.ts': 'second' },
  })
  showVariant('naive')
  expect(labStore.get().edits).toEqual({ 'order.ts': 'naive order', 'relay.ts': 'first' })
  showVariant('pattern')
  expect(labStore.get().edits).toEqual({ 'relay.ts': 'second' })
})

test('edits keep their variant when they come to resemble another one', () => {
  editFile('relay.ts', 'from naive')
  showVariant('pattern')
  editFile('relay.ts', 'from pattern')
  showVariant('naive')
  showVariant('mine')
  editFile('order.ts', 'order')
  expect(getEditedVariant(labStore.get())).toBe('naive')
  showVariant('pattern')
  expect(labStore.get().edits).toEqual({ 'relay.ts': 'from pattern' })
  expect(listOpenableWorkspaces(labStore.get())).toEqual(['variant:naive', 'variant:pattern'])
  showVariant('naive')
  expect(labStore.get().edits).toEqual({ 'order.ts': 'order', 'relay.ts': 'from naive' })
})

test('no sequence of suggestions and navigation saves anything, but typing does', async () => {
  const actions = [
    () => showSuggestedCode('naive', { 'order.ts': 'suggested' }),
    () => showSuggestedCode('pattern', { 'relay.ts': 'suggested' }),
    removeSuggestedCode,
    () => showVariant('pattern'),
    () => showVariant('mine'),
    () => openLab({ lab: 'outbox' }),
  ]
  for (let sequence = 0; sequence < actions.length ** 3; sequence++)
    for (const digit of sequence.toString(actions.length).padStart(3, '0')) {
      await actions[Number(digit)]!()
      await flushPendingCodeEdits()
      expect([disk.size, labStore.get().edits]).toEqual([0, {}])
    }
  showSuggestedCode('naive', { 'relay.ts': 'suggested' })
  editFile('order.ts', 'typed')
  await flushPendingCodeEdits()
  expect(Object.fromEntries(disk)).toEqual({ 'relay.ts': 'suggested', 'order.ts': 'typed' })
  expect(getEditedVariant(labStore.get())).toBe('naive')
  showSuggestedCode('naive', { 'relay.ts': 'another' })
  expect(canEditCurrentFile(labStore.get())).toBe(false)
})
