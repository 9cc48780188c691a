/**
 * Stands in for a service whose code is an outside program. Each start of an instance is one
 * process, whose connections and requests belong to that instance. The instance crashes here before
 * its process is killed, so nothing that the process sends in between has an effect.
 */
import { stringifyLosslessJson } from '../../../analysis/formats/lossless-json.ts'
import { type ProcessCommand, programLimits } from '../../../model/protocol/program-types.ts'
import type { ProgramInput } from '../../../model/sdk/orrery.d.ts'
import {
  findHttpResponse,
  formatHttpStatus,
  type HttpRequestMessage,
  type HttpResponseMessage,
  httpHandlerMethod,
  httpProtocol,
  isHttpRequest,
} from '../../../model/trace/http-message-payloads.ts'
import { getTableOwnerName } from '../../engine/database-interface.ts'
import { crashInstance } from '../../engine/faults/crash.ts'
import type { RpcCall, ServiceInstance } from '../../engine/instances/instance.ts'
import { stopInstance } from '../../engine/instances/launch-and-drain.ts'
import { bodySource, findBodySource } from '../../engine/rpc/body-types.ts'
import type { ResponseListener } from '../../engine/rpc/call-types.ts'
import { findHttpCall } from '../../engine/rpc/client-disconnect.ts'
import { StreamedRequestBody } from '../../engine/rpc/streamed-messages.ts'
import { ScheduledActionCode } from '../../engine/scheduler/event-action-codes.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { toByteString } from '../../engine/sockets/utf8.ts'
import { AbortController } from '../../platform/globals/abort.ts'
import { getRouteNamer } from '../../platform/sdk/fetch.ts'
import { type CallFunction, createRpcBindings } from '../../platform/sdk/rpc.ts'
import type { HandleFunction } from '../../platform/sdk/serve.ts'
import { findTargetService } from '../inputs/input-context.ts'
import { ProgramActivity } from './program-activity.ts'
import { relayToProgram, StreamedReply } from './program-streams.ts'

type Input<Kind extends ProgramInput['kind']> = Extract<ProgramInput, { kind: Kind }>

const badRequest = { protocol: httpProtocol, status: 400, headers: {} }
const largeUploadRefusal = `A streamed request to a program can have at most ${programLimits.uploadBytes >> 20} MB.`

/** A request that a process has received and not answered. */
interface OpenRequest {
  readonly caller: object
  readonly span: number
  readonly request: number
  readonly signature: string
  /** The method and the route, such as `POST /orders`. */
  readonly route: string
  /** Is null if the client is known to have stopped waiting, as for a delayed request. */
  awaitedCall: RpcCall | null
  readonly upload: StreamedRequestBody | undefined
  /** Present once the process has begun to stream its response. */
  reply?: StreamedReply
  respond(response: object): void
}

export interface ProgramProcess {
  readonly id: number
  readonly instance: ServiceInstance
  readonly activity: ProgramActivity
  /** Runs a task at once, or else when the instance resumes from a pause. */
  run(task: () => void): void
}

interface StandIn extends ProgramProcess {
  readonly call: CallFunction
  readonly requests: Map<number, OpenRequest>
  readonly calls: Map<number, AbortController>
  /** What the parent has last been told. */
  isPaused: boolean
  becomeReady(): void
}

export class ProgramService {
  readonly activity: ProgramActivity
  readonly #sim: Simulation
  readonly #handlers: readonly string[]
  readonly #processes: StandIn[] = []
  /** The processes that the parent has not been told to kill. */
  readonly #running = new Set<StandIn>()
  readonly #commands: ProcessCommand[] = []
  #lastRequest = 0

  constructor(sim: Simulation, handlers: readonly string[]) {
    this.#handlers = handlers
    this.#sim = sim
    this.activity = new ProgramActivity(sim)
  }

