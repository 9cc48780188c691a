/** What the lab's realm offers a host of real threads: the hub of a run, and its stations. */
import type { Plan } from '../engine/simulation-config.ts'
import type { Compiled, MakeFunction } from '../protocol/compiled-module.ts'
import { enterRun, nativeThen } from '../runtime/globals/install-globals.ts'
import { LabError } from '../runtime/lab-definition.ts'
import type { RunInputs } from '../runtime/run-inputs.ts'
import { RunSession } from '../runtime/run-session.ts'
import { selectFaultKinds } from '../sdk/fault-kinds.ts'
import type { Lane } from '../trace/format.ts'
import { allocateLevers, ControlFlags, type LeverMemory } from './control-flags.ts'
import { type Hub, type LifeSpec, makeHub, type Threads } from './coordinator.ts'
import { Station } from './instance-runtime.ts'
import type { Post } from './message-batcher.ts'
import { type Drain, WallAgenda, type WallClock } from './real-time-simulation.ts'
import { SharedRecorder } from './shared-recorder.ts'
import { maxThreads, SharedTrace, type TraceMemory } from './trace-memory.ts'

/** Lanes are numbers of threads too; the last of these are the databases'. */
export const mostLanes = maxThreads - 32

/** What a host gives a run. */
export interface ThreadsSetUp {
  readonly memory: TraceMemory
  readonly clock: WallClock
  readonly drain: Drain
  readonly threads: Threads
  readonly joined: (lane: Lane) => void
}
/** A run on threads: its session judges it, its hub drives it. */
export interface ThreadsRun {
  readonly session: RunSession
  readonly hub: Hub
  readonly levers: LeverMemory
  readonly endMs: number
}

/** The kinds of fault that do not depend on a repeatable order of events. */
const supportedFaultKinds = selectFaultKinds({
  crash: true,
  restart: true,
  start: true,
  stop: true,
  pause: true,
  slow: true,
  partition: true,
  drop: true,
  duplicate: true,
  delay: true,
  deliver: false,
  overtake: false,
})

/** Makes a run of real threads. Throws a {@link LabError} for what a real clock cannot do. */
export function makeThreadsRun(parts: RunInputs, setUp: ThreadsSetUp): ThreadsRun {
  const { memory, clock, drain, threads, joined } = setUp
  const { definition } = parts
  let hub: Hub | null = null
  let memoryOfLevers: LeverMemory | null = null
  let endMs = 0
  const session = new RunSession({
    ...parts,
    recording: { rows: 0, payloadBytes: 0, hash: null },
    ports: { allocate: (_kind, bytes) => new ArrayBuffer(bytes), named() {}, joined() {} },
    header: new Float64Array(memory.headers, 0, 8),
    databases: null,
    make: (plan, ports) => {
      refuse(definition.id, plan)
      endMs = plan.endMs
      memoryOfLevers = allocateLevers(plan.faults)
      const trace = new SharedTrace(memory, 0)
      trace.nameOf('')
      const recorder = new SharedRecorder(trace, 0, [], joined)
      recorder.lane({ name: '', service: '', kind: 'service' })
      const agenda = new WallAgenda(clock)
      const levers = new ControlFlags(memoryOfLevers)
      hub = makeHub(plan, ports, { recorder, agenda, drain, levers, threads })
      return hub
    },
  })
  return { session, hub: hub!, levers: memoryOfLevers!, endMs }
}

function refuse(id: string, { faults, services }: Plan): void {
  const file = `${id}/lab.ts`
  for (const { kind } of faults) {
    if (supportedFaultKinds.includes(kind)) continue
    const why = `The fault '${kind}' is bound to the order of events, which real threads do not repeat`
    throw new LabError(file, `${why}: run it in the simulation`)
  }
  const broad = services.find(({ cores = 1 }) => cores > 1)
  if (broad !== undefined) {
    const why = `An instance of ${broad.name} has ${broad.cores} cores, and a thread is one`
    throw new LabError(file, `${why}: run it in the simulation`)
  }
  let instances = 0
  for (const { replicas } of services) instances += replicas
  if (instances <= 64) return
  const message = `${instances} instances are more than 64, the most that get a thread each`
  throw new LabError(file, `${message}: run it in the simulation, or with fewer replicas`)
}

/** What a thread is given for one life of an instance. */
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

/** Makes the engine around one instance; its code begins when the hub says so. */
export function makeStation(setUp: StationSetUp): Station {
  const { life, memory, clock, module, makeFunction } = setUp
  const { lane } = life
  const trace = new SharedTrace(memory, lane)
  const station = new Station({
    ...setUp,
    recorder: new SharedRecorder(trace, lane, [...life.lanes]),
    agenda: new WallAgenda(clock),
    levers: new ControlFlags(setUp.levers),
    header: trace.header(lane),
    nativeThen,
    turn: () => trace.turn(lane),
    evaluate: (names) => makeFunction(module, names),
  })
  enterRun(station)
  return station
}
