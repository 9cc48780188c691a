/** A finished run together with its recorded steps. This is the entry point of stepping. */
import type { RunDoneReport } from '../../model/protocol/run-types.ts'
import type { StepFlow } from '../../model/protocol/step-recording.ts'
import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { findInterference } from './find-interference.ts'
import { RecordedSteps } from './recorded-steps.ts'
import { Route } from './route.ts'
import { RouteMemberFinder } from './route-members.ts'
import { RowLinks } from './row-links.ts'
import { StepTree } from './step-tree.ts'

/** Something that can be followed. */
export interface StepOrigin {
  /** The trace row of the request, the timer, or the other event. It is negative for a startup. */
  readonly id: number
  readonly kind: 'request' | 'timer' | 'startup' | 'event'
  readonly firstStep: number
  stepCount: number
}

export class SteppedRun {
  readonly steps: RecordedSteps
  readonly tree: StepTree
  readonly rows: RowLinks
  /** In the order of their first steps. A request that reached no code is absent. */
  readonly origins = new Map<number, StepOrigin>()
  readonly #finder: RouteMemberFinder
  #lastRoute: Route | undefined

  /** `report` must come from a run with `history`. */
  constructor(
    flow: StepFlow,
    trace: TraceReader,
    report: Pick<RunDoneReport, 'shapes' | 'changes'>,
  ) {
    this.steps = new RecordedSteps(flow, trace)
    this.tree = new StepTree(this.steps)
    this.rows = new RowLinks(this.tree, report.shapes, report.changes)
    this.#finder = new RouteMemberFinder(this.tree, this.rows)
    this.tree.origins.forEach((id, step) => {
      const origin = this.origins.get(id)
      if (origin !== undefined) origin.stepCount++
      else
        this.origins.set(id, { id, kind: this.#classify(id, step), firstStep: step, stepCount: 1 })
    })
  }

  #classify(id: number, step: number): StepOrigin['kind'] {
    if (id < 0) return 'startup'
    if (this.steps.ofFrame(step, 'request') === id) return 'request'
    return this.steps.trace.kind(id) === EventKind.fire ? 'timer' : 'event'
  }

  getRoute(origin: number): Route {
    if (this.#lastRoute?.origin !== origin) {
      const members = this.#finder.find(origin)
      const ordered = [...Int32Array.from(members.steps).sort()]
      const interferences = findInterference(this.tree, this.rows, ordered, members.steps)
      this.#lastRoute = new Route(this.tree, origin, members, ordered, interferences)
    }
    return this.#lastRoute
  }

  /**
   * Returns the step that shows an event: the statement that produced it, the first one that
   * handled it, or the nearest one of its request or instance. Returns -1 if there is none.
   */
  findStepOfEvent(row: number): number {
    const { steps, tree } = this
    const { trace } = steps
    if (row < 1 || row > trace.count) return -1
    const known = this.origins.get(row)?.firstStep ?? tree.stepsByEvent.get(row)
    if (known !== undefined) return known
    const [request, lane, next] = [trace.request(row), trace.instance(row), steps.firstAtRow(row)]
    const isInDatabase =
      trace.kind(row) === EventKind.execute || trace.kind(row) === EventKind.block
    if (isInDatabase && tree.findCause(row) >= 0) return steps.last(tree.findCause(row))
    const matches = (step: number): boolean =>
      request === 0 ? steps.lane(step) === lane : tree.origins[step] === request
    if (next < steps.count && steps.timeUs(next) === trace.time(row) && matches(next)) return next
    for (let step = next - 1; step >= 0; step--) if (matches(step)) return step
    return this.origins.get(request)?.firstStep ?? tree.findCause(row)
  }
}
