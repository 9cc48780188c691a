/**
 * Executes a single observed run: it records the trace in shared memory and reports progress and
 * the result.
 */

import { listRunDates } from '../../app/model/protocol/run-epoch.ts'
import { defaultRunLimits } from '../../app/model/protocol/run-limits.ts'
import type {
  RunActivity,
  RunDoneReport,
  RunProblem,
  RunProgress,
  RunResult,
  RunSpec,
  RunWarning,
} from '../../app/model/protocol/run-types.ts'
import type { TableDefinition } from '../../app/model/trace/format.ts'
import type { LabDefinition } from '../../app/simulation/definition/lab-definition.ts'
import { listCostWarnings } from '../../app/simulation/definition/unmatched-costs.ts'
import type { Simulation } from '../../app/simulation/engine/simulation.ts'
import { sharedProgressHeaderLength } from '../../app/simulation/engine/simulation-config.ts'
import type { FinishedRunOutcome } from '../../app/simulation/judging/run-outcome.ts'
import { listUnmatchedRequestWarnings } from '../../app/simulation/judging/unmatched-requests.ts'
import { listAllLoads } from '../../app/simulation/session/expected-requests.ts'
import type { TraceRecordingSetup } from '../../app/simulation/session/run-inputs.ts'
import type { RunSession } from '../../app/simulation/session/run-session.ts'
import { collectCaughtBugs } from './caught-bugs.ts'
import { isRunProblem } from './compile-lab.ts'
import { VerdictGuard } from './guard-verdicts.ts'
import { collectLibraryVersions } from './library-versions.ts'
import type { SimulationThreadMessage } from './messages.ts'
import { describeInputEffects, keepDisplayedRun, runWithoutInputs } from './run-without-inputs.ts'
import { createTraceHash, type SimulationRunner } from './simulation-runner.ts'
import { getTraceLimits } from './trace-limits.ts'

/** The interval between progress reports. */
const progressMs = 100
/** The minimum interval between metric reports, which is sufficient for charts. */
const seriesMs = 400
/**
 * The interval grows by this much per data point, because a run with thousands of machines has half
 * a million points.
 */
const pointMs = 0.2

type PostMessage = (message: SimulationThreadMessage) => void

/**
 * Executes a run and reports it. Every failure produces a result that describes it. By default, the
 * run advances as fast as possible.
 */
