/** Implements `http.ClientRequest`, on which the Node.js adapter of axios runs. */

import {
  getReasonPhrase,
  type HttpResponseMessage,
} from '../../../../model/trace/http-message-payloads.ts'
import { asyncContext } from '../../../engine/async-context.ts'
import { warnAboutLimit } from '../../../engine/limit-warnings.ts'
import type { BodySink } from '../../../engine/rpc/body-types.ts'
import { idleConnectionMs, StreamedRequestBody } from '../../../engine/rpc/streamed-messages.ts'
import { AbortController } from '../../globals/abort.ts'
import { DOMException } from '../../globals/event-target.ts'
import type { Headers } from '../../globals/headers.ts'
import { streamingWarning } from '../../globals/http-body.ts'
import { encodeBase64, encodeUtf8 } from '../../globals/installed-globals.ts'
import { createCodedError } from '../../globals/node-errors.ts'
import { nullBodyStatuses } from '../../globals/response.ts'
import { refuseMissingMembers, refuseMissingSettings } from '../../report-refusal.ts'
import { addDefaultResponseHeaders } from '../../sdk/default-response-headers.ts'
import { CallError, findClientTimeout, isClosedByCallee } from '../../sdk/errors.ts'
import { resolveHost } from '../../sdk/fetch.ts'
import { bindContext } from '../bind-context.ts'
import { startClientTimer } from '../client-timer.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { createReadError } from '../socket-errors.ts'
import type { HttpAgent } from './agent.ts'
import { createResetError, runListeners } from './http-errors.ts'
import type { defineSocket } from './http-socket.ts'
import type { IncomingMessageClass } from './incoming-message.ts'
import type { OutgoingContent, OutgoingMessageClass } from './outgoing-message.ts'
import { getDefaultPort, type RequestOptions } from './request-options.ts'
import { sendMessage } from './send-message.ts'
import type { Listener, Readable } from './stream-types.ts'

interface BaseClasses {
  readonly Socket: ReturnType<typeof defineSocket>
  readonly IncomingMessage: IncomingMessageClass
  readonly OutgoingMessage: OutgoingMessageClass
}

const missingMembers = 'onSocket parser reusedSocket socketPath timeoutCb'
const missingSettings =
  'httpValidation insecureHTTPParser joinDuplicateHeaders maxHeaderSize maxHeadersCount'

/** axios has its own timer, and destroys the request with one of these codes. */
const timeoutCodes: readonly unknown[] = ['ECONNABORTED', 'ETIMEDOUT']

