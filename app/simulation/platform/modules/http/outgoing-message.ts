/**
 * Implements `http.OutgoingMessage`. A small body that ends in the turn in which it began leaves
 * with its headers as one message. Any other body follows them in chunks.
 */
import { asyncContext } from '../../../engine/async-context.ts'
import { warnAboutLimit } from '../../../engine/limit-warnings.ts'
import { type BodySink, maxChunkBytes } from '../../../engine/rpc/body-types.ts'
import { Headers } from '../../globals/headers.ts'
import { streamingWarning } from '../../globals/http-body.ts'
import { createCodedError, createNodeArgumentTypeError } from '../../globals/node-errors.ts'
import { findRunningLine, warnAboutMissingMembers } from '../../report-refusal.ts'
import { bindContext } from '../bind-context.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { scheduleUntraced } from '../sockets/client-hooks.ts'
import { defaultHighWaterMark } from '../stream-support.ts'
import { runListeners, validateHeaderName, validateHeaderValue } from './http-errors.ts'
import type { HttpSocket } from './http-socket.ts'
import type { BufferClass, Emitter, Listener } from './stream-types.ts'

export type OutgoingMessageClass = ReturnType<typeof defineOutgoingMessage>
type HeaderValue = string | number | readonly string[]

export interface OutgoingContent {
  readonly headers: Headers
  readonly body: Uint8Array
  /** Whether the headers were complete before `end`, when the length of the body was unknown. */
  readonly isChunked: boolean
}

const missingMembers =
  'addTrailers chunkedEncoding maxRequestsOnConnectionReached outputData outputSize ' +
  'shouldKeepAlive strictContentLength useChunkedEncodingByDefault'

