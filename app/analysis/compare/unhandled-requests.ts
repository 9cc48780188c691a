/** Finds the operations that the loads of a run call, but for which no handler ever runs. */

import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'

export interface UnhandledOperation {
  readonly method: string
  /** The engine's explanation of the first failure, and the row of that failure. */
  readonly message: string
  readonly event: number
}

const missingHandler = /^\S+ has no (handler '|HTTP server for )/

/** A handler that refuses a request, or that throws, has run. */
export function listUnhandledOperations(trace: TraceReader): UnhandledOperation[] {
  const unhandled = new Map<string, UnhandledOperation>()
  const handled = new Set<string>()
  // An instance that starts again can receive a request before it has registered its handlers.
  let hasRestarted = false
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    hasRestarted ||= kind === EventKind.restart
    if (kind !== EventKind.reply && kind !== EventKind.fail) continue
    if (trace.lane(trace.peer(row)).kind !== 'load') continue
    const method = trace.name(row)
    if (handled.has(method)) continue
    const error = kind === EventKind.fail ? trace.payload(row) : undefined
    const { message = '' } = (error ?? {}) as { message?: string }
    if (!missingHandler.test(message)) handled.add(method)
    else if (!hasRestarted && !unhandled.has(method))
      unhandled.set(method, { method, message, event: row })
  }
  return [...unhandled.values()].filter(({ method }) => !handled.has(method))
}
