/** Reads the bodies of the protocols Connect and gRPC-Web, which carry RPCs over HTTP/1.1. */
import { decodeMessage } from './decode-message.ts'
import { findMessage, type ProtoFile, type ProtoMessage } from './proto-types.ts'
import { bytesToText } from './wire-format.ts'

export interface MessageType {
  readonly file: ProtoFile
  readonly message: ProtoMessage
  /** Whether the method has a stream in either direction. */
  readonly isStreaming: boolean
}

export type RpcSide = 'input' | 'output'

/** A stream puts a byte of flags and the length in front of each message. */
export interface Envelope {
  readonly flags: number
  readonly bytes: string
}

const envelopeFlags = { message: 0, connectEnd: 2, grpcWebTrailers: 128 }
const envelopeHeaderBytes = 5

/** Returns the type of a method's request or response, given a path such as `/bank.Bank/Pay`. */
export function findMessageType(
  file: ProtoFile,
  path: string,
  side: RpcSide,
): MessageType | undefined {
  const [serviceName, methodName] = path.split('/').slice(-2)
  const service = file.services.find(({ fullName }) => fullName === `.${serviceName}`)
  const method = service?.methods.find(({ name }) => name === methodName)
  if (method === undefined) return undefined
  const isStreaming = method.input.isStream || method.output.isStream
  return { file, message: findMessage(file, method[side].type)!, isStreaming }
}

export const hasEnvelopes = (contentType: string): boolean =>
  /^application\/(connect\+|grpc-web(?!-text))/.test(contentType)

export const isRpcContentType = (contentType: string): boolean =>
  contentType === 'application/proto' || hasEnvelopes(contentType)

export function addEnvelope(bytes: string, flags: number = envelopeFlags.message): string {
  const length = [24, 16, 8, 0].map((shift) => (bytes.length >>> shift) & 255)
  return String.fromCharCode(flags, ...length) + bytes
}

function readEnvelopeLength(bytes: string, offset: number): number {
  const lengthBytes = [...bytes.slice(offset + 1, offset + envelopeHeaderBytes)]
  return lengthBytes.reduce((length, byte) => length * 256 + byte.charCodeAt(0), 0)
}

/** `rest` has the bytes after the last complete envelope. */
export function splitEnvelopes(bytes: string): { envelopes: Envelope[]; rest: string } {
  const envelopes: Envelope[] = []
  let offset = 0
  while (offset + envelopeHeaderBytes <= bytes.length) {
    const start = offset + envelopeHeaderBytes
    const end = start + readEnvelopeLength(bytes, offset)
    if (end > bytes.length) break
    envelopes.push({ flags: bytes.charCodeAt(offset), bytes: bytes.slice(start, end) })
    offset = end
  }
  return { envelopes, rest: bytes.slice(offset) }
}

/** Finds the end of a stream without keeping its messages. */
export class StreamEndFinder {
  /** The bytes from the start of the current envelope, unless it is a message. */
  tail = ''
  #skippedBytes = 0

  add(bytes: Uint8Array): void {
    for (let offset = 0; offset < bytes.length;) {
      if (this.#skippedBytes > 0) {
        const count = Math.min(this.#skippedBytes, bytes.length - offset)
        this.#skippedBytes -= count
        offset += count
        continue
      }
      this.tail += String.fromCharCode(bytes[offset++]!)
      if (this.tail.length !== envelopeHeaderBytes) continue
      if (this.tail.charCodeAt(0) & (envelopeFlags.connectEnd | envelopeFlags.grpcWebTrailers))
        continue
      this.#skippedBytes = readEnvelopeLength(this.tail, 0)
      this.tail = ''
    }
  }
}

export const isTrailerEnvelope = ({ flags }: Envelope): boolean =>
  flags === envelopeFlags.grpcWebTrailers

/** The statuses of gRPC in the order of their codes, with the HTTP status of the same meaning. */
export const rpcStatuses: ReadonlyMap<string, number> = new Map([
  ['OK', 200],
  ['CANCELLED', 499],
  ['UNKNOWN', 500],
  ['INVALID_ARGUMENT', 400],
  ['DEADLINE_EXCEEDED', 504],
  ['NOT_FOUND', 404],
  ['ALREADY_EXISTS', 409],
  ['PERMISSION_DENIED', 403],
  ['RESOURCE_EXHAUSTED', 429],
  ['FAILED_PRECONDITION', 400],
  ['ABORTED', 409],
  ['OUT_OF_RANGE', 400],
  ['UNIMPLEMENTED', 501],
  ['INTERNAL', 500],
  ['UNAVAILABLE', 503],
  ['DATA_LOSS', 500],
  ['UNAUTHENTICATED', 401],
])

/**
 * Returns the name of a gRPC-Web response's status, or of the error that ends a Connect stream.
 * gRPC-Web can put the status in a header if the response has no messages.
 */
export function readEndStatus(bytes: string, header: unknown): string | undefined {
  const last = splitEnvelopes(bytes).envelopes.at(-1)
  if (last?.flags === envelopeFlags.connectEnd) return readConnectError(last.bytes)
  const trailers = last && isTrailerEnvelope(last) ? last.bytes : ''
  const code = header ?? /^grpc-status: *(\d+)/im.exec(trailers)?.[1]
  return code === undefined ? undefined : ([...rpcStatuses.keys()][Number(code)] ?? 'UNKNOWN')
}

/** Whether a complete body lacks the status with which it must end. Its client reports an error. */
export function lacksEndStatus(bytes: string, header: unknown): boolean {
  const last = splitEnvelopes(bytes).envelopes.at(-1)
  const hasConnectEnd = last !== undefined && (last.flags & envelopeFlags.connectEnd) !== 0
  return !hasConnectEnd && readEndStatus(bytes, header) === undefined
}

/** Decodes the percent-encoded `grpc-message` in a result of `formatRpcBody`. */
export const decodeStatusMessage = (text: string): string =>
  text.replace(/(?<=grpc-message: ).*/, (message) => {
    try {
      return decodeURIComponent(message)
    } catch {
      return message
    }
  })

function readConnectError(json: string): string | undefined {
  try {
    const { error } = JSON.parse(json)
    if (!error) return undefined
    const name = error.code === 'canceled' ? 'CANCELLED' : String(error.code).toUpperCase()
    return rpcStatuses.has(name) ? name : 'UNKNOWN'
  } catch {
    return 'UNKNOWN'
  }
}

function formatBinaryMessage(bytes: string, type: MessageType | undefined): string | null {
  const decoded = type && decodeMessage(type.file, type.message, bytes)
  return decoded ? JSON.stringify(decoded) : null
}

/** Returns one line of text for each message, or null if the body cannot be decoded. */
export function formatRpcBody(
  contentType: string,
  bytes: string,
  type: MessageType | undefined,
): string | null {
  if (!isRpcContentType(contentType)) return null
  if (!hasEnvelopes(contentType)) return formatBinaryMessage(bytes, type)
  const { envelopes, rest } = splitEnvelopes(bytes)
  const lines = envelopes.map((envelope) => {
    const text = bytesToText(envelope.bytes)
    if (envelope.flags === envelopeFlags.message)
      return contentType.includes('+json') ? text : formatBinaryMessage(envelope.bytes, type)
    if (envelope.flags !== envelopeFlags.connectEnd && !isTrailerEnvelope(envelope)) return null
    return text === '{}' ? '(end of the stream)' : `(end of the stream: ${text?.trim()})`
  })
  if (lines.length === 0 || lines.includes(null)) return null
  return [...lines, ...(rest ? ['…'] : [])].join('\n')
}
