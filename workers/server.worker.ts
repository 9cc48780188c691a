/**
 * The thread that communicates with a real PostgreSQL server. The simulation thread must not await,
 * so it blocks until this thread responds.
 */
import { type MessagePort, workerData } from 'node:worker_threads'
import type { Tenants } from './postgres/server/accounts.ts'
import { launch, type Place, type Server } from './postgres/server/launch.ts'
import { Cluster } from './postgres/server/lockstep-connections.ts'
import { Signal } from './postgres/server/signal.ts'

export interface ServerData {
  readonly place: Place
  /** The signal that a response is ready. */
  readonly answered: Int32Array
  readonly port: MessagePort
}

/** The operations that this thread offers. Their arguments and results are plain data. */
export type Asked = typeof operations

const { place, answered, port } = workerData as ServerData
const signal = new Signal(answered)
let server: Server | null = null
let cluster: Cluster | null = null

const operations = {
  /** Replaces the current server with one that has an empty database. */
  async start(tenants: Tenants): Promise<void> {
    await operations.stop()
    server = await launch(place)
    cluster = await Cluster.open(server.address, tenants)
  },
  async stop(): Promise<void> {
    cluster?.close()
    cluster = null
    await server?.stop()
    server = null
  },
  connect: (user: string) => cluster!.connect(user),
  step: (...args: Parameters<Cluster['step']>) => cluster!.step(...args),
  cancel: (line: number) => cluster!.cancel(line),
  blockersOf: (line: number) => cluster!.blockersOf(line),
  rest: () => cluster!.rest(),
  reseed: async (seed: number) => cluster!.reseed(seed),
}

function respond(response: { readonly value?: unknown; readonly error?: string }): void {
  port.postMessage(response)
  signal.set()
}

port.on('message', ([name, ...args]: [keyof Asked, ...unknown[]]) => {
  const operation = operations[name] as (...args: unknown[]) => Promise<unknown>
  operation(...args).then(
    (value) => respond({ value }),
    (error: Error) => respond({ error: error.message }),
  )
})
