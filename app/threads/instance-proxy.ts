/**
 * Represents an instance thread in the coordinator. It executes the thread's requests and forwards
 * calls to the thread.
 */

import type { Declaration } from '../engine/broker/declarations.ts'
import type { Sending } from '../engine/broker/outgoing-message.ts'
import type { MessageInfo } from '../engine/broker/subscriber.ts'
import { crash } from '../engine/faults/crash.ts'
import type { Asker, Instance } from '../engine/instances/instance.ts'
import { launch, retire, type Wish } from '../engine/instances/platform.ts'
import type { CallFailure } from '../engine/rpc/call-types.ts'
import { send } from '../engine/rpc/send-request.ts'
import { Deque } from '../engine/scheduler/deque.ts'
import type { Problem, RunWarning } from '../protocol/run.ts'
import { type Taking, take } from '../runtime/sdk/messaging.ts'
import { EventKind } from '../trace/format.ts'
import type { ControlFlags } from './control-flags.ts'
import { messagesIn, Outbox, type Post } from './message-batcher.ts'
import { errorAgain, type ThrownError, toHub, toInstance } from './messages.ts'
import type { WallSimulation } from './real-time-simulation.ts'

/** The part of the coordinator that a proxy uses. */
interface CoordinatorContext extends WallSimulation {
  readonly levers: ControlFlags
  /** The number of messages from all instances since the last sample. */
  messages: number
  /** Collects a service error that its thread has already written to the trace. */
  noteProblem(problem: Problem, thrown: boolean): void
}

interface Resolvers {
  readonly resolve: (value: unknown) => void
  readonly reject: (error: unknown) => void
}
const noLimit = Number.POSITIVE_INFINITY

/** Handles one kind of message from an instance thread. */
type MessageHandler = (proxy: Remote, message: readonly unknown[]) => void
const messageHandlers: MessageHandler[] = []
messageHandlers[toHub.loaded] = (proxy) => proxy.isLoaded.resolve(undefined)
messageHandlers[toHub.ready] = (proxy) => proxy.isReady.resolve(undefined)
messageHandlers[toHub.failed] = (proxy, [, error, span]) => {
  proxy.enter(span, 0)
  proxy.isReady.reject(errorAgain(error as ThrownError))
}
messageHandlers[toHub.handle] = (proxy, [, method, concurrency, line]) =>
  proxy.handle(method as string, concurrency as number, line as number)
messageHandlers[toHub.take] = (proxy, [, spec, key]) => proxy.take(spec as Taking, key as number)
messageHandlers[toHub.call] = (proxy, message) => proxy.call(message)
messageHandlers[toHub.send] = (proxy, [, id, spec, span, request, row, time]) => {
  proxy.enter(span, request)
  proxy.hub.rows.into(row as number, time as number)
  proxy.send(id as number, spec as Sending)
}
messageHandlers[toHub.declare] = (proxy, [, id, declaration, line, span, request]) => {
  proxy.enter(span, request)
  proxy.declare(id as number, declaration as Declaration, line as number)
}
messageHandlers[toHub.start] = (proxy, [, id, service, wish, ...at]) => {
  const { hub: coordinator } = proxy
  const caller = proxy.asker(id, at)
  launch(coordinator, coordinator.deployment.service(service as string), wish as Wish, caller)
}
messageHandlers[toHub.stop] = (proxy, [, id, name, drainUs, ...at]) => {
  const { hub: coordinator } = proxy
  const caller = proxy.asker(id, at)
  retire(coordinator, coordinator.deployment.replica(name as string)!, drainUs as number, caller)
}
messageHandlers[toHub.done] = (proxy, [, id, value, span]) =>
  proxy.answered(id, span)?.resolve(value)
messageHandlers[toHub.threw] = (proxy, [, id, error, span]) =>
  proxy.answered(id, span)?.reject(errorAgain(error as ThrownError))
messageHandlers[toHub.crash] = (
  { hub: coordinator, instance },
  [, reason, restartAfterUs, line, span, request],
) => {
  coordinator.enter(instance, span as number, request as number)
  crash(coordinator, instance, reason as string, restartAfterUs as number, line as number)
}
messageHandlers[toHub.metric] = ({ hub: coordinator }, [, kind, name, value]) =>
  coordinator.metrics[kind as 'count' | 'gauge' | 'observe'](name as string, value as number)
messageHandlers[toHub.problem] = ({ hub: coordinator }, [, problem, thrown]) =>
  coordinator.noteProblem(problem as Problem, thrown as boolean)
messageHandlers[toHub.warning] = ({ hub: coordinator }, [, key, warning]) =>
  coordinator.warnings.add(key as string, () => warning as RunWarning)
messageHandlers[toHub.end] = ({ hub: coordinator }, [, problem]) =>
  coordinator.end(problem as Problem)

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
export class Remote {
  readonly hub: CoordinatorContext
  readonly instance: Instance
  readonly isLoaded = createDeferred()
  readonly isReady = createDeferred()
  post: Post = () => {}
  readonly #outbox = new Outbox((bytes) => this.post(bytes))
  readonly #invoked = new Map<number, Resolvers & { request: number }>()
  #invocations = 0

