/** Runs the trials of a stage and decides whether a design meets the brief. */

import type { RunDoneReport, RunProblem, RunResult } from '../../model/protocol/run-types.ts'
import type { TracePart } from '../../model/trace/format.ts'
import {
  createDesignRunSpec,
  type PreparedDesign,
  prepareDesign,
  toDesignProblem,
} from './assemble-lab.ts'
import { describeBlockedStart, hasStarted } from './blocked-starts.ts'
import { type Challenge, type DesignFiles, listStageTrials } from './challenge-library.ts'
import { DesignError } from './design-error.ts'
import { type DesignRun, type DesignRunner, readTrace } from './design-run.ts'
import { findEstimatedTrial } from './design-workspace.ts'
import { executeInOrder, type StartedTask } from './execute-in-order.ts'
import {
  describeConsumerLag,
  describeSurvivingReplica,
  findFullCache,
  findPromisedMs,
  hasHandlerError,
} from './explain-failure.ts'
import { isMarginal } from './format-requirement.ts'
import { listPromiseResults } from './list-promises.ts'
import {
  createBudgetRequirement,
  createUnevaluatedRequirement,
  listTrialRequirements,
  objectiveIds,
} from './list-requirements.ts'
import { analyzeOverload } from './overload.ts'
import { type PlannedRun, planRaceRuns, planRuns, type RunSelection } from './plan-runs.ts'
import { challengePlatform } from './platform.ts'
import {
  type Bottleneck,
  findBottleneck,
  isSaturated,
  measureResourceUsage,
} from './resource-usage.ts'
import type {
  DesignVerdict,
  JudgingProgress,
  Overload,
  RequirementResult,
  TrialUsage,
} from './verdict-types.ts'

export interface JudgingRequest extends RunSelection {
  readonly challenge: Challenge
  readonly files: DesignFiles
  /** Set if the challenge has its own trial for every race, so that no run is repeated for one. */
  readonly omitsRaceRuns?: boolean
}

export interface JudgingHost {
  /** To cancel judging, stop the runs. */
  readonly run: DesignRunner
  /** The number of runs that execute at once, which cannot affect the verdict. Defaults to 1. */
  readonly processes?: number
  onProgress?(progress: JudgingProgress): void
  /** Receives the run that failed, or else the first run of the stage's busiest trial. */
  onDecisiveRun?(run: DesignRun): void
}

type VerdictSubject = Pick<JudgingRequest, 'challenge' | 'stage'>

interface JudgedRun extends DesignRun, PlannedRun {
  readonly status: 'passed' | 'failed' | 'aborted'
  /** Why the run was aborted. */
  readonly problem: RunProblem | null
}

const endsJudging = ({ status }: JudgedRun): boolean => status === 'failed' || status === 'aborted'

/** Stops at the first run that fails, because overloaded runs are the most expensive ones. */
export async function judgeDesign(
  request: JudgingRequest,
  host: JudgingHost,
): Promise<DesignVerdict> {
  const { challenge, files, stage } = request
  let design: PreparedDesign
  try {
    design = prepareDesign(challenge, files)
  } catch (error) {
    return refuseDesign(request, error)
  }
  const runs = await executePlan(design, planRuns(design, request), host)
  if (!request.omitsRaceRuns && runs.every(({ status }) => status === 'passed')) {
    const passed = runs.map((run) => ({ ...run, overlaps: run.report.overlaps ?? [] }))
    const races = planRaceRuns(challenge.spec, passed)
    runs.push(...(await executeRuns(design, races, host, runs.length)))
  }
  const busiest = findEstimatedTrial(challenge.spec, stage)
  const decisive = runs.find(endsJudging) ?? runs.find((run) => run.scenario.trial === busiest)
  if (decisive?.problem === null) host.onDecisiveRun?.(decisive)
  return createVerdict(request, collectFindings(request, design, runs))
}

/** Returns the verdict on a design that cannot run. Rethrows anything but a {@link DesignError}. */
export function refuseDesign(subject: VerdictSubject, error: unknown): DesignVerdict {
  if (!(error instanceof DesignError)) throw error
  const findings = { bill: null, requirements: [], bottleneck: null, usage: [], runs: 0 }
  return createVerdict(subject, { ...findings, error: error.problem })
}

