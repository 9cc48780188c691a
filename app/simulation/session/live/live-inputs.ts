/** Applies the inputs of a live run, as they arrive or from its recording. */

import { hasEnvelopes } from '../../../model/protobuf/rpc-bodies.ts'
import type {
  LiveActivity,
  LiveOutput,
  LiveResult,
  LiveSystem,
  ResponsePart,
} from '../../../model/protocol/live-types.ts'
import { setRunEpoch } from '../../../model/protocol/run-epoch.ts'
import {
  formatInputTitle,
  getInputProtocol,
  type InputResponse,
} from '../../../model/protocol/user-inputs.ts'
import type {
  LiveInput,
  LiveRecording,
  Load,
  ProgramInput,
  UserInput,
} from '../../../model/sdk/orrery.d.ts'
import type { HttpResponseMessage } from '../../../model/trace/http-message-payloads.ts'
import { readContentType } from '../../../model/trace/rpc-rows.ts'
import { msToUs } from '../../engine/instances/timers.ts'
import type { ResponseListener } from '../../engine/rpc/call-types.ts'
import { ScheduledActionCode } from '../../engine/scheduler/event-action-codes.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { toByteString } from '../../engine/sockets/utf8.ts'
import { InvalidInputError } from '../inputs/input-context.ts'
import type { InputSender } from '../inputs/input-sender.ts'
import { formatRequestBody } from '../inputs/send-call.ts'
import { openAmqpConnection } from './amqp-connection.ts'
import { AnswerLog, type AnswerPlace, extendHash } from './answer-log.ts'
import { KafkaConnection } from './kafka-connection.ts'
import {
  addTraffic,
  describeSystem,
  listLoadExamples,
  listMachines,
  switchMachine,
} from './live-system.ts'
import type { ConnectionContext, ConnectionData, OutsideConnection } from './outside-connection.ts'
import { ProgramChecks } from './program-checks.ts'
import { type ProgramProcess, ProgramService } from './program-service.ts'
import { RedisConnection } from './redis-connection.ts'
import { openSqlConnection } from './sql-connection.ts'

const connectors = {
  sql: openSqlConnection,
  redis: (context: ConnectionContext) => new RedisConnection(context),
  amqp: openAmqpConnection,
  kafka: (context: ConnectionContext) => new KafkaConnection(context),
}
const isBrokerProtocol = (protocol: string): boolean => protocol === 'amqp' || protocol === 'kafka'
/** The longest delay between retries that the verdicts allow for. */
const recoveryMs = 60_000
const maxBodyCharacters = 2_000

interface Client {
  connection?: OutsideConnection
  readonly protocol: keyof typeof connectors
  readonly process: ProgramProcess | undefined
  /** The latest command, or else the name of the server. */
  title: string
  /** The hash of everything that the client has received. */
  hash: number
  /** The place of the first output since its latest input. */
  answered?: AnswerPlace | undefined
}

interface OpenRequest {
  hangUp(): void
  /** True once the client has gone, so that the end of the call is no failure of the system. */
  isAbandoned?: boolean
  /** Present once the response is streaming. */
  reportRead?: (bytes: number) => void
}

function abandon(request: OpenRequest | undefined): void {
  if (request === undefined) return
  request.isAbandoned = true
  request.hangUp()
}

export interface LiveScenario {
  readonly endMs: number
  /** Each call returns new loads, because a load can remember what it has sent. */
  createLoads(): readonly Load[]
}

export class LiveInputs {
  readonly recording: LiveRecording
  /** Both are present if an outside program replaces a service. */
  readonly program: ProgramService | undefined
  readonly programChecks: ProgramChecks | undefined
  readonly #sim: Simulation
  readonly #sender: InputSender
  readonly #scenario: LiveScenario
  readonly #examples: LiveSystem['examples']
  readonly #clients = new Map<number, Client>()
  /** The client that waits for the response to a request, by the index of its input. */
  readonly #receivers = new Map<number, number>()
  /** The requests whose responses have not ended, by the index of their inputs. */
  readonly #requests = new Map<number, OpenRequest>()
  readonly #activity: LiveActivity[] = []
  readonly #answers = new AnswerLog()
  /** Null while a recording is repeated. */
  #output: Omit<LiveOutput, 'commands'> | null = null
  #next = 0

