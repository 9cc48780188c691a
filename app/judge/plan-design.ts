/** The plan of a stage: it runs the trials, and decides whether a design meets the brief. */

import {
  createDesignRunSpec,
  type PreparedDesign,
  prepareDesign,
  toDesignProblem,
} from '../design/challenge/assemble-lab.ts'
import { hasStarted } from '../design/challenge/blocked-starts.ts'
import type { DesignFiles } from '../design/challenge/challenge-library.ts'
import type { JudgedRun, VerdictSubject } from '../design/challenge/collect-findings.ts'
import {
  collectFindings,
  createVerdict,
  refuseDesign,
} from '../design/challenge/collect-findings.ts'
import { type DesignRun, type DesignRunner, readTrace } from '../design/challenge/design-run.ts'
import { findEstimatedTrial } from '../design/challenge/design-workspace.ts'
import { isMarginal } from '../design/challenge/format-requirement.ts'
import { objectiveIds } from '../design/challenge/list-requirements.ts'
import { type PlannedRun, planRaceRuns, planRuns } from '../design/challenge/plan-runs.ts'
import type { DesignVerdict } from '../design/challenge/verdict-types.ts'
import type { RunDoneReport, RunProblem, RunResult, RunSpec } from '../model/protocol/run-types.ts'
import type { JudgeProgress, StartedJob } from '../model/protocol/task-types.ts'
import type { TracePart } from '../model/trace/format.ts'
import type { RecordedRun } from '../simulation/supervisor/run-store.ts'
import { executePlan } from './execute-plan.ts'
import type { Plan } from './plan.ts'
import { mapSteps, planInOrder, planRun } from './plan.ts'
import { listBrokenRules, toFailedCheck } from './rules.ts'

export interface JudgingRequest extends VerdictSubject {
  readonly files: DesignFiles
  /** Set if the challenge has its own trial for every race, so that no run is repeated for one. */
  readonly omitsRaceRuns?: boolean
}

export interface JudgingHost {
  /** To cancel judging, stop the runs. */
  readonly run: DesignRunner
  /** The number of runs that execute at once, which cannot affect the verdict. Defaults to 1. */
  readonly processes?: number
  onProgress?: ((progress: JudgeProgress) => void) | undefined
  /** Receives the run that failed, or else the first run of the stage's busiest trial. */
  onDecisiveRun?(run: DesignRun): void
}

export type DesignPlan<Outcome> = Plan<RunSpec, RecordedRun, Outcome>

export interface JudgedDesign {
  readonly verdict: DesignVerdict
  /** The run that failed, or else the first run of the stage's busiest trial. */
  readonly decisive?: DesignRun | undefined
  /** The number of requests that the users measured in all runs. */
  readonly requests: number
}

/** Returns the runs up to and including the first one that ends judging. */
type RunJudge = (planned: readonly PlannedRun[]) => DesignPlan<JudgedRun[]>

const endsJudging = ({ status }: JudgedRun): boolean => status === 'failed' || status === 'aborted'

export function executeDesignPlan<Outcome>(
  plan: DesignPlan<Outcome>,
  { run, processes = 1, onProgress }: JudgingHost,
): Promise<Outcome> {
  const start = (spec: RunSpec): StartedJob<RecordedRun> => {
    const trace: TracePart[] = []
    let stop = (): void => {}
    const onStart = (stopRun: () => void): void => {
      stop = stopRun
    }
    const report = run(spec, (part) => trace.push(part), onStart)
    return { done: report.then((done) => ({ trace, done })), stop: () => stop() }
  }
  return executePlan(plan, { start, getConcurrency: () => processes, onProgress }).done
}

export async function judgeDesign(
  request: JudgingRequest,
  host: JudgingHost,
): Promise<DesignVerdict> {
  // With its row changes, a run that fails can be explained without being repeated.
  const plan = planDesign(request, host.onDecisiveRun !== undefined)
  const { verdict, decisive } = await executeDesignPlan(plan, host)
  if (decisive) host.onDecisiveRun?.(decisive)
  return verdict
}

