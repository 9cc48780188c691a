/**
 * Arranges the steps by cause. Each step is in a **block**, which is one call of a function or one
 * iteration of a loop, and is named by its first step. Each also has an **origin**: the trace row
 * of its request or timer or, for the top-level code of an instance, `~step` of its first step.
 */
import { StepPhase } from '../../model/protocol/step-recording.ts'
import { appendTo } from '../../model/trace/collections.ts'
import { EventKind } from '../../model/trace/format.ts'
import { type RecordedSteps, readIntegers } from './recorded-steps.ts'

/** The events by which a statement acts on another machine. */
const actionKinds: ReadonlySet<number> = new Set([
  EventKind.send,
  EventKind.publish,
  EventKind.query,
])
/** The number of earlier steps that are searched for the statement behind a library's event. */
const maxLookback = 5_000
const maxCauseHops = 64

export class StepTree {
  readonly steps: RecordedSteps
  readonly origins: Int32Array
  readonly blocks: Int32Array
  /** For a block, the block that contains it or its cause. */
  readonly outerBlocks: Int32Array
  readonly nextInFrame: Int32Array
  /** For a frame, its first step, and the step that called it or sent its message. */
  readonly firstSteps: Int32Array
  readonly causes: Int32Array
  /** For a frame, the outermost frame on its call stack. */
  readonly handlers: Int32Array
  /** The first steps of the frames that a step caused. */
  readonly children = new Map<number, number[]>()
  /** The first step of each file's top-level code in each instance. */
  readonly topLevelSteps: number[] = []
  /** Events belong to the step at which their statement began. */
  readonly stepsByEvent = new Map<number, number>()
  readonly eventsByStep = new Map<number, number[]>()
  readonly #tasks: Int32Array
  #sharedActions: Map<number, number[]> | undefined

  constructor(steps: RecordedSteps) {
    this.steps = steps
    const create = (length: number): Int32Array => new Int32Array(length).fill(-1)
    this.origins = create(steps.count)
    this.blocks = create(steps.count)
    this.outerBlocks = create(steps.count)
    this.nextInFrame = create(steps.count)
    this.firstSteps = create(steps.frameCount)
    this.causes = create(steps.frameCount)
    this.handlers = create(steps.frameCount)
    this.#tasks = create(steps.frameCount)
    this.#indexEvents()
    const lastSteps = create(steps.frameCount)
    for (let step = 0; step < steps.count; step++) {
      const previous = lastSteps[steps.frame(step)]!
      lastSteps[steps.frame(step)] = step
      if (previous < 0) this.#startFrame(step)
      else this.#continueFrame(step, previous)
    }
  }

  isIteration(block: number): boolean {
    return this.steps.site(block).startsIteration
  }

  /** Lists the calls, publications, and SQL statements of a step's statement. */
  listActions(step: number): number[] {
    const events = this.eventsByStep.get(this.steps.start(step)) ?? []
    return events.filter((row) => actionKinds.has(this.steps.trace.kind(row)))
  }

  /** Like {@link listActions}, but includes those of the shared modules that the step calls. */
  listNestedActions(step: number): number[] {
    if (this.#sharedActions === undefined) {
      this.#sharedActions = new Map()
      for (const inner of this.eventsByStep.keys()) {
        if (!this.steps.site(inner).isShared) continue
        for (const row of this.listActions(inner))
          appendTo(this.#sharedActions, this.findOwnCaller(inner), row)
      }
    }
    const shared = this.#sharedActions.get(this.steps.start(step)) ?? []
    return [...this.listActions(step), ...shared].sort((a, b) => a - b)
  }

  /** Identifies a handler together with its callbacks, by its frame or the origin of a startup. */
  getTask(step: number): number {
    return this.#tasks[this.steps.frame(step)]!
  }

  /**
   * Returns the step itself or, in a shared module, the nearest statement outside such modules that
   * waits for it. Returns -1 if there is none, as for a relay that runs in the background.
   */
  findOwnCaller(step: number): number {
    const { steps } = this
    for (let at = step; at >= 0; at = steps.ofFrame(at, 'caller')) {
      const { isShared, kind } = steps.site(at)
      const isWaiting = at === step || steps.finish(at) < 0 || steps.finish(at) > step
      if (isWaiting && !isShared) return at
      // A function that returns a promise leaves the waiting to its caller.
      if (!isWaiting && kind !== 'return') break
    }
    return -1
  }

  /** Returns the step that caused an event, optionally the nearest one in a lane, or -1. */
  findCause(row: number, lane?: number): number {
    const { trace } = this.steps
    for (let at = row, hops = 0; at > 0 && hops < maxCauseHops; at = trace.parent(at), hops++) {
      const step = this.stepsByEvent.get(at)
      if (step !== undefined && (lane === undefined || this.steps.lane(step) === lane)) return step
      if (trace.kind(at) === EventKind.fire) break
    }
    return -1
  }

  #indexEvents(): void {
    const { trace, flow, count } = this.steps
    const add = (row: number, step: number): void => {
      if (step < 0 || step >= count || row > trace.count) return
      this.stepsByEvent.set(row, step)
      appendTo(this.eventsByStep, step, row)
    }
    const pairs = readIntegers(flow.events)
    for (let at = 0; at < pairs.length; at += 2) add(pairs[at]!, pairs[at + 1]!)
    const lanes = new Set<number>()
    for (let step = 0; step < count; step++) lanes.add(this.steps.lane(step))
    const lastRow = this.steps.cuts.find(({ reason }) => reason === 'steps')?.row ?? trace.count
    for (let row = 1; row <= lastRow; row++) {
      if (!actionKinds.has(trace.kind(row)) || this.stepsByEvent.has(row)) continue
      if (lanes.has(trace.instance(row))) add(row, this.#findDelayedStatement(row))
    }
  }

  /** A library or a transaction can act after its statement has started to wait. */
  #findDelayedStatement(row: number): number {
    const { steps } = this
    const { trace } = steps
    const [line, module, lane] = [trace.line(row), trace.module(row), trace.instance(row)]
    const matches = (step: number): boolean => {
      const site = steps.site(step)
      if (line < site.line || line > site.endLine || site.kind === 'enter') return false
      const isInFile = module === undefined ? !site.file.includes('/') : site.file === module
      return (
        isInFile &&
        steps.lane(step) === lane &&
        steps.ofFrame(step, 'request') === trace.request(row)
      )
    }
    const isWaiting = (step: number): boolean =>
      steps.finish(step) < 0 || steps.row(steps.finish(step)) >= row
    // A commit follows the last statement of its callback.
    const earlier = this.findCause(trace.parent(row), lane)
    const callers = steps
      .callStack(earlier)
      .filter((step) => matches(step) && steps.site(step).function > 0)
    const waiting = callers.find(isWaiting)
    if (waiting !== undefined) return waiting
    const end = steps.firstAtRow(row)
    let found = -1
    for (let step = end - 1; step >= Math.max(0, end - maxLookback); step--) {
      if (step < end - 200 && found >= 0) break
      if (steps.phase(step) === StepPhase.finish || !matches(step)) continue
      if (found < 0) found = step
      else if (steps.site(step) === steps.site(found)) {
        // Concurrent executions of one line act in the order in which they started.
        const isConcurrent = isWaiting(step) || steps.timeUs(step) === steps.timeUs(found)
        if (!isConcurrent || this.listActions(step).length > 0) break
        found = step
      }
    }
    return found
  }

