/**
 * Implements `http.OutgoingMessage`. A small body that ends in the turn in which it began leaves
 * with its headers as one message. Any other body follows them in chunks.
 *
 * As in Node.js, a write is corked until the next tick, and is lost if the socket is destroyed
 * before that. Afterward, the operating system has accepted it, so it is sent in any case.
 */

import { asyncContext } from '../../../engine/async-context.ts'
import { sendWhenUnblocked } from '../../../engine/instances/blocked-instance.ts'
import { warnAboutLimit } from '../../../engine/limit-warnings.ts'
import { type BodySink, maxChunkBytes } from '../../../engine/rpc/body-types.ts'
import type { Headers } from '../../globals/headers.ts'
import { streamingWarning } from '../../globals/http-body.ts'
import { createCodedError, createNodeArgumentTypeError } from '../../globals/node-errors.ts'
import {
  findRunningLine,
  refuseMissingMembers,
  refuseMissingSettings,
} from '../../report-refusal.ts'
import { bindContext } from '../bind-context.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { scheduleUntraced } from '../sockets/client-hooks.ts'
import { defaultHighWaterMark } from '../stream-support.ts'
import { defineHeaderStream } from './header-stream.ts'
import { runListeners } from './http-errors.ts'
import type { HttpSocket } from './http-socket.ts'
import type { BufferClass, Listener } from './stream-types.ts'

export type OutgoingMessageClass = ReturnType<typeof defineOutgoingMessage>
type WriteCallback = (error: Error | null) => void

interface CorkedWrite {
  readonly bytes: Uint8Array
  readonly callback: WriteCallback | undefined
}

export interface OutgoingContent {
  readonly headers: Headers
  readonly body: Uint8Array
  /** Whether the headers were complete before `end`, when the length of the body was unknown. */
  readonly isChunked: boolean
}

const missingMembers = 'addTrailers maxRequestsOnConnectionReached outputData outputSize'
const missingSettings =
  'chunkedEncoding shouldKeepAlive strictContentLength useChunkedEncodingByDefault'

const createDestroyedError = (): Error =>
  createCodedError(Error, 'ERR_STREAM_DESTROYED', 'Cannot call write after a stream was destroyed')

