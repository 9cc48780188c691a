/** One life of an instance as the hub sees it: what it asks is done, what it is asked is sent. */

import type { Declaration } from '../engine/broker/declarations.ts'
import type { Sending } from '../engine/broker/outgoing-message.ts'
import type { MessageInfo } from '../engine/broker/subscriber.ts'
import { crash } from '../engine/faults/crash.ts'
import type { Asker, Instance } from '../engine/instances/instance.ts'
import { launch, retire, type Wish } from '../engine/instances/platform.ts'
import type { CallFailure } from '../engine/rpc/call-types.ts'
import { send } from '../engine/rpc/send-request.ts'
import { Deque } from '../engine/scheduler/deque.ts'
import type { Problem, Remark } from '../protocol/run.ts'
import { type Taking, take } from '../runtime/sdk/messaging.ts'
import { Kind } from '../trace/format.ts'
import type { Levers } from './control-flags.ts'
import { messagesIn, Outbox, type Post } from './message-batcher.ts'
import { errorAgain, type ThrownError, toHub, toInstance } from './messages.ts'
import type { WallSimulation } from './real-time-simulation.ts'

/** The run on threads, as the end of one of them knows it. */
interface HubRun extends WallSimulation {
  readonly levers: Levers
  /** Messages of all instances, for the rate that is shown. */
  messages: number
  /** An error of a service's code that its thread has already recorded. */
  noteProblem(problem: Problem, thrown: boolean): void
}

interface Waiting {
  readonly resolve: (value: unknown) => void
  readonly reject: (error: unknown) => void
}
const noLimit = Number.POSITIVE_INFINITY

/** What an instance's thread may ask for, by the kind of its message. */
type Obey = (remote: Remote, message: readonly unknown[]) => void
const obey: Obey[] = []
obey[toHub.loaded] = (remote) => remote.isLoaded.resolve(undefined)
obey[toHub.ready] = (remote) => remote.isReady.resolve(undefined)
obey[toHub.failed] = (remote, [, error, span]) => {
  remote.enter(span, 0)
  remote.isReady.reject(errorAgain(error as ThrownError))
}
obey[toHub.handle] = (remote, [, method, concurrency, line]) =>
  remote.handle(method as string, concurrency as number, line as number)
obey[toHub.take] = (remote, [, what, key]) => remote.take(what as Taking, key as number)
obey[toHub.call] = (remote, message) => remote.call(message)
obey[toHub.send] = (remote, [, id, what, span, request, row, time]) => {
  remote.enter(span, request)
  remote.hub.rows.into(row as number, time as number)
  remote.send(id as number, what as Sending)
}
obey[toHub.declare] = (remote, [, id, asked, line, span, request]) => {
  remote.enter(span, request)
  remote.declare(id as number, asked as Declaration, line as number)
}
obey[toHub.start] = (remote, [, id, service, wish, ...at]) => {
  const { hub } = remote
  const asker = remote.asker(id, at)
  launch(hub, hub.deployment.service(service as string), wish as Wish, asker)
}
obey[toHub.stop] = (remote, [, id, name, drainUs, ...at]) => {
  const { hub } = remote
  const asker = remote.asker(id, at)
  retire(hub, hub.deployment.replica(name as string)!, drainUs as number, asker)
}
obey[toHub.done] = (remote, [, id, value, span]) => remote.answered(id, span)?.resolve(value)
obey[toHub.threw] = (remote, [, id, error, span]) =>
  remote.answered(id, span)?.reject(errorAgain(error as ThrownError))
obey[toHub.crash] = ({ hub, instance }, [, why, restartAfterUs, line, span, request]) => {
  hub.enter(instance, span as number, request as number)
  crash(hub, instance, why as string, restartAfterUs as number, line as number)
}
obey[toHub.metric] = ({ hub }, [, kind, name, value]) =>
  hub.metrics[kind as 'count' | 'gauge' | 'observe'](name as string, value as number)
obey[toHub.problem] = ({ hub }, [, problem, thrown]) =>
  hub.noteProblem(problem as Problem, thrown as boolean)
obey[toHub.warning] = ({ hub }, [, key, remark]) =>
  hub.warnings.add(key as string, () => remark as Remark)
obey[toHub.end] = ({ hub }, [, problem]) => hub.end(problem as Problem)

/** A promise with what settles it. */
function latch(): Waiting & { promise: Promise<unknown> } {
  let resolve: Waiting['resolve'] = () => {}
  let reject: Waiting['reject'] = () => {}
  const promise = new Promise((yes, no) => {
    resolve = yes
    reject = no
  })
  return { promise, resolve, reject }
}

/** The hub's end of one life's thread. */
export class Remote {
  readonly hub: HubRun
  readonly instance: Instance
  readonly isLoaded = latch()
  readonly isReady = latch()
  post: Post = () => {}
  readonly #outbox = new Outbox((bytes) => this.post(bytes))
  readonly #invoked = new Map<number, Waiting & { request: number }>()
  #invocations = 0

  constructor(hub: HubRun, instance: Instance) {
    this.hub = hub
    this.instance = instance
  }

