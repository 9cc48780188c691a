/** Asks the thread that talks to a server, and sleeps until it answers. */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads'
import type { Asked, ServerData } from '../../server.worker.ts'
import type { Place } from './launch.ts'
import { Signal } from './signal.ts'

/** The server ended, or did not do what it was asked; `message` says how. */
export class ServerEnded extends Error {
  /** Known by this in other realms, whose errors are no instances of this class. */
  readonly isServerEnd = true
}

/** A server, as a thread that must not await sees it. */
export class ServerThread {
  readonly #answered = new Signal()
  readonly #port: MessagePort
  readonly #worker: Worker

  /** `program` is the built `server.worker.js`. */
  constructor(program: URL, place: Place) {
    const { port1, port2 } = new MessageChannel()
    const data: ServerData = { place, answered: this.#answered.shared, port: port2 }
    this.#port = port1
    port1.unref()
    this.#worker = new Worker(program, {
      workerData: data,
      transferList: [port2],
      env: { TZ: 'UTC' },
    })
    this.#worker.unref()
  }

  /** Answers what the function of this name answers there. Throws a {@link ServerEnded}. */
  ask<Name extends keyof Asked>(
    name: Name,
    ...words: Parameters<Asked[Name]>
  ): Awaited<ReturnType<Asked[Name]>> {
    this.#port.postMessage([name, ...words])
    this.#answered.take()
    const { value, error } = receiveMessageOnPort(this.#port)!.message as {
      value: Awaited<ReturnType<Asked[Name]>>
      error?: string
    }
    if (error !== undefined) throw new ServerEnded(error)
    return value
  }

  /** Ends the server, and the thread. */
  close(): void {
    this.ask('stop')
    void this.#worker.terminate()
  }
}
