/** One run on real threads, from its files to its result. */

import { defaultLimits } from '../../app/protocol/limits.ts'
import type { Done, Problem, RunSpec } from '../../app/protocol/run.ts'
import type { RunParts } from '../../app/runtime/run-inputs.ts'
import { Levers } from '../../app/threads/control-flags.ts'
import type { Threads } from '../../app/threads/coordinator.ts'
import type { ThreadsRun } from '../../app/threads/realm-api.ts'
import { allocateTrace, SharedTrace } from '../../app/threads/trace-memory.ts'
import type { Lane } from '../../app/trace/format.ts'
import { isProblem, partsOf } from '../simulation/compile-lab.ts'
import type { ThreadMessage } from '../simulation/messages.ts'
import { failed, recordingFor, resultOf, tellPhase } from '../simulation/run.ts'
import type { Host } from '../simulation/simulation-runner.ts'
import { namesAsked } from '../sql/checks.ts'
import { originMemory, startClock, wallClock } from './clock.ts'
import { Driver } from './driver.ts'
import { Park } from './thread-manager.ts'

type Tell = (message: ThreadMessage) => void
type Ending = Omit<Done, 'type' | 'run'>

/** Waited for a database's tables when the run is over, ms; less where something has hung. */
const tablesMs = { usually: 60_000, afterProblem: 5_000 }

/** Runs and reports; every failure ends in a result that says so. */
export async function runOnThreads(
  host: Host,
  run: number,
  spec: RunSpec,
  tell: Tell,
): Promise<void> {
  const began = performance.now()
  tellPhase(tell, run, 'booting')
  const parts = partsOf(host.realm, spec)
  const ending = isProblem(parts)
    ? failed(spec, parts, began)
    : await runParts(host, run, spec, parts, tell)
  host.current = null
  tell({ type: 'report', report: { type: 'done', run, ...ending } })
}

async function runParts(
  host: Host,
  run: number,
  spec: RunSpec,
  parts: RunParts,
  tell: Tell,
): Promise<Ending> {
  const began = performance.now()
  if (parts.definition.spec.database?.sessions !== undefined) {
    const message =
      'This lab runs on a PostgreSQL server, which cannot be measured on threads: run the simulation.'
    return failed(spec, { code: 'lab', message }, began)
  }
  const plans = host.plansOf(parts)
  if (isProblem(plans)) return failed(spec, plans, began)
  // Migrations are in the databases before the clock starts, as they are in a simulation.
  const recording = recordingFor(spec, run, tell)
  const migrations = plans.length === 0 ? [] : await host.rehearse(parts, recording)
  if (isProblem(migrations)) return failed(spec, migrations, began)
  const limits = { ...defaultLimits, ...spec.limits }
  const memory = allocateTrace(limits.traceRows, limits.payloadBytes)
  const origin = originMemory()
  tell({ type: 'share', run, memory })
  const later = lateThreads()
  const drain = await host.drain()
  const { api } = host.realm
  const joined = (lane: Lane) => tell({ type: 'lane', lane: { ...lane } })
  const setUp = { memory, clock: wallClock(origin), drain, threads: later.threads, joined }
  let made: ThreadsRun
  try {
    made = api.makeThreadsRun(parts, setUp)
  } catch (error) {
    return failed(spec, api.labProblem(error, `${spec.lab.id}/lab.ts`), began)
  }
  const { session, hub } = made
  host.current = session
  const driver = new Driver(host, limits.stillMs)
  const trace = new SharedTrace(memory, 0)
  const { park, isBroken } = openPark({ host, spec, parts, made, memory, origin, trace, driver })
  later.are(park)
  tellPhase(tell, run, 'loading')
  await Promise.race([park.openDatabases(plans, migrations), isBroken])
  await Promise.race([hub.load(), isBroken])
  startClock(origin)
  await driver.drive(hub, park, trace, () => tellPhase(tell, run, 'running', { sim: hub }))
  if (host.stopping) hub.end({ code: 'stopped', message: 'The run was stopped.' })
  hub.finished = true
  tellPhase(tell, run, 'checking', { sim: hub })
  hub.close()
  await park.endInstances()
  const names = namesAsked(session, spec.exercise)
  const patienceMs = tablesMs[hub.problem === null ? 'usually' : 'afterProblem']
  const { tables, shown, shapes, changes, remarks, copied } = await park.results(patienceMs, names)
  await park.close()
  trace.settle()
  const ask = await host.checks.of(session, copied, { exercise: spec.exercise })
  const judging = { exercise: spec.exercise, ask }
  const finished = session.finish(tables, judging)
  const outcome = { ...finished, remarks: [...finished.remarks, ...remarks] }
  const result = resultOf(spec, outcome, '', session.knobs, shown, began)
  return { result, series: outcome.series, shapes, changes }
}

interface Opening {
  readonly host: Host
  readonly spec: RunSpec
  readonly parts: RunParts
  readonly made: ThreadsRun
  readonly memory: ReturnType<typeof allocateTrace>
  readonly origin: SharedArrayBuffer
  readonly trace: SharedTrace
  readonly driver: Driver
}

/** The run's threads, and a promise of the day one of them breaks. */
function openPark({ host, spec, parts, made, memory, origin, trace, driver }: Opening) {
  const { hub, levers, endMs, session } = made
  let breakOff: () => void = () => {}
  const isBroken = new Promise<void>((resolve) => {
    breakOff = resolve
  })
  const park = new Park({
    shared: { memory, levers, origin },
    trace,
    levers: new Levers(levers),
    files: host.files,
    modules: parts.services,
    seed: parts.seed,
    endMs,
    knobs: session.knobs,
    history: spec.history === true,
    heard: () => driver.soon(),
    broken: (problem: Problem) => {
      hub.end(problem)
      breakOff()
      driver.soon()
    },
  })
  return { park, isBroken }
}

/** A hub is made before its threads can be; it asks for none until it is loaded. */
function lateThreads(): { threads: Threads; are(park: Park): void } {
  let park: Park | null = null
  return {
    are: (made) => {
      park = made
    },
    threads: {
      start: (life, remote) => park!.start(life, remote),
      end: (lane, row) => park!.end(lane, row),
      utilisation: (lane) => park!.utilisation(lane),
      header: (lane) => park!.header(lane),
    },
  }
}