const isNarrowFailure = ({ status, report }: JudgedRun): boolean =>
  status === 'failed' &&
  report.result.checks.every(
    ({ id = '', held, measurement }) =>
      held ||
      (measurement && isMarginal({ id, measured: measurement.value, limit: measurement.limit })),
  )

/** A broken promise says more than a latency just above its limit, so it is reported instead. */
async function executePlan(
  design: PreparedDesign,
  plan: readonly PlannedRun[],
  host: JudgingHost,
): Promise<JudgedRun[]> {
  const runs = await executeRuns(design, plan, host, 0)
  const last = runs.at(-1)
  if (last === undefined || !isNarrowFailure(last)) return runs
  const { trials } = design.challenge.spec
  const remaining = plan
    .slice(runs.length)
    .filter(({ scenario }) => trials[scenario.trial]!.probedWrites)
  const probes = await executeRuns(design, remaining, host, runs.length)
  const isReplaced = probes.some(endsJudging)
  return [
    ...runs.filter((run) => !isReplaced || run.scenario.trial !== last.scenario.trial),
    ...probes,
  ]
}

function executeRuns(
  design: PreparedDesign,
  plan: readonly PlannedRun[],
  host: JudgingHost,
  earlierRuns: number,
): Promise<JudgedRun[]> {
  const unfinished = new Set(plan)
  const total = earlierRuns + plan.length
  const reportProgress = (): void => {
    const [first] = unfinished
    if (first === undefined) return
    host.onProgress?.({ done: total - unfinished.size, total, title: first.scenario.title })
  }
  const tasks = plan.map((planned) => (): StartedTask<JudgedRun> => {
    const { scenario, seed, faults = [] } = planned
    // With its row changes, a run that fails can be explained without being repeated.
    const history = host.onDecisiveRun !== undefined
    const spec = { ...createDesignRunSpec(design, scenario.id, seed), faults, history }
    const parts: TracePart[] = []
    let stop = (): void => {}
    const onStart = (stopRun: () => void): void => {
      stop = stopRun
    }
    const done = host
      .run(spec, (part) => parts.push(part), onStart)
      .then((report) => {
        const run = { ...planned, design, spec, parts, ...judgeRun(design, planned, report, parts) }
        unfinished.delete(planned)
        if (!endsJudging(run)) reportProgress()
        return run
      })
    return { done, stop: () => stop() }
  })
  reportProgress()
  return executeInOrder(tasks, host.processes ?? 1, endsJudging)
}

