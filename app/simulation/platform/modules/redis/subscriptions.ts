/**
 * The listeners of a client's subscriptions, which outlast a reconnection. As in node-redis, a call
 * that needs no command takes effect immediately, and any other call when Redis confirms it.
 */

import { asyncContext } from '../../../engine/async-context.ts'
import type { PublishedMessage } from '../../components/cache/session-commands.ts'
import { reportRefusal } from '../../report-refusal.ts'
import { redisWarnings } from './warnings.ts'

type Listener = (message: string, channel: string) => unknown
/**
 * `onSettled` runs before the next message. It gets the number of subscriptions, or null, and the
 * command adopts a rejection that it returns.
 */
type Send = (
  command: string,
  names: string[],
  onSettled: (count: number | null) => void | Promise<void>,
) => Promise<void>
/** The prefix of the commands: none for channels, and `P` for patterns. */
export type SubscriptionPrefix = '' | 'P'

export class Subscriptions {
  readonly listeners = { '': new Map<string, Set<Listener>>(), P: new Map<string, Set<Listener>>() }
  /** Counts the commands that unsubscribe from each channel, except for those that failed. */
  readonly #departures = new WeakMap<Set<Listener>, number>()
  readonly #send: Send
  readonly #warn: (message: string, line: number) => void
  #unconfirmed = 0

  constructor(send: Send, warn: (message: string, line: number) => void) {
    this.#send = send
    this.#warn = warn
  }

  get isActive(): boolean {
    return this.#unconfirmed + this.listeners[''].size + this.listeners.P.size > 0
  }

  add(
    prefix: SubscriptionPrefix,
    given: unknown,
    listener: unknown,
    usesBuffers: unknown,
  ): Promise<void> {
    if (typeof listener !== 'function') {
      throw new TypeError("Pass a listener, as in subscribe('news', (message) => {}).")
    }
    if (usesBuffers) {
      const message = 'Messages cannot be received as buffers in the simulation. Use strings.'
      throw reportRefusal(new TypeError(message))
    }
    const channels = this.listeners[prefix]
    const join = (name: string) =>
      channels.set(name, (channels.get(name) ?? new Set<Listener>()).add(listener as Listener))
    const missing: string[] = []
    for (const name of [given].flat() as string[]) {
      if (channels.has(name) && !this.#departures.get(channels.get(name)!)) join(name)
      else missing.push(name)
    }
    if (missing.length === 0) return Promise.resolve()
    this.#unconfirmed++
    return this.#send(`${prefix}SUBSCRIBE`, missing, (count) => {
      this.#unconfirmed--
      if (count !== null) missing.forEach(join)
    })
  }

  remove(prefix: SubscriptionPrefix, given: unknown, listener: unknown): Promise<void> {
    const channels = this.listeners[prefix]
    const { line } = asyncContext
    const listNames = () => (given ? ([given].flat() as string[]) : [...channels.keys()])
    const only = given && listener ? (listener as Listener) : null
    const isUnused = (name: string): boolean => {
      const listeners = channels.get(name)
      return !only || !listeners || listeners.size === Number(listeners.has(only))
    }
    const leave = (): void => {
      for (const name of listNames()) {
        if (isUnused(name)) channels.delete(name)
        else channels.get(name)!.delete(only!)
      }
    }
    const unused = listNames().filter(isUnused)
    if (given && unused.length === 0) {
      if (!only) return this.#refuse(redisWarnings.emptyUnsubscribe, line)
      return Promise.resolve(leave())
    }
    const leaving = unused.flatMap((name) => channels.get(name) ?? [])
    const countDepartures = (change: number): void => {
      for (const it of leaving) this.#departures.set(it, (this.#departures.get(it) ?? 0) + change)
    }
    countDepartures(1)
    return this.#send(`${prefix}UNSUBSCRIBE`, given ? unused : [], (count) => {
      if (count === null) return countDepartures(-1)
      const isAmbiguous = !given && count !== this.listeners[prefix ? '' : 'P'].size
      leave()
      return isAmbiguous ? this.#refuse(redisWarnings.subscriptionsDiffer, line) : undefined
    })
  }

  #refuse(message: string, line: number): Promise<never> {
    this.#warn(message, line)
    return Promise.reject(new Error(message))
  }

  /** Returns the commands that restore the subscriptions on a new connection. */
  listCommands(): [command: string, names: string[]][] {
    return Object.entries(this.listeners)
      .filter(([, { size }]) => size > 0)
      .map(([prefix, listeners]) => [`${prefix}SUBSCRIBE`, [...listeners.keys()]])
  }

  dispatch({ channel, message, pattern }: PublishedMessage): void {
    const listeners = this.listeners[pattern === undefined ? '' : 'P'].get(pattern ?? channel)
    for (const listener of listeners ?? []) listener(message, channel)
  }
}