  get hasCommands(): boolean {
    const hasChanged = ({ instance, isPaused }: StandIn): boolean =>
      !instance.alive || instance.paused !== isPaused
    return this.#commands.length > 0 || [...this.#running].some(hasChanged)
  }

  takeCommands(): ProcessCommand[] {
    const commands = this.#commands.splice(0)
    for (const process of this.#running) {
      const { id, instance, isPaused } = process
      process.isPaused = instance.paused
      if (!instance.alive) {
        this.#running.delete(process)
        commands.push({ kind: 'kill', process: id })
      } else if (instance.paused !== isPaused) {
        commands.push({ kind: isPaused ? 'resume' : 'pause', process: id })
        this.activity.noteProgress()
      }
    }
    return commands
  }

  /** Returns undefined if the process has crashed. */
  find(id: number): ProgramProcess | undefined {
    const process = this.#processes[id - 1]
    return process?.instance.alive ? process : undefined
  }

  /** Replaces the top-level code of an instance. It finishes when the process is ready. */
  boot(instance: ServiceInstance, knobs: Readonly<Record<string, number | string>>): Promise<void> {
    const sim = this.#sim
    const { $call, $handle } = createRpcBindings(sim, instance)
    const process: StandIn = {
      id: this.#processes.length + 1,
      instance,
      activity: this.activity,
      call: $call as CallFunction,
      requests: new Map(),
      calls: new Map(),
      isPaused: false,
      becomeReady() {},
      run(task) {
        if (!instance.paused) task()
        else sim.scheduler.add(sim.now, ScheduledActionCode.callback, instance, task, null, 0, 0)
      },
    }
    this.#processes.push(process)
    this.#running.add(process)
    this.activity.noteStart(instance)
    const handle = $handle as HandleFunction
    handle(0, httpHandlerMethod, (message, caller) => this.#forward(process, message, caller!))
    for (const name of this.#handlers)
      handle(0, name, (payload, caller) => this.#forwardCall(process, name, payload, caller!))
    instance.onClientDisconnect = (caller) => {
      this.#noteTimeouts(process)
      for (const [call, open] of process.requests) {
        if (open.caller !== caller) continue
        open.upload?.abort()
        if (open.reply !== undefined) this.#hangUp(process, call)
      }
    }
    const { env = {}, database } = instance.service
    this.#commands.push({
      kind: 'start',
      process: process.id,
      instance: instance.name,
      database: database === null ? undefined : getTableOwnerName(instance),
      env,
      knobs,
    })
    return new Promise((resolve) => {
      process.becomeReady = resolve
    })
  }

  /** As in any live run, a handler of the SDK is `POST /NAME` with JSON. */
  #forwardCall(process: StandIn, name: string, payload: unknown, caller: object): Promise<unknown> {
    const message: HttpRequestMessage = {
      protocol: httpProtocol,
      method: 'POST',
      path: `/${encodeURIComponent(name)}`,
      headers: { 'content-type': 'application/json' },
      body: stringifyLosslessJson(payload ?? null),
    }
    const readResult = ({ status, body }: HttpResponseMessage): unknown => {
      if (status >= 200 && status < 300) return parseJson(body)
      throw new Error(`${formatHttpStatus(status)} ${body ?? ''}`.trim())
    }
    return this.#sim.nativeThen.call(this.#forward(process, message, caller), readResult)
  }

