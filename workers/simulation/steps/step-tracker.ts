/**
 * Implements the probes. It follows the call stack, numbers the steps, and passes them to an
 * observer. The numbers do not depend on the observer, so they agree between repetitions of a run.
 */
import type { FileProbes, StepHooks } from '../../../app/model/protocol/step-probes.ts'
import {
  type RecordingCut,
  resultOperand,
  stepLimits,
  thrownOperand,
} from '../../../app/model/protocol/step-recording.ts'
import type { Simulation } from '../../../app/simulation/engine/simulation.ts'
import {
  type LiveFrame,
  type LiveScope,
  type LiveStatement,
  type LoadedFile,
  readPath,
  type StepObserver,
} from './live-scopes.ts'
import { isObject, missingValue, type ValueReader } from './value-reader.ts'

/** A site that has run this often at one virtual time is part of a long loop. */
const maxRepeats = 1_000
/** The limit once long loops have filled half of the recording, as a recurring one would. */
const reducedStepsAtOnce = 20_000
/** The depth at which the stack overflows varies, so it must not affect the numbers of steps. */
const maxDepth = 1_000
/** After this many iterations in one event, a loop is presumed to be endless. */
const endlessIterations = 2_000_000

export class StepTracker {
  observer: StepObserver = {}
  readonly counts: Float64Array
  readonly cuts: RecordingCut[] = []
  readonly objectIds = new WeakMap<object, number>()
  readonly reader: ValueReader
  /** Null before and after the run. */
  sim: Simulation | null = null
  skipsEndlessLoops = false
  /** Variables are wrong after skipped iterations, so no further step is recorded. */
  #hasSkipped = false
  readonly #files = new Map<string, LoadedFile>()
  readonly #fromRow: number
  #current: LiveFrame | null = null
  #stepCount = 0
  #frameCount = 0
  #nextId = 1
  #lastRow = 0
  /** The virtual time of the last step, and the first step at that time. */
  #nowUs = -1
  #firstStepNow = 0
  #maxStepsAtOnce: number = stepLimits.stepsAtOnce
  #isCutNow = false
  readonly #repeats: Uint32Array

  constructor(files: readonly FileProbes[], reader: ValueReader, fromRow: number) {
    let firstSite = 0
    for (const probes of files) {
      const creators = new Set(probes.functions.map(({ site }) => site))
      this.#files.set(probes.file, { probes, firstSite, creators })
      firstSite += probes.sites.length
    }
    this.counts = new Float64Array(firstSite)
    this.#repeats = new Uint32Array(firstSite)
    this.reader = reader
    this.#fromRow = fromRow
    if (fromRow > 0) this.cuts.push({ reason: 'before', row: fromRow })
  }

  /** The number that the next step will have. */
  get nextStep(): number {
    return this.#stepCount
  }

  addCut(reason: RecordingCut['reason']): void {
    if (!this.cuts.some((cut) => cut.reason === reason))
      this.cuts.push({ reason, row: this.sim!.recorder.count })
  }

  createHooks(instance: LiveFrame['instance']): StepHooks<LiveScope> {
    return {
      load: (file) => this.#enter(null, this.#files.get(file)!, instance, 0),
      enter: (outer, index) => this.#enter(outer, outer.frame.file, instance, index),
      exit: ({ frame }) => this.#leave(frame),
      scope: (outer, index, read) => {
        const { frame } = outer
        const definition = frame.file.probes.scopes[index]!
        const id = definition.isRepeated || frame.depth > maxDepth ? outer.id : this.#nextId++
        const scope = { id, outer, frame, definition, read, creations: null }
        this.observer.onScope?.(scope)
        return scope
      },
      begin: (scope, index) => {
        this.#begin(scope, index)
        return scope
      },
      operand: ({ frame: { open } }, index, value) => {
        if (open !== null) this.#addValue(open, index, value)
        return value
      },
      end: (scope, value) => {
        if (scope.frame.open !== null) this.#end(scope, resultOperand, value)
        return value
      },
      fail: ({ frame }, error) => {
        this.#fail(frame, error)
        return error
      },
      suspend: ({ frame }, value) => {
        this.#leave(frame)
        if (frame.open !== null) frame.open.hasWaited = true
        return value
      },
      resume: ({ frame }, value) => {
        this.#activate(frame)
        if (frame.open !== null) this.observer.onResume?.(frame.open, frame, value)
        return value
      },
      field: (prototype, name, read) => this.reader.addField(prototype, name, read),
    }
  }

