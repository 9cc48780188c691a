/** Executes one run on real servers, from the lab's files to the result. */

import { defaultRunLimits } from '../../../app/model/protocol/run-limits.ts'
import type { RunDoneReport, RunProblem, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { TableDefinition } from '../../../app/model/trace/format.ts'
import type { ServersRun } from '../../../app/simulation/servers/realm-api.ts'
import type { RunInputs } from '../../../app/simulation/session/run-inputs.ts'
import type { MultithreadedRunOptions } from '../../../app/simulation/threads/realm-api.ts'
import { allocateSharedTrace } from '../../../app/simulation/threads/trace-memory.ts'
import { buildRunInputs, isRunProblem } from '../../simulation/compile-lab.ts'
import { VerdictGuard } from '../../simulation/guard-verdicts.ts'
import type { SimulationThreadMessage } from '../../simulation/messages.ts'
import type { SimulationRunner } from '../../simulation/simulation-runner.ts'
import {
  buildRunResult,
  buildStartFailureReport,
  createSharedTraceRecording,
  reportRunPhase,
} from '../../simulation/single-run.ts'
import { findSqlCheckIdentifiers, listSqlCheckQueries } from '../../sql/sql-check-runner.ts'
import { findNodeProgram } from '../interprocess/find-programs.ts'
import type { FinalTables } from '../interprocess/infrastructure-messages.ts'
import { usesAmqplib, usesBroker } from '../interprocess/process-messages.ts'
import { InfrastructureError } from './infrastructure-client.ts'
import { ServersRunDriver } from './servers-run-driver.ts'

type PostMessage = (message: SimulationThreadMessage) => void
type RunOutcome = Omit<RunDoneReport, 'type' | 'run'>

/** A run whose scenario has ended and whose checks have not been evaluated yet. */
interface EndedRun {
  readonly serversRun: ServersRun
  readonly initialTables: readonly TableDefinition[]
  readonly finalTables: FinalTables
}

const createProblem = (message: string): RunProblem => ({ code: 'lab', message })

/** Executes a run and reports its result. Failures are reported as part of the result. */
export async function runOnServers(
  runner: SimulationRunner,
  run: number,
  spec: RunSpec,
  post: PostMessage,
): Promise<void> {
  const startedAt = performance.now()
  reportRunPhase(post, run, 'booting')
  const inputs = buildRunInputs(runner.realm, spec)
  const ended = isRunProblem(inputs) ? inputs : await execute(runner, run, spec, inputs, post)
  const outcome = isRunProblem(ended)
    ? buildStartFailureReport(spec, ended, startedAt)
    : await evaluate(runner, spec, ended, startedAt)
  runner.current = null
  post({ type: 'report', report: { type: 'done', run, ...outcome } })
}

async function execute(
  runner: SimulationRunner,
  run: number,
  spec: RunSpec,
  inputs: RunInputs,
  post: PostMessage,
): Promise<EndedRun | RunProblem> {
  const machine = runner.files.machine!
  const node = findNodeProgram(machine)
  if (process.platform === 'win32')
    return createProblem(
      'Real servers are not supported on Windows, which cannot pause a process. Use WSL, or run the lab in the simulation.',
    )
  if (node === null)
    return createProblem(
      'On real servers, each instance is a Node.js process, but Node.js was not found on this computer. Install it, or run the lab in the simulation.',
    )
  const plans = runner.planDatabases(inputs)
  if (isRunProblem(plans)) return plans
  const recording = createSharedTraceRecording(spec, run, post)
  const migrations = plans.length === 0 ? [] : await runner.discoverMigrations(inputs, recording)
  if (isRunProblem(migrations)) return migrations
  const limits = { ...defaultRunLimits, ...spec.limits }
  const memory = allocateSharedTrace(limits.traceRows, limits.payloadBytes)
  post({ type: 'share', run, memory })
  const drain = await runner.drain()
  let serversRun: ServersRun | undefined
  const driver = new ServersRunDriver({
    runner,
    inputs,
    node,
    temporary: machine.temporary,
    hangTimeoutMs: limits.stillMs,
    timeScale: spec.timeScale ?? 1,
    reportPhase: (phase, what) =>
      reportRunPhase(
        post,
        run,
        phase,
        what ? { doing: { what } } : { sim: serversRun!.coordinator },
      ),
  })
  const { api } = runner.realm
  try {
    const options: MultithreadedRunOptions = {
      memory,
      drain,
      threads: driver.instances,
      clock: api.guardHostFunction(driver.state.nowUs),
      onLaneAdded: (lane) => post({ type: 'lane', lane: { ...lane } }),
    }
    serversRun = api.createServersRun(inputs, options, driver.redis, driver.rabbitMq.transport)
  } catch (error) {
    await driver.close()
    return api.convertLabErrorToProblem(error, `${spec.lab.id}/lab.ts`)
  }
  runner.current = serversRun.session
  const { serverUrls: urls = {}, history = false } = spec
  const needsBroker = Object.values(inputs.services).some(
    (service) => usesBroker(service) || usesAmqplib(service),
  )
  const runScenario = async (created: ServersRun): Promise<EndedRun | RunProblem> => {
    if (created.crashesBroker && urls.amqp !== undefined)
      return createProblem(
        'This run crashes the broker, which Orrery does only to a broker that it started. Remove --amqp, or choose another scenario.',
      )
    const request = { machine, urls, needsBroker, plans, history }
    const initialTables = await driver.prepare(created, request, migrations)
    if (isRunProblem(initialTables)) return initialTables
    await driver.drive()
    const queries = listSqlCheckQueries(created.session, spec.exercise)
    const copiedNames = [...findSqlCheckIdentifiers(created.session, queries)]
    const finalTables = await driver.readFinalTables(copiedNames)
    return { serversRun: created, initialTables, finalTables }
  }
  const ended = await runScenario(serversRun).catch((error: unknown) => {
    if (error instanceof InfrastructureError) return createProblem(error.message)
    throw error
  })
  const failures = await driver.close()
  if (failures.length === 0) return ended
  if (isRunProblem(ended)) return { ...ended, message: [ended.message, ...failures].join(' ') }
  serversRun.coordinator.end(createProblem(failures.join(' ')))
  return ended
}

async function evaluate(
  runner: SimulationRunner,
  spec: RunSpec,
  { serversRun, initialTables, finalTables }: EndedRun,
  startedAt: number,
): Promise<RunOutcome> {
  const { session, coordinator, importer } = serversRun
  const { exercise } = spec
  const { tables, displayTables } = finalTables
  coordinator.rows.trace.finalize()
  const copied = finalTables.copied.map((table) => ({ ...table, rows: Buffer.from(table.rows) }))
  const executeQuery = await runner.checks.prepare(
    session,
    listSqlCheckQueries(session, exercise),
    copied,
  )
  const guard = new VerdictGuard(runner, { spec, definition: session.definition, exercise })
  const judging = { exercise, executeQuery, reads: guard.request }
  const outcome = await guard.guardChecks(session.finish(tables, judging))
  const result = buildRunResult(spec, outcome, '', session.knobs, displayTables, startedAt)
  const createdTables = finalTables.tableDefinitions.filter(
    ({ service, table }) =>
      !initialTables.some((initial) => initial.service === service && initial.table === table),
  )
  const tableDefinitions = [...initialTables, ...createdTables]
  const { changes } = importer
  const views = spec.history
    ? { views: session.evaluateViews(tables, { tableDefinitions, changes }, result.checks) }
    : {}
  return { result, series: outcome.series, shapes: tableDefinitions, changes, ...views }
}
