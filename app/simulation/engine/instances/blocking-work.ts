/** Implements `work` with the option `blocking`, which stands for synchronous computation. */

import { EventKind } from '../../../model/trace/format.ts'
import { flushAcceptedWrites } from '../rpc/accepted-writes.ts'
import { type CoroutineContext, resumeContinuation } from '../rpc/resume-continuation.ts'
import { holdUnwrittenRequests } from '../rpc/unwritten-requests.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { AwaitContinuation, ServiceInstance } from './instance.ts'
import { isTimerTurn, orderEventsAfterBlocking, resumeInstance } from './pause.ts'
import { maxWorkUs, msToUs, startQueuedCpuWork } from './timers.ts'

/** The work runs on the thread of the event loop, so it does not wait for a free core. */
export function scheduleBlockingWork(
  sim: CoroutineContext,
  instance: ServiceInstance,
  ms: number,
  line: number,
  waiter: AwaitContinuation,
): void {
  flushAcceptedWrites(instance)
  // A crash can follow a response.
  if (!instance.alive) return
  const { scheduler, request } = sim
  const { lane, processor } = instance
  const fullSpeedUs = Math.min(msToUs(ms), maxWorkUs)
  const row = sim.record(EventKind.work, lane, 0, 0, line, sim.span, request, fullSpeedUs)
  sim.payload({ blocking: true })
  const us = Math.round(fullSpeedUs * instance.slowdownFactor)
  // Work that directly follows other blocking work belongs to the same callback.
  if (sim.now > instance.blockedUntilUs) instance.wasBlockedByTimer = isTimerTurn(sim)
  instance.blockedUntilUs = Math.max(sim.now, instance.blockedUntilUs) + us
  instance.blockingJobs++
  instance.blockingLine = line
  instance.paused = true
  holdUnwrittenRequests(sim, instance)
  processor.begin(us, instance.blockedUntilUs)

  const continueCaller = (): void => {
    if (instance.blockingJobs === 0) for (const send of instance.heldSends.splice(0)) send()
    sim.enter(instance, row, request)
    sim.span = sim.record(EventKind.worked, lane, 0, 0, 0, row, request, 0)
    resumeContinuation(sim, waiter, undefined)
  }
  const finish = (): void => {
    if (!instance.alive) return
    instance.blockingJobs--
    processor.finish()
    startQueuedCpuWork(sim, instance)
    orderEventsAfterBlocking(instance)
    if (instance.pausedBy.size > 0) {
      const action = ScheduledActionCode.callback
      const event = { action, subject: continueCaller, value: null, span: row, request }
      instance.deferredEvents.unshift(event)
      return
    }
    // The deferred events get later turns, so the caller continues first.
    resumeInstance(sim, instance, row)
    continueCaller()
  }
  // An event that the paused instance owned would be deferred.
  const { blockedUntilUs } = instance
  scheduler.add(blockedUntilUs, ScheduledActionCode.callback, null, finish, null, row, request)
}