export function defineOutgoingMessage(context: BuiltinModuleContext) {
  const { sim, instance, loadModule } = context
  const Buffer = loadModule('buffer').Buffer as BufferClass
  const nextTick = loadModule('process').nextTick as (task: () => void) => void

  function toBytes(chunk: unknown, encoding: unknown): Uint8Array {
    if (chunk instanceof Uint8Array) return chunk
    if (typeof chunk === 'string')
      return Buffer.from(chunk, typeof encoding === 'string' ? encoding : undefined)
    if (chunk === null)
      throw createCodedError(
        TypeError,
        'ERR_STREAM_NULL_VALUES',
        'May not write null values to stream',
      )
    const expected = 'of type string or an instance of Buffer or Uint8Array'
    throw createNodeArgumentTypeError('chunk', expected, chunk)
  }

  function findCallback(args: unknown[]): WriteCallback | undefined {
    const last = args.at(-1)
    return typeof last === 'function' ? bindContext(sim, last as WriteCallback) : undefined
  }

  abstract class OutgoingMessage extends defineHeaderStream(context) {
    sendDate = false
    writable = true
    writableEnded = false
    writableFinished = false
    writableCorked = 0
    readonly writableHighWaterMark = defaultHighWaterMark
    writableNeedDrain = false
    readonly writableObjectMode = false
    finished = false
    closed = false
    destroyed = false
    errored: Error | null = null
    socket: HttpSocket | null = null
    // The package `stream` recognizes an HTTP message by these fields and by `_closed`.
    readonly _defaultKeepAlive = true
    readonly _removedConnection = false
    readonly _removedContLen = false
    /** Whether the connection exists before the first write, which is true only for a response. */
    abstract readonly _isConnected: boolean
    readonly #corked: CorkedWrite[] = []
    #corkedBytes = 0
    /** Whether the operating system has accepted the headers. */
    #isHeadAccepted = false
    #hasEndedCall = false
    /** What has been accepted while the headers have not left. */
    #chunks: Uint8Array[] = []
    #chunkBytes = 0
    #sink: BodySink | null = null
    /** False if the other side cannot receive chunks, so that the body is collected instead. */
    #canStream = sim.streamsBodies
    /** The callbacks of the writes that the connection has not accepted yet. */
    readonly #writeCallbacks: WriteCallback[] = []

    /** Completes the headers, because the body begins. */
    abstract _implicitHeader(): void
    /** Sends the headers ahead of the body. Returns null if the message must be sent whole. */
    abstract _startBody(headers: Headers, isComplete: boolean): BodySink | null
    /** Called when the connection has accepted the last chunk. */
    abstract _finishBody(): void
    /** Called if a body that is written over time has to be collected. */
    abstract _collectBody(warn: () => void): void
    /** Sends the whole message. */
    abstract _transmit(content: OutgoingContent): void

    get writableLength(): number {
      if (!this.#canStream) return 0
      return this.#corkedBytes + (this.#sink?.queuedBytes ?? this.#chunkBytes)
    }

    get _closed(): boolean {
      return this.closed
    }

    get connection(): HttpSocket | null {
      return this.socket
    }

    flushHeaders(): void {
      if (!this.headersSent) this._implicitHeader()
      if (this.writableCorked > 0 || this.#corked.length > 0) {
        this.#corked.push({ bytes: new Uint8Array(), callback: undefined })
        return
      }
      this.#startUnlessEndedAtOnce()
      this._uncorkAll()
    }
    pipe(): void {
      this.emit(
        'error',
        createCodedError(Error, 'ERR_STREAM_CANNOT_PIPE', 'Cannot pipe, not readable'),
      )
    }
    cork(): void {
      this.writableCorked++
    }
    uncork(): void {
      if (this.writableCorked === 0 || --this.writableCorked > 0 || this.#corked.length === 0)
        return
      this.#startUnlessEndedAtOnce()
      this._uncorkAll()
    }

    write(chunk: unknown, ...rest: unknown[]): boolean {
      const bytes = toBytes(chunk, rest[0])
      const callback = findCallback(rest)
      if (this.writableEnded || this.destroyed || this.socket?.destroyed) {
        if (!this.writableEnded) this.#recordLostWrite(bytes)
        this.#rejectWrite(callback)
        return false
      }
      if (this.#corked.length === 0 && this.writableCorked === 0) {
        if (this.#chunks.length === 0) this.#startUnlessEndedAtOnce()
        this.#uncorkOnNextTick()
      }
      this.#addWrite({ bytes, callback })
      this.socket?.setTimeout(this.socket.timeout ?? 0)
      const hasRoom = this.writableLength < this.writableHighWaterMark
      this.writableNeedDrain ||= !hasRoom
      return hasRoom
    }

    end(...args: unknown[]): this {
      const callback = findCallback(args)
      const [chunk, encoding] = callback === undefined ? args : args.slice(0, -1)
      if (this.writableEnded) {
        this.#rejectSecondEnd(Boolean(chunk), callback)
        return this
      }
      const isChunked = this.headersSent && !this.hasHeader('content-length')
      if (chunk) this.#addWrite({ bytes: toBytes(chunk, encoding), callback: undefined })
      if (callback !== undefined) this.once('finish', callback as Listener)
      this._uncorkAll()
      if (!this.headersSent) this._implicitHeader()
      this.writableEnded = true
      this.finished = true
      if (this.#canStream && !this.destroyed && this.#chunkBytes > maxChunkBytes) {
        const headers = this._copyHeaders()
        if (!isChunked && !headers.has('content-length'))
          headers.set('content-length', this.#chunkBytes)
        this.#start(headers, true)
      }
      if (this.#sink !== null) {
        this.#sink.end(() => this._finishBody())
        return this
      }
      instance.acceptedWrites.delete(this._flush)
      this.#finishWrites(null)
      if (this.#hasEndedCall) return this
      this._transmit({ headers: this._copyHeaders(), body: Buffer.concat(this.#chunks), isChunked })
      return this
    }

    /** Called after the exchange has ended, or when its connection is lost. */
    _markClosed(): void {
      if (this.closed) return
      this.closed = true
      this.destroyed = true
      instance.acceptedWrites.delete(this._flush)
      this.emit('close')
    }

    #startUnlessEndedAtOnce(): void {
      if (this.#sink !== null) return
      const site = {
        sim,
        instance,
        line: sim.streamsBodies ? asyncContext.line : findRunningLine(),
      }
      const start = (): void => {
        if (this.writableEnded || this.#sink !== null) return
        if (!this.#canStream) this._collectBody(() => warnAboutLimit(site, streamingWarning))
        else if (!this.destroyed) this.#start(this._copyHeaders(), false)
      }
      scheduleUntraced(context, 0, sim.streamsBodies ? bindContext(sim, start) : start)
    }

    #start(headers: Headers, isComplete: boolean): void {
      const sink = this._startBody(headers, isComplete)
      if (sink === null) {
        this.#canStream = false
        if (!isComplete) this.#reportRoom()
        return
      }
      this.#sink = sink
      sink.onFlushed = bindContext(sim, () => runListeners(context, () => this.#reportRoom()))
      for (const chunk of this.#chunks) sink.write(chunk)
      this.#chunks = []
      this.#chunkBytes = 0
    }

    #reportRoom(): void {
      this.socket?.setTimeout(this.socket.timeout ?? 0)
      instance.acceptedWrites.delete(this._flush)
      const callbacks = this.#writeCallbacks.splice(0)
      const needsDrain = this.writableNeedDrain && !this.writableEnded && !this.destroyed
      this.writableNeedDrain = false
      if (needsDrain) this.emit('drain')
      for (const callback of callbacks) nextTick(() => callback(null))
    }

    #addWrite(write: CorkedWrite): void {
      if (!this.headersSent) this._implicitHeader()
      this.#corked.push(write)
      this.#corkedBytes += write.bytes.length
    }

    /** A tick precedes the microtasks, unless it is scheduled by one of them. */
    #uncorkOnNextTick(): void {
      let followsMicrotasks = false
      void Promise.resolve().then(() => {
        followsMicrotasks = true
      })
      const uncork = (): void => {
        if (this.writableCorked === 0 && this.#corked.length > 0) this._uncorkAll()
      }
      nextTick(() => {
        if (instance.blockingJobs > 0 && followsMicrotasks) scheduleUntraced(context, 0, uncork)
        else sendWhenUnblocked(sim, instance, uncork)
      })
    }

    /** Passes the headers and the corked writes to the operating system. */
    _uncorkAll(): void {
      this.writableCorked = 0
      const writes = this.#corked.splice(0)
      this.#corkedBytes = 0
      for (const { callback } of writes) if (callback) this.#writeCallbacks.push(callback)
      if (this.destroyed || this.socket?.destroyed) {
        for (const { bytes } of writes) this.#recordLostWrite(bytes)
        this.#finishWrites(this.errored ?? createDestroyedError())
        return
      }
      for (const { bytes } of writes) {
        if (this.#sink !== null) this.#sink.write(bytes)
        else {
          this.#chunks.push(bytes)
          this.#chunkBytes += bytes.length
        }
      }
      this.#isHeadAccepted = this.headersSent
      if (this.#canStream && instance.alive) instance.acceptedWrites.add(this._flush)
      if (this.writableLength < this.writableHighWaterMark) this.#finishWrites(null)
    }

    /** Sends what the operating system has accepted without waiting for the end of the turn. */
    readonly _flush = (): void => {
      const canStart = this.#canStream && this._isConnected && !this.writableEnded
      if (canStart && this.#isHeadAccepted && this.#sink === null)
        this.#start(this._copyHeaders(), false)
      this.#sink?.flush()
    }

    /** Calls `onSent` when the connection has accepted everything that is no longer corked. */
    _drain(onSent: () => void): void {
      this._flush()
      if (this.#sink?.queuedBytes) this.#writeCallbacks.push(onSent)
      else onSent()
    }

    /** Fails the writes that wait for room, because the socket has been destroyed. */
    _cancelWrites(): void {
      if (this.#writeCallbacks.length > 0)
        this.#finishWrites(createCodedError(Error, 'ECANCELED', 'write ECANCELED'))
      this._uncorkAll()
    }

    /**
     * The trace shows a response that came too late for its client. Code that sees its write fail
     * need not call `end`, so the call ends with what has been written in this turn.
     */
    #recordLostWrite(bytes: Uint8Array): void {
      if (!this._isConnected || this.#sink !== null || this.#hasEndedCall) return
      if (!this.headersSent) this._implicitHeader()
      this.#chunks.push(bytes)
      scheduleUntraced(
        context,
        0,
        bindContext(sim, () => {
          if (this.writableEnded || this.#hasEndedCall) return
          this.#hasEndedCall = true
          const headers = this._copyHeaders()
          headers.delete('content-length')
          this._transmit({ headers, body: Buffer.concat(this.#chunks), isChunked: true })
        }),
      )
    }

    #finishWrites(error: Error | null): void {
      for (const callback of this.#writeCallbacks.splice(0)) nextTick(() => callback(error))
    }

    #rejectWrite(callback: WriteCallback | undefined): void {
      const error = this.writableEnded
        ? createCodedError(Error, 'ERR_STREAM_WRITE_AFTER_END', 'write after end')
        : createDestroyedError()
      nextTick(() => {
        callback?.(error)
        if (this.writableEnded && !this.destroyed) this.emit('error', error)
      })
    }

    #rejectSecondEnd(hasChunk: boolean, callback: WriteCallback | undefined): void {
      if (hasChunk) {
        if (!this.destroyed) this.#rejectWrite(callback)
      } else if (this.writableFinished) {
        const message = 'Cannot call end after a stream was finished'
        callback?.(createCodedError(Error, 'ERR_STREAM_ALREADY_FINISHED', message))
      } else if (callback !== undefined) this.on('finish', callback as Listener)
    }
  }
  const advice = 'Use setHeader(), write(), and end().'
  refuseMissingMembers(OutgoingMessage.prototype, 'an outgoing message', missingMembers, advice)
  refuseMissingSettings(OutgoingMessage.prototype, 'an outgoing message', missingSettings, advice)
  return OutgoingMessage
}
