/**
 * Serves the app's files and one WebSocket on 127.0.0.1 to clients that have the token.
 *
 * Any web page on this machine can send requests here, and DNS rebinding can make them appear
 * same-origin. Every request and upgrade must therefore have the exact Host header, no foreign
 * origin, and the token in its path. Assets, workers, and the socket inherit the token from the
 * page URL. A cookie is not used because all ports of a host would share it.
 *
 * A token is valid until the process exits. A tab that outlives it requests the new URL and gets an
 * encrypted response that only a previously authorized page can read
 * (`encrypt-challenge-response.ts`).
 */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { ApiServer } from '../../app/contract/dispatcher.ts'
import { findStaticAsset, type StaticAsset, securityHeaders } from '../static-assets.ts'
import { encryptChallengeResponse } from './encrypt-challenge-response.ts'
import { createApiSocketServer } from './websocket-server.ts'

/** The lifetime of a ticket. */
const ticketMs = 60_000
const maxConnections = 64

export interface LoopbackServer {
  /** The URL, including the token that grants access. */
  readonly url: string
  /**
   * Returns a single-use URL that redirects to {@link LoopbackServer.url} and expires after one
   * minute, so it is safe to pass on a command line.
   */
  ticket(): string
  close(): Promise<void>
}

/** Port 0 selects a free port. */
export interface LoopbackServerOptions {
  readonly assets: ReadonlyMap<string, StaticAsset>
  readonly host: ApiServer
  readonly port?: number
  /** The key with which pages recognize the server after a restart. Defaults to a new key. */
  readonly key?: string
}

/** The response to opening or reloading a page whose server process has exited. */
const expiredPageMessage = 'This page has expired. Start Orrery again to open a new one.\n'

/** Starts the server. Rejects if the port is in use. */
export async function startLoopbackServer(options: LoopbackServerOptions): Promise<LoopbackServer> {
  const http = createServer({
    maxHeaderSize: 8 << 10,
    headersTimeout: 3_000,
    requestTimeout: 5_000,
    keepAliveTimeout: 5_000,
    // By default, Node.js checks for slow requests only every 30 s, regardless of the timeouts.
    connectionsCheckingInterval: 500,
  })
  http.maxConnections = maxConnections
  const guard = new RequestGuard(options)
  const sockets = createApiSocketServer(options.host)
  http.on('request', (request, response) => guard.answer(request, response))
  http.on('clientError', (error: NodeJS.ErrnoException, socket) => {
    // Browsers open connections in advance. They would take a 400 on such an idle connection as the
    // response to their next request, whereas they retry after a 408 or a closed connection.
    if (error.code !== 'ERR_HTTP_REQUEST_TIMEOUT') rejectSocket(socket, 400)
    else if ((socket as Socket).bytesRead === 0) closeIfStillIdle(socket as Socket)
    else rejectSocket(socket, 408)
  })
  http.on('upgrade', (request, socket, head) => {
    const status = guard.statusOfUpgrade(request)
    if (status === 101) sockets.upgrade(request, socket, head)
    else rejectSocket(socket, status)
  })
  await listen(http, options.port ?? 0)
  guard.authority = `127.0.0.1:${(http.address() as AddressInfo).port}`
  return {
    url: guard.url,
    ticket: () => guard.ticket(),
    close: async () => {
      const closed = new Promise((resolve) => http.close(resolve))
      await sockets.close()
      http.closeAllConnections()
      await closed
    },
  }
}

function listen(http: Server, port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    http.once('error', reject)
    http.listen(port, '127.0.0.1', resolve)
  })
}

/** On a busy machine, a request can be waiting in the kernel when the timeout is detected. */
function closeIfStillIdle(socket: Socket): void {
  const close = (): void => void (socket.bytesRead === 0 && socket.destroy())
  // The immediate runs after the event loop has polled for input.
  setTimeout(() => setImmediate(close), 1_000).unref()
}

function rejectSocket(socket: Duplex, status: number): void {
  // `end` alone would let the client keep its half of the connection open indefinitely.
  socket.once('finish', () => socket.destroy())
  if (socket.writable) {
    socket.end(`HTTP/1.1 ${status} Refused\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`)
  } else socket.destroy()
}

