/** The operations with which a process takes part in its own shutdown. */

import { isHttpRequest } from '../../../model/trace/http-message-payloads.ts'
import { type CrashFaultContext, crashInstance } from '../faults/crash.ts'
import { flushAcceptedWrites } from '../rpc/accepted-writes.ts'
import { detachCallFromInstance } from '../rpc/call-object-pool.ts'
import { findHttpCall } from '../rpc/client-disconnect.ts'
import { hasIdleConnection } from '../rpc/keep-alive.ts'
import { listUnsettledCalls, notifyCallFailure } from '../rpc/send-request.ts'
import { discardUnwrittenRequests } from '../rpc/unwritten-requests.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import { refuseWhileBlocked } from './blocked-instance.ts'
import type { RpcCall, ServiceInstance } from './instance.ts'
import { stopInstance } from './launch-and-drain.ts'
import { findOpenHandle } from './open-handles.ts'

export interface ProcessExit {
  readonly reason: string
  readonly line: number
  /** The delay before the restart, or −1 for that of the service. */
  readonly restartAfterUs: number
  /** An exit that the code has requested completes a planned stop. Any other exit is a crash. */
  readonly isRequested: boolean
}

const listHttpRequests = (instance: ServiceInstance): RpcCall[] =>
  listUnsettledCalls(instance).filter(({ payload }) => isHttpRequest(payload))

/** On the real-time hosts, a subclass forwards the operations to the coordinator. */
export class ProcessControl {
  readonly #sim: CrashFaultContext

  constructor(sim: CrashFaultContext) {
    this.#sim = sim
  }

  setSigtermListener(instance: ServiceInstance, listener: (() => void) | null): void {
    instance.onSigterm = listener
  }

  findOpenHandle(instance: ServiceInstance): string | null {
    return findOpenHandle(this.#sim, instance)
  }

  /** Records what keeps a process running after SIGTERM. */
  keepAlive(instance: ServiceInstance, handle: string): void {
    instance.keptAliveBy = handle
  }

  exit(
    instance: ServiceInstance,
    { reason, line, restartAfterUs, isRequested }: ProcessExit,
  ): void {
    if (isRequested && instance.alive && instance.blockingJobs > 0)
      refuseWhileBlocked(this.#sim, instance, 'exit')
    flushAcceptedWrites(instance)
    if (!instance.alive) return
    instance.hasExited = true
    discardUnwrittenRequests(this.#sim, instance)
    if (isRequested && instance.isLeaving) stopInstance(this.#sim, instance, reason)
    else crashInstance(this.#sim, instance, reason, restartAfterUs, line)
  }

  reopenHttpServer(instance: ServiceInstance): void {
    instance.isHttpServerClosed = false
  }

  /** Closes the idle connections, refuses new ones, and reports when the others have ended. */
  closeHttpServer(instance: ServiceInstance, onIdle: () => void): void {
    instance.isHttpServerClosed = true
    const { idleConnections } = instance
    idleConnections.clear()
    const isIdle = (): boolean =>
      listHttpRequests(instance).length === 0 &&
      ![...idleConnections.keys()].some((client) => hasIdleConnection(this.#sim, instance, client))
    this.waitUntil(instance, isIdle, onIdle)
  }

  /** The handlers of the requests in flight keep running. */
  closeHttpConnections(instance: ServiceInstance, scope: 'all' | 'idle'): void {
    instance.idleConnections.clear()
    if (scope === 'idle') return
    flushAcceptedWrites(instance)
    for (const call of listHttpRequests(instance)) this.#closeConnection(instance, call)
  }

  /** Ends a request whose handler will never respond. Returns false if the host cannot do that. */
  closeHttpRequest(instance: ServiceInstance, caller: object): boolean {
    const call = findHttpCall(instance, caller)
    if (call === null) return false
    if (!instance.alive) return true
    if (!call.settled) this.#closeConnection(instance, call)
    call.hasResponded = true
    call.handler!.active--
    detachCallFromInstance(instance, call)
    return true
  }

  #closeConnection(instance: ServiceInstance, call: RpcCall): void {
    call.response?.stopSending()
    const message = `${instance.name} closed the connection: connection lost`
    notifyCallFailure(this.#sim, call, { code: 'lost', message, isClosedByCallee: true })
  }

  /** Tests a condition in the next turn, and then after each 1 ms or 1% of the time so far. */
  waitUntil(instance: ServiceInstance, isDone: () => boolean, onDone: () => void): void {
    const sim = this.#sim
    const { now: startUs, span } = sim
    const schedule = (delayUs: number): void =>
      sim.scheduler.add(
        sim.now + delayUs,
        ScheduledActionCode.callback,
        instance,
        test,
        null,
        span,
        0,
      )
    const test = (): void => {
      if (isDone()) onDone()
      else schedule(Math.max(1000, Math.floor((sim.now - startUs) / 100)))
    }
    schedule(0)
  }
}
