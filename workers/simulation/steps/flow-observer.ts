/** Records every step of a run with the values of its operands. */
import {
  frameWidth,
  StepField,
  type StepFlow,
  StepPhase,
  stepLimits,
  stepWidth,
  valueWidth,
} from '../../../app/model/protocol/step-recording.ts'
import { formatPreview } from './format-preview.ts'
import type { LiveFrame, LiveScope, LiveStatement, StepObserver } from './live-scopes.ts'
import { RecordTable } from './record-table.ts'
import { ResultRowTracker } from './result-row-tracker.ts'
import { SharedMemoryTracker } from './shared-memory-tracker.ts'
import type { StepTracker } from './step-tracker.ts'

const previewLength = 80

export class FlowObserver implements StepObserver {
  readonly #tracker: StepTracker
  readonly #steps = new RecordTable(stepWidth)
  readonly #frames = new RecordTable(frameWidth)
  readonly #values = new RecordTable(valueWidth)
  readonly #events = new RecordTable(2)
  readonly #resumptions = new RecordTable(2)
  readonly #numbers: number[] = []
  readonly #texts = new Map<string, number>([['…', 0]])
  readonly #rows: ResultRowTracker
  readonly #memory: SharedMemoryTracker
  #characters = 0

  constructor(tracker: StepTracker) {
    this.#tracker = tracker
    this.#rows = new ResultRowTracker(tracker.reader)
    this.#memory = new SharedMemoryTracker(tracker.reader)
  }

  onFrame({ id, instance, request, span, caller, creator }: LiveFrame): void {
    this.#frames.write([instance.lane, request, span, caller, creator], id)
  }

  onBegin({ step, siteId }: LiveStatement, { frame }: LiveScope): void {
    const row = this.#tracker.sim!.recorder.count
    this.#steps.write([siteId, frame.id, row, StepPhase.start, -1, -1], step)
  }

  onValue(statement: LiveStatement, operand: number, value: unknown): void {
    if (this.#values.count >= stepLimits.values) {
      this.#tracker.addCut('values')
      return
    }
    const { step, site, hasWaited, lastValue } = statement
    const text = typeof value === 'number' ? -this.#numbers.push(value) : this.#addText(value)
    statement.lastValue = this.#values.write([operand, lastValue, text])
    // The start of a statement shows only what was known before the statement was interrupted.
    const isKnown = !hasWaited && step === this.#steps.count - 1
    if (isKnown && site.operands[operand]?.role !== 'output')
      this.#steps.set(step, StepField.lastValue, statement.lastValue)
  }

  #addText(value: unknown): number {
    if (this.#characters >= stepLimits.textCharacters && typeof value !== 'boolean') {
      this.#tracker.addCut('values')
      return 0
    }
    const text = formatPreview(this.#tracker.reader, value, previewLength)
    let index = this.#texts.get(text)
    if (index === undefined) {
      index = this.#texts.size
      this.#texts.set(text, index)
      this.#characters += text.length + 32
    }
    return index
  }

  onEnd(statement: LiveStatement, scope: LiveScope, step: number): void {
    const { siteId, lastValue, step: start } = statement
    const row = this.#tracker.sim!.recorder.count
    this.#rows.noteUses(statement, scope.frame)
    this.#memory.noteAccesses(statement, scope)
    const [phase, partner] = step === start ? [StepPhase.whole, -1] : [StepPhase.finish, start]
    this.#steps.write([siteId, scope.frame.id, row, phase, partner, lastValue], step)
    if (step !== start) this.#steps.set(start, StepField.partner, step)
  }

  onResume({ step }: LiveStatement, frame: LiveFrame, value: unknown): void {
    const { span } = this.#tracker.sim!
    this.#resumptions.write([step, span])
    this.#rows.addResult(value, span, frame)
  }

  onEvent(row: number, step: number): void {
    this.#events.write([row, step])
  }

  finish(): Omit<StepFlow, 'files' | 'sharedFiles' | 'writes' | 'predecessors'> {
    return {
      kind: 'flow',
      counts: [...this.#tracker.counts],
      steps: this.#steps.toBytes(),
      frames: this.#frames.toBytes(),
      values: this.#values.toBytes(),
      numbers: new Uint8Array(new Float64Array(this.#numbers).buffer),
      texts: [...this.#texts.keys()],
      events: this.#events.toBytes(),
      resumptions: this.#resumptions.toBytes(),
      rowUses: this.#rows.uses.toBytes(),
      handoffs: this.#memory.handoffs.toBytes(),
      conflicts: this.#memory.conflicts,
      cuts: this.#tracker.cuts,
    }
  }
}
