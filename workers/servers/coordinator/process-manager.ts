/**
 * Runs the instances of a run as processes, applies faults to them with signals, and is the HTTP
 * proxy between them. The coordinator decides where and when each call is forwarded.
 */

import { randomBytes } from 'node:crypto'
import type { ServerResponse } from 'node:http'
import type { RunProblem } from '../../../app/model/protocol/run-types.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { getServiceFileStem } from '../../../app/model/trace/fault-target-names.ts'
import { replicaMatchesTarget } from '../../../app/simulation/engine/instances/deployment.ts'
import type { ServersRun } from '../../../app/simulation/servers/realm-api.ts'
import type { RunInputs } from '../../../app/simulation/session/run-inputs.ts'
import type { InstanceThreadSpec } from '../../../app/simulation/threads/coordinator.ts'
import type { InstanceThreadProxy } from '../../../app/simulation/threads/instance-thread-proxy.ts'
import {
  decodeMessageBatch,
  type PostToThread,
} from '../../../app/simulation/threads/message-batcher.ts'
import { instanceMessageKinds } from '../../../app/simulation/threads/messages.ts'
import { decodeMessage, encodeAsText, encodeMessage } from '../interprocess/encoding.ts'
import type { Infrastructure } from '../interprocess/infrastructure-messages.ts'
import {
  type LoopbackServer,
  listenOnLoopback,
  postOnLoopback,
} from '../interprocess/loopback-http.ts'
import { type InstanceCommand, usesBroker } from '../interprocess/process-messages.ts'
import type { SharedRunState } from '../interprocess/run-state.ts'
import { type AmqpProxy, startAmqpProxy } from './amqp-proxy.ts'
import type { RunProcessOptions } from './fork-run-process.ts'
import { InstanceProcess } from './instance-process.ts'

/** The journal is also imported whenever a message arrives. */
const importIntervalMs = 5
const maxSpares = 4

export interface ProcessManagerOptions extends RunProcessOptions {
  readonly runId: string
  readonly run: ServersRun
  readonly inputs: RunInputs
  readonly state: SharedRunState
  /** Called after messages were handled, which may have scheduled new events. */
  readonly onActivity: () => void
  /** Called when a process fails, as opposed to an exception in service code. */
  readonly onProblem: (problem: RunProblem) => void
}

/** One incarnation of an instance. */
interface Incarnation {
  readonly number: number
  readonly spec: InstanceThreadSpec
  readonly proxy: InstanceThreadProxy
  readonly process: InstanceProcess
  readonly started: Promise<unknown>
  /** Resolves when the process has been sent its configuration. Later commands wait for it. */
  configured: Promise<unknown>
  /** The HTTP responses to the instance's own calls that are still open, by call ID. */
  readonly openCalls: Map<unknown, ServerResponse>
}

export class ProcessManager {
  readonly #options: ProcessManagerOptions
  readonly #token = randomBytes(16).toString('hex')
  /** All incarnations so far. The first has the number 1. */
  readonly #incarnations: Incarnation[] = []
  /** The current incarnation of each lane. */
  readonly #running = new Map<number, Incarnation>()
  readonly #spares: InstanceProcess[] = []
  readonly #amqpProxies: Promise<AmqpProxy>[] = []
  /** The number of further instances that the faults or the services are expected to start. */
  #expectedStarts = 0
  #infrastructure: Infrastructure = { amqpUrl: null, logins: [] }
  #httpProxy: LoopbackServer | null = null
  #importTimer: NodeJS.Timeout | undefined

  constructor(options: ProcessManagerOptions) {
    this.#options = options
  }

