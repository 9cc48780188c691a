/** The result of testing a system of the learner's own, as plain data. */
import type { RunProblem } from '../../model/protocol/run-types.ts'
import type { DesignVerdict, PromiseResult, RunMoment } from '../challenge/verdict-types.ts'
import type { RunExplanation } from '../diagnosis/explain-run.ts'
import type { DesignMeasurements } from '../diagnosis/measurement-types.ts'
import type { TestScale } from './plan-types.ts'

/** The run in which a promise broke. */
export interface Breach extends RunExplanation {
  readonly trial: string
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
  /** An action that the app can offer, so that the promise can be tested. */
  readonly remedy?: RunProblem['remedy']
}

export interface ModelTestResult {
  /** True if the design ran and no promise is broken. */
  readonly passed: boolean
  readonly promises: readonly TestedPromise[]
  readonly scale: TestScale
  readonly bill: number | null
  /** The machines and routes under normal traffic. */
  readonly measurements?: DesignMeasurements
  readonly warnings: NonNullable<DesignVerdict['warnings']>
  readonly runs: number
  /** Present if the design could not run, or with the code `stopped` if the test was canceled. */
  readonly error?: RunProblem
}
