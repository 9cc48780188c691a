/** One run for somebody who watches: trace in shared memory, progress, checks, result. */

import type { RecorderOptions } from '../../app/engine/recording/recorder-types.ts'
import type { Simulation } from '../../app/engine/simulation.ts'
import { defaultLimits, type Limits } from '../../app/protocol/limits.ts'
import type { Doing, Done, Problem, Progress, RunResult, RunSpec } from '../../app/protocol/run.ts'
import type { Recording } from '../../app/runtime/run-inputs.ts'
import type { Outcome } from '../../app/runtime/run-outcome.ts'
import type { TableShape } from '../../app/trace/format.ts'
import { isProblem } from './compile-lab.ts'
import type { ThreadMessage } from './messages.ts'
import { type Host, sha256 } from './simulation-runner.ts'

/** Numbers in the header shared with the process. */
const headerNumbers = 8
/** Progress is told this often, ms. */
const progressMs = 100
/** What has been measured is told this often at most, ms: charts need no more. */
const seriesMs = 400
/** And later by so much for each point, ms: thousands of machines have half a million of them. */
const pointMs = 0.2

type Tell = (message: ThreadMessage) => void

/** Runs and reports; every failure ends in a result that says so. */
export async function simulate(host: Host, run: number, spec: RunSpec, tell: Tell): Promise<void> {
  const began = performance.now()
  tellPhase(tell, run, 'booting')
  // Its own: the rehearsal starts the services once, and they may hang already there.
  const loading = (doing?: Doing) => tellPhase(tell, run, 'loading', { doing })
  const prepared = await host.prepare(spec, recordingFor(spec, run, tell), loading)
  if (isProblem(prepared)) return tell(ended(run, failed(spec, prepared, began)))
  const recording = recordingFor(spec, run, tell)
  const ready = await host.begin(prepared, recording)
  if (isProblem(ready)) return tell(ended(run, failed(spec, ready, began)))
  const { session, changes } = ready
  const { recorder, metrics: measured } = session.sim
  // What is sent belongs to the row that is written when it has been executed.
  const sealed = host.pool.record(prepared.databases, spec.seed, () => recorder.count + 1)
  tellPhase(tell, run, 'running', { sim: session.sim })
  let toldAt = began
  let seriesAt = Number.NEGATIVE_INFINITY
  await host.advance(session, () => {
    const now = performance.now()
    if (now - toldAt < progressMs) return
    toldAt = now
    const withSeries = now - seriesAt >= Math.max(seriesMs, measured.points * pointMs)
    if (withSeries) seriesAt = now
    tellPhase(tell, run, 'running', { sim: session.sim, withSeries })
  })
  if (host.stopping) session.sim.end({ code: 'stopped', message: 'The run was stopped.' })
  const checking = (doing: Doing) => tellPhase(tell, run, 'checking', { sim: session.sim, doing })
  checking({ what: 'the reading of its tables' })
  const databases = sealed()
  const { outcome, tables: last } = await host.finish(prepared, ready, spec.exercise, checking)
  const fingerprint = session.sim.recorder.fingerprint()
  const result = resultOf(spec, outcome, fingerprint, session.knobs, last, began)
  const { checks, metrics, virtualMs } = result
  const sealedDatabases = databases.map((one) => {
    const names = one.services.flatMap((service) => Object.keys(last[service] ?? {}))
    return { ...one, tables: names }
  })
  tell({ type: 'seal', run, databases: sealedDatabases, result: { checks, metrics, virtualMs } })
  const shapes = prepared.databases.flatMap((one): readonly TableShape[] => one.state.shapes)
  const messages = session.sim.messageLog?.bytes() ?? new Uint8Array(0)
  const made = { faults: session.faults, messages, batches: recorder.batches }
  tell(ended(run, { result, series: outcome.series, shapes, changes, ...made }))
}

/** What is told of a phase besides its name. */
interface Told {
  readonly sim?: Simulation
  /** Also what it has measured so far. */
  readonly withSeries?: boolean
  /** What is done in it, where no event tells. */
  readonly doing?: Doing | undefined
}

/** Says how far a run is. */
export function tellPhase(
  tell: Tell,
  run: number,
  phase: Progress['phase'],
  { sim, withSeries = false, doing }: Told = {},
): void {
  const virtualMs = sim === undefined ? 0 : sim.now / 1000
  const endMs = sim === undefined ? 0 : sim.endUs / 1000
  const events = sim?.recorder.count ?? 0
  const series = sim !== undefined && withSeries ? { series: sim.metrics.series() } : {}
  const about = doing === undefined ? series : { ...series, doing }
  const progress = { type: 'progress', run, phase, virtualMs, endMs, events, ...about } as const
  tell({ type: 'report', report: progress })
}

/** How much of a trace is kept. Checks depend on this, so single runs and sweeps both use it. */
export function traceLimitsFor(limits: Limits): Omit<RecorderOptions, 'hash'> {
  const { traceRows, payloadBytes, checkedRows, checkedBytes } = limits
  return {
    rows: Math.max(traceRows, checkedRows),
    payloadBytes: Math.max(payloadBytes, checkedBytes),
    shown: { rows: traceRows, payloadBytes },
  }
}

/** Where a run of one thread is recorded, and its process told of it. */
export function recordingFor(spec: RunSpec, run: number, tell: Tell): Recording {
  const header = new SharedArrayBuffer(headerNumbers * 8)
  tell({ type: 'begin', run, header })
  return {
    options: { ...traceLimitsFor({ ...defaultLimits, ...spec.limits }), hash: sha256() },
    ports: {
      allocate: (kind, size) => {
        const bytes = new SharedArrayBuffer(size)
        tell({ type: 'chunk', kind, bytes })
        return bytes
      },
      named: (name) => tell({ type: 'name', name }),
      joined: (lane) => tell({ type: 'lane', lane: { ...lane } }),
    },
    header: new Float64Array(header),
    history: spec.history === true,
  }
}

type Ending = Omit<Done, 'type' | 'run'>

function ended(run: number, ending: Ending): ThreadMessage {
  return { type: 'report', report: { type: 'done', run, ...ending } }
}

/** What is told of a run that was judged. */
export function resultOf(
  spec: RunSpec,
  outcome: Outcome,
  fingerprint: string,
  knobs: RunResult['knobs'],
  tables: RunResult['tables'],
  began: number,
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
    wallMs: Math.round((performance.now() - began) * 10) / 10,
    events,
    truncated,
    checks,
    metrics,
    tables,
    error,
    uncaught,
    idleFaults: outcome.idleFaults,
    remarks: outcome.remarks,
  }
}

/** What is told of a run that never began. */
export function failed(spec: RunSpec, error: Problem, began: number): Ending {
  const nothing: Outcome = {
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
  const result = resultOf(spec, nothing, '', spec.knobs, {}, began)
  return { result, series: [], shapes: [], changes: [] }
}