function judgeRun(
  design: PreparedDesign,
  { faults }: PlannedRun,
  full: RunDoneReport,
  parts: readonly TracePart[],
): Pick<JudgedRun, 'status' | 'problem' | 'report'> {
  const { error } = full.result
  // Held commits slow a design down, so a race test judges no objective and no time limit.
  const checks = full.result.checks.filter(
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

type Findings = Omit<
  DesignVerdict,
  'challenge' | 'stage' | 'passed' | 'complete' | 'platformVersion'
>

/** Lists the trials in the order of the brief, whatever the order of their runs. */
function collectFindings(
  { challenge: { spec }, stage, practice }: JudgingRequest,
  design: PreparedDesign,
  runs: readonly JudgedRun[],
): Findings {
  const { bill } = design.system
  const error = runs.find(({ status }) => status === 'aborted')?.problem
  const failed = runs.find(({ status }) => status === 'failed')
  const { bottleneck = null, overload, cause } = failed ? diagnose(failed) : {}
  const requirements = [createBudgetRequirement(bill, spec.stages[stage - 1]!.budget)]
  const usage: TrialUsage[] = []
  const trials = practice?.trials ?? listStageTrials(spec, stage)
  for (const trial of trials) {
    const own = runs.filter(
      (run) => run.scenario.trial === trial && (!run.faults || run === failed),
    )
    const last = own.at(-1)
    if (last === undefined || last.status === 'aborted') {
      const reason = error ? 'The design did not run to the end.' : 'Another scenario failed first.'
      requirements.push(createUnevaluatedRequirement(spec, trial, reason))
    } else {
      usage.push({ trial, ...measureResourceUsage(last.report, design.system) })
      const results = own.map(({ report, faults }) => ({ ...report.result, faults }))
      requirements.push(...listTrialRequirements(spec, trial, results, bottleneck, overload))
    }
  }
  const warnings = listWarnings(runs)
  const results = runs.flatMap(({ problem, report }) => (problem ? [] : report.result))
  const omitted = results.reduce(
    (sum, { metrics }) => sum + (metrics['users.omittedProbes']?.count ?? 0),
    0,
  )
  return {
    bill,
    requirements,
    ...(spec.promises && { promises: listPromiseResults(spec, trials, requirements, results) }),
    ...(omitted > 0 && { omittedProbes: omitted }),
    bottleneck: bottleneck?.text ?? null,
    ...(overload && { overload }),
    ...(cause && { cause }),
    usage,
    ...(warnings.length > 0 && { warnings }),
    runs: runs.length,
    ...(error && { error }),
  }
}

function diagnose(run: JudgedRun): {
  bottleneck: Bottleneck | null
  overload: Overload | undefined
  cause: string | undefined
} {
  const { design, report, scenario } = run
  const { system } = design
  const trace = readTrace(run)
  const failures = report.result.checks.filter(({ held }) => !held)
  const events = failures.map(({ witness }) => witness?.event || trace.count)
  const event = Math.min(trace.count, ...events)
  const trial = design.challenge.spec.trials[scenario.trial]!
  const usage = measureResourceUsage(report, system)
  const fullCache = findFullCache(report.series, system, trace.time(event) / 1000)
  // A busy machine does not explain a wrong response, so only missed limits name one.
  const busy = failures.some(({ measurement }) => measurement)
    ? findBottleneck(usage, system, trial, hasHandlerError(trace, report.result, trial))
    : null
  const bottleneck = fullCache && !(busy && isSaturated(usage)) ? fullCache : busy
  const { machine } = bottleneck ?? {}
  const evictions = bottleneck === fullCache ? undefined : fullCache?.text
  const overload =
    machine === undefined ? undefined : analyzeOverload(trace, report, design, machine)
  const isScan = overload?.consumers[0]?.rows?.isScan
  const { error } = report.result
  const isUnready = error?.code === 'boot' && !busy
  const startup = [describeBlockedStart(trace), isUnready && toDesignProblem(error, design).message]
    .filter(Boolean)
    .join(' ')
  const promisedMs = findPromisedMs(design.challenge.spec, failures[events.indexOf(event)]?.id)
  const lag = describeConsumerLag(trace, event, promisedMs)
  return {
    bottleneck: bottleneck && isScan ? { ...bottleneck, lab: 'indexing' } : bottleneck,
    overload,
    cause: describeSurvivingReplica(trace, system, event) ?? (startup || evictions || lag),
  }
}

/** Other warnings mostly concern settings of the lab, which a design cannot change. */
function listWarnings(runs: readonly JudgedRun[]): NonNullable<DesignVerdict['warnings']> {
  const warnings = new Map<string, NonNullable<DesignVerdict['warnings']>[number]>()
  for (const { report, design } of runs) {
    for (const warning of report.result.remarks.filter(({ isLimit }) => isLimit)) {
      const { message, file, line } = toDesignProblem(warning, design)
      // Messages that differ only in a key or a number describe the same problem.
      const kind = message.replace(/'[^']*'|[\d.]+/g, '')
      if (!warnings.has(kind)) warnings.set(kind, { message, file, line })
    }
  }
  return [...warnings.values()]
}

function createVerdict({ challenge, stage }: VerdictSubject, findings: Findings): DesignVerdict {
  const lacks = (status: RequirementResult['status']) =>
    !findings.error && findings.requirements.every((item) => item.status !== status)
  const [passed, complete] = [lacks('failed'), lacks('not-evaluated')]
  return {
    challenge: challenge.id,
    stage,
    passed,
    complete,
    ...findings,
    platformVersion: challengePlatform.version,
  }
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
