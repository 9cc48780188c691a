/**
 * Playwright fixtures that start the app and monitor it for errors and outgoing network traffic.
 */
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type BrowserContext, test as base, expect } from '@playwright/test'
import { chromiumFlags, findBrowser } from './browser.ts'
import { OrreryTestApp } from './orrery.ts'

/** Records page errors and external requests. The list must be empty at the end of every test. */
export class PageViolationMonitor {
  readonly seen: string[] = []

  note(what: string): void {
    this.seen.push(what)
  }

  /** Monitors all pages of a context, including their sockets and workers. */
  async follow(context: BrowserContext): Promise<void> {
    const isLocal = (url: string) => /^(data|blob):|^(http|ws):\/\/127\.0\.0\.1(:\d+)?\//.test(url)
    context.on('request', (request) => {
      if (!isLocal(request.url())) this.note(`a request to ${request.url()}`)
    })
    context.on('page', (page) => {
      page.on('websocket', (socket) => {
        if (!isLocal(socket.url())) this.note(`a socket to ${socket.url()}`)
      })
    })
    context.on('weberror', (error) => this.note(`an error: ${error.error().message}`))
    context.on('console', (message) => {
      if (message.type() === 'error') this.note(`on the console: ${message.text()}`)
    })
    await context.addInitScript(() => {
      document.addEventListener('securitypolicyviolation', (event) => {
        console.error(`CSP ${event.violatedDirective} refused ${event.blockedURI}`)
      })
    })
  }
}

/** The vendor hosts that Chrome and Edge contact regardless of the open page. */
const vendorHosts = /(^|\.)(google|googleapis|gvt1|gvt2|microsoft|msn|bing)\.com(:\d+)?$/

/**
 * A proxy that rejects and records every request. Loopback traffic bypasses it, so it sees only
 * external requests, including those that page events do not report.
 */
class BlockingProxy {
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

interface TestFixtures {
  orrery: OrreryTestApp
  watch: PageViolationMonitor
}
interface WorkerFixtures {
  deadEnd: { url: string; requests: readonly string[] }
}

/** Gives each test its own monitored app, which is stopped and removed afterward. */
export const test = base.extend<TestFixtures, WorkerFixtures>({
  deadEnd: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads dependencies here.
    async ({}, use) => {
      const deadEnd = new BlockingProxy()
      await use({ url: await deadEnd.open(), requests: deadEnd.requests })
      deadEnd.close()
    },
    { scope: 'worker' },
  ],
  launchOptions: [
    async ({ deadEnd }, use) => {
      const { executablePath, environment, from } = await findBrowser()
      console.log(`browser: ${from}`)
      await use({
        executablePath,
        args: [...chromiumFlags],
        env: { ...(process.env as Record<string, string>), ...environment },
        proxy: { server: deadEnd.url, bypass: '127.0.0.1' },
      })
    },
    { scope: 'worker' },
  ],
  watch: [
    async ({ context, deadEnd, orrery }, use) => {
      const watch = new PageViolationMonitor()
      const before = deadEnd.requests.length
      await watch.follow(context)
      await use(watch)
      expect(watch.seen).toEqual([])
      expect(deadEnd.requests.slice(before)).toEqual([])
      expect(orrery.outgoing()).toEqual([])
    },
    { auto: true },
  ],
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads dependencies here.
  orrery: async ({}, use) => {
    const orrery = new OrreryTestApp()
    await use(orrery)
    await orrery.remove()
  },
})

export { expect } from '@playwright/test'