  /** Attributes the events since the last probe to the statement that was executing. */
  #claimEvents(): void {
    const count = this.sim?.recorder.count ?? 0
    const open = this.#current?.open
    if (open)
      for (let row = this.#lastRow + 1; row <= count; row++) this.observer.onEvent?.(row, open.step)
    this.#lastRow = count
  }

  #activate(frame: LiveFrame): void {
    this.#claimEvents()
    if (!frame.isRunning) frame.outer = this.#current
    frame.isRunning = true
    this.#current = frame
  }

  #leave(frame: LiveFrame): void {
    if (!frame.isRunning) return
    this.#claimEvents()
    this.#current = frame.outer
    frame.isRunning = false
    frame.outer = null
  }

  #enter(
    outer: LiveScope | null,
    file: LoadedFile,
    instance: LiveFrame['instance'],
    index: number,
  ): LiveScope {
    const { request = 0, span = 0 } = this.sim ?? {}
    const caller = this.#current
    // A frame that has resumed is at the bottom of the stack again.
    const depth = caller === null ? 0 : caller.outer === null ? 1 : caller.depth + 1
    const id = depth > maxDepth ? 0 : this.#nextId++
    const creator = outer?.creations?.get(file.probes.functions[index]!.site) ?? -1
    // The SDK calls the callback of a transaction later, while its statement is still waiting.
    const isAwaited = creator >= 0 && outer!.frame.open?.step === creator
    const parent = this.#current ?? (isAwaited ? outer!.frame : null)
    const frame: LiveFrame = {
      id: -1,
      file,
      instance,
      request,
      task: request || (parent?.task ?? -id),
      span,
      caller: parent?.lastStep ?? -1,
      creator: outer?.frame.isTopLevel ? -1 : creator,
      depth,
      isTopLevel: outer === null,
      isRunning: false,
      outer: null,
      open: null,
      interrupted: null,
      lastStep: parent?.lastStep ?? -1,
      lastSite: -1,
      lastScope: null,
      error: missingValue,
    }
    this.#activate(frame)
    return { id, outer, frame, definition: null, read: null, creations: null }
  }

  #begin(scope: LiveScope, index: number): void {
    const { frame } = scope
    if (this.#current !== frame || frame.open !== null) this.#activate(frame)
    const isDisposal = frame.file.probes.sites[index]!.kind === 'disposal'
    frame.interrupted = isDisposal ? frame.open : null
    frame.open = null
    // After a crash, the code continues without any effect until its next await.
    if (this.sim === null || !frame.instance.alive) return
    const siteId = frame.file.firstSite + index
    this.counts[siteId]!++
    if (frame.depth > maxDepth) {
      this.addCut('depth')
      return
    }
    frame.lastSite = index
    frame.lastScope = scope
    if (this.sim.turns > endlessIterations) this.#skipEndlessLoop(this.sim)
    if (!this.#isInLongLoop(siteId)) this.#open(scope, index)
  }

  /** Makes the next iteration exceed the limit, which would take long to reach with probes. */
  #skipEndlessLoop(sim: Simulation): void {
    if (!this.skipsEndlessLoops || this.#lastRow < this.#fromRow) return
    sim.turns = Math.max(sim.turns, sim.budgets.turns)
    this.#hasSkipped = true
    this.addCut('steps')
  }

  #isInLongLoop(siteId: number): boolean {
    const { now } = this.sim!.scheduler
    if (now !== this.#nowUs) {
      this.#nowUs = now
      this.#firstStepNow = this.#stepCount
      if (this.#isCutNow) this.#repeats.fill(0)
      this.#isCutNow = false
    }
    if (this.#stepCount - this.#firstStepNow < this.#maxStepsAtOnce) return false
    this.#isCutNow = true
    if (++this.#repeats[siteId]! === maxRepeats) {
      this.addCut('loop')
      if (this.#stepCount > stepLimits.steps / 2) this.#maxStepsAtOnce = reducedStepsAtOnce
    }
    return this.#repeats[siteId]! >= maxRepeats
  }

  #open(scope: LiveScope, index: number): void {
    this.#claimEvents()
    if (this.#lastRow < this.#fromRow || this.#hasSkipped) return
    if (this.#stepCount >= stepLimits.steps) {
      this.addCut('steps')
      return
    }
    const { frame } = scope
    const { probes, firstSite, creators } = frame.file
    if (frame.id < 0) {
      frame.id = this.#frameCount++
      this.observer.onFrame?.(frame)
    }
    const [step, site, siteId] = [this.#stepCount, probes.sites[index]!, firstSite + index]
    const statement = { step, site, siteId, operands: [], hasWaited: false, lastValue: -1 }
    // The step counts only after the observer has it, because the stack can overflow in a probe.
    this.observer.onBegin?.(statement, scope)
    this.#stepCount++
    frame.open = statement
    frame.lastStep = step
    if (creators.has(index)) scope.creations = (scope.creations ?? new Map()).set(index, step)
    this.#readVariables(statement, scope, false)
  }

  #readVariables(statement: LiveStatement, scope: LiveScope, isAfter: boolean): void {
    const { operands } = statement.site
    for (let index = 0; index < operands.length; index++) {
      const { path, role } = operands[index]!
      if (path === undefined || (role === 'output') !== isAfter) continue
      const value = readPath(this.reader, scope, path)
      if (value !== missingValue) this.#addValue(statement, index, value)
    }
  }

  #addValue(statement: LiveStatement, operand: number, value: unknown): void {
    if (operand >= 0) statement.operands[operand] = value
    if (isObject(value) && !this.objectIds.has(value)) {
      const id = this.#nextId++
      this.objectIds.set(value, id)
      this.observer.onObject?.(value, id, statement.step)
    }
    this.observer.onValue?.(statement, operand, value)
  }

  #end(scope: LiveScope, outcome: number, value: unknown): void {
    const { frame } = scope
    const statement = frame.open!
    this.#activate(frame)
    frame.open = frame.interrupted
    frame.interrupted = null
    if (!frame.instance.alive || this.#hasSkipped) return
    const { site } = statement
    // A loop without items ends with a value, and its variables do not exist.
    const isEmptyLoop = site.kind === 'iteration' && value !== undefined
    if (outcome === resultOperand && !isEmptyLoop) this.#readVariables(statement, scope, true)
    if (outcome === thrownOperand || site.hasResult) this.#addValue(statement, outcome, value)
    const isWhole = !statement.hasWaited && statement.step === this.#stepCount - 1
    this.observer.onEnd?.(statement, scope, isWhole ? statement.step : this.#stepCount)
    if (!isWhole) this.#stepCount++
  }

  #fail(frame: LiveFrame, error: unknown): void {
    const { lastScope, lastSite, open, isRunning } = frame
    this.#activate(frame)
    if (lastScope === null || !frame.instance.alive) return
    if (open !== null && !isRunning) this.observer.onResume?.(open, frame, undefined)
    if (open === null && !Object.is(frame.error, error)) {
      // Between statements, only a loop can throw: its iterator, or the limit on its iterations.
      const { sites } = frame.file.probes
      const loop = sites[lastSite]!.loops.at(-1)
      const header = sites.findIndex((site) => site.startsIteration && site.loops.at(-1) === loop)
      if (this.#isCutNow) this.#open(lastScope, lastSite)
      else if (header >= 0) this.#open(lastScope, header)
    }
    frame.error = error
    if (frame.open !== null) this.#end(lastScope, thrownOperand, error)
  }
}
