/**
 * The functions that the realm exposes to the servers host. That host uses the coordinator and the
 * instance runtime of the threads host, and replaces the transports between them.
 */

import { defaultRunLimits } from '../../model/protocol/run-limits.ts'
import type { Fault } from '../../model/sdk/orrery.d.ts'
import { LabError } from '../definition/lab-definition.ts'
import { isBrokerTarget } from '../engine/faults/broker-outage.ts'
import type { SimulationConfig } from '../engine/simulation-config.ts'
import { setModuleLines } from '../engine/source-locations.ts'
import { nativePromiseThen, setActiveSimulation } from '../platform/globals/install-globals.ts'
import { receiveRealUpgrade } from '../platform/modules/websocket/handshake.ts'
import { RealSocketPort } from '../platform/modules/websocket/real-sockets.ts'
import type { RunInputs } from '../session/run-inputs.ts'
import { InstanceThreadRuntime } from '../threads/instance-runtime.ts'
import type { PostToThread } from '../threads/message-batcher.ts'
import { RealTimeScheduler } from '../threads/real-time-simulation.ts'
import {
  createMultithreadedRun,
  type InstanceThreadOptions,
  type MultithreadedRun,
  type MultithreadedRunOptions,
} from '../threads/realm-api.ts'
import { type SharedFaultFlagMemory, SharedFaultFlags } from '../threads/shared-fault-flags.ts'
import { SharedTrace } from '../threads/trace-memory.ts'
import { JournalImporter } from './journal-importer.ts'
import { JournalRecorder } from './journal-recorder.ts'
import { RabbitMqRelay, type RabbitMqTransport } from './rabbitmq-relay.ts'
import { RedisProxy, type RedisTransport } from './redis-proxy.ts'

export interface ServersRun extends MultithreadedRun {
  readonly importer: JournalImporter
  readonly redis: RedisProxy
  readonly rabbitMq: RabbitMqRelay
  readonly crashesBroker: boolean
}

/** Creates a run on real servers. Throws a {@link LabError} for an unsupported feature. */
export function createServersRun(
  inputs: RunInputs,
  options: MultithreadedRunOptions,
  transport: RedisTransport,
  brokerTransport: RabbitMqTransport,
): ServersRun {
  const redis = new RedisProxy(transport)
  const run = createMultithreadedRun(inputs, {
    ...options,
    hostName: 'real servers',
    hasWebSockets: true,
    startCache: (host) => redis.start(host),
    assertHostSupports: (plan) => {
      const reason = findUnsupportedFeature(plan)
      if (reason === null) return
      const file = `${inputs.definition.id}/lab.ts`
      throw new LabError(file, `${reason}. Run the lab in the simulation instead.`)
    },
  })
  const crashesBroker = run.session.faults.some(
    (fault) => fault.kind === 'crash' && isBrokerTarget(run.coordinator, fault.target),
  )
  const importer = new JournalImporter(run.coordinator)
  const rabbitMq = new RabbitMqRelay(run.coordinator, importer, brokerTransport)
  run.coordinator.protocolServers.amqp = rabbitMq
  return { ...run, importer, redis, rabbitMq, crashesBroker }
}

function findUnsupportedFeature({ topics, faults, services }: SimulationConfig): string | null {
  const [log] = topics
  if (log !== undefined)
    return `The topic '${log.name}' is a partitioned log, which is not supported on real servers, because RabbitMQ queues have no offsets or partitions`
  if (services.some(({ name }) => name === 'broker')) return null
  if (faults.some((fault) => fault.kind === 'stop' && fault.target === 'broker'))
    return 'A planned stop of the broker is not supported on real servers'
  const isBrokerDrop = (fault: Fault) =>
    fault.kind === 'drop' && (fault.from === 'broker' || fault.to === 'broker')
  if (faults.some(isBrokerDrop))
    return "A 'drop' fault on a link to the broker is not supported on real servers, because an AMQP connection cannot lose a single message"
  return null
}

/** Increments a counter that all processes of the run share, and returns its new value. */
type IncrementCounter = (name: string) => number

/** Counts crash points across processes, which share no memory. */
class ProcessFaultFlags extends SharedFaultFlags {
  readonly #increment: IncrementCounter
  readonly #countsCalls: boolean

  constructor(memory: SharedFaultFlagMemory, increment: IncrementCounter) {
    super(memory)
    this.#increment = increment
    this.#countsCalls = memory.points.some(({ when }) => 'call' in when)
  }

  override countCall(lane: number): number {
    return this.#countsCalls ? this.#increment(`calls ${lane}`) : 0
  }

  override hitCrashPoint(point: number): boolean {
    const { when } = this.points[point]!
    return this.#increment(`crash point ${point}`) === ('nth' in when ? when.nth : 1)
  }

  /** The journal is a file, so an instance never waits for the coordinator to read it. */
  override waitForCoordinator(): void {}
}

export interface ProcessRuntimeOptions extends InstanceThreadOptions {
  /** The writer number for this runtime's row IDs. */
  readonly writer: number
  readonly waitsForWork: boolean
  readonly postToJournal: PostToThread
  readonly incrementCounter: IncrementCounter
  readonly executeSocketCommand: (json: string) => number
}

export type ProcessRuntime = InstanceThreadRuntime & { readonly sockets: RealSocketPort }

/** Creates the runtime of an instance process. `memory` and `faultFlags` are private to it. */
export function createProcessRuntime(options: ProcessRuntimeOptions): ProcessRuntime {
  const { instanceSpec, memory, clock, writer, postToJournal } = options
  const { lane, lanes } = instanceSpec
  setModuleLines(lanes[0]?.modules)
  const trace = new SharedTrace(memory, lane)
  trace.nameOf('')
  const runtime = new InstanceThreadRuntime({
    ...options,
    recorder: new JournalRecorder(trace, [...lanes], writer, postToJournal),
    scheduler: new RealTimeScheduler(clock),
    faultFlags: new ProcessFaultFlags(options.faultFlags, options.incrementCounter),
    header: trace.header(lane),
    nativeThen: nativePromiseThen,
    markTurnBoundary: () => {},
    // The coordinator enforces the event limit, because only it can count the rows.
    limits: { ...defaultRunLimits, events: Number.POSITIVE_INFINITY },
  })
  setActiveSimulation(runtime)
  const { instance } = runtime
  const sockets = new RealSocketPort(
    runtime,
    instance,
    options.executeSocketCommand,
    (real, event) => receiveRealUpgrade(instance, real, event),
  )
  return Object.assign(runtime, { sockets })
}
