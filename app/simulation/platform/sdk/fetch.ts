/** Implements the global `fetch` with `call`. A URL's host is a service or an instance. */

import {
  findHttpResponse,
  getReasonPhrase,
  type HttpRequestMessage,
  type HttpResponseMessage,
  httpProtocol,
  isHttpResponse,
} from '../../../model/trace/http-message-payloads.ts'
import type { Deployment } from '../../engine/instances/deployment.ts'
import type { DeployedService, ServiceInstance } from '../../engine/instances/instance.ts'
import { msToUs } from '../../engine/instances/timers.ts'
import { warnAboutLimit } from '../../engine/limit-warnings.ts'
import { bodySource, findBodySource } from '../../engine/rpc/body-types.ts'
import type { ClientTimeoutKind } from '../../engine/rpc/call-types.ts'
import { idleConnectionMs, StreamedRequestBody } from '../../engine/rpc/streamed-messages.ts'
import { ScheduledActionCode } from '../../engine/scheduler/event-action-codes.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { withSourceLocation } from '../../engine/source-locations.ts'
import { AbortController, AbortSignal } from '../globals/abort.ts'
import { Headers, watchMissingHeaders } from '../globals/headers.ts'
import {
  type BodyContent,
  BodyStream,
  consumeBody,
  readWholeStream,
  streamingWarning,
} from '../globals/http-body.ts'
import type { ParsedUrl } from '../globals/installed-globals.ts'
import {
  getRequestSignal,
  hasStreamedBody,
  parseHttpUrl,
  Request,
  type RequestOptions,
} from '../globals/request.ts'
import {
  markResponseFetched,
  nullBodyStatuses,
  Response,
  redirectStatuses,
} from '../globals/response.ts'
import { ReadableStream } from '../globals/streams/readable-stream.ts'
import { ignore } from '../globals/streams/stream-queue.ts'
import { reportRefusal } from '../report-refusal.ts'
import { createBodyReadable, divideLargeBody, sendReadable } from './body-streams.ts'
import { warnAtCallSite } from './call-site.ts'
import { addDefaultResponseHeaders } from './default-response-headers.ts'
import { CallError, findClientTimeout, isClosedByCallee } from './errors.ts'
import { countBytes, encodeBody, encodeHeaders, receiveMessage } from './http-messages.ts'
import {
  addCacheHeaders,
  bodyTimeout,
  createConnectTimeout,
  createRefusal,
  expectsBody,
  type FetchFailure,
  findFetchHeaderFailure,
  findRequestHeaderFailure,
  headersTimeout,
  omitForwardedDefaults,
  readReset,
  readTimeout,
  requestLengthMismatch,
  responseLengthMismatch,
  socketClosed,
} from './http-protocol-rules.ts'
import { RouteNamer } from './http-routes.ts'
import { refuseOmittedHeader, warnAboutUnknownHost } from './http-warnings.ts'
import type { CallFunction } from './rpc.ts'

/** One request of a `fetch`, which sends another for each redirect that it follows. */
interface Attempt {
  readonly url: ParsedUrl
  readonly method: string
  readonly headers: Headers
  readonly content: BodyContent | ReadableStream | null
  readonly isStreamed: boolean
  readonly signal: AbortSignal | null
  readonly redirects: number
}

const maxRedirects = 20
const bodyHeaders = ['encoding', 'language', 'length', 'location', 'type'].map(
  (name) => `content-${name}`,
)
const credentialHeaders = ['authorization', 'cookie', 'proxy-authorization']

const routeNamers = new WeakMap<DeployedService, RouteNamer>()

export function getRouteNamer(service: DeployedService): RouteNamer {
  if (!routeNamers.has(service)) routeNamers.set(service, new RouteNamer(service.routes))
  return routeNamers.get(service)!
}

/**
 * Parses a URL. In `http://stock#2/items`, which results from inserting an instance name, the
 * standard treats `#2/items` as a fragment. It is read as `http://stock-2/items` instead.
 */
function parseTargetUrl(text: string, base?: string): ParsedUrl {
  const url = parseHttpUrl(text, base)
  if (url.hash === '') return url
  const isInstance = url.pathname === '/' && url.search === '' && /^#\d+([:/?]|$)/.test(url.hash)
  return isInstance
    ? parseTargetUrl(`${url.protocol}//${url.hostname}-${url.hash.slice(1)}`)
    : parseHttpUrl(url.href.slice(0, -url.hash.length))
}

