/** The state machine of a `ReadableStream`, with its controller and its reader. */
import { Deque } from '../../../engine/scheduler/deque.ts'
import {
  createDeferred,
  createStateError,
  createStatus,
  type Deferred,
  ignore,
  invoke,
  type QueuingStrategy,
  StreamQueue,
} from './stream-queue.ts'

export type ReadResult = { value: unknown; done: boolean }

export interface UnderlyingSource {
  readonly type?: string
  start?(controller: ReadableStreamDefaultController): unknown
  pull?(controller: ReadableStreamDefaultController): unknown
  cancel?(reason: unknown): unknown
}

const byteStrategy = { size: (chunk: unknown): number => (chunk as Uint8Array).byteLength }

export class ReadableState {
  status: 'readable' | 'closed' | 'errored' = 'readable'
  storedError: unknown
  /** Whether the stream has been read or canceled. */
  isDisturbed = false
  isCloseRequested = false
  /** The `closed` promise of the reader, or null if the stream is not locked. */
  lock: Deferred | null = null
  readonly queue: StreamQueue<unknown>
  readonly #reads = new Deque<Deferred<ReadResult>>()
  readonly #source: UnderlyingSource
  readonly #controller: ReadableStreamDefaultController = new ReadableStreamDefaultController(this)
  /** A source is pulled only after it has started, and after its previous pull has ended. */
  #isBusy = true
  #pullsAgain = false

  constructor(source: UnderlyingSource, strategy?: QueuingStrategy) {
    this.#source = source
    this.queue =
      source.type === 'bytes'
        ? new StreamQueue({ ...strategy, ...byteStrategy }, 0)
        : new StreamQueue(strategy, 1)
    this.#pullsAgain = true
    this.#finishAfter(Promise.resolve(source.start?.(this.#controller)))
  }

  get acceptsChunks(): boolean {
    return this.status === 'readable' && !this.isCloseRequested
  }
  get wantsChunk(): boolean {
    return this.acceptsChunks && (this.#reads.length > 0 || this.queue.desiredSize > 0)
  }

  enqueue(chunk: unknown): void {
    if (this.#reads.length > 0) this.#reads.shift()!.resolve({ value: chunk, done: false })
    else this.queue.push(chunk, chunk)
    this.#pull()
  }

  requestClose(): void {
    this.isCloseRequested = true
    if (this.queue.isEmpty) this.#close()
  }

  fail(error: unknown): void {
    if (this.status !== 'readable') return
    this.status = 'errored'
    this.storedError = error
    this.queue.clear()
    this.lock?.reject(error)
    this.rejectReads(error)
  }

  rejectReads(error: unknown): void {
    while (this.#reads.length > 0) this.#reads.shift()!.reject(error)
  }

  read(): Promise<ReadResult> {
    this.isDisturbed = true
    if (this.status === 'errored') return Promise.reject(this.storedError)
    if (this.status === 'closed') return Promise.resolve({ value: undefined, done: true })
    if (this.queue.isEmpty) {
      const read = createDeferred<ReadResult>()
      this.#reads.push(read)
      this.#pull()
      return read.promise
    }
    const value = this.queue.shift()
    if (this.isCloseRequested && this.queue.isEmpty) this.#close()
    else this.#pull()
    return Promise.resolve({ value, done: false })
  }

  cancel(reason: unknown): Promise<void> {
    this.isDisturbed = true
    if (this.status === 'errored') return Promise.reject(this.storedError)
    if (this.status === 'closed') return Promise.resolve()
    this.queue.clear()
    this.#close()
    return invoke(() => this.#source.cancel?.(reason)).then(ignore)
  }

  #close(): void {
    this.status = 'closed'
    this.lock?.resolve()
    while (this.#reads.length > 0) this.#reads.shift()!.resolve({ value: undefined, done: true })
  }

  #pull(): void {
    if (!this.wantsChunk) return
    this.#pullsAgain = this.#isBusy
    if (this.#isBusy) return
    this.#isBusy = true
    this.#finishAfter(invoke(() => this.#source.pull?.(this.#controller)))
  }

  #finishAfter(task: Promise<unknown>): void {
    const finish = (): void => {
      this.#isBusy = false
      if (this.#pullsAgain) this.#pull()
    }
    task.then(finish, (error) => this.fail(error))
  }
}

export class ReadableStreamDefaultController {
  readonly #state: ReadableState

  constructor(state: ReadableState) {
    this.#state = state
  }
  get desiredSize(): number | null {
    const { status, queue } = this.#state
    if (status === 'errored') return null
    return status === 'closed' ? 0 : queue.desiredSize
  }
  enqueue(chunk?: unknown): void {
    if (!this.#state.acceptsChunks) throw createStateError('Controller is already closed')
    this.#state.enqueue(chunk)
  }
  close(): void {
    if (!this.#state.acceptsChunks) throw createStateError('Controller is already closed')
    this.#state.requestClose()
  }
  error(error?: unknown): void {
    this.#state.fail(error)
  }
}

const rejectAsDetached = (): Promise<never> =>
  Promise.reject(createStateError('The reader is not attached to a stream'))

export class ReadableStreamDefaultReader {
  #state: ReadableState | null
  #closed = createStatus()

  constructor(state: ReadableState) {
    if (state.lock !== null) throw createStateError('ReadableStream is locked')
    this.#state = state
    state.lock = this.#closed
    if (state.status === 'closed') this.#closed.resolve()
    else if (state.status === 'errored') this.#closed.reject(state.storedError)
  }
  get closed(): Promise<void> {
    return this.#closed.promise
  }
  read(): Promise<ReadResult> {
    return this.#state?.read() ?? rejectAsDetached()
  }
  cancel(reason?: unknown): Promise<void> {
    return this.#state?.cancel(reason) ?? rejectAsDetached()
  }
  releaseLock(): void {
    const state = this.#state
    if (state === null) return
    if (state.status !== 'readable') this.#closed = createStatus()
    this.#closed.reject(createStateError('Reader released'))
    state.rejectReads(createStateError('Releasing reader'))
    state.lock = null
    this.#state = null
  }
}
