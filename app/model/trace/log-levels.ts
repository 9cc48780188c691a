/** Gives each event a level. It follows from what was recorded, and never from the text. */
import { EventKind } from './format.ts'
import { isCleanExit } from './process-exit.ts'
import type { TraceReader } from './reader.ts'
import { readResponseStatus } from './response-status.ts'

/** The `value` of a `log` row. A trace that was recorded without levels has 0 in every such row. */
export const LogLevel = { info: 0, debug: 1, warning: 2, error: 3 } as const
export type LogLevelName = keyof typeof LogLevel

/** The names by their value. */
export const logLevelNames = Object.keys(LogLevel) as readonly LogLevelName[]

export function getLogLevel(trace: TraceReader, row: number): LogLevelName {
  switch (trace.kind(row)) {
    case EventKind.log:
      return logLevelNames[trace.value(row)] ?? 'info'
    case EventKind.reply:
      return (readResponseStatus(trace, row)?.code ?? 0) >= 500 ? 'error' : 'info'
    case EventKind.fail:
    case EventKind.reject:
      return (readResponseStatus(trace, row)?.code ?? 500) >= 500 ? 'error' : 'warning'
    case EventKind.crash:
      return isCleanExit(trace, row) ? 'info' : 'error'
    case EventKind.refuse:
    case EventKind.nack:
    case EventKind.deadLetter:
    case EventKind.uncaught:
    case EventKind.limit:
      return 'error'
    case EventKind.requeue:
    case EventKind.drop:
    case EventKind.duplicate:
    case EventKind.delay:
    case EventKind.partition:
    case EventKind.pause:
    case EventKind.slow:
    case EventKind.skew:
    case EventKind.disconnect:
      return 'warning'
    default:
      return 'info'
  }
}
