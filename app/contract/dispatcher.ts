/**
 * The main process's side of the contract, which validates and dispatches calls from any transport.
 */
import type { z } from 'zod'
import { type Event, type Method, methodNames, methods, type Payload, type Result } from './api.ts'
import type { Answer } from './client.ts'
import { createError, failureOf } from './errors.ts'

export type Emit = <E extends Event>(event: E, payload: Payload<E>) => void

/** The window that made a call. */
export interface Caller {
  /** Sends an event to this window only. */
  readonly emit: Emit
  /** Runs `task` when the window disconnects. */
  onGone(task: () => void): void
}

/** One handler for each method. Handlers report expected failures with `createError`. */
export type Handlers = {
  [M in Method]: (
    params: z.output<(typeof methods)[M]['params']>,
    caller: Caller,
  ) => Result<M> | Promise<Result<M>>
}

/** One window's connection to the main process. */
export interface Session {
  /** Responds to every call, including an invalid one, and never rejects. */
  call(method: unknown, params: unknown): Promise<Answer>
  /** Called when the window disconnects. */
  close(): void
}

/** The server that transports connect to. */
export interface Host {
  connect(emit: Emit): Session
}

/** Tracks the connected windows and broadcasts events to them. */
export interface Windows {
  /** Sends an event to every window. If none is connected, notices are queued for the first one. */
  readonly broadcast: Emit
  /** Starts serving the handlers. Call it once. */
  serve(handlers: Handlers): Host
}

export function createWindows(): Windows {
  const emitters = new Set<Emit>()
  const queuedNotices: Payload<'notice'>[] = []
  return {
    broadcast: (event, payload) => {
      if (emitters.size === 0 && event === 'notice')
        queuedNotices.push(payload as Payload<'notice'>)
      for (const emit of [...emitters]) emit(event, payload)
    },
    serve: (handlers) => ({
      connect: (emit) => {
        const disconnectTasks: (() => void)[] = []
        const caller: Caller = { emit, onGone: (task) => void disconnectTasks.push(task) }
        emitters.add(emit)
        return {
          call: async (method, params) => {
            // Queued notices are sent on the first call, which shows that the window is listening.
            for (const notice of queuedNotices.splice(0)) emit('notice', notice)
            return dispatchCall(handlers, method, params, caller)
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
  handlers: Handlers,
  method: unknown,
  params: unknown,
  caller: Caller,
): Promise<Answer> {
  try {
    const methodName = methodNames.find((name) => name === method)
    if (methodName === undefined)
      throw createError('invalid', `There is no method ${formatForError(method)}.`)
    const checked = methods[methodName].params.safeParse(params)
    if (!checked.success) {
      throw createError(
        'invalid',
        `${methodName} was called with ${describeFirstIssue(checked.error)}.`,
        formatForError(params),
      )
    }
    // The parameters match this method, but the compiler cannot correlate them with its name.
    const handle = handlers[methodName] as (params: unknown, caller: Caller) => unknown
    const result = methods[methodName].result.safeParse(await handle(checked.data, caller))
    if (!result.success)
      throw new Error(`${methodName} returned ${describeFirstIssue(result.error)}`)
    return { result: result.data }
  } catch (error) {
    return { failure: failureOf(error) }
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
