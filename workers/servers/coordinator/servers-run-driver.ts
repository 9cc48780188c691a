/** Drives one run on real servers, from starting them to reading the final tables. */
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { RunProblem, RunProgress } from '../../../app/model/protocol/run-types.ts'
import { EventKind, type TableDefinition } from '../../../app/model/trace/format.ts'
import type { ServiceMigration } from '../../../app/simulation/postgres/prepared-database.ts'
import type { ServersRun } from '../../../app/simulation/servers/realm-api.ts'
import type { RedisTransport } from '../../../app/simulation/servers/redis-proxy.ts'
import type { RunInputs } from '../../../app/simulation/session/run-inputs.ts'
import type { InstanceThreadHost } from '../../../app/simulation/threads/coordinator.ts'
import { isRunProblem } from '../../simulation/compile-lab.ts'
import type { SimulationRunner } from '../../simulation/simulation-runner.ts'
import { MultithreadedRunLoop } from '../../threads/run-loop.ts'
import { AppendLog } from '../interprocess/append-log.ts'
import { encodeMessage } from '../interprocess/encoding.ts'
import { findRedisProgram, formatMissingRedisMessage } from '../interprocess/find-programs.ts'
import type { FinalTables, InfrastructureRequest } from '../interprocess/infrastructure-messages.ts'
import { SharedRunState } from '../interprocess/run-state.ts'
import { InfrastructureClient } from './infrastructure-client.ts'
import { ProcessManager } from './process-manager.ts'
import { createRabbitMqTransport } from './rabbitmq-sockets.ts'
import { createRedisTransport } from './redis-sockets.ts'

/** The run continues after this long even if an instance is still in its top-level code. */
const startTimeoutMs = 30_000
const queueSampleIntervalMs = 200
const stopCheckIntervalMs = 50

/** An instance that hangs is detected when the run ends, so the loop has no threads to watch. */
const noThreads = { runningInstances: () => [], databases: () => [] }

export interface ServersRunDriverOptions {
  readonly runner: SimulationRunner
  readonly inputs: RunInputs
  readonly node: string
  readonly temporary: string
  readonly timeScale: number
  /** The time after the end of the run within which every instance must respond. */
  readonly hangTimeoutMs: number
  readonly reportPhase: (phase: RunProgress['phase'], activity?: string) => void
}

export class ServersRunDriver {
  /** The prefix of every name that the run creates on a server. */
  readonly #runId = `orrery_${randomBytes(6).toString('hex')}`
  readonly #options: ServersRunDriverOptions
  readonly #stateLog: AppendLog
  readonly #journalLog: AppendLog
  readonly #loop: MultithreadedRunLoop
  readonly state: SharedRunState
  readonly redis: RedisTransport
  readonly rabbitMq: ReturnType<typeof createRabbitMqTransport>
  #brokerUrl: string | null = null
  /** The path of the socket of each cache's current server. */
  readonly #cacheSockets = new Map<string, Promise<string>>()
  #run: ServersRun | null = null
  #processes: ProcessManager | null = null
  #infrastructure: InfrastructureClient | null = null
  /** The end of the chain of broker crashes and restarts. */
  #brokerFaults: Promise<unknown> = Promise.resolve()

  /** The coordinator uses these functions only after {@link prepare} has been called. */
  readonly instances: InstanceThreadHost = {
    start: (spec, proxy) => this.#processes!.start(spec, proxy),
    end: (lane) => this.#processes!.end(lane),
    utilisation: (lane) => this.#processes!.sampleUtilisation(lane),
    header: (lane) => this.#run!.coordinator.rows.trace.header(lane),
    onEvent: (kind, lane, value) => this.#applyFault(kind, lane, value),
  }

