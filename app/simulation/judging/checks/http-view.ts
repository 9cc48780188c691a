/** Exposes the HTTP messages or the WebSocket frame of a call to checks. */

import { decodeMessage } from '../../../model/protobuf/decode-message.ts'
import { toJsonName } from '../../../model/protobuf/proto-types.ts'
import type {
  FrameView,
  HttpCallView,
  HttpMessageView,
  ProtobufFieldView,
} from '../../../model/sdk/orrery.d.ts'
import {
  getRouteOfCall,
  type HttpMessage,
  type HttpRequestMessage,
} from '../../../model/trace/http-message-payloads.ts'
import { readHttpRequest, readHttpResponse } from '../../../model/trace/http-rows.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import { readRpcStatus } from '../../../model/trace/response-status.ts'
import { findLaneType, readBodyBytes, readContentType } from '../../../model/trace/rpc-rows.ts'
import { readFrame } from '../../../model/trace/websocket-frames.ts'

function parseJson(text: string): unknown {
  // Many messages have no body, and a syntax error is slow to create.
  if (text === '') return undefined
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

export function createHttpMessageView({
  headers,
  body = '',
  bodyBase64,
}: HttpMessage): HttpMessageView {
  const { 'set-cookie': cookies = [], ...others } = headers
  return {
    headers: others as Record<string, string>,
    setCookies: cookies as string[],
    body,
    bodyBase64,
    get json() {
      return parseJson(body)
    },
  }
}

export function createFrameView(reader: TraceReader, row: number): FrameView | undefined {
  const frame = readFrame(reader, row)
  if (frame === null) return undefined
  const { text = '', connection } = frame
  return {
    ...frame,
    text,
    get path() {
      return readHttpRequest(reader, connection)?.path ?? ''
    },
    get json() {
      return parseJson(text)
    },
  }
}

/** `endRow` is the row at which the call ended, or -1 if it is pending. */
export function createHttpCallView(
  reader: TraceReader,
  row: number,
  endRow: number,
): HttpCallView | undefined {
  const request = readHttpRequest(reader, row)
  if (request === null) return undefined
  const response = readHttpResponse(reader, endRow)
  const rpcStatus = response && readRpcStatus(response)
  return {
    method: request.method,
    route: getRouteOfCall(reader.name(row)),
    path: request.path,
    status: response?.status,
    ...(rpcStatus && { rpcStatus }),
    request: createHttpMessageView(request),
    response: response === null ? undefined : createHttpMessageView(response),
    ...(readContentType(request) === 'application/proto' && {
      protobuf: {
        get sent() {
          return listFields(reader, row, reader.instance(row), request)
        },
        get received() {
          return listFields(reader, row, reader.peer(row), request)
        },
      },
    }),
  }
}

function listFields(
  reader: TraceReader,
  row: number,
  lane: number,
  request: HttpRequestMessage,
): ProtobufFieldView[] {
  const type = findLaneType(reader, lane, row, request.path, 'input')
  if (type === undefined) return []
  const values = decodeMessage(type.file, type.message, readBodyBytes(request))
  return Array.from(type.message.fields, ({ name, number }) => {
    return { name, number, value: values?.[toJsonName(name)] }
  })
}