export function defineClientRequest(
  context: BuiltinModuleContext,
  { Socket, IncomingMessage, OutgoingMessage }: BaseClasses,
) {
  const { sim, loadModule } = context
  const nextTick = loadModule('process').nextTick as (task: () => void) => void

  class ClientRequest extends OutgoingMessage {
    readonly method: string
    readonly protocol: string
    readonly host: string
    readonly path: string
    readonly agent: HttpAgent
    timeout: number | undefined
    readonly _isConnected = false
    /** The package `stream` tells a client's response from a server's request by this field. */
    readonly upgradeOrConnect = false
    aborted = false
    res: Readable | null = null
    readonly #options: RequestOptions
    readonly #line = asyncContext.line
    readonly #controller = new AbortController()
    /** The message, while it waits for a connection. */
    #unsent: (OutgoingContent & { readonly stream?: StreamedRequestBody }) | null = null
    #upload: StreamedRequestBody | null = null
    #hasTimedOut = false
    /** As in Node.js, a request that is destroyed in its agent's queue ends only in its turn. */
    #isQueued = true
    #endInTurn: (() => void) | null = null
    readonly #freeConnection: () => void

    constructor(options: RequestOptions, agent: HttpAgent) {
      super()
      const { protocol, host, port, auth } = options
      this.#options = options
      this.method = options.method
      this.protocol = protocol
      this.host = host
      this.path = options.path
      this.agent = agent
      this.timeout = options.timeout
      this._addHeaders(options.headers ?? {})
      const origin = port === getDefaultPort(protocol) ? host : `${host}:${port}`
      if (!this.getHeader('host')) this.setHeader('Host', origin)
      if (auth && !this.hasHeader('authorization'))
        this.setHeader('Authorization', `Basic ${encodeBase64(encodeUtf8(auth))}`)
      this.#freeConnection = agent._enqueue(origin, {
        start: bindContext(sim, () => {
          this.#isQueued = false
          nextTick(this.#endInTurn ?? (() => this.#connect()))
        }),
        destroy: () => this.destroy(),
      })
      this.#followSignal()
    }

    setTimeout(ms: number, listener?: Listener): this {
      if (listener !== undefined) this.once('timeout', listener)
      this.timeout = ms
      this.socket?.setTimeout(ms)
      return this
    }
    clearTimeout(): void {
      this.setTimeout(0)
    }
    // The simulated network does not delay small writes.
    setNoDelay(): void {}
    setSocketKeepAlive(isEnabled?: boolean, delayMs?: number): void {
      this.once('socket', () => this.socket!.setKeepAlive(isEnabled, delayMs))
    }

    abort(): void {
      if (!this.aborted) nextTick(() => this.emit('abort'))
      this.aborted = true
      this.destroy()
    }

    destroy(error?: Error & { code?: unknown }): this {
      if (this.destroyed) return this
      this._flush()
      this.destroyed = true
      this._cancelWrites()
      this.#upload?.stopSending()
      const isTimeout = this.#hasTimedOut || timeoutCodes.includes(error?.code)
      // The reason decides whether the trace shows the call as timed out or as aborted.
      this.#controller.abort(
        isTimeout ? new DOMException('', 'TimeoutError') : this.#options.signal?.reason,
      )
      this.socket?.destroy()
      if (this.#isQueued) this.#endInTurn = () => this.#end(error)
      else this.#end(error)
      return this
    }

    #end(error?: Error): void {
      this.#freeConnection()
      nextTick(() => {
        if (error || this.res === null)
          this.emit('error', error ?? createResetError('socket hang up'))
        this.res?.destroy(createResetError('aborted'))
        this._markClosed()
      })
    }

    _implicitHeader(): void {
      this.headersSent = true
    }

    /** A complete body is one message, which the server divides. */
    _startBody(headers: Headers, isComplete: boolean): BodySink | null {
      if (isComplete || resolveHost(sim.deployment, this.host)?.service.takesWholeBodies)
        return null
      const stream = new StreamedRequestBody(sim, context.instance)
      this.#upload = stream
      this.#unsent = { headers, body: new Uint8Array(), isChunked: true, stream }
      if (this.socket !== null) this.#send()
      return stream
    }

    _finishBody(): void {
      this.writableFinished = true
      nextTick(() => this.emit('finish'))
    }

    _collectBody(warn: () => void): void {
      warn()
    }

    _transmit(content: OutgoingContent): void {
      this.#unsent = content
      if (this.socket !== null) this.#send()
    }

    #followSignal(): void {
      const { signal } = this.#options
      if (!signal) return
      const abort = (): void => {
        const error = createCodedError(Error, 'ABORT_ERR', 'The operation was aborted')
        this.destroy(Object.assign(error, { name: 'AbortError', cause: signal.reason }))
      }
      if (signal.aborted) abort()
      signal.addEventListener('abort', abort)
      this.once('close', () => signal.removeEventListener('abort', abort))
    }

    #connect(): void {
      if (this.destroyed) return
      const ends = { peer: this.host, remotePort: this.#options.port }
      this.socket = new Socket(ends, (error) => this.destroy(error))
      this.socket._httpMessage = this
      this.socket.setKeepAlive(this.agent.keepAlive, this.agent.keepAliveMsecs)
      this.socket.setTimeout(this.timeout ?? this.agent.options.timeout ?? 0)
      this.socket.on('timeout', () => {
        this.#hasTimedOut = true
        this.emit('timeout')
      })
      this.emit('socket', this.socket)
      this.#send()
    }

    #send(): void {
      const content = this.#unsent
      if (content === null || this.destroyed) return
      this.#unsent = null
      const { keepAlive, maxSockets } = this.agent
      if (!content.headers.has('connection'))
        content.headers.set(
          'connection',
          keepAlive || maxSockets < Infinity ? 'keep-alive' : 'close',
        )
      const closes = content.headers.get('connection') === 'close'
      const onResponse = (message: HttpResponseMessage): void =>
        runListeners(context, () => this.#receive(message, closes))
      sendMessage(context, {
        ...this.#options,
        ...content,
        line: this.#line,
        signal: this.#controller.signal,
        keepAliveUs: this.socket!._keepAliveUs,
      }).then(onResponse, (error: Error) => this.destroy(error))
      if (content.stream === undefined) this._finishBody()
    }

    #endResponse(failure?: { readonly reason: unknown }): void {
      if (failure === undefined) {
        this.socket?._release()
        return
      }
      const { reason } = failure
      if (!(reason instanceof CallError) || isClosedByCallee(reason)) this.socket?._receiveEnd()
      const hasTimedOut = reason instanceof CallError && findClientTimeout(reason) !== undefined
      this.destroy(hasTimedOut ? createReadError('ETIMEDOUT') : undefined)
    }

    #receive(message: HttpResponseMessage, closes: boolean): void {
      if (this.destroyed) return
      const { status, statusText = getReasonPhrase(status) } = message
      const canHaveBody = this.method !== 'HEAD' && !nullBodyStatuses.has(status)
      const received = resolveHost(sim.deployment, this.#options.host)?.service.sendsHonoHeaders
        ? addDefaultResponseHeaders(message, { nowUs: sim.now, canHaveBody, closes })
        : message
      const response = new IncomingMessage(this.socket!, received, canHaveBody)
      this.res = Object.assign(response, {
        statusCode: status,
        statusMessage: statusText,
        req: this,
      })
      response._onBodyEnd = (failure) => this.#endResponse(failure)
      if (response.complete) this.socket!._release()
      else if (response._source === undefined)
        this.once(
          'close',
          startClientTimer(
            context,
            idleConnectionMs,
            bindContext(sim, () => this.destroy()),
          ),
        )
      // As in Node.js, a response that is never read keeps its connection.
      response.once('end', () => {
        this.destroyed = true
        this.#freeConnection()
        nextTick(() => this._markClosed())
      })
      if (!this.emit('response', response)) response.resume()
      else if (message.isStreamed && !response._isReadWhole)
        warnAboutLimit({ sim, instance: context.instance, line: this.#line }, streamingWarning)
    }
  }
  const advice = 'It does not model TCP connections.'
  refuseMissingMembers(ClientRequest.prototype, 'a client request', missingMembers, advice)
  refuseMissingSettings(
    ClientRequest.prototype,
    'a client request',
    missingSettings,
    'Remove the setting.',
  )
  return ClientRequest
}
