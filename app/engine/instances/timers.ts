/** Waiting and working: sleep, timers, the processor. */
import { Kind } from '../../trace/format.ts'
import { type CoroutineRun, wake } from '../rpc/wake.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import type { Run } from '../simulation-context.ts'
import type { Instance, Waiter } from './instance.ts'

/** Virtual µs of a time in ms a learner gave; negative and NaN count as 0, at least 0. */
export function usOf(ms: number): number {
  return ms > 0 ? Math.round(ms * 1000) : 0
}

/** Wakes after a time. */
export function sleep(
  sim: Run,
  instance: Instance,
  ms: number,
  line: number,
  waiter: Waiter,
): void {
  const us = usOf(ms)
  const row = sim.record(Kind.sleep, instance.lane, 0, 0, line, sim.span, sim.request, us)
  if (us === Number.POSITIVE_INFINITY) return
  sim.agenda.add(sim.now + us, Act.wake, instance, waiter, null, row, sim.request)
}

/** Event: a sleep is over. */
export function onWake(sim: CoroutineRun, event: Event): boolean {
  const { lane } = event.owner as Instance
  sim.span = sim.record(Kind.wake, lane, 0, 0, 0, event.span, event.request, 0)
  wake(sim, event.subject as Waiter, undefined)
  return true
}

/** More than any run lasts; endless work could not be added up. */
const longestWorkUs = 1e15

/** Queues for a core of the instance, first come, first served. */
export function work(sim: Run, instance: Instance, ms: number, line: number, waiter: Waiter): void {
  const us = Math.min(usOf(ms), longestWorkUs)
  const { request } = sim
  const row = sim.record(Kind.work, instance.lane, 0, 0, line, sim.span, request, us)
  const { processor } = instance
  if (processor.working < processor.cores) begin(sim, instance, us, waiter, row, request)
  else processor.putOff({ us, waiter, row, request, next: null })
}

/** What a job costs is decided when it begins: a backlog is worked off at the speed of the day. */
function begin(
  sim: Run,
  instance: Instance,
  fullSpeedUs: number,
  waiter: Waiter,
  row: number,
  request: number,
): void {
  const us = Math.round(fullSpeedUs * instance.slowness)
  instance.processor.begin(us, sim.now + us)
  sim.agenda.add(sim.now + us, Act.worked, instance, waiter, null, row, request)
}

/** Event: work is done, and the next begins. */
export function onWorked(sim: CoroutineRun, event: Event): boolean {
  const instance = event.owner as Instance
  const { lane, processor } = instance
  sim.span = sim.record(Kind.worked, lane, 0, 0, 0, event.span, event.request, 0)
  processor.finish()
  const next = processor.takeUp()
  if (next !== null) begin(sim, instance, next.us, next.waiter, next.row, next.request)
  wake(sim, event.subject as Waiter, undefined)
  return true
}

/** A timer of an instance: once, or again and again. */
export interface Timer {
  readonly task: (...args: unknown[]) => unknown
  readonly args: unknown[]
  /** 0: once. */
  readonly everyUs: number
  /** Skip a turn while the last one is unfinished. */
  readonly exclusive: boolean
  running: boolean
  stopped: boolean
}

/** Sets a timer off after `us`. */
export function startTimer(
  sim: Run,
  instance: Instance,
  timer: Timer,
  us: number,
  line: number,
): void {
  const row = sim.record(Kind.timer, instance.lane, 0, 0, line, sim.span, sim.request, us)
  sim.agenda.add(
    sim.now + us,
    Act.fire,
    instance,
    timer,
    null,
    row,
    timer.everyUs > 0 ? 0 : sim.request,
  )
}

/** Event: a timer fires. */
export function onFire(sim: Run, event: Event): boolean {
  const timer = event.subject as Timer
  const instance = event.owner as Instance
  if (timer.stopped) return false
  const nextUs = sim.now + timer.everyUs
  const repeat = () => sim.agenda.add(nextUs, Act.fire, instance, timer, null, event.span, 0)
  if (timer.everyUs > 0 && timer.exclusive) {
    repeat()
    if (timer.running) return false
  }
  // Each turn of a repeating task begins work of its own.
  sim.span = sim.record(Kind.fire, instance.lane, 0, 0, 0, event.span, event.request, 0)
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
          sim.uncaught(error, instance, true)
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
