/** `publish`, `enqueue`, `subscribe` and `consume` of one life, wherever its broker is. */

import type { BindingSpec, Declaration, QueueSpec } from '../../engine/broker/declarations.ts'
import type { ExchangeSpec } from '../../engine/broker/exchanges.ts'
import type { Sending } from '../../engine/broker/outgoing-message.ts'
import type { MessageInfo, Subscriber } from '../../engine/broker/subscriber.ts'
import type { Instance } from '../../engine/instances/instance.ts'
import { usOf } from '../../engine/instances/timers.ts'
import { copy, NotPlainDataError } from '../../engine/network/clone-payload.ts'
import { Deque } from '../../engine/scheduler/deque.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { type CallSite, describeValue, warn } from './call-site.ts'
import {
  bindingOptions,
  consumeOptions,
  exchangeOptions,
  publishOptions,
  queueOptions,
  subscribeOptions,
} from './option-schemas.ts'
import { at0, never } from './source-line.ts'
import {
  checkArgument,
  checkOptions,
  copyArgument,
  explainCopyError,
  type OptionRules,
  rules,
} from './validate-arguments.ts'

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
  return {
    name,
    queue,
    payload,
    line,
    key: snapshot(key),
    headers: snapshot(headers),
    mandatory,
    persistent,
    id: snapshot(id),
    timeoutMs,
  }
}

/** Copies plain data, because the broker reads it later. Other values have had a warning. */
function snapshot<T>(value: T): T {
  try {
    return copy(value) as T
  } catch (error) {
    if (!(error instanceof NotPlainDataError)) throw error
    return value
  }
}

/** Checks and copies the options of a declaration, which the broker keeps. */
function copyOptions<T extends object>(site: CallSite, known: OptionRules, given?: T): T {
  const options = checkOptions(site, known, given) ?? {}
  // Each option is tried by itself first, so that an error names it.
  for (const [name, value] of Object.entries(options)) copyArgument(site, `options.${name}`, value)
  return copyArgument(site, 'options', options) as T
}

/** Selects the known options, because unknown ones may hold values that cannot cross threads. */
function pickConsumeSettings(options: ConsumeSettings = {}): ConsumeSettings {
  const names = [...subscribeOptions.rules.keys()] as (keyof ConsumeSettings)[]
  return Object.fromEntries(names.map((name) => [name, options[name]]))
}

/** The words, over a way to the broker. */
export function messageWords(
  sim: Simulation,
  instance: Instance,
  post: Post,
): Record<string, unknown> {
  const siteOf = (name: string, line: number): CallSite => ({ sim, instance, name, line })
  const sender =
    (word: 'publish' | 'enqueue') =>
    (line: number, to: string, payload?: unknown, settings?: PublishSettings) => {
      if (!instance.alive) return never()
      const site = siteOf(word, line)
      const isQueue = word === 'enqueue'
      const name = checkArgument(site, isQueue ? 'queue' : 'topic', rules.name, to)
      const options = checkOptions(site, publishOptions, settings)
      const side = sim.crashPoints.pass(instance, word, name, line)
      if (side === 1) return never()
      let sent: Promise<unknown>
      try {
        sent = post.send(sendingOf(name, isQueue, payload, line, options))
      } catch (error) {
        throw explainCopyError(site, 'payload', error)
      }
      if (side === 2) sim.crashPoints.die(instance)
      return sent
    }
  const taker =
    (word: 'subscribe' | 'consume') =>
    (line: number, from: string, ...rest: [ConsumeSettings | Handler, Handler?]) => {
      const site = siteOf(word, line)
      const queue = word === 'consume'
      const name = checkArgument(site, queue ? 'queue' : 'topic', rules.name, from)
      const [first, second] = rest
      const hasOptions = typeof first !== 'function' && rest.length > 1
      const run = checkArgument(site, 'handler', rules.function, hasOptions ? second : first)
      if (!hasOptions && second !== undefined) {
        const advice = 'It is ignored. Pass the options before the handler.'
        const problem = `options must be the second argument, but received ${describeValue(second)} after the handler.`
        warn(site, 'order', () => `${problem} ${advice}`)
      }
      const known = queue ? consumeOptions : subscribeOptions
      const options = pickConsumeSettings(hasOptions ? checkOptions(site, known, first) : {})
      if (instance.alive) post.take({ name, queue, options, line, run: run as Handler })
    }
  const declarer =
    <Given extends unknown[]>(word: string, of: (site: CallSite, ...given: Given) => Declaration) =>
    (line: number, ...given: Given) => {
      if (!instance.alive) return never()
      const site = siteOf(word, line)
      return post.declare(of(site, ...given), line)
    }
  const $exchange = declarer('exchange', (site, name: string, options?: ExchangeSpec) => ({
    name: checkArgument(site, 'name', rules.name, name),
    // The broker refuses a declaration without a type and lists the types in its error.
    exchange: copyOptions(site, exchangeOptions, options),
  }))
  const $queue = declarer('queue', (site, name: string, options?: QueueSpec) => ({
    name: checkArgument(site, 'name', rules.name, name),
    queue: copyOptions(site, queueOptions, options),
  }))
  const $bind = declarer('bind', (site, to: string, exchange: string, options?: BindingSpec) => ({
    name: checkArgument(site, 'to', rules.name, to),
    bind: checkArgument(site, 'exchange', rules.name, exchange),
    by: copyOptions(site, bindingOptions, options),
  }))
  const $unbind = declarer('unbind', (site, to: string, from: string, options?: BindingSpec) => ({
    name: checkArgument(site, 'to', rules.name, to),
    unbind: checkArgument(site, 'exchange', rules.name, from),
    by: copyOptions(site, bindingOptions, options),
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
