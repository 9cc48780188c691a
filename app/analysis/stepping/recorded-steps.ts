/** Reads the steps of a recording. A step or a frame is a number, and -1 means none. */
import type { ProbedFunction, ProbeSite } from '../../model/protocol/step-probes.ts'
import {
  FrameField,
  frameWidth,
  StepField,
  type StepFlow,
  StepPhase,
  stepWidth,
  ValueField,
  valueWidth,
} from '../../model/protocol/step-recording.ts'
import { countLeading } from '../../model/trace/collections.ts'
import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'

export interface StepSite extends ProbeSite {
  readonly id: number
  readonly file: string
  readonly owner: ProbedFunction
  /** Whether it is in a module that the lab lists in `stepOver`. */
  readonly isShared: boolean
}

/** A transport can deliver bytes at any offset, which a typed array does not accept. */
const align = (bytes: Uint8Array): Uint8Array =>
  bytes.byteOffset % 8 === 0 ? bytes : new Uint8Array(bytes)

export function readIntegers(bytes: Uint8Array): Int32Array {
  const { buffer, byteOffset, length } = align(bytes)
  return new Int32Array(buffer, byteOffset, length / 4)
}

export { countLeading } from '../../model/trace/collections.ts'

export class RecordedSteps {
  readonly flow: StepFlow
  readonly trace: TraceReader
  readonly count: number
  readonly frameCount: number
  readonly sites: StepSite[] = []
  readonly #steps: Int32Array
  readonly #frames: Int32Array
  readonly #values: Int32Array
  readonly #numbers: Float64Array
  readonly #lines = new Map<string, readonly string[]>()
  #crashes: number[] | undefined

  constructor(flow: StepFlow, trace: TraceReader) {
    this.flow = flow
    this.trace = trace
    this.#steps = readIntegers(flow.steps)
    this.#frames = readIntegers(flow.frames)
    this.#values = readIntegers(flow.values)
    const numbers = align(flow.numbers)
    this.#numbers = new Float64Array(numbers.buffer, numbers.byteOffset, numbers.length / 8)
    // A truncated trace cannot say where the later steps belong.
    this.count = countLeading(
      this.#steps.length / stepWidth,
      (step) => this.row(step) <= trace.count,
    )
    this.frameCount = this.#frames.length / frameWidth
    for (const { file, sites, functions } of flow.files) {
      const isShared = flow.sharedFiles.includes(file)
      for (const site of sites) {
        const owner = functions[site.function]!
        this.sites.push({ ...site, id: this.sites.length, file, owner, isShared })
      }
    }
  }

  /** The parts of the run that have no steps or no values. */
  get cuts(): StepFlow['cuts'] {
    if (this.count === this.#steps.length / stepWidth) return this.flow.cuts
    const earlier = this.flow.cuts.filter(({ row }) => row < this.trace.count)
    return [...earlier, { reason: 'steps', row: this.trace.count }]
  }

  /** Returns the text of a file as it was in the run. */
  source(file: string): string | undefined {
    return this.flow.files.find((probes) => probes.file === file)?.source
  }
  lines(file: string): readonly string[] {
    if (!this.#lines.has(file))
      this.#lines.set(file, this.source(file)?.split(/\r\n?|[\n\u2028\u2029]/) ?? [])
    return this.#lines.get(file)!
  }
  site(step: number): StepSite {
    return this.sites[this.#steps[step * stepWidth + StepField.site]!]!
  }
  frame(step: number): number {
    return this.#steps[step * stepWidth + StepField.frame]!
  }
  /** Returns the last trace row at the step, which is where the playhead belongs. */
  row(step: number): number {
    return this.#steps[step * stepWidth + StepField.row]!
  }
  timeUs(step: number): number {
    return this.row(step) === 0 ? 0 : this.trace.time(this.row(step))
  }
  phase(step: number): number {
    return this.#steps[step * stepWidth + StepField.phase]!
  }
  /** Returns the step at which the step's statement began. */
  start(step: number): number {
    if (this.phase(step) !== StepPhase.finish) return step
    return this.#steps[step * stepWidth + StepField.partner]!
  }
  /** Returns the step at which its statement completed, or -1 if it never did. */
  finish(step: number): number {
    if (this.phase(step) !== StepPhase.start) return step
    const partner = this.#steps[step * stepWidth + StepField.partner]!
    return partner < this.count ? partner : -1
  }
  /** Returns the last step that its statement has. */
  last(step: number): number {
    return Math.max(step, this.finish(step))
  }
  /** Reads a field of the step's frame. */
  ofFrame(step: number, field: keyof typeof FrameField): number {
    return this.#frames[this.frame(step) * frameWidth + FrameField[field]]!
  }
  lane(step: number): number {
    return this.ofFrame(step, 'lane')
  }

  /** Returns the step and the steps that called its function, from the innermost. */
  callStack(step: number): number[] {
    const stack: number[] = []
    for (let at = step; at >= 0; at = this.ofFrame(at, 'caller')) stack.push(at)
    return stack
  }

  /** Returns the trace row at which the step's instance crashes next. */
  findCrashAfter(step: number): number | undefined {
    const { trace } = this
    if (this.#crashes === undefined) {
      this.#crashes = []
      for (let row = 1; row <= trace.count; row++)
        if (trace.kind(row) === EventKind.crash) this.#crashes.push(row)
    }
    return this.#crashes.find(
      (row) => row > this.row(step) && trace.instance(row) === this.lane(step),
    )
  }

  /** Returns the first step at or after a trace row, or {@link count} if there is none. */
  firstAtRow(row: number): number {
    return countLeading(this.count, (step) => this.row(step) < row)
  }

  /** Lists the steps with a value that contains a text in lowercase, or that equals a number. */
  findValue(term: string): number[] {
    const matches = this.flow.texts.map((text) => text.toLowerCase().includes(term))
    const number = Number(term)
    const found: number[] = []
    for (let step = 0; step < this.count; step++) {
      let at = this.#steps[step * stepWidth + StepField.lastValue]!
      for (; at >= 0; at = this.#values[at * valueWidth + ValueField.previous]!) {
        const index = this.#values[at * valueWidth + ValueField.text]!
        if (index >= 0 ? matches[index] : this.#numbers[~index] === number) break
      }
      if (at >= 0) found.push(step)
    }
    return found
  }

  /** Returns the texts of a step's values by the index of their operand. */
  values(step: number): Map<number, string> {
    const texts = new Map<number, string>()
    let at = this.#steps[step * stepWidth + StepField.lastValue]!
    for (; at >= 0; at = this.#values[at * valueWidth + ValueField.previous]!) {
      const index = this.#values[at * valueWidth + ValueField.text]!
      const value = index >= 0 ? this.flow.texts[index] : this.#numbers[~index]
      texts.set(
        this.#values[at * valueWidth + ValueField.operand]!,
        Object.is(value, -0) ? '-0' : String(value),
      )
    }
    return texts
  }
}
