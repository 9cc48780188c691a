/**
 * The headers that Node.js and `@hono/node-server` add to a response. The client adds them when it
 * receives the response, so that they stay out of the trace and its fingerprint.
 */
import type { CompiledModule } from '../../../model/protocol/compiled-module.ts'
import { runEpochMs } from '../../../model/protocol/run-epoch.ts'
import {
  type HttpHeaderRecord,
  type HttpRequestMessage,
  type HttpResponseMessage,
  untracedHeaders,
} from '../../../model/trace/http-message-payloads.ts'
import { getBodySource, type Response } from '../globals/response.ts'
import { asksToClose } from './http-protocol-rules.ts'

const standardType = 'text/plain;charset=UTF-8'
const serverType = 'text/plain; charset=UTF-8'
const chunkedHeaders = { 'transfer-encoding': 'chunked' }
const keepAliveHeaders = { connection: 'keep-alive', 'keep-alive': 'timeout=5' }

/** The text is shared between instances, so it must not depend on what one of them has replaced. */
const formatUtc = Date.prototype.toUTCString
let latestDate = { second: Number.NaN, text: '' }

/** As in Node.js, the text is formatted once per second. */
function formatDate(nowUs: number): string {
  const ms = runEpochMs + nowUs / 1000
  const second = Math.floor(ms / 1000)
  if (second !== latestDate.second) latestDate = { second, text: formatUtc.call(new Date(ms)) }
  return latestDate.text
}

function importsAny(service: CompiledModule, specifiers: readonly string[]): boolean {
  return [service, ...(service.program?.modules ?? [])].some(({ links }) =>
    links?.some(({ from }) => specifiers.includes(from)),
  )
}

export const importsHonoServer = (service: CompiledModule): boolean =>
  importsAny(service, ['@hono/node-server'])

export const importsNodeServer = (service: CompiledModule): boolean =>
  importsAny(service, ['express', 'http'])

export const defaultKeepAliveMs = 5_000

/** Returns the `Keep-Alive` header of a server, or null if its connections have no timeout. */
export const formatKeepAlive = (timeoutMs: number): string | null =>
  timeoutMs > 0 ? `timeout=${Math.floor(timeoutMs / 1000)}` : null

/** Adds the header to a response of `@hono/node-server` if its timeout is not the default. */
export function announceKeepAlive(
  response: HttpResponseMessage,
  request: HttpRequestMessage,
  server?: { readonly keepAliveTimeout: number },
): HttpResponseMessage {
  if (server === undefined || server.keepAliveTimeout === defaultKeepAliveMs) return response
  if (asksToClose(request) || 'connection' in response.headers) return response
  const value = formatKeepAlive(server.keepAliveTimeout)
  response.headers.connection = keepAliveHeaders.connection
  if (value !== null) response.headers['keep-alive'] ??= value
  return response
}

/** The server does not measure a stream, such as the body of an `HTTPException`. */
export function findHeadersOfBodySource(response: Response): HttpHeaderRecord | null {
  const source = getBodySource(response)
  const { headers } = response
  if (source === 'stream') return headers.has('content-length') ? null : chunkedHeaders
  const hasDefaultType = source === 'text' && headers.get('content-type') === standardType
  return hasDefaultType ? { 'content-type': serverType } : null
}

interface Exchange {
  readonly nowUs: number
  readonly canHaveBody: boolean
  /** Whether the client has asked to close the connection. */
  readonly closes: boolean
}

/** Returns the response as its client receives it. */
export function addDefaultResponseHeaders(
  message: HttpResponseMessage,
  { nowUs, canHaveBody, closes }: Exchange,
): HttpResponseMessage {
  // The service can also have a server of `node:http`, which sends its own defaults.
  if ('connection' in message.headers && 'date' in message.headers) return message
  const headers = { ...message.headers, ...(canHaveBody && message[untracedHeaders]) }
  const hasLength = (message.body ?? message.bodyBase64 ?? headers['content-length']) !== undefined
  const hasBody = hasLength || 'transfer-encoding' in headers
  // The server writes its own spelling of the type if the handler has set no header.
  const isPlain = headers['content-type'] === standardType && Object.keys(headers).length === 1
  if (isPlain || (hasBody && !('content-type' in headers))) headers['content-type'] = serverType
  headers.date ??= formatDate(nowUs)
  if (!('connection' in headers)) {
    headers.connection = closes ? 'close' : keepAliveHeaders.connection
    if (!closes) headers['keep-alive'] ??= keepAliveHeaders['keep-alive']
  }
  if (canHaveBody && !hasLength) headers['transfer-encoding'] ??= 'chunked'
  return { ...message, headers }
}

/** Keeps the defaults out of the trace when a proxy forwards them, because they are added again. */
export function omitForwardedResponseDefaults(message: HttpResponseMessage, nowUs: number): void {
  const { headers, body, bodyBase64 } = message
  if (headers['keep-alive'] !== keepAliveHeaders['keep-alive']) return
  if (headers['transfer-encoding'] === 'chunked' && (body || bodyBase64)) {
    Reflect.deleteProperty(headers, 'transfer-encoding')
    message[untracedHeaders] = chunkedHeaders
  }
  for (const [name, value] of Object.entries({ ...keepAliveHeaders, date: formatDate(nowUs) }))
    if (headers[name] === value) Reflect.deleteProperty(headers, name)
}
