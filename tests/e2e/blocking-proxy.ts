import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'

/** The vendor hosts that Chrome and Edge contact regardless of the open page. */
const vendorHosts = /(^|\.)(google|googleapis|gvt1|gvt2|microsoft|msn|bing)\.com(:\d+)?$/

/**
 * A proxy that rejects and records every request. Loopback traffic bypasses it, so it sees only
 * external requests, including those that page events do not report.
 */
export class BlockingProxy {
  readonly requests: string[] = []
  readonly #server: Server = createServer((request, response) => {
    const { host } = new URL(request.url ?? '', 'http://nowhere')
    if (!vendorHosts.test(host)) this.requests.push(`${request.method} ${request.url}`)
    response.writeHead(502).end()
  })

  async open(): Promise<string> {
    this.#server.on('connect', (request, socket) => {
      if (!vendorHosts.test(request.url ?? '')) this.requests.push(`CONNECT ${request.url}`)
      socket.on('error', () => {})
      socket.end('HTTP/1.1 502 Refused\r\n\r\n')
    })
    await new Promise<void>((resolve) => this.#server.listen(0, '127.0.0.1', resolve))
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  close(): void {
    this.#server.close()
    this.#server.closeAllConnections()
  }
}