/** Resolves `stock` to the service and `stock-2` to the instance `stock#2`. */
export function resolveHost(deployment: Deployment, hostname: string) {
  const findService = (name: string) =>
    deployment.services.get(name) ??
    [...deployment.services.values()].find((service) => service.name.toLowerCase() === name)
  const named = findService(hostname)
  if (named !== undefined) return { service: named, target: named.name }
  const [, name = '', number] = /^(.+)-(\d+)$/.exec(hostname) ?? []
  const service = findService(name)
  const target = `${service?.name}#${number}`
  return service && deployment.replica(target) ? { service, target } : null
}

/** Returns the request that follows a redirect, as the Fetch standard specifies it. */
function createRedirectAttempt(previous: Attempt, status: number, url: ParsedUrl): Attempt {
  const { method } = previous
  const headers = new Headers(previous.headers)
  const redirects = previous.redirects + 1
  if (url.origin !== previous.url.origin) for (const name of credentialHeaders) headers.delete(name)
  const becomesGet =
    status === 303 ? method !== 'GET' && method !== 'HEAD' : status <= 302 && method === 'POST'
  if (!becomesGet) return { ...previous, url, headers, redirects }
  for (const name of bodyHeaders) headers.delete(name)
  return { ...previous, url, method: 'GET', headers, content: null, isStreamed: false, redirects }
}

function describeTimeout(kind: ClientTimeoutKind, url: ParsedUrl): FetchFailure {
  if (kind !== 'connect') return kind === 'read' ? readTimeout : headersTimeout
  return createConnectTimeout(formatAddress(url))
}

const formatAddress = ({ hostname, port, protocol }: ParsedUrl): string =>
  `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`

/** Returns a promise that settles only if the signal aborts, and then rejects with its reason. */
const waitForAbort = (signal: AbortSignal | null): Promise<never> =>
  new Promise((_, reject) => signal?.addEventListener('abort', () => reject(signal.reason)))

