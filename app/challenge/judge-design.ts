/** Runs the trials of a stage and decides whether a design meets the brief. */

import type { RunDoneReport, RunProblem, RunResult, RunSpec } from '../protocol/run-types.ts'
import type { TracePart } from '../trace/format.ts'
import { TraceReader } from '../trace/reader.ts'
import {
  createDesignRunSpec,
  type PreparedDesign,
  prepareDesign,
  toDesignProblem,
} from './assemble-lab.ts'
import { type Challenge, type DesignFiles, listStageTrials } from './challenge-library.ts'
import type { TrialScenario } from './challenge-types.ts'
import { DesignError } from './design-error.ts'
import {
  createBudgetRequirement,
  createUnevaluatedRequirement,
  listTrialRequirements,
} from './list-requirements.ts'
import { analyzeOverload } from './overload.ts'
import { challengePlatform } from './platform.ts'
import { findBottleneck, isSaturated, measureResourceUsage } from './resource-usage.ts'
import type {
  DesignVerdict,
  JudgingProgress,
  Overload,
  RequirementResult,
  TrialUsage,
} from './verdict-types.ts'

export interface JudgingRequest {
  readonly challenge: Challenge
  readonly files: DesignFiles
  /** Stages are numbered from 1. */
  readonly stage: number
  /** Makes a practice run of some trials with one seed, which does not count as a submission. */
  readonly practice?: { readonly trials: readonly string[]; readonly seed: number }
}

export interface JudgingHost {
  /** Executes a run. To cancel judging, stop the run. */
  run(spec: RunSpec, onTrace: (part: TracePart) => void): Promise<RunDoneReport>
  onProgress?(progress: JudgingProgress): void
}

const maxRepeatedRate = 50

interface PlannedRun {
  readonly scenario: TrialScenario
  readonly seed: number
}

/** Stops at the first run that fails, because overloaded runs are the most expensive ones. */
export async function judgeDesign(
  request: JudgingRequest,
  host: JudgingHost,
): Promise<DesignVerdict> {
  const { challenge, files, stage, practice } = request
  const judging = new Judging(request)
  let design: PreparedDesign
  try {
    design = prepareDesign(challenge, files)
  } catch (error) {
    if (!(error instanceof DesignError)) throw error
    judging.error = error.problem
    return judging.toVerdict(null)
  }
  const trials = practice?.trials ?? listStageTrials(challenge.spec, stage)
  const plan = planRuns(design, trials, request)
  for (const trial of trials) await judging.runTrial(design, trial, plan, host)
  return judging.toVerdict(design.system.bill)
}

/**
 * The stage's own trials run on two seeds if they are small. One run of a large trial already has
 * many requests, and it takes most of the CPU time of a submission. The seeds are fixed, so two
 * designs meet the same requests at the same times.
 */
function planRuns(
  design: PreparedDesign,
  trials: readonly string[],
  { challenge: { spec }, stage, practice }: JudgingRequest,
): PlannedRun[] {
  const first = practice?.seed ?? 1
  return trials.flatMap((trial) => {
    const isOwn = spec.stages[stage - 1]!.trials.includes(trial)
    const { rate, streams = {}, overlappingTransactions } = spec.trials[trial]!
    const isSmall = Object.values(streams).reduce((sum, n) => sum + n, rate) <= maxRepeatedRate
    const isRepeated = isOwn && isSmall && !practice && !overlappingTransactions
    const scenarios = design.scenarios.filter((scenario) => scenario.trial === trial)
    const seeds = isRepeated ? [first, first + 1] : [first]
    return seeds.flatMap((seed) => scenarios.map((scenario) => ({ scenario, seed })))
  })
}

class Judging {
  error: RunProblem | undefined
  readonly #request: JudgingRequest
  readonly #requirements: RequirementResult[] = []
  readonly #usage: TrialUsage[] = []
  readonly #warnings = new Map<string, NonNullable<DesignVerdict['warnings']>[number]>()
  #bottleneck: string | null = null
  #overload: Overload | undefined
  #hasFailed = false
  #runs = 0

  constructor(request: JudgingRequest) {
    this.#request = request
  }

