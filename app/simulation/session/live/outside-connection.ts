/** What the connections of outside programs share, whatever their protocol. */

import { inputLaneName } from '../../../model/protocol/user-inputs.ts'
import type { LiveInput, UserInput } from '../../../model/sdk/orrery.d.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { createOutsideClient } from '../inputs/input-context.ts'
import type { ProgramProcess } from './program-service.ts'

/** What a client sends on an open connection. */
export type ConnectionData = Extract<LiveInput, { kind: 'data' }>

export interface ConnectionContext {
  readonly sim: Simulation
  readonly lane: number
  /** Present if the client is a process of a program that replaces a service. */
  readonly process: ProgramProcess | undefined
  /** The database or the cache. */
  readonly to: string
  /** The settings of a database session, as command-line options of the server. */
  readonly options?: string | undefined
  /** Sends a message to the client. */
  emit(message: object): void
  /** Ends the connection from the side of the lab. `code` is an SQLSTATE or a socket error. */
  hangUp(reason: string, code?: string): void
  /** Starts a request with the next row. The returned function records its outcome. */
  begin(
    input: Pick<UserInput, 'sql' | 'command' | 'topic' | 'key' | 'body'>,
  ): (status: string, body?: string) => void
  notify(text: string): void
}

export interface OutsideConnection {
  write(data: ConnectionData): void
  cancel?(): void
  close(): void
}

/** Creates a client that has none of the costs and metrics of a service. */
export function createVisitor({ sim, lane }: ConnectionContext): ServiceInstance {
  const [replica] = sim.deployment.replicas.values()
  const service = {
    ...replica!.service,
    name: inputLaneName,
    hasOwnDisks: false,
    getCpuCostMs: null,
    meter: undefined,
  }
  return createOutsideClient(sim, lane, { ...replica!, service })
}

/** Runs one task at a time, because a client can send a command before the previous one ends. */
export class TaskQueue {
  readonly #tasks: (() => void)[] = []
  #isBusy = true
  #isDraining = false

  add(task: () => void): void {
    this.#tasks.push(task)
    this.#drain()
  }

  /** Call this when the connection has opened, and when a task has finished. */
  proceed(): void {
    this.#isBusy = false
    this.#drain()
  }

  #drain(): void {
    if (this.#isDraining) return
    this.#isDraining = true
    while (!this.#isBusy && this.#tasks.length > 0) {
      this.#isBusy = true
      this.#tasks.shift()!()
    }
    this.#isDraining = false
  }
}
