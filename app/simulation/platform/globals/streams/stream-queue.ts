/** The parts that readable and writable web streams share. */
import { Deque } from '../../../engine/scheduler/deque.ts'
import { createCodedError } from '../node-errors.ts'

export interface QueuingStrategy {
  readonly highWaterMark?: number
  readonly size?: (chunk: unknown) => number
}

export interface Deferred<Value = void> {
  readonly promise: Promise<Value>
  readonly resolve: (value: Value) => void
  readonly reject: (reason: unknown) => void
}

export const ignore = (): void => {}

export function createDeferred<Value = void>(): Deferred<Value> {
  let resolve!: Deferred<Value>['resolve']
  let reject!: Deferred<Value>['reject']
  const promise = new Promise<Value>((onValue, onError) => {
    resolve = onValue
    reject = onError
  })
  return { promise, resolve, reject }
}

/** Creates a promise such as `reader.closed`, whose rejection needs no handler. */
export function createStatus(): Deferred {
  const status = createDeferred()
  status.promise.catch(ignore)
  return status
}

/** Calls a method of the user's source or sink, and turns an exception into a rejection. */
export function invoke(task: () => unknown): Promise<unknown> {
  try {
    return Promise.resolve(task())
  } catch (error) {
    return Promise.reject(error)
  }
}

export const createStateError = (problem: string): Error =>
  createCodedError(TypeError, 'ERR_INVALID_STATE', `Invalid state: ${problem}`)

/** A queue whose items have sizes. */
export class StreamQueue<Item> {
  readonly #highWaterMark: number
  readonly #measure: QueuingStrategy['size']
  #entries = new Deque<{ readonly item: Item; readonly size: number }>()
  #size = 0

  constructor(strategy: QueuingStrategy | undefined, defaultHighWaterMark: number) {
    this.#highWaterMark = Number(strategy?.highWaterMark ?? defaultHighWaterMark)
    this.#measure = strategy?.size
    if (this.#highWaterMark >= 0) return
    const message = `The property 'strategy.highWaterMark' is invalid. Received ${this.#highWaterMark}`
    throw createCodedError(RangeError, 'ERR_INVALID_ARG_VALUE', message)
  }

  get isEmpty(): boolean {
    return this.#entries.length === 0
  }
  get desiredSize(): number {
    return this.#highWaterMark - this.#size
  }
  get first(): Item {
    return this.#entries.at(0).item
  }

  push(item: Item, chunk: unknown): void {
    const measure = this.#measure
    const size = measure === undefined ? 1 : Number(measure(chunk))
    this.#entries.push({ item, size })
    this.#size += size
  }
  shift(): Item {
    const { item, size } = this.#entries.shift()!
    this.#size = this.isEmpty ? 0 : this.#size - size
    return item
  }
  clear(): void {
    this.#entries = new Deque()
    this.#size = 0
  }
}

export class CountQueuingStrategy {
  readonly highWaterMark: number
  readonly size = (): number => 1

  constructor({ highWaterMark }: { highWaterMark: number }) {
    this.highWaterMark = highWaterMark
  }
}

export class ByteLengthQueuingStrategy {
  readonly highWaterMark: number
  readonly size = (chunk: ArrayBufferView): number => chunk.byteLength

  constructor({ highWaterMark }: { highWaterMark: number }) {
    this.highWaterMark = highWaterMark
  }
}
