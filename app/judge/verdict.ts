/**
 * What a learner is told about the work of any judge. Each judge has its own record, which is
 * stored and documented, and the functions below derive the verdict from it. The window shows it
 * with `renderer/panes/verdict`, and the terminal with `workers/cli/output/format-verdict.ts`.
 */

import type { DesignVerdict, RequirementResult } from '../design/challenge/verdict-types.ts'
import type { ModelTestResult, TestedPromise } from '../design/model/test-types.ts'
import type { ExerciseVerdict } from '../model/protocol/exercise-types.ts'
import type { RaceSearchSummary } from '../model/protocol/race-types.ts'
import type { JudgeProgress } from '../model/protocol/task-types.ts'
import type {
  ExerciseReport,
  ReportedRequirement,
} from '../simulation/judging/exercise/exercise-report.ts'
import type { TaskRequirement } from '../simulation/judging/exercise/exercise-task.ts'
import type { ProgramReport } from '../simulation/judging/exercise/program-report.ts'

export type VerdictStatus = 'passed' | 'failed' | 'inconclusive' | 'checking'

/** `held` means that the requirement has held so far. It is not met until all of its runs pass. */
export type RequirementState = 'met' | 'failed' | 'held' | 'untested'

export interface VerdictRequirement {
  readonly text: string
  readonly state: RequirementState
  /** Why it failed or was not tested. */
  readonly reason?: string | undefined
}

/** `Details` are the fields of a requirement that are particular to one judge. */
export interface Verdict<Details = unknown> {
  readonly status: VerdictStatus
  readonly requirements: readonly (Details & VerdictRequirement)[]
  /** The number of runs that have finished. */
  readonly runs: number
  /** It can grow during checking, and it is 0 until the first run starts and after the last. */
  readonly remainingRuns: number
  /** What the current run tests. */
  readonly currentRun?: string | undefined
  /** What the search for races tried before a pass. */
  readonly raceSearch?: RaceSearchSummary | undefined
}

export function countRequirements(
  requirements: readonly Pick<VerdictRequirement, 'state'>[],
): Record<RequirementState, number> {
  const counts = { met: 0, failed: 0, held: 0, untested: 0 }
  for (const { state } of requirements) counts[state]++
  return counts
}

/** Without a list of all requirements, the verdict has only those that have held so far. */
export function deriveProgressVerdict<Details extends { readonly text: string }>(
  progress: JudgeProgress | null | undefined,
  all?: readonly Details[],
): Verdict<Details> {
  const { done = 0, total = 0, held = [], title } = progress ?? {}
  const requirements = (all ?? held.map((text) => ({ text }) as Details)).map((item) => ({
    ...item,
    state: held.includes(item.text) ? ('held' as const) : ('untested' as const),
  }))
  const remainingRuns = total - done
  return { status: 'checking', requirements, runs: done, remainingRuns, currentRun: title }
}

const conclude = <Details>(
  status: VerdictStatus,
  runs: number,
  requirements: Verdict<Details>['requirements'] = [],
): Verdict<Details> => ({ status, requirements, runs, remainingRuns: 0 })

function toTaskRequirement(item: ReportedRequirement): TaskRequirement & VerdictRequirement {
  return { ...item, state: item.hasHeldSoFar ? 'held' : item.state }
}

/** The requirements are the checklist, followed by the constraints that failed. */
export function deriveExerciseVerdict(
  { runs, races }: ExerciseVerdict,
  { checklist, constraints, failure }: ExerciseReport,
): Verdict<TaskRequirement> {
  const broken = constraints.filter(({ state }) => state === 'failed')
  const isWithheld = failure?.isRenamed || failure?.isInconclusive
  const status = failure === null ? 'passed' : isWithheld ? 'inconclusive' : 'failed'
  const verdict = conclude(status, runs, [...checklist, ...broken].map(toTaskRequirement))
  return status === 'passed' && races?.search ? { ...verdict, raceSearch: races.search } : verdict
}

export const programStatuses = {
  passed: 'passed',
  failed: 'failed',
  withheld: 'inconclusive',
} as const

export function deriveProgramVerdict(report: ProgramReport): Verdict<TaskRequirement> {
  const { verdict, requirements, trials } = report
  const runs = trials.filter(({ result }) => result !== 'skipped').length
  return conclude(programStatuses[verdict.result], runs, requirements.map(toTaskRequirement))
}

/** An experiment has a goal instead of a list of requirements. */
export function deriveExperimentVerdict(result: {
  readonly isDone: boolean
  readonly isWithheld: boolean
  readonly runCount: number
  readonly raceSearch?: RaceSearchSummary | undefined
}): Verdict {
  const { isDone, isWithheld, runCount, raceSearch } = result
  if (isDone) return { ...conclude('passed', runCount), raceSearch }
  return conclude(isWithheld ? 'inconclusive' : 'failed', runCount)
}

const stageStates = { passed: 'met', failed: 'failed', 'not-evaluated': 'untested' } as const

/** A stored result does not say how many runs it had, so its verdict has none. */
export function deriveStageVerdict(
  record: Pick<DesignVerdict, 'passed' | 'requirements'> & { readonly runs?: number },
): Verdict<RequirementResult> {
  const requirements = record.requirements.map((item) => ({
    ...item,
    text: item.name,
    state: stageStates[item.status],
  }))
  return conclude(record.passed ? 'passed' : 'failed', record.runs ?? 0, requirements)
}

const promiseStates = { held: 'met', broken: 'failed', untested: 'untested' } as const

export function deriveOwnDesignVerdict(record: ModelTestResult): Verdict<TestedPromise> {
  const requirements = record.promises.map((item) => ({
    ...item,
    text: item.name,
    state: promiseStates[item.status],
  }))
  return conclude(record.passed ? 'passed' : 'failed', record.runs, requirements)
}
