import { EventKind } from '../../../app/model/trace/format.ts'
import { isHttpRequest } from '../../../app/model/trace/http-message-payloads.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { readFrame } from '../../../app/model/trace/websocket-frames.ts'
import { UsageError } from '../args/usage-error.ts'

export interface ServiceUse {
  readonly isCalled: boolean
  /** Whether the service receives any request or message. */
  readonly hasWork: boolean
  /** The names of the SDK calls that it receives. */
  readonly handlers: ReadonlySet<string>
}

/**
 * Reads from a run with the lab's own code what a program must accept in the place of a service.
 * Throws a {@link UsageError} for a protocol that a program cannot use.
 */
export function describeServiceUse(trace: TraceReader, service: string): ServiceUse {
  const refuse = (protocol: string): UsageError =>
    new UsageError(
      `${service} uses ${protocol}, which an outside program cannot use yet. Replace another service, or run this one in the simulation.`,
    )
  const handlers = new Set<string>()
  let isCalled = false
  let hasDeliveries = false
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    const isOwn = trace.lane(trace.instance(row)).service === service
    hasDeliveries ||= isOwn && kind === EventKind.deliver
    if (kind !== EventKind.send && kind !== EventKind.arrive) continue
    const isCallee = trace.lane(trace.peer(row)).service === service
    if ((isOwn || isCallee) && readFrame(trace, row) !== null) throw refuse('WebSockets')
    isCalled ||= isCallee
    if (isCallee && !isHttpRequest(trace.payload(row))) handlers.add(trace.name(row))
  }
  return { isCalled, hasWork: isCalled || hasDeliveries, handlers }
}
