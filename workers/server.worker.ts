/**
 * The thread that talks to a real PostgreSQL server: the simulation's own must not await, so it
 * sleeps until this one has an answer.
 */
import { type MessagePort, workerData } from 'node:worker_threads'
import type { Tenants } from './postgres/server/accounts.ts'
import { launch, type Place, type Server } from './postgres/server/launch.ts'
import { Cluster } from './postgres/server/lockstep-connections.ts'
import { Signal } from './postgres/server/signal.ts'

/** What the thread is started with. */
export interface ServerData {
  readonly place: Place
  /** A signal: there is an answer. */
  readonly answered: Int32Array
  readonly port: MessagePort
}

/** What can be asked: a function of this object, with plain data. */
export type Asked = typeof asked

const { place, answered, port } = workerData as ServerData
const signal = new Signal(answered)
let server: Server | null = null
let cluster: Cluster | null = null

const asked = {
  /** A server whose database is empty, in place of the one there was. */
  async start(tenants: Tenants): Promise<void> {
    await asked.stop()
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
  step: (...sent: Parameters<Cluster['step']>) => cluster!.step(...sent),
  cancel: (line: number) => cluster!.cancel(line),
  blockersOf: (line: number) => cluster!.blockersOf(line),
  rest: () => cluster!.rest(),
  reseed: async (seed: number) => cluster!.reseed(seed),
}

function tell(answer: { readonly value?: unknown; readonly error?: string }): void {
  port.postMessage(answer)
  signal.set()
}

port.on('message', ([name, ...words]: [keyof Asked, ...unknown[]]) => {
  const act = asked[name] as (...words: unknown[]) => Promise<unknown>
  act(...words).then(
    (value) => tell({ value }),
    (error: Error) => tell({ error: error.message }),
  )
})
