/** Describes the HTTP requests and responses of a trace as text. */
import { isRpcContentType, type RpcSide } from '../../protobuf/rpc-bodies.ts'
import { EventKind } from '../format.ts'
import {
  formatHttpStatus,
  getReasonPhrase,
  getRouteOfCall,
  type HttpChunk,
  type HttpMessage,
  httpErrorName,
} from '../http-message-payloads.ts'
import { readHttpChunk, readHttpRequest, readHttpResponse } from '../http-rows.ts'
import { findMessageSendRow } from '../message-endpoints.ts'
import type { TraceReader } from '../reader.ts'
import { readRpcStatus } from '../response-status.ts'
import { decodeRpcBody, readBodyBytes, readContentType } from '../rpc-rows.ts'
import { pluralize } from './format-value.ts'

function formatBody(trace: TraceReader, row: number, message: HttpMessage, side: RpcSide): string {
  const decoded = decodeRpcBody(trace, row, readContentType(message), message, side)
  if (decoded !== null) return decoded
  const { body = '', bodyBase64 } = message
  if (body !== '' && isRpcContentType(readContentType(message)))
    return `(${pluralize(readBodyBytes(message).length, 'byte')})`
  if (bodyBase64 === undefined) return body
  return `(${Math.floor((bodyBase64.replace(/=+$/, '').length * 3) / 4)} bytes)`
}

function joinParts(parts: readonly string[], maxLength: number): string {
  const text = parts.filter((part) => part !== '').join(' ')
  // Control characters in a body must not reach a terminal.
  const line = text.slice(0, 2 * maxLength).replace(/[\s\p{Cc}]+/gu, ' ')
  return line.length > maxLength ? `${line.slice(0, maxLength - 1)}…` : line
}

/** Returns the error of a handler that threw instead of returning a response, or ''. */
function describeHandlerError(trace: TraceReader, row: number): string {
  const sentRow = trace.kind(row) === EventKind.reject ? findMessageSendRow(trace, row) : row
  if (trace.kind(sentRow) !== EventKind.fail) return ''
  const { name, message } = trace.payload(sentRow) as { name: string; message: string }
  return name === httpErrorName ? '' : `(${name}: ${message})`
}

/**
 * Describes a request by its path and body, or a response by its status and body. The path is
 * omitted if the call's name already shows it. Returns null if the row has no HTTP message.
 */
export function describeHttpMessage(
  trace: TraceReader,
  row: number,
  maxLength: number,
): string | null {
  const request = readHttpRequest(trace, row)
  if (request !== null) {
    const path = request.path === getRouteOfCall(trace.name(row)) ? '' : request.path
    return joinParts([path, formatBody(trace, row, request, 'input')], maxLength)
  }
  const response = readHttpResponse(trace, row)
  if (response === null) return null
  const status = readRpcStatus(response) ?? formatHttpStatus(response.status)
  const repeatsStatus =
    response.body === status || response.body === getReasonPhrase(response.status)
  const body = repeatsStatus ? '' : formatBody(trace, row, response, 'output')
  return joinParts([status, describeHandlerError(trace, row), body], maxLength)
}

/** Describes a `chunk` or `read` row by its status or its text. */
export function describeHttpChunk(trace: TraceReader, row: number, maxLength: number): string {
  const chunk = readHttpChunk(trace, row)
  if (chunk === null) return ''
  const { status, bytes, text = '' } = chunk
  if (status !== undefined) return `${formatHttpStatus(status)}, headers`
  if (bytes === 0) return 'end of the body'
  const content = decodeRpcChunk(trace, row, chunk) ?? text.trim()
  return joinParts([`(${pluralize(bytes, 'byte')})`, content], maxLength)
}

/** Both directions of a stream have the same content type. */
function decodeRpcChunk(
  trace: TraceReader,
  row: number,
  { text, base64 }: HttpChunk,
): string | null {
  const call = trace.value(row)
  const request = readHttpRequest(trace, call)
  if (request === null) return null
  const sender = trace.kind(row) === EventKind.chunk ? trace.instance(row) : trace.peer(row)
  const side = sender === trace.instance(call) ? 'input' : 'output'
  const content = base64 === undefined ? { body: text ?? '' } : { bodyBase64: base64 }
  return decodeRpcBody(trace, row, readContentType(request), content, side)
}
