/** An in-process transport for tests and embedding. */
import type { ApiTransport } from './client.ts'
import type { ApiServer, EmitApiEvent } from './dispatcher.ts'

/** This global exists on every host but is not in the ECMAScript type library. */
declare function structuredClone<T>(value: T): T

/** Connects to a server in the same process. Data is cloned, as it is by a real transport. */
export function connectInMemory(host: ApiServer): ApiTransport & { close(): void } {
  let receive: ((event: Parameters<EmitApiEvent>[0], payload: unknown) => void) | undefined
  const session = host.connect((event, payload) => receive?.(event, structuredClone(payload)))
  return {
    call: async (method, params) => {
      const copy = structuredClone(params)
      return structuredClone(await session.call(method, copy))
    },
    receive: (listener) => {
      receive = listener
      listener('connection', { state: 'open' })
    },
    close: () => session.close(),
  }
}
