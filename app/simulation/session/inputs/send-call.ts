/** Sends the inputs that travel as calls: HTTP requests, SDK calls, and Redis commands. */
import { addEnvelope, formatRpcBody, isRpcContentType } from '../../../model/protobuf/rpc-bodies.ts'
import { textToBytes } from '../../../model/protobuf/wire-format.ts'
import {
  inputLaneName,
  parseRequestLine,
  splitRedisCommand,
} from '../../../model/protocol/user-inputs.ts'
import type { Load, UserInput } from '../../../model/sdk/orrery.d.ts'
import { getServiceOfInstance } from '../../../model/trace/fault-target-names.ts'
import {
  getRouteOfCall,
  type HttpMessage,
  type HttpRequestMessage,
  type HttpResponseMessage,
  httpProtocol,
  isHttpResponse,
} from '../../../model/trace/http-message-payloads.ts'
import { findProgramType, readBodyBytes, readContentType } from '../../../model/trace/rpc-rows.ts'
import { LoadGenerator } from '../../engine/load/load-generator.ts'
import { getModuleLines } from '../../engine/source-locations.ts'
import { getRouteNamer } from '../../platform/sdk/fetch.ts'
import { encodeBody } from '../../platform/sdk/http-messages.ts'
import { matchesRoute } from '../../platform/sdk/http-routes.ts'
import {
  findTargetService,
  formatResponseValue,
  type InputContext,
  InvalidInputError,
} from './input-context.ts'

/** A call is a load of one request, so that every pane treats it like the scenario's requests. */
function send(
  { sim, begin, respond, responseListener }: InputContext,
  to: string,
  method: string,
  payload: unknown,
): void {
  const load: Load = {
    shape: 'burst',
    size: 1,
    everyMs: 0,
    from: inputLaneName,
    to,
    method,
    payload: () => payload,
  }
  const generator = new LoadGenerator(sim, load, begin(), 0, sim.endUs)
  generator.responseListener = responseListener
  generator.onSettled = (failure, result) => {
    // A status of 500 or above fails the call, which then carries the response.
    const value = failure ? (failure.cause as { response?: unknown } | undefined)?.response : result
    if (isHttpResponse(value)) respond(value.status, formatResponseBody(to, method, value), value)
    else if (failure === null) respond('ok', formatResponseValue(value))
    else
      respond(
        failure.code === 'aborted' ? 'lost' : failure.code,
        (failure.cause ?? failure).message,
      )
  }
  generator.sendOneRequest()
}

function formatResponseBody(to: string, method: string, response: HttpResponseMessage): string {
  const { body, bodyBase64 } = response
  const contentType = readContentType(response)
  if (!isRpcContentType(contentType)) return body ?? bodyBase64 ?? ''
  const program = getServiceOfInstance(to)
  const type = findProgramType(getModuleLines(), program, getRouteOfCall(method), 'output')
  return formatRpcBody(contentType, readBodyBytes(response), type) ?? body ?? bodyBase64 ?? ''
}

/** Returns the body of an input as text, or '' if it is binary and cannot be decoded. */
export function formatRequestBody(input: UserInput): string {
  const { to, method = '', headers = {}, body = '' } = input
  const contentType =
    Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? ''
  const isText = !/proto|grpc/.test(contentType) && !/[^\P{Cc}\s]/u.test(body)
  if (isText) return body
  if (!isRpcContentType(contentType)) return ''
  const program = getServiceOfInstance(to)
  const type = findProgramType(getModuleLines(), program, getRouteOfCall(method), 'input')
  return formatRpcBody(contentType, readBodyBytes(input), type) ?? ''
}

/** A form cannot hold the envelopes of a streaming RPC, so each line of JSON receives one. */
function encodeRequestBody(
  { body, bodyBase64 }: UserInput,
  contentType: string | undefined,
): Pick<HttpMessage, 'body' | 'bodyBase64'> {
  if (bodyBase64) return { bodyBase64 }
  if (!body) return {}
  if (contentType !== 'application/connect+json' || !/^\s*\{/.test(body)) return { body }
  const messages = body.split(/(?<=\})\s*\n(?=\{)/).map((json) => addEnvelope(textToBytes(json)))
  return encodeBody(Uint8Array.from(messages.join(''), (byte) => byte.charCodeAt(0)))
}

function findCallee({ sim }: InputContext, to: string) {
  const service = findTargetService(sim, to)
  if (service.component !== 'cache') return service
  throw new InvalidInputError(`${to} is a cache. Send it a Redis command instead.`)
}

function normalizeHeaders({ headers = {}, body }: UserInput): Record<string, string> {
  const normalized = new Map<string, string>()
  if (body)
    normalized.set('content-type', /^\s*[{[]/.test(body) ? 'application/json' : 'text/plain')
  for (const [name, value] of Object.entries(headers)) {
    if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name) || /[^\t -~\xA0-\xFF]/.test(value))
      throw new InvalidInputError(
        `The header "${name}" contains a character that HTTP does not allow. Remove that character.`,
      )
    normalized.set(name.toLowerCase(), value)
  }
  // The receiver computes the length from the body.
  normalized.delete('content-length')
  return Object.fromEntries(normalized)
}

export function sendHttpRequest(context: InputContext, input: UserInput): void {
  const { to, body, bodyBase64 } = input
  const service = findCallee(context, to)
  const { method, path } = parseRequestLine(input.method!)!
  const handler = path.slice(1)
  if (
    method === 'POST' &&
    service.allReplicas.some(({ instance }) => instance.handlers.has(handler))
  ) {
    sendCall(context, { ...input, method: handler })
    return
  }
  if ((body || bodyBase64) && (method === 'GET' || method === 'HEAD'))
    throw new InvalidInputError(`A ${method} request cannot have a body. Remove the body.`)
  const headers = normalizeHeaders(input)
  const message: HttpRequestMessage = {
    protocol: httpProtocol,
    method,
    path,
    headers,
    ...encodeRequestBody(input, headers['content-type']),
  }
  const pathname = path.split('?')[0]!
  // Checks select requests by the names that the loads give to their routes.
  const names = context.loads.map((load) => load.method)
  const known =
    names.find((name) => name === `${method} ${pathname}`) ??
    names.find((name) => matchesRoute(name, `${method} ${pathname}`))
  send(context, to, known ?? getRouteNamer(service).getName(method, pathname), message)
}

export function sendCall(context: InputContext, input: UserInput): void {
  const { to, method, body = '', bodyBase64 } = input
  findCallee(context, to)
  if (bodyBase64) throw new InvalidInputError('The body is binary, but this handler needs JSON.')
  let payload: unknown
  try {
    if (body.trim() !== '') payload = JSON.parse(body)
  } catch {
    throw new InvalidInputError(
      'The body is not valid JSON, which this handler needs. Write it as in {"id": "a-1"}.',
    )
  }
  send(context, to, method!.trim(), payload)
}

export function sendRedisCommand(context: InputContext, { to, command }: UserInput): void {
  if (findTargetService(context.sim, to).component !== 'cache')
    throw new InvalidInputError(`${to} is not a cache, so it accepts no Redis commands.`)
  const [word, ...args] = splitRedisCommand(command!) ?? []
  if (word === undefined)
    throw new InvalidInputError(
      'The command is empty or has an unclosed quotation mark. Write it as in SET name "a b".',
    )
  const name = word.toUpperCase()
  if (/^(MULTI|EXEC|DISCARD|WATCH|P?SUBSCRIBE)$/.test(name))
    throw new InvalidInputError(
      `${name} needs a lasting connection, but an input is one command. Use it in a service.`,
    )
  send(context, to, name, args)
}
