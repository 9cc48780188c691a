/** The rules that the HTTP client (undici) and the HTTP parser (llhttp) of Node.js enforce. */
import type {
  HttpHeaderRecord,
  HttpRequestMessage,
  HttpResponseMessage,
} from '../../../model/trace/http-message-payloads.ts'
import { type Headers, listHeaderNames } from '../globals/headers.ts'
import { countBytes, decodeMessage } from './http-messages.ts'

/** The `cause` of the error with which `fetch` or the reading of a body fails. */
export interface FetchFailure {
  readonly name?: string
  readonly code?: string
  readonly message: string
}

export const socketClosed: FetchFailure = {
  name: 'SocketError',
  code: 'UND_ERR_SOCKET',
  message: 'other side closed',
}

export const createConnectTimeout = (address: string): FetchFailure => ({
  name: 'ConnectTimeoutError',
  code: 'UND_ERR_CONNECT_TIMEOUT',
  message: `Connect Timeout Error (attempted address: ${address}, timeout: 10000ms)`,
})

export const headersTimeout: FetchFailure = {
  name: 'HeadersTimeoutError',
  code: 'UND_ERR_HEADERS_TIMEOUT',
  message: 'Headers Timeout Error',
}

export const bodyTimeout: FetchFailure = {
  name: 'BodyTimeoutError',
  code: 'UND_ERR_BODY_TIMEOUT',
  message: 'Body Timeout Error',
}

export const createRefusal = (address: string) => ({
  code: 'ECONNREFUSED',
  errno: -111,
  syscall: 'connect',
  message: `connect ECONNREFUSED ${address}`,
})

export const readReset = {
  code: 'ECONNRESET',
  errno: -104,
  syscall: 'read',
  message: 'read ECONNRESET',
}

export const readTimeout = {
  code: 'ETIMEDOUT',
  errno: -110,
  syscall: 'read',
  message: 'read ETIMEDOUT',
}

export const requestLengthMismatch: FetchFailure = {
  name: 'RequestContentLengthMismatchError',
  code: 'UND_ERR_REQ_CONTENT_LENGTH_MISMATCH',
  message: 'Request body length does not match content-length header',
}

export const responseLengthMismatch: FetchFailure = {
  name: 'ResponseContentLengthMismatchError',
  code: 'UND_ERR_RES_CONTENT_LENGTH_MISMATCH',
  message: 'Response body length does not match content-length header',
}

/** The default of `http.maxHeaderSize`. It counts the path and the headers' names and values. */
export const maxHeaderBytes = 16_384
/** The size of the headers that Node.js adds and the trace omits, such as `User-Agent`. */
const defaultRequestHeaderBytes = 105

/** The value of `http.METHODS`. */
export const knownMethods: ReadonlySet<string> = new Set(
  `ACL BIND CHECKOUT CONNECT COPY DELETE GET HEAD LINK LOCK M-SEARCH MERGE MKACTIVITY MKCALENDAR
  MKCOL MOVE NOTIFY OPTIONS PATCH POST PROPFIND PROPPATCH PURGE PUT QUERY REBIND REPORT SEARCH
  SOURCE SUBSCRIBE TRACE UNBIND UNLINK UNLOCK UNSUBSCRIBE`.split(/\s+/),
)

/** Whether a request with this method has a `Content-Length` even if it has no body. */
export const expectsBody = (method: string): boolean =>
  ['POST', 'PUT', 'PATCH', 'QUERY', 'PROPFIND', 'PROPPATCH'].includes(method)

function isValidRequestHeader(name: string, value: string): boolean {
  if (name === 'connection') return /^(close|keep-alive)$/i.test(value)
  if (name === 'content-length') return !Number.isNaN(Number.parseInt(value, 10))
  if (name === 'transfer-encoding' || name === 'keep-alive' || name === 'upgrade') return false
  return !/[^\t -~\x80-\xFF]/.test(value)
}

/** Returns why `fetch` refuses to send these headers, or null if it sends them. */
export function findRequestHeaderFailure(headers: Headers): FetchFailure | null {
  for (const name of listHeaderNames(headers)) {
    if (name === 'expect') {
      const message = 'expect header not supported'
      return { name: 'NotSupportedError', code: 'UND_ERR_NOT_SUPPORTED', message }
    }
    if (!isValidRequestHeader(name, headers.get(name)!)) {
      const message = `invalid ${name} header`
      return { name: 'InvalidArgumentError', code: 'UND_ERR_INVALID_ARG', message }
    }
  }
  return null
}

function countHeaderBytes(headers: HttpHeaderRecord): number {
  let bytes = 0
  for (const [name, value] of Object.entries(headers)) {
    for (const item of Array.isArray(value) ? value : [value]) bytes += name.length + item.length
  }
  return bytes
}

const fetchHeaders: HttpHeaderRecord = {
  connection: 'keep-alive',
  accept: '*/*',
  'accept-language': '*',
  'sec-fetch-mode': 'cors',
  'user-agent': 'node',
  'accept-encoding': 'gzip, deflate',
}
const conditionalHeader = /^if-(match|none-match|modified-since|unmodified-since|range)$/

