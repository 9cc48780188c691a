/**
 * The renderer's side of the contract, which provides the same typed functions over any transport.
 */
import { createNanoEvents } from 'nanoevents'
import type { Event, Method, Params, Payload, Result } from './api.ts'
import { type Failure, failureOf, OrreryError } from './errors.ts'

/** One function for each API method, plus event subscription. */
export type Client = {
  [M in Method]: Record<never, never> extends Params<M>
    ? (params?: Params<M>) => Promise<Result<M>>
    : (params: Params<M>) => Promise<Result<M>>
} & {
  /** Subscribes to an event and returns a function that unsubscribes. */
  on<E extends Event>(event: E, listener: (payload: Payload<E>) => void): () => void
}

/** A transport returns failures as values, so that an error keeps its code across processes. */
export type Answer = { readonly result: unknown } | { readonly failure: Failure }

/** Carries calls to the main process, and carries responses and events back. */
export interface Transport {
  call(method: string, params: unknown): Promise<Answer>
  /** Registers the single listener for all events. */
  receive(listener: (event: Event, payload: unknown) => void): void
}

/** Creates a typed client over a transport. Calls reject only with an {@link OrreryError}. */
export function createClient(transport: Transport): Client {
  const emitter = createNanoEvents<Record<string, (payload: never) => void>>()
  let connection: unknown
  transport.receive((event, payload) => {
    if (event === 'connection') connection = payload
    emitter.emit(event, payload as never)
  })
  const on = (event: string, listener: (payload: never) => void) => {
    const off = emitter.on(event, listener)
    if (event === 'connection' && connection !== undefined) {
      // Delivery is asynchronous because the caller does not have the unsubscribe function yet.
      void Promise.resolve().then(() => {
        if (emitter.events[event]?.includes(listener)) listener(connection as never)
      })
    }
    return off
  }
  const call = async (method: string, params: unknown = {}) => {
    const response = await transport.call(method, params).catch((error: unknown) => ({
      failure: failureOf(error),
    }))
    if ('failure' in response) throw new OrreryError(response.failure)
    return response.result
  }
  // A proxy avoids importing the method list, which would pull the schemas into the renderer.
  const functions = new Map<string, unknown>([['on', on]])
  return new Proxy({} as Client, {
    get: (_, name) => {
      // Awaiting the client reads `then`, which must not look like a method.
      if (typeof name !== 'string' || name === 'then') return undefined
      if (!functions.has(name)) functions.set(name, (params: unknown) => call(name, params))
      return functions.get(name)
    },
  })
}