  constructor(coordinator: CoordinatorContext, instance: Instance) {
    this.hub = coordinator
    this.instance = instance
  }

  /** Resolves when the thread has started. */
  get loaded(): Promise<unknown> {
    return this.isLoaded.promise
  }
  /** Settles when the service's top-level code finishes. */
  get ready(): Promise<unknown> {
    return this.isReady.promise
  }

  go(span: number): void {
    this.#outbox.push([toInstance.go, span])
  }
  /** Builds the caller context for a platform request from this instance. */
  asker(id: unknown, at: readonly unknown[]): Asker {
    const [line, span, request, row, time] = at as number[]
    this.enter(span, request)
    this.hub.rows.into(row!, time!)
    const resolve = (name: string) => this.#sendResult(id, name)
    const reject = (failure: CallFailure) => this.#sendFailure(id, failure)
    const { instance } = this
    return { instance, line: line!, span: span!, request: request!, row: 0, resolve, reject }
  }
  left(service: string, instance: string): void {
    this.#outbox.push([toInstance.left, service, instance])
  }
  joined(service: string, instance: string, place: string): void {
    this.#outbox.push([toInstance.joined, service, instance, place])
  }
  flush(): void {
    this.#outbox.flush()
  }

  /** Processes a batch from the thread. Messages from a crashed instance are discarded. */
  hear(bytes: Uint8Array): void {
    const { hub: coordinator, instance } = this
    const messages = messagesIn(bytes)
    coordinator.levers.taken(instance.lane, messages.length)
    coordinator.messages += messages.length
    for (const message of messages) {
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
    const { hub: coordinator, instance } = this
    if (kind === toHub.problem) coordinator.noteProblem(first as Problem, second as boolean)
    else if (kind === toHub.warning)
      coordinator.warnings.add(first as string, () => second as RunWarning)
    else if (kind === toHub.end) coordinator.end(first as Problem)
    else if (kind === toHub.threw)
      coordinator.failures.thrown(errorAgain(second as ThrownError), instance, '')
  }

  /** Makes this instance current, with `span` as the cause and `request` as the request. */
  enter(span: unknown, request: unknown): void {
    this.hub.enter(this.instance, span as number, request as number)
  }

  answered(id: unknown, span: unknown): Resolvers | undefined {
    const pending = this.#invoked.get(id as number)
    this.#invoked.delete(id as number)
    if (pending !== undefined) this.enter(span, pending.request)
    return pending
  }

  /** Invokes a handler in the thread and returns a promise of its result. */
  #invoke(kind: number, handlerKey: unknown, payload: unknown, about: unknown): Promise<unknown> {
    const { span, request } = this.hub
    const id = ++this.#invocations
    this.#outbox.push([kind, id, handlerKey, payload, about, span, request])
    return new Promise((resolve, reject) => {
      this.#invoked.set(id, { resolve, reject, request })
    })
  }

  handle(method: string, concurrency: number, line: number): void {
    const { hub: coordinator, instance } = this
    instance.lastHandler = null
    instance.handlers.set(method, {
      method,
      name: coordinator.recorder.nameOf(method),
      line,
      run: (payload, from) => this.#invoke(toInstance.handle, method, payload, from),
      isCoroutine: false,
      asksWho: true,
      concurrency: concurrency < 0 ? noLimit : concurrency,
      active: 0,
      waiting: new Deque(),
      latency: coordinator.metrics.distribution(`${instance.service.name}.${method}`, 'latency'),
    })
  }

  take(spec: Taking, key: number): void {
    const run = (payload: unknown, message: MessageInfo) =>
      this.#invoke(toInstance.take, key, payload, message)
    take(this.hub, this.instance, { ...spec, run })
  }

  call(message: readonly unknown[]): void {
    const [, id, target, method, payload, line, timeoutUs, span, request, row, time] = message
    const { hub: coordinator, instance } = this
    this.enter(span, request)
    const to = coordinator.deployment.callee(target as string)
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
    coordinator.rows.into(row as number, time as number)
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
    send(coordinator, call, target as string, bytes, timeoutUs as number)
  }

  send(id: number, spec: Sending): void {
    this.hub.messaging.send(
      this.instance,
      spec,
      () => this.#sendResult(id, undefined),
      (failure: CallFailure) => this.#sendFailure(id, failure),
    )
  }

  declare(id: number, declaration: Declaration, line: number): void {
    const resolve = () => this.#sendResult(id, undefined)
    const reject = (failure: CallFailure) => this.#sendFailure(id, failure)
    this.hub.messaging.connections.declare(this.instance, {
      asked: declaration,
      line,
      resolve,
      reject,
    })
  }

  #sendResult(id: unknown, value: unknown): void {
    this.#outbox.push([toInstance.settled, id, value, this.hub.span, this.hub.request])
  }
  #sendFailure(id: unknown, failure: unknown): void {
    this.#outbox.push([toInstance.refused, id, failure, this.hub.span, this.hub.request])
  }
}
