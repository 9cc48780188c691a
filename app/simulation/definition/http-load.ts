/** Turns the `http` option of a load into a function that returns each request's payload. */
import { findClosestName } from '../../model/lab/name-suggestions.ts'
import type { Chance, HttpLoadRequest, LoadBase } from '../../model/sdk/orrery.d.ts'
import { type HttpRequestMessage, httpProtocol } from '../../model/trace/http-message-payloads.ts'
import { Headers } from '../platform/globals/headers.ts'
import { consumeBody, createBody } from '../platform/globals/http-body.ts'
import { ReadableStream } from '../platform/globals/streams/readable-stream.ts'
import { URLSearchParams } from '../platform/globals/url-search-params.ts'
import { encodeBody, encodeHeaders } from '../platform/sdk/http-messages.ts'
import { isRecord } from '../platform/sdk/validate-arguments.ts'

const requestFields = ['params', 'path', 'query', 'headers', 'json', 'body']

function fillRoute(route: string, params: HttpLoadRequest['params']): string {
  return route.replace(/(?<=\/):(\w+)/g, (_, name: string) => {
    const value = params?.[name]
    if (value !== undefined) return encodeURIComponent(value)
    throw new TypeError(`http must contain params.${name} or a complete path.`)
  })
}

function createMessage(
  method: string,
  route: string,
  request: HttpLoadRequest,
): HttpRequestMessage {
  if (!isRecord(request)) {
    throw new TypeError('http must be an object, such as {}, or a function that returns one.')
  }
  const unknown = Object.keys(request).find((field) => !requestFields.includes(field))
  if (unknown !== undefined) {
    const closest = findClosestName(unknown, requestFields)
    const advice = closest ? `Did you mean '${closest}'?` : `Use ${requestFields.join(', ')}.`
    throw new TypeError(`http has the unknown field '${unknown}'. ${advice}`)
  }
  const { path = fillRoute(route, request.params), json } = request
  if (!String(path).startsWith('/')) throw new TypeError('http.path must start with a slash.')
  const headers = new Headers(request.headers)
  if (json !== undefined && request.body !== undefined) {
    throw new TypeError('http can contain json or body, but not both.')
  }
  if (json !== undefined && !headers.has('content-type')) {
    headers.set('content-type', 'application/json')
  }
  const body = createBody(json === undefined ? request.body : JSON.stringify(json), headers)
  if (body !== null && (method === 'GET' || method === 'HEAD')) {
    throw new TypeError(`a ${method} request cannot have a body.`)
  }
  const content = body && consumeBody(body)
  if (content instanceof ReadableStream)
    throw new TypeError('the body of a load cannot be a stream.')
  const query = new URLSearchParams(request.query).toString()
  return {
    protocol: httpProtocol,
    method,
    path: query === '' ? path : `${path}${path.includes('?') ? '&' : '?'}${query}`,
    headers: encodeHeaders(headers),
    ...encodeBody(content),
  }
}

/** `createError` adds the name of the load to a problem. */
export function createHttpLoadPayload(
  { method: name, http, payload }: LoadBase,
  createError: (problem: string) => TypeError,
): (n: number, chance: Chance) => HttpRequestMessage {
  const [, method, route] = /^([A-Z]+) (\/\S*)$/.exec(name) ?? []
  if (method === undefined || route === undefined) {
    throw createError("with http, method must be an HTTP method and a route: 'GET /orders/:id'.")
  }
  if (payload !== undefined) throw createError('use http.json instead of payload.')
  if (typeof http === 'function')
    return (n, chance) => createMessage(method, route, http(n, chance))
  try {
    const message = createMessage(method, route, http!)
    return () => message
  } catch (error) {
    throw createError((error as Error).message)
  }
}
