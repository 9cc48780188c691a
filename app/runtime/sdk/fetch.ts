/** Implements the global `fetch` with `call`. A URL's host is a service or an instance. */

import type { Deployment } from '../../engine/instances/deployment.ts'
import type { DeployedService, ServiceInstance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { withSourceLocation } from '../../engine/source-locations.ts'
import {
  findHttpResponse,
  getReasonPhrase,
  type HttpRequestMessage,
  type HttpResponseMessage,
  httpProtocol,
  isHttpResponse,
} from '../../trace/http-message-payloads.ts'
import type { AbortSignal } from '../globals/abort.ts'
import { Headers } from '../globals/headers.ts'
import { type BodyContent, BodyStream, consumeBody } from '../globals/http-body.ts'
import type { ParsedUrl } from '../globals/installed-globals.ts'
import { getRequestSignal, parseHttpUrl, Request, type RequestOptions } from '../globals/request.ts'
import {
  markResponseFetched,
  nullBodyStatuses,
  Response,
  redirectStatuses,
} from '../globals/response.ts'
import { warnAtCallSite } from './call-site.ts'
import { CallError } from './errors.ts'
import { decodeMessage, encodeBody, encodeHeaders } from './http-messages.ts'
import { RouteNamer } from './http-routes.ts'
import type { CallFunction } from './rpc.ts'

/** One request of a `fetch`, which sends another for each redirect that it follows. */
interface Attempt {
  readonly url: ParsedUrl
  readonly method: string
  readonly headers: Headers
  readonly content: BodyContent | null
  readonly redirects: number
}

const maxRedirects = 20
const bodyHeaders = ['content-encoding', 'content-language', 'content-location', 'content-type']
const credentialHeaders = ['authorization', 'cookie', 'proxy-authorization']

const routeNamers = new WeakMap<DeployedService, RouteNamer>()

function getRouteNamer(service: DeployedService): RouteNamer {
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
function resolveHost(deployment: Deployment, hostname: string) {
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
  const becomesGet = status === 303 ? method !== 'HEAD' : status <= 302 && method === 'POST'
  if (!becomesGet) return { ...previous, url, headers, redirects }
  for (const name of bodyHeaders) headers.delete(name)
  return { url, method: 'GET', headers, content: null, redirects }
}

function createResponse(message: HttpResponseMessage, attempt: Attempt): Response {
  const { status } = message
  const { headers, body } = decodeMessage(message)
  const hasBody = attempt.method !== 'HEAD' && !nullBodyStatuses.has(status)
  const init = { status, statusText: getReasonPhrase(status), headers }
  const response = new Response(hasBody ? (body ?? new BodyStream('')) : null, init)
  markResponseFetched(response, attempt.url.href, attempt.redirects > 0)
  return response
}

/** Creates the line-tracking variant of `fetch` for an instance. */
export function createFetch(sim: Simulation, instance: ServiceInstance, call: CallFunction) {
  /** Creates the error of Node.js for a request that got no usable response. */
  const createNetworkError = (line: number, message: string, code?: string) => {
    const cause = Object.assign(new Error(message), code === undefined ? {} : { code })
    return withSourceLocation(new TypeError('fetch failed', { cause }), instance.program, line)
  }

  const exchange = (line: number, attempt: Attempt, signal: AbortSignal | null) => {
    const { url, method, headers, content } = attempt
    signal?.throwIfAborted()
    if (url.protocol !== 'http:' && url.protocol !== 'https:') {
      throw createNetworkError(line, `unknown scheme ${url.protocol} (use http: or https:)`)
    }
    const host = resolveHost(sim.deployment, url.hostname)
    if (host === null) {
      warnAtCallSite({ sim, instance, name: 'fetch', line }, 'host', () => {
        const known = [...sim.deployment.services.keys()].join(', ')
        return `the host '${url.hostname}' is not a service or an instance of this lab, so the request fails with ENOTFOUND. The services are: ${known}.`
      })
      throw createNetworkError(line, `getaddrinfo ENOTFOUND ${url.hostname}`, 'ENOTFOUND')
    }
    const message: HttpRequestMessage = {
      protocol: httpProtocol,
      method,
      path: url.pathname + url.search,
      headers: { ...encodeHeaders(headers), host: url.host },
      ...encodeBody(content),
    }
    const name = getRouteNamer(host.service).getName(method, url.pathname)
    const options = signal === null ? undefined : { signal }
    return call(line, host.target, name, message, options) as Promise<unknown>
  }

  const send = (line: number, attempt: Attempt, request: Request): Promise<Response> => {
    const signal = getRequestSignal(request)
    const onResponse = (message: unknown): Response | Promise<Response> => {
      if (!isHttpResponse(message)) {
        const problem = `${attempt.url.hostname} responded from handle() instead of serve()`
        throw createNetworkError(line, problem, 'EPROTO')
      }
      const { location } = message.headers
      if (!redirectStatuses.has(message.status) || request.redirect === 'manual') {
        return createResponse(message, attempt)
      }
      if (request.redirect === 'error') throw createNetworkError(line, 'unexpected redirect')
      if (location === undefined) return createResponse(message, attempt)
      if (attempt.redirects === maxRedirects) {
        throw createNetworkError(line, 'redirect count exceeded')
      }
      let url: ParsedUrl
      try {
        url = parseTargetUrl(String(location), attempt.url.href)
      } catch {
        throw createNetworkError(line, `Invalid redirect URL ${location}`, 'ERR_INVALID_URL')
      }
      return send(line, createRedirectAttempt(attempt, message.status, url), request)
    }
    const onFailure = (error: unknown): Response => {
      if (!(error instanceof CallError) || error === signal?.reason) throw error
      // A 5xx response is a failed call, but `fetch` resolves for every status.
      const message = findHttpResponse(error.cause)
      if (message !== null) return createResponse(message, attempt)
      const code = error.code === 'lost' ? 'ECONNRESET' : 'ECONNREFUSED'
      throw createNetworkError(line, error.message, code)
    }
    // Unlike `await`, `then` restores the request context in code that is not instrumented.
    return exchange(line, attempt, signal).then(onResponse, onFailure)
  }

  return (line: number, input: unknown, options?: RequestOptions): Promise<Response> => {
    try {
      const request = new Request(input, options)
      const { method, headers, body } = request
      const content = body === null ? null : consumeBody(body)
      const url = parseTargetUrl(request.url)
      return send(line, { url, method, headers, content, redirects: 0 }, request)
    } catch (error) {
      return Promise.reject(error)
    }
  }
}
