/**
 * Executes the runs of the faults part of `orrery verify`. Every process runs the baselines and
 * derives the same plan from them, and then executes its share of the plan.
 */

import {
  findOutcomeFailures,
  selectNewFailures,
} from '../../../app/content/verify/faults/outcome-failures.ts'
import {
  canTargetBroker,
  type PlannedFault,
  planAllFaults,
  planBasicCrashes,
} from '../../../app/content/verify/faults/plan-faults.ts'
import { planKnobValues } from '../../../app/content/verify/faults/plan-knob-values.ts'
import {
  type ClientRequest,
  evaluateRequestChecks,
  readClientRequests,
} from '../../../app/content/verify/faults/request-checks.ts'
import {
  createRunProfile,
  type RunProfile,
} from '../../../app/content/verify/faults/run-profile.ts'
import { listVariantNames } from '../../../app/model/lab/lab-files.ts'
import type {
  FaultVerificationResult,
  VerificationFailure,
  VerificationRun,
  VerificationRunResult,
  VerificationSample,
} from '../../../app/model/protocol/fault-verification-types.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import type { RunProblem } from '../../../app/model/protocol/run-types.ts'
import type { SweepResult, SweepSpec } from '../../../app/model/protocol/sweep-types.ts'
import { groupBy } from '../../../app/model/trace/collections.ts'
import { UnusedCpuCostFinder } from '../../../app/simulation/definition/unmatched-costs.ts'
import { getRunAbortProblem } from '../../../app/simulation/judging/run-outcome.ts'
import { createRaceCandidate } from '../../../app/simulation/judging/sweep/race-candidates.ts'
import { SweepRunObservations } from '../../../app/simulation/judging/sweep/run-observations.ts'
import { sampleEvenlyFromGroups } from '../../../app/simulation/judging/sweep/sampling.ts'
import { getProcessShare } from '../../../app/simulation/judging/sweep/sweep-shares.ts'
import { isRunProblem, loadLabDefinition } from '../compile-lab.ts'
import type { SimulationThreadMessage } from '../messages.ts'
import type { PreparedRun, SimulationRunner } from '../simulation-runner.ts'
import { runSweepSchedule } from './run-schedule.ts'
import { TraceBufferPool } from './trace-buffer-pool.ts'

type PostMessage = (message: SimulationThreadMessage) => void

const progressMs = 100
/** The number of seeds for each knob value, because a middle value often fails only by chance. */
const knobSeeds = 4
/** An event budget never reduces a sample below one run for each kind of fault and for knobs. */
const minSampleSize = 6
/** Each knob option that gets faults needs a baseline run, so a sample uses only a few options. */
const maxSampledOptions = 2
/** A fault can cause an endless retry loop, so a run ends at this multiple of its baseline. */
const maxEventFactor = 50
const minEventLimit = 500_000
const stoppedProblem: RunProblem = { code: 'stopped', message: 'The verification was stopped.' }

/** What remains of a run after its trace has been released. */
interface Observation {
  readonly events: number
  /** All failures, including those that also occur in the baseline run. */
  readonly failures: readonly VerificationFailure[]
  /** Null if the run aborted or its trace is truncated. */
  readonly requests: readonly ClientRequest[] | null
  /** Present for a baseline that did not abort. */
  readonly profile: RunProfile | null
}

interface PlannedRun extends Omit<VerificationRun, 'fault'> {
  readonly planned: PlannedFault | null
  /** The run with which this run is compared. */
  readonly baseline: Observation | null
}

export async function runFaultVerification(
  runner: SimulationRunner,
  run: number,
  spec: SweepSpec,
  post: PostMessage,
): Promise<void> {
  const startMs = performance.now()
  const { lab, variant, scenario } = spec.base
  const definition = loadLabDefinition(runner.realm, lab)
  let verification: FaultVerificationResult = { plannedRuns: 0, omissions: [], runs: [] }
  let error: RunProblem | null
  const observations = new SweepRunObservations()
  if (isRunProblem(definition)) error = definition
  else {
    const description = runner.realm.api.describeLab(definition, listVariantNames(lab.files))
    const verifier = new FaultVerifier(runner, run, spec, description, observations, post)
    error = await verifier.verify()
    // A cost that one scenario never charges can be charged in another.
    const isPartial = error !== null || Boolean(spec.verification?.scenario)
    const { services } = definition.spec
    const unusedCpuCosts = isPartial ? [] : verifier.cpuCosts.find(services, lab.files)
    verification = { ...verifier.result, unusedCpuCosts }
  }
  const { runs } = verification
  const result: SweepResult = {
    lab: lab.id,
    variant,
    scenario,
    schedules: runs.length,
    pruned: 0,
    limited: false,
    perSecond: Math.round((runs.length * 10_000) / (performance.now() - startMs)) / 10,
    violations: runs.filter(({ failures }) => failures.length > 0).length,
    byCheck: {},
    first: null,
    examples: [],
    shrunk: [],
    unfinished: null,
    error,
    verification,
    ...observations.summarize(),
  }
  post({ type: 'report', report: { type: 'sweep-done', run, result } })
}