  constructor(
    sim: Simulation,
    sender: InputSender,
    recording: LiveRecording,
    scenario: LiveScenario,
  ) {
    this.#sim = sim
    this.#sender = sender
    this.#scenario = scenario
    // Host objects must not reach lab code.
    this.recording = JSON.parse(JSON.stringify(recording))
    const { program, checks } = this.recording
    this.program = program && new ProgramService(sim, program.handlers ?? [])
    this.programChecks = program && new ProgramChecks(program.service, checks)
    this.#examples = program ? [] : listLoadExamples(scenario.createLoads())
    sim.beforeStep = () => this.#scheduleIfDue()
  }

  /** The time of the next event or input. */
  get nextUs(): number {
    return Math.min(this.#nextInputUs, this.#sim.scheduler.peekTime())
  }

  get #nextInputUs(): number {
    const input = this.recording.inputs[this.#next]
    return input === undefined ? Number.POSITIVE_INFINITY : msToUs(input.atMs)
  }

  /** Whether something waits to be passed to a client. */
  get hasMessages(): boolean {
    return Boolean(this.#output?.messages.length || this.program?.hasCommands)
  }

  get system(): LiveSystem {
    return { ...describeSystem(this.#sim), examples: this.#examples }
  }

  get machines(): Record<string, boolean> {
    return listMachines(this.#sim)
  }

  /** Only text enters the realm. */
  add(json: string, client?: number): void {
    const index = this.recording.inputs.push(JSON.parse(json)) - 1
    if (client !== undefined) this.#receivers.set(index, client)
  }

  /** Returns the index of the request for whose response a client waits. */
  findRequest(client: number | undefined): number | undefined {
    return [...this.#receivers].find(([, receiver]) => receiver === client)?.[0]
  }

  /** Marks the run as live, so that it keeps what its clients must receive. */
  collectOutput(): void {
    this.#output = { messages: [], answers: [], activity: [] }
  }

  takeOutput(): LiveOutput {
    const { messages = [], answers = [], activity = [] } = this.#output ?? {}
    return {
      messages: messages.splice(0),
      answers: answers.splice(0),
      activity: activity.splice(0),
      commands: this.program?.takeCommands() ?? [],
    }
  }

  /** An input follows all events at the same time, so a live run and its replay have one order. */
  #scheduleIfDue(): void {
    const { scheduler } = this.#sim
    const atUs = Math.max(this.#nextInputUs, scheduler.now)
    if (atUs >= scheduler.peekTime()) return
    const index = this.#next++
    const apply = (): void => {
      const input = this.recording.inputs[index]!
      try {
        this.#apply(input, index)
      } catch (error) {
        if (!(error instanceof InvalidInputError)) throw error
        this.#list('notice', '', error.message)
        if (input.kind === 'open') this.#hangUp(input.connection, error.message)
      }
    }
    scheduler.add(atUs, ScheduledActionCode.callback, null, apply, null, 0, 0)
  }

  #apply(input: LiveInput, index: number): void {
    switch (input.kind) {
      case 'send':
        this.#send(input, index)
        break
      case 'ready':
      case 'exit':
      case 'reply':
      case 'chunk':
      case 'end':
      case 'call':
      case 'abort':
        this.#applyToProgram(input, index)
        break
      case 'date':
        setRunEpoch(input.epochMs)
        break
      case 'open':
        this.#open(input, index)
        break
      case 'leave':
        abandon(this.#requests.get(input.input))
        break
      case 'read':
        this.#requests.get(input.input)?.reportRead?.(input.bytes)
        break
      case 'cancel':
        this.#clients.get(input.connection)?.connection?.cancel?.()
        break
      case 'data':
      case 'close':
        this.#continue(input, index)
        break
      case 'crash':
      case 'restart':
        switchMachine(this.#sim, input.kind, input.target)
        this.#list(input.kind, input.target, '')
        break
      case 'traffic':
        addTraffic(this.#sim, this.#scenario.createLoads(), this.#scenario.endMs)
        this.#list('traffic', '', '')
        break
      case 'stop':
        for (const request of this.#requests.values()) if (request.reportRead) abandon(request)
        for (const id of this.#clients.keys()) this.#hangUp(id, 'the live run has ended')
    }
  }

  #continue(input: ConnectionData | Extract<LiveInput, { kind: 'close' }>, index: number): void {
    const client = this.#clients.get(input.connection)
    if (client === undefined || client.process?.instance.alive === false) return
    const { process, protocol } = client
    this.#recordAnswer(index, client.hash, client.answered ?? this.#locate(client.title))
    client.answered = undefined
    const apply = (): void => {
      if (input.kind === 'close') this.#hangUp(input.connection, '')
      else client.connection?.write(input)
    }
    process?.activity.beginWait(client, process.instance, !isBrokerProtocol(protocol))
    if (process === undefined) apply()
    else process.run(apply)
  }

  #applyToProgram(input: ProgramInput, index: number): void {
    const title = input.kind === 'call' ? `${input.request.method} ${input.request.path}` : ''
    this.#recordAnswer(index, 0, this.#locate(title))
    this.program?.apply(input, this.#createResponseListener(index), (outcome) => {
      const { status, body } = outcome as { status: unknown; body?: string }
      this.#recordAnswer(index, extendHash(0, `${status} ${body}`), this.#locate(title))
      this.#respond(index, outcome)
    })
  }

  #respond(index: number, message: object): void {
    const client = this.#receivers.get(index)
    if (client !== undefined) this.#output?.messages.push([client, message])
    this.#receivers.delete(index)
    this.#requests.delete(index)
  }

  #createResponseListener(
    index: number,
    onHead?: (head: HttpResponseMessage) => void,
  ): ResponseListener {
    const sendPart = (part: Omit<ResponsePart, 'partOf'>): void => {
      const client = this.#receivers.get(index)
      if (client !== undefined) this.#output?.messages.push([client, { partOf: index, ...part }])
    }
    return {
      onSent: (hangUp) => this.#requests.set(index, { hangUp }),
      onHead: (head, reportRead) => {
        this.#requests.get(index)!.reportRead = reportRead
        onHead?.(head)
        sendPart({ head })
      },
      onChunk: (bytes) => sendPart({ bytes: toByteString(bytes) }),
    }
  }

  #send(input: UserInput, index: number): void {
    const title = formatInputTitle(input)
    const entry = this.#listInput(input)
    this.#recordAnswer(index, 0, this.#locate(title))
    const onResponse = (
      { status, rpcStatus, body, event }: InputResponse,
      http?: HttpResponseMessage,
    ): void => {
      // The client of a stream usually leaves first, and the stream then keeps its status.
      const isAbandoned = status === 'lost' && this.#requests.get(index)?.isAbandoned
      this.#update({
        ...entry,
        event,
        status: isAbandoned ? (this.#activity[entry.id]!.status ?? 'aborted') : String(status),
        ...(rpcStatus && { rpcStatus }),
        body,
      })
      this.#recordAnswer(index, extendHash(0, `${status} ${body}`), this.#locate(title))
      this.#respond(index, http ?? { status, body })
    }
    const listener = this.#createResponseListener(index, (head) => {
      // The status of an RPC follows its last message.
      if (!hasEnvelopes(readContentType(head)))
        this.#update({ ...entry, status: String(head.status) })
    })
    this.#sender.send({ input, event: 0 }, onResponse, listener)
  }

  #open(
    {
      connection: id,
      protocol,
      to,
      options,
      process: processId,
    }: Extract<LiveInput, { kind: 'open' }>,
    index: number,
  ): void {
    const process = processId === undefined ? undefined : this.program?.find(processId)
    if (processId !== undefined && process === undefined) return
    const client: Client = { protocol, process, title: to, hash: 0 }
    process?.activity.beginWait(client, process.instance, !isBrokerProtocol(protocol))
    if (protocol === 'sql') process?.activity.noteDatabaseConnection()
    this.#clients.set(id, client)
    this.#recordAnswer(index, 0, this.#locate(to))
    client.connection = connectors[protocol]({
      sim: this.#sim,
      lane: process?.instance.lane ?? this.#sender.lane,
      process,
      to,
      options,
      emit: (message) => {
        if (!this.#clients.has(id)) return
        if (client.hash === 0) process?.activity.noteNewConnection(process.instance, protocol)
        process?.activity.endWait(client)
        client.hash = extendHash(client.hash, JSON.stringify(message, omitUncomparedFields))
        client.answered ??= this.#locate(client.title)
        this.#recordAnswer(index, client.hash, client.answered)
        this.#output?.messages.push([id, message])
      },
      hangUp: (reason, code) => this.#hangUp(id, reason, code),
      // What a program does is in the trace, like the work of any other service.
      notify: (text) => {
        if (process === undefined) this.#list('notice', to, text)
      },
      begin: (fields) => {
        if (process !== undefined) return () => {}
        const input: UserInput = { kind: 'send', atMs: this.#sim.now / 1000, to, ...fields }
        const entry = this.#listInput(input)
        if (!isBrokerProtocol(protocol)) client.title = entry.title
        this.#sender.begin({ input, event: 0 })
        return (status, body = '') => this.#update({ ...entry, status, body })
      },
    })
  }

  #hangUp(id: number, closed: string, code?: string): void {
    const client = this.#clients.get(id)
    if (!this.#clients.delete(id)) return
    this.#output?.messages.push([id, { closed, code }])
    const { connection, process, protocol } = client!
    process?.activity.endWait(client!)
    if (closed !== '') process?.activity.noteLostConnection(process.instance, protocol)
    connection?.close()
  }

  #locate(title: string): AnswerPlace {
    return { atMs: this.#sim.now / 1000, event: this.#sim.recorder.count, title }
  }

  #recordAnswer(index: number, hash: number, place: AnswerPlace): void {
    if (this.#output === null) this.#answers.set(index, hash, place)
    else this.#output.answers.push([index, hash])
  }

  #listInput(input: UserInput): LiveActivity {
    const title = formatInputTitle({
      method: `${formatInputTitle(input)} ${formatRequestBody(input)}`,
    })
    return this.#list(getInputProtocol(input), input.to, title)
  }

  #list(kind: LiveActivity['kind'], to: string, title: string): LiveActivity {
    const { now, recorder } = this.#sim
    const entry = {
      id: this.#activity.length,
      atMs: now / 1000,
      kind,
      to,
      title,
      event: recorder.count + 1,
    }
    this.#update(entry)
    return entry
  }

