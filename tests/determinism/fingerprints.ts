/**
 * Prints the fingerprints of many runs. program.mjs builds this file as a standalone program, so
 * that it can run under any Node version, flags, and environment. It takes a JSON request as its
 * first argument, and prints the fingerprints as JSON, keyed by lab and by `scenario variant seed`.
 */
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { defaultRunLimits } from '../../app/model/protocol/run-limits.ts'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import type { TraceRecordingSetup } from '../../app/simulation/session/run-inputs.ts'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { isRunProblem, loadLabDefinition } from '../../workers/simulation/compile-lab.ts'
import { createTraceHash, SimulationRunner } from '../../workers/simulation/simulation-runner.ts'
import {
  type FingerprintsByLab,
  formatGoldenRunKey,
  type GoldenRun,
  type LabFingerprints,
  listGoldenRuns,
} from './runs.ts'

export interface FingerprintRequest {
  /** The labs to run. Defaults to all labs. */
  readonly labs?: readonly string[]
  /** Runs only every n-th run of each lab, starting with the first. */
  readonly every?: number
  /** Skips labs that need PostgreSQL, for environments without WebAssembly. */
  readonly withoutDatabases?: boolean
  /** Collects garbage between the slices of a run. Requires --expose-gc. */
  readonly collecting?: boolean
  /** Records table changes but no trace rows, which must not affect the fingerprint. */
  readonly otherwiseRecorded?: boolean
  /** Reverses the order of labs and runs, which must not affect the fingerprints. */
  readonly backwards?: boolean
}

// This path is relative to the built file, out/determinism/fingerprints.mjs.
const root = fileURLToPath(new URL('../../', import.meta.url))
const patterns = path.join(root, 'patterns')
const out = (...parts: string[]) => path.join(root, 'out', ...parts)

async function computeFingerprints(request: FingerprintRequest): Promise<FingerprintsByLab> {
  const host = new SimulationRunner({
    realm: out('workers', 'realm.js'),
    image: out('postgres', 'image.bin'),
  })
  const prints: Record<string, LabFingerprints> = {}
  const inRequestedOrder = <T>(list: readonly T[]) =>
    request.backwards ? [...list].reverse() : list
  for (const id of inRequestedOrder(request.labs ?? listLabIds(patterns))) {
    const lab = readLabFiles(patterns, id)
    const definition = loadLabDefinition(host.realm, lab)
    if (isRunProblem(definition)) throw new Error(definition.message)
    const hasDatabase = Object.values(definition.spec.services).some(({ database }) => database)
    if (request.withoutDatabases && hasDatabase) continue
    const goldenRuns = listGoldenRuns(lab, definition.spec.scenarios)
    const runs: Record<string, string> = {}
    for (const run of inRequestedOrder(
      goldenRuns.filter((_, index) => index % (request.every ?? 1) === 0),
    )) {
      runs[formatGoldenRunKey(run)] = await fingerprint(host, lab, run, request)
    }
    prints[id] = { runs }
  }
  return prints
}

async function fingerprint(
  host: SimulationRunner,
  lab: LabFiles,
  run: GoldenRun,
  request: FingerprintRequest,
) {
  const { variant, scenario, seed } = run
  const spec: RunSpec = { lab, variant, scenario, seed, knobs: {} }
  const name = `${lab.id} ${formatGoldenRunKey(run)}`
  const prepared = await host.prepare(spec)
  if (isRunProblem(prepared)) throw new Error(`${name}: ${prepared.message}`)
  const ready = await host.begin(prepared, createRecording(request))
  if (isRunProblem(ready)) throw new Error(`${name}: ${ready.message}`)
  await host.advance(ready.session, request.collecting ? collect : () => {})
  if (request.collecting) collect()
  return ready.session.sim.recorder.fingerprint()
}

const collect = (globalThis as { gc?: () => void }).gc ?? (() => {})

function createRecording({ otherwiseRecorded = false }: FingerprintRequest): TraceRecordingSetup {
  const { traceRows, payloadBytes } = defaultRunLimits
  return {
    options: { rows: otherwiseRecorded ? 0 : traceRows, payloadBytes, hash: createTraceHash() },
    ports: {
      allocate: (_kind, size) => new ArrayBuffer(size),
      onNameAdded: () => {},
      onLaneAdded: () => {},
    },
    header: new Float64Array(8),
    history: otherwiseRecorded,
  }
}

const prints = await computeFingerprints(JSON.parse(process.argv[2] ?? '{}'))
process.stdout.write(`${JSON.stringify(prints)}\n`, () => process.exit(0))
