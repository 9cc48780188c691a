/** Runs backends in a separate process, which a test can kill. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { onTestFinished } from 'vitest'
import type { ApiMethodName } from '../../app/contract/api.ts'
import type { ApiResponse, ApiTransport } from '../../app/contract/client.ts'
import type { BackendMessage, BackendRequest } from './backend-program.ts'

export interface ProcessConnection extends ApiTransport {
  /** Resolves when the next call of this method returns. The backend then writes nothing more. */
  stallAfter(method: ApiMethodName): Promise<void>
}

export class BackendProcess {
  readonly #child: ChildProcess
  readonly #responders = new Map<number, (response: ApiResponse) => void>()
  readonly #listeners = new Map<string, Parameters<ApiTransport['receive']>[0]>()

  /** `program` is the bundle of `backend-program.ts`. */
  constructor(program: string, patternsFolder: string) {
    this.#child = fork(program, [patternsFolder], { execArgv: [], serialization: 'advanced' })
    onTestFinished(() => void this.#child.kill('SIGKILL'))
    this.#child.on('message', (message: BackendMessage) => {
      if (message.kind === 'response') this.#responders.get(message.id)!(message.response)
      else this.#listeners.get(message.dataFolder)?.(message.event, message.payload)
    })
    this.#child.on('exit', () => {
      const failure = { code: 'lost', message: 'The process has ended.', detail: '' } as const
      for (const respond of this.#responders.values()) respond({ failure })
    })
  }

  /** Connects to the backend of a data folder, which starts with the first call. */
  connect(dataFolder: string): ProcessConnection {
    let last: { method: ApiMethodName; resolve(): void } | undefined
    return {
      call: async (method, params) => {
        const isLast = method === last?.method
        const response = await this.#send({ kind: 'call', dataFolder, method, params, isLast })
        if (isLast) last?.resolve()
        return response
      },
      receive: (listener) => {
        this.#listeners.set(dataFolder, listener)
        listener('connection', { state: 'open' })
      },
      stallAfter: (method) =>
        new Promise((resolve) => {
          last = { method, resolve }
        }),
    }
  }

  async grantPath(location: string): Promise<string> {
    const response = await this.#send({ kind: 'grant', location })
    if ('failure' in response) throw new Error(response.failure.message)
    return response.result as string
  }

  /** Returns the signal that has ended the process. */
  async kill(): Promise<NodeJS.Signals | null> {
    if (this.#child.kill('SIGKILL')) await once(this.#child, 'exit')
    return this.#child.signalCode
  }

  #send(request: BackendRequest): Promise<ApiResponse> {
    const id = this.#responders.size
    this.#child.send({ id, request })
    return new Promise((resolve) => this.#responders.set(id, resolve))
  }
}