  #startFrame(step: number): void {
    const { steps } = this
    const { trace } = steps
    const frame = steps.frame(step)
    const [caller, request, span] = [
      steps.ofFrame(step, 'caller'),
      steps.ofFrame(step, 'request'),
      steps.ofFrame(step, 'span'),
    ]
    const isTopLevel = steps.site(step).function === 0
    const kind = span === 0 ? 0 : trace.kind(span)
    const isArrival =
      kind === EventKind.receive || kind === EventKind.deliver || kind === EventKind.start
    let cause = caller
    if (cause < 0 && !isTopLevel) {
      if (!isArrival) cause = steps.ofFrame(step, 'creator')
      if (cause < 0) cause = this.findCause(span)
      // Each notification, and each firing of a timer without a request, is an origin of its own.
      if ((kind === EventKind.fire || kind === EventKind.notification) && request === 0) cause = -1
    }
    if (cause >= step) cause = -1
    const previous = step - 1
    const continuesStartup =
      isTopLevel &&
      step > 0 &&
      this.origins[previous]! < 0 &&
      steps.lane(previous) === steps.lane(step) &&
      steps.ofFrame(previous, 'span') === span
    if (request !== 0) this.origins[step] = request
    else if (cause >= 0) this.origins[step] = this.origins[cause]!
    else if (continuesStartup) this.origins[step] = this.origins[previous]!
    else this.origins[step] = isTopLevel || span === 0 ? ~step : span
    if (isTopLevel) this.topLevelSteps.push(step)
    this.firstSteps[frame] = step
    this.causes[frame] = cause
    this.handlers[frame] = caller < 0 ? frame : this.handlers[steps.frame(caller)]!
    this.#tasks[frame] = this.#findTask(step, cause)
    this.blocks[step] = step
    if (cause < 0) return
    this.outerBlocks[step] = this.blocks[cause]!
    appendTo(this.children, cause, step)
  }

  #findTask(step: number, cause: number): number {
    const { steps, origins } = this
    const [caller, creator] = [steps.ofFrame(step, 'caller'), steps.ofFrame(step, 'creator')]
    if (caller >= 0) return this.getTask(caller)
    if (steps.site(step).function === 0 && origins[step]! < 0) return origins[step]!
    const isRelated = (other: number): boolean =>
      other >= 0 && steps.lane(other) === steps.lane(step) && origins[other] === origins[step]
    if (isRelated(creator)) return this.getTask(creator)
    // A pool runs its listeners when the connection that a handler has asked for is open.
    const isListener =
      isRelated(cause) &&
      this.listActions(cause).every((row) => steps.trace.kind(row) === EventKind.query)
    return isListener ? this.getTask(cause) : steps.frame(step)
  }

  #continueFrame(step: number, previous: number): void {
    const { steps } = this
    this.nextInFrame[previous] = step
    this.origins[step] = this.origins[previous]!
    const { loops, startsIteration } = steps.site(step)
    const isNew = startsIteration && steps.phase(step) !== StepPhase.finish
    const first = this.firstSteps[steps.frame(step)]
    let block = this.blocks[previous]!
    for (; block !== first; block = this.outerBlocks[block]!) {
      const loop = steps.site(block).loops.at(-1)!
      if (loops.includes(loop) && !(isNew && loop === loops.at(-1))) break
    }
    this.blocks[step] = isNew ? step : block
    if (isNew) this.outerBlocks[step] = block
  }
}
