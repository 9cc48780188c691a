/** Executes one run of an exercise, without a fingerprint, a history, or a lasting trace. */

import type { RunProblem, RunSpec } from '../../app/model/protocol/run-types.ts'
import { isCheckViolated } from '../../app/model/protocol/run-types.ts'
import type { Exercise } from '../../app/model/sdk/orrery.d.ts'
import type { CrashPointSite } from '../../app/simulation/engine/faults/crash.ts'
import type { DefaultFault } from '../../app/simulation/judging/exercise/draw-default-faults.ts'
import { drawDefaultFaults } from '../../app/simulation/judging/exercise/draw-default-faults.ts'
import { addDefaultEditable } from '../../app/simulation/judging/exercise/resolve-graded-code.ts'
import type { TrialResult, TrialTask } from '../../app/simulation/judging/exercise/tasks.ts'
import { listCountedChecks } from '../../app/simulation/judging/races/list-counted-checks.ts'
import type { Probe } from '../../app/simulation/judging/races/race-probe.ts'
import { probeRun } from '../../app/simulation/judging/races/race-probe.ts'
import { planCrashesAtCallSites } from '../../app/simulation/judging/sweep/crash-points.ts'
import type { RunInputs } from '../../app/simulation/session/run-inputs.ts'
import type { RunSession } from '../../app/simulation/session/run-session.ts'
import { getRunKey } from '../../app/simulation/supervisor/run-store.ts'
import { isRunProblem } from './compile-lab.ts'
import type { SimulationThreadMessage } from './messages.ts'
import type { RehearsedRun, SimulationRunner } from './simulation-runner.ts'
import { reportRunPhase } from './single-run.ts'
import type { EvaluatedScheduleRun } from './sweep/run-schedule.ts'
import { runSweepSchedule, stoppedProblem } from './sweep/run-schedule.ts'
import { TraceBufferPool } from './sweep/trace-buffer-pool.ts'

/** What the runs with the same code, scenario, and parameters have in common. */
interface Setup {
  readonly rehearsed: RehearsedRun
  /** Set once a check has turned out to need metrics. */
  keepsMetrics: boolean
}

/** The plan of an exercise alternates between its trials, and between two sets of code. */
const maxSetups = 24
const setups = new Map<string, Setup>()

async function findSetup(runner: SimulationRunner, spec: RunSpec): Promise<Setup | RunProblem> {
  const key = getRunKey({ ...spec, seed: 0 })
  const known = setups.get(key)
  if (known !== undefined) return known
  const rehearsed = await runner.rehearse(spec)
  if (isRunProblem(rehearsed)) return rehearsed
  if (setups.size >= maxSetups) setups.delete(setups.keys().next().value!)
  return setups.set(key, { rehearsed, keepsMetrics: false }).get(key)!
}

export async function executeTrial(
  runner: SimulationRunner,
  run: number,
  task: TrialTask,
  post: (message: SimulationThreadMessage) => void,
): Promise<TrialResult | RunProblem> {
  const { kind, plansCrashes, drawsDefaultFaults, removesRaces, probe, exercise, ...rest } = task
  const { faults = [], ...spec } = rest
  const setup = await findSetup(runner, spec)
  if (isRunProblem(setup)) return setup
  const prepared = await runner.prepareDatabases(setup.rehearsed)
  if (isRunProblem(prepared)) return prepared
  reportRunPhase(post, run, 'running')
  const memory = new TraceBufferPool(run, post)
  memory.keepsMetrics = setup.keepsMetrics
  const sites: CrashPointSite[] = []
  const watch = ({ sim }: RunSession): void => {
    // A repeated run records its sites again.
    sites.length = 0
    if (plansCrashes) sim.crashPoints.sites = sites
    if (removesRaces) sim.databases!.removeRaces!()
  }
  const schedule = { seed: spec.seed, faults }
  const completed = await runSweepSchedule(runner, prepared, schedule, memory, {
    watch,
    ...(exercise && { exercise }),
  })
  if (isRunProblem(completed)) return completed
  setup.keepsMetrics = memory.keepsMetrics
  // The rest is host code, so it must not run with the lab's changes to built-in objects.
  runner.realm.api.leaveLabCode()
  const { session, outcome } = completed
  const result = {
    outcome: { ...outcome, metrics: {}, series: [] },
    triggered: session.faults.filter((fault) => !outcome.idleFaults.includes(fault)),
    crashPlans: planCrashesAtCallSites(sites),
    defaultFaults: drawsDefaultFaults ? drawFaults(task, prepared.inputs, session) : [],
    ...(probe && { probe: probeTrial(task, prepared.inputs, completed) }),
    countedChecks: probe
      ? listCountedChecks(session.reader(), session.listApplicableChecks(exercise), outcome.checks)
      : [],
  }
  session.release()
  return runner.stopping ? stoppedProblem : result
}

const findExercise = ({ exercise }: TrialTask, { definition }: RunInputs): Exercise | undefined =>
  definition.exercises.find(({ id }) => id === exercise)

/** Returns the services whose code the learner can change. In a sweep, those are all of them. */
function listEditableServices(task: TrialTask, inputs: RunInputs): string[] {
  const exercise = findExercise(task, inputs)
  const editable = exercise && addDefaultEditable(task.lab.files, exercise).editable
  return Object.entries(inputs.services)
    .filter(([, module]) =>
      [module, ...(module.program?.modules ?? [])].some(
        ({ file }) => editable?.includes(file) ?? true,
      ),
    )
    .map(([program]) => program.replace(/@.*/, ''))
}

function probeTrial(
  task: TrialTask,
  inputs: RunInputs,
  { session, outcome }: EvaluatedScheduleRun,
): Probe {
  const exercise = findExercise(task, inputs)
  const maxHoldMs = exercise?.maxHoldMs ?? inputs.definition.spec.maxHoldMs
  const scope = { services: listEditableServices(task, inputs), maxHoldMs }
  // The verdict on a run that fails the exercise's check must not wait for this analysis.
  const hasFailed = outcome.checks.some(
    (it) => it.name === exercise?.check.name && isCheckViolated(it),
  )
  const { interruptions, ...rest } = task.probe!
  return probeRun(session.reader(), hasFailed ? rest : task.probe!, scope)
}

/** A sweep draws only duplicates, for its search for races. */
function drawFaults(task: TrialTask, inputs: RunInputs, session: RunSession): DefaultFault[] {
  const { skip = {} } = findExercise(task, inputs) ?? { skip: { crash: 'This is a sweep.' } }
  return drawDefaultFaults(skip, {
    trace: session.reader(),
    seed: task.seed,
    endMs: session.sim.endUs / 1000,
    services: new Set(listEditableServices(task, inputs)),
  })
}
