/**
 * Runs the trials of a program concurrently. Most of a trial is waiting, and most of its work is
 * starting, so the next trial starts when the program of the previous one is ready.
 */

import os from 'node:os'
import { executePlan } from '../../../app/judge/execute-plan.ts'
import type { ProgramRun, TrialOptions } from '../../../app/judge/plan-program.ts'
import { planProgram } from '../../../app/judge/plan-program.ts'
import type { StartedJob } from '../../../app/model/protocol/task-types.ts'
import type { JudgedTrial, ProgramJudge } from './program-judge.ts'

export interface TrialResults {
  /** In the order of the plan. A trial that was not needed or was stopped has no result. */
  readonly results: readonly (JudgedTrial | undefined)[]
  readonly isStopped: boolean
}

/** A trial needs a lab process and the program. */
const bytesPerTrial = 800 << 20
const trialsPerCore = 3
export interface ObservedTrialOptions extends TrialOptions {
  onResult?(result: JudgedTrial, index: number): void
}

export const countConcurrentTrials = (): number =>
  Math.max(
    1,
    Math.min(
      trialsPerCore * os.availableParallelism(),
      Math.floor(os.totalmem() / 2 / bytesPerTrial),
    ),
  )

export function runProgramTrials(
  judge: ProgramJudge,
  options: ObservedTrialOptions,
): StartedJob<TrialResults> {
  const { trials, onResult } = options
  const jobs: Promise<unknown>[] = []
  let isStopped = false
  let isDecided = false
  const start = ({ index, trial }: ProgramRun) => {
    const ready = Promise.withResolvers<void>()
    const { stop, done } = judge.runTrial(trials[index]!, { onReady: ready.resolve }, trial)
    const reported = done.then((result) => {
      if (!isStopped && !isDecided) onResult?.(result, index)
      return result
    })
    jobs.push(reported)
    return { stop, done: reported, ready: ready.promise }
  }
  const host = { start, getConcurrency: countConcurrentTrials }
  const job = executePlan(planProgram<JudgedTrial>(options), host)
  const finish = async (): Promise<TrialResults> => {
    const results = await job.done
    isDecided = true
    // The command must not end before the processes of the program have.
    await Promise.all(jobs)
    // The last result of a stopped plan is that of the stopped run.
    const finished = isStopped ? results.slice(0, -1) : results
    return { results: trials.map((_, index) => finished[index]), isStopped }
  }
  const stop = (): void => {
    isStopped = true
    job.stop()
  }
  return { stop, done: finish() }
}
