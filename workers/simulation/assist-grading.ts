/**
 * Executes runs that another process is expected to need for its verdict. That process starts with
 * the first run and this one with the last, so they repeat little work and neither has to wait.
 */

import type { RaceTest } from '../../app/model/protocol/race-types.ts'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import type { LabSpec } from '../../app/model/sdk/orrery.d.ts'
import { planOtherScenarios } from '../../app/simulation/judging/exercise/plan-grading-runs.ts'
import { isRunProblem } from './compile-lab.ts'
import {
  GradingInterrupted,
  type GradingJob,
  type GradingRunSettings,
} from './grading-run-executor.ts'
import {
  addFaults,
  createRaceTester,
  formatPassedRaceKey,
  type GradingPlan,
  GradingRuns,
  listDefaultFaultBaselines,
  listTrialRuns,
  needsRequestComparison,
} from './grading-runs.ts'
import { getRunAbortProblem } from './sweep/run-schedule.ts'

/** Returns the problem that ended the work early, or null. `GradingRuns` reports the results. */
export async function assistGrading(
  job: GradingJob,
  lab: LabSpec,
  plan: GradingPlan,
): Promise<RunProblem | null> {
  const { spec, exercise, trials } = plan
  if (spec.assists!.races !== undefined) return assistRaceTests(job, plan, spec.assists!.races)
  const runs = new GradingRuns(job, plan)
  let position = 0
  const takeTurn = () => position++ % spec.assists!.of === spec.assists!.index
  const execute = async (subject: 'answer' | 'reference', settings: GradingRunSettings) => {
    const result = await runs.get(subject, settings)
    if (isRunProblem(result)) throw new GradingInterrupted(result)
    const problem = getRunAbortProblem(result.outcome)
    if (problem !== null) throw new GradingInterrupted(problem)
    return result
  }
  const executeWithReference = async (settings: GradingRunSettings) => {
    const result = await execute('answer', settings)
    if (needsRequestComparison(exercise, result.outcome)) await execute('reference', settings)
    return result
  }
  try {
    for (const baseline of listDefaultFaultBaselines(plan).toReversed()) {
      const { defaultFaults } = await execute('reference', baseline)
      for (const { fault } of defaultFaults.toReversed())
        if (takeTurn()) await executeWithReference(addFaults(baseline, [fault]))
    }
    const planned = [...trials, ...planOtherScenarios(lab, exercise)].flatMap(listTrialRuns)
    for (const settings of planned.toReversed()) {
      // Every assistant needs the baseline of a trial with crash points, to find its own share.
      if (!settings.withoutScenarioFaults && !takeTurn()) continue
      const { crashPlans } = await executeWithReference(settings)
      for (const crash of crashPlans.toReversed())
        if (takeTurn()) await execute('answer', addFaults(settings, crash))
    }
    return null
  } catch (thrown) {
    if (thrown instanceof GradingInterrupted) return thrown.problem
    throw thrown
  }
}

/** Reports only the tests that pass. The grading process repeats the others. */
async function assistRaceTests(
  job: GradingJob,
  plan: GradingPlan,
  candidates: readonly RaceTest[],
): Promise<null> {
  const { run, post } = job
  const tester = createRaceTester(job, plan, candidates)
  for (const candidate of candidates.toReversed()) {
    const runsBefore = tester.summary.runs
    const { done: hasNoRace } = await tester.findRaces([candidate], () => {}).next()
    if (tester.summary.runs === runsBefore) break
    const key = formatPassedRaceKey(candidate.settings)
    if (hasNoRace) post({ type: 'report', report: { type: 'shared-run', run, key, result: null } })
  }
  return null
}
