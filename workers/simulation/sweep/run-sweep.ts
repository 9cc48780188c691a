/**
 * Runs the schedules of a sweep one after another on restored databases, without computing
 * fingerprints.
 */

import type { RunProblem } from '../../../app/model/protocol/run-types.ts'
import type { SweepResult, SweepSpec } from '../../../app/model/protocol/sweep-types.ts'
import type { FinishedRunOutcome } from '../../../app/simulation/judging/run-outcome.ts'
import { getRunAbortProblem } from '../../../app/simulation/judging/run-outcome.ts'
import { SweepCoverageRecorder } from '../../../app/simulation/judging/sweep/coverage.ts'
import {
  createFaultPlanSource,
  getMaxSweepSchedules,
  getSweepBaselineRequirement,
  type SweepBaselineRun,
} from '../../../app/simulation/judging/sweep/create-fault-plan-source.ts'
import type {
  FaultPlanSource,
  SweepPartition,
  SweepSchedule,
} from '../../../app/simulation/judging/sweep/fault-schedule.ts'
import { createRaceCandidate } from '../../../app/simulation/judging/sweep/race-candidates.ts'
import { SweepRunObservations } from '../../../app/simulation/judging/sweep/run-observations.ts'
import { findUnknownDatabase } from '../../../app/simulation/judging/sweep/selected-databases.ts'
import {
  auditRun,
  mergeAudits,
} from '../../../app/simulation/judging/sweep/summarize-verified-checks.ts'
import { getSeedShare } from '../../../app/simulation/judging/sweep/sweep-shares.ts'
import { SweepViolationCollector } from '../../../app/simulation/judging/sweep/violation-collector.ts'
import { isRunProblem } from '../compile-lab.ts'
import type { SimulationThreadMessage } from '../messages.ts'
import { runLabComparisons } from '../run-comparisons.ts'
import type { PreparedRun, SimulationRunner } from '../simulation-runner.ts'
import { runRaceTests } from './run-race-tests.ts'
import {
  type EvaluatedScheduleRun,
  runSweepSchedule,
  type SweepScheduleRunOptions,
} from './run-schedule.ts'
import { computeScheduleFingerprint, shrinkViolations } from './shrink-violations.ts'
import { TraceBufferPool } from './trace-buffer-pool.ts'
import { runFaultVerification } from './verify-faults.ts'

const progressMs = 100
/** This problem takes precedence over the outcome of the interrupted run. */
const stoppedProblem: RunProblem = { code: 'stopped', message: 'The sweep was stopped.' }
const idleFaultWarning = {
  message: 'A fault did not trigger, because its time, call, or message never came.',
}
type PostMessage = (message: SimulationThreadMessage) => void

/**
 * Runs all schedules until done or stopped and reports the violations, or shrinks known violations.
 */
export async function executeSweep(
  runner: SimulationRunner,
  run: number,
  request: SweepSpec,
  post: PostMessage,
): Promise<void> {
  if (request.mode === 'comparisons') return runLabComparisons(runner, run, request, post)
  const startMs = performance.now()
  const findings = new SweepViolationCollector()
  const withoutScenarioFaults =
    request.mode !== 'seeds' || request.base.withoutScenarioFaults === true
  const spec: SweepSpec = { ...request, base: { ...request.base, withoutScenarioFaults } }
  const { raceCandidates, verification } = spec
  if (raceCandidates !== undefined) return runRaceTests(runner, run, spec, raceCandidates, post)
  if (verification !== undefined) return runFaultVerification(runner, run, request, post)
  const executor = new SweepExecutor(runner, run, spec, post, findings)
  const reduced = spec.reduce === undefined ? null : await shrinkViolations(runner, run, spec, post)
  const problem = reduced === null ? await executor.all() : reduced.problem
  const seconds = (performance.now() - startMs) / 1000
  const { first, unfinished } = findings
  const fingerprint =
    first === null || problem !== null
      ? ''
      : await computeScheduleFingerprint(runner, run, spec.base, first, post)
  const result: SweepResult = {
    lab: spec.base.lab.id,
    variant: spec.base.variant,
    scenario: spec.base.scenario,
    schedules: findings.schedules,
    pruned: executor.pruned,
    // If there are more seeds than allowed runs, some seeds were skipped.
    limited: executor.limited || spec.seeds > getMaxSweepSchedules(spec),
    perSecond: Math.round((findings.schedules / seconds) * 10) / 10,
    violations: findings.violations,
    byCheck: Object.fromEntries([...findings.byCheck].sort(([a], [b]) => (a < b ? -1 : 1))),
    first: first === null ? null : { ...first, fingerprint },
    examples: findings.examples,
    shrunk: reduced?.shrunk ?? [],
    unfinished,
    error: problem,
    coverage: executor.coverage.summarize(findings.schedules, problem !== null),
    ...executor.observations.summarize(),
    ...(spec.audit ? { audit: executor.audit } : {}),
  }
  post({ type: 'report', report: { type: 'sweep-done', run, result } })
}

/** Executes one part of a sweep: each seed in turn, and each plan of that seed. */
class SweepExecutor {
  pruned = 0
  limited = false
  audit = mergeAudits([])
  readonly observations = new SweepRunObservations()
  readonly coverage: SweepCoverageRecorder
  readonly #runner: SimulationRunner
  readonly #run: number
  readonly #spec: SweepSpec
  readonly #post: PostMessage
  readonly #findings: SweepViolationCollector
  #reportedAt = 0
  /** The number of schedules of the seeds seen so far, and the number of those seeds. */
  #total = 0
  #seeds = 0

