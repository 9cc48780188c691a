/** `publish`, `enqueue`, `subscribe` and `consume` of one life, wherever its broker is. */
import type { ExchangeSpec } from '../broker/exchanges.ts'
import { copy } from '../engine/copy.ts'
import type { BindingSpec, Declaration, QueueSpec } from '../engine/declarations.ts'
import { Deque } from '../engine/deque.ts'
import type { Instance } from '../engine/instance.ts'
import type { Sending } from '../engine/sending.ts'
import type { Simulation } from '../engine/simulation.ts'
import type { MessageInfo, Subscriber } from '../engine/subscriber.ts'
import { usOf } from '../engine/time.ts'
import { at0, never } from './located.ts'

type Handler = (payload: unknown, message: MessageInfo) => unknown
type PublishSettings = Omit<Sending, 'name' | 'queue' | 'payload' | 'line'>
/** As a service gives them. */
export interface ConsumeSettings {
  group?: string
  from?: 'start' | 'end'
  concurrency?: number
  prefetch?: number
  ackTimeoutMs?: number
  maxAttempts?: number
  retryDelayMs?: number
}
/** What a service asks to be given. */
export interface Taking {
  readonly name: string
  /** A queue's messages, not a topic's. */
  readonly queue: boolean
  readonly options: ConsumeSettings
  readonly line: number
  readonly run: Handler
}
/** The way to the broker. */
export interface Post {
  send(what: Sending): Promise<unknown>
  take(what: Taking): void
  declare(asked: Declaration, line: number): Promise<unknown>
}

/** Field by field: spread out of its options, each message would be of a shape of its own to V8. */
function sendingOf(
  name: string,
  queue: boolean,
  payload: unknown,
  line: number,
  options?: PublishSettings,
): Sending {
  const { key, headers, mandatory, persistent, id, timeoutMs } = options ?? {}
  return { name, queue, payload, line, key, headers, mandatory, persistent, id, timeoutMs }
}

/** The words, over a way to the broker. */
export function messageWords(
  sim: Simulation,
  instance: Instance,
  post: Post,
): Record<string, unknown> {
  const sender =
    (word: 'publish' | 'enqueue') =>
    (line: number, name: string, payload?: unknown, options?: PublishSettings) => {
      if (!instance.alive) return never()
      const side = sim.crashPoints.pass(instance, word, name, line)
      if (side === 1) return never()
      const sent = post.send(sendingOf(name, word === 'enqueue', payload, line, options))
      if (side === 2) sim.crashPoints.die(instance)
      return sent
    }
  const taker =
    (word: 'subscribe' | 'consume') =>
    (line: number, name: string, first: ConsumeSettings | Handler, second?: Handler) => {
      const run = typeof first === 'function' ? first : second
      const options = typeof first === 'function' ? {} : first
      if (typeof run !== 'function') {
        throw new TypeError(`${word}('${name}'): the last argument must be the handler, a function`)
      }
      if (instance.alive) post.take({ name, queue: word === 'consume', options, line, run })
    }
  const declarer = (of: (...given: never[]) => Declaration) =>
    function declare(line: number, ...given: unknown[]) {
      return instance.alive
        ? post.declare(copy(of(...(given as never[]))) as Declaration, line)
        : never()
    }
  const $exchange = declarer((name: string, exchange: ExchangeSpec) => ({ name, exchange }))
  const $queue = declarer((name: string, queue: QueueSpec = {}) => ({ name, queue }))
  const $bind = declarer((name: string, bind: string, by: BindingSpec = {}) => ({ name, bind, by }))
  const $unbind = declarer((name: string, unbind: string, by: BindingSpec = {}) => ({
    name,
    unbind,
    by,
  }))
  const $publish = sender('publish')
  const $enqueue = sender('enqueue')
  const $subscribe = taker('subscribe')
  const $consume = taker('consume')
  return {
    $exchange,
    exchange: at0($exchange),
    $queue,
    queue: at0($queue),
    $bind,
    bind: at0($bind),
    $unbind,
    unbind: at0($unbind),
    $publish,
    publish: at0($publish),
    $enqueue,
    enqueue: at0($enqueue),
    $subscribe,
    subscribe: at0($subscribe),
    $consume,
    consume: at0($consume),
  }
}

/** Makes an instance a consumer at the broker of its own simulation. */
export function take(sim: Simulation, instance: Instance, what: Taking): void {
  const { name, queue, options, line, run } = what
  const { core } = sim.messaging
  const { concurrency = 1, prefetch = concurrency } = options
  const consumer: Omit<Subscriber, 'session' | 'inFlight' | 'closed'> = {
    instance,
    nameId: sim.recorder.nameOf(name),
    line,
    run,
    concurrency: prefetch,
    atOnce: concurrency,
    working: 0,
    ahead: prefetch > concurrency ? new Deque() : null,
    ackTimeoutUs: usOf(options.ackTimeoutMs ?? 30_000),
    maxAttempts: options.maxAttempts ?? Number.POSITIVE_INFINITY,
    retryDelayUs: usOf(options.retryDelayMs ?? 100),
    fromStart: options.from === 'start',
  }
  const group = options.group ?? instance.service.name
  const place = queue ? core.queue(name) : core.bind(name, group, options.from === 'start')
  sim.messaging.connections.join(instance, { queue: place, consumer })
}
