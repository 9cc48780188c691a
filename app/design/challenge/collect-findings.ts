/** Turns the judged runs of a design into its verdict. */

import type { RunProblem } from '../../model/protocol/run-types.ts'
import type { PreparedDesign } from './assemble-lab.ts'
import { toDesignProblem } from './assemble-lab.ts'
import { describeBlockedStart } from './blocked-starts.ts'
import type { Challenge } from './challenge-library.ts'
import { listStageTrials } from './challenge-library.ts'
import { DesignError } from './design-error.ts'
import type { DesignRun } from './design-run.ts'
import { readTrace } from './design-run.ts'
import {
  describeConsumerLag,
  describeSurvivingReplica,
  findFullCache,
  findPromisedMs,
  hasHandlerError,
} from './explain-failure.ts'
import {
  describeFailingOperation,
  listFailingOperations,
  listOperationOutcomes,
} from './list-operation-outcomes.ts'
import { listPromiseResults } from './list-promises.ts'
import {
  createBudgetRequirement,
  createUnevaluatedRequirement,
  listTrialRequirements,
} from './list-requirements.ts'
import { analyzeOverload } from './overload.ts'
import type { PlannedRun, RunSelection } from './plan-runs.ts'
import { challengePlatform } from './platform.ts'
import type { Bottleneck } from './resource-usage.ts'
import { findBottleneck, isSaturated, measureResourceUsage } from './resource-usage.ts'
import type { DesignVerdict, Overload, RequirementResult, TrialUsage } from './verdict-types.ts'

export interface VerdictSubject extends RunSelection {
  readonly challenge: Challenge
}

export interface JudgedRun extends DesignRun, PlannedRun {
  readonly status: 'passed' | 'failed' | 'aborted'
  /** Why the run was aborted. */
  readonly problem: RunProblem | null
}

type Findings = Omit<
  DesignVerdict,
  'challenge' | 'stage' | 'passed' | 'complete' | 'platformVersion'
>

/** Lists the trials in the order of the brief, whatever the order of their runs. */
export function collectFindings(
  { challenge: { spec }, stage, practice }: VerdictSubject,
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
      const judged = listTrialRequirements(spec, trial, results, bottleneck, overload)
      requirements.push(...(last === failed ? withdrawIdlePasses(judged, own) : judged))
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

/**
 * An invariant holds trivially if an operation never succeeds. It does not say which operations it
 * observes, so none of the trial's invariants counts as passed.
 */
function withdrawIdlePasses(
  requirements: RequirementResult[],
  runs: readonly JudgedRun[],
): RequirementResult[] {
  const [operation] = listFailingOperations(runs.map(listOperationOutcomes))
  if (operation === undefined) return requirements
  const reason = describeFailingOperation(operation)
  return requirements.map((item) =>
    item.status === 'passed' && item.id !== 'availability' && item.id !== 'latency'
      ? { ...item, status: 'not-evaluated', measured: null, limit: null, reason }
      : item,
  )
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

export function createVerdict(
  { challenge, stage }: VerdictSubject,
  findings: Findings,
): DesignVerdict {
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

/** Returns the verdict on a design that cannot run. Rethrows anything but a {@link DesignError}. */
export function refuseDesign(subject: VerdictSubject, error: unknown): DesignVerdict {
  if (!(error instanceof DesignError)) throw error
  const findings = { bill: null, requirements: [], bottleneck: null, usage: [], runs: 0 }
  return createVerdict(subject, { ...findings, error: error.problem })
}
