/** Finds the request that a course note names, and its step at the note's marked line. */
import {
  chooseOrigin,
  findOriginOfEvent,
  snapToRoute,
} from '../../analysis/stepping/choose-step.ts'
import { listLineExecutions } from '../../analysis/stepping/line-executions.ts'
import type { SteppedRun } from '../../analysis/stepping/stepped-run.ts'
import type { LabDescription } from '../../model/protocol/lab-description.ts'
import type { SourceLocation } from '../../model/trace/source-lines.ts'
import { resolveEventLink, type TracedRun } from '../lesson/resolve-event-link.ts'

/** `event` is 0 if the request is named by an execution, which is an index for `Array.at`. */
export interface NoteRequest {
  readonly event: number
  readonly execution: number
}

/** Returns an error message if the event does not occur. */
export function resolveNoteRequest(
  selector: string,
  lab: LabDescription,
  run: TracedRun,
): NoteRequest | string {
  const [, count] = /^execution ([1-9]\d*|last)$/.exec(selector) ?? []
  if (count) return { event: 0, execution: count === 'last' ? -1 : Number(count) - 1 }
  const event = resolveEventLink({ run: null, selector, pane: null, after: null }, lab, run)
  return typeof event === 'string' ? event : { event, execution: 0 }
}

/** Returns an error message unless the request executes the line. */
export function findNoteStep(
  run: SteppedRun,
  { file, line }: SourceLocation,
  { event, execution }: NoteRequest,
): { readonly origin: number; readonly step: number } | string {
  const executions = listLineExecutions(run.tree, file, line).map(([step]) => step!)
  const place = `line ${line} of ${file}`
  if (executions.length === 0) return `The run never executes ${place}. Mark another line.`
  if (event === 0) {
    const step = executions.at(execution)
    if (step === undefined) return `The number of executions of ${place} is ${executions.length}.`
    const origin = chooseOrigin(run, step)
    return { origin, step: snapToRoute(run, run.getRoute(origin), step) }
  }
  const route = run.getRoute(findOriginOfEvent(run, event, true))
  const getDistance = (step: number): number => Math.abs(run.steps.row(step) - event)
  const [step] = executions
    .filter((one) => route.has(one) && !route.interferences.has(one))
    .sort((a, b) => getDistance(a) - getDistance(b))
  if (step !== undefined) return { origin: route.origin, step: snapToRoute(run, route, step) }
  const earlier = executions.filter((one) => run.steps.row(one) <= event).length
  return `The request of event ${event} does not pass through ${place}. Of its ${executions.length} executions, ${earlier} precede that event. Name another request.`
}
