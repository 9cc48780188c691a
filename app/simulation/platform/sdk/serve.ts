/** Implements the SDK's `serve` function with `handle`. */

import {
  getReasonPhrase,
  type HttpRequestMessage,
  type HttpResponseMessage,
  httpHandlerMethod,
  httpProtocol,
  isHttpRequest,
  isPortRefusal,
  untracedHeaders,
} from '../../../model/trace/http-message-payloads.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import { findBodySource } from '../../engine/rpc/body-types.ts'
import { findHttpCall } from '../../engine/rpc/client-disconnect.ts'
import { finishRpcCall } from '../../engine/rpc/send-response.ts'
import { StreamedRequestBody } from '../../engine/rpc/streamed-messages.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { withSourceLocation } from '../../engine/source-locations.ts'
import { type BodyContent, consumeBody } from '../globals/http-body.ts'
import { encodeUtf8 } from '../globals/installed-globals.ts'
import type { Request } from '../globals/request.ts'
import { hasUntypedHeaders, nullBodyStatuses, Response } from '../globals/response.ts'
import { ReadableStream } from '../globals/streams/readable-stream.ts'
import { isLargeBody } from './body-streams.ts'
import {
  createArgumentError,
  describeValue,
  type SdkCallSite,
  warnAtCallSite,
} from './call-site.ts'
import {
  announceKeepAlive,
  findHeadersOfBodySource,
  omitForwardedResponseDefaults,
} from './default-response-headers.ts'
import {
  type Caller,
  disconnectListeners,
  MessageHandler,
  type PortListener,
  portListeners,
  type ResponseParts,
  selectListener,
} from './http-listeners.ts'
import { countBytes, encodeBody, encodeHeaders, encodeHeadersVerbatim } from './http-messages.ts'
import { countMissingBytes, findRejectionStatus } from './http-protocol-rules.ts'
import { addIncomingMessage, IncomingConnection } from './incoming-request.ts'
import { serveOptionRules } from './option-schemas.ts'
import { limitRequestTime } from './request-timeout.ts'
import { ResponseStream } from './response-stream.ts'
import { sendWebResponse } from './send-web-response.ts'
import { type ArgumentRule, checkArgument, checkOptions } from './validate-arguments.ts'
import type { RpcHandlerSettings } from './validate-rpc-arguments.ts'

type FetchHandler = (request: Request, caller: unknown) => unknown
type App = MessageHandler | FetchHandler | { fetch: FetchHandler }

export type HandleFunction = (
  line: number,
  method: string,
  run: (payload: unknown, caller: unknown) => unknown,
  options?: RpcHandlerSettings,
) => void

const appRule: ArgumentRule = {
  expected: 'a function or an object with a fetch method',
  accepts: (app) =>
    app instanceof MessageHandler ||
    typeof app === 'function' ||
    typeof (app as { fetch?: unknown } | null)?.fetch === 'function',
}

function readResponseBody(
  site: SdkCallSite,
  { body, bodyUsed }: Response,
): BodyContent | ReadableStream | null {
  if (body === null) return null
  if (!bodyUsed && !body.locked) return consumeBody(body)
  const problem =
    'The body of the response has already been read. To send it again, return response.clone().'
  throw withSourceLocation(new TypeError(problem), site.instance.program, site.line)
}

const explainWrongLength = (declared: string, actual: number): string =>
  `a response has a Content-Length of ${declared}, but its body has ${actual} bytes. As in Node.js, ` +
  'the client receives a truncated body or fails to read it. Remove the header when you change a body.'

/** The request that a handler answers, and the server that has received it. */
interface Exchange {
  readonly request: HttpRequestMessage
  readonly caller: Caller
  readonly server: PortListener['server'] | undefined
}

