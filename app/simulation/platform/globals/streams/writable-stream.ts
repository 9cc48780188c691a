/** Implements the standard `WritableStream`. */
import { AbortController, type AbortSignal } from '../abort.ts'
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

export interface UnderlyingSink {
  start?(controller: WritableStreamDefaultController): unknown
  write?(chunk: unknown, controller: WritableStreamDefaultController): unknown
  close?(): unknown
  abort?(reason: unknown): unknown
}

class WritableState {
  status: 'writable' | 'closed' | 'errored' = 'writable'
  storedError: unknown
  isLocked = false
  /** Set once the stream has been asked to close. */
  closing: Deferred | null = null
  ready = createStatus()
  readonly closed = createStatus()
  readonly aborter = new AbortController()
  readonly queue: StreamQueue<{ readonly chunk: unknown; readonly written: Deferred }>
  readonly #sink: UnderlyingSink
  readonly #controller: WritableStreamDefaultController = new WritableStreamDefaultController(this)
  /** The call of the sink that is in progress. The sink handles one at a time. */
  #operation: Promise<void> | null = null

  constructor(sink: UnderlyingSink, strategy?: QueuingStrategy) {
    this.#sink = sink
    this.queue = new StreamQueue(strategy, 1)
    if (this.queue.desiredSize > 0) this.ready.resolve()
    this.#track(Promise.resolve(sink.start?.(this.#controller)), ignore)
  }

  write(chunk: unknown): Promise<void> {
    if (this.status === 'errored') return Promise.reject(this.storedError)
    if (this.closing !== null) return Promise.reject(createStateError('WritableStream is closed'))
    const written = createDeferred()
    const hadRoom = this.queue.desiredSize > 0
    this.queue.push({ chunk, written }, chunk)
    if (hadRoom && this.queue.desiredSize <= 0) this.ready = createStatus()
    this.#advance()
    return written.promise
  }

  close(): Promise<void> {
    if (this.status !== 'writable' || this.closing !== null)
      return Promise.reject(createStateError('WritableStream is closed'))
    this.closing = createDeferred()
    this.ready.resolve()
    this.#advance()
    return this.closing.promise
  }

  abort(reason: unknown): Promise<void> {
    if (this.status !== 'writable') return Promise.resolve()
    this.aborter.abort(reason)
    this.fail(reason)
    const abortSink = (): unknown => this.#sink.abort?.(reason)
    return (this.#operation?.then(abortSink) ?? invoke(abortSink)).then(ignore)
  }

  /** A write that the sink has already received keeps its own outcome. */
  fail(error: unknown): void {
    if (this.status !== 'writable') return
    this.status = 'errored'
    this.storedError = error
    this.ready.reject(error)
    this.ready = createStatus()
    this.ready.reject(error)
    this.#advance()
  }

  #advance(): void {
    if (this.#operation !== null) return
    const { queue, closing } = this
    if (this.status === 'errored') {
      while (!queue.isEmpty) queue.shift().written.reject(this.storedError)
      closing?.reject(this.storedError)
      this.closed.reject(this.storedError)
    } else if (!queue.isEmpty) {
      const write = (): unknown => this.#sink.write?.(queue.first.chunk, this.#controller)
      this.#run(write, () => {
        queue.shift().written.resolve()
        if (queue.desiredSize > 0) this.ready.resolve()
      })
    } else if (closing !== null && this.status === 'writable') {
      this.#run(
        () => this.#sink.close?.(),
        () => {
          this.status = 'closed'
          closing.resolve()
          this.closed.resolve()
        },
      )
    }
  }

  /** The operation counts as started before the sink runs, because the sink can call back. */
  #run(task: () => unknown, onDone: () => void): void {
    const result = createDeferred<unknown>()
    this.#track(result.promise, onDone)
    invoke(task).then(result.resolve, result.reject)
  }

  #track(operation: Promise<unknown>, onDone: () => void): void {
    const finish = (settle: () => void): void => {
      settle()
      this.#operation = null
      this.#advance()
    }
    this.#operation = operation.then(
      () => finish(onDone),
      (error) => finish(() => this.fail(error)),
    )
  }
}

export class WritableStreamDefaultController {
  readonly #state: WritableState

  constructor(state: WritableState) {
    this.#state = state
  }
  get signal(): AbortSignal {
    return this.#state.aborter.signal
  }
  error(error?: unknown): void {
    this.#state.fail(error)
  }
}

const rejectAsDetached = (): Promise<never> =>
  Promise.reject(createStateError('Writer is not bound to a WritableStream'))

export class WritableStreamDefaultWriter {
  #state: WritableState | null

  constructor(state: WritableState) {
    if (state.isLocked) throw createStateError('WritableStream is locked')
    state.isLocked = true
    this.#state = state
  }
  get closed(): Promise<void> {
    return this.#state?.closed.promise ?? rejectAsDetached()
  }
  get ready(): Promise<void> {
    return this.#state?.ready.promise ?? rejectAsDetached()
  }
  get desiredSize(): number | null {
    if (this.#state === null) throw createStateError('Writer is not bound to a WritableStream')
    const { status, queue } = this.#state
    if (status === 'errored') return null
    return status === 'closed' ? 0 : queue.desiredSize
  }
  write(chunk?: unknown): Promise<void> {
    return this.#state?.write(chunk) ?? rejectAsDetached()
  }
  close(): Promise<void> {
    return this.#state?.close() ?? rejectAsDetached()
  }
  abort(reason?: unknown): Promise<void> {
    return this.#state?.abort(reason) ?? rejectAsDetached()
  }
  releaseLock(): void {
    if (this.#state !== null) this.#state.isLocked = false
    this.#state = null
  }
}

const rejectAsLocked = (): Promise<never> =>
  Promise.reject(createStateError('WritableStream is locked'))

export class WritableStream {
  readonly #state: WritableState

  constructor(sink?: UnderlyingSink | null, strategy?: QueuingStrategy) {
    this.#state = new WritableState(sink ?? {}, strategy)
  }
  get locked(): boolean {
    return this.#state.isLocked
  }
  getWriter(): WritableStreamDefaultWriter {
    return new WritableStreamDefaultWriter(this.#state)
  }
  close(): Promise<void> {
    return this.locked ? rejectAsLocked() : this.#state.close()
  }
  abort(reason?: unknown): Promise<void> {
    return this.locked ? rejectAsLocked() : this.#state.abort(reason)
  }
}
