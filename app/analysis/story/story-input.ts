/** What a story is derived from. */
import type { CheckResult, WitnessTerms } from '../../model/protocol/run-types.ts'
import type { StoryCurve } from '../../model/protocol/story-types.ts'
import type { MissingRow } from '../../model/sdk/orrery.d.ts'
import type { TableDefinition, TableRowChange } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'

export interface StoryRun {
  readonly trace: TraceReader
  readonly shapes: readonly TableDefinition[]
  readonly changes: readonly TableRowChange[]
  /** The files that the learner works on. The history prefers their steps. */
  readonly ownFiles?: readonly string[] | undefined
  /** A service that plays the users, as in a challenge. Each of its calls starts a request. */
  readonly client?: string | undefined
  /** Hides the later events, which would give away the answer to a prediction. */
  readonly lastEvent?: number | undefined
  /** Returns a service file, in which the handlers of requests are located. */
  readonly readFile?: (file: string) => string | undefined
}

export interface StoryWitness {
  readonly event: number
  /** Omit the message for an event that is no failure. */
  readonly because?: string
  readonly subject?: string | undefined
  readonly terms?: WitnessTerms | undefined
  readonly view?: string
  readonly related?: readonly number[]
  readonly faults?: readonly number[]
  readonly counted?: readonly number[]
  readonly value?: number
  readonly unit?: string
  readonly curve?: StoryCurve
  readonly checkId?: string | undefined

  /** True if the check judges the state at the end of the run. */
  readonly isFinal?: boolean
  readonly missing?: MissingRow | undefined
  readonly measurement?: CheckResult['measurement']
}

export function toStoryWitness(result: CheckResult): StoryWitness {
  const { name, kind, witness, missing, measurement } = result
  const isFinal = kind === 'eventually' || missing !== undefined || witness?.isFinal === true
  return {
    event: 0,
    because: name,
    ...witness,

    checkId: result.id,
    isFinal,
    missing: missing?.[0],
    measurement,
  }
}
