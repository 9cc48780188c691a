/** Executes the sweep of an outside program: a first run, the runs it leads to, and repetitions. */

import { isFinal, timingCauses } from '../../../app/judge/plan-program.ts'
import type { ProgramTrial } from '../../../app/model/protocol/program-types.ts'
import { raceTrialName } from '../../../app/simulation/judging/exercise/plan-grading-runs.ts'
import { planProgramSweep } from '../../../app/simulation/judging/sweep/plan-program-sweep.ts'
import type { SweepArgs } from '../args/sweep.ts'
import { type CliCommandContext, InvalidLabError } from '../resolve-run-arguments.ts'
import type { JudgedTrial, ProgramJudge } from './program-judge.ts'
import type { ObservedTrialOptions } from './run-program-trials.ts'
import { runProgramTrials, type TrialResults } from './run-program-trials.ts'

export interface ProgramSweep extends TrialResults {
  /** Only the first run is planned if it does not pass. */
  readonly trials: readonly ProgramTrial[]
  /** The further runs with the settings of the first failure. */
  readonly repetitions: readonly JudgedTrial[]
}

export interface SweepListeners {
  onPlan(trials: readonly ProgramTrial[]): void
  onResult(result: JudgedTrial, index: number): void
  onRepeat(count: number): void
}

/** A pause must outlast the timeouts and the leases after which another instance takes over. */
const defaultPauseMs = 3_000
const repetitionCount = 3

/** A race test proves nothing if it lags, so the other runs must not compete with it. */
function divideIntoStages(trials: readonly ProgramTrial[]): ProgramTrial[][] {
  const stages: ProgramTrial[][] = []
  for (const [index, trial] of trials.entries()) {
    const isRace = trial.name === raceTrialName
    if (index > 0 && isRace === (trials[index - 1]!.name === raceTrialName))
      stages.at(-1)!.push(trial)
    else stages.push([trial])
  }
  return stages
}

async function runStage(
  context: CliCommandContext,
  judge: ProgramJudge,
  options: ObservedTrialOptions,
): Promise<TrialResults> {
  try {
    for (const trial of options.trials) await judge.runReference(trial)
  } catch (error) {
    if (!(error instanceof InvalidLabError) || error.problem.code !== 'stopped') throw error
    return { results: options.trials.map(() => undefined), isStopped: true }
  }
  const job = runProgramTrials(judge, options)
  context.setActiveJob({ id: 0, ...job })
  return job.done
}

export async function runProgramSweep(
  context: CliCommandContext,
  judge: ProgramJudge,
  first: ProgramTrial,
  { mode, seeds, delayMs = defaultPauseMs, max }: SweepArgs,
  { onPlan, onResult, onRepeat }: SweepListeners,
): Promise<ProgramSweep> {
  const retriedCauses = timingCauses
  const trials = [first]
  // This run is alone, because it shows whether the program uses Orrery's database.
  let outcome = await runStage(context, judge, { trials, retriedCauses, onResult })
  const [baseline] = outcome.results
  if (baseline?.verdict.result === 'passed' && !outcome.isStopped) {
    const { service } = judge.program
    const { replicas: instances, database } = judge.deployment
    const { crashPointCounts } = baseline.ended!.done.result.live!.program!
    const hasCrashes = mode === 'crash-points'
    const settings = { service, instances, database, crashPointCounts, seeds, hasCrashes }
    trials.push(...planProgramSweep({ ...settings, first, pauseMs: delayMs }))
    onPlan(trials.slice(0, max))
    for (const stage of divideIntoStages(trials.slice(1, max))) {
      if (outcome.isStopped || outcome.results.some((it) => it && isFinal(it))) break
      const earlier = outcome.results
      const { results, isStopped } = await runStage(context, judge, {
        trials: stage,
        retriedCauses,
        onResult: (result, index) => onResult(result, earlier.length + index),
      })
      outcome = { results: [...earlier, ...results], isStopped }
    }
  }
  const failure = outcome.results.find((result) => result?.verdict.result === 'failed')
  if (failure === undefined || outcome.isStopped) return { ...outcome, trials, repetitions: [] }
  onRepeat(repetitionCount)
  const repeated = await runStage(context, judge, {
    trials: Array.from({ length: repetitionCount }, () => failure.trial),
    retriedCauses: [],
    continuesAfterFailure: true,
  })
  const repetitions = repeated.results.filter((result) => result !== undefined)
  return { ...outcome, trials, repetitions }
}