  /**
   * Starts the HTTP proxy, the processes of the initial instances, and the spares. A spare lets an
   * instance restart after the delay that the lab specifies, however slowly Node.js starts.
   */
  async prepare(): Promise<void> {
    const { coordinator, session } = this.#options.run
    const replicas = [...coordinator.deployment.replicas.values()].filter(
      ({ service }) => !service.component,
    )
    const countStarts = (fault: Fault) =>
      fault.kind === 'crash'
        ? replicas.filter((replica) => replicaMatchesTarget(replica, fault.target)).length
        : Number(fault.kind === 'start')
    const starts = session.faults.reduce((sum, fault) => sum + countStarts(fault), 0)
    const usesPlatform = Object.values(this.#options.inputs.services).some(({ imports }) =>
      imports.some(({ name }) => name === 'platform'),
    )
    this.#expectedStarts = usesPlatform ? Number.POSITIVE_INFINITY : starts
    this.#httpProxy = await listenOnLoopback(
      () => this.#token,
      (path, body, response) => this.#handleRequest(path, body, response),
    )
    this.#importTimer = setInterval(
      this.importJournal,
      importIntervalMs * this.#options.state.timeScale,
    )
    this.#addSpares(replicas.length + Math.min(maxSpares, this.#expectedStarts))
  }

  /** Resolves when the processes are ready to be assigned to instances. */
  async connect(infrastructure: Infrastructure): Promise<void> {
    this.#infrastructure = infrastructure
    await Promise.all(this.#spares.map(({ port, closed }) => Promise.race([port, closed])))
  }

  /** Resolves when the top-level code of an instance can get no further without the clock. */
  whenStarted(lane: number): Promise<unknown> {
    const incarnation = this.#running.get(lane)
    return Promise.race([incarnation?.started, incarnation?.process.closed])
  }

  start(spec: InstanceThreadSpec, proxy: InstanceThreadProxy): PostToThread {
    this.#addSpares(1)
    const process = this.#spares.shift()!
    if (this.#options.run.coordinator.now > 0) this.#replaceSpare()
    const incarnation: Incarnation = {
      spec,
      proxy,
      process,
      number: this.#incarnations.length + 1,
      started: process.waitFor('started'),
      configured: Promise.resolve(),
      openCalls: new Map(),
    }
    this.#incarnations.push(incarnation)
    this.#running.set(spec.lane, incarnation)
    incarnation.configured = this.#configure(incarnation)
    // The coordinator runs service events only from a macrotask.
    process.onJournalWritten = () => setImmediate(this.importJournal)
    void process.closed.then(() => setImmediate(() => this.#handleExit(incarnation)))
    return (bytes) => {
      const segments: unknown[] = []
      for (const message of decodeMessageBatch(bytes)) {
        if (message[0] === instanceMessageKinds.socket) segments.push(message.slice(1))
        else this.#route(incarnation, message)
      }
      if (segments.length > 0)
        this.#send(incarnation, { type: 'segments', text: encodeAsText(segments) })
    }
  }

  /** Kills the process of an instance that has crashed or stopped. */
  end(lane: number): void {
    this.#running.get(lane)?.process.signal('SIGKILL')
    this.#running.delete(lane)
  }

  setPaused(lane: number, isPaused: boolean): void {
    this.#running.get(lane)?.process.signal(isPaused ? 'SIGSTOP' : 'SIGCONT')
  }

  setSlowdown(lane: number, factor: number): void {
    const incarnation = this.#running.get(lane)
    if (incarnation !== undefined) this.#send(incarnation, { type: 'slow', factor })
  }

  sampleUtilisation(lane: number): number {
    return this.#running.get(lane)?.process.sampleUtilisation() ?? 0
  }

  readonly importJournal = (): void => {
    const { journalLog, run, onActivity } = this.#options
    const lines = journalLog.readNewLines()
    for (const line of lines) {
      const [number, records] = line.split(' ') as [string, string]
      const { proxy } = this.#incarnations[Number(number) - 1]!
      run.importer.importRecords(proxy, Buffer.from(records, 'base64'))
    }
    if (lines.length > 0) onActivity()
  }

  /** Asks the instances for their last records. Returns those that did not respond in time. */
  async finish(timeout: Promise<unknown>): Promise<InstanceThreadSpec[]> {
    const active = [...this.#running.values()].filter(({ proxy }) => !proxy.instance.paused)
    const unresponsive = new Set(active)
    const responses = active.map(async (incarnation) => {
      const { process } = incarnation
      const finished = process.waitFor('finished')
      this.#send(incarnation, { type: 'finish' })
      await Promise.race([finished, process.closed])
      unresponsive.delete(incarnation)
    })
    await Promise.race([Promise.all(responses), timeout])
    return [...unresponsive].map(({ spec }) => spec)
  }

  /** Kills all processes and closes the proxies. It can be called more than once. */
  async close(): Promise<void> {
    clearInterval(this.#importTimer)
    this.#running.clear()
    const processes = [...this.#spares, ...this.#incarnations.map(({ process }) => process)]
    for (const process of processes) process.signal('SIGKILL')
    await Promise.all(processes.map(({ closed }) => closed))
    this.#httpProxy?.close()
    for (const proxy of await Promise.all(this.#amqpProxies.splice(0))) proxy.close()
    // The exit handlers import the last records of each process.
    await new Promise(setImmediate)
    this.importJournal()
  }

  /** Starting a process disturbs the run, so a spare is replaced only if another may be needed. */
  #replaceSpare(): void {
    this.#expectedStarts--
    this.#addSpares(Math.min(maxSpares, this.#expectedStarts))
  }

  #addSpares(total: number): void {
    while (this.#spares.length < total)
      this.#spares.push(new InstanceProcess(this.#options, this.#options.state))
  }

  async #configure({ spec, process, proxy, number }: Incarnation): Promise<void> {
    const { runId, run, inputs, state, onProblem } = this.#options
    const { amqpUrl: brokerUrl, logins } = this.#infrastructure
    const module = inputs.services[getServiceFileStem(spec.service, spec.version)]!
    let amqpUrl: string | null = null
    if (brokerUrl !== null && usesBroker(module)) {
      const { importJournal } = this
      const onBrokerFailure = (message: string): void => {
        if (!run.coordinator.finished) onProblem({ code: 'died', message, service: spec.service })
      }
      const amqpProxy = startAmqpProxy({
        run,
        state,
        brokerUrl,
        lane: spec.lane,
        importJournal,
        onBrokerFailure,
      })
      this.#amqpProxies.push(amqpProxy)
      amqpUrl = (await amqpProxy).url
    }
    await process.port
    const { service, slowdownFactor } = proxy.instance
    const owner = service.hasOwnDisks ? spec.instance : spec.service
    const config = {
      runId,
      number,
      module,
      amqpUrl,
      slowdownFactor,
      token: this.#token,
      instanceSpec: spec,
      seed: inputs.seed,
      endMs: run.endMs,
      timeScale: state.timeScale,
      knobs: run.session.serviceKnobs,
      crashPoints: run.faultFlags.points,
      hasCpuCosts: service.getCpuCostMs !== null,
      httpProxyPort: this.#httpProxy!.port,
      database: logins.find((login) => login.service === owner) ?? null,
    }
    process.send({ type: 'configure', config })
  }

  #send({ configured, process }: Incarnation, command: InstanceCommand): void {
    void configured.then(() => process.send(command))
  }

  /** Sends a message from the coordinator to an instance. */
  #route(incarnation: Incarnation, message: readonly unknown[]): void {
    const [kind, id] = message
    const isOutcome = kind === instanceMessageKinds.settled || kind === instanceMessageKinds.refused
    const response = isOutcome ? incarnation.openCalls.get(id) : undefined
    if (response !== undefined) {
      incarnation.openCalls.delete(id)
      response.end(encodeMessage(message))
    } else if (kind === instanceMessageKinds.handle) void this.#forwardCall(incarnation, message)
    else this.#send(incarnation, { type: 'message', text: encodeAsText(message) })
  }

  async #forwardCall(incarnation: Incarnation, message: readonly unknown[]): Promise<void> {
    const port = await incarnation.process.port
    postOnLoopback(
      { port, token: this.#token, path: '/call', body: encodeMessage(message) },
      (body) => this.#importMessages(incarnation, body),
      // The connection breaks when the process exits, and the exit fails all of its calls.
      () => {},
    )
  }

  /** Handles a request from an instance, whose path is `/NUMBER/call` or `/NUMBER/cost/NAME`. */
  #handleRequest(path: string, body: Buffer, response: ServerResponse): void {
    const [, number, operation, name = ''] = path.split('/')
    const incarnation = this.#incarnations[Number(number) - 1]!
    if (operation === 'cost') {
      const { importer } = this.#options.run
      response.end(
        `${importer.computeCpuCostMs(incarnation.proxy, decodeURIComponent(name), body)}`,
      )
      return
    }
    response.flushHeaders()
    incarnation.openCalls.set(decodeMessage(body)[1], response)
    this.#importMessages(incarnation, body)
  }

  #importMessages({ proxy }: Incarnation, bytes: Uint8Array): void {
    this.importJournal()
    this.#options.run.importer.importMessages(proxy, bytes)
    this.#options.onActivity()
  }

  #handleExit(incarnation: Incarnation): void {
    const { spec, process } = incarnation
    const { run, onProblem } = this.#options
    this.importJournal()
    if (process.crashMessage !== null)
      this.#importMessages(incarnation, Buffer.from(process.crashMessage, 'base64'))
    else if (this.#running.get(spec.lane) === incarnation) onProblem(describeExit(spec, process))
    if (!this.#running.has(spec.lane)) run.coordinator.rows.trace.releaseThread(spec.lane)
  }
}

function describeExit(
  { instance, service }: InstanceThreadSpec,
  process: InstanceProcess,
): RunProblem {
  if (/out of memory/i.test(process.stderr)) {
    const message = `${instance} ran out of memory. Check for an array, map, or string that grows without bound.`
    return { code: 'memory', message, service }
  }
  const message = `The process of ${instance} exited unexpectedly (${process.exitStatus}). ${process.stderr}`
  return { code: 'died', message: message.trim(), service }
}
