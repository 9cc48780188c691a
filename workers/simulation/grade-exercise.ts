/** An answer to an exercise, run after run until one of them speaks against it. */
import type { CallSite } from '../../app/engine/faults/crash.ts'
import { failureIn, suspendedFor } from '../../app/exercise/failure.ts'
import { worseOf } from '../../app/exercise/targets.ts'
import { type PlannedTrial, trialsOf } from '../../app/exercise/trials.ts'
import type {
  ExerciseSubmission,
  ExerciseVerdict,
  FailedRun,
  TargetMeasurement,
} from '../../app/protocol/exercise.ts'
import type { Problem, RunSpec } from '../../app/protocol/run.ts'
import type { Definition } from '../../app/runtime/lab-definition.ts'
import type { Outcome } from '../../app/runtime/run-outcome.ts'
import type { Exercise, Fault } from '../../app/sdk/orrery.d.ts'
import { crashSites } from '../../app/sweep/crash-points.ts'
import { definitionOf, isProblem } from './compile-lab.ts'
import type { ThreadMessage } from './messages.ts'
import type { PreparedRun, SimulationRunner } from './simulation-runner.ts'
import { brokeOff, one } from './sweep/run-schedule.ts'
import { SweepMemory } from './sweep/trace-buffer-pool.ts'

type Tell = (message: ThreadMessage) => void
const stopped: Problem = { code: 'stopped', message: 'The check was stopped.' }

/** Tries an answer and tells the verdict. */
export async function judge(
  host: SimulationRunner,
  run: number,
  spec: ExerciseSubmission,
  tell: Tell,
): Promise<void> {
  const definition = definitionOf(host.realm, spec.lab)
  const exercise = isProblem(definition)
    ? definition
    : (definition.exercises.find(({ id }) => id === spec.exercise) ?? unknown(definition, spec))
  const base = { lab: spec.lab.id, exercise: spec.exercise }
  let verdict: ExerciseVerdict
  if (isProblem(exercise)) {
    const variant = spec.variant ?? ''
    const none = { variant, solved: false, runs: 0, seeds: 0, measured: [], failed: null }
    verdict = { ...base, ...none, error: exercise }
  } else {
    const { exercises } = definition as Definition
    const judging = new Judging(host, run, spec, exercise, suspendedFor(exercises, exercise), tell)
    const trials = trialsOf((definition as Definition).spec, exercise, spec.seeds)
    const { failed, error } = await judging.all(trials)
    const { variant, runs, measured } = judging
    const solved = failed === null && error === null
    const { seeds } = trials[0]!
    verdict = { ...base, variant, solved, runs, seeds, measured, failed, error }
  }
  tell({ type: 'report', report: { type: 'judged', run, verdict } })
}

function unknown({ id, exercises }: Definition, { exercise }: ExerciseSubmission): Problem {
  const names = exercises.map((one) => one.id).join(', ') || 'none'
  const message = `The lab '${id}' has no exercise '${exercise}' (it has: ${names}).`
  return { code: 'lab', message }
}

/** How an answer fares; both null while nothing speaks against it. */
interface Fate {
  readonly failed: FailedRun | null
  readonly error: Problem | null
}
const fine: Fate = { failed: null, error: null }

class Judging {
  runs = 0
  measured: readonly TargetMeasurement[] = []
  readonly variant: string
  readonly #host: SimulationRunner
  readonly #run: number
  readonly #spec: ExerciseSubmission
  readonly #exercise: Exercise
  readonly #suspended: ReadonlySet<string>
  readonly #tell: Tell
  /** The exercise's own run is made, not one of its trials. */
  #isOwn = true
  /** Runs there will be, as far as is known. */
  #total = 0
  /** Events of the runs so far. */
  #events = 0

  constructor(
    host: SimulationRunner,
    run: number,
    spec: ExerciseSubmission,
    exercise: Exercise,
    suspended: ReadonlySet<string>,
    tell: Tell,
  ) {
    this.variant = spec.variant ?? exercise.variant ?? 'pattern'
    this.#host = host
    this.#run = run
    this.#spec = spec
    this.#exercise = exercise
    this.#suspended = suspended
    this.#tell = tell
  }

  async all(trials: readonly PlannedTrial[]): Promise<Fate> {
    this.#total = trials.reduce((sum, { seeds }) => sum + seeds, 0)
    for (const trial of trials) {
      this.#isOwn = trial === trials[0]
      const fate = await this.#trial(trial)
      if (fate !== fine) return fate
    }
    return fine
  }

  async #trial(trial: PlannedTrial): Promise<Fate> {
    const { scenario, seed, knobs, faults, crashPoints, seeds } = trial
    const { lab, code, limits = {}, enoughEvents = Number.POSITIVE_INFINITY } = this.#spec
    const settings = { scenario, seed, knobs, faults, withoutScenarioFaults: crashPoints }
    const base: RunSpec = { lab, variant: this.variant, code, limits, ...settings }
    const prepared = await this.#host.prepare(base)
    if (isProblem(prepared)) return { failed: null, error: prepared }
    const memory = new SweepMemory(this.#run, this.#tell)
    for (let each = seed; each < seed + seeds; each++) {
      if (each > seed && this.#events >= enoughEvents) break
      const sites: CallSite[] | null = crashPoints ? [] : null
      const plain = await this.#one(prepared, { ...trial, seed: each }, [], memory, sites)
      if (plain !== fine) return plain
      const plans = crashSites(sites ?? [])
      this.#total += plans.length
      for (const plan of plans) {
        const fate = await this.#one(prepared, { ...trial, seed: each }, plan, memory, null)
        if (fate !== fine) return fate
      }
    }
    return fine
  }

  async #one(
    prepared: PreparedRun,
    trial: PlannedTrial,
    plan: readonly Fault[],
    memory: SweepMemory,
    sites: CallSite[] | null,
  ): Promise<Fate> {
    const { seed, scenario } = trial
    const ran = await one(this.#host, prepared, { seed, faults: plan }, memory, {
      exercise: this.#exercise.id,
      watch: ({ sim }) => {
        // A repeated run records its sites again.
        sites?.splice(0)
        sim.crashPoints.sites = sites
      },
    })
    if (isProblem(ran)) return { failed: null, error: ran }
    if (this.#host.stopping) return { failed: null, error: stopped }
    this.runs++
    this.#events += ran.outcome.events
    ran.session.release()
    const counts = { done: this.runs, total: this.#total, violations: 0 }
    this.#tell({ type: 'report', report: { type: 'sweep-progress', run: this.#run, ...counts } })
    const { outcome } = ran
    if (this.#isOwn) this.measured = worseOf(this.measured, outcome.measured ?? [])
    const broken = brokeOff(outcome)
    if (broken !== null) {
      return { failed: this.#failed(trial, plan, outcome, brokenOff(broken)), error: broken }
    }
    const failure = failureIn(this.#exercise, this.#suspended, scenario, outcome.checks)
    if (failure === null) return fine
    return { failed: this.#failed(trial, plan, outcome, failure), error: null }
  }

  #failed(
    { scenario, seed, knobs, faults, crashPoints }: PlannedTrial,
    plan: readonly Fault[],
    { error }: Outcome,
    why: Pick<FailedRun, 'check' | 'because' | 'event'>,
  ): FailedRun {
    const all = [...faults, ...plan]
    const { check, because, event } = why
    const settings = { scenario, seed, knobs, faults: all, withoutScenarioFaults: crashPoints }
    return { ...settings, check, because, event, problem: error }
  }
}

const brokenOff = ({ message, event = 0 }: Problem) => ({ check: null, because: message, event })
