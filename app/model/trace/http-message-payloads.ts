/**
 * The HTTP messages that calls carry. An HTTP request is a call that is named after its method and
 * route, such as `GET /orders/:id`. A response with a status below 500 is the payload of a `reply`
 * row. Any other response is the `response` field in the payload of a `fail` row. The status of an
 * RPC takes the place of the HTTP status here.
 */

/** Marks a payload as an HTTP message. */
export const httpProtocol = 'HTTP/1.1'

/** The method under which `serve` registers its handler, which receives every HTTP request. */
export const httpHandlerMethod = 'HTTP'

/** The error name in the `fail` row of a 5xx response that a handler returned. */
export const httpErrorName = 'HttpError'

/** A quick test that avoids decoding the payloads of other calls. */
export const isHttpCallName = (name: string): boolean => name.includes(' /')

/** Returns the route in the name of a call: `/orders/:id` for `GET /orders/:id`. */
export const getRouteOfCall = (name: string): string => name.slice(name.indexOf(' ') + 1)

/** Header names are lowercase. As in Node.js, only `set-cookie` has an array as its value. */
export type HttpHeaderRecord = Record<string, string | string[]>

export interface HttpMessage {
  readonly protocol: typeof httpProtocol
  readonly headers: HttpHeaderRecord
  /** The body, if it is valid UTF-8. */
  readonly body?: string
  /** The body, if it is not valid UTF-8. */
  readonly bodyBase64?: string
  /**
   * Set if the sender wrote the body over time. Such a request has no body here, and neither has
   * such a response if it is very large.
   */
  readonly isStreamed?: true
}

/** The headers of a response, a piece of a body, or else the end of a request. */
export interface HttpChunk {
  readonly bytes: number
  /** The start of the piece, if it is valid UTF-8. */
  readonly text?: string
  /** The start of the piece, if it is not valid UTF-8. */
  readonly base64?: string
  readonly status?: number
  readonly headers?: HttpHeaderRecord
}

export interface HttpRequestMessage extends HttpMessage {
  readonly method: string
  /** The path and the query string. */
  readonly path: string
  /** Set by `http.request`, whose Host header can differ from its URL. */
  readonly port?: number
}

/** The key of headers that the client receives. The trace omits them, as it does all symbols. */
export const untracedHeaders = Symbol('untracedHeaders')

export interface HttpResponseMessage extends HttpMessage {
  [untracedHeaders]?: HttpHeaderRecord
  readonly status: number
  /** Present only if it is not the standard reason phrase. */
  readonly statusText?: string
  /** The status at the end of an RPC stream whose body is too large to be repeated here. */
  readonly rpcStatus?: string
}

/** What an HTTP handler returns if none of its servers listens on the port of the request. */
export interface PortRefusal {
  readonly portRefusal: string
}

export const isPortRefusal = (value: unknown): value is PortRefusal =>
  typeof (value as Partial<PortRefusal> | null | undefined)?.portRefusal === 'string'

function isHttpMessage(value: unknown): value is HttpMessage {
  const { protocol, headers } = (value ?? {}) as Partial<HttpMessage>
  return protocol === httpProtocol && typeof headers === 'object' && headers !== null
}

export function isHttpRequest(value: unknown): value is HttpRequestMessage {
  if (!isHttpMessage(value)) return false
  const { method, path } = value as HttpRequestMessage
  return typeof method === 'string' && typeof path === 'string'
}

export function isHttpResponse(value: unknown): value is HttpResponseMessage {
  return isHttpMessage(value) && typeof (value as HttpResponseMessage).status === 'number'
}

/** Returns the response in the payload of a `reply` or `fail` row, or null if there is none. */
export function findHttpResponse(payload: unknown): HttpResponseMessage | null {
  if (isHttpResponse(payload)) return payload
  const response = (payload as { response?: unknown } | null | undefined)?.response
  return isHttpResponse(response) ? response : null
}

const reasonPhrases: ReadonlyMap<number, string> = new Map([
  [100, 'Continue'],
  [101, 'Switching Protocols'],
  [102, 'Processing'],
  [103, 'Early Hints'],
  [200, 'OK'],
  [201, 'Created'],
  [202, 'Accepted'],
  [203, 'Non-Authoritative Information'],
  [204, 'No Content'],
  [205, 'Reset Content'],
  [206, 'Partial Content'],
  [207, 'Multi-Status'],
  [208, 'Already Reported'],
  [226, 'IM Used'],
  [300, 'Multiple Choices'],
  [301, 'Moved Permanently'],
  [302, 'Found'],
  [303, 'See Other'],
  [304, 'Not Modified'],
  [305, 'Use Proxy'],
  [307, 'Temporary Redirect'],
  [308, 'Permanent Redirect'],
  [400, 'Bad Request'],
  [401, 'Unauthorized'],
  [402, 'Payment Required'],
  [403, 'Forbidden'],
  [404, 'Not Found'],
  [405, 'Method Not Allowed'],
  [406, 'Not Acceptable'],
  [407, 'Proxy Authentication Required'],
  [408, 'Request Timeout'],
  [409, 'Conflict'],
  [410, 'Gone'],
  [411, 'Length Required'],
  [412, 'Precondition Failed'],
  [413, 'Payload Too Large'],
  [414, 'URI Too Long'],
  [415, 'Unsupported Media Type'],
  [416, 'Range Not Satisfiable'],
  [417, 'Expectation Failed'],
  [418, "I'm a Teapot"],
  [421, 'Misdirected Request'],
  [422, 'Unprocessable Entity'],
  [423, 'Locked'],
  [424, 'Failed Dependency'],
  [425, 'Too Early'],
  [426, 'Upgrade Required'],
  [428, 'Precondition Required'],
  [429, 'Too Many Requests'],
  [431, 'Request Header Fields Too Large'],
  [451, 'Unavailable For Legal Reasons'],
  [500, 'Internal Server Error'],
  [501, 'Not Implemented'],
  [502, 'Bad Gateway'],
  [503, 'Service Unavailable'],
  [504, 'Gateway Timeout'],
  [505, 'HTTP Version Not Supported'],
  [506, 'Variant Also Negotiates'],
  [507, 'Insufficient Storage'],
  [508, 'Loop Detected'],
  [509, 'Bandwidth Limit Exceeded'],
  [510, 'Not Extended'],
  [511, 'Network Authentication Required'],
])

/** Returns the standard reason phrase of a status, or an empty string if it has none. */
export const getReasonPhrase = (status: number): string => reasonPhrases.get(status) ?? ''

/** Formats a status, such as `404 Not Found`. */
export const formatHttpStatus = (status: number): string =>
  `${status} ${getReasonPhrase(status)}`.trimEnd()
