/** Runs the real `ws` package for the WebSockets of one instance. It opens no network socket. */
import http from 'node:http'
import { WebSocket, WebSocketServer } from 'ws'
import type {
  RealSocketCommand,
  RealSocketEvent,
  RealSocketOptions,
  SocketCause,
} from '../../../app/simulation/platform/modules/websocket/real-sockets.ts'
import type { SocketSegment } from '../../../app/simulation/servers/socket-relay.ts'
import { RelayedStream, type SendSegment } from './relayed-stream.ts'

export interface WebSocketHostOptions {
  readonly timeScale: number
  readonly send: SendSegment
  /** Passes an event to the realm. */
  readonly emit: (json: string) => void
}

interface Connection {
  readonly stream: RelayedStream
  socket?: WebSocket
  upgrade?: { readonly request: http.IncomingMessage; readonly head: Buffer }
}

const closeTimeoutMs = 30_000

export class WebSocketHost {
  readonly #options: WebSocketHostOptions
  readonly #connections = new Map<number, Connection>()
  /** This server only parses handshakes, and it never listens. */
  readonly #http = http.createServer()

  constructor(options: WebSocketHostOptions) {
    this.#options = options
    this.#http.on('upgrade', (request, socket, head) => {
      const stream = socket as RelayedStream
      this.#connections.get(stream.id)!.upgrade = { request, head }
      this.#emit(stream, {
        type: 'upgrade',
        handshake: stream.handshake,
        rawHeaders: request.rawHeaders,
      })
    })
  }

  receive(id: number, segment: SocketSegment, cause: SocketCause): void {
    if (segment.type === 'request') {
      const stream = new RelayedStream(id, segment.handshake, cause, this.#options.send)
      const connection: Connection = { stream }
      this.#connections.set(id, connection)
      stream.on('close', () => connection.socket ?? this.#emitClose(stream, 1006, ''))
      this.#http.emit('connection', stream)
    }
    this.#connections.get(id)?.stream.receive(segment, cause)
  }

  /** Executes a command from the realm, and returns the socket's `readyState`. */
  execute(json: string): number {
    const [id, command, cause]: [number, RealSocketCommand, SocketCause] = JSON.parse(json)
    if (command.type === 'connect') this.#connect(id, command, cause)
    const connection = this.#connections.get(id)
    if (connection === undefined) return WebSocket.CLOSED
    const { stream, socket } = connection
    if (command.type !== 'readState') stream.cause = cause
    if ('data' in command) {
      const data = typeof command.data === 'string' ? command.data : Buffer.from(command.data)
      if (command.type === 'message') socket?.send(data)
      else if (command.type === 'ping') socket?.ping(data)
      else socket?.pong(data)
    } else if (command.type === 'close') socket?.close(command.code, command.reason)
    else if (command.type === 'terminate') socket?.terminate()
    else if (command.type === 'refuse') stream.refuse()
    else if (command.type === 'reject') {
      const status = `${command.status} ${http.STATUS_CODES[command.status]}`
      stream.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`, () => stream.destroy())
    } else if (command.type === 'accept') this.#accept(connection, command.options)
    return connection.socket?.readyState ?? WebSocket.CLOSING
  }

  /** Lab code can choose only these options, so it cannot select a proxy, a path, or a file. */
  #selectOptions({ maxPayload = 100 * 2 ** 20, autoPong = true }: RealSocketOptions): object {
    const closeTimeout = closeTimeoutMs * this.#options.timeScale
    return { maxPayload, autoPong, closeTimeout, perMessageDeflate: false }
  }

  #connect(id: number, command: RealSocketCommand & { type: 'connect' }, cause: SocketCause): void {
    const { url, protocols, headers, options, handshake, timeoutMs } = command
    const { send, timeScale } = this.#options
    const stream = new RelayedStream(id, handshake, cause, send)
    const socket = new WebSocket(url, [...protocols], {
      ...this.#selectOptions(options),
      headers: Object.fromEntries(
        Object.entries(headers).map(([name, values]) => [
          name,
          values.length > 1 ? values : values[0],
        ]),
      ),
      createConnection: () => stream,
    })
    this.#connections.set(id, { stream, socket })
    this.#listen(stream, socket)
    if (timeoutMs === 0) return
    // The timeout of `ws` needs a TCP socket.
    setTimeout(() => {
      if (socket.readyState === WebSocket.CONNECTING)
        stream.destroy(new Error('Opening handshake has timed out'))
    }, timeoutMs * timeScale)
  }

  #accept(connection: Connection, options: RealSocketOptions): void {
    const { stream, upgrade } = connection
    const server = new WebSocketServer({ ...this.#selectOptions(options), noServer: true })
    server.handleUpgrade(upgrade!.request, stream, upgrade!.head, (socket) => {
      connection.socket = socket
      this.#listen(stream, socket)
      this.#emit(stream, { type: 'open', protocol: socket.protocol })
    })
  }

  #listen(stream: RelayedStream, socket: WebSocket): void {
    for (const type of ['message', 'ping', 'pong'] as const) {
      socket.on(type, (data: Buffer, isBinary = true) => {
        stream.cause = stream.frameCauses.shift() ?? stream.cause
        this.#emit(stream, { type, data: isBinary ? [...data] : String(data) })
      })
    }
    socket.on('open', () => this.#emit(stream, { type: 'open', protocol: socket.protocol }))
    socket.on('error', ({ name, message, code }: NodeJS.ErrnoException) =>
      this.#emit(stream, { type: 'error', name, message, code }),
    )
    socket.on('close', (code, reason) => this.#emitClose(stream, code, String(reason)))
  }

  #emitClose(stream: RelayedStream, code: number, reason: string): void {
    this.#connections.delete(stream.id)
    this.#emit(stream, { type: 'close', code, reason })
  }

  #emit({ id, cause }: RelayedStream, event: RealSocketEvent): void {
    this.#options.emit(JSON.stringify([id, event, cause]))
  }
}
