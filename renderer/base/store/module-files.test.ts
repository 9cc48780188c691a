import { beforeEach, expect, test } from 'vitest'
import type { LabContents } from '../../../app/contract/api.ts'
import type { ApiClient } from '../../../app/contract/client.ts'
import { setComparedVariant, showLabFile, showVariant } from './displayed-code.ts'
import { createModule, editFile } from './edit-code.ts'
import { labStore } from './lab.ts'
import { lockedVariantStore } from './locked-variant.ts'
import { openLab } from './open-lab.ts'
import { resetUserEdits, undoUserEditsReset } from './reset-edits.ts'
import { noticeStore, setRpcClient } from './rpc-client-and-notices.ts'
import { codeDrafts } from './save-code.ts'
import { listCodeFiles, listDifferingFiles, listServiceFiles } from './variant-files.ts'

const pattern = { 'order.ts': 'order', 'lib/retry.ts': 'retry' }
const contents = {
  summary: { id: 'shop', own: false, description: { services: ['order'], scenarios: [] } },
  variants: { pattern, naive: { ...pattern, 'lib/clock.ts': 'clock' } },
  differs: { pattern: [], naive: ['lib/clock.ts'] },
  definition: { 'lab.ts': 'lab' },
  unsaved: [],
} as unknown as LabContents

const disk = new Map<string, string>()

beforeEach(async () => {
  setRpcClient({
    openLab: async () => ({
      ...contents,
      workspaces: disk.size > 0 ? { 'variant:naive': Object.fromEntries(disk) } : {},
    }),
    saveFile: async ({ file, text }: { file: string; text: string }) => disk.set(file, text),
    resetFile: async ({ file }: { file: string }) => {
      const removed = { [file]: disk.get(file) }
      disk.delete(file)
      return { removed }
    },
    markProgress: async () => ({ progress: 'opened' }),
    savePreferences: async () => ({}),
  } as unknown as ApiClient)
  disk.clear()
  lockedVariantStore.set({ variant: null })
  await openLab({ lab: 'shop' })
})

test('lists the modules of each variant after the services', () => {
  const edits = { 'lib/a.ts': '', 'stale.ts': '' }
  expect(listServiceFiles(contents)).toEqual(['order.ts'])
  expect(listCodeFiles(contents, edits, 'mine')).toEqual(['order.ts', 'lib/a.ts', 'lib/retry.ts'])
  expect(listDifferingFiles(contents, edits, 'mine', 'naive')).toEqual(['lib/a.ts', 'lib/clock.ts'])
})

test('never displays a module that the displayed variants lack', () => {
  showLabFile('lib/clock.ts')
  expect(labStore.get()).toMatchObject({ variant: 'naive', file: 'lib/clock.ts' })
  setComparedVariant('naive')
  showVariant('pattern')
  expect(labStore.get().file).toBe('lib/clock.ts')
  setComparedVariant(null)
  expect(labStore.get().file).toBe('order.ts')
})

test("a new module starts the user's variant from the displayed one", async () => {
  showVariant('naive')
  createModule('lib/jitter.ts')
  await codeDrafts.settled()
  expect(labStore.get()).toMatchObject({ variant: 'mine', file: 'lib/jitter.ts' })
  expect([...disk.keys()]).toEqual(['lib/clock.ts', 'lib/jitter.ts'])
})

test('a new module neither overwrites a module nor copies unapproved code', () => {
  showVariant('naive')
  createModule('lib/retry.ts')
  createModule('lib/clock.ts')
  lockedVariantStore.set({ variant: 'naive' })
  createModule('lib/jitter.ts')
  expect(labStore.get().edits).toEqual({})
})

test('deleting a module shows a service, and undoing that restores the module', async () => {
  createModule('lib/jitter.ts')
  editFile('lib/jitter.ts', 'jitter')
  await resetUserEdits('lib/jitter.ts')
  expect(disk.size).toBe(0)
  expect(labStore.get().file).toBe('order.ts')
  expect(noticeStore.get().notices.at(-1)?.message).toBe('lib/jitter.ts was deleted.')
  undoUserEditsReset()
  await codeDrafts.settled()
  expect(labStore.get().file).toBe('lib/jitter.ts')
  expect(disk.get('lib/jitter.ts')).toBe('jitter')
})
