/** Combines the trials of a program into the report that the terminal and `--json` show. */

import { tellStory } from '../../../app/analysis/story/tell-story.ts'
import type { ExerciseVerdict, GradedTrial } from '../../../app/model/protocol/exercise-types.ts'
import type { Story } from '../../../app/model/protocol/story-types.ts'
import { createExerciseReport } from '../../../app/simulation/judging/exercise/exercise-report.ts'
import { failedRequestsCheck } from '../../../app/simulation/judging/exercise/failed-requests.ts'
import type {
  ProgramReport,
  ProgramVerdict,
  ReportedProgramTrial,
} from '../../../app/simulation/judging/exercise/program-report.ts'
import type { ExerciseSubject } from '../output/exercise-report.ts'
import { tellCheckStory } from '../output/story-report.ts'
import type { JudgedTrial, ProgramJudge } from './program-judge.ts'

export interface GradedProgram {
  readonly report: ProgramReport
  /** The run that decided the verdict. It can be saved and repeated without the program. */
  readonly run: JudgedTrial['ended']
}

type Results = readonly (JudgedTrial | undefined)[]

/** One failure decides. Otherwise, one withheld verdict does, and a pass needs every trial. */
export function findDecisiveIndex(results: Results): number {
  const find = (result: ProgramVerdict['result']): number =>
    results.findIndex((it) => it?.verdict.result === result)
  return [find('failed'), find('withheld')].find((index) => index >= 0) ?? 0
}

export function tellFailureStory({ verdict, ended }: Omit<JudgedTrial, 'trial'>): Story | null {
  if (verdict.result !== 'failed' || ended === undefined) return null
  const { checkId, because, event } = verdict.failure
  const { shapes, changes, result } = ended.done
  const check = result.checks.find(({ id }) => id === checkId)
  if (check !== undefined) return tellCheckStory(ended.spec, ended, check)
  return event === 0 ? null : tellStory({ trace: ended.trace, shapes, changes }, { because, event })
}

function summarizeTrials(
  { plan }: ProgramJudge,
  results: Results,
  decisive: number,
): GradedTrial[] {
  const names = new Set(plan.trials.map(({ name }) => name))
  return [...names].map((name) => {
    const own = results.filter((_, index) => plan.trials[index]!.name === name)
    const held = own.flatMap(
      (it) => it?.ended?.done.result.checks.filter((check) => check.held) ?? [],
    )
    const checks = [failedRequestsCheck.id, ...held.map(({ id }) => id!)]
    if (own.every((it) => it?.verdict.result === 'passed')) return { name, state: 'passed', checks }
    const hasFailed =
      own.includes(results[decisive]) && results[decisive]!.verdict.result === 'failed'
    return { name, state: hasFailed ? 'failed' : 'unfinished', checks }
  })
}

export function createProgramReport(
  { lab, description, exercise }: ExerciseSubject,
  judge: ProgramJudge,
  results: Results,
  decisiveTrial = findDecisiveIndex(results),
): ProgramReport {
  const { service } = judge.program
  const decisive = results[decisiveTrial]!
  const { verdict, trial, ended } = decisive
  const solved = verdict.result === 'passed'
  const graded: ExerciseVerdict = {
    lab: lab.id,
    exercise: exercise.id,
    variant: exercise.variant,
    solved,
    runs: results.length,
    seeds: 1,
    measured: [],
    failed: verdict.result === 'failed' ? { ...trial, ...verdict.failure, problem: null } : null,
    trials: summarizeTrials(judge, results, decisiveTrial),
    error: null,
  }
  const { checklist, constraints } = createExerciseReport(description, exercise, graded)
  const omitted = results.flatMap((it) => it?.ended?.done.result.live?.program?.omittedChecks ?? [])
  const { scenarios } = exercise.system ?? description
  const trials = judge.plan.trials.map(({ scenario, faults }, index): ReportedProgramTrial => {
    const result = results[index]
    return {
      scenario,
      title: scenarios.find(({ id }) => id === scenario)?.title ?? scenario,
      faults: result?.ended?.done.faults ?? faults,
      result: result?.verdict.result ?? 'skipped',
      maxLagMs: result?.ended?.timing?.maxLagMs,
    }
  })
  return {
    lab: lab.id,
    exercise: exercise.id,
    service,
    solved,
    verdict,
    requirements: [...checklist, ...constraints.filter(({ state }) => state === 'failed')],
    omittedChecks: [...new Map(omitted.map((check) => [check.id, check])).values()],
    trials,
    decisiveTrial,
    story: tellFailureStory(decisive),
    output: ended?.output ?? [],
  }
}
