/** Implements `http.ServerResponse`. It collects the response, which leaves as one message. */
import { Headers } from '../../globals/headers.ts'
import { nullBodyStatuses, Response } from '../../globals/response.ts'
import { warnAtRunningCode } from '../../report-refusal.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { scheduleUntraced } from '../sockets/client-hooks.ts'
import { warnAboutTimeout } from './http-server.ts'

export interface Emitter {
  once(event: string, listener: () => void): this
  emit(event: string, ...args: unknown[]): boolean
}

type HeaderValue = string | number | readonly string[]
type Bytes = {
  from(text: string, encoding?: string): Uint8Array
  concat(parts: Uint8Array[]): Uint8Array
}

const createError = (Kind: ErrorConstructor, code: string, message: string): Error =>
  Object.assign(new Kind(message), { code })

const streamingWarning =
  'In the simulation, the client receives nothing before res.end(), so a response cannot be streamed. Use a WebSocket or polling.'

export function defineServerResponse(context: BuiltinModuleContext) {
  const { loadModule } = context
  const Stream = loadModule('stream').Stream as new () => Emitter
  const Buffer = loadModule('buffer').Buffer as Bytes
  const nextTick = loadModule('process').nextTick as (task: () => void) => void

  return class ServerResponse extends Stream {
    statusCode = 200
    statusMessage = ''
    headersSent = false
    writable = true
    writableEnded = false
    writableFinished = false
    finished = false
    closed = false
    destroyed = false
    readonly req: object
    readonly socket: object
    readonly #send: (response: Response) => void
    readonly #headers = new Map<string, HeaderValue>()
    readonly #chunks: Uint8Array[] = []
    #sentStatus = 200

    constructor(request: { socket: object }, send: (response: Response) => void) {
      super()
      this.req = request
      this.socket = request.socket
      this.#send = send
    }

    setHeader(name: string, value: HeaderValue | undefined): this {
      this.#assertNotSent('set')
      if (!/^[\^`\w!#$%&'*+.|~-]+$/.test(name)) {
        const message = `Header name must be a valid HTTP token ["${name}"]`
        throw createError(TypeError, 'ERR_INVALID_HTTP_TOKEN', message)
      }
      if (value === undefined) {
        const message = `Invalid value "undefined" for header "${name}"`
        throw createError(TypeError, 'ERR_HTTP_INVALID_HEADER_VALUE', message)
      }
      if (/[^\t\x20-\x7e\x80-\xff]/.test(String(value))) {
        const message = `Invalid character in header content ["${name}"]`
        throw createError(TypeError, 'ERR_INVALID_CHAR', message)
      }
      this.#headers.set(name.toLowerCase(), value)
      return this
    }
    appendHeader(name: string, value: string | readonly string[]): this {
      const earlier = this.getHeader(name)
      return this.setHeader(
        name,
        earlier === undefined ? value : [earlier, value].flat().map(String),
      )
    }
    getHeader(name: string): HeaderValue | undefined {
      return this.#headers.get(name.toLowerCase())
    }
    getHeaders(): object {
      return Object.fromEntries(this.#headers)
    }
    getHeaderNames(): string[] {
      return [...this.#headers.keys()]
    }
    hasHeader(name: string): boolean {
      return this.#headers.has(name.toLowerCase())
    }
    removeHeader(name: string): void {
      this.#assertNotSent('remove')
      this.#headers.delete(name.toLowerCase())
    }

    writeHead(status: number, ...rest: (string | Record<string, HeaderValue> | undefined)[]): this {
      this.#assertNotSent('write')
      if (!(status >= 200 && status <= 599))
        throw createError(
          RangeError,
          'ERR_HTTP_INVALID_STATUS_CODE',
          `Invalid status code: ${status}`,
        )
      const headers = rest.find((argument) => typeof argument === 'object') ?? {}
      for (const [name, value] of Object.entries(headers)) this.setHeader(name, value)
      this.statusCode = status
      this.#sentStatus = Number(status)
      this.headersSent = true
      return this
    }

    flushHeaders(): void {
      if (!this.headersSent) this.writeHead(this.statusCode)
      warnAtRunningCode(streamingWarning)
    }

    write(chunk: unknown, ...rest: unknown[]): boolean {
      if (this.#chunks.length === 0)
        scheduleUntraced(
          context,
          0,
          () => this.writableEnded || warnAtRunningCode(streamingWarning),
        )
      this.#addChunk(chunk, rest[0])
      const callback = rest.at(-1)
      if (typeof callback === 'function') nextTick(callback as () => void)
      return !this.destroyed
    }

    end(...args: unknown[]): this {
      if (typeof args.at(-1) === 'function') this.once('finish', args.pop() as () => void)
      if (args[0]) this.#addChunk(args[0], args[1])
      if (this.writableEnded) return this
      if (!this.headersSent) this.writeHead(this.statusCode)
      this.writableEnded = true
      this.finished = true
      if (this.destroyed) {
        this.#send(this.#createResponse())
        return this
      }
      this.writableFinished = true
      this.#send(this.#createResponse())
      nextTick(() => {
        this.emit('finish')
        nextTick(() => this.markClosed())
      })
      return this
    }

    setTimeout(): this {
      warnAboutTimeout('timeout')
      return this
    }

    destroy(): this {
      ;(this.socket as { destroy(): void }).destroy()
      return this
    }

    /** Called after the response has been sent, or when the client has gone. */
    markClosed(): void {
      if (this.closed) return
      this.closed = true
      this.destroyed = true
      this.emit('close')
    }

    #assertNotSent(verb: string): void {
      if (!this.headersSent) return
      const message = `Cannot ${verb} headers after they are sent to the client`
      throw createError(Error, 'ERR_HTTP_HEADERS_SENT', message)
    }

    #addChunk(chunk: unknown, encoding: unknown): void {
      if (typeof chunk !== 'string' && !(chunk instanceof Uint8Array)) {
        const message =
          'The "chunk" argument must be of type string or an instance of Buffer or Uint8Array.'
        throw createError(TypeError, 'ERR_INVALID_ARG_TYPE', message)
      }
      if (this.writableEnded) {
        const error = createError(Error, 'ERR_STREAM_WRITE_AFTER_END', 'write after end')
        if (!this.destroyed) nextTick(() => this.emit('error', error))
        return
      }
      if (!this.headersSent) this.writeHead(this.statusCode)
      const name = typeof encoding === 'string' ? encoding : undefined
      this.#chunks.push(typeof chunk === 'string' ? Buffer.from(chunk, name) : chunk)
    }

    #createResponse(): Response {
      const status = this.#sentStatus
      const headers = new Headers()
      for (const [name, value] of this.#headers)
        for (const item of [value].flat()) headers.append(name, String(item))
      const isEmpty = this.#chunks.length === 0 || nullBodyStatuses.has(status)
      return new Response(isEmpty ? null : Buffer.concat(this.#chunks), { status, headers })
    }
  }
}
