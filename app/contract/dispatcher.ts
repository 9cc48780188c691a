/**
 * The main process's side of the contract, which validates and dispatches calls from any transport.
 */
import type { z } from 'zod'
import {
  type ApiEventName,
  type ApiEventPayload,
  type ApiMethodName,
  type ApiResult,
  apiMethodNames,
  apiMethods,
} from './api.ts'
import type { ApiResponse } from './client.ts'
import { createOrreryError, toApiFailure } from './errors.ts'
import { findExceededSizeLimit } from './size-limits.ts'
import { findWritingMethod } from './writing-methods.ts'

export type EmitApiEvent = <E extends ApiEventName>(event: E, payload: ApiEventPayload<E>) => void

/** The window that made a call. */
export interface ApiCallerWindow {
  /** Sends an event to this window only. */
  readonly emit: EmitApiEvent
  /** Runs `task` when the window disconnects. */
  onDisconnect(task: () => void): void
}

/** One handler for each method. Handlers report expected failures with `createOrreryError`. */
export type ApiHandlers = {
  [M in ApiMethodName]: (
    params: z.output<(typeof apiMethods)[M]['params']>,
    caller: ApiCallerWindow,
  ) => ApiResult<M> | Promise<ApiResult<M>>
}

/** One window's connection to the main process. */
export interface ApiSession {
  /** Responds to every call, including an invalid one, and never rejects. */
  call(method: unknown, params: unknown): Promise<ApiResponse>
  /** Called when the window disconnects. */
  close(): void
}

/** The server that transports connect to. */
export interface ApiServer {
  connect(emit: EmitApiEvent): ApiSession
}

/** Tracks the connected windows and broadcasts events to them. */
export interface ApiDispatcher {
  /** Sends an event to every window. If none is connected, notices are queued for the first one. */
  readonly broadcast: EmitApiEvent
  /** Starts serving the handlers. Call it once. */
  serve(handlers: ApiHandlers): ApiServer
}

export function createApiDispatcher(): ApiDispatcher {
  const emitters = new Set<EmitApiEvent>()
  const queuedNotices: ApiEventPayload<'notice'>[] = []
  return {
    broadcast: (event, payload) => {
      if (emitters.size === 0 && event === 'notice')
        queuedNotices.push(payload as ApiEventPayload<'notice'>)
      for (const emit of [...emitters]) emit(event, payload)
    },
    serve: (handlers) => ({
      connect: (emit) => {
        const disconnectTasks: (() => void)[] = []
        const caller: ApiCallerWindow = {
          emit,
          onDisconnect: (task) => void disconnectTasks.push(task),
        }
        emitters.add(emit)
        return {
          call: async (method, params) => {
            // Queued notices are sent on the first call, which shows that the window is listening.
            for (const notice of queuedNotices.splice(0)) emit('notice', notice)
            const response = await dispatchCall(handlers, method, params, caller)
            // A change that the disk has rejected still applies, so a failure is announced too.
            const kinds = findWritingMethod(method)?.kinds
            if (kinds)
              for (const other of [...emitters]) if (other !== emit) other('workSaved', { kinds })
            return response
          },
          close: () => {
            emitters.delete(emit)
            for (const task of disconnectTasks.splice(0)) task()
          },
        }
      },
    }),
  }
}

async function dispatchCall(
  handlers: ApiHandlers,
  method: unknown,
  params: unknown,
  caller: ApiCallerWindow,
): Promise<ApiResponse> {
  try {
    const methodName = apiMethodNames.find((name) => name === method)
    if (methodName === undefined)
      throw createOrreryError('invalid', `There is no method ${formatForError(method)}.`)
    const exceeded = findExceededSizeLimit(methodName, params)
    if (exceeded !== null) return { failure: exceeded }
    const checked = apiMethods[methodName].params.safeParse(params)
    if (!checked.success) {
      throw createOrreryError(
        'invalid',
        `${methodName} was called with ${describeFirstIssue(checked.error)}.`,
        formatForError(params),
      )
    }
    // The parameters match this method, but the compiler cannot correlate them with its name.
    const handle = handlers[methodName] as (params: unknown, caller: ApiCallerWindow) => unknown
    const result = apiMethods[methodName].result.safeParse(await handle(checked.data, caller))
    if (!result.success)
      throw new Error(`${methodName} returned ${describeFirstIssue(result.error)}`)
    return { result: result.data }
  } catch (error) {
    return { failure: toApiFailure(error) }
  }
}

function describeFirstIssue(error: z.ZodError): string {
  const issue = error.issues[0]
  const at = issue?.path.length ? ` at ${issue.path.map(String).join('.')}` : ''
  return `an invalid value${at}: ${issue?.message ?? 'unknown'}`
}

function formatForError(value: unknown): string {
  try {
    return (JSON.stringify(value) ?? String(value)).slice(0, 200)
  } catch {
    return `a ${typeof value}`
  }
}