  constructor(options: ServersRunDriverOptions) {
    this.#options = options
    this.#stateLog = AppendLog.create(options.temporary)
    this.#journalLog = AppendLog.create(options.temporary)
    this.state = new SharedRunState(this.#stateLog, options.timeScale)
    this.#loop = new MultithreadedRunLoop(options.runner, options.hangTimeoutMs, options.timeScale)
    this.rabbitMq = createRabbitMqTransport({
      runId: this.#runId,
      state: this.state,
      locate: () => this.#brokerUrl!,
      onData: (id, data) => {
        // The rows of a message that the SDK has published must precede those of its delivery.
        this.#processes!.importJournal()
        try {
          this.#run!.rabbitMq.receive(id, data)
          this.#loop.wake()
        } catch (error) {
          const message = `A message from RabbitMQ could not be read. ${(error as Error).message}`
          this.#fail({ code: 'died', message })
        }
      },
    })
    this.redis = createRedisTransport({
      timeScale: options.timeScale,
      locate: (cache) => this.#cacheSockets.get(cache)!,
      onFrames: (id, frames) => {
        try {
          this.#run!.redis.receive(id, encodeMessage(frames))
          this.#loop.wake()
        } catch (error) {
          this.#fail({
            code: 'died',
            message: `A reply from Redis could not be read. ${(error as Error).message}`,
          })
        }
      },
    })
  }

  /** Starts the servers and the processes. Returns the initial tables, or a problem. */
  async prepare(
    run: ServersRun,
    request: Omit<InfrastructureRequest, 'runId'>,
    migrations: readonly ServiceMigration[],
  ): Promise<TableDefinition[] | RunProblem> {
    const { node, inputs, reportPhase } = this.#options
    const services = [...run.coordinator.deployment.services.values()]
    const caches = services.filter(({ component }) => component === 'cache')
    if (caches.length > 0 && findRedisProgram(request.machine) === null)
      return { code: 'lab', message: formatMissingRedisMessage(request.machine) }
    const runId = this.#runId
    const processOptions = { node, stateLog: this.#stateLog, journalLog: this.#journalLog }
    const infrastructure = new InfrastructureClient(processOptions)
    const processes = new ProcessManager({
      ...processOptions,
      runId,
      run,
      inputs,
      state: this.state,
      onActivity: () => {
        if (run.coordinator.messaging.skipsHandshakeLatency) run.coordinator.flush()
        this.#loop.wake()
      },
      onProblem: (problem) => this.#fail(problem),
    })
    this.#run = run
    this.#infrastructure = infrastructure
    this.#processes = processes
    await processes.prepare()
    reportPhase('loading', 'the start of the servers')
    const servers = await this.#unlessEnded(infrastructure.call('prepare', { ...request, runId }))
    if (servers === null) return run.coordinator.problem!
    this.#brokerUrl = servers.amqpUrl
    await this.#unlessEnded(Promise.all(caches.map(({ name }) => this.#startCache(name))))
    reportPhase('loading', 'the migrations')
    const tables = await this.#unlessEnded(infrastructure.call('migrate', migrations))
    if (tables === null || isRunProblem(tables)) return tables ?? run.coordinator.problem!
    reportPhase('loading', 'the start of the instances')
    await this.#unlessEnded(processes.connect(servers))
    await this.#unlessEnded(run.coordinator.load())
    return run.coordinator.problem ?? tables
  }

  /** Runs the scenario and then kills the instances. */
  async drive(): Promise<void> {
    const { reportPhase, hangTimeoutMs } = this.#options
    const { coordinator } = this.#run!
    const processes = this.#processes!
    coordinator.messaging.skipsHandshakeLatency = true
    await this.#bootInstances()
    coordinator.messaging.skipsHandshakeLatency = false
    this.state.startClock()
    void this.#sampleQueues()
    await this.#loop.drive(coordinator, noThreads, coordinator.rows.trace, () =>
      reportPhase('running'),
    )
    this.#endIfStopping()
    coordinator.finished = true
    reportPhase('checking')
    const timeout = sleep(coordinator.problem === null ? hangTimeoutMs : 0, null, { ref: false })
    for (const { instance, service } of await processes.finish(timeout)) {
      const message = `${instance} hung and did not respond within ${hangTimeoutMs / 1000} s after the run. Check for an infinite loop.`
      coordinator.end({ code: 'hang', message, service })
    }
    await processes.close()
    this.state.stopClock()
    coordinator.close()
  }

  readFinalTables(copiedNames: readonly string[]): Promise<FinalTables> {
    return this.#infrastructure!.call('readFinalTables', copiedNames)
  }

  /** Removes everything that the run created. Returns a message for each failure. */
  async close(): Promise<string[]> {
    await this.#processes?.close()
    this.rabbitMq.closeAll()
    const failures = (await this.#infrastructure?.close()) ?? []
    await this.#brokerFaults
    this.#stateLog.close()
    this.#journalLog.close()
    return failures
  }

  /**
   * Runs the top-level code of the initial instances, in order, while the clock is still at 0.
   * Declaring and subscribing take real time, and the scenario assumes that they precede its load.
   */
  async #bootInstances(): Promise<void> {
    const { coordinator } = this.#run!
    // The boot events were scheduled first, and in the order of the replicas.
    for (const { lane } of [...coordinator.deployment.replicas.values()]) {
      if (coordinator.finished) return
      await new Promise<void>((resolve) =>
        setImmediate(() => {
          if (coordinator.step()) coordinator.drain()
          coordinator.flush()
          resolve()
        }),
      )
      const timeout = sleep(startTimeoutMs, null, { ref: false })
      await this.#unlessEnded(Promise.race([this.#processes!.whenStarted(lane), timeout]))
    }
  }

  #applyFault(kind: number, lane: number, value: number): void {
    if (kind === EventKind.crash || kind === EventKind.stop) this.#replaceCache(lane)
    if (kind === EventKind.pause || kind === EventKind.unpause)
      this.#processes!.setPaused(lane, kind === EventKind.pause)
    else if (kind === EventKind.slow || kind === EventKind.unslow)
      this.#processes!.setSlowdown(lane, value)
    else if (lane !== this.#run?.coordinator.messaging.lane) return
    else if (kind === EventKind.crash) this.#changeBroker('killBroker')
    else if (kind === EventKind.restart) this.#changeBroker('restartBroker')
  }

  #startCache(name: string): Promise<string> {
    const socket = this.#infrastructure!.call('startCache', name)
    this.#cacheSockets.set(name, socket)
    return socket
  }

  /** The next server starts immediately, but the coordinator refuses clients until the restart. */
  #replaceCache(lane: number): void {
    const { coordinator } = this.#run!
    const { service } = coordinator.recorder.lanes[lane]!
    if (!this.#cacheSockets.has(service)) return
    this.#startCache(service).catch(({ message }: Error) => {
      if (!coordinator.finished) this.#fail({ code: 'died', message })
    })
  }

  /** RabbitMQ needs several seconds to start, so the run clock is stopped while it does. */
  #changeBroker(operation: 'killBroker' | 'restartBroker'): void {
    const isRestart = operation === 'restartBroker'
    if (isRestart) this.state.stopClock()
    this.#brokerFaults = this.#brokerFaults
      .then(() => this.#infrastructure!.call(operation))
      .then(() => isRestart && this.state.startClock())
      .catch(({ message }: Error) => this.#fail({ code: 'died', message }))
  }

  async #sampleQueues(): Promise<void> {
    const { coordinator } = this.#run!
    while (!coordinator.finished) {
      const lengths = await this.#infrastructure!.call('measureQueues').catch(() => [])
      if (coordinator.finished) return
      for (const [queue, length] of lengths)
        coordinator.metrics.gauge(`broker.${queue}.waiting`, length)
      await sleep(queueSampleIntervalMs * this.state.timeScale)
    }
  }

  #fail(problem: RunProblem): void {
    this.#run!.coordinator.end(problem)
    this.#loop.wake()
  }

  #endIfStopping(): void {
    if (this.#options.runner.stopping)
      this.#fail({ code: 'stopped', message: 'The run was stopped.' })
  }

  /** Resolves with null if the run is stopped or fails before the operation finishes. */
  #unlessEnded<T>(operation: Promise<T>): Promise<T | null> {
    return new Promise((resolve, reject) => {
      const timer = setInterval(() => {
        this.#endIfStopping()
        if (this.#run!.coordinator.problem === null) return
        clearInterval(timer)
        resolve(null)
      }, stopCheckIntervalMs)
      operation.then(resolve, reject).finally(() => clearInterval(timer))
    })
  }
}
