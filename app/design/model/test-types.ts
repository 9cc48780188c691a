/** The request and the result of testing a system of the learner's own. */

import type { RunProblem } from '../../model/protocol/run-types.ts'
import type { Challenge, DesignFiles } from '../challenge/challenge-library.ts'
import type { DesignVerdict, PromiseResult, RunMoment } from '../challenge/verdict-types.ts'
import type { BoardDesign } from '../diagnosis/board-design.ts'
import type { RunExplanation } from '../diagnosis/explain-run.ts'
import type { DesignMeasurements } from '../diagnosis/measurement-types.ts'
import type { SystemModel } from '../vocabulary/model-types.ts'
import type { Board } from '../whiteboard/board-types.ts'
import type { TestGap } from './list-gaps.ts'
import type { TestScale } from './plan-types.ts'

export interface ModelTestRequest {
  readonly challenge: Challenge
  readonly model: SystemModel
  readonly files: DesignFiles
  /** Absent if the learner has continued in code. */
  readonly drawn?: BoardDesign | undefined
  /** Restricts the test to some trials. */
  readonly trials?: readonly string[]
}

/** The run in which a promise broke. */
export interface Breach extends RunExplanation {
  readonly trial: string
  /** The ID of the step that the probe has observed. */
  readonly step?: string | undefined
  readonly title: string
  readonly moment: RunMoment
  /** The ID of the lab that teaches the remedy. */
  readonly lab?: string | undefined
  /** The verdict on this trial, with the promise's requirement as its only failed one. */
  readonly verdict: DesignVerdict
}

export interface TestedPromise extends PromiseResult {
  /** The promise as an English sentence. */
  readonly name: string
  readonly breach?: Breach
}

export interface ModelTestResult {
  /** True if the design ran and no promise is broken. */
  readonly passed: boolean
  readonly promises: readonly TestedPromise[]
  /** What no promise covers. */
  readonly gaps: readonly TestGap[]
  readonly scale: TestScale
  readonly bill: number | null
  /** The machines and routes under normal traffic. */
  readonly measurements?: DesignMeasurements
  readonly warnings: NonNullable<DesignVerdict['warnings']>
  readonly runs: number
  /** Present if the design could not run, or with the code `stopped` if the test was canceled. */
  readonly error?: RunProblem
}

/** The last test of a design, with what it tested. */
export interface StoredModelTest {
  readonly result: ModelTestResult
  readonly at: string
  readonly model: SystemModel
  readonly files: DesignFiles
  /** Absent if the test ran the learner's code. */
  readonly board?: Board | undefined
  /** Set when the test is read from its file. */
  readonly platformVersion?: number
}