  #forward(process: StandIn, message: unknown, caller: object): Promise<object> {
    if (!isHttpRequest(message)) throw new TypeError('The program accepts only HTTP requests.')
    const source = findBodySource(message)
    const upload = source instanceof StreamedRequestBody ? source : undefined
    // The duplicate of a streamed request has no body.
    if (message.isStreamed && upload === undefined) return Promise.resolve(badRequest)
    const { span, request } = this.#sim
    const call = ++this.#lastRequest
    this.activity.noteReceivedWork()
    const copy = JSON.parse(JSON.stringify(message))
    this.#commands.push({ kind: 'request', process: process.id, call, message: copy })
    const signature = JSON.stringify([message.method, message.path, message.body])
    const awaitedCall = findAwaitedCall(process.instance, span)
    const route = getRouteNamer(process.instance.service).getName(
      message.method,
      message.path.split('?')[0]!,
    )
    const open = { caller, span, request, signature, route, awaitedCall, upload }
    return new Promise((respond) => {
      process.requests.set(call, { ...open, respond })
      upload?.accept(findHttpCall(process.instance, caller)!)
      if (upload !== undefined) this.#forwardUpload(process, call, upload)
    })
  }

  #forwardUpload(process: StandIn, call: number, upload: StreamedRequestBody): void {
    let totalBytes = 0
    upload.resume({
      onChunk: (bytes) => {
        if (!process.requests.has(call)) return false
        totalBytes += bytes.length
        if (totalBytes > programLimits.uploadBytes) {
          this.activity.noteRefusal(largeUploadRefusal)
          return false
        }
        const chunk = { process: process.id, call, bytes: toByteString(bytes) }
        this.#commands.push({ kind: 'chunk', ...chunk })
        return true
      },
      onEnd: () => this.#commands.push({ kind: 'end', process: process.id, call }),
      onError: () => this.#hangUp(process, call),
    })
  }

  /** A request still reaches the program after its timeout, as it would through a proxy. */
  #noteTimeouts({ requests }: StandIn): void {
    for (const open of requests.values()) {
      if (!open.awaitedCall?.settled) continue
      this.activity.noteTimeout(open.signature, open.awaitedCall.from !== null)
      open.awaitedCall = null
    }
  }

  /** Closes the connection of a streamed request or response whose client has gone. */
  #hangUp({ id, requests }: StandIn, call: number): void {
    const open = requests.get(call)
    if (open === undefined) return
    requests.delete(call)
    open.reply?.abandon()
    open.respond(badRequest)
    this.#commands.push({ kind: 'hangUp', process: id, call })
  }

  /** `listener` and `respond` receive the parts and the outcome of a call of the process. */
  apply(input: ProgramInput, listener: ResponseListener, respond: (outcome: object) => void): void {
    const process = this.find(input.process) as StandIn | undefined
    process?.run(() => {
      const sim = this.#sim
      sim.enter(process.instance, 0, 0)
      switch (input.kind) {
        case 'ready':
          this.activity.noteProgress()
          process.instance.onSigterm = () =>
            this.#commands.push({ kind: 'terminate', process: process.id })
          return process.becomeReady()
        case 'exit':
          if (process.instance.isLeaving) return stopInstance(sim, process.instance, input.reason)
          return crashInstance(sim, process.instance, input.reason, -1)
        case 'reply':
          return this.#reply(process, input)
        case 'chunk':
        case 'end':
          return this.#continueReply(process, input)
        case 'call':
          return this.#call(process, input, listener, respond)
        case 'abort':
          // A program usually closes its connection because of a timeout.
          return process.calls.get(input.call)?.abort({ name: 'TimeoutError' })
      }
    })
  }

  #reply(process: StandIn, { call, response, isStreamed }: Input<'reply'>): void {
    const { instance, requests } = process
    const open = requests.get(call)
    if (open === undefined) return
    this.#noteTimeouts(process)
    if (open.awaitedCall !== null) this.activity.noteTimelyResponse(open.signature)
    const sim = this.#sim
    sim.enter(instance, open.span, open.request)
    if (response === undefined) {
      requests.delete(call)
      if (findHttpCall(instance, open.caller) !== null)
        sim.processes.closeHttpRequest(instance, open.caller)
      else open.respond({ protocol: httpProtocol, status: 502, headers: {} })
      open.reply?.abandon()
      return
    }
    const { status = 200 } = response
    const isAccepted = status < 300
    this.activity.noteAnswer(isAccepted ? undefined : `${status} to ${open.route}`)
    if (isAccepted && !this.#passResponsePoint(instance, open.route)) return
    const head = { protocol: httpProtocol, ...response } as HttpResponseMessage
    if (!isStreamed) {
      requests.delete(call)
      open.respond(head)
      return
    }
    open.reply = new StreamedReply({ sim, instance }, open.caller, head, open.respond)
    // A service that leaves a stream has not timed out, whereas a load waits for its end.
    if (open.reply.hasSentHead && open.awaitedCall?.from) open.awaitedCall = null
    if (open.reply.isTooLate) this.#hangUp(process, call)
  }

  /** A success acknowledges its request. Returns false if the instance crashes first. */
  #passResponsePoint(instance: ServiceInstance, route: string): boolean {
    const { crashPoints, scheduler, now, span, request } = this.#sim
    const side = crashPoints.countCall(instance, 'response', route, 0)
    // The response is sent later in this event.
    const crash = (): void => crashPoints.crashAfterCall(instance)
    if (side === 2)
      scheduler.add(now, ScheduledActionCode.callback, null, crash, null, span, request)
    return side !== 1
  }

  #continueReply({ instance, requests }: StandIn, input: Input<'chunk' | 'end'>): void {
    const open = requests.get(input.call)
    if (open?.reply === undefined) return
    this.#sim.enter(instance, open.span, open.request)
    if (input.kind === 'chunk') open.reply.write(input)
    else {
      requests.delete(input.call)
      this.activity.noteProgress()
      open.reply.end()
    }
  }

  #call(
    process: StandIn,
    input: Input<'call'>,
    listener: ResponseListener,
    respond: (outcome: object) => void,
  ): void {
    const { instance, calls } = process
    const { to, call, request } = input
    const service = findTargetService(this.#sim, to)
    const { method, path } = request
    const handler = path.slice(1)
    const isSdkCall =
      method === 'POST' && service.allReplicas.some((it) => it.instance.handlers.has(handler))
    const name = isSdkCall ? handler : getRouteNamer(service).getName(method, path.split('?')[0]!)
    instance.service.callsThroughProxy = true
    const message = { protocol: httpProtocol, ...request } as HttpRequestMessage
    const payload = isSdkCall ? parseJson(request.body) : message
    const controller = new AbortController()
    const finish = (outcome: object): void => {
      calls.delete(call)
      this.activity.endWait(controller)
      respond(outcome)
    }
    const run = (task: () => void): void => {
      if (!instance.alive) return
      process.run(() => {
        this.#sim.enter(instance, 0, 0)
        task()
      })
    }
    const onResult = (value: unknown): void => {
      this.activity.noteNewConnection(instance, `http://${to}`)
      const source = findBodySource(value)
      if (isSdkCall) finish({ status: 'ok', body: JSON.stringify(value) })
      else if (source === undefined) finish(value as object)
      else {
        const { [bodySource]: _, ...head } = value as HttpResponseMessage & { [bodySource]: object }
        this.activity.endWait(controller)
        relayToProgram({ head, source, listener, run, finish })
      }
    }
    const onFailure = (error: { code?: string; message?: string; cause?: Error }): void => {
      const { code, cause = error } = error
      this.activity.noteLostConnection(instance, `http://${to}`)
      finish(findHttpResponse(cause) ?? { status: code, body: cause.message })
    }
    calls.set(call, controller)
    this.activity.noteWork()
    this.activity.beginWait(controller, instance, true)
    const response = process.call(0, to, name, payload, { signal: controller.signal })
    this.#sim.nativeThen.call(response as Promise<unknown>, onResult, onFailure)
  }
}

function findAwaitedCall(instance: ServiceInstance, span: number): RpcCall | null {
  let call = instance.calls
  while (call !== null && call.span !== span) call = call.next
  return call?.settled ? null : call
}

/** Invalid JSON stays text, which its receiver can report. */
function parseJson(text: string | undefined): unknown {
  try {
    return text === undefined ? undefined : JSON.parse(text)
  } catch {
    return text
  }
}
