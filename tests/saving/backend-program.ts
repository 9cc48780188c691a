/** The program of `backend-process.ts`, which runs one backend for each data folder. */
import fs from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import path from 'node:path'
import type { ApiEventName } from '../../app/contract/api.ts'
import type { ApiResponse } from '../../app/contract/client.ts'
import type { ApiSession } from '../../app/contract/dispatcher.ts'
import { grantPath } from '../../main/notebooks/granted-paths.ts'
import { startBackend } from '../../main/start-backend.ts'
import { systemClock } from '../../workers/fork-lab-process.ts'
import { createFakeLabProcess } from '../fixtures/test-backend.ts'

export type BackendRequest =
  | { kind: 'call'; dataFolder: string; method: string; params: unknown; isLast: boolean }
  | { kind: 'grant'; location: string }

export type BackendMessage =
  | { kind: 'response'; id: number; response: ApiResponse }
  | { kind: 'event'; dataFolder: string; event: ApiEventName; payload: unknown }

// Writes stay delayed, so a call that does not wait for the disk still returns too early.
const { after } = systemClock
systemClock.after = (ms, task) => after(ms <= 250 ? 5 : ms, task)

// The backends share one kill. A write that has not finished when the last call of its backend
// returns must not profit from that delay, so it waits until the process is killed.
const stalledFolders: string[] = []
for (const name of ['appendFile', 'open', 'rename', 'rm', 'writeFile'] as const) {
  const original = fs[name] as (...args: unknown[]) => Promise<unknown>
  const stall = (...args: unknown[]): Promise<unknown> =>
    stalledFolders.some((folder) => String(args[0]).startsWith(folder + path.sep))
      ? new Promise(() => {})
      : original(...args)
  Object.assign(fs, { [name]: stall })
}
syncBuiltinESMExports()

const patternsFolder = process.argv[2]!
const sessions = new Map<string, ApiSession>()
const send = (message: BackendMessage): void => void process.send!(message)

function connect(dataFolder: string): ApiSession {
  const fork = createFakeLabProcess
  const app = startBackend({ version: '0.0.0', host: 'node', dataFolder, patternsFolder, fork })
  return app.host.connect((event, payload) => send({ kind: 'event', dataFolder, event, payload }))
}

async function respond(request: BackendRequest): Promise<ApiResponse> {
  if (request.kind === 'grant') return { result: grantPath(request.location) }
  const { dataFolder, method, params, isLast } = request
  if (!sessions.has(dataFolder)) sessions.set(dataFolder, connect(dataFolder))
  const response = await sessions.get(dataFolder)!.call(method, params)
  if (isLast) stalledFolders.push(dataFolder)
  return response
}

process.on('message', async ({ id, request }: { id: number; request: BackendRequest }) =>
  send({ kind: 'response', id, response: await respond(request) }),
)
process.on('disconnect', () => process.exit())
