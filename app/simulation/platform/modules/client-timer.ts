import { getRemainingBlockUs } from '../../engine/instances/blocked-instance.ts'
import { msToUs } from '../../engine/instances/timers.ts'
import { ScheduledActionCode } from '../../engine/scheduler/event-action-codes.ts'
import type { BuiltinModuleContext } from './module-context.ts'

export type CancelTimer = () => void
export const noTimer: CancelTimer = () => {}

/** Starts a timer that has no trace row, unless `ms` is 0. */
export function startClientTimer(
  { sim, instance }: BuiltinModuleContext,
  ms: number,
  task: () => void,
): CancelTimer {
  if (ms === 0) return noTimer
  // The scheduler cannot cancel an event that a pause has deferred.
  const fire = (): unknown => timer.hasRef && task()
  const timer = Object.assign(fire, { hasRef: true, deadline: null, deadlineOrder: 0 })
  const us = getRemainingBlockUs(sim, instance) + msToUs(Math.max(1, Math.trunc(ms)))
  sim.scheduler.addDeadline(us, ScheduledActionCode.callback, instance, timer, sim.span, 0)
  return () => {
    timer.hasRef = false
    sim.scheduler.cancelDeadline(timer)
  }
}
