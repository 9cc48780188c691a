/** HTTP between the processes of a run. Every request must present the token of the run. */
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'

export const loopbackHost = '127.0.0.1'

const agent = new http.Agent({ keepAlive: true })

export interface LoopbackServer {
  readonly port: number
  close(): void
}

type RequestHandler = (path: string, body: Buffer, response: http.ServerResponse) => void

/** Reads a request or a response. `onBody` is not called if the connection breaks first. */
function readBody(stream: http.IncomingMessage, onBody: (body: Buffer) => void): void {
  const parts: Buffer[] = []
  stream.on('data', (part: Buffer) => parts.push(part))
  stream.on('end', () => onBody(Buffer.concat(parts)))
}

/** Listens on a free port. `getToken` returns null while no request may be accepted. */
export async function listenOnLoopback(
  getToken: () => string | null,
  handle: RequestHandler,
): Promise<LoopbackServer> {
  // The run decides when a call times out, so the server itself must not close any connection.
  const timeouts = { keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: 0 }
  const server = http.createServer(timeouts, (request, response) => {
    const token = getToken()
    if (token === null || request.headers.authorization !== `Bearer ${token}`)
      response.writeHead(401).end()
    else readBody(request, (body) => handle(request.url!, body, response))
  })
  await once(server.listen({ host: loopbackHost, port: 0, backlog: 4_096 }), 'listening')
  return {
    port: (server.address() as AddressInfo).port,
    close() {
      server.close()
      server.closeAllConnections()
    },
  }
}

export interface LoopbackRequest {
  readonly port: number
  readonly token: string
  readonly path: string
  readonly body: Uint8Array
  /** Called when the response headers arrive, which can be long before the body. */
  readonly onAccepted?: () => void
}

/** Sends a POST request. Exactly one of the callbacks is called, outside any promise job. */
export function postOnLoopback(
  { port, token, path, body, onAccepted }: LoopbackRequest,
  onBody: (body: Buffer) => void,
  onError: (error: Error) => void,
): void {
  const headers = { authorization: `Bearer ${token}`, 'content-length': body.length }
  let hasFailed = false
  const fail = (error: Error) => {
    if (!hasFailed) onError(error)
    hasFailed = true
  }
  const options = { agent, host: loopbackHost, port, path, method: 'POST', headers }
  const request = http.request(options, (response) => {
    onAccepted?.()
    response.on('error', fail)
    readBody(response, onBody)
  })
  request.on('error', fail)
  request.end(body)
}
