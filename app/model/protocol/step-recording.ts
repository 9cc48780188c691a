/**
 * What a run records when it is repeated with probes. None of it is part of the trace. Steps and
 * frames are numbered from 0 in the order of execution, and -1 means none.
 */
import type { TableRowChange } from '../trace/format.ts'
import type { FileProbes } from './step-probes.ts'
import type { OriginAnswer, OriginSubject } from './value-origins.ts'

export const stepLimits = {
  steps: 1_000_000,
  values: 3_000_000,
  textCharacters: 24_000_000,
  /** After this many steps at one virtual time, the lines that repeat most are omitted. */
  stepsAtOnce: 250_000,
  /** The number of children that one expansion of a value returns. */
  children: 200,
} as const

/** A variable at a step, and the positions of the children that lead to a part of its value. */
export interface ValueAddress {
  readonly step: number
  readonly name: string
  readonly path: readonly number[]
}

/** Each question repeats the run. The numbers of steps depend on `fromRow`. */
export type StepQuestion = {
  readonly fromRow?: number | undefined
  /** Ends the recording early in a loop that seems endless. If it is not, the run differs. */
  readonly skipsEndlessLoops?: boolean
} & (
  | { readonly kind: 'flow' }
  | {
      readonly kind: 'variables'
      readonly steps: readonly number[]
      /** Records longer texts and no children. */
      readonly isTextOnly?: boolean | undefined
    }
  | { readonly kind: 'origin'; readonly subject: OriginSubject }
  | { readonly kind: 'children'; readonly address: ValueAddress; readonly offset: number }
  | {
      readonly kind: 'change'
      readonly step: number
      readonly name: string
      /** The {@link RecordedVariable.scopeId} of the variable. */
      readonly scopeId: number
      /** The labels of the children that lead to the value. */
      readonly labels: readonly string[]
      /** The {@link RecordedValue.objectId} of the object that holds the last child. */
      readonly objectId?: number | undefined
    }
)

/**
 * A statement is one `whole` step, unless it waits or calls code that has probes. It then has a
 * `start` and, if it ever completes, a `finish`.
 */
export const StepPhase = { start: 0, whole: 1, finish: 2 } as const

/** The 32-bit fields of a step. `partner` links a start and its finish. */
export const StepField = { site: 0, frame: 1, row: 2, phase: 3, partner: 4, lastValue: 5 } as const
export const stepWidth = 6

/**
 * The 32-bit fields of a frame, which is one call of a function. `caller` is the step that called
 * it or waits for it, `creator` created the function, and `span` is the event that was handled.
 */
export const FrameField = { lane: 0, request: 1, span: 2, caller: 3, creator: 4 } as const
export const frameWidth = 5

/** The 32-bit fields of a value. `text` is an index into `texts`, or `~index` into `numbers`. */
export const ValueField = { operand: 0, previous: 1, text: 2 } as const
export const valueWidth = 3
/** These replace the index of an operand. */
export const resultOperand = -1
export const thrownOperand = -2

/** A part of the run that was not recorded. Execution counts still include it. */
export interface RecordingCut {
  readonly reason: 'before' | 'steps' | 'loop' | 'depth' | 'values'
  readonly row: number
}

/** The statements of a whole run, with the values that they computed. */
export interface StepFlow {
  readonly kind: 'flow'
  /** Sites are numbered across all files, in this order. */
  readonly files: readonly (FileProbes & { readonly source: string })[]
  /** The modules that the lab lists in `stepOver`. */
  readonly sharedFiles: readonly string[]
  readonly counts: readonly number[]
  readonly steps: Uint8Array
  readonly frames: Uint8Array
  readonly values: Uint8Array
  readonly numbers: Uint8Array
  readonly texts: readonly string[]
  /** Pairs of a trace row and the step that was executing when it was written. */
  readonly events: Uint8Array
  /** Pairs of a step that waited and the trace row after which it continued. */
  readonly resumptions: Uint8Array
  /** Triples of a step, a `rows` event, and the index of the result row that the step used. */
  readonly rowUses: Uint8Array
  /** Pairs of a step that added an item to a collection and the step that took it out. */
  readonly handoffs: Uint8Array
  /** `writer` changed `name` between an earlier read by the request of `step` and that step. */
  readonly conflicts: readonly { step: number; writer: number; name: string }[]
  /** The rows that each statement wrote, by its `execute` event, even if they were rolled back. */
  readonly writes: readonly TableRowChange[]
  /**
   * Links a statement to the last earlier one of its transaction whose writes it sees, by their
   * `execute` events. The links skip whatever was rolled back to a savepoint.
   */
  readonly predecessors: readonly { readonly event: number; readonly previous: number }[]
  readonly cuts: readonly RecordingCut[]
}

export interface RecordedValue {
  readonly text: string
  /** The number of children, of which `children` can hold fewer. */
  readonly size: number
  /** The label of each child and its index among the answer's values. */
  readonly children: readonly (readonly [label: string, value: number])[]
  readonly objectId?: number | undefined
}

export interface RecordedVariable {
  readonly name: string
  readonly scope: 'local' | 'closure' | 'module'
  readonly scopeId: number
  readonly value: number
}

export type StepAnswer =
  | StepFlow
  | OriginAnswer
  | {
      readonly kind: 'variables'
      readonly values: readonly RecordedValue[]
      readonly variables: readonly RecordedVariable[]
      /** Steps can be missing at the end if the answer has reached its size limit. */
      readonly steps: readonly (readonly [step: number, variables: readonly number[]])[]
    }
  | { readonly kind: 'children'; readonly values: readonly RecordedValue[]; readonly value: number }
  /** `isPartial` means that the value was too large to compare completely at every step. */
  | { readonly kind: 'change'; readonly step: number; readonly isPartial: boolean }

export interface StepRefusal {
  readonly kind: 'refused'
  readonly reason: 'real-time' | 'unfinished' | 'different' | 'failed'
  readonly message: string
}
