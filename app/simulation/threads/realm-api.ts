/**
 * The functions that the lab's realm exposes to the threads host, which create the coordinator and
 * the instance runtimes.
 */

import type { CompiledModule, ModuleFunctionFactory } from '../../model/protocol/compiled-module.ts'
import { selectFaultKinds } from '../../model/sdk/fault-kinds.ts'
import type { TraceLane } from '../../model/trace/format.ts'
import { createEmptyLane } from '../../model/trace/source-lines.ts'
import { LabError } from '../definition/lab-definition.ts'
import type { SimulationConfig } from '../engine/simulation-config.ts'
import { setModuleLines } from '../engine/source-locations.ts'
import { startCache } from '../platform/components/cache/cache-server.ts'
import type { StartCache } from '../platform/components/create-component-server.ts'
import { nativePromiseThen, setActiveSimulation } from '../platform/globals/install-globals.ts'
import type { RunInputs } from '../session/run-inputs.ts'
import { RunSession } from '../session/run-session.ts'
import {
  createThreadCoordinator,
  type InstanceThreadHost,
  type InstanceThreadSpec,
  type ThreadCoordinator,
} from './coordinator.ts'
import { InstanceThreadRuntime } from './instance-runtime.ts'
import type { PostToThread } from './message-batcher.ts'
import { type DrainMicrotasks, RealTimeScheduler, type WallClock } from './real-time-simulation.ts'
import {
  allocateSharedFaultFlags,
  type SharedFaultFlagMemory,
  SharedFaultFlags,
} from './shared-fault-flags.ts'
import { SharedTraceRecorder } from './shared-recorder.ts'
import { SharedTrace, type SharedTraceMemory } from './trace-memory.ts'

/** The resources that the host provides for a run. */
export interface MultithreadedRunOptions {
  readonly memory: SharedTraceMemory
  readonly clock: WallClock
  readonly drain: DrainMicrotasks
  readonly threads: InstanceThreadHost
  readonly onLaneAdded: (lane: TraceLane) => void
  /** The name of the host in error messages. Defaults to `real threads`. */
  readonly hostName?: string
  readonly hasWebSockets?: boolean
  readonly startCache?: StartCache
  /** Throws a {@link LabError} for a feature that only this host lacks. */
  readonly assertHostSupports?: (plan: SimulationConfig) => void
}
/**
 * A run on real threads. The coordinator (`coordinator`) drives it, and the session evaluates it.
 */
export interface MultithreadedRun {
  readonly session: RunSession
  readonly coordinator: ThreadCoordinator
  readonly faultFlags: SharedFaultFlagMemory
  readonly endMs: number
}

/** The kinds of fault that need neither a repeatable order of events nor a virtual clock. */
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
  overlap: false,
  hold: false,
  skew: false,
})

/** A command takes the time that it really needs, as a statement does. */
const startCacheWithoutCosts: StartCache = (host, config) =>
  startCache(host, { ...config, commandMs: 0, elementMs: 0 })

/**
 * Creates a run on real threads. Throws a {@link LabError} if the lab needs a simulation-only
 * feature.
 */
export function createMultithreadedRun(
  parts: RunInputs,
  options: MultithreadedRunOptions,
): MultithreadedRun {
  const { memory, clock, drain, threads, onLaneAdded, hostName = 'real threads' } = options
  const { definition } = parts
  let coordinator: ThreadCoordinator | null = null
  let flagMemory: SharedFaultFlagMemory | null = null
  let endMs = 0
  const session = new RunSession({
    ...parts,
    recording: { rows: 0, payloadBytes: 0, hash: null },
    ports: {
      allocate: (_kind, bytes) => new ArrayBuffer(bytes),
      onNameAdded() {},
      onLaneAdded() {},
    },
    header: new Float64Array(memory.headers, 0, 8),
    databases: null,
    hostName,
    startCache: options.startCache ?? startCacheWithoutCosts,
    createSimulation: (plan, ports) => {
      assertSupported(definition.id, plan, hostName)
      assertSupportedImports(parts, hostName, options.hasWebSockets === true)
      options.assertHostSupports?.(plan)
      endMs = plan.endMs
      flagMemory = allocateSharedFaultFlags(plan.faults)
      const trace = new SharedTrace(memory, 0)
      trace.nameOf('')
      const recorder = new SharedTraceRecorder(trace, 0, [], onLaneAdded)
      recorder.lane(createEmptyLane(parts.moduleLines))
      const scheduler = new RealTimeScheduler(clock)
      const controlFlags = new SharedFaultFlags(flagMemory)
      coordinator = createThreadCoordinator(plan, ports, {
        recorder,
        scheduler,
        drain,
        faultFlags: controlFlags,
        threads,
      })
      return coordinator
    },
  })
  return { session, coordinator: coordinator!, faultFlags: flagMemory!, endMs }
}

