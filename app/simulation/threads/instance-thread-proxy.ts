/**
 * Represents an instance thread in the coordinator. It executes the thread's requests and forwards
 * calls to the thread.
 */

import type { RunProblem, RunWarning } from '../../model/protocol/run-types.ts'
import { EventKind } from '../../model/trace/format.ts'
import type { PublishRequest } from '../engine/broker/publish-types.ts'
import type { ConsumedMessageInfo } from '../engine/broker/subscriber-types.ts'
import type { BrokerDeclaration } from '../engine/broker/topology-declarations.ts'
import type {
  ReplicaStartStopRequest,
  RpcCall,
  ServiceInstance,
} from '../engine/instances/instance.ts'
import {
  drainReplica,
  launchReplica,
  type ReplicaLaunchOptions,
} from '../engine/instances/launch-and-drain.ts'
import type { ProcessExit } from '../engine/instances/process-control.ts'
import { abortCall } from '../engine/rpc/abort-call.ts'
import type { CallFailure } from '../engine/rpc/call-types.ts'
import { sendRpcRequest } from '../engine/rpc/send-request.ts'
import { Deque } from '../engine/scheduler/deque.ts'
import { type ConsumerRegistration, registerLocalConsumer } from '../platform/sdk/messaging.ts'
import { decodeMessageBatch, type PostToThread, ThreadMessageBatcher } from './message-batcher.ts'
import {
  coordinatorMessageKinds,
  deserializeThreadError,
  findExitTurn,
  instanceMessageKinds,
  type SerializedThreadError,
} from './messages.ts'
import type { RealTimeSimulation } from './real-time-simulation.ts'
import { ConnectionRelay } from './remote-connections.ts'
import { BrokerSocketRelay } from './remote-sockets.ts'
import type { SharedFaultFlags } from './shared-fault-flags.ts'

/** The part of the coordinator that a proxy uses. */
interface CoordinatorContext extends RealTimeSimulation {
  readonly faultFlags: SharedFaultFlags
  /** The number of messages from all instances since the last sample. */
  messages: number
  /** Collects a service error that its thread has already written to the trace. */
  recordProblem(problem: RunProblem, thrown: boolean): void
}

interface Resolvers {
  readonly resolve: (value: unknown) => void
  readonly reject: (error: unknown) => void
}
const noLimit = Number.POSITIVE_INFINITY

/** Handles one kind of message from an instance thread. */
type MessageHandler = (proxy: InstanceThreadProxy, message: readonly unknown[]) => void
const messageHandlers: MessageHandler[] = []
messageHandlers[coordinatorMessageKinds.loaded] = (proxy) => proxy.isLoaded.resolve(undefined)
messageHandlers[coordinatorMessageKinds.started] = (proxy) => {
  proxy.hasStarted = true
}
messageHandlers[coordinatorMessageKinds.ready] = (proxy) => proxy.isReady.resolve(undefined)
messageHandlers[coordinatorMessageKinds.failed] = (proxy, [, error, span]) => {
  proxy.enter(span, 0)
  proxy.isReady.reject(deserializeThreadError(error as SerializedThreadError))
}
messageHandlers[coordinatorMessageKinds.handle] = (proxy, [, method, concurrency, line]) =>
  proxy.handle(method as string, concurrency as number, line as number)
messageHandlers[coordinatorMessageKinds.take] = (proxy, [, spec, key]) =>
  proxy.take(spec as ConsumerRegistration, key as number)
messageHandlers[coordinatorMessageKinds.call] = (proxy, message) => proxy.call(message)
messageHandlers[coordinatorMessageKinds.connection] = (proxy, message) =>
  proxy.connections.handle(message)
messageHandlers[coordinatorMessageKinds.packet] = (proxy, message) => proxy.sockets.handle(message)
messageHandlers[coordinatorMessageKinds.abort] = (proxy, [, id, isTimeout]) =>
  proxy.abort(id, isTimeout as boolean)
