/** Implements the SDK's `serve` function with `handle`. */

import {
  type HttpResponseMessage,
  httpHandlerMethod,
  httpProtocol,
  isHttpRequest,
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
import { countBytes, encodeBody, encodeHeaders } from './http-messages.ts'
import { findRejectionStatus } from './http-protocol-rules.ts'
import { addIncomingMessage, IncomingConnection } from './incoming-request.ts'
import { serveOptionRules } from './option-schemas.ts'
import { type ArgumentRule, checkArgument, checkOptions } from './validate-arguments.ts'
import type { RpcHandlerSettings } from './validate-rpc-arguments.ts'

type FetchHandler = (request: Request, caller: unknown) => unknown
type App = FetchHandler | { fetch: FetchHandler }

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
    typeof app === 'function' || typeof (app as { fetch?: unknown } | null)?.fetch === 'function',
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
  const { status } = response
  const headers = encodeHeaders(response.headers)
  const length = response.headers.get('content-length')
  let content = method === 'HEAD' ? null : readResponseBody(site, response)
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
  return { protocol: httpProtocol, status, headers, ...encodeBody(content) }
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
    const run = (message: unknown, caller: unknown) => {
      if (!isHttpRequest(message)) {
        throw createArgumentError(site, 'the call is not an HTTP request. Send it with fetch().')
      }
      const status = findRejectionStatus(message)
      if (status !== null) return { protocol: httpProtocol, status, headers: {} }
      const request = getConnection(caller as object).createRequest(
        site,
        message,
        detectsDisconnects,
      )
      addIncomingMessage(caller as { from: string }, request, message.path)
      const result = typeof app === 'function' ? app(request, caller) : app.fetch(request, caller)
      const encode = (response: unknown) => encodeResponse(site, message.method, response)
      return result instanceof Response ? encode(result) : Promise.resolve(result).then(encode)
    }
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
