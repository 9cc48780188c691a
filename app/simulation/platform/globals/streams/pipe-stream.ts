/** Implements `pipeTo` of a `ReadableStream`. */
import type { AbortSignal } from '../abort.ts'
import type { ReadableStreamDefaultReader, ReadResult } from './readable-state.ts'
import { createDeferred, ignore } from './stream-queue.ts'
import type { WritableStreamDefaultWriter } from './writable-stream.ts'

export interface PipeOptions {
  readonly preventClose?: boolean
  readonly preventAbort?: boolean
  readonly preventCancel?: boolean
  readonly signal?: AbortSignal
}

export function pipeStream(
  reader: ReadableStreamDefaultReader,
  writer: WritableStreamDefaultWriter,
  { preventClose, preventAbort, preventCancel, signal }: PipeOptions,
): Promise<void> {
  const outcome = createDeferred()
  let lastWrite: Promise<void> = Promise.resolve()
  let isStopping = false

  /** Ends the other side after the chunks that have been read, and then reports the outcome. */
  const stop = (endOtherSide: () => unknown, report: () => void): void => {
    if (isStopping) return
    isStopping = true
    const release = (settle: () => void): void => {
      signal?.removeEventListener('abort', onAbort)
      reader.releaseLock()
      writer.releaseLock()
      settle()
    }
    lastWrite.then(endOtherSide).then(
      () => release(report),
      (error) => release(() => outcome.reject(error)),
    )
  }
  const abortWriter = (error: unknown): unknown => preventAbort || writer.abort(error)
  const cancelReader = (error: unknown): unknown => preventCancel || reader.cancel(error)
  const failWith =
    (endOtherSide: (error: unknown) => unknown) =>
    (error: unknown): void =>
      stop(
        () => endOtherSide(error),
        () => outcome.reject(error),
      )
  const onAbort = (): void =>
    failWith((error) => Promise.all([abortWriter(error), cancelReader(error)]))(signal!.reason)

  const forward = ({ value, done }: ReadResult): void => {
    if (isStopping) return
    if (done) stop(() => preventClose || writer.close(), outcome.resolve)
    else {
      lastWrite = writer.write(value).catch(ignore)
      readWhenReady()
    }
  }
  const readWhenReady = (): void => {
    writer.ready.then(() => {
      if (!isStopping) reader.read().then(forward, ignore)
    }, ignore)
  }

  reader.closed.catch(failWith(abortWriter))
  writer.closed.catch(failWith(cancelReader))
  signal?.addEventListener('abort', onAbort)
  if (signal?.aborted) onAbort()
  readWhenReady()
  return outcome.promise
}
