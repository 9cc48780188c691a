/**
 * Implements `orrery:stream-support`, which gives the bundled `stream` the buffer size of Node.js
 * and the conversions from and to web streams. The package chooses the names of the latter.
 */
import { createNodeArgumentTypeError } from '../globals/node-errors.ts'
import type { ReadableStreamDefaultController } from '../globals/streams/readable-state.ts'
import { ReadableStream } from '../globals/streams/readable-stream.ts'
import { WritableStream } from '../globals/streams/writable-stream.ts'
import type { BuiltinModuleContext } from './module-context.ts'
import { createUnsupportedError } from './unsupported-api-errors.ts'

type Callback = (error?: unknown) => void

/** The members of a Node.js stream that the conversions use. */
interface NodeStream {
  readonly readableObjectMode?: boolean
  readonly readableHighWaterMark: number
  on(event: 'data', listener: (chunk: unknown) => void): this
  once(event: 'drain', listener: () => void): this
  push(chunk: unknown): boolean
  pause(): this
  resume(): this
  write(chunk: unknown): boolean
  end(): this
  destroy(error?: unknown): this
}

interface StreamModule {
  readonly Readable: new (options: object) => NodeStream
  readonly Writable: new (options: object) => NodeStream
  finished(stream: NodeStream, options: object, callback: Callback): void
}

export const defaultHighWaterMark = 65_536

function readFromWeb({ Readable }: StreamModule, web: unknown, options?: object): NodeStream {
  if (!(web instanceof ReadableStream))
    throw createNodeArgumentTypeError('readableStream', 'an instance of ReadableStream', web)
  const reader = web.getReader()
  const readable: NodeStream = new Readable({
    ...options,
    read() {
      reader.read().then(
        ({ value, done }) => readable.push(done ? null : value),
        (error) => readable.destroy(error),
      )
    },
    destroy(error: unknown, done: Callback) {
      const finish = (): void => done(error)
      reader.cancel(error).then(finish, finish)
    },
  })
  return readable
}

function readAsWeb({ finished }: StreamModule, readable: NodeStream): ReadableStream {
  const { readableObjectMode, readableHighWaterMark: highWaterMark } = readable
  const size = (chunk: unknown): number => (readableObjectMode ? 1 : (chunk as Uint8Array).length)
  let isCanceled = false
  const start = (controller: ReadableStreamDefaultController): void => {
    readable.pause()
    finished(readable, { writable: false }, (error) => {
      if (error) controller.error(error)
      else if (!isCanceled) controller.close()
    })
    readable.on('data', (chunk) => {
      if (isCanceled) return
      const isBuffer = !readableObjectMode && chunk instanceof Uint8Array
      controller.enqueue(isBuffer ? new Uint8Array(chunk) : chunk)
      if (controller.desiredSize! <= 0) readable.pause()
    })
  }
  const cancel = (reason: unknown): void => {
    isCanceled = true
    readable.destroy(reason)
  }
  const pull = (): void => void readable.resume()
  return new ReadableStream({ start, pull, cancel }, { highWaterMark, size })
}

function writeToWeb({ Writable }: StreamModule, web: unknown, options?: object): NodeStream {
  if (!(web instanceof WritableStream))
    throw createNodeArgumentTypeError('writableStream', 'an instance of WritableStream', web)
  const writer = web.getWriter()
  return new Writable({
    ...options,
    write: (chunk: unknown, _: unknown, done: Callback) =>
      void writer.write(chunk).then(() => done(), done),
    final: (done: Callback) => void writer.close().then(() => done(), done),
    destroy(error: unknown, done: Callback) {
      const finish = (): void => done(error)
      writer.abort(error).then(finish, finish)
    },
  })
}

function writeAsWeb({ finished }: StreamModule, writable: NodeStream): WritableStream {
  const outcome = new Promise<unknown>((resolve) =>
    finished(writable, { readable: false }, resolve),
  )
  /** A write that waits for `drain` must also end if the stream does. */
  let stopWaiting = (): void => {}
  return new WritableStream({
    start(controller) {
      outcome.then((error) => {
        if (error) controller.error(error)
        stopWaiting()
      })
    },
    write(chunk) {
      if (writable.write(chunk)) return undefined
      return new Promise<void>((resolve) => {
        stopWaiting = resolve
        writable.once('drain', resolve)
      })
    },
    close() {
      writable.end()
      return outcome.then((error) => error && Promise.reject(error))
    },
    abort: (reason) => void writable.destroy(reason),
  })
}

function refuseDuplex(): never {
  const advice = 'Convert each side with the methods of Readable and Writable'
  throw createUnsupportedError('Converting a Duplex from or to web streams', advice)
}

export function createStreamSupportModule(context: BuiltinModuleContext): object {
  // This module is loaded while `stream` itself is loading.
  const load = (): StreamModule => context.loadModule('stream') as unknown as StreamModule
  return {
    highWaterMark: defaultHighWaterMark,
    newStreamReadableFromReadableStream: (web: unknown, options?: object) =>
      readFromWeb(load(), web, options),
    newReadableStreamFromStreamReadable: (stream: NodeStream) => readAsWeb(load(), stream),
    newStreamWritableFromWritableStream: (web: unknown, options?: object) =>
      writeToWeb(load(), web, options),
    newWritableStreamFromStreamWritable: (stream: NodeStream) => writeAsWeb(load(), stream),
    newStreamDuplexFromReadableWritablePair: refuseDuplex,
    newReadableWritablePairFromDuplex: refuseDuplex,
  }
}