messageHandlers[coordinatorMessageKinds.send] = (proxy, [, id, spec, span, request, row, time]) => {
  proxy.enter(span, request)
  proxy.coordinator.rows.useReservedRow(row as number, time as number)
  proxy.send(id as number, spec as PublishRequest)
}
messageHandlers[coordinatorMessageKinds.declare] = (
  proxy,
  [, id, declaration, line, span, request],
) => {
  proxy.enter(span, request)
  proxy.declare(id as number, declaration as BrokerDeclaration, line as number)
}
messageHandlers[coordinatorMessageKinds.start] = (proxy, [, id, service, launchOptions, ...at]) => {
  const { coordinator } = proxy
  const caller = proxy.createPlatformCaller(id, at)
  launchReplica(
    coordinator,
    coordinator.deployment.service(service as string),
    launchOptions as ReplicaLaunchOptions,
    caller,
  )
}
messageHandlers[coordinatorMessageKinds.stop] = (proxy, [, id, name, drainUs, ...at]) => {
  const { coordinator } = proxy
  const caller = proxy.createPlatformCaller(id, at)
  drainReplica(
    coordinator,
    coordinator.deployment.replica(name as string)!,
    drainUs as number,
    caller,
  )
}
messageHandlers[coordinatorMessageKinds.done] = (proxy, [, id, value, span]) =>
  proxy.takeInvocation(id, span)?.resolve(value)
messageHandlers[coordinatorMessageKinds.threw] = (proxy, [, id, error, span]) =>
  proxy.takeInvocation(id, span)?.reject(deserializeThreadError(error as SerializedThreadError))
messageHandlers[coordinatorMessageKinds.crash] = (
  { coordinator, instance },
  [, reason, restartAfterUs, line, span, request, isRequested = false],
) => {
  coordinator.enter(instance, span as number, request as number)
  coordinator.processes.exit(instance, { reason, restartAfterUs, line, isRequested } as ProcessExit)
}
messageHandlers[coordinatorMessageKinds.listensForSigterm] = (proxy, [, listens]) =>
  proxy.coordinator.processes.setSigtermListener(
    proxy.instance,
    listens ? () => proxy.sendSigterm() : null,
  )
messageHandlers[coordinatorMessageKinds.keepAlive] = ({ coordinator, instance }, [, handle]) =>
  coordinator.processes.keepAlive(instance, handle as string)
messageHandlers[coordinatorMessageKinds.closeHttpServer] = (proxy, [, id]) =>
  proxy.closeHttpServer(id)
messageHandlers[coordinatorMessageKinds.reopenHttpServer] = ({ coordinator, instance }) =>
  coordinator.processes.reopenHttpServer(instance)
messageHandlers[coordinatorMessageKinds.closeHttpConnections] = (
  { coordinator, instance },
  [, scope],
) => coordinator.processes.closeHttpConnections(instance, scope as 'all' | 'idle')
messageHandlers[coordinatorMessageKinds.metric] = ({ coordinator }, [, kind, name, value]) =>
  coordinator.metrics[kind as 'count' | 'gauge' | 'observe'](name as string, value as number)
messageHandlers[coordinatorMessageKinds.problem] = ({ coordinator }, [, problem, thrown]) =>
  coordinator.recordProblem(problem as RunProblem, thrown as boolean)
messageHandlers[coordinatorMessageKinds.warning] = ({ coordinator }, [, key, warning]) =>
  coordinator.warnings.add(key as string, () => warning as RunWarning)
messageHandlers[coordinatorMessageKinds.end] = ({ coordinator }, [, problem]) =>
  coordinator.end(problem as RunProblem)

/** Creates a promise together with the functions that settle it. */
function createDeferred(): Resolvers & { promise: Promise<unknown> } {
  let resolve: Resolvers['resolve'] = () => {}
  let reject: Resolvers['reject'] = () => {}
  const promise = new Promise((onResolve, onReject) => {
    resolve = onResolve
    reject = onReject
  })
  return { promise, resolve, reject }
}

/** The coordinator's proxy for one incarnation of an instance. */
export class InstanceThreadProxy {
  readonly coordinator: CoordinatorContext
  readonly instance: ServiceInstance
  readonly connections: ConnectionRelay
  readonly sockets: BrokerSocketRelay
  readonly isLoaded = createDeferred()
  readonly isReady = createDeferred()
  /** Set when the top-level code can get no further without the clock. */
  hasStarted = false
  post: PostToThread = () => {}
  readonly #outbox = new ThreadMessageBatcher((bytes) => this.post(bytes))
  readonly #invoked = new Map<number, Resolvers & { request: number }>()
  /** The unsettled calls that have an `AbortSignal`, by ID. */
  readonly #abortable = new Map<unknown, RpcCall>()
  #invocations = 0

