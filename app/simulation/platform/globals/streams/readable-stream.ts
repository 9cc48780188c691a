/** Implements the standard `ReadableStream`, except for readers that bring their own buffer. */
import { reportRefusal } from '../../report-refusal.ts'
import { createNodeArgumentTypeError } from '../node-errors.ts'
import { type PipeOptions, pipeStream } from './pipe-stream.ts'
import {
  ReadableState,
  type ReadableStreamDefaultController,
  ReadableStreamDefaultReader,
  type ReadResult,
  type UnderlyingSource,
} from './readable-state.ts'
import { createDeferred, createStateError, ignore, type QueuingStrategy } from './stream-queue.ts'
import { WritableStream } from './writable-stream.ts'

/** Whether a stream has been read or canceled. */
export let isStreamDisturbed: (stream: ReadableStream) => boolean

/** A subclass can replace `locked` and `getReader`, on which all other methods are built. */
export class ReadableStream {
  /** This is created on first use if there is no source, which keeps a subclass cheap. */
  #state: ReadableState | undefined

  constructor(source?: UnderlyingSource | null, strategy?: QueuingStrategy) {
    if (source || strategy) this.#state = new ReadableState(source ?? {}, strategy)
  }
  static {
    isStreamDisturbed = (stream) => stream.#state?.isDisturbed ?? false
  }

  static from(iterable: AsyncIterable<unknown> | Iterable<unknown>): ReadableStream {
    const methods = Object(iterable)
    const iterator = (methods[Symbol.asyncIterator] ?? methods[Symbol.iterator])?.call(iterable)
    if (!iterator) throw createNodeArgumentTypeError('iterable', 'iterable', iterable)
    const source: UnderlyingSource = {
      pull: (controller) =>
        Promise.resolve(iterator.next()).then(async ({ value, done }: ReadResult) =>
          done ? controller.close() : controller.enqueue(await value),
        ),
      cancel: (reason) => iterator.return?.(reason),
    }
    return new ReadableStream(source, { highWaterMark: 0 })
  }

  get locked(): boolean {
    return Boolean(this.#state?.lock)
  }

  getReader(options?: { mode?: unknown }): ReadableStreamDefaultReader {
    if (options?.mode !== undefined) {
      const message = 'A BYOB reader is not available in the simulation. Call getReader() instead.'
      throw reportRefusal(new TypeError(message))
    }
    this.#state ??= new ReadableState({})
    return new ReadableStreamDefaultReader(this.#state)
  }

  cancel(reason?: unknown): Promise<void> {
    if (this.locked) return Promise.reject(createStateError('ReadableStream is locked'))
    const reader = this.getReader()
    const canceled = reader.cancel(reason)
    reader.releaseLock()
    return canceled
  }

  pipeTo(destination: WritableStream, options?: PipeOptions): Promise<void> {
    try {
      return startPipe(this, destination, options)
    } catch (error) {
      return Promise.reject(error)
    }
  }

  pipeThrough(
    { readable, writable }: { readable: ReadableStream; writable: WritableStream },
    options?: PipeOptions,
  ): ReadableStream {
    startPipe(this, writable, options).catch(ignore)
    return readable
  }

  tee(): [ReadableStream, ReadableStream] {
    return teeStream(this.getReader())
  }

  values({ preventCancel = false } = {}): AsyncIterableIterator<unknown> {
    const reader = this.getReader()
    let isFinished = false
    const finish = (): void => {
      isFinished = true
      reader.releaseLock()
    }
    const onResult = (result: ReadResult): ReadResult => {
      if (result.done) finish()
      return result
    }
    const onError = (error: unknown): never => {
      finish()
      throw error
    }
    const iterator = {
      next: () =>
        isFinished
          ? Promise.resolve({ value: undefined, done: true })
          : reader.read().then(onResult, onError),
      return: (value: unknown) => {
        const canceled = isFinished || preventCancel || reader.cancel(value)
        finish()
        return Promise.resolve(canceled).then(() => ({ value, done: true }))
      },
      [Symbol.asyncIterator]: () => iterator,
    }
    return iterator as AsyncIterableIterator<unknown>
  }

  [Symbol.asyncIterator](options?: { preventCancel?: boolean }): AsyncIterableIterator<unknown> {
    return this.values(options)
  }
}

function startPipe(source: ReadableStream, destination: unknown, options?: PipeOptions) {
  if (!(destination instanceof WritableStream))
    throw createNodeArgumentTypeError('destination', 'an instance of WritableStream', destination)
  if (source.locked) throw createStateError('The ReadableStream is locked')
  if (destination.locked) throw createStateError('The WritableStream is locked')
  return pipeStream(source.getReader(), destination.getWriter(), options ?? {})
}

/** The faster branch sets the pace, and the source is canceled only when both are. */
function teeStream(reader: ReadableStreamDefaultReader): [ReadableStream, ReadableStream] {
  const branches = new Set<ReadableStreamDefaultController>()
  const reasons: unknown[] = []
  const canceled = createDeferred<unknown>()
  let reading: Promise<void> | null = null
  const distribute = ({ value, done }: ReadResult): void => {
    reading = null
    for (const branch of branches) {
      if (done) branch.close()
      else branch.enqueue(value)
    }
    if (done) canceled.resolve(undefined)
  }
  reader.closed.catch((error) => {
    for (const branch of branches) branch.error(error)
    canceled.resolve(undefined)
  })
  const createBranch = (index: number): ReadableStream => {
    let own: ReadableStreamDefaultController
    return new ReadableStream({
      start(controller) {
        own = controller
        branches.add(controller)
      },
      pull: () => (reading ??= reader.read().then(distribute, ignore)),
      cancel(reason) {
        branches.delete(own)
        reasons[index] = reason
        if (branches.size === 0) canceled.resolve(reader.cancel(reasons))
        return canceled.promise
      },
    })
  }
  return [createBranch(0), createBranch(1)]
}