  constructor(
    runner: SimulationRunner,
    run: number,
    spec: SweepSpec,
    post: PostMessage,
    findings: SweepViolationCollector,
  ) {
    this.#runner = runner
    this.#run = run
    this.#spec = spec
    this.#post = post
    this.#findings = findings
    this.coverage = new SweepCoverageRecorder(spec)
  }

  async all(): Promise<RunProblem | null> {
    const { base, seeds } = this.#spec
    const prepared = await this.#runner.prepare(base)
    if (isRunProblem(prepared)) return prepared
    const memory = new TraceBufferPool(this.#run, this.#post)
    let problem: RunProblem | null = null
    for (let i = 0; i < seeds && problem === null; i++) {
      const share = getSeedShare(this.#spec, i)
      if (share !== null) problem = await this.#runSeed(prepared, memory, i, share)
    }
    return problem ?? (this.#runner.stopping ? stoppedProblem : null)
  }

  async #runSeed(
    prepared: PreparedRun,
    memory: TraceBufferPool,
    index: number,
    share: SweepPartition,
  ): Promise<RunProblem | null> {
    const { base, seeds, mode } = this.#spec
    const seed = base.seed + index
    const needs = getSweepBaselineRequirement(mode)
    let baseline: SweepBaselineRun | null = null
    if (needs !== 'no') {
      const completed = await runSweepSchedule(
        this.#runner,
        prepared,
        { seed, faults: [] },
        memory,
        createWatchOptions(needs === 'watched'),
      )
      if (isRunProblem(completed)) return completed
      if (this.#runner.stopping) return stoppedProblem
      if (getRunAbortProblem(completed.outcome) !== null)
        return getRunAbortProblem(completed.outcome)
      baseline = { sim: completed.session.sim }
      const unknown = findUnknownDatabase(this.#spec, baseline.sim)
      if (unknown !== null) return unknown
    }
    const source = createFaultPlanSource(this.#spec, seed, baseline, share)
    this.#seeds++
    this.coverage.addSeed(source.scope)
    for (let plan = source.next(); plan !== null; plan = source.next()) {
      const { number, faults, watched } = plan
      const schedule = { index: number * seeds + index, seed, faults }
      const completed = await runSweepSchedule(
        this.#runner,
        prepared,
        schedule,
        memory,
        createWatchOptions(watched),
      )
      if (isRunProblem(completed)) return completed
      if (this.#runner.stopping) return stoppedProblem
      // The ordering choices of a watched run generate further plans.
      if (watched) source.recordRun(completed.session.sim.orders!)
      this.#observe(schedule, completed)
      completed.session.release()
      const problem = this.#recordOutcome(schedule, completed.outcome)
      if (problem !== null) return problem
      this.#reportProgress(source)
    }
    this.#total += source.total
    this.pruned += source.pruned
    this.limited ||= source.limited
    return null
  }

  #observe(schedule: SweepSchedule, { outcome }: EvaluatedScheduleRun): void {
    const { base, mode } = this.#spec
    const { remarks, uncaught, idleFaults } = outcome
    // The other modes report the faults that they injected in their coverage.
    const idle = mode === 'seeds' && idleFaults.length > 0 ? [idleFaultWarning] : []
    this.observations.addWarnings(schedule, [...remarks, ...uncaught, ...idle])
    const { index, seed, faults } = schedule
    const { scenario, knobs, withoutScenarioFaults = false } = base
    const settings = { scenario, seed, knobs, faults, withoutScenarioFaults }
    this.observations.addCandidate(createRaceCandidate(index, settings, outcome))
  }

  #recordOutcome(schedule: SweepSchedule, outcome: FinishedRunOutcome): RunProblem | null {
    const problem = getRunAbortProblem(outcome)
    if (problem !== null && schedule.faults.length === 0) return problem
    this.coverage.addRun(schedule)
    if (problem !== null) this.#findings.addUnfinished(schedule, problem)
    else this.#findings.add(schedule, outcome.checks)
    if (problem === null && this.#spec.audit)
      this.audit = mergeAudits([this.audit, auditRun(schedule, outcome)])
    return null
  }

  #reportProgress(source: FaultPlanSource): void {
    const now = performance.now()
    if (now - this.#reportedAt < progressMs) return
    this.#reportedAt = now
    const { schedules: done, violations } = this.#findings
    const known = this.#total + source.total
    const seedCount = countSeeds(this.#spec)
    // Assume that the remaining seeds have about as many schedules as those seen so far.
    const total = Math.max(done, Math.round((known / this.#seeds) * seedCount))
    const counts = { done, total, violations }
    const report = { type: 'sweep-progress', run: this.#run, ...counts } as const
    this.#post({ type: 'report', report })
  }
}

function countSeeds(spec: SweepSpec): number {
  let seedCount = 0
  for (let seed = 0; seed < spec.seeds; seed++) if (getSeedShare(spec, seed) !== null) seedCount++
  return seedCount
}

/** Returns options that record a run's ordering choices if it is watched. */
const createWatchOptions = (isWatched: boolean): SweepScheduleRunOptions =>
  isWatched ? { watch: (session) => session.watchOrders() } : {}