class FaultVerifier {
  readonly cpuCosts = new UnusedCpuCostFinder()
  readonly #runner: SimulationRunner
  readonly #run: number
  readonly #spec: SweepSpec
  readonly #description: LabDescription
  readonly #observations: SweepRunObservations
  readonly #post: PostMessage
  readonly #memory: TraceBufferPool
  readonly #plan: PlannedRun[] = []
  readonly #omissions = new Set<string>()
  readonly #results: VerificationRunResult[] = []
  /** The number of events of each baseline. */
  readonly #baselineEvents: number[] = []
  #prepared: { readonly key: string; readonly run: PreparedRun } | null = null
  #reportedAt = 0

  constructor(
    runner: SimulationRunner,
    run: number,
    spec: SweepSpec,
    description: LabDescription,
    observations: SweepRunObservations,
    post: PostMessage,
  ) {
    this.#runner = runner
    this.#run = run
    this.#spec = spec
    this.#description = description
    this.#observations = observations
    this.#post = post
    this.#memory = new TraceBufferPool(run, post)
  }

  get result(): FaultVerificationResult {
    // Every process runs the baselines, but only the first one reports them.
    const isFirstPart = getProcessShare(this.#spec).index === 0
    const runs = this.#results.filter(({ isBaseline }) => isFirstPart || !isBaseline)
    return { plannedRuns: this.#plan.length, omissions: [...this.#omissions], runs }
  }

  async verify(): Promise<RunProblem | null> {
    const part = getProcessShare(this.#spec)
    const sample = this.#spec.verification?.sample ?? null
    const problem = await this.#createPlan(sample)
    if (problem !== null) return problem
    const firstIndex = this.#results.length
    const share = [...this.#selectRuns(sample).entries()].filter(
      ([index]) => index % part.of === part.index,
    )
    for (const [done, [index, run]] of share.entries()) {
      const observation = await this.#execute(run, firstIndex + index, false)
      if (isRunProblem(observation)) return observation
      this.#reportProgress(done + 1, share.length)
    }
    return null
  }

  async #createPlan(sample: VerificationSample | null): Promise<RunProblem | null> {
    const optionRuns: PlannedRun[] = []
    for (const { id: scenario, seed, knobs } of this.#description.scenarios) {
      if ((this.#spec.verification?.scenario ?? scenario) !== scenario) {
        this.#omissions.add(`The scenario ${scenario} was not selected.`)
        continue
      }
      const settings = { scenario, seed, knobs: {}, planned: null, baseline: null }
      const baseline = await this.#planFaults(settings, planAllFaults)
      if (isRunProblem(baseline)) return baseline
      for (const knob of this.#description.knobs) {
        for (const value of planKnobValues(knob, knobs[knob.id] ?? knob.default)) {
          const run = { ...settings, knobs: { [knob.id]: value }, baseline }
          if (knob.options !== null) optionRuns.push(run)
          for (let i = 0; i < knobSeeds; i++) this.#plan.push({ ...run, seed: seed + i })
        }
      }
    }
    const selected =
      sample === null
        ? optionRuns
        : sampleEvenlyFromGroups([optionRuns], maxSampledOptions, sample.seed).flat()
    if (selected.length < optionRuns.length) {
      this.#omissions.add(
        `Crashes were planned for only ${selected.length} of the ${optionRuns.length} ` +
          'combinations of a scenario and a parameter option.',
      )
    }
    for (const run of selected) {
      const baseline = await this.#planFaults(run, planBasicCrashes)
      if (isRunProblem(baseline)) return baseline
    }
    return null
  }

  /** Executes a baseline run and adds the faults that are derived from it to the plan. */
  async #planFaults(
    run: PlannedRun,
    plan: (profile: RunProfile) => PlannedFault[],
  ): Promise<Observation | RunProblem> {
    const baseline = await this.#execute(run, this.#results.length, true)
    if (isRunProblem(baseline)) return baseline
    this.#baselineEvents.push(baseline.events)
    this.#reportProgress(0, 0)
    const { profile, requests } = baseline
    const faults = profile === null ? [] : plan(profile)
    for (const planned of faults) this.#plan.push({ ...run, planned, baseline })
    const settings = Object.entries(run.knobs).map(([id, value]) => ` with ${id}=${value}`)
    const subject = `The scenario ${run.scenario}${settings.join('')}`
    if (faults.length === 0) {
      const reason = profile === null ? 'it aborts' : 'it ends too soon after startup'
      this.#omissions.add(`${subject} got no additional faults because ${reason}.`)
    } else if (requests === null) {
      this.#omissions.add(`${subject} exceeds the trace limit, so its later events got no faults.`)
    }
    if (profile?.usesBroker && !canTargetBroker(profile))
      this.#omissions.add('The built-in broker did not fail because a service is named broker.')
    return baseline
  }

  /** Gives each kind of fault the same share of a sample, and keeps the order of the plan. */
  #selectRuns(sample: VerificationSample | null): readonly PlannedRun[] {
    if (sample === null) return this.#plan
    const events = this.#baselineEvents
    const meanEvents = Math.max(1, events.reduce((sum, count) => sum + count, 0) / events.length)
    const affordable = Math.floor((sample.eventBudget ?? Number.POSITIVE_INFINITY) / meanEvents)
    const size = Math.min(sample.size, Math.max(minSampleSize, affordable))
    const groups = groupBy(this.#plan, ({ planned }) => planned?.fault.kind ?? 'knob')
    const selected = new Set(sampleEvenlyFromGroups([...groups.values()], size, sample.seed).flat())
    return this.#plan.filter((run) => selected.has(run))
  }

  /** Consecutive runs with the same scenario and knobs share their prepared databases. */
  async #prepare({ scenario, seed, knobs }: PlannedRun): Promise<PreparedRun | RunProblem> {
    const key = JSON.stringify([scenario, knobs])
    if (this.#prepared?.key === key) return this.#prepared.run
    const run = await this.#runner.prepare({ ...this.#spec.base, scenario, seed, knobs })
    if (!isRunProblem(run)) this.#prepared = { key, run }
    return run
  }

  async #execute(
    run: PlannedRun,
    index: number,
    isBaseline: boolean,
  ): Promise<Observation | RunProblem> {
    const { scenario, seed, knobs, planned, baseline } = run
    const prepared = await this.#prepare(run)
    if (isRunProblem(prepared)) return prepared
    const limited = planned && baseline ? limitEvents(prepared, baseline.events) : prepared
    const fault = planned?.fault ?? null
    const schedule = { seed, faults: fault === null ? [] : [fault] }
    const completed = await runSweepSchedule(this.#runner, limited, schedule, this.#memory)
    if (isRunProblem(completed)) return completed
    if (this.#runner.stopping) return stoppedProblem

    // This undoes the changes that the checks made to built-in objects of the realm.
    this.#runner.realm.api.leaveLabCode()
    const { session, outcome } = completed
    const endMs = outcome.virtualMs
    const trace = session.reader()
    const isAborted = getRunAbortProblem(outcome) !== null
    const isComplete = !isAborted && !session.sim.recorder.truncated
    const requests = isComplete ? readClientRequests(trace, endMs, isBaseline) : null
    const profile = isBaseline && !isAborted ? createRunProfile(trace, endMs) : null
    if (isBaseline) this.cpuCosts.observe(trace)
    if (!isBaseline || getProcessShare(this.#spec).index === 0) {
      const settings = { scenario, knobs, ...schedule, withoutScenarioFaults: false }
      this.#observations.addWarnings({ index, ...schedule }, outcome.remarks)
      this.#observations.addCandidate(createRaceCandidate(index, settings, outcome))
    }
    session.release()

    const expected = planned === null ? requests : (baseline?.requests ?? null)
    const checked = evaluateRequestChecks(requests, expected, planned, endMs)
    const isHealed = planned?.replicas === undefined
    const failures = [
      ...findOutcomeFailures(outcome, this.#description, isHealed),
      ...checked.failures,
    ]
    this.#results.push({
      index,
      scenario,
      seed,
      knobs,
      fault,
      isBaseline,
      isFaultIdle: fault !== null && outcome.idleFaults.includes(fault),
      failures: selectNewFailures(failures, baseline?.failures ?? []),
      skippedChecks: checked.skippedChecks,
    })
    return { events: outcome.events, failures, requests, profile }
  }

  #reportProgress(done: number, total: number): void {
    const now = performance.now()
    if (now - this.#reportedAt < progressMs) return
    this.#reportedAt = now
    const violations = this.result.runs.filter(({ failures }) => failures.length > 0).length
    const report = { type: 'sweep-progress', run: this.#run, done, total, violations } as const
    this.#post({ type: 'report', report })
  }
}

function limitEvents(prepared: PreparedRun, baselineEvents: number): PreparedRun {
  const { inputs } = prepared
  const limit = Math.max(minEventLimit, maxEventFactor * baselineEvents)
  const limits = { ...inputs.limits, events: Math.min(inputs.limits.events, limit) }
  return { ...prepared, inputs: { ...inputs, limits } }
}
