/** The plan of an outside program: its trials, and further attempts for the doubtful ones. */

import type { ProgramTrial } from '../model/protocol/program-types.ts'
import type { RunDoneReport } from '../model/protocol/run-types.ts'
import type { Fault } from '../model/sdk/orrery.d.ts'
import type {
  ProgramVerdict,
  WithheldVerdict,
} from '../simulation/judging/exercise/program-report.ts'
import type { Plan } from './plan.ts'
import { planInOrder, planRun } from './plan.ts'

export interface ProgramRun {
  readonly index: number
  /** It can aim its faults differently from the trial at `index`. */
  readonly trial: ProgramTrial
}

interface ProgramResult {
  readonly trial: ProgramTrial
  readonly verdict: ProgramVerdict
  readonly ended?: { readonly done: RunDoneReport }
}

/** Another program can take the processors for a moment. */
const maxOverloadedAttempts = 4
/** These can be the effect of the other trials. */
export const timingCauses: readonly WithheldVerdict['cause'][] = ['overload', 'latency']

export interface TrialOptions {
  readonly trials: readonly ProgramTrial[]
  /** A trial without a verdict for one of these causes is repeated alone. */
  readonly retriedCauses: readonly WithheldVerdict['cause'][]
  /** By default, the trials after a failure are not run. */
  readonly continuesAfterFailure?: boolean
}

/** A program with fewer steps than the lab's solution crashes at an earlier step of that kind. */
function aimAgain({ trial, ended }: ProgramResult): ProgramTrial {
  const { idleFaults = [], live } = ended?.done.result ?? {}
  const isIdle = (fault: Fault): boolean =>
    idleFaults.some((idle) => JSON.stringify(idle) === JSON.stringify(fault))
  const faults = trial.faults.map((fault): Fault => {
    if (fault.kind !== 'crash' || !('point' in fault.when) || !isIdle(fault)) return fault
    const count = live?.program?.crashPointCounts[fault.when.point] ?? 0
    if (count === 0) return fault
    return { ...fault, when: { ...fault.when, nth: ((fault.when.nth - 1) % count) + 1 } }
  })
  return { ...trial, faults }
}

/** No later trial can change the verdict after a failure, or if the program does not start. */
export const isFinal = ({ verdict }: ProgramResult): boolean =>
  verdict.result === 'failed' || (verdict.result === 'withheld' && verdict.cause === 'start')

const isStopped = ({ ended }: ProgramResult): boolean =>
  ended?.done.result.error?.code === 'stopped'

/** Returns the results in the order of the trials, up to the last one that was needed. */
export function* planProgram<Result extends ProgramResult>({
  trials,
  retriedCauses,
  continuesAfterFailure,
}: TrialOptions): Plan<ProgramRun, Result, Result[]> {
  const results = yield* planInOrder(
    trials.map((trial, index) => planRun<ProgramRun, Result>({ index, trial })),
    (result) => isStopped(result) || (isFinal(result) && !continuesAfterFailure),
  )
  const hasCause = ({ verdict }: Result, causes: TrialOptions['retriedCauses']): boolean =>
    verdict.result === 'withheld' && causes.includes(verdict.cause)
  // A doubtful trial gets further attempts, with the computer to itself.
  for (const [index, first] of results.entries()) {
    if (results.some((result) => isFinal(result) || isStopped(result))) break
    if (!hasCause(first, retriedCauses)) continue
    for (let attempt = 1; attempt < maxOverloadedAttempts; attempt++) {
      results[index] = yield { run: { index, trial: aimAgain(first) }, upcoming: [] }
      if (isStopped(results[index]!) || !hasCause(results[index]!, ['overload'])) break
    }
    if (results[index]!.verdict.result === 'withheld') break
  }
  return results
}