  constructor(coordinator: CoordinatorContext, instance: ServiceInstance) {
    this.coordinator = coordinator
    this.instance = instance
    this.connections = new ConnectionRelay(coordinator, instance)
    this.sockets = new BrokerSocketRelay(coordinator, instance, (message) => this.notify(message))
  }

  /** Resolves when the thread has started. */
  get loaded(): Promise<unknown> {
    return this.isLoaded.promise
  }
  /** Settles when the service's top-level code finishes. */
  get ready(): Promise<unknown> {
    return this.isReady.promise
  }

  boot(span: number): void {
    this.#outbox.push([instanceMessageKinds.go, span])
  }
  /** Builds the caller context for a platform request from this instance. */
  createPlatformCaller(id: unknown, at: readonly unknown[]): ReplicaStartStopRequest {
    const [line, span, request, row, time] = at as number[]
    this.enter(span, request)
    this.coordinator.rows.useReservedRow(row!, time!)
    const resolve = (name: string) => this.#sendResult(id, name)
    const reject = (failure: CallFailure) => this.#sendFailure(id, failure)
    const { instance } = this
    return { instance, line: line!, span: span!, request: request!, row: 0, resolve, reject }
  }
  sendSigterm(): void {
    this.#outbox.push([instanceMessageKinds.sigterm, this.coordinator.span])
  }
  closeHttpServer(id: unknown): void {
    this.coordinator.processes.closeHttpServer(this.instance, () => this.#sendResult(id, undefined))
  }
  notify(message: readonly unknown[]): void {
    this.#outbox.push(message)
  }
  notifyLeft(service: string, instance: string): void {
    this.#outbox.push([instanceMessageKinds.left, service, instance])
  }
  notifyJoined(service: string, instance: string, place: string): void {
    this.#outbox.push([instanceMessageKinds.joined, service, instance, place])
  }
  flush(): void {
    this.connections.flush(this.#outbox)
    this.#outbox.flush()
  }

  /** Processes a batch from the thread. Messages from a crashed instance are discarded. */
  receive(bytes: Uint8Array): void {
    this.handleMessages(decodeMessageBatch(bytes))
  }

  /** Like {@link receive}, for messages that are already decoded. */
  handleMessages(messages: readonly (readonly unknown[])[]): void {
    const { coordinator, instance } = this
    coordinator.faultFlags.recordProcessed(instance.lane, messages.length)
    coordinator.messages += messages.length
    // A batch counts as one turn, but an exit must not withdraw requests of earlier ones.
    const exitTurn = findExitTurn(messages)
    for (const [index, message] of messages.entries()) {
      if (index === 0 || index === exitTurn) coordinator.turn++
      if (!instance.alive) return
      if (coordinator.finished) {
        this.#handleLateMessage(message)
        continue
      }
      coordinator.awaits = 0
      coordinator.turns = 0
      coordinator.enter(instance, 0, 0)
      messageHandlers[message[0] as number]!(this, message)
      coordinator.drain()
      coordinator.rows.close()
    }
  }

  /** Reports errors and warnings that arrive after the run has ended. */
  #handleLateMessage([kind, first, second]: readonly unknown[]): void {
    const { coordinator, instance } = this
    if (kind === coordinatorMessageKinds.problem)
      coordinator.recordProblem(first as RunProblem, second as boolean)
    else if (kind === coordinatorMessageKinds.warning)
      coordinator.warnings.add(first as string, () => second as RunWarning)
    else if (kind === coordinatorMessageKinds.end) coordinator.end(first as RunProblem)
    else if (kind === coordinatorMessageKinds.threw)
      coordinator.failures.thrown(
        deserializeThreadError(second as SerializedThreadError),
        instance,
        '',
      )
  }

  /** Makes this instance current, with `span` as the cause and `request` as the request. */
  enter(span: unknown, request: unknown): void {
    this.coordinator.enter(this.instance, span as number, request as number)
  }

  takeInvocation(id: unknown, span: unknown): Resolvers | undefined {
    const pending = this.#invoked.get(id as number)
    this.#invoked.delete(id as number)
    if (pending !== undefined) this.enter(span, pending.request)
    return pending
  }

  /**
   * Invokes a handler in the thread and returns a promise of its result. The CPU cost is computed
   * here, because only the coordinator has the lab's definition.
   */
  #invoke(
    kind: number,
    handlerKey: unknown,
    name: string,
    payload: unknown,
    about: unknown,
  ): Promise<unknown> {
    const costMs = this.instance.service.getCpuCostMs?.(name, payload) ?? 0
    const { span, request } = this.coordinator
    const id = ++this.#invocations
    this.#outbox.push([kind, id, handlerKey, payload, about, span, request, costMs])
    return new Promise((resolve, reject) => {
      this.#invoked.set(id, { resolve, reject, request })
    })
  }

