/** Implements the standard `TransformStream` and the two streams that convert text. */
import { encodeUtf8, installedGlobals } from '../installed-globals.ts'
import type { ReadableStreamDefaultController } from './readable-state.ts'
import { ReadableStream } from './readable-stream.ts'
import {
  createDeferred,
  createStateError,
  type Deferred,
  invoke,
  type QueuingStrategy,
} from './stream-queue.ts'
import { WritableStream, type WritableStreamDefaultController } from './writable-stream.ts'

interface Transformer {
  start?(controller: TransformStreamDefaultController): unknown
  transform?(chunk: unknown, controller: TransformStreamDefaultController): unknown
  flush?(controller: TransformStreamDefaultController): unknown
  cancel?(reason: unknown): unknown
}

/** Connects the two sides of a transform stream. */
class TransformState {
  output!: ReadableStreamDefaultController
  input!: WritableStreamDefaultController
  isOutputOpen = true
  /** Set while the readable side wants no further chunk. */
  backpressure: Deferred | null = createDeferred()
  /** Set once the writable side has failed. */
  failure: { readonly error: unknown } | null = null

  releaseBackpressure(): void {
    this.backpressure?.resolve()
    this.backpressure = null
  }
  closeOutput(): void {
    if (this.isOutputOpen) this.output.close()
    this.isOutputOpen = false
  }
  failInput(error: unknown): void {
    this.failure ??= { error }
    this.input.error(error)
    this.releaseBackpressure()
  }
  fail(error: unknown): void {
    this.isOutputOpen = false
    this.output.error(error)
    this.failInput(error)
  }
}

export class TransformStreamDefaultController {
  readonly #state: TransformState

  constructor(state: TransformState) {
    this.#state = state
  }
  get desiredSize(): number | null {
    return this.#state.output.desiredSize
  }
  enqueue(chunk?: unknown): void {
    const state = this.#state
    if (!state.isOutputOpen) throw createStateError('Unable to enqueue')
    const { backpressure } = state
    // A reader that still waits after this chunk pulls again, which releases the backpressure.
    if (backpressure === null) state.backpressure = createDeferred()
    state.output.enqueue(chunk)
  }
  error(error?: unknown): void {
    this.#state.fail(error)
  }
  terminate(): void {
    this.#state.closeOutput()
    this.#state.failInput(createStateError('TransformStream has been terminated'))
  }
}

export class TransformStream {
  readonly readable: ReadableStream
  readonly writable: WritableStream

  constructor(
    given?: Transformer | null,
    writableStrategy?: QueuingStrategy,
    readableStrategy?: QueuingStrategy,
  ) {
    const transformer = given ?? {}
    const state = new TransformState()
    const controller = new TransformStreamDefaultController(state)
    const started = createDeferred<unknown>()
    const runOrFail = (task: () => unknown): Promise<unknown> =>
      invoke(task).catch((error) => {
        state.fail(error)
        throw error
      })
    const transform = (chunk: unknown): unknown => {
      if (state.failure !== null) throw state.failure.error
      if (transformer.transform === undefined) return controller.enqueue(chunk)
      return runOrFail(() => transformer.transform!(chunk, controller))
    }
    this.writable = new WritableStream(
      {
        start(input) {
          state.input = input
          return started.promise
        },
        write: (chunk) =>
          state.backpressure?.promise.then(() => transform(chunk)) ?? transform(chunk),
        close: () =>
          runOrFail(() => transformer.flush?.(controller)).then(() => state.closeOutput()),
        abort: (reason) =>
          runOrFail(() => transformer.cancel?.(reason)).then(() => state.fail(reason)),
      },
      writableStrategy,
    )
    this.readable = new ReadableStream(
      {
        start(output) {
          state.output = output
          return started.promise
        },
        pull: () => state.releaseBackpressure(),
        cancel(reason) {
          state.isOutputOpen = false
          return runOrFail(() => transformer.cancel?.(reason)).then(() => state.failInput(reason))
        },
      },
      { highWaterMark: 0, ...readableStrategy },
    )
    started.resolve(transformer.start?.(controller))
  }
}

export class TextEncoderStream extends TransformStream {
  readonly encoding = 'utf-8'

  constructor() {
    // The two halves of a surrogate pair can be in different chunks.
    let firstHalf = ''
    super({
      transform(chunk, controller) {
        const text = firstHalf + String(chunk)
        firstHalf = /[\uD800-\uDBFF]$/.exec(text)?.[0] ?? ''
        const complete = text.slice(0, text.length - firstHalf.length)
        if (complete !== '') controller.enqueue(encodeUtf8(complete))
      },
      flush: (controller) => firstHalf && controller.enqueue(encodeUtf8(firstHalf)),
    })
  }
}

export class TextDecoderStream extends TransformStream {
  readonly encoding: string
  readonly fatal: boolean
  readonly ignoreBOM: boolean

  constructor(encoding?: string, options?: { fatal?: boolean; ignoreBOM?: boolean }) {
    const decoder = new installedGlobals.TextDecoder(encoding, options)
    const emit = (text: string, controller: TransformStreamDefaultController): void => {
      if (text !== '') controller.enqueue(text)
    }
    super({
      transform: (chunk, controller) =>
        emit(decoder.decode(chunk as Uint8Array, { stream: true }), controller),
      flush: (controller) => emit(decoder.decode(), controller),
    })
    this.encoding = decoder.encoding
    this.fatal = Boolean(options?.fatal)
    this.ignoreBOM = Boolean(options?.ignoreBOM)
  }
}
