/** Creates the arguments of an HTTP handler as `@hono/node-server` does. */

import { fnv1a } from '../../../analysis/formats/fnv1a.ts'
import type { HttpRequestMessage } from '../../../model/trace/http-message-payloads.ts'
import { findBodySource } from '../../engine/rpc/body-types.ts'
import { StreamedRequestBody } from '../../engine/rpc/streamed-messages.ts'
import { AbortController } from '../globals/abort.ts'
import { BodyStream } from '../globals/http-body.ts'
import { createCodedError } from '../globals/node-errors.ts'
import { Request, setSignalFactory } from '../globals/request.ts'
import { createBodyReadable, divideLargeBody } from './body-streams.ts'
import { type SdkCallSite, warnAtCallSite } from './call-site.ts'
import { receiveMessage } from './http-messages.ts'
import { addImplicitHeaders } from './http-protocol-rules.ts'
import { createIncomingMessage } from './incoming-message.ts'

const realTimeWarning =
  'request.signal aborts only in the simulation. On this host, a handler does not learn that its ' +
  'client has disconnected.'

const createAbortedError = (): Error => createCodedError(Error, 'ECONNRESET', 'aborted')

/** The server's end of the connection that carries one request. */
export class IncomingConnection {
  #request: Request | null = null
  #controller: AbortController | null = null
  #streamedBody: StreamedRequestBody | null = null

  /** `site` is the call of `serve`. */
  createRequest(site: SdkCallSite, message: HttpRequestMessage, detectsClose: boolean): Request {
    const { method, path } = message
    const { name } = site.instance.service
    const { headers, content, readSent } = receiveMessage(message, () =>
      addImplicitHeaders(message, name),
    )
    const url = `http://${readSent('host') ?? name.toLowerCase()}${path}`
    const isBodyIgnored = method === 'GET' || method === 'HEAD'
    const source = findBodySource(message)
    if (source instanceof StreamedRequestBody) this.#streamedBody = source
    const received = source
      ? createBodyReadable(source, createAbortedError)
      : content && divideLargeBody(content)
    const body = received === null || isBodyIgnored ? null : new BodyStream(received)
    this.#request = new Request(url, { method, headers, body, duplex: 'half' })
    setSignalFactory(this.#request, () => {
      if (!detectsClose) warnAtCallSite(site, 'signal', () => realTimeWarning)
      this.#controller ??= new AbortController()
      return this.#controller.signal
    })
    return this.#request
  }

  /** Aborts the request's signal because the client has gone. */
  close(): void {
    this.#streamedBody?.abort()
    this.#controller ??= new AbortController()
    // The adapter's reason is a string, which depends on whether it has read the whole request.
    const isRead = this.#request?.bodyUsed === true
    this.#controller.abort(isRead ? 'Client connection prematurely closed.' : 'Error: aborted')
  }
}

/** Derives a stable address in 10.0.0.0/8 from a caller's name. */
export function getCallerAddress(name: string): string {
  const octets = fnv1a(name).slice(-6).match(/../g)!
  return `10.${octets.map((octet) => Number.parseInt(octet, 16)).join('.')}`
}

const requestKey = Symbol('request')
interface CallerWithRequest {
  readonly from: string
  readonly [requestKey]: { readonly request: Request; readonly path: string }
}

/** With a new getter for each request, V8 would store each caller as a slow dictionary. */
const incomingProperty = {
  configurable: true,
  get: Object.freeze(function (this: CallerWithRequest) {
    const { request, path } = this[requestKey]
    return createIncomingMessage(
      { method: request.method, url: path, headers: Object.fromEntries(request.headers) },
      { remoteAddress: getCallerAddress(this.from) },
    )
  }),
}

/** Adds `incoming`, a subset of Node.js's `IncomingMessage`, to a handler's second argument. */
export function addIncomingMessage(caller: { from: string }, request: Request, path: string): void {
  Object.defineProperty(caller, requestKey, { value: { request, path }, configurable: true })
  Object.defineProperty(caller, 'incoming', incomingProperty)
}
