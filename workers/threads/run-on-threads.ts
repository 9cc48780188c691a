/** Executes one run on real threads, from the lab's files to the result. */

import { setTimeout as sleep } from 'node:timers/promises'
import { defaultRunLimits } from '../../app/model/protocol/run-limits.ts'
import type { RunDoneReport, RunProblem, RunSpec } from '../../app/model/protocol/run-types.ts'
import type { TraceLane } from '../../app/model/trace/format.ts'
import { resolveModuleLocation } from '../../app/model/trace/source-lines.ts'
import type { RunInputs } from '../../app/simulation/session/run-inputs.ts'
import type {
  InstanceThreadHost,
  ThreadCoordinator,
} from '../../app/simulation/threads/coordinator.ts'
import type { MultithreadedRun } from '../../app/simulation/threads/realm-api.ts'
import { SharedFaultFlags } from '../../app/simulation/threads/shared-fault-flags.ts'
import { allocateSharedTrace, SharedTrace } from '../../app/simulation/threads/trace-memory.ts'
import { buildRunInputs, isRunProblem } from '../simulation/compile-lab.ts'
import { VerdictGuard } from '../simulation/guard-verdicts.ts'
import type { SimulationThreadMessage } from '../simulation/messages.ts'
import type { SimulationRunner } from '../simulation/simulation-runner.ts'
import {
  buildRunResult,
  buildStartFailureReport,
  createSharedTraceRecording,
  reportRunPhase,
  serializeStores,
} from '../simulation/single-run.ts'
import { findSqlCheckIdentifiers, listSqlCheckQueries } from '../sql/sql-check-runner.ts'
import { MultithreadedRunLoop } from './run-loop.ts'
import { allocateRunClockOrigin, createRunWallClock, startRunClock } from './shared-wall-clock.ts'
import { ThreadManager } from './thread-manager.ts'

type PostMessage = (message: SimulationThreadMessage) => void
type RunOutcome = Omit<RunDoneReport, 'type' | 'run'>

/**
 * How long to wait for a database's final tables. The wait is shorter after a problem such as a
 * hang.
 */
const tableTimeoutsMs = { usually: 60_000, afterProblem: 5_000 }
/** The clock starts after this long even if an instance is still in its top-level code. */
const startTimeoutMs = 30_000

/** Executes a run and reports its result. Failures are reported as part of the result. */
export async function runOnThreads(
  host: SimulationRunner,
  run: number,
  spec: RunSpec,
  post: PostMessage,
): Promise<void> {
  const startedAt = performance.now()
  reportRunPhase(post, run, 'booting')
  const parts = buildRunInputs(host.realm, spec)
  const ending = isRunProblem(parts)
    ? buildStartFailureReport(spec, parts, startedAt)
    : await runParts(host, run, spec, parts, post)
  host.current = null
  post({ type: 'report', report: { type: 'done', run, ...ending } })
}

