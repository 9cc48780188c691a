/**
 * The functions that the lab's realm exposes to the threads host, which create the coordinator and
 * the instance runtimes.
 */
import type { Plan } from '../engine/simulation-config.ts'
import type { Compiled, MakeFunction } from '../protocol/compiled-module.ts'
import { enterRun, nativeThen } from '../runtime/globals/install-globals.ts'
import { LabError } from '../runtime/lab-definition.ts'
import type { RunInputs } from '../runtime/run-inputs.ts'
import { RunSession } from '../runtime/run-session.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import type { Lane } from '../trace/format.ts'
import { allocateLevers, ControlFlags, type LeverMemory } from './control-flags.ts'
import { type Hub, type LifeSpec, makeHub, type Threads } from './coordinator.ts'
import { Station } from './instance-runtime.ts'
import type { Post } from './message-batcher.ts'
import { type Drain, WallAgenda, type WallClock } from './real-time-simulation.ts'
import { SharedRecorder } from './shared-recorder.ts'
import { maxThreads, SharedTrace, type TraceMemory } from './trace-memory.ts'

/**
 * Lane numbers also serve as thread numbers. The last 32 thread numbers are reserved for databases.
 */
export const mostLanes = maxThreads - 32

/** The resources that the host provides for a run. */
export interface ThreadsSetUp {
  readonly memory: TraceMemory
  readonly clock: WallClock
  readonly drain: Drain
  readonly threads: Threads
  readonly joined: (lane: Lane) => void
}
/** A run on real threads. The coordinator (`hub`) drives it, and the session evaluates it. */
export interface ThreadsRun {
  readonly session: RunSession
  readonly hub: Hub
  readonly levers: LeverMemory
  readonly endMs: number
}

const supportedFaults: ReadonlySet<string> = new Set<Fault['kind']>([
  'crash',
  'restart',
  'start',
  'stop',
  'pause',
  'slow',
  'partition',
  'drop',
  'duplicate',
  'delay',
])

/**
 * Creates a run on real threads. Throws a {@link LabError} if the lab needs a simulation-only
 * feature.
 */
export function makeThreadsRun(parts: RunInputs, options: ThreadsSetUp): ThreadsRun {
  const { memory, clock, drain, threads, joined } = options
  const { definition } = parts
  let coordinator: Hub | null = null
  let flagMemory: LeverMemory | null = null
  let endMs = 0
  const session = new RunSession({
    ...parts,
    recording: { rows: 0, payloadBytes: 0, hash: null },
    ports: { allocate: (_kind, bytes) => new ArrayBuffer(bytes), named() {}, joined() {} },
    header: new Float64Array(memory.headers, 0, 8),
    databases: null,
    make: (plan, ports) => {
      assertSupported(definition.id, plan)
      endMs = plan.endMs
      flagMemory = allocateLevers(plan.faults)
      const trace = new SharedTrace(memory, 0)
      trace.nameOf('')
      const recorder = new SharedRecorder(trace, 0, [], joined)
      recorder.lane({ name: '', service: '', kind: 'service' })
      const agenda = new WallAgenda(clock)
      const controlFlags = new ControlFlags(flagMemory)
      coordinator = makeHub(plan, ports, { recorder, agenda, drain, levers: controlFlags, threads })
      return coordinator
    },
  })
  return { session, hub: coordinator!, levers: flagMemory!, endMs }
}

function assertSupported(id: string, { faults, services }: Plan): void {
  const file = `${id}/lab.ts`
  for (const { kind } of faults) {
    if (supportedFaults.has(kind)) continue
    const reason = `The '${kind}' fault requires a deterministic event order and is not supported on real threads`
    throw new LabError(file, `${reason}. Run the lab in the simulation instead.`)
  }
  const multicore = services.find(({ cores = 1 }) => cores > 1)
  if (multicore !== undefined) {
    const reason = `Service ${multicore.name} has ${multicore.cores} cores per instance, but an instance on real threads can use only one`
    throw new LabError(file, `${reason}. Run the lab in the simulation instead.`)
  }
  let instances = 0
  for (const { replicas } of services) instances += replicas
  if (instances <= 64) return
  const message = `The lab has ${instances} instances, but a run on real threads supports at most 64`
  throw new LabError(file, `${message}. Reduce the number of replicas or use the simulation.`)
}

/** The inputs of one instance thread. */
export interface StationSetUp {
  readonly life: LifeSpec
  readonly seed: number
  readonly endMs: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly module: Compiled
  readonly memory: TraceMemory
  readonly levers: LeverMemory
  readonly clock: WallClock
  readonly drain: Drain
  readonly post: Post
  readonly askDatabase: Post | null
  readonly makeFunction: MakeFunction
}

/** Creates the runtime of one instance. Service code starts when the coordinator requests it. */
export function makeStation(options: StationSetUp): Station {
  const { life, memory, clock, module, makeFunction } = options
  const { lane } = life
  const trace = new SharedTrace(memory, lane)
  const runtime = new Station({
    ...options,
    recorder: new SharedRecorder(trace, lane, [...life.lanes]),
    agenda: new WallAgenda(clock),
    levers: new ControlFlags(options.levers),
    header: trace.header(lane),
    nativeThen,
    turn: () => trace.turn(lane),
    evaluate: (names) => makeFunction(module, names),
  })
  enterRun(runtime)
  return runtime
}
