/**
 * Requests that have not got through yet. A call has a connection of its own: until that is made
 * nothing has been asked, and whoever gives up or dies by then never will have.
 */
import { Kind } from '../../trace/format.ts'
import type { Call } from '../instances/instance.ts'
import type { Journal } from '../simulation-context.ts'

/** Notes that a request has to be sent again until then. */
export function attempt(call: Call, until: number): void {
  call.attempt = { until, isOver: false }
  call.from?.attempts.add(call)
}

/** Did a request arrive that was sent again, or had its caller given up? */
export function hasArrived(call: Call): boolean {
  call.from?.attempts.delete(call)
  return !call.attempt!.isOver
}

/** Nobody goes on trying: what has not got through never will. */
export function abandon(sim: Journal, call: Call, why: string): void {
  const { attempt, from, fromLane, to, name, sentRow, request } = call
  if (attempt === null || attempt.isOver || attempt.until <= sim.now) return
  attempt.isOver = true
  from?.attempts.delete(call)
  sim.record(Kind.drop, fromLane, to!.lane, name, 0, sentRow, request, 0)
  sim.payload(why)
}
