/**
 * Decodes the Protocol Buffers messages of a trace. Each side of a call has its own `.proto` file,
 * so the same bytes can mean one thing where they are sent and another where they arrive.
 */
import {
  findMessageType,
  formatRpcBody,
  isRpcContentType,
  type MessageType,
  type RpcSide,
} from '../protobuf/rpc-bodies.ts'
import { textToBytes } from '../protobuf/wire-format.ts'
import { getServiceFileStem, initialServiceVersion } from './fault-target-names.ts'
import { EventKind } from './format.ts'
import { getRouteOfCall, type HttpMessage } from './http-message-payloads.ts'
import type { TraceReader } from './reader.ts'
import type { ModuleLineRange } from './source-lines.ts'

/** Node.js and browsers both have this function. */
declare function atob(text: string): string

export const readContentType = ({ headers }: Pick<HttpMessage, 'headers'>): string =>
  String(headers['content-type'] ?? '')

/** Returns one character for each byte. */
export const readBodyBytes = ({
  body = '',
  bodyBase64,
}: Pick<HttpMessage, 'body' | 'bodyBase64'>): string =>
  bodyBase64 === undefined ? textToBytes(body) : atob(bodyBase64)

/** Returns a message type as a program, such as `bank@v2`, defines it. */
export function findProgramType(
  modules: readonly ModuleLineRange[] | undefined,
  program: string,
  path: string,
  side: RpcSide,
): MessageType | undefined {
  for (const { schema } of modules ?? []) {
    const type = schema?.programs.includes(program) && findMessageType(schema.file, path, side)
    if (type) return type
  }
  return undefined
}

/** Returns a message type as the instance in a lane defines it at a row. */
export function findLaneType(
  trace: TraceReader,
  lane: number,
  row: number,
  path: string,
  side: RpcSide,
): MessageType | undefined {
  const { service, kind } = trace.lane(lane)
  if (kind !== 'service') return undefined
  const program = getServiceFileStem(service, findLaneVersion(trace, lane, row))
  return findProgramType(trace.lane(0).modules, program, path, side)
}

/** A load has no `.proto` file, so its messages are read with that of the other side. */
export const findRowType = (
  trace: TraceReader,
  row: number,
  path: string,
  side: RpcSide,
): MessageType | undefined =>
  findLaneType(trace, trace.instance(row), row, path, side) ??
  findLaneType(trace, trace.peer(row), row, path, side)

/** Returns null unless the bytes are RPC messages that the participant of the row can decode. */
export function decodeRpcBody(
  trace: TraceReader,
  row: number,
  contentType: string,
  content: Pick<HttpMessage, 'body' | 'bodyBase64'>,
  side: RpcSide,
): string | null {
  if (!isRpcContentType(contentType)) return null
  const type = findRowType(trace, row, getRouteOfCall(trace.name(row)), side)
  return formatRpcBody(contentType, readBodyBytes(content), type)
}

/** Returns the version of the code that the instance in a lane runs at a row. */
export function findLaneVersion(trace: TraceReader, lane: number, row: number): string {
  for (let earlier = row; earlier > 0; earlier--) {
    if (trace.kind(earlier) !== EventKind.launch || trace.peer(earlier) !== lane) continue
    return (trace.payload(earlier) as { version?: string })?.version ?? initialServiceVersion
  }
  // An instance that a fault starts without a delay has no such row.
  return trace.lane(lane).version ?? initialServiceVersion
}

const readOnlyCallPattern =
  /^(?:m?get|head|hget|hmget|exists|ttl|pttl|smembers|sismember|scard|[zl]range|llen|read|list|find|query)/i

/** Estimates from its name whether a call or a cache command only reads. */
export const isReadOnlyCall = (name: string): boolean => readOnlyCallPattern.test(name)
