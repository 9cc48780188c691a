/**
 * The listeners of `process` or of an HTTP server. Loading `node:events` for them would slow down
 * the start of most instances that use a library.
 */
import { assertCallbackArgument } from '../globals/node-errors.ts'

type Listener = (...args: unknown[]) => unknown

interface Entry {
  readonly event: string
  readonly listener: Listener
  readonly isOnce: boolean
}

export class ListenerTable {
  /** Replaced instead of modified. It is public so that a meter can count its memory. */
  entries: readonly Entry[] = []
  readonly #target: object
  readonly #onChange: (event: string) => void

  /** Gives `target` the methods of an emitter. */
  constructor(target: object, onChange: (event: string) => void) {
    this.#target = target
    this.#onChange = onChange
    const createAdd =
      (isOnce: boolean, isFirst = false) =>
      (event: string, listener: Listener) =>
        this.add({ event, listener, isOnce }, isFirst)
    const off = (event: string, listener: Listener): object =>
      this.#remove(
        this.#list(event)
          .filter((entry) => entry.listener === listener)
          .slice(-1),
      )
    const listeners = (event: string) => this.#list(event).map(({ listener }) => listener)
    let maxListeners = 10
    Object.assign(target, {
      on: createAdd(false),
      addListener: createAdd(false),
      once: createAdd(true),
      prependListener: createAdd(false, true),
      prependOnceListener: createAdd(true, true),
      off,
      removeListener: off,
      removeAllListeners: (event?: string) =>
        this.#remove(event === undefined ? this.entries : this.#list(event)),
      listeners,
      rawListeners: listeners,
      eventNames: () => [...new Set(this.entries.map(({ event }) => event))],
      getMaxListeners: () => maxListeners,
      setMaxListeners: (count: number) => {
        maxListeners = count
        return target
      },
      listenerCount: (event: string) => this.#list(event).length,
      emit: this.emit.bind(this),
    })
  }

  add(entry: Entry, isFirst = false): object {
    assertCallbackArgument(entry.listener)
    this.entries = isFirst ? [entry, ...this.entries] : [...this.entries, entry]
    this.#onChange(entry.event)
    return this.#target
  }

  has(event: string): boolean {
    return this.#list(event).length > 0
  }

  emit(event: string, ...args: unknown[]): boolean {
    const entries = this.#list(event)
    for (const entry of entries) {
      if (entry.isOnce) this.#remove([entry])
      Reflect.apply(entry.listener, this.#target, args)
    }
    return entries.length > 0
  }

  #list(event: string): Entry[] {
    return this.entries.filter((entry) => entry.event === event)
  }

  #remove(removed: readonly Entry[]): object {
    this.entries = this.entries.filter((entry) => !removed.includes(entry))
    for (const { event } of removed) this.#onChange(event)
    return this.#target
  }
}
