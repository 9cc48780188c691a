/** Implements `orrery:client-hooks`, which the build inserts into the broker's client libraries. */
import { getRemainingBlockUs } from '../../../engine/instances/blocked-instance.ts'
import { msToUs } from '../../../engine/instances/timers.ts'
import { ScheduledActionCode } from '../../../engine/scheduler/event-action-codes.ts'
import type { Simulation } from '../../../engine/simulation.ts'
import {
  bindContext,
  type CapturedContext,
  captureContext,
  restoreContext,
} from '../bind-context.ts'
import { callInCurrentRequest } from '../linked-guards.ts'
import type { BuiltinModuleContext } from '../module-context.ts'

interface UntracedTimer {
  /** False after the timer has been cleared. */
  hasRef: boolean
}

const writerContexts = new WeakMap<object, { context: CapturedContext; span: number }>()

/** Runs `task` in the context in which the chunk was tagged, if it was. */
export function runInWriterContext(sim: Simulation, chunk: object, task: () => void): void {
  const writer = writerContexts.get(chunk)
  if (writer === undefined) {
    task()
    return
  }
  const outer = captureContext(sim)
  const { span } = sim
  restoreContext(sim, writer.context)
  sim.span = writer.span
  try {
    task()
  } finally {
    restoreContext(sim, outer)
    sim.span = span
  }
}

/** Starts a timer that has no trace row and belongs to no request. */
export function scheduleUntraced(
  { sim, instance }: BuiltinModuleContext,
  ms: number,
  task: () => void,
  repeats = false,
): UntracedTimer {
  const start = (span: number): void =>
    sim.scheduler.add(
      sim.now + getRemainingBlockUs(sim, instance) + msToUs(ms),
      ScheduledActionCode.callback,
      instance,
      timer,
      null,
      span,
      0,
    )
  const fire = (): void => {
    if (!timer.hasRef) return
    try {
      task()
    } catch (error) {
      sim.uncaught(error, instance, true)
    }
    if (repeats && timer.hasRef) start(0)
  }
  const timer = Object.assign(fire, { hasRef: true })
  start(repeats ? 0 : sim.span)
  return timer
}

export function createClientHooksModule(context: BuiltinModuleContext): object {
  const { sim } = context
  const clear = (timer?: UntracedTimer): void => {
    if (timer) timer.hasRef = false
  }
  return {
    setImmediate: (task: () => void) => scheduleUntraced(context, 0, task),
    setTimeout: (task: () => void, ms: number) =>
      scheduleUntraced(context, Math.max(1, Math.trunc(ms) || 0), bindContext(sim, task)),
    setInterval: (task: () => void, ms: number) =>
      scheduleUntraced(context, Math.max(1, ms), task, true),
    clearTimeout: clear,
    clearInterval: clear,
    /** Makes a chunk that is written in a later turn remember its request, line, and cause. */
    tag(chunk: object): object {
      writerContexts.set(chunk, { context: captureContext(sim), span: sim.span })
      return chunk
    },
    /** Runs a consumer in the request of its message, even if another request has created it. */
    callConsumer(consumer: (message: unknown) => unknown, message: unknown): void {
      callInCurrentRequest(() => consumer(message))
    },
  }
}