export async function executeSingleRun(
  runner: SimulationRunner,
  run: number,
  spec: RunSpec,
  post: PostMessage,
  advance = (session: RunSession, onSlice: () => void) => runner.advance(session, onSlice),
): Promise<void> {
  const startMs = performance.now()
  reportRunPhase(post, run, 'booting')
  const baseline = await runWithoutInputs(runner, run, spec, post)
  // The rehearsal has its own recording, because services can already hang when it starts them.
  const loading = (activity?: RunActivity) =>
    reportRunPhase(post, run, 'loading', { doing: activity })
  const prepared = await runner.prepare(spec, createSharedTraceRecording(spec, run, post), loading)
  if (isRunProblem(prepared))
    return post(createDoneMessage(run, buildStartFailureReport(spec, prepared, startMs)))
  const recording = createSharedTraceRecording(spec, run, post)
  const ready = await runner.begin(prepared, recording)
  if (isRunProblem(ready))
    return post(createDoneMessage(run, buildStartFailureReport(spec, ready, startMs)))
  const { session, changes } = ready
  const { recorder, metrics: runMetrics } = session.sim
  const caughtBugs = spec.exercise === undefined ? undefined : collectCaughtBugs(session.sim)
  // A request belongs to the row that is written after it has been executed.
  const stopRecording = runner.pool.record(prepared.databases, spec.seed, () => recorder.count + 1)
  reportRunPhase(post, run, 'running', { sim: session.sim })
  let reportedAt = startMs
  let seriesAt = Number.NEGATIVE_INFINITY
  await advance(session, () => {
    const now = performance.now()
    if (now - reportedAt < progressMs) return
    reportedAt = now
    // Copying the metrics between processes is worthwhile only for the charts of a displayed run.
    const withSeries =
      spec.history === true && now - seriesAt >= Math.max(seriesMs, runMetrics.points * pointMs)
    if (withSeries) seriesAt = now
    reportRunPhase(post, run, 'running', { sim: session.sim, withSeries })
  })
  if (runner.stopping) session.sim.end({ code: 'stopped', message: 'The run was stopped.' })
  const checking = (activity: RunActivity) =>
    reportRunPhase(post, run, 'checking', { sim: session.sim, doing: activity })
  checking({ what: 'the query that reads the final tables' })
  const databases = stopRecording()
  const { definition } = prepared.inputs
  const { exercise } = spec
  const guard = new VerdictGuard(runner, { spec, definition, exercise })
  const { outcome: unguarded, tables: finalTables } = await runner.finish(prepared, ready, {
    exercise,
    reads: guard.request,
    onActivity: checking,
  })
  const fingerprint = session.sim.recorder.fingerprint()
  const tableDefinitions = listTableDefinitions(prepared, ready)
  const tablesOfViews = ready.tables()
  const outcome = await guard.guardChecks(unguarded)
  const result = {
    ...buildRunResult(spec, outcome, fingerprint, session.knobs, finalTables, startMs),
    remarks: [...outcome.remarks, ...listLabWarnings(spec, definition, session, outcome)],
    ...collectLibraryVersions(Object.values(prepared.inputs.services)),
    ...(await describeInputEffects({ runner, run, spec, definition, session, baseline }, outcome)),
  }
  keepDisplayedRun(spec, session, outcome)
  const { checks, metrics, virtualMs } = result
  const archivedDatabases = databases.map((database) => {
    const names = database.services.flatMap((service) => Object.keys(finalTables[service] ?? {}))
    return { ...database, tables: names }
  })
  const views = spec.history
    ? {
        views: session.evaluateViews(
          tablesOfViews,
          { tableDefinitions, changes },
          checks.filter(({ withoutInputs }) => withoutInputs !== 'failed'),
          checking,
        ),
      }
    : {}
  post({
    type: 'seal',
    run,
    databases: archivedDatabases,
    result: { checks, metrics, virtualMs },
    dates: listRunDates(session.live?.recording),
  })
  const messages = session.sim.messageLog?.bytes() ?? new Uint8Array(0)
  const replayData = { faults: session.faults, messages, batches: recorder.batches }
  post(
    createDoneMessage(run, {
      result,
      series: runMetrics.log?.attachTo(outcome.series) ?? outcome.series,
      shapes: tableDefinitions,
      changes,
      overlaps: outcome.overlaps,
      ...(caughtBugs?.[0] && { caughtBugs }),
      functionCalls: Object.fromEntries(runMetrics.functionCalls),
      tableReads: Object.fromEntries(runMetrics.tableReads),
      ...views,
      ...serializeStores(session.sim),
      ...replayData,
    }),
  )
}

/** Finds the names in `lab.ts` and `checks.ts` that match nothing. */
function listLabWarnings(
  { lab, code = {}, scenario, knobs, seed }: RunSpec,
  definition: LabDefinition,
  session: RunSession,
  { renames = [] }: FinishedRunOutcome,
): RunWarning[] {
  const edits = Object.entries(code).map(([file, text]) => [`edited/${file}`, text])
  const files = { ...lab.files, ...Object.fromEntries(edits) }
  const trace = session.reader()
  const listLoads = () => listAllLoads(definition, scenario, knobs, seed)
  return [
    ...listCostWarnings({ services: definition.spec.services, files, renames, trace }),
    ...listUnmatchedRequestWarnings(lab.files['checks.ts'] ?? '', trace, listLoads),
  ]
}

export function serializeStores({ storeLog }: Simulation): Pick<RunDoneReport, 'stores'> {
  return storeLog === null ? {} : { stores: JSON.stringify(storeLog.history) }
}

/** A table that a service creates during the run is missing from the initial snapshot. */
export function listTableDefinitions(
  {
    databases,
  }: { databases: readonly { state: { tableDefinitions: readonly TableDefinition[] } }[] },
  run: { finalTableDefinitions: () => readonly TableDefinition[] },
): TableDefinition[] {
  const initial = databases.flatMap(({ state }) => state.tableDefinitions)
  return addNewTables(initial, run.finalTableDefinitions())
}