export function defineOutgoingMessage(context: BuiltinModuleContext) {
  const { sim, instance, loadModule } = context
  const Stream = loadModule('stream').Stream as new () => Emitter
  const Buffer = loadModule('buffer').Buffer as BufferClass
  const nextTick = loadModule('process').nextTick as (task: () => void) => void

  abstract class OutgoingMessage extends Stream {
    headersSent = false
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
    /** The keys are the lowercase names. */
    readonly #headers = new Map<string, { name: string; value: HeaderValue }>()
    /** What has been written while the headers have not left. */
    #chunks: Uint8Array[] = []
    #chunkBytes = 0
    #sink: BodySink | null = null
    /** False if the other side cannot receive chunks, so that the body is collected instead. */
    #canStream = sim.streamsBodies
    /** The callbacks of the writes that the connection has not accepted yet. */
    readonly #writeCallbacks: (() => void)[] = []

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
      return this.#canStream ? (this.#sink?.queuedBytes ?? this.#chunkBytes) : 0
    }

    get connection(): HttpSocket | null {
      return this.socket
    }

    setHeader(name: string, value: HeaderValue): this {
      this._assertNotSent('set')
      validateHeaderName(name)
      validateHeaderValue(name, value)
      this.#headers.set(name.toLowerCase(), { name, value })
      return this
    }
    setHeaders(headers: unknown): this {
      if (!(headers instanceof Headers || headers instanceof Map))
        throw createNodeArgumentTypeError('headers', 'an instance of Headers or Map', headers)
      for (const [name, value] of headers) {
        const isCookieList = name === 'set-cookie' && headers instanceof Headers
        this.setHeader(name, isCookieList ? headers.getSetCookie() : value)
      }
      return this
    }
    appendHeader(name: string, value: HeaderValue): this {
      const earlier = this.getHeader(name)
      return this.setHeader(
        name,
        earlier === undefined ? value : [earlier, value].flat().map(String),
      )
    }
    getHeader(name: string): HeaderValue | undefined {
      return this.#headers.get(name.toLowerCase())?.value
    }
    getHeaders(): object {
      return Object.fromEntries([...this.#headers].map(([name, { value }]) => [name, value]))
    }
    getHeaderNames(): string[] {
      return [...this.#headers.keys()]
    }
    getRawHeaderNames(): string[] {
      return [...this.#headers.values()].map(({ name }) => name)
    }
    hasHeader(name: string): boolean {
      return this.#headers.has(name.toLowerCase())
    }
    removeHeader(name: string): void {
      this._assertNotSent('remove')
      this.#headers.delete(name.toLowerCase())
    }

    flushHeaders(): void {
      if (!this.headersSent) this._implicitHeader()
      this.#startUnlessEndedAtOnce()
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
      if (this.writableCorked > 0) this.writableCorked--
    }

    write(chunk: unknown, ...rest: unknown[]): boolean {
      if (this.#chunks.length === 0) this.#startUnlessEndedAtOnce()
      this.#addChunk(chunk, rest[0])
      this.socket?.setTimeout(this.socket.timeout ?? 0)
      const callback = rest.at(-1)
      const hasRoom = this.writableLength < this.writableHighWaterMark
      if (typeof callback === 'function' && hasRoom) nextTick(callback as Listener)
      else if (typeof callback === 'function')
        this.#writeCallbacks.push(bindContext(sim, callback as Listener))
      this.writableNeedDrain ||= !hasRoom
      return hasRoom && !this.destroyed
    }

    end(...args: unknown[]): this {
      if (typeof args.at(-1) === 'function') this.once('finish', args.pop() as Listener)
      const isChunked = this.headersSent && !this.hasHeader('content-length')
      if (args[0]) this.#addChunk(args[0], args[1])
      if (this.writableEnded) return this
      if (!this.headersSent) this._implicitHeader()
      this.writableEnded = true
      this.finished = true
      if (this.#canStream && this.#chunkBytes > maxChunkBytes) {
        const headers = this.#copyHeaders()
        if (!isChunked && !headers.has('content-length'))
          headers.set('content-length', this.#chunkBytes)
        this.#start(headers, true)
      }
      if (this.#sink !== null) {
        this.#sink.end(() => this._finishBody())
        return this
      }
      for (const callback of this.#writeCallbacks.splice(0)) nextTick(callback)
      this._transmit({ headers: this.#copyHeaders(), body: Buffer.concat(this.#chunks), isChunked })
      return this
    }

    #copyHeaders(): Headers {
      const headers = new Headers()
      for (const [name, { value }] of this.#headers) {
        const items = [value].flat().map(String)
        for (const item of name === 'cookie' ? [items.join('; ')] : items)
          headers.append(name, item)
      }
      return headers
    }

    /** Accepts an object, an array of pairs, or an array in which names and values alternate. */
    _addHeaders(headers: object): void {
      if (!Array.isArray(headers)) {
        for (const [name, value] of Object.entries(headers)) this.setHeader(name, value)
        return
      }
      const list = Array.isArray(headers[0]) ? headers.flat() : headers
      for (let i = 0; i < list.length; i += 2) this.removeHeader(list[i])
      for (let i = 0; i < list.length; i += 2) this.appendHeader(list[i], list[i + 1])
    }

    /** Called after the exchange has ended, or when its connection is lost. */
    _markClosed(): void {
      if (this.closed) return
      this.closed = true
      this.destroyed = true
      this.emit('close')
    }

    _assertNotSent(verb: string): void {
      if (!this.headersSent) return
      const message = `Cannot ${verb} headers after they are sent to the client`
      throw createCodedError(Error, 'ERR_HTTP_HEADERS_SENT', message)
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
        else if (!this.destroyed) this.#start(this.#copyHeaders(), false)
      }
      scheduleUntraced(context, 0, sim.streamsBodies ? bindContext(sim, start) : start)
    }

    #start(headers: Headers, isComplete: boolean): void {
      const sink = this.destroyed ? null : this._startBody(headers, isComplete)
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
      const callbacks = this.#writeCallbacks.splice(0)
      const needsDrain = this.writableNeedDrain && !this.writableEnded && !this.destroyed
      this.writableNeedDrain = false
      if (needsDrain) this.emit('drain')
      for (const callback of callbacks) nextTick(callback)
    }

    #addChunk(chunk: unknown, encoding: unknown): void {
      if (typeof chunk !== 'string' && !(chunk instanceof Uint8Array)) {
        const expected = 'of type string or an instance of Buffer or Uint8Array'
        throw createNodeArgumentTypeError('chunk', expected, chunk)
      }
      if (this.writableEnded) {
        const error = createCodedError(Error, 'ERR_STREAM_WRITE_AFTER_END', 'write after end')
        if (!this.destroyed) nextTick(() => this.emit('error', error))
        return
      }
      if (!this.headersSent) this._implicitHeader()
      const name = typeof encoding === 'string' ? encoding : undefined
      const bytes = typeof chunk === 'string' ? Buffer.from(chunk, name) : chunk
      if (this.#sink === null) {
        this.#chunks.push(bytes)
        this.#chunkBytes += bytes.length
      } else if (!this.destroyed) this.#sink.write(bytes)
    }
  }
  const advice = 'Use setHeader(), write(), and end().'
  warnAboutMissingMembers(OutgoingMessage.prototype, 'an outgoing message', missingMembers, advice)
  return OutgoingMessage
}
