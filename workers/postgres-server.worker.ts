/**
 * The thread that communicates with a real PostgreSQL server. The simulation thread must not await,
 * so it blocks until this thread responds.
 */
import { type MessagePort, workerData } from 'node:worker_threads'
import type { DatabaseTenants } from './postgres/server/accounts.ts'
import { BlockingThreadSignal } from './postgres/server/blocking-thread-signal.ts'
import {
  launchPostgresServer,
  type PostgresLaunchOptions,
  type RunningPostgresServer,
} from './postgres/server/launch.ts'
import { LockstepPgConnections } from './postgres/server/lockstep-connections.ts'

export interface PostgresServerWorkerData {
  readonly launchOptions: PostgresLaunchOptions
  /** The signal that a response is ready. */
  readonly responseSignal: Int32Array
  readonly port: MessagePort
}

/** The operations that this thread offers. Their arguments and results are plain data. */
export type PostgresServerOperations = typeof operations

const { launchOptions, responseSignal, port } = workerData as PostgresServerWorkerData
const signal = new BlockingThreadSignal(responseSignal)
let server: RunningPostgresServer | null = null
let cluster: LockstepPgConnections | null = null

const operations = {
  /** Replaces the current server with one that has an empty database. */
  async start(tenants: DatabaseTenants): Promise<void> {
    await operations.stop()
    server = await launchPostgresServer(launchOptions)
    cluster = await LockstepPgConnections.open(server.address, tenants)
  },
  async stop(): Promise<void> {
    cluster?.close()
    cluster = null
    await server?.stop()
    server = null
  },
  connect: (user: string) => cluster!.connect(user),
  step: (...args: Parameters<LockstepPgConnections['step']>) => cluster!.step(...args),
  cancel: (line: number) => cluster!.cancel(line),
  blockersOf: (line: number) => cluster!.blockersOf(line),
  rest: () => cluster!.resetSessions(),
  reseed: async (seed: number) => cluster!.reseed(seed),
}

function respond(response: { readonly value?: unknown; readonly error?: string }): void {
  port.postMessage(response)
  signal.set()
}

port.on('message', ([name, ...args]: [keyof PostgresServerOperations, ...unknown[]]) => {
  const operation = operations[name] as (...args: unknown[]) => Promise<unknown>
  operation(...args).then(
    (value) => respond({ value }),
    (error: Error) => respond({ error: error.message }),
  )
})
