/**
 * The fingerprints of many runs made in one process. A program of its own (golden.mjs builds it),
 * so that any Node, with any flags and in any environment, can be asked for them. Takes a request
 * as JSON in its first word; prints one JSON object: lab → `scenario variant seed` → fingerprint.
 */
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { defaultLimits } from '../../app/protocol/limits.ts'
import type { LabFiles, RunSpec } from '../../app/protocol/run.ts'
import { shippedDigest } from '../../app/replay/lab-digest.ts'
import { databasesOf } from '../../app/runtime/realm-api.ts'
import type { Recording } from '../../app/runtime/run-inputs.ts'
import { labIds, readLabFiles } from '../../workers/read-labs.ts'
import { definitionOf, isProblem } from '../../workers/simulation/compile-lab.ts'
import { Host, sha256 } from '../../workers/simulation/simulation-runner.ts'
import { canRun, serversOver } from '../fixtures/server.ts'
import { type Asked, keyOf, type LabPrints, type Prints, runsOf } from './runs.ts'

/** What is asked of the program. */
export interface Request {
  /** Only these labs; absent: all. */
  readonly labs?: readonly string[]
  /** Only every n-th run of each lab, from the first on. */
  readonly every?: number
  /** Leave out labs that need Postgres, as where there is no WebAssembly. */
  readonly withoutDatabases?: boolean
  /** Collect garbage between slices of a run; needs --expose-gc. */
  readonly collecting?: boolean
  /** Record row changes and keep no row, which must not matter. */
  readonly otherwiseRecorded?: boolean
  /** Begin with the last run of the last lab: what was run before must not matter either. */
  readonly backwards?: boolean
}

// Built to out/determinism/fingerprints.mjs.
const root = fileURLToPath(new URL('../../', import.meta.url))
const patterns = path.join(root, 'patterns')
const out = (...parts: string[]) => path.join(root, 'out', ...parts)

async function printsOf(request: Request): Promise<Prints> {
  const host = new Host({
    realm: out('workers', 'realm.js'),
    image: out('postgres', 'image.bin'),
    servers: serversOver(out()),
  })
  const prints: Record<string, LabPrints> = {}
  const turned = <T>(list: readonly T[]) => (request.backwards ? [...list].reverse() : list)
  for (const id of turned(request.labs ?? labIds(patterns))) {
    const lab = readLabFiles(patterns, id)
    if (!canRun(lab)) continue
    const definition = definitionOf(host.realm, lab)
    if (isProblem(definition)) throw new Error(definition.message)
    if (request.withoutDatabases && databasesOf(definition.spec).length > 0) continue
    const asked = runsOf(lab, definition.spec.scenarios)
    const runs: Record<string, string> = {}
    for (const one of turned(asked.filter((_, index) => index % (request.every ?? 1) === 0))) {
      runs[keyOf(one)] = await fingerprint(host, lab, one, request)
    }
    prints[id] = { shipped: shippedOf(lab, asked), runs }
  }
  return prints
}

/** Whether the lab is the one the golden file was written of, over all variants. */
function shippedOf(lab: LabFiles, asked: readonly Asked[]): string {
  const variants = [...new Set(asked.map(({ variant }) => variant))]
  return variants.map((variant) => shippedDigest(lab, variant)).join(' ')
}

async function fingerprint(host: Host, lab: LabFiles, asked: Asked, request: Request) {
  const { variant, scenario, seed } = asked
  const spec: RunSpec = { lab, variant, scenario, seed, knobs: {} }
  const name = `${lab.id} ${keyOf(asked)}`
  const prepared = await host.prepare(spec)
  if (isProblem(prepared)) throw new Error(`${name}: ${prepared.message}`)
  const ready = await host.begin(prepared, recordingFor(request))
  if (isProblem(ready)) throw new Error(`${name}: ${ready.message}`)
  await host.advance(ready.session, request.collecting ? collect : () => {})
  if (request.collecting) collect()
  return ready.session.sim.recorder.fingerprint()
}

const collect = (globalThis as { gc?: () => void }).gc ?? (() => {})

function recordingFor({ otherwiseRecorded = false }: Request): Recording {
  const { traceRows, payloadBytes } = defaultLimits
  return {
    options: { rows: otherwiseRecorded ? 0 : traceRows, payloadBytes, hash: sha256() },
    ports: { allocate: (_kind, size) => new ArrayBuffer(size), named: () => {}, joined: () => {} },
    header: new Float64Array(8),
    history: otherwiseRecorded,
  }
}

const prints = await printsOf(JSON.parse(process.argv[2] ?? '{}'))
process.stdout.write(`${JSON.stringify(prints)}\n`, () => process.exit(0))