/** Authorizes and routes requests. */
class RequestGuard {
  authority = ''
  readonly #assets: ReadonlyMap<string, StaticAsset>
  readonly #prefix = `/t/${randomBytes(32).toString('base64url')}/`
  /** The expiration time of each ticket, in `performance.now()` milliseconds. */
  readonly #tickets = new Map<string, number>()
  readonly #key: string

  constructor({ assets, key = randomBytes(32).toString('hex') }: LoopbackServerOptions) {
    this.#assets = assets
    this.#key = key
  }

  get url(): string {
    return `http://${this.authority}${this.#prefix}`
  }

  ticket(): string {
    const ticket = randomBytes(32).toString('base64url')
    this.#tickets.set(ticket, performance.now() + ticketMs)
    return `http://${this.authority}/open/${ticket}`
  }

  answer(request: IncomingMessage, response: ServerResponse): void {
    for (const [name, value] of Object.entries(securityHeaders)) response.setHeader(name, value)
    const url = request.url ?? ''
    const status = this.#checkOrigin(request)
    if (status !== 200) response.writeHead(status).end()
    else if (request.method !== 'GET') response.writeHead(405, { Allow: 'GET' }).end()
    else if (this.#redeemTicket(url)) response.writeHead(303, { Location: this.#prefix }).end()
    else if (this.#hasToken(url)) this.#serve(url, response)
    else this.#handleUnauthorized(request, response)
  }

  /** A request without the token gets only an expiration notice or the encrypted URL. */
  #handleUnauthorized({ url = '', headers }: IncomingMessage, response: ServerResponse): void {
    const challenge = /^\/where\/([0-9a-f]{32})$/.exec(url)?.[1]
    if (challenge !== undefined)
      response.end(encryptChallengeResponse(this.url, this.#key, challenge))
    else if (headers['sec-fetch-dest'] === 'document')
      response.writeHead(403).end(expiredPageMessage)
    else response.writeHead(403).end()
  }

  /** Returns 101 to accept the upgrade, or an error status. */
  statusOfUpgrade(request: IncomingMessage): number {
    const status = this.#checkOrigin(request)
    if (status !== 200) return status
    const url = request.url ?? ''
    // Browsers always send the origin of a WebSocket, so a request without one is not from the app.
    const isAuthorized = request.headers.origin !== undefined && this.#hasToken(url)
    return isAuthorized && url === `${this.#prefix}socket` ? 101 : 403
  }

  #checkOrigin({ headers, rawHeaders }: IncomingMessage): 200 | 403 | 421 {
    const hosts = rawHeaders.filter((name, i) => i % 2 === 0 && name.toLowerCase() === 'host')
    if (hosts.length !== 1 || headers.host !== this.authority) return 421
    if (headers.origin !== undefined && headers.origin !== `http://${this.authority}`) return 403
    const site = headers['sec-fetch-site']
    return site === undefined || site === 'same-origin' || site === 'none' ? 200 : 403
  }

  #hasToken(url: string): boolean {
    return isEqualInConstantTime(url.slice(0, this.#prefix.length), this.#prefix)
  }

  #redeemTicket(url: string): boolean {
    const ticket = /^\/open\/([\w-]{43})$/.exec(url)?.[1]
    const untilMs = ticket === undefined ? undefined : this.#tickets.get(ticket)
    if (ticket === undefined || untilMs === undefined) return false
    this.#tickets.delete(ticket)
    return performance.now() < untilMs
  }

  #serve(url: string, response: ServerResponse): void {
    const base = 'http://127.0.0.1'
    if (!URL.canParse(url, base)) return void response.writeHead(400).end()
    const { pathname } = new URL(url, base)
    // Parsing resolves `..` and `%2e%2e`, which can move the path outside the token prefix.
    if (!pathname.startsWith(this.#prefix)) return void response.writeHead(403).end()
    const file = pathname.slice(this.#prefix.length)
    if (file === 'key') return void response.end(this.#key)
    const asset = findStaticAsset(this.#assets, file)
    if (asset === undefined) return void response.writeHead(404).end()
    asset.read().then(
      (bytes) => response.writeHead(200, asset.headers).end(bytes),
      () => response.writeHead(404).end(),
    )
  }
}

/** Compares two strings in constant time. */
function isEqualInConstantTime(a: string, b: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest()
  return timingSafeEqual(digest(a), digest(b))
}
