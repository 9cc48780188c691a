/**
 * Serves gRPC on a service's HTTP port. The simulation has no HTTP/2, so each call enters it as
 * gRPC-Web, which has the same messages but puts the trailers at the end of the body.
 */
import type { Server } from 'node:http'
import {
  createServer,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
  type ServerHttp2Stream,
} from 'node:http2'
import type { Socket } from 'node:net'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import {
  addEnvelope,
  isTrailerEnvelope,
  splitEnvelopes,
} from '../../app/model/protobuf/rpc-bodies.ts'
import {
  type LiveProtoFile,
  liveLimits,
  type ResponsePart,
} from '../../app/model/protocol/live-types.ts'
import type { InputResponse } from '../../app/model/protocol/user-inputs.ts'
import type { HttpResponseMessage } from '../../app/model/trace/http-message-payloads.ts'
import { readBodyBytes } from '../../app/model/trace/rpc-rows.ts'
import { encodeBody } from './encode-body.ts'
import { answerReflectionRequest, isReflectionPath } from './grpc-reflection.ts'
import { connectionHeaders } from './http-listener.ts'
import { sizeRefusal } from './input-budget.ts'
import type { InputGate } from './input-gate.ts'
import { maxPendingBytes } from './read-frames.ts'

interface GrpcListenerOptions {
  readonly gate: InputGate
  readonly service: string
  readonly protoFiles: readonly LiveProtoFile[]
}

/** Every HTTP/2 connection starts with this text. */
const preface = 'PRI '
const codes = {
  ok: 0,
  unknown: 2,
  deadlineExceeded: 4,
  permissionDenied: 7,
  resourceExhausted: 8,
  unimplemented: 12,
  internal: 13,
  unavailable: 14,
  unauthenticated: 16,
} as const
/** This follows "HTTP to gRPC Status Code Mapping" in gRPC's documentation. */
const codesByStatus: Readonly<Record<string, number>> = {
  400: codes.internal,
  401: codes.unauthenticated,
  403: codes.permissionDenied,
  404: codes.unimplemented,
  429: codes.unavailable,
  502: codes.unavailable,
  503: codes.unavailable,
  504: codes.unavailable,
}
/** HTTP/2 forbids some of these, and the simulation has no compression. */
const transportHeaders = /^(:.*|te|proxy-connection|cookie|content-type|grpc-(accept-)?encoding)$/

/** A Connect server accepts these encodings by default. */
const decompressors = new Map([
  ['gzip', gunzipSync],
  ['br', brotliDecompressSync],
])
const compressedFlag = 1

const selectMetadata = (headers: object): Record<string, string> =>
  Object.fromEntries(
    Object.entries(headers)
      .filter(([name]) => !connectionHeaders.test(name) && !transportHeaders.test(name))
      .map(([name, value]) => [name, String(value)]),
  )

/** Passes the connections that begin as HTTP/2 to a gRPC server. */
export function acceptGrpc(server: Server, options: GrpcListenerOptions): void {
  const grpcServer = createServer().on('stream', (stream: ServerHttp2Stream, headers) => {
    // An error also closes the stream.
    stream.on('error', () => {})
    serveCall(stream, headers, options)
  })
  const [serveHttp1] = server.listeners('connection')
  server.removeAllListeners('connection').on('connection', (socket: Socket) => {
    const drop = (): void => void socket.destroy()
    const choose = (): void => {
      const start: Buffer | null = socket.read(preface.length)
      if (start === null) socket.once('readable', choose)
      else if (start.length < preface.length) drop()
      else {
        socket.setTimeout(0).off('timeout', drop).off('end', drop).unshift(start)
        if (start.toString() === preface) grpcServer.emit('connection', socket)
        else serveHttp1!.call(server, socket)
      }
    }
    socket.setTimeout(server.headersTimeout, drop).on('end', drop)
    choose()
  })
}

/** Writes the response to one call. It ignores whatever follows the end. */
class GrpcResponse {
  readonly #stream: ServerHttp2Stream
  readonly #headers: OutgoingHttpHeaders
  /** The start of an envelope whose rest has not arrived. */
  #pending = ''