/** Creates the line-tracking variant of `fetch` for an instance. */
export function createFetch(sim: Simulation, instance: ServiceInstance, call: CallFunction) {
  /** Creates the error of Node.js for a request that got no usable response. */
  const createNetworkError = (line: number, failure: FetchFailure, summary = 'fetch failed') => {
    const { message, ...fields } = failure
    const cause = Object.assign(new Error(message), fields)
    return withSourceLocation(new TypeError(summary, { cause }), instance.program, line)
  }
  const getSite = (line: number) => ({ sim, instance, name: 'fetch', line })
  const warn = (line: number, subject: string, explain: () => string) =>
    warnAtCallSite(getSite(line), subject, explain)

  /** Resolves when the server closes a connection on which the client still expects bytes. */
  const waitForMissingBytes = (line: number, headers: Headers, { signal }: Attempt) =>
    new Promise((resolve) => {
      const closesAtOnce = headers.get('connection')?.toLowerCase() === 'close'
      const failure = closesAtOnce ? responseLengthMismatch : socketClosed
      const close = () => resolve(createNetworkError(line, failure, 'terminated'))
      const timeUs = sim.now + (closesAtOnce ? 0 : msToUs(idleConnectionMs))
      const { span, request } = sim
      sim.scheduler.add(timeUs, ScheduledActionCode.callback, instance, close, null, span, request)
      signal?.addEventListener('abort', resolve)
    })

  /** Creates the error with which a body fails after its headers have arrived. */
  const createBodyError = (line: number, reason: unknown, { signal }: Attempt): unknown => {
    if (signal?.aborted) return signal.reason
    if (!(reason instanceof CallError) || isClosedByCallee(reason))
      return createNetworkError(line, socketClosed, 'terminated')
    const timeout = findClientTimeout(reason)
    if (timeout !== undefined)
      return createNetworkError(line, timeout === 'read' ? readTimeout : bodyTimeout, 'terminated')
    return createNetworkError(line, readReset, 'terminated')
  }

  const createResponse = (line: number, message: HttpResponseMessage, attempt: Attempt) => {
    const { status, statusText = getReasonPhrase(status) } = message
    const isHead = attempt.method === 'HEAD'
    const canHaveBody = !isHead && !nullBodyStatuses.has(status)
    // The `fetch` of Node.js does not reuse the connection of a HEAD request.
    const closes = isHead || attempt.headers.get('connection') === 'close'
    const hasDefaults = resolveHost(sim.deployment, attempt.url.hostname)?.service.sendsHonoHeaders
    const defaults = { nowUs: sim.now, canHaveBody, closes }
    const { headers, content, readSent } = receiveMessage(message, () =>
      hasDefaults ? addDefaultResponseHeaders(message, defaults) : message,
    )
    let body: BodyStream | null = null
    const { signal } = attempt
    const source = findBodySource(message)
    if (canHaveBody && source !== undefined) {
      const toError = (reason: unknown): unknown => createBodyError(line, reason, attempt)
      body = new BodyStream(createBodyReadable(source, toError, signal))
    } else if (canHaveBody) {
      const isShort = Number(message.headers['content-length']) > countBytes(content ?? '')
      const failure = isShort ? waitForMissingBytes(line, headers, attempt) : null
      const { isStreamed } = message
      const transfer = signal || failure || isStreamed ? { signal, failure, isStreamed } : null
      const whole = content ?? ''
      body = new BodyStream(isShort ? whole : divideLargeBody(whole, signal), transfer)
    }
    if (canHaveBody && /gzip|deflate|br/i.test(readSent('content-encoding') ?? ''))
      throw reportRefusal(new TypeError(compressionRefusal))
    const response = new Response(body, { status, statusText, headers })
    // The SDK's `serve` sends no default headers. Node.js always sends this one.
    if (!hasDefaults && readSent('connection') === null)
      watchMissingHeaders(response.headers, refuseOmittedHeader)
    markResponseFetched(response, attempt.url.href, attempt.redirects > 0)
    return response
  }

  /** Sends the headers at once, and the body as its stream produces it. */
  const upload = (
    line: number,
    { content, headers, signal }: Attempt,
    message: HttpRequestMessage,
    start: (message: object, signal: AbortSignal) => unknown,
  ): Promise<unknown> => {
    const length = headers.get('content-length')
    if (length === null) message.headers['transfer-encoding'] = 'chunked'
    else message.headers['content-length'] = length
    const body = new StreamedRequestBody(sim, instance)
    const reader = (content as ReadableStream).getReader()
    const failure = new AbortController()
    const either = AbortSignal.any([failure.signal, ...(signal ? [signal] : [])])
    const outcome = start({ ...message, isStreamed: true, [bodySource]: body }, either)
    // A canceled reader reports the end of its stream, which the server must not see.
    const stop = (reason: unknown): void => {
      body.stopSending()
      reader.cancel(reason).catch(ignore)
    }
    either.addEventListener('abort', () => stop(either.reason))
    // Node.js then closes the connection, and cancels the rest of the stream.
    let isAnswered = false
    body.onResponseEnd = () => {
      isAnswered = true
      body.cutOff()
      reader.cancel().catch(ignore)
    }
    sendReadable(reader, body, () => isAnswered).catch((cause) =>
      failure.abort(
        withSourceLocation(new TypeError('fetch failed', { cause }), instance.program, line),
      ),
    )
    return (outcome as Promise<unknown>).catch((error) => {
      // A 5xx response is a failed call.
      if (!isAnswered) stop(error)
      throw error
    })
  }

  const exchange = (line: number, attempt: Attempt): Promise<unknown> => {
    const { url, method, headers, content, signal } = attempt
    signal?.throwIfAborted()
    if (url.protocol !== 'http:' && url.protocol !== 'https:') {
      const message = `unknown scheme ${url.protocol} (use http: or https:)`
      throw createNetworkError(line, { message })
    }
    const headerFailure = findRequestHeaderFailure(headers)
    if (headerFailure !== null) throw createNetworkError(line, headerFailure)
    const host = resolveHost(sim.deployment, url.hostname)
    if (host === null) {
      warnAboutUnknownHost(getSite(line), url.hostname)
      const message = `getaddrinfo ENOTFOUND ${url.hostname}`
      throw createNetworkError(line, { code: 'ENOTFOUND', message })
    }
    const isStream = content instanceof ReadableStream
    if (isStream && (!sim.streamsBodies || host.service.takesWholeBodies)) {
      if (!sim.streamsBodies) warnAboutLimit(getSite(line), streamingWarning)
      return readWholeStream(content).then((whole) =>
        exchange(line, { ...attempt, content: whole }),
      )
    }
    const message: HttpRequestMessage = {
      protocol: httpProtocol,
      method,
      path: url.pathname + url.search,
      headers: omitForwardedDefaults(encodeHeaders(headers, host.service.usesNodeHttp)),
      ...encodeBody(isStream ? null : content),
    }
    message.headers.host = url.host
    if (!isStream && content !== null && (attempt.isStreamed || headers.has('content-length'))) {
      const declared = Number.parseInt(headers.get('content-length') ?? '', 10)
      const actual = countBytes(content)
      if (Number.isNaN(declared) || (declared === 0 && !expectsBody(method))) {
        if (actual > 0) message.headers['transfer-encoding'] = 'chunked'
      } else if (declared < actual && actual > 0) {
        warn(line, 'length', () => explainStalledRequest(declared, actual))
        return waitForAbort(signal)
      } else if (declared !== actual) throw createNetworkError(line, requestLengthMismatch)
    }
    const name = getRouteNamer(host.service).getName(method, url.pathname)
    if (isStream) {
      const start = (streamed: object, either: AbortSignal): unknown =>
        call(line, host.target, name, streamed, { signal: either })
      return upload(line, attempt, message, start)
    }
    const options = signal === null ? undefined : { signal }
    return call(line, host.target, name, message, options) as Promise<unknown>
  }

  const send = (line: number, attempt: Attempt, request: Request): Promise<Response> => {
    const fail = (message: string, code?: string) =>
      createNetworkError(line, code === undefined ? { message } : { message, code })
    const onResponse = (message: unknown): Response | Promise<Response> => {
      if (!isHttpResponse(message)) {
        throw fail(`${attempt.url.hostname} responded from handle() instead of serve()`, 'EPROTO')
      }
      const headerFailure = findFetchHeaderFailure(message)
      if (headerFailure !== null) throw createNetworkError(line, headerFailure)
      const { location } = message.headers
      if (!redirectStatuses.has(message.status) || request.redirect === 'manual') {
        return createResponse(line, message, attempt)
      }
      if (request.redirect === 'error') throw fail('unexpected redirect')
      if (location === undefined) return createResponse(line, message, attempt)
      findBodySource(message)?.cancel()
      if (attempt.redirects === maxRedirects) throw fail('redirect count exceeded')
      let url: ParsedUrl
      try {
        url = parseTargetUrl(String(location), attempt.url.href)
      } catch {
        throw fail(`Invalid redirect URL ${location}`, 'ERR_INVALID_URL')
      }
      // A stream cannot be sent twice. Node.js gives no reason in this case.
      if (attempt.isStreamed && message.status !== 303) throw fail('')
      return send(line, createRedirectAttempt(attempt, message.status, url), request)
    }
    const onFailure = (error: unknown): Response | Promise<Response> => {
      if (!(error instanceof CallError) || error === attempt.signal?.reason) throw error
      // A 5xx response is a failed call, but `fetch` resolves for every status.
      const message = findHttpResponse(error.cause)
      if (message !== null) return onResponse(message)
      if (isClosedByCallee(error)) throw createNetworkError(line, socketClosed)
      const timeout = findClientTimeout(error)
      if (timeout !== undefined)
        throw createNetworkError(line, describeTimeout(timeout, attempt.url))
      throw createNetworkError(
        line,
        error.code === 'lost' ? readReset : createRefusal(formatAddress(attempt.url)),
      )
    }
    // Unlike `await`, `then` restores the request context in code that is not instrumented.
    return exchange(line, attempt).then(onResponse, onFailure)
  }

  return (line: number, input: unknown, options?: RequestOptions): Promise<Response> => {
    try {
      const request = new Request(input, options)
      const { method, headers, body } = request
      addCacheHeaders(headers, Reflect.get(request, 'cache'))
      const attempt: Attempt = {
        content: body === null ? null : consumeBody(body),
        url: parseTargetUrl(request.url),
        method,
        headers,
        isStreamed: hasStreamedBody(request),
        signal: getRequestSignal(request),
        redirects: 0,
      }
      return send(line, attempt, request)
    } catch (error) {
      return Promise.reject(error)
    }
  }
}

const compressionRefusal =
  'The response has a Content-Encoding, but the simulation cannot decompress a body. ' +
  'Send the body uncompressed, without that header.'

const explainStalledRequest = (declared: number, actual: number): string =>
  `Content-Length is ${declared}, but the body has ${actual} bytes. As in Node.js, the request ` +
  'hangs until its signal aborts. Remove the header when you change a body.'
