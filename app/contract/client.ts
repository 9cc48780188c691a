/**
 * The renderer's side of the contract, which provides the same typed functions over any transport.
 */
import { createNanoEvents } from 'nanoevents'
import type { ApiEventName, ApiEventPayload, ApiMethodName, ApiParams, ApiResult } from './api.ts'
import { type ApiFailure, OrreryError, toApiFailure } from './errors.ts'
import { findExceededSizeLimit } from './size-limits.ts'

/** One function for each API method, plus event subscription. */
export type ApiClient = {
  [M in ApiMethodName]: Record<never, never> extends ApiParams<M>
    ? (params?: ApiParams<M>) => Promise<ApiResult<M>>
    : (params: ApiParams<M>) => Promise<ApiResult<M>>
} & {
  /** Subscribes to an event and returns a function that unsubscribes. */
  on<E extends ApiEventName>(event: E, listener: (payload: ApiEventPayload<E>) => void): () => void
}

/** A transport returns failures as values, so that an error keeps its code across processes. */
export type ApiResponse = { readonly result: unknown } | { readonly failure: ApiFailure }

/** Carries calls to the main process, and carries responses and events back. */
export interface ApiTransport {
  call(method: string, params: unknown): Promise<ApiResponse>
  /** Registers the single listener for all events. */
  receive(listener: (event: ApiEventName, payload: unknown) => void): void
}

/** Creates a typed client over a transport. Calls reject only with an {@link OrreryError}. */
export function createApiClient(transport: ApiTransport): ApiClient {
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
    // The call may be too large for the transport, so the main process could not explain it.
    const exceeded = findExceededSizeLimit(method, params)
    if (exceeded !== null) throw new OrreryError(exceeded)
    const response = await transport.call(method, params).catch((error: unknown) => ({
      failure: toApiFailure(error),
    }))
    if ('failure' in response) throw new OrreryError(response.failure)
    return response.result
  }
  // A proxy avoids importing the method list, which would pull the schemas into the renderer.
  const functions = new Map<string, unknown>([['on', on]])
  return new Proxy({} as ApiClient, {
    get: (_, name) => {
      // Awaiting the client reads `then`, which must not look like a method.
      if (typeof name !== 'string' || name === 'then') return undefined
      if (!functions.has(name)) functions.set(name, (params: unknown) => call(name, params))
      return functions.get(name)
    },
  })
}