  async runTrial(
    design: PreparedDesign,
    trial: string,
    plan: readonly PlannedRun[],
    host: JudgingHost,
  ): Promise<void> {
    if (this.error !== undefined) return this.#skip(trial, 'The design did not run to the end.')
    if (this.#hasFailed) return this.#skip(trial, 'An earlier trial failed.')
    const reports: RunDoneReport[] = []
    let parts: TracePart[] = []
    for (const [done, { scenario, seed }] of plan.entries()) {
      if (scenario.trial !== trial || this.#hasFailed) continue
      host.onProgress?.({ done, total: plan.length, title: scenario.title })
      parts = []
      const spec = createDesignRunSpec(design, scenario.id, seed)
      const report = await host.run(spec, (part) => parts.push(part))
      const { result } = report
      if (result.error?.remedy === 'install-postgres') {
        const reason =
          'This requirement needs a PostgreSQL server, because the built-in database runs one transaction at a time. To set one up, run `orrery postgres install`.'
        return this.#skip(trial, reason, result.error.remedy)
      }
      this.#runs++
      // Other warnings mostly concern settings of the lab, which a design cannot change.
      for (const warning of result.remarks.filter(({ isLimit }) => isLimit)) {
        const { message, file, line } = toDesignProblem(warning, design)
        // Messages that differ only in a key or a number describe the same problem.
        const kind = message.replace(/'[^']*'|[\d.]+/g, '')
        if (!this.#warnings.has(kind)) this.#warnings.set(kind, { message, file, line })
      }
      this.#hasFailed = result.checks.some(({ held }) => !held)
      // An instance that restarts behind an overloaded database may never become ready.
      const isOverloaded =
        this.#hasFailed && isSaturated(measureResourceUsage(report, design.system))
      const problem = findFatalProblem(result, this.#hasFailed && !isOverloaded)
      if (problem !== null) {
        this.error = toDesignProblem(problem, design)
        return this.#skip(trial, 'The design did not run to the end.')
      }
      reports.push(report)
    }
    const usage = measureResourceUsage(reports.at(-1)!, design.system)
    const results = reports.map(({ result }) => result)
    // A busy machine does not explain a wrong response, so only missed limits name a bottleneck.
    const missesLimit = results.at(-1)!.checks.some(({ held, measurement }) => !held && measurement)
    const { spec } = design.challenge
    const bottleneck = missesLimit
      ? findBottleneck(usage, design.system, spec.trials[trial]!)
      : null
    if (bottleneck?.machine !== undefined) {
      const trace = new TraceReader()
      for (const part of parts) trace.append(part)
      this.#overload = analyzeOverload(trace, reports.at(-1)!, design, bottleneck.machine)
    }
    this.#usage.push({ trial, ...usage })
    this.#bottleneck = bottleneck?.text ?? null
    this.#requirements.push(
      ...listTrialRequirements(spec, trial, results, bottleneck, this.#overload),
    )
  }

  #skip(trial: string, reason: string, remedy?: RunProblem['remedy']): void {
    const requirement = createUnevaluatedRequirement(this.#request.challenge.spec, trial, reason)
    this.#requirements.push({ ...requirement, ...(remedy && { remedy }) })
  }

  toVerdict(bill: number | null): DesignVerdict {
    const { challenge, stage } = this.#request
    const { budget } = challenge.spec.stages[stage - 1]!
    const requirements =
      bill === null ? [] : [createBudgetRequirement(bill, budget), ...this.#requirements]
    const has = (wanted: RequirementResult['status']) =>
      requirements.some(({ status }) => status === wanted)
    const { error } = this
    return {
      challenge: challenge.id,
      stage,
      passed: error === undefined && !has('failed'),
      complete: error === undefined && !has('not-evaluated'),
      ...(error === undefined && !has('failed') && has('not-evaluated') && { provisional: true }),
      bill,
      requirements,
      bottleneck: this.#bottleneck,
      ...(this.#overload && { overload: this.#overload }),
      usage: this.#usage,
      ...(this.#warnings.size > 0 && { warnings: [...this.#warnings.values()] }),
      runs: this.#runs,
      platformVersion: challengePlatform.version,
      ...(error && { error }),
    }
  }
}

/**
 * The judge observes only what the users see, so an uncaught error is no failure in itself. An
 * error during startup is reported if it explains a failed run.
 */
function findFatalProblem({ checks, error }: RunResult, hasFailed: boolean): RunProblem | null {
  if (error?.code === 'limit') {
    const message = `The run was stopped because the design does too much work. Look for a loop that retries or polls without waiting. ${error.message}`
    return { ...error, message }
  }
  return checks.length === 0 || (hasFailed && error?.code === 'boot') ? error : null
}
