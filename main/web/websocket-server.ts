/** Serves the contract over WebSockets. The HTTP server authorizes connections beforehand. */
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import type { ApiEventName } from '../../app/contract/api.ts'
import type { ApiServer } from '../../app/contract/dispatcher.ts'
import { type ApiFailure, toApiFailure } from '../../app/contract/errors.ts'
import { decodeMessageFrame, encodeMessageFrame } from '../../app/contract/message-codec.ts'
import { maxSocketCallBytes } from '../../app/contract/size-limits.ts'

/** The required WebSocket subprotocol. */
const protocol = 'orrery.1'
const maxWindows = 16
/** A socket that does not complete the closing handshake in this time is terminated. */
const closeTimeoutMs = 300
/** Interactive use never reaches this rate. */
const maxCallsPerSecond = 1_000
/**
 * A socket with this much buffered data is terminated. A complete trace with payloads is smaller.
 */
const maxBufferedBytes = 512 << 20
/** Above this much buffered data, events that the next event supersedes are dropped. */
const busyBytes = 4 << 20
const replaceable: ReadonlySet<ApiEventName> = new Set(['progress', 'alive'])

export interface ApiSocketServer {
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void
  /** Closes each socket after its pending messages and resolves when all are closed. */
  close(): Promise<void>
}

export function createApiSocketServer(host: ApiServer): ApiSocketServer {
  const server = new WebSocketServer({
    noServer: true,
    maxPayload: maxSocketCallBytes,
    perMessageDeflate: false,
    handleProtocols: (offered) => (offered.has(protocol) ? protocol : false),
  })
  server.on('connection', (socket) => serveWindow(host, socket))
  return {
    upgrade: (request, socket, head) => {
      if (server.clients.size >= maxWindows) return void socket.destroy()
      server.handleUpgrade(request, socket, head, (open) => server.emit('connection', open))
    },
    close: async () => {
      server.close()
      // Responses that are ready are sent during this turn of the event loop.
      await new Promise((resolve) => setImmediate(resolve))
      const closing = [...server.clients].map((socket) => {
        const closed = new Promise((resolve) => socket.once('close', resolve))
        socket.close(1001, 'Orrery was closed')
        setTimeout(() => socket.terminate(), closeTimeoutMs).unref()
        return closed
      })
      await Promise.all(closing)
    },
  }
}

function serveWindow(host: ApiServer, socket: WebSocket): void {
  const send = (message: unknown, toErrorMessage: (failure: ApiFailure) => unknown) => {
    if (socket.readyState !== socket.OPEN) return
    if (socket.bufferedAmount > maxBufferedBytes) return socket.terminate()
    socket.send(encodeOrReport(message, toErrorMessage))
  }
  const session = host.connect((event, payload) => {
    if (replaceable.has(event) && socket.bufferedAmount > busyBytes) return
    send({ event, payload }, (failure) => ({ event: 'notice', payload: failure }))
  })
  const isRateExceeded = createRateLimiter()
  socket.on('message', async (data, isBinary) => {
    if (isRateExceeded()) return socket.close(1008, 'too many calls')
    const call = isBinary ? decodeCall(data as Buffer) : undefined
    if (call === undefined) return socket.close(1003, 'not a call')
    const response = await session.call(call.method, call.params)
    send({ id: call.id, answer: response }, (failure) => ({ id: call.id, answer: { failure } }))
  })
  // An oversized or malformed frame causes this event, and the library then closes the socket.
  socket.on('error', () => {})
  socket.on('close', () => session.close())
}

/** Encodes a message. If that fails, such as for deeply nested rows, encodes the error instead. */
function encodeOrReport(
  message: unknown,
  toErrorMessage: (failure: ApiFailure) => unknown,
): Uint8Array {
  try {
    return encodeMessageFrame(message)
  } catch (error) {
    return encodeMessageFrame(toErrorMessage(toApiFailure(error)))
  }
}

function decodeCall(data: Buffer): { id: number; method: unknown; params: unknown } | undefined {
  try {
    const call = decodeMessageFrame(data)
    if (typeof call !== 'object' || call === null || !('id' in call)) return undefined
    const { id, method, params } = call as { id: unknown; method?: unknown; params?: unknown }
    return Number.isSafeInteger(id) ? { id: id as number, method, params } : undefined
  } catch {
    return undefined
  }
}

function createRateLimiter(): () => boolean {
  let second = 0
  let calls = 0
  return () => {
    const now = Math.floor(performance.now() / 1_000)
    if (now !== second) calls = 0
    second = now
    calls += 1
    return calls > maxCallsPerSecond
  }
}
