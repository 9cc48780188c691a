/** Implements `sleep`, `work`, and timers in virtual time. */

import { EventKind } from '../../../model/trace/format.ts'
import { type CoroutineContext, resumeContinuation } from '../rpc/resume-continuation.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { ScheduledEvent } from '../scheduler/scheduled-event.ts'
import type { SimulationContext } from '../simulation-context.ts'
import { getRemainingBlockUs } from './blocked-instance.ts'
import type { AwaitContinuation, ServiceInstance } from './instance.ts'

/** Converts milliseconds to whole microseconds. Negative values and NaN become 0. */
export function msToUs(ms: number): number {
  return ms > 0 ? Math.round(ms * 1000) : 0
}

export function scheduleSleep(
  sim: SimulationContext,
  instance: ServiceInstance,
  ms: number,
  line: number,
  waiter: AwaitContinuation,
): void {
  const us = msToUs(ms)
  const row = sim.record(EventKind.sleep, instance.lane, 0, 0, line, sim.span, sim.request, us)
  if (us === Number.POSITIVE_INFINITY) return
  sim.scheduler.add(
    sim.now + getRemainingBlockUs(sim, instance) + us,
    ScheduledActionCode.wake,
    instance,
    waiter,
    null,
    row,
    sim.request,
  )
}

/** Handles the end of a sleep. */
export function onSleepFinished(sim: CoroutineContext, event: ScheduledEvent): boolean {
  const { lane } = event.owner as ServiceInstance
  sim.span = sim.record(EventKind.wake, lane, 0, 0, 0, event.span, event.request, 0)
  resumeContinuation(sim, event.subject as AwaitContinuation, undefined)
  return true
}

/** Longer than any run. The cap is needed because infinite durations would break CPU accounting. */
export const maxWorkUs = 1e15

/** Runs CPU work on one of the instance's cores, queuing in FIFO order if all cores are busy. */
export function scheduleCpuWork(
  sim: SimulationContext,
  instance: ServiceInstance,
  ms: number,
  line: number,
  waiter: AwaitContinuation,
  hasPriority = false,
): void {
  const us = Math.min(msToUs(ms), maxWorkUs)
  const { request } = sim
  const row = sim.record(EventKind.work, instance.lane, 0, 0, line, sim.span, request, us)
  const { processor } = instance
  if (processor.runningJobs < processor.cores) startJob(sim, instance, us, waiter, row, request)
  else if (hasPriority) processor.enqueueWithPriority({ us, waiter, row, request, next: null })
  else processor.enqueue({ us, waiter, row, request, next: null })
}

/**
 * The slowdown factor is applied when a job starts, so queued jobs run at the speed in effect then.
 */
function startJob(
  sim: SimulationContext,
  instance: ServiceInstance,
  fullSpeedUs: number,
  waiter: AwaitContinuation,
  row: number,
  request: number,
): void {
  const us = Math.round(fullSpeedUs * instance.slowdownFactor)
  const endUs = sim.now + getRemainingBlockUs(sim, instance) + us
  instance.processor.begin(us, endUs)
  sim.scheduler.add(endUs, ScheduledActionCode.worked, instance, waiter, null, row, request)
}

/** Starts the next waiting job if a core is free. */
export function startQueuedCpuWork(sim: SimulationContext, instance: ServiceInstance): void {
  const { processor } = instance
  const next = processor.runningJobs < processor.cores ? processor.dequeue() : null
  if (next !== null) startJob(sim, instance, next.us, next.waiter, next.row, next.request)
}

/** Handles the end of a CPU job and starts the next one. */
export function onCpuWorkFinished(sim: CoroutineContext, event: ScheduledEvent): boolean {
  const instance = event.owner as ServiceInstance
  const { lane, processor } = instance
  sim.span = sim.record(EventKind.worked, lane, 0, 0, 0, event.span, event.request, 0)
  processor.finish()
  startQueuedCpuWork(sim, instance)
  resumeContinuation(sim, event.subject as AwaitContinuation, undefined)
  return true
}

/** A one-shot or repeating timer. */
export interface SimulatedTimer {
  readonly task: (...args: unknown[]) => unknown
  readonly args: unknown[]
  /** The repeat interval, or 0 for a one-shot timer. */
  readonly everyUs: number
  /** Whether a tick is skipped while the previous one is still running. */
  readonly exclusive: boolean
  running: boolean
  stopped: boolean
  /** Whether the timer keeps the process running after SIGTERM. */
  hasRef?: boolean
}

/** Schedules a timer to fire after `us` microseconds. */
export function startTimer(
  sim: SimulationContext,
  instance: ServiceInstance,
  timer: SimulatedTimer,
  us: number,
  line: number,
): void {
  const row = sim.record(EventKind.timer, instance.lane, 0, 0, line, sim.span, sim.request, us)
  sim.scheduler.add(
    sim.now + getRemainingBlockUs(sim, instance) + us,
    ScheduledActionCode.fire,
    instance,
    timer,
    null,
    row,
    timer.everyUs > 0 ? 0 : sim.request,
  )
}

export function onTimerFired(sim: SimulationContext, event: ScheduledEvent): boolean {
  const timer = event.subject as SimulatedTimer
  const instance = event.owner as ServiceInstance
  if (timer.stopped) return false
  const nextUs = sim.now + timer.everyUs
  const repeat = () =>
    sim.scheduler.add(nextUs, ScheduledActionCode.fire, instance, timer, null, event.span, 0)
  if (timer.everyUs > 0 && timer.exclusive) {
    repeat()
    if (timer.running) return false
  }
  // A tick of a repeating task does not belong to the request that created the timer.
  sim.span = sim.record(EventKind.fire, instance.lane, 0, 0, 0, event.span, event.request, 0)
  sim.request = event.request
  timer.running = true
  try {
    const result = timer.task(...timer.args)
    if (result instanceof Promise) {
      sim.nativeThen.call(
        result,
        () => {
          timer.running = false
        },
        (error: unknown) => {
          timer.running = false
          sim.uncaught(error, instance, 'unhandledRejection')
        },
      )
    } else timer.running = false
  } catch (error) {
    timer.running = false
    sim.uncaught(error, instance, true)
  }
  // Node.js re-arms an interval after its callback, so timers that the callback set come first.
  if (timer.everyUs > 0 && !timer.exclusive) repeat()
  return true
}
