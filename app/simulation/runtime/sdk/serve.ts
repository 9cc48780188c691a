/** Implements the SDK's `serve` function with `handle`. */

import {
  getReasonPhrase,
  type HttpRequestMessage,
  type HttpResponseMessage,
  httpHandlerMethod,
  httpProtocol,
  isHttpRequest,
  untracedHeaders,
} from '../../../model/trace/http-message-payloads.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { withSourceLocation } from '../../engine/source-locations.ts'
import { type BodyContent, consumeBody } from '../globals/http-body.ts'
import { encodeUtf8 } from '../globals/installed-globals.ts'
import type { Request } from '../globals/request.ts'
import { nullBodyStatuses, Response } from '../globals/response.ts'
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

/** Tells `node:http` that a client has gone. The key is the second argument of the handler. */
export const disconnectListeners = new WeakMap<object, () => void>()

const appRule: ArgumentRule = {
  expected: 'a function or an object with a fetch method',
  accepts: (app) =>
    app instanceof MessageHandler ||
    typeof app === 'function' ||
    typeof (app as { fetch?: unknown } | null)?.fetch === 'function',
}

function readResponseBody(site: SdkCallSite, { body, bodyUsed }: Response): BodyContent | null {
  if (body === null) return null
  if (!bodyUsed && !body.locked) return consumeBody(body)
  const problem =
    'The body of the response has already been read. To send it again, return response.clone().'
  throw withSourceLocation(new TypeError(problem), site.instance.program, site.line)
}

const explainWrongLength = (declared: string, actual: number): string =>
  `a response has a Content-Length of ${declared}, but its body has ${actual} bytes. As in Node.js, ` +
  'the client receives a truncated body or fails to read it. Remove the header when you change a body.'

function encodeResponse(site: SdkCallSite, method: string, response: unknown): HttpResponseMessage {
  if (!(response instanceof Response) || response.type === 'error') {
    const actual = response instanceof Response ? 'Response.error()' : describeValue(response)
    throw createArgumentError(site, `the handler must return a Response, but returned ${actual}.`)
  }
  const { sendsHonoHeaders } = site.instance.service
  // This must precede the access to the body.
  const untraced = sendsHonoHeaders ? findHeadersOfBodySource(response) : null
  const content = method === 'HEAD' ? null : readResponseBody(site, response)
  const { status, headers } = response
  const message = encodeParts(site, method, { status, headers, content })
  if (sendsHonoHeaders) omitForwardedResponseDefaults(message, site.sim.now)
  if (untraced !== null) message[untracedHeaders] = untraced
  return message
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
      if (target instanceof MessageHandler)
        return target
          .handle(message, caller)
          .then((parts) => encodeParts(site, message.method, parts))
      // The rest of the body never arrives. The client has reported a warning.
      if (countMissingBytes(message) > 0) return new Promise(() => {})
      const request = getConnection(caller).createRequest(site, message, detectsDisconnects)
      addIncomingMessage(caller, request, message.path)
      const result =
        typeof target === 'function' ? target(request, caller) : target.fetch(request, caller)
      const encode = (response: unknown) =>
        announceKeepAlive(encodeResponse(site, message.method, response), message, listener?.server)
      return result instanceof Response ? encode(result) : Promise.resolve(result).then(encode)
    }
    const run = (message: unknown, caller: unknown) => {
      if (!isHttpRequest(message)) {
        throw createArgumentError(site, 'the call is not an HTTP request. Send it with fetch().')
      }
      const status = findRejectionStatus(message)
      if (status !== null) return { protocol: httpProtocol, status, headers: {} }
      const listener = selectListener(site, message, caller as Caller)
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
