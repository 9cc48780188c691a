import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads'
import type {
  PostgresServerOperations,
  PostgresServerWorkerData,
} from '../../postgres-server.worker.ts'
import { BlockingThreadSignal } from './blocking-thread-signal.ts'
import type { PostgresLaunchOptions } from './launch.ts'

/** The server terminated or failed to perform an operation, for the reason in `message`. */
export class PostgresServerEndedError extends Error {
  /** Identifies this error in other realms, where `instanceof` does not work. */
  readonly isServerEnd = true
}

/** A synchronous client for the worker thread that communicates with a PostgreSQL server. */
export class SyncPostgresServerClient {
  readonly #responseSignal = new BlockingThreadSignal()
  readonly #port: MessagePort
  readonly #worker: Worker

  /** `program` is the built `postgres-server.worker.js`. */
  constructor(program: URL, launchOptions: PostgresLaunchOptions) {
    const { port1, port2 } = new MessageChannel()
    const data: PostgresServerWorkerData = {
      launchOptions,
      responseSignal: this.#responseSignal.shared,
      port: port2,
    }
    this.#port = port1
    port1.unref()
    this.#worker = new Worker(program, {
      workerData: data,
      transferList: [port2],
      env: { TZ: 'UTC' },
    })
    this.#worker.unref()
  }

  /**
   * Calls a function on the worker and blocks until it returns. Throws
   * {@link PostgresServerEndedError} on failure.
   */
  call<Name extends keyof PostgresServerOperations>(
    name: Name,
    ...args: Parameters<PostgresServerOperations[Name]>
  ): Awaited<ReturnType<PostgresServerOperations[Name]>> {
    this.#port.postMessage([name, ...args])
    this.#responseSignal.take()
    const { value, error } = receiveMessageOnPort(this.#port)!.message as {
      value: Awaited<ReturnType<PostgresServerOperations[Name]>>
      error?: string
    }
    if (error !== undefined) throw new PostgresServerEndedError(error)
    return value
  }

  /** Stops the server and the worker. */
  close(): void {
    this.call('stop')
    void this.#worker.terminate()
  }
}