  handle(method: string, concurrency: number, line: number): void {
    const { coordinator, instance } = this
    instance.lastHandler = null
    instance.handlers.set(method, {
      method,
      name: coordinator.recorder.nameOf(method),
      line,
      run: (payload, from) =>
        this.#invoke(instanceMessageKinds.handle, method, method, payload, from),
      isCoroutine: false,
      takesCallerInfo: true,
      concurrency: concurrency < 0 ? noLimit : concurrency,
      active: 0,
      waiting: new Deque(),
      latency: coordinator.metrics.distribution(`${instance.service.name}.${method}`, 'latency'),
    })
  }

  take(spec: ConsumerRegistration, key: number): void {
    const run = (payload: unknown, message: ConsumedMessageInfo) =>
      this.#invoke(instanceMessageKinds.take, key, spec.name, payload, message)
    registerLocalConsumer(this.coordinator, this.instance, { ...spec, run })
  }

  call(message: readonly unknown[]): void {
    const [, id, target, method, payload, line, timeoutUs, span, request, row, time, hasSignal] =
      message
    const { coordinator, instance } = this
    this.enter(span, request)
    const to = coordinator.deployment.selectCallee(target as string)
    const call = coordinator.calls.take()
    call.from = instance
    call.fromLane = instance.lane
    call.to = to
    call.line = line as number
    call.method = method as string
    call.name = coordinator.recorder.nameOf(method as string)
    call.payload = payload
    call.sentAt = coordinator.now
    call.request = coordinator.request
    const peer = to?.lane ?? 0
    const at = line as number
    const { lane } = instance
    coordinator.rows.useReservedRow(row as number, time as number)
    call.sentRow = coordinator.record(
      EventKind.send,
      lane,
      peer,
      call.name,
      at,
      coordinator.span,
      coordinator.request,
      0,
    )
    const bytes = coordinator.payload(payload)
    call.resolve = (value) => this.#sendResult(id, value)
    call.reject = (failure) => this.#sendFailure(id, failure)
    if (hasSignal) {
      this.#abortable.set(id, call)
      call.onSettled = () => this.#abortable.delete(id)
    }
    sendRpcRequest(coordinator, call, target as string, bytes, timeoutUs as number)
  }

  abort(id: unknown, isTimeout: boolean): void {
    const call = this.#abortable.get(id)
    if (call !== undefined) abortCall(this.coordinator, call, isTimeout)
  }

  send(id: number, spec: PublishRequest): void {
    this.coordinator.messaging.send(
      this.instance,
      spec,
      () => this.#sendResult(id, undefined),
      (failure: CallFailure) => this.#sendFailure(id, failure),
    )
  }

  declare(id: number, declaration: BrokerDeclaration, line: number): void {
    const resolve = () => this.#sendResult(id, undefined)
    const reject = (failure: CallFailure) => this.#sendFailure(id, failure)
    this.coordinator.messaging.connections.declare(this.instance, {
      declaration,
      line,
      resolve,
      reject,
    })
  }

  #sendResult(id: unknown, value: unknown): void {
    this.#outbox.push([
      instanceMessageKinds.settled,
      id,
      value,
      this.coordinator.span,
      this.coordinator.request,
    ])
  }
  #sendFailure(id: unknown, failure: unknown): void {
    this.#outbox.push([
      instanceMessageKinds.refused,
      id,
      failure,
      this.coordinator.span,
      this.coordinator.request,
    ])
  }
}