function encodeResponse(
  site: SdkCallSite,
  { request, caller, server }: Exchange,
  response: unknown,
): HttpResponseMessage | Promise<HttpResponseMessage> {
  if (!(response instanceof Response) || response.type === 'error') {
    const actual = response instanceof Response ? 'Response.error()' : describeValue(response)
    throw createArgumentError(site, `the handler must return a Response, but returned ${actual}.`)
  }
  const { sendsHonoHeaders } = site.instance.service
  // These must precede the access to the headers and the body.
  const isUntyped = sendsHonoHeaders && hasUntypedHeaders(response)
  const untraced = sendsHonoHeaders ? findHeadersOfBodySource(response) : null
  const { method } = request
  const body = method === 'HEAD' ? null : readResponseBody(site, response)
  const { status, headers } = response
  // The client then receives the server's default type.
  if (isUntyped) headers.delete('content-type')
  const encodeWhole = (content: BodyContent | null): HttpResponseMessage => {
    const message = encodeParts(site, method, { status, headers, content })
    if (sendsHonoHeaders) omitForwardedResponseDefaults(message, site.sim.now)
    if (untraced !== null) message[untracedHeaders] = untraced
    return announceKeepAlive(message, request, server)
  }
  const isStream = body instanceof ReadableStream
  if (!isStream && !isLargeBody(body)) return encodeWhole(body)
  const head = announceKeepAlive(encodeHead({ status, headers, content: null }), request, server)
  const isChunked = isStream || 'transfer-encoding' in { ...head.headers, ...untraced }
  if (!headers.has('content-length')) {
    if (isChunked) head.headers['transfer-encoding'] = 'chunked'
    else head.headers['content-length'] = String(countBytes(body))
  }
  if (untraced !== null) head[untracedHeaders] = untraced
  return sendWebResponse(site, caller, { head, body, encodeWhole })
}

/** Encodes the part of a response that is sent ahead of its body. */
function encodeHead({ status, statusText, headers }: ResponseParts): HttpResponseMessage {
  const phrase = statusText !== undefined &&
    statusText !== getReasonPhrase(status) && { statusText }
  return { protocol: httpProtocol, status, ...phrase, headers: encodeHeadersVerbatim(headers) }
}

function runMessageHandler(
  site: SdkCallSite,
  handler: MessageHandler,
  request: HttpRequestMessage,
  caller: Caller,
): Promise<HttpResponseMessage> {
  const { sim, instance } = site
  const encode = (response: ResponseParts | HttpResponseMessage): HttpResponseMessage =>
    'protocol' in response ? response : encodeParts(site, request.method, response)
  let written: ResponseParts | HttpResponseMessage
  const finishAtOnce = (): void => {
    const call = findHttpCall(instance, caller)
    if (call !== null) finishRpcCall(sim, call, encode(written))
  }
  const accept = (response: typeof written): void => {
    written = response
    // A metered instance must first pay for the computation of its response.
    if (instance.alive && instance.meter === null) instance.acceptedWrites.add(finishAtOnce)
  }
  const outcome = new Promise<typeof written>((resolve) => {
    const send = (response: ResponseParts): void => {
      accept(response)
      resolve(response)
    }
    const start = (head: ResponseParts, isComplete: boolean): ResponseStream | null => {
      const stream = ResponseStream.start(site, caller, encodeHead(head), isComplete)
      if (stream !== null) stream.onEnded = accept
      stream?.reply.then(resolve)
      return stream
    }
    handler.handle(request, caller, { send, start })
  })
  const reply = outcome.then(encode)
  const forget = (): boolean => instance.acceptedWrites.delete(finishAtOnce)
  sim.nativeThen.call(reply, forget, forget)
  return reply
}

