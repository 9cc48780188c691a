/**
 * Implements `http.OutgoingMessage`. It collects headers and a body, which leave as one message.
 */
import { warnAboutLimit } from '../../../engine/limit-warnings.ts'
import { Headers } from '../../globals/headers.ts'
import { streamingWarning } from '../../globals/http-body.ts'
import { createCodedError, createNodeArgumentTypeError } from '../../globals/node-errors.ts'
import { findRunningLine, warnAboutMissingMembers } from '../../report-refusal.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { scheduleUntraced } from '../sockets/client-hooks.ts'
import { validateHeaderName, validateHeaderValue } from './http-errors.ts'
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
    readonly writableHighWaterMark = 16_384
    readonly writableLength = 0
    readonly writableNeedDrain = false
    readonly writableObjectMode = false
    finished = false
    closed = false
    destroyed = false
    errored: Error | null = null
    socket: HttpSocket | null = null
    /** The keys are the lowercase names. */
    readonly #headers = new Map<string, { name: string; value: HeaderValue }>()
    readonly #chunks: Uint8Array[] = []

    /** Completes the headers, because the body begins. */
    abstract _implicitHeader(): void
    /** Called if the message does not end in the turn in which its body began. */
    abstract _beginStreaming(warn: () => void): void
    abstract _transmit(content: OutgoingContent): void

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
      this.#warnUnlessEndedAtOnce()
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
      if (this.#chunks.length === 0) this.#warnUnlessEndedAtOnce()
      this.#addChunk(chunk, rest[0])
      this.socket?.setTimeout(this.socket.timeout ?? 0)
      const callback = rest.at(-1)
      if (typeof callback === 'function') nextTick(callback as Listener)
      return !this.destroyed
    }

    end(...args: unknown[]): this {
      if (typeof args.at(-1) === 'function') this.once('finish', args.pop() as Listener)
      const isChunked = this.headersSent && !this.hasHeader('content-length')
      if (args[0]) this.#addChunk(args[0], args[1])
      if (this.writableEnded) return this
      if (!this.headersSent) this._implicitHeader()
      this.writableEnded = true
      this.finished = true
      const headers = new Headers()
      for (const [name, { value }] of this.#headers) {
        const items = [value].flat().map(String)
        for (const item of name === 'cookie' ? [items.join('; ')] : items)
          headers.append(name, item)
      }
      this._transmit({ headers, body: Buffer.concat(this.#chunks), isChunked })
      return this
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

    #warnUnlessEndedAtOnce(): void {
      const site = { sim, instance, line: findRunningLine() }
      const warn = (): void => warnAboutLimit(site, streamingWarning)
      scheduleUntraced(context, 0, () => this.writableEnded || this._beginStreaming(warn))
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
      this.#chunks.push(typeof chunk === 'string' ? Buffer.from(chunk, name) : chunk)
    }
  }
  const advice = 'Send the headers and the whole body with setHeader() and end().'
  warnAboutMissingMembers(OutgoingMessage.prototype, 'an outgoing message', missingMembers, advice)
  return OutgoingMessage
}