  /** Resolves when the thread is there. */
  get loaded(): Promise<unknown> {
    return this.isLoaded.promise
  }
  /** Settles with the top level of its code. */
  get ready(): Promise<unknown> {
    return this.isReady.promise
  }

  go(span: number): void {
    this.#outbox.push([toInstance.go, span])
  }
  /** This instance, as it asks the platform for something. */
  asker(id: unknown, at: readonly unknown[]): Asker {
    const [line, span, request, row, time] = at as number[]
    this.enter(span, request)
    this.hub.rows.into(row!, time!)
    const resolve = (name: string) => this.#settled(id, name)
    const reject = (failure: CallFailure) => this.#refused(id, failure)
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

  /** A batch has come from the thread; a dead instance's is not heard. */
  hear(bytes: Uint8Array): void {
    const { hub, instance } = this
    const messages = messagesIn(bytes)
    hub.levers.taken(instance.lane, messages.length)
    hub.messages += messages.length
    for (const message of messages) {
      if (!instance.alive) return
      if (hub.finished) {
        this.#afterwards(message)
        continue
      }
      hub.awaits = 0
      hub.turns = 0
      hub.enter(instance, 0, 0)
      obey[message[0] as number]!(this, message)
      hub.drain()
      hub.rows.close()
    }
  }

  /** The run is over; mistakes in what ran last are still told. */
  #afterwards([kind, first, second]: readonly unknown[]): void {
    const { hub, instance } = this
    if (kind === toHub.problem) hub.noteProblem(first as Problem, second as boolean)
    else if (kind === toHub.warning) hub.warnings.add(first as string, () => second as Remark)
    else if (kind === toHub.end) hub.end(first as Problem)
    else if (kind === toHub.threw)
      hub.failures.thrown(errorAgain(second as ThrownError), instance, '')
  }

  /** What follows is done by this instance, woken by `span`, for `request`. */
  enter(span: unknown, request: unknown): void {
    this.hub.enter(this.instance, span as number, request as number)
  }

  answered(id: unknown, span: unknown): Waiting | undefined {
    const waiting = this.#invoked.get(id as number)
    this.#invoked.delete(id as number)
    if (waiting !== undefined) this.enter(span, waiting.request)
    return waiting
  }

  /** Has the thread run a handler; what comes of it settles the promise. */
  #invoke(kind: number, what: unknown, payload: unknown, about: unknown): Promise<unknown> {
    const { span, request } = this.hub
    const id = ++this.#invocations
    this.#outbox.push([kind, id, what, payload, about, span, request])
    return new Promise((resolve, reject) => {
      this.#invoked.set(id, { resolve, reject, request })
    })
  }

  handle(method: string, concurrency: number, line: number): void {
    const { hub, instance } = this
    instance.lastHandler = null
    instance.handlers.set(method, {
      method,
      name: hub.recorder.nameOf(method),
      line,
      run: (payload, from) => this.#invoke(toInstance.handle, method, payload, from),
      isCoroutine: false,
      asksWho: true,
      concurrency: concurrency < 0 ? noLimit : concurrency,
      active: 0,
      waiting: new Deque(),
      latency: hub.metrics.distribution(`${instance.service.name}.${method}`, 'latency'),
    })
  }

  take(what: Taking, key: number): void {
    const run = (payload: unknown, message: MessageInfo) =>
      this.#invoke(toInstance.take, key, payload, message)
    take(this.hub, this.instance, { ...what, run })
  }

  call(message: readonly unknown[]): void {
    const [, id, target, method, payload, line, timeoutUs, span, request, row, time] = message
    const { hub, instance } = this
    this.enter(span, request)
    const to = hub.deployment.callee(target as string)
    const call = hub.calls.take()
    call.from = instance
    call.fromLane = instance.lane
    call.to = to
    call.line = line as number
    call.method = method as string
    call.name = hub.recorder.nameOf(method as string)
    call.payload = payload
    call.sentAt = hub.now
    call.request = hub.request
    const peer = to?.lane ?? 0
    const at = line as number
    const { lane } = instance
    hub.rows.into(row as number, time as number)
    call.sentRow = hub.record(Kind.send, lane, peer, call.name, at, hub.span, hub.request, 0)
    const bytes = hub.payload(payload)
    call.resolve = (value) => this.#settled(id, value)
    call.reject = (failure) => this.#refused(id, failure)
    send(hub, call, target as string, bytes, timeoutUs as number)
  }

  send(id: number, what: Sending): void {
    this.hub.messaging.send(
      this.instance,
      what,
      () => this.#settled(id, undefined),
      (failure: CallFailure) => this.#refused(id, failure),
    )
  }

  declare(id: number, asked: Declaration, line: number): void {
    const resolve = () => this.#settled(id, undefined)
    const reject = (failure: CallFailure) => this.#refused(id, failure)
    this.hub.messaging.connections.declare(this.instance, { asked, line, resolve, reject })
  }

  #settled(id: unknown, value: unknown): void {
    this.#outbox.push([toInstance.settled, id, value, this.hub.span, this.hub.request])
  }
  #refused(id: unknown, failure: unknown): void {
    this.#outbox.push([toInstance.refused, id, failure, this.hub.span, this.hub.request])
  }
}
