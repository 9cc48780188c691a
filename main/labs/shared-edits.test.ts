/** Workspace files whose names list several services. */
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { isDataFile } from '../../app/contract/import-export.ts'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { UserFiles } from '../storage/user-files.ts'

let folder: string
let workspace: string
let files: UserFiles
let notices: unknown[]

beforeEach(() => {
  folder = createTestFolder('orrery-shared-')
  workspace = path.join(folder, 'workspace', 'shop')
  mkdirSync(workspace, { recursive: true })
  writeFileSync(path.join(workspace, 'cart,order.ts'), 'both')
  notices = []
  files = new UserFiles(folder, (_, payload) => void notices.push(payload))
})

test('a shared file supplies each service until the editor saves one of them', async () => {
  expect(files.isEdited('shop')).toBe(true)
  expect(await files.edits('shop')).toEqual({ 'cart.ts': 'both', 'order.ts': 'both' })
  await files.saveEdit('shop', 'cart.ts', 'own')
  expect(await files.edits('shop')).toEqual({ 'cart.ts': 'own', 'order.ts': 'both' })
})

test("resetting one service keeps the other service's code", async () => {
  const { removed, saved } = await files.removeEdits('shop', 'cart.ts')
  expect(removed).toEqual({ 'cart.ts': 'both' })
  expect(await files.edits('shop')).toEqual({ 'order.ts': 'both' })
  await saved
  expect(readdirSync(workspace)).toEqual(['order.ts'])
})

test('resetting the lab removes the shared file', async () => {
  await (await files.removeEdits('shop')).saved
  expect(readdirSync(workspace)).toEqual([])
})

test('a file that cannot be a service is reported once', async () => {
  writeFileSync(path.join(workspace, 'cart (1).ts'), '')
  await files.edits('shop')
  await files.edits('shop')
  expect(notices).toMatchObject([{ message: expect.stringMatching(/^cart \(1\)\.ts is not used/) }])
})

test('an export includes a shared file', () => {
  expect(isDataFile('workspace/shop/cart,order.ts')).toBe(true)
})
