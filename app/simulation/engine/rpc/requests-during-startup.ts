/**
 * Decides what happens to an HTTP request whose server is still running its top-level code.
 * Node.js refuses it before `listen()` and serves it afterward, whereas programs of earlier
 * releases depend on the request waiting. Those programs have no `env`.
 */
import { httpHandlerMethod, isHttpRequest } from '../../../model/trace/http-message-payloads.ts'
import type { RpcCall, ServiceInstance } from '../instances/instance.ts'
import { warnAboutLimit } from '../limit-warnings.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { RpcContext } from './send-request.ts'

/**
 * Launching a service on Node.js takes about this long, so a client cannot tell a shorter startup
 * from an earlier launch, unless it stops waiting. Connecting to a database takes less time.
 */
const briefStartupUs = 250_000

const isFromService = (call: RpcCall): boolean => call.from !== null && isHttpRequest(call.payload)

/** Whether a request to an instance that is not ready is refused or served instead of waiting. */
export function skipsStartupWait(sim: RpcContext, call: RpcCall, server: ServiceInstance): boolean {
  if (!isFromService(call) || sim.now < server.startedUs + briefStartupUs) return false
  return Object.keys(server.service.env ?? {}).length > 0
}

function warnAboutWait(sim: RpcContext, instance: ServiceInstance): void {
  warnAboutLimit(
    { sim, instance, line: instance.handlers.get(httpHandlerMethod)?.line ?? instance.line },
    `An HTTP request waited until the top-level code of ${instance.service.name} had finished. ` +
      'Node.js refuses a request that arrives before listen(), and serves it immediately ' +
      'afterward. For the same behavior, move the startup code into an async function.',
  )
}

/** Warns as soon as the startup is no longer brief, because it may never finish. */
export function watchStartupWait(sim: RpcContext, call: RpcCall, server: ServiceInstance): void {
  if (!isFromService(call)) return
  const check = (): void => {
    if (!server.ready) warnAboutWait(sim, server)
  }
  const timeUs = Math.max(sim.now, server.startedUs + briefStartupUs)
  sim.scheduler.add(timeUs, ScheduledActionCode.callback, server, check, null, call.span, 0)
}

export function finishStartupWait(sim: RpcContext, call: RpcCall, server: ServiceInstance): void {
  const hasGivenUp = call.settled && isFromService(call)
  const isLate = isHttpRequest(call.payload) && sim.now - call.receivedAt >= briefStartupUs
  if (hasGivenUp || isLate) warnAboutWait(sim, server)
}