async function runParts(
  host: SimulationRunner,
  run: number,
  spec: RunSpec,
  inputs: RunInputs,
  post: PostMessage,
): Promise<RunOutcome> {
  const startedAt = performance.now()
  const plans = host.planDatabases(inputs)
  if (isRunProblem(plans)) return buildStartFailureReport(spec, plans, startedAt)
  // As in the simulation, migrations are applied before the clock starts.
  const recording = createSharedTraceRecording(spec, run, post)
  const migrations = plans.length === 0 ? [] : await host.discoverMigrations(inputs, recording)
  if (isRunProblem(migrations)) return buildStartFailureReport(spec, migrations, startedAt)
  const limits = { ...defaultRunLimits, ...spec.limits }
  const memory = allocateSharedTrace(limits.traceRows, limits.payloadBytes)
  const origin = allocateRunClockOrigin()
  post({ type: 'share', run, memory })
  const deferred = createDeferredThreads()
  const drain = await host.drain()
  const { api } = host.realm
  const onLaneAdded = (lane: TraceLane) => post({ type: 'lane', lane: { ...lane } })
  const options = {
    memory,
    clock: createRunWallClock(origin),
    drain,
    threads: deferred.threads,
    onLaneAdded,
  }
  let threadsRun: MultithreadedRun
  try {
    threadsRun = api.createMultithreadedRun(inputs, options)
  } catch (error) {
    return buildStartFailureReport(
      spec,
      api.convertLabErrorToProblem(error, `${spec.lab.id}/lab.ts`),
      startedAt,
    )
  }
  const { session, coordinator } = threadsRun
  host.current = session
  const driver = new MultithreadedRunLoop(host, limits.stillMs)
  const trace = new SharedTrace(memory, 0)
  const { park: threadManager, isBroken } = createThreadManager({
    host,
    spec,
    inputs,
    run: threadsRun,
    memory,
    origin,
    trace,
    driver,
  })
  deferred.attach(threadManager)
  reportRunPhase(post, run, 'loading')
  await Promise.race([threadManager.openDatabases(plans, migrations), isBroken])
  await Promise.race([coordinator.load(), isBroken])
  coordinator.holdEvents()
  // The loop already runs, so that it detects a hang or a stop request during the top-level code.
  const driving = driver.drive(coordinator, threadManager, trace, () =>
    reportRunPhase(post, run, 'running', { sim: coordinator }),
  )
  await Promise.race([waitForInstances(coordinator), driving])
  coordinator.releaseEvents()
  startRunClock(origin)
  driver.wake()
  await driving
  if (host.stopping) coordinator.end({ code: 'stopped', message: 'The run was stopped.' })
  coordinator.finished = true
  reportRunPhase(post, run, 'checking', { sim: coordinator })
  coordinator.close()
  await threadManager.endInstances()
  const queries = listSqlCheckQueries(session, spec.exercise)
  const names = findSqlCheckIdentifiers(session, queries)
  const timeoutMs = tableTimeoutsMs[coordinator.problem === null ? 'usually' : 'afterProblem']
  const { tables, displayTables, tableDefinitions, changes, warnings, copied } =
    await threadManager.results(timeoutMs, names)
  await threadManager.close()
  trace.finalize()
  const executeQuery = await host.checks.prepare(session, queries, copied)
  const { exercise } = spec
  const guard = new VerdictGuard(host, { spec, definition: session.definition, exercise })
  const judging = { exercise, executeQuery, reads: guard.request }
  const finished = await guard.guardChecks(session.finish(tables, judging))
  const databaseWarnings = warnings.map((warning) =>
    resolveModuleLocation(inputs.moduleLines, warning),
  )
  const outcome = { ...finished, remarks: [...finished.remarks, ...databaseWarnings] }
  const result = buildRunResult(spec, outcome, '', session.knobs, displayTables, startedAt)
  const views = spec.history
    ? { views: session.evaluateViews(tables, { tableDefinitions, changes }, result.checks) }
    : {}
  return {
    result,
    series: outcome.series,
    shapes: tableDefinitions,
    changes,
    ...views,
    ...serializeStores(coordinator),
  }
}

/** Loading libraries and connecting take real time, and must precede the scenario's load. */
async function waitForInstances(coordinator: ThreadCoordinator): Promise<void> {
  const deadlineMs = performance.now() + startTimeoutMs
  while (coordinator.isStarting && !coordinator.finished && performance.now() < deadlineMs)
    await sleep(2)
}

interface ThreadManagerInputs {
  readonly host: SimulationRunner
  readonly spec: RunSpec
  readonly inputs: RunInputs
  readonly run: MultithreadedRun
  readonly memory: ReturnType<typeof allocateSharedTrace>
  readonly origin: SharedArrayBuffer
  readonly trace: SharedTrace
  readonly driver: MultithreadedRunLoop
}

/** Creates the thread manager and a promise that resolves if a thread fails. */
function createThreadManager({
  host,
  spec,
  inputs,
  run: threadsRun,
  memory,
  origin,
  trace,
  driver,
}: ThreadManagerInputs) {
  const { coordinator, faultFlags: flagMemory, endMs, session } = threadsRun
  let signalFailure: () => void = () => {}
  const isBroken = new Promise<void>((resolve) => {
    signalFailure = resolve
  })
  const threadManager = new ThreadManager({
    shared: { memory, faultFlags: flagMemory, origin },
    trace,
    faultFlags: new SharedFaultFlags(flagMemory),
    files: host.files,
    modules: inputs.services,
    moduleLines: inputs.moduleLines,
    seed: inputs.seed,
    endMs,
    knobs: session.serviceKnobs,
    history: spec.history === true,
    onBatch: () => driver.wake(),
    onWorkerError: (problem: RunProblem) => {
      coordinator.end(problem)
      signalFailure()
      driver.wake()
    },
  })
  return { park: threadManager, isBroken }
}

/**
 * The coordinator is created before the thread manager, but does not start threads until it is
 * loaded.
 */
function createDeferredThreads(): {
  threads: InstanceThreadHost
  attach(threadManager: ThreadManager): void
} {
  let threadManager: ThreadManager | null = null
  return {
    attach: (threadsRun) => {
      threadManager = threadsRun
    },
    threads: {
      start: (instanceSpec, remote) => threadManager!.start(instanceSpec, remote),
      end: (lane, row) => threadManager!.end(lane, row),
      utilisation: (lane) => threadManager!.utilisation(lane),
      header: (lane) => threadManager!.header(lane),
    },
  }
}