  constructor(stream: ServerHttp2Stream, contentType: string) {
    this.#stream = stream
    const encodings = [...decompressors.keys()].join()
    this.#headers = {
      ':status': 200,
      'content-type': contentType,
      'grpc-accept-encoding': encodings,
    }
  }

  get #isOver(): boolean {
    return this.#stream.writableEnded || this.#stream.closed || this.#stream.destroyed
  }

  send(message: string): void {
    if (this.#isOver) return
    this.#start({})
    this.#stream.write(addEnvelope(message), 'latin1')
  }

  end(code: number, message = ''): void {
    this.#finish({
      'grpc-status': code,
      'grpc-message': encodeURIComponent(message.replace(/\p{Cs}/gu, '')),
    })
  }

  /** Translates the service's gRPC-Web response, or a part of it. */
  relay(message: HttpResponseMessage | InputResponse | ResponsePart): void {
    if (this.#isOver) return
    if ('partOf' in message) {
      if (message.head !== undefined) this.#relayHead(message.head)
      else this.#relayBody(message.bytes ?? '')
    } else if ('protocol' in message) {
      if (!this.#stream.headersSent) {
        this.#relayHead(message)
        this.#relayBody(readBodyBytes(message))
      }
      this.end(codes.internal, 'The response of the service has no status.')
    } else
      this.end(
        message.status === 'timeout' ? codes.deadlineExceeded : codes.unavailable,
        message.body,
      )
  }

  #relayHead({ status, headers }: HttpResponseMessage): void {
    if (status !== 200)
      this.end(
        codesByStatus[status] ?? codes.unknown,
        `The service responded with HTTP status ${status}.`,
      )
    else if ('grpc-status' in headers) this.#finish(selectMetadata(headers))
    else this.#start(selectMetadata(headers))
  }

  #relayBody(bytes: string): void {
    const { envelopes, rest } = splitEnvelopes(this.#pending + bytes)
    this.#pending = rest
    for (const envelope of envelopes) {
      if (!isTrailerEnvelope(envelope)) this.send(envelope.bytes)
      else {
        const lines = [...envelope.bytes.matchAll(/^([\w.-]+): *(.*)$/gm)]
        const trailers = lines.map(([, name, value]) => [name!.toLowerCase(), value])
        this.#finish(selectMetadata(Object.fromEntries(trailers)))
      }
    }
  }

  #start(metadata: OutgoingHttpHeaders): void {
    if (this.#stream.headersSent) return
    this.#stream.respond({ ...metadata, ...this.#headers }, { waitForTrailers: true })
  }

  /** A client retries a call only if its status arrives without earlier headers. */
  #finish(trailers: OutgoingHttpHeaders): void {
    if (this.#isOver) return
    const stream = this.#stream
    if (stream.headersSent) stream.once('wantTrailers', () => stream.sendTrailers(trailers)).end()
    else stream.respond({ ...trailers, ...this.#headers }, { endStream: true })
  }
}

/** Returns the complete envelopes without compression, followed by the remaining bytes. */
function decompressEnvelopes(body: string, encoding: string): string {
  const decompress = decompressors.get(encoding)
  if (decompress === undefined) return body
  const { envelopes, rest } = splitEnvelopes(body)
  let plain = ''
  for (const { flags, bytes } of envelopes) {
    const options = { maxOutputLength: Math.max(1, maxPendingBytes - plain.length) }
    plain += addEnvelope(
      flags === compressedFlag
        ? decompress(Buffer.from(bytes, 'latin1'), options).toString('latin1')
        : bytes,
    )
  }
  return plain + rest
}

function serveCall(
  stream: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
  { gate, service, protoFiles }: GrpcListenerOptions,
): void {
  const { ':path': path = '', 'content-type': contentType = '' } = headers
  if (!/^application\/grpc(\+\w+)?$/.test(contentType) || !path.startsWith('/')) {
    stream.respond({ ':status': 415, 'x-orrery-error': 'true' })
    stream.end('A live run accepts only gRPC over HTTP/2. Use HTTP/1.1 for other requests.\n')
    return
  }
  const response = new GrpcResponse(stream, contentType)
  const encoding = String(headers['grpc-encoding'] ?? 'identity')
  if (encoding !== 'identity' && !decompressors.has(encoding)) {
    response.end(codes.unimplemented, `The encoding "${encoding}" is not supported. Use gzip.`)
    return
  }
  let body = ''

  /** Returns false if the client has received an error instead. */
  function tryDecompress(): boolean {
    try {
      body = decompressEnvelopes(body, encoding)
      return true
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      if (code === 'ERR_BUFFER_TOO_LARGE')
        response.end(codes.resourceExhausted, sizeRefusal.message)
      else response.end(codes.internal, `A message could not be decompressed: ${message}.`)
      return false
    }
  }

  stream.setEncoding('latin1').on('data', (chunk: string) => {
    if (body.length <= maxPendingBytes) body += chunk
    if (body.length > maxPendingBytes) response.end(codes.resourceExhausted, sizeRefusal.message)
    else if (isReflectionPath(path) && tryDecompress()) {
      const { envelopes, rest } = splitEnvelopes(body)
      body = rest
      for (const { bytes } of envelopes) response.send(answerReflectionRequest(protoFiles, bytes))
      if (stream.writableLength > liveLimits.unreadBytes) stream.destroy()
    }
  })
  stream.on('end', () => {
    if (body.length > maxPendingBytes || stream.closed || !tryDecompress()) return
    if (isReflectionPath(path)) return response.end(codes.ok)
    const refusal = gate.submit(
      {
        kind: 'send',
        to: service,
        method: `POST ${path}`,
        headers: {
          ...selectMetadata(headers),
          'content-type': contentType.replace('grpc', 'grpc-web'),
        },
        ...encodeBody(Buffer.from(body, 'latin1')),
      },
      (message: HttpResponseMessage | InputResponse | ResponsePart) => response.relay(message),
      stream,
    )
    if (refusal !== null) response.end(codes.resourceExhausted, refusal.message)
  })
}