function assertSupportedImports(inputs: RunInputs, host: string, hasWebSockets: boolean): void {
  const file = `${inputs.definition.id}/lab.ts`
  for (const [name, service] of Object.entries(inputs.services)) {
    const links = [service, ...(service.program?.modules ?? [])].flatMap(({ links }) => links ?? [])
    if (links.some(({ from }) => from === 'kafkajs')) {
      const reason = `Service ${name} uses kafkajs, which is not supported on ${host}`
      throw new LabError(file, `${reason}. Run the lab in the simulation instead.`)
    }
    if (!hasWebSockets && links.some(({ from }) => from === 'ws' || from === 'orrery:websocket')) {
      const reason = `Service ${name} uses WebSockets, which are not supported on ${host}`
      const advice = 'Run the lab in the simulation or on real servers instead.'
      throw new LabError(file, `${reason}. ${advice}`)
    }
  }
}

function assertSupported(id: string, { faults, services }: SimulationConfig, host: string): void {
  const file = `${id}/lab.ts`
  for (const { kind } of faults) {
    if (supportedFaultKinds.includes(kind)) continue
    const reason = `The '${kind}' fault requires ${kind === 'skew' ? 'a virtual clock' : 'a deterministic event order'} and is not supported on ${host}`
    throw new LabError(file, `${reason}. Run the lab in the simulation instead.`)
  }
  const multicore = services.find(({ cores = 1 }) => cores > 1)
  if (multicore !== undefined) {
    const reason = `Service ${multicore.name} has ${multicore.cores} cores per instance, but an instance on ${host} can use only one`
    throw new LabError(file, `${reason}. Run the lab in the simulation instead.`)
  }
  let instances = 0
  for (const { replicas } of services) instances += replicas
  if (instances <= 64) return
  const message = `The lab has ${instances} instances, but a run on ${host} supports at most 64`
  throw new LabError(file, `${message}. Reduce the number of replicas or use the simulation.`)
}

/** The inputs of one instance thread. */
export interface InstanceThreadOptions {
  readonly instanceSpec: InstanceThreadSpec
  readonly seed: number
  readonly endMs: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly module: CompiledModule
  readonly memory: SharedTraceMemory
  readonly faultFlags: SharedFaultFlagMemory
  readonly clock: WallClock
  readonly drain: DrainMicrotasks
  readonly post: PostToThread
  readonly postToDatabase: PostToThread | null
  readonly makeFunction: ModuleFunctionFactory
}

/** Creates the runtime of one instance. Service code starts when the coordinator requests it. */
export function createInstanceRuntime(options: InstanceThreadOptions): InstanceThreadRuntime {
  const { instanceSpec, memory, clock } = options
  const { lane } = instanceSpec
  setModuleLines(instanceSpec.lanes[0]?.modules)
  const trace = new SharedTrace(memory, lane)
  const runtime = new InstanceThreadRuntime({
    ...options,
    recorder: new SharedTraceRecorder(trace, lane, [...instanceSpec.lanes]),
    scheduler: new RealTimeScheduler(clock),
    faultFlags: new SharedFaultFlags(options.faultFlags),
    header: trace.header(lane),
    nativeThen: nativePromiseThen,
    markTurnBoundary: () => trace.markTurnBoundary(lane),
  })
  setActiveSimulation(runtime)
  return runtime
}
