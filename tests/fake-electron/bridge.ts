/**
 * Emulates `contextBridge` between the preload's world and the page's world. Functions are proxied
 * and other values are copied. The worlds share a document, so a DOM event can carry a string
 * between them synchronously.
 */
import { deserializeIpcValue, serializeIpcValue } from './values.ts'

type Listener = (...values: unknown[]) => unknown

/**
 * One side of the bridge. `here` is the name of this side, and `there` is the name of the other.
 */
export class FakeContextBridge {
  readonly #there: string
  readonly #functions = new Map<number, Listener>()
  readonly #pendingCalls = new Map<number, { resolve: Listener; reject: Listener }>()
  #next = 1

  constructor(here: string, there: string) {
    this.#there = there
    document.addEventListener(`bridge:${here}`, (event) => {
      this.#onMessage(deserializeIpcValue((event as CustomEvent<string>).detail) as Message)
    })
  }

  #send(message: Message): void {
    document.dispatchEvent(
      new CustomEvent(`bridge:${this.#there}`, { detail: serializeIpcValue(message) }),
    )
  }

  #onMessage({ kind, id, of, values }: Message): void {
    if (kind === 'call') {
      Promise.resolve()
        .then(() => this.#functions.get(of)?.(...values.map((value) => this.decode(value))))
        .then(
          (value) => this.#send({ kind: 'answer', id, of, values: [this.encode(value)] }),
          (error: Error) => this.#send({ kind: 'failure', id, of, values: [error.message] }),
        )
      return
    }
    const waiting = this.#pendingCalls.get(id)
    this.#pendingCalls.delete(id)
    if (kind === 'answer') waiting?.resolve(this.decode(values[0]))
    else waiting?.reject(new Error(String(values[0])))
  }

  /** Encodes a value for the other side, replacing each function with an ID. */
  encode(value: unknown): unknown {
    if (typeof value === 'function') {
      const of = this.#next++
      this.#functions.set(of, value as Listener)
      return { bridged: of }
    }
    if (Object.getPrototypeOf(value ?? 0) !== Object.prototype) return value
    return Object.fromEntries(
      Object.entries(value as object).map(([name, member]) => [name, this.encode(member)]),
    )
  }

  /** Decodes a value from the other side, replacing each function ID with a proxy. */
  decode(value: unknown): unknown {
    if (Object.getPrototypeOf(value ?? 0) !== Object.prototype) return value
    const { bridged: of } = value as { bridged?: number }
    if (of === undefined) {
      return Object.fromEntries(
        Object.entries(value as object).map(([name, member]) => [name, this.decode(member)]),
      )
    }
    return (...values: unknown[]) =>
      new Promise((resolve, reject) => {
        const id = this.#next++
        this.#pendingCalls.set(id, { resolve, reject })
        this.#send({
          kind: 'call',
          id,
          of,
          values: values.map((argument) => this.encode(argument)),
        })
      })
  }
}

interface Message {
  readonly kind: 'call' | 'answer' | 'failure'
  readonly id: number
  /** The ID of the function to call. */
  readonly of: number
  readonly values: readonly unknown[]
}