export function addNewTables(
  known: readonly TableDefinition[],
  current: readonly TableDefinition[],
): TableDefinition[] {
  const isNew = ({ service, table }: TableDefinition): boolean =>
    !known.some((other) => other.service === service && other.table === table)
  return [...known, ...current.filter(isNew)]
}

/** The optional details of a progress report. */
interface ProgressDetails {
  readonly sim?: Simulation
  /** Whether to include the metrics so far. */
  readonly withSeries?: boolean
  /** The current activity, for phases that have no events. */
  readonly doing?: RunActivity | undefined
}

/** Reports the progress of a run. */
export function reportRunPhase(
  post: PostMessage,
  run: number,
  phase: RunProgress['phase'],
  { sim, withSeries = false, doing: activity }: ProgressDetails = {},
): void {
  const virtualMs = sim === undefined ? 0 : sim.now / 1000
  const endMs = sim === undefined ? 0 : sim.endUs / 1000
  const events = sim?.recorder.count ?? 0
  const series = sim !== undefined && withSeries ? { series: sim.metrics.series() } : {}
  const details = activity === undefined ? series : { ...series, doing: activity }
  const progress = { type: 'progress', run, phase, virtualMs, endMs, events, ...details } as const
  post({ type: 'report', report: progress })
}

/** Creates the shared-memory recording of a single-threaded run and announces it to the process. */
export function createSharedTraceRecording(
  spec: RunSpec,
  run: number,
  post: PostMessage,
): TraceRecordingSetup {
  const header = new SharedArrayBuffer(sharedProgressHeaderLength * 8)
  post({ type: 'begin', run, header })
  return {
    options: {
      ...getTraceLimits({ ...defaultRunLimits, ...spec.limits }),
      hash: createTraceHash(),
    },
    ports: {
      allocate: (kind, size) => {
        const bytes = new SharedArrayBuffer(size)
        post({ type: 'chunk', kind, bytes })
        return bytes
      },
      onNameAdded: (name) => post({ type: 'name', name }),
      onLaneAdded: (lane) => post({ type: 'lane', lane: { ...lane } }),
    },
    header: new Float64Array(header),
    history: spec.history === true,
  }
}

type RunCompletion = Omit<RunDoneReport, 'type' | 'run'>

function createDoneMessage(run: number, completion: RunCompletion): SimulationThreadMessage {
  return { type: 'report', report: { type: 'done', run, ...completion } }
}

/** Builds the result of a run whose checks have been evaluated. */
export function buildRunResult(
  spec: RunSpec,
  outcome: FinishedRunOutcome,
  fingerprint: string,
  knobs: RunResult['knobs'],
  tables: RunResult['tables'],
  startMs: number,
): RunResult {
  const { events, virtualMs, checks, metrics, truncated, error, uncaught } = outcome
  return {
    lab: spec.lab.id,
    variant: spec.variant,
    scenario: spec.scenario,
    seed: spec.seed,
    host: spec.host ?? 'simulation',
    knobs,
    fingerprint,
    virtualMs,
    wallMs: Math.round((performance.now() - startMs) * 10) / 10,
    events,
    truncated,
    checks,
    metrics,
    tables,
    error,
    uncaught,
    idleFaults: outcome.idleFaults,
    remarks: outcome.remarks,
    ...(outcome.live && { live: outcome.live }),
    ...(outcome.inputs && { inputs: outcome.inputs }),
    ...(outcome.renames && { renames: outcome.renames }),
  }
}

/** Builds the report of a run that failed to start, or whose results are not needed. */
export function buildStartFailureReport(
  spec: RunSpec,
  error: RunProblem | null,
  startMs: number,
): RunCompletion {
  const emptyOutcome: FinishedRunOutcome = {
    events: 0,
    virtualMs: 0,
    checks: [],
    metrics: {},
    series: [],
    truncated: false,
    error,
    uncaught: [],
    idleFaults: [],
    remarks: [],
  }
  const result = buildRunResult(spec, emptyOutcome, '', spec.knobs, {}, startMs)
  return { result, series: [], shapes: [], changes: [] }
}
