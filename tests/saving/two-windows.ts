/** Connects two copies of the window's modules to the real backend, without a browser. */
import { cpSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, onTestFinished, vi } from 'vitest'
import type { ApiEventName, FileSaveConflictEvent } from '../../app/contract/api.ts'
import { type ApiClient, type ApiTransport, createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { type OrreryBackend, startBackend } from '../../main/start-backend.ts'
import { systemClock } from '../../workers/fork-lab-process.ts'
import { createFakeLabProcess, testLabFiles } from '../fixtures/test-backend.ts'
import { adoptDataFolder } from '../support/adopt-data-folder.ts'
import { createSuiteFolder, createTestFolder, writeFiles } from '../support/temporary-files.ts'

const root = createSuiteFolder('orrery-saving-')
export const patternsFolder = path.join(root, 'patterns')
const resources = [
  ...['blocks', 'effects.d.ts', 'judge', 'own', 'platform.md', 'url-shortener'].map(
    (name) => `challenges/${name}`,
  ),
  'courses/large-scale-systems/01-introduction.md',
  'guides/estimation',
  'starters/languages/python',
]

beforeAll(() => {
  writeFiles(patternsFolder, testLabFiles)
  const starter = 'resources/starters/exercises/build-the-outbox'
  const contract = JSON.parse(readFileSync(`${starter}/starter.json`, 'utf8'))
  for (const exercise of ['easy', 'simple']) {
    const folder = path.join(root, 'resources/starters/exercises', exercise)
    cpSync(`${starter}/python`, path.join(folder, 'python'), { recursive: true })
    writeFiles(folder, { 'starter.json': JSON.stringify({ ...contract, lab: 'outbox', exercise }) })
  }
  for (const name of resources)
    cpSync(`resources/${name}`, path.join(root, 'resources', name), { recursive: true })
  // Writes stay delayed, so a call that does not wait for the disk still returns too early.
  const { after } = systemClock
  vi.spyOn(systemClock, 'after').mockImplementation((ms, task) => after(ms <= 250 ? 5 : ms, task))
  vi.stubGlobal('window', { orrery: {}, addEventListener: () => {} })
  vi.stubGlobal('document', { addEventListener: () => {} })
  vi.stubGlobal('sessionStorage', { getItem: () => null, removeItem: () => {} })
})

export interface TestConnection {
  readonly client: ApiClient
  /** The methods of the calls that have reached the main process. */
  readonly delivered: string[]
  /** Loses every event, and either the requests or only their responses. */
  cut(lost?: 'request' | 'response'): void
  restore(): void
}

/** A window recognizes only the errors of its own copy of `createApiClient`. */
function connect({ host }: OrreryBackend, createClient = createApiClient): TestConnection {
  const inner = connectInMemory(host)
  const delivered: string[] = []
  let lost: 'request' | 'response' | null = null
  let receive: (event: ApiEventName, payload: unknown) => void
  const transport: ApiTransport = {
    call: async (method, params) => {
      const failure = { code: 'lost', message: 'Orrery is not responding.', detail: '' } as const
      if (lost === 'request') return { failure }
      delivered.push(method)
      const response = await inner.call(method, params)
      return lost ? { failure } : response
    },
    receive: (listener) => {
      receive = listener
      inner.receive((event, payload) => lost ?? listener(event, payload))
    },
  }
  onTestFinished(() => inner.close())
  return {
    client: createClient(transport),
    delivered,
    cut: (part = 'request') => {
      lost = part
      receive('connection', { state: 'lost' })
    },
    restore: () => {
      lost = null
      receive('connection', { state: 'open' })
    },
  }
}

export interface TestApp {
  readonly dataFolder: string
  readonly conflicts: readonly FileSaveConflictEvent[]
  connect(createClient?: typeof createApiClient): TestConnection
}

/** Unless `isOwn`, the code in `files` needs approval. */
export function createDataFolder(
  files: Readonly<Record<string, string>> = {},
  isOwn = true,
): string {
  const dataFolder = createTestFolder('orrery-saving-data-')
  writeFiles(dataFolder, files)
  if (isOwn) adoptDataFolder(dataFolder)
  return dataFolder
}

export function openApp(dataFolder: string): TestApp {
  const fork = createFakeLabProcess
  const app = startBackend({ version: '0.0.0', host: 'node', dataFolder, patternsFolder, fork })
  onTestFinished(() => app.close())
  const conflicts: FileSaveConflictEvent[] = []
  connect(app).client.on('fileConflict', (conflict) => conflicts.push(conflict))
  return { dataFolder, conflicts, connect: (createClient) => connect(app, createClient) }
}

/** The window's modules hold its state, so each window needs its own copy of them. */
export async function loadWindowModules() {
  vi.resetModules()
  return {
    ...(await import('../../app/contract/client.ts')),
    ...(await import('../../renderer/base/store/rpc-client-and-notices.ts')),
    ...(await import('../../renderer/base/store/file-drafts.ts')),
    ...(await import('../../renderer/base/store/held-saves.ts')),
    ...(await import('../../renderer/base/store/save-on-page-leave.ts')),
    ...(await import('../../renderer/base/store/watch-saved-work.ts')),
    ...(await import('../../renderer/shell/window/connection-status.ts')),
  }
}

export type WindowModules = Awaited<ReturnType<typeof loadWindowModules>>

export function openWindow<Modules extends WindowModules>(
  app: TestApp,
  modules: Modules,
): Modules & TestConnection {
  const connection = app.connect(modules.createApiClient)
  modules.setRpcClient(connection.client)
  modules.watchMainProcessConnection()
  return { ...modules, ...connection }
}
