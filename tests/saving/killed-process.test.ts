// @module-tag isolated
/** What a call has saved is still there after SIGKILL has ended the backend's process. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createApiClient } from '../../app/contract/client.ts'
import type { WritingMethodName } from '../../app/contract/writing-methods.ts'
import { type BundledProgram, bundleTestProgram } from '../fixtures/bundle-program.ts'
import { BackendProcess } from './backend-process.ts'
import { createDataFolder, loadWindowModules, openApp, patternsFolder } from './two-windows.ts'
import { writingCalls } from './writing-calls.ts'

let program: BundledProgram
beforeAll(async () => {
  program = await bundleTestProgram('tests/saving/backend-program.ts')
})
afterAll(() => program.remove())

// A process for each call would spend most of its time on starting.
test('every call that writes survives a killed process', async () => {
  const backends = new BackendProcess(program.file, patternsFolder)
  const dataFolders = new Map<WritingMethodName, string>()
  for (const name of Object.keys(writingCalls) as WritingMethodName[]) {
    const { files, needsApproval, prepare, isStored } = writingCalls[name]
    const dataFolder = createDataFolder(files, !needsApproval)
    const connection = backends.connect(dataFolder)
    const client = createApiClient(connection)
    const params = await prepare(client, 'alpha', (location) => backends.grantPath(location))
    expect(await isStored(client, 'alpha'), `before ${name}`).toBe(false)
    await Promise.all([connection.stallAfter(name), client[name](params as never)])
    dataFolders.set(name, dataFolder)
  }
  expect(await backends.kill()).toBe('SIGKILL')

  for (const [name, dataFolder] of dataFolders) {
    const { client } = openApp(dataFolder).connect()
    expect.soft(await writingCalls[name].isStored(client, 'alpha'), `after ${name}`).toBe(true)
  }
})

test('a typed guess survives a killed process', async () => {
  const backends = new BackendProcess(program.file, patternsFolder)
  const dataFolder = createDataFolder()
  const connection = backends.connect(dataFolder)
  const window = {
    ...(await loadWindowModules()),
    ...(await import('../../renderer/base/store/preferences.ts')),
  }
  window.setRpcClient(window.createApiClient(connection))
  await window.loadPreferences()
  const saved = connection.stallAfter('savePreferences')
  window.updatePreferences({ guesses: { note: 'twice as fast' } })
  await saved
  expect(await backends.kill()).toBe('SIGKILL')

  const { guesses } = await openApp(dataFolder).connect().client.readPreferences()
  expect(guesses).toEqual({ note: 'twice as fast' })
})