  #update(entry: LiveActivity): void {
    const { body = '' } = entry
    const shortened =
      body.length > maxBodyCharacters
        ? { ...entry, body: `${body.slice(0, maxBodyCharacters)}…` }
        : entry
    this.#activity[entry.id] = shortened
    this.#output?.activity.push(shortened)
  }

  /** Call this after the last event. */
  getResult(): LiveResult {
    const { inputs, answers } = this.recording
    // A recording loses its answers when placeholders replace its credentials.
    const needsAnswers = this.#output === null && answers.length === 0 && inputs.length > 0
    const divergence = needsAnswers ? undefined : this.#answers.findDivergence(answers)
    const program = this.program && {
      ...this.program.activity.getResult(),
      omittedChecks: this.programChecks!.omitted,
    }
    const unfinished = program ? undefined : this.#findUnfinishedWork()
    return {
      activity: this.#activity,
      ...(divergence && { divergence }),
      ...(unfinished && { unfinished }),
      ...(program && { program }),
      ...(needsAnswers && { answers: this.#answers.listHashes(inputs.length) }),
    }
  }

  #findUnfinishedWork(): string | undefined {
    const { inputs, endMs } = this.recording
    const [down] = Object.entries(this.machines).find(([, isUp]) => !isUp) ?? []
    if (down !== undefined) return `${down} was down`
    if (inputs.at(-1)?.kind !== 'stop') return 'it had no time to finish its work'
    if (inputs.some(({ kind, atMs }) => kind === 'traffic' && atMs + this.#scenario.endMs > endMs))
      return "the scenario's traffic had not finished"
    if (inputs.some(({ kind, atMs }) => kind === 'restart' && atMs + recoveryMs > endMs))
      return 'retries after your restart may still have been due'
    const busy = [...this.#sim.messaging.core.queues].find(
      ([, queue]) => queue.unacknowledged.size > 0,
    )
    return busy && `the consumers of ${busy[0]} were still working`
  }
}

/** The ID of a table changes if an edit creates another before it. Older runs lack the others. */
const uncomparedFields = ['tableID', 'asynchronousMessages', 'progress', 'partialResult']

const omitUncomparedFields = (key: string, value: unknown): unknown =>
  uncomparedFields.includes(key) ? undefined : value
