/** Decides which request and step show an event. */

import { countLeading } from '../../model/trace/collections.ts'
import { EventKind, terminatesInstance } from '../../model/trace/format.ts'
import type { Route } from './route.ts'
import type { SteppedRun } from './stepped-run.ts'

/** Each candidate costs the computation of a route. */
const maxCandidates = 20

/** Returns the origin of a step or, if the step relays a request's row, that request. */
export function chooseOrigin(run: SteppedRun, step: number): number {
  const { origins } = run.tree
  const own = run.origins.get(origins[step]!)!
  if (own.kind === 'request') return own.id
  const writers = new Set<number>()
  for (let at = step; at >= own.firstStep && writers.size < maxCandidates; at--) {
    if (origins[at] !== own.id) continue
    for (const { row } of run.rows.queriesByStep.get(at)?.flatMap(({ reads }) => reads) ?? []) {
      const writer = run.origins.get(origins[row.writes[0]?.step ?? -1] ?? 0)
      if (writer?.kind === 'request') writers.add(writer.id)
    }
  }
  const relays = (route: Route): boolean => route.has(step) && !route.interferences.has(step)
  return [...writers].slice(0, maxCandidates).find((id) => relays(run.getRoute(id))) ?? own.id
}

/** Returns the last step of a route at or before a trace row, or else its first step, or -1. */
export function findStepAtRow({ steps }: SteppedRun, route: Route, row: number): number {
  const count = countLeading(route.steps.length, (at) => steps.row(route.steps[at]!) <= row)
  return route.steps[Math.max(0, count - 1)] ?? -1
}

/** Returns the end of a statement if stepping does not stop at its start. */
export function snapToRoute({ steps }: SteppedRun, route: Route, step: number): number {
  const finish = steps.finish(step)
  return finish > step && route.move(step, 'next') === finish ? finish : step
}

/** Returns the step of a route that shows an event, or -1 if the event is not on the route. */
export function findEventOnRoute(run: SteppedRun, route: Route, event: number): number {
  const fault = route.stops.find(({ kind, row }) => kind === 'fault' && row === event)
  if (fault !== undefined) return fault.step
  const step = run.findStepOfEvent(event)
  if (!route.has(step) || route.interferences.has(step)) return -1
  const caller = run.tree.findOwnCaller(step)
  if (caller === step || !route.has(caller)) return snapToRoute(run, route, step)
  const finish = run.steps.finish(caller)
  return route.leaveSharedModules(step) === finish ? finish : caller
}

/**
 * An outside program has no lines, so many events of its run have none. Any other line would seem
 * to be the program's. The end of the run can still select a request.
 */
export function lacksLineInProgramRun(run: SteppedRun, event: number): boolean {
  const { lanes, count } = run.steps.trace
  return lanes.some(({ isProgram }) => isProgram) && event < count && run.findStepOfEvent(event) < 0
}

const isFailure = (kind: number): boolean =>
  terminatesInstance(kind) || kind === EventKind.uncaught || kind === EventKind.limit

/** Returns the first of the requests that run code in the most services. */
function findWidestRequest({ steps, tree, origins }: SteppedRun): number | undefined {
  const services = new Map<number, Set<string>>()
  for (const step of tree.firstSteps) {
    const origin = origins.get(tree.origins[step] ?? 0)
    if (origin?.kind !== 'request') continue
    const reached = services.get(origin.id) ?? new Set()
    services.set(origin.id, reached.add(steps.trace.lane(steps.lane(step)).service))
  }
  return [...services].sort(([, a], [, b]) => b.size - a.size)[0]?.[0]
}

/**
 * Returns the origin to follow from an event, or 0 if no code ran. Unless `isExact` is set, the
 * latest request is preferred to background work that has no effect, such as an empty poll. The
 * end of a run stands for no request in particular, so it selects the one that shows the most.
 */
export function findOriginOfEvent(run: SteppedRun, event: number, isExact: boolean): number {
  const { trace } = run.steps
  const endsWithFailure = event > 0 && isFailure(trace.kind(event))
  const isEnd = !isExact && event === trace.count && !endsWithFailure
  const widest = isEnd ? findWidestRequest(run) : undefined
  if (widest !== undefined) return widest
  const request = event === 0 ? 0 : trace.request(event)
  if (request !== 0 && (isExact || run.origins.has(request))) return request
  const step = run.findStepOfEvent(event)
  const origin = run.origins.get(step < 0 ? 0 : chooseOrigin(run, step))
  if (origin !== undefined) {
    const kind = trace.kind(event)
    const isRoutine =
      isEnd || kind === EventKind.ready || (kind >= EventKind.query && kind <= EventKind.fire)
    const writes = run.rows.commits.some(({ commit }) => commit === event)
    const isNotable = !isRoutine || writes || isFailure(kind)
    if (isExact || origin.kind === 'request' || isNotable) return origin.id
  }
  const all = [...run.origins.values()]
  const requests = all.filter(({ kind }) => kind === 'request')
  return (requests.findLast(({ id }) => id <= event) ?? requests[0] ?? origin ?? all[0])?.id ?? 0
}

/** Returns the request that inserted a row, if the batch that `event` commits continues it. */
export function findOriginOfRow(
  run: SteppedRun,
  event: number,
  key: string | undefined,
): number | undefined {
  if (key === undefined) return undefined
  const write = run.rows.commits.find(
    ({ commit, before, after }) => commit === event && (after ?? before)!.includes(key),
  )
  const origin = run.tree.origins[write?.row.writes[0]?.step ?? -1]
  return origin !== undefined && findEventOnRoute(run, run.getRoute(origin), event) >= 0
    ? origin
    : undefined
}