function getFetchDefaults(headers: HttpHeaderRecord): HttpHeaderRecord {
  if (!Object.keys(headers).some((name) => conditionalHeader.test(name))) return fetchHeaders
  const { 'accept-encoding': encoding, ...first } = fetchHeaders
  return { ...first, pragma: 'no-cache', 'cache-control': 'no-cache', 'accept-encoding': encoding! }
}

/** Node.js has no HTTP cache, so the option `cache` of `fetch` only adds headers. */
export function addCacheHeaders(headers: Headers, mode: unknown): void {
  const add = (name: string, value: string): void => {
    if (!headers.has(name)) headers.set(name, value)
  }
  if (mode === 'no-cache') add('cache-control', 'max-age=0')
  if (mode !== 'no-store' && mode !== 'reload') return
  add('pragma', 'no-cache')
  add('cache-control', 'no-cache')
}

/**
 * Keeps the defaults out of the trace when a proxy forwards all headers, because the receiver adds
 * them again. Only such a proxy sets `Sec-Fetch-Mode`.
 */
export function omitForwardedDefaults(headers: HttpHeaderRecord): HttpHeaderRecord {
  if (!('sec-fetch-mode' in headers)) return headers
  const defaults = getFetchDefaults(headers)
  const entries = Object.entries(headers).filter(([name, value]) => defaults[name] !== value)
  return Object.fromEntries(entries)
}

/** Only `http.request` records a port, and a load has no Host header by default. */
const isFromFetch = ({ port, headers }: HttpRequestMessage): boolean =>
  port === undefined && 'host' in headers

/** `fetch` does not reuse the connection of a HEAD request. */
export const asksToClose = (message: HttpRequestMessage): boolean =>
  message.headers.connection === 'close' || (message.method === 'HEAD' && isFromFetch(message))

/** Adds the headers that a real client sends but that the trace omits, in the client's order. */
export function addImplicitHeaders(
  message: HttpRequestMessage,
  service: string,
): HttpRequestMessage {
  const { method, headers, body, bodyBase64 } = message
  const isFetch = isFromFetch(message)
  const all: HttpHeaderRecord = isFetch
    ? { host: '', connection: asksToClose(message) ? 'close' : 'keep-alive', ...headers }
    : { ...headers }
  all.host ??= service.toLowerCase()
  if (isFetch) {
    const defaults = getFetchDefaults(headers)
    for (const name in defaults) all[name] ??= defaults[name]!
  }
  const isEmpty = (body ?? bodyBase64 ?? headers['transfer-encoding']) === undefined
  if (isEmpty && expectsBody(method)) all['content-length'] ??= '0'
  return { ...message, headers: all }
}

/** The result is negative if the body is too long, and NaN if its declared length is invalid. */
export function countMissingBytes(message: HttpRequestMessage): number {
  const length = message.headers['content-length']
  if (length === undefined || message.isStreamed) return 0
  if (!/^\d+$/.test(String(length)) || 'transfer-encoding' in message.headers) return Number.NaN
  return Number(length) - countBytes(decodeMessage(message).content ?? '')
}

/** Returns the status with which a server rejects a request before its handler sees it, or null. */
export function findRejectionStatus(message: HttpRequestMessage): number | null {
  const { method, path, headers } = message
  if (!knownMethods.has(method) || !(countMissingBytes(message) >= 0)) return 400
  const bytes = path.length + countHeaderBytes(headers) + defaultRequestHeaderBytes
  return bytes >= maxHeaderBytes ? 431 : null
}

function createParserFailure(code: string, reason: string): FetchFailure {
  const message = `Response does not match the HTTP/1.1 protocol (${reason})`
  return { name: 'HTTPParserError', code, message }
}

/** Returns why a client cannot parse the headers of a response, or null if it can. */
export function findResponseHeaderFailure({ headers }: HttpResponseMessage): FetchFailure | null {
  if (countHeaderBytes(headers) >= maxHeaderBytes) {
    const message = 'Headers Overflow Error'
    return { name: 'HeadersOverflowError', code: 'UND_ERR_HEADERS_OVERFLOW', message }
  }
  const length = headers['content-length']
  if (length === undefined) return null
  if (!/^\d+$/.test(String(length))) {
    return createParserFailure('HPE_INVALID_CONTENT_LENGTH', 'Invalid character in Content-Length')
  }
  if (headers['transfer-encoding'] === undefined) return null
  const reason = "Content-Length can't be present with Transfer-Encoding"
  return createParserFailure('HPE_UNEXPECTED_CONTENT_LENGTH', reason)
}

/** Unlike `node:http`, `fetch` omits the parser's code and checks a length before chunks. */
export function findFetchHeaderFailure(message: HttpResponseMessage): FetchFailure | null {
  const failure = findResponseHeaderFailure(message)
  if (failure?.name !== 'HTTPParserError') return failure
  const { code, ...rest } = failure
  return code === 'HPE_UNEXPECTED_CONTENT_LENGTH' ? responseLengthMismatch : rest
}