function encodeParts(
  site: SdkCallSite,
  method: string,
  response: ResponseParts,
): HttpResponseMessage {
  const { status, statusText = getReasonPhrase(status) } = response
  // Only `node:http` sets a reason phrase.
  const encode = 'statusText' in response ? encodeHeadersVerbatim : encodeHeaders
  const headers = encode(response.headers)
  const length = response.headers.get('content-length')
  let { content } = response
  if (length !== null && !nullBodyStatuses.has(status)) {
    const actual = countBytes(content ?? '')
    const isWrong = method !== 'HEAD' && Number(length) !== actual
    // A message carries the header only if the receiver cannot compute it from the body.
    if (isWrong || method === 'HEAD' || 'transfer-encoding' in headers) {
      headers['content-length'] = length
    }
    if (isWrong) warnAtCallSite(site, 'length', () => explainWrongLength(length, actual))
    if (content !== null && Number(length) < actual) {
      content = (typeof content === 'string' ? encodeUtf8(content) : content).slice(
        0,
        Number(length),
      )
    }
  }
  const phrase = statusText !== getReasonPhrase(status) && { statusText }
  const timing = response.isStreamed && { isStreamed: true as const }
  return { protocol: httpProtocol, status, ...phrase, ...timing, headers, ...encodeBody(content) }
}

/**
 * Creates the line-tracking variant of `serve` for an instance. `detectsDisconnects` says whether
 * the host reports clients that stop waiting.
 */
export function createServe(
  sim: Simulation,
  instance: ServiceInstance,
  handle: HandleFunction,
  detectsDisconnects: boolean,
) {
  const connections = new WeakMap<object, IncomingConnection>()
  const getConnection = (caller: object): IncomingConnection => {
    if (!connections.has(caller)) connections.set(caller, new IncomingConnection())
    return connections.get(caller)!
  }
  return (line: number, app: App, options?: RpcHandlerSettings): void => {
    const site = { sim, instance, name: 'serve', line }
    checkArgument(site, 'app', appRule, app)
    const concurrency = checkOptions(site, serveOptionRules, options)?.concurrency
    const respond = (
      listener: PortListener | undefined,
      message: HttpRequestMessage,
      caller: Caller,
    ): unknown => {
      const target = (listener?.app as App | undefined) ?? app
      if (target instanceof MessageHandler) return runMessageHandler(site, target, message, caller)
      // The rest of the body never arrives. The client has reported a warning.
      if (countMissingBytes(message) > 0) return new Promise(() => {})
      const request = getConnection(caller).createRequest(site, message, detectsDisconnects)
      addIncomingMessage(caller, request, message.path)
      const result =
        typeof target === 'function' ? target(request, caller) : target.fetch(request, caller)
      const encode = (response: unknown) =>
        encodeResponse(site, { request: message, caller, server: listener?.server }, response)
      return result instanceof Response ? encode(result) : Promise.resolve(result).then(encode)
    }
    const run = (message: unknown, caller: unknown) => {
      if (!isHttpRequest(message)) {
        throw createArgumentError(site, 'the call is not an HTTP request. Send it with fetch().')
      }
      const listener = selectListener(site, message, caller as Caller)
      if (isPortRefusal(listener)) return listener
      const body = message.isStreamed && findBodySource(message)
      // The duplicate of a streamed request has no body.
      const status = message.isStreamed && !body ? 400 : findRejectionStatus(message)
      if (status !== null) return { protocol: httpProtocol, status, headers: {} }
      if (body instanceof StreamedRequestBody) {
        body.accept(findHttpCall(instance, caller as object)!)
        if (listener !== undefined) limitRequestTime(site, listener, caller as object, body)
      }
      const response = respond(listener, message, caller as Caller)
      if (listener !== undefined && response instanceof Promise) {
        listener.activeCount++
        const finish = (): number => listener.activeCount--
        sim.nativeThen.call(response, finish, finish)
      }
      return response
    }
    portListeners.delete(instance)
    if (instance.isHttpServerClosed) sim.processes.reopenHttpServer(instance)
    instance.onClientDisconnect = (caller) => {
      getConnection(caller).close()
      disconnectListeners.get(caller)?.()
    }
    instance.meter?.references.contents.set(run, app)
    // An invalid limit was already reported above, under the name of this function.
    const limit = Number(concurrency) >= 1 ? { concurrency: Math.ceil(concurrency!) } : undefined
    handle(line, httpHandlerMethod, run, limit)
  }
}