/** Stops at the first run that fails, because overloaded runs are the most expensive ones. */
export function* planDesign(request: JudgingRequest, history: boolean): DesignPlan<JudgedDesign> {
  const { challenge, files, stage } = request
  let design: PreparedDesign
  try {
    design = prepareDesign(challenge, files)
  } catch (error) {
    return { verdict: refuseDesign(request, error), requests: 0 }
  }
  /** For each name of a check, whether it has held in every run so far. */
  const hasHeld = new Map<string, boolean>()
  const listHeld = () => [...hasHeld.keys()].filter((name) => hasHeld.get(name))
  const judgeRuns: RunJudge = (planned) => {
    const plans = planned.map((one) => planDesignRun(design, one, history))
    const recordRun = (run: JudgedRun): boolean => {
      for (const { name, held } of run.report.result.checks)
        hasHeld.set(name, held && hasHeld.get(name) !== false)
      return endsJudging(run)
    }
    return mapSteps(planInOrder(plans, recordRun), (step) => ({ ...step, held: listHeld() }))
  }
  const runs = yield* judgeTrials(design, planRuns(design, request), judgeRuns)
  if (!request.omitsRaceRuns && runs.every(({ status }) => status === 'passed')) {
    const passed = runs.map((run) => ({ ...run, overlaps: run.report.overlaps ?? [] }))
    runs.push(...(yield* judgeRuns(planRaceRuns(challenge.spec, passed))))
  }
  const busiest = findEstimatedTrial(challenge.spec, stage)
  const decisive = runs.find(endsJudging) ?? runs.find((run) => run.scenario.trial === busiest)
  const countRequests = ({ report }: JudgedRun) =>
    report.result.metrics['users.measuredRequests']?.count ?? 0
  return {
    verdict: createVerdict(request, collectFindings(request, design, runs)),
    decisive: decisive?.problem === null ? decisive : undefined,
    requests: runs.reduce((sum, run) => sum + countRequests(run), 0),
  }
}

const isNarrowFailure = ({ status, report }: JudgedRun): boolean =>
  status === 'failed' &&
  report.result.checks.every(
    ({ id = '', held, measurement }) =>
      held ||
      (measurement && isMarginal({ id, measured: measurement.value, limit: measurement.limit })),
  )

/** A broken promise says more than a latency just above its limit, so it is reported instead. */
function* judgeTrials(
  design: PreparedDesign,
  plan: readonly PlannedRun[],
  judgeRuns: RunJudge,
): DesignPlan<JudgedRun[]> {
  const runs = yield* judgeRuns(plan)
  const last = runs.at(-1)
  if (last === undefined || !isNarrowFailure(last)) return runs
  const { trials } = design.challenge.spec
  const remaining = plan
    .slice(runs.length)
    .filter(({ scenario }) => trials[scenario.trial]!.probedWrites)
  const probes = yield* judgeRuns(remaining)
  const isReplaced = probes.some(endsJudging)
  return [
    ...runs.filter((run) => !isReplaced || run.scenario.trial !== last.scenario.trial),
    ...probes,
  ]
}

function* planDesignRun(
  design: PreparedDesign,
  planned: PlannedRun,
  history: boolean,
): DesignPlan<JudgedRun> {
  const { scenario, seed, faults = [] } = planned
  const spec = { ...createDesignRunSpec(design, scenario.id, seed), faults, history }
  const { trace: parts, done } = yield* planRun<RunSpec, RecordedRun>(spec, scenario.title)
  return { ...planned, design, spec, parts, ...judgeRun(design, planned, done, parts) }
}

function judgeRun(
  design: PreparedDesign,
  { faults }: PlannedRun,
  full: RunDoneReport,
  parts: readonly TracePart[],
): Pick<JudgedRun, 'status' | 'problem' | 'report'> {
  const { error } = full.result
  // Held commits slow a design down, so a race test judges no objective and no time limit.
  const rules = listBrokenRules('design', full.result).map(toFailedCheck)
  const checks = [...full.result.checks, ...rules].filter(
    ({ id = '', measurement }) => !faults || !(measurement || objectiveIds.includes(id)),
  )
  const report = { ...full, result: { ...full.result, checks } }
  const hasFailed = checks.some(({ held }) => !held)
  // Code that has started before can be blocked by a fault or an overload, which a history shows.
  const neverStarts =
    hasFailed && error?.code === 'boot' && !hasStarted(readTrace({ parts }), error.service)
  const problem = neverStarts ? error : findFatalProblem(full.result)
  if (problem !== null)
    return { status: 'aborted', problem: toDesignProblem(problem, design), report }
  return { status: hasFailed ? 'failed' : 'passed', problem, report }
}

/** The judge observes only what the users see, so an uncaught error is no failure in itself. */
function findFatalProblem({ checks, error }: RunResult): RunProblem | null {
  if (error?.code === 'limit') {
    const message = `The run was stopped because the design does too much work. Look for a loop that retries or polls without waiting. ${error.message}`
    return { ...error, message }
  }
  if (error?.code === 'stopped') return error
  return checks.length === 0 ? error : null
}
