import { beforeEach, expect, test, vi } from 'vitest'
import { hashText } from '../../../app/analysis/formats/text-hash.ts'
import type { ApiParams } from '../../../app/contract/api.ts'
import type { ApiClient } from '../../../app/contract/client.ts'
import { createOrreryError } from '../../../app/contract/errors.ts'
import { editFile } from './edit-code.ts'
import { reloadLabFiles } from './file-sync.ts'
import { labStore } from './lab.ts'
import { openLab } from './open-lab.ts'
import { noticeStore, setRpcClient } from './rpc-client-and-notices.ts'
import { flushPendingCodeEdits } from './save-code.ts'
import { editUserNote } from './user-note.ts'

let disk: Record<string, string>
let bases: (string | null | undefined)[]
let failure: Error | null
let response: Promise<void>

beforeEach(async () => {
  vi.useFakeTimers()
  disk = { 'a.ts': 'a0', 'b.ts': 'b0' }
  bases = []
  failure = null
  response = Promise.resolve()
  setRpcClient({
    openLab: async () => {
      const edits = { ...disk }
      await response
      return {
        summary: { id: 'lab', own: false, description: { services: ['a', 'b'], scenarios: [] } },
        variants: { pattern: { 'a.ts': 'a', 'b.ts': 'b' } },
        definition: {},
        workspaces: { 'variant:pattern': edits },
        unsaved: [],
        ownNote: '',
      }
    },
    saveFile: async ({ file, text, baseHash }: ApiParams<'saveFile'>) => {
      bases.push(baseHash)
      if (failure !== null) throw failure
      disk[file] = text
      return {}
    },
    saveNote: async ({ text }: ApiParams<'saveNote'>) => Object.assign(disk, { note: text }),
    markProgress: async () => ({ progress: 'opened' }),
  } as unknown as ApiClient)
  await openLab({ lab: 'lab' })
})

test('applies external changes on reload but preserves unsaved edits and their base', async () => {
  editFile('a.ts', 'typed')
  disk = { 'a.ts': 'external a', 'b.ts': 'external b' }
  await reloadLabFiles()
  expect(labStore.get().edits).toEqual({ 'a.ts': 'typed', 'b.ts': 'external b' })
  editFile('b.ts', 'typed too')
  await flushPendingCodeEdits()
  expect(bases).toEqual([hashText('a0'), hashText('external b')])
})

test('does not let a slow reload undo an edit that was saved in the meantime', async () => {
  let respond = (): void => {}
  response = new Promise((resolve) => {
    respond = resolve
  })
  const reloading = reloadLabFiles()
  editFile('a.ts', 'typed')
  await flushPendingCodeEdits()
  respond()
  await reloading
  expect(labStore.get().edits['a.ts']).toBe('typed')
})

test('bases a save on the previous one, even if that has no response yet', async () => {
  editFile('a.ts', 'a1')
  const first = flushPendingCodeEdits()
  editFile('a.ts', 'a2')
  await Promise.all([first, flushPendingCodeEdits()])
  expect(bases).toEqual([hashText('a0'), hashText('a1')])
})

test('bases a retry on the failed text only if the main process retained it', async () => {
  editFile('a.ts', 'a1')
  for (const next of [
    new Error('connection lost'),
    createOrreryError('storage', 'disk full'),
    null,
  ]) {
    failure = next
    await flushPendingCodeEdits()
  }
  expect(bases).toEqual([hashText('a0'), hashText('a0'), hashText('a1')])
})

test('an edit of a service that was removed does not make later saves fail', async () => {
  editFile('a.ts', 'a1')
  const { contents } = labStore.get()
  labStore.set({ contents: { ...contents!, variants: { pattern: { 'b.ts': 'b' } } } })
  failure = createOrreryError('not-found', 'lab has no service file a.ts.')
  await flushPendingCodeEdits()
  failure = null
  editFile('b.ts', 'b1')
  await flushPendingCodeEdits()
  expect(disk).toEqual({ 'a.ts': 'a0', 'b.ts': 'b1' })
  expect(labStore.get().saving).toBe('saved')
  expect(noticeStore.get().notices).toEqual([])
})

test.each([
  ['a.ts', (text: string) => editFile('a.ts', text)],
  ['note', (text: string) => editUserNote('lab', text, () => {})],
])('steady typing in %s is sent within half a second', async (file, type) => {
  for (let keys = 1; keys <= 50; keys++) {
    type(`${keys}`)
    await vi.advanceTimersByTimeAsync(100)
    if (keys > 4) expect(Number(disk[file])).toBeGreaterThan(keys - 4)
  }
})
