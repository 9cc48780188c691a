/** The work that the plan of an exercise gives to lab processes, and its results, as plain data. */

import type { LabFiles, RunSpec } from '../../../model/protocol/run-types.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import type { Probe, ProbeRequest } from '../races/race-probe.ts'
import type { FinishedRunOutcome } from '../run-outcome.ts'
import type { DefaultFault } from './draw-default-faults.ts'
import type { EditableExercise } from './exercise-files.ts'
import type { PlainCheck, PlainExercise } from './plain-exercise.ts'
import type { ScenarioSeeds } from './plan-grading-runs.ts'

/** Asks for what the lab's definition says about grading an exercise. */
export interface OutlineTask {
  readonly kind: 'outline'
  readonly lab: LabFiles
  readonly exercise: string
}

export interface ExerciseOutline {
  readonly exercise: PlainExercise & EditableExercise
  readonly labChecks: readonly PlainCheck[]
  readonly spec: ScenarioSeeds
  /** The folder of the definition, for messages. */
  readonly folder: string
}

/** Asks for a run of which only the outcome is kept. */
export interface TrialTask extends RunSpec {
  readonly kind: 'trial'
  readonly probe?: ProbeRequest | undefined
  readonly plansCrashes?: boolean
  readonly drawsDefaultFaults?: boolean
  /** Keeps the delays of a race test, but executes its transactions one at a time. */
  readonly removesRaces?: boolean
}

export interface TrialResult {
  /** It has no metrics, because the checks and targets have already been evaluated. */
  readonly outcome: FinishedRunOutcome
  /** The faults that occurred, including those of the scenario. */
  readonly triggered: readonly Fault[]
  readonly crashPlans: readonly (readonly Fault[])[]
  readonly defaultFaults: readonly DefaultFault[]
  readonly probe?: Probe
  /** The names of the checks that can count in the search for races. It needs a `probe`. */
  readonly countedChecks: readonly string[]
}

export type ExerciseTaskSpec = OutlineTask | TrialTask
