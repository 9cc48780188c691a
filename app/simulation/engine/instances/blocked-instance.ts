/**
 * Blocking work returns a promise, so code can continue in the turn that started it:
 *
 *   Promise.all([work(100, { blocking: true }), sleep(20)])
 *
 * After a synchronous computation, that code would run 100 ms later. Its clock and its timers
 * therefore count from the end of the work, and its messages leave at that time.
 */
import type { SimulationContext } from '../simulation-context.ts'
import { locateLine } from '../source-locations.ts'
import type { ServiceInstance } from './instance.ts'

export const getRemainingBlockUs = (
  { now }: Pick<SimulationContext, 'now'>,
  instance: ServiceInstance | null,
): number => (instance?.blockingJobs ? instance.blockedUntilUs - now : 0)

/** Runs `send` now, or else directly before the code that awaits the blocking work. */
export function sendWhenUnblocked(
  sim: Pick<SimulationContext, 'enter' | 'span' | 'request'>,
  instance: ServiceInstance,
  send: () => void,
): void {
  // The operating system closes the connections of a process that has crashed during the work.
  if (instance.blockingJobs === 0 || !instance.alive) {
    send()
    return
  }
  const { span, request } = sim
  instance.heldSends.push(() => {
    sim.enter(instance, span, request)
    send()
  })
}

/** Ends the run, because an effect cannot be postponed. `effect` is a verb phrase. */
export function refuseWhileBlocked(
  sim: Pick<SimulationContext, 'end' | 'recorder'>,
  instance: ServiceInstance,
  effect: string,
): void {
  sim.end({
    code: 'uncaught',
    message: `${instance.name} tried to ${effect} while its blocking work was still running, and the simulation cannot postpone that. Await work(ms, { blocking: true }) before the code continues.`,
    ...locateLine(instance.program, instance.blockingLine),
    service: instance.service.name,
    event: sim.recorder.count,
  })
}
