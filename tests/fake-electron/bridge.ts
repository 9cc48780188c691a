/**
 * What `contextBridge` puts between the preload's world and the page's: functions on either side
 * become functions on the other, values are copied. The worlds share their document, and an event
 * carries a text from one to the other at once.
 */
import { fromText, toText } from './values.ts'

type Listener = (...values: unknown[]) => unknown

/** One side of the bridge; `here` and `there` name the two. */
export class Bridge {
  readonly #there: string
  readonly #given = new Map<number, Listener>()
  readonly #waiting = new Map<number, { resolve: Listener; reject: Listener }>()
  #next = 1

  constructor(here: string, there: string) {
    this.#there = there
    document.addEventListener(`bridge:${here}`, (event) => {
      this.#hear(fromText((event as CustomEvent<string>).detail) as Message)
    })
  }

  #say(message: Message): void {
    document.dispatchEvent(new CustomEvent(`bridge:${this.#there}`, { detail: toText(message) }))
  }

  #hear({ kind, id, of, values }: Message): void {
    if (kind === 'call') {
      Promise.resolve()
        .then(() => this.#given.get(of)?.(...values.map((value) => this.taken(value))))
        .then(
          (value) => this.#say({ kind: 'answer', id, of, values: [this.given(value)] }),
          (error: Error) => this.#say({ kind: 'failure', id, of, values: [error.message] }),
        )
      return
    }
    const waiting = this.#waiting.get(id)
    this.#waiting.delete(id)
    if (kind === 'answer') waiting?.resolve(this.taken(values[0]))
    else waiting?.reject(new Error(String(values[0])))
  }

  /** A value as it crosses: functions are left here, with a number for the other side. */
  given(value: unknown): unknown {
    if (typeof value === 'function') {
      const of = this.#next++
      this.#given.set(of, value as Listener)
      return { bridged: of }
    }
    if (Object.getPrototypeOf(value ?? 0) !== Object.prototype) return value
    return Object.fromEntries(
      Object.entries(value as object).map(([name, own]) => [name, this.given(own)]),
    )
  }

  /** A value as it arrives. */
  taken(value: unknown): unknown {
    if (Object.getPrototypeOf(value ?? 0) !== Object.prototype) return value
    const { bridged: of } = value as { bridged?: number }
    if (of === undefined) {
      return Object.fromEntries(
        Object.entries(value as object).map(([name, own]) => [name, this.taken(own)]),
      )
    }
    return (...values: unknown[]) =>
      new Promise((resolve, reject) => {
        const id = this.#next++
        this.#waiting.set(id, { resolve, reject })
        this.#say({ kind: 'call', id, of, values: values.map((one) => this.given(one)) })
      })
  }
}

interface Message {
  readonly kind: 'call' | 'answer' | 'failure'
  readonly id: number
  /** Whose function. */
  readonly of: number
  readonly values: readonly unknown[]
}
