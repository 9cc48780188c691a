import type { BrowserContext, ConsoleMessage, Page } from '@playwright/test'

const localUrl = /^(data|blob):|^app:\/\/orrery\/|^(http|ws):\/\/127\.0\.0\.1(:\d+)?\//

/** Records page errors and external requests. The list must be empty at the end of every test. */
export class PageViolationMonitor {
  readonly seen: string[] = []

  /** Monitors all pages of a context, including their sockets and workers. */
  async follow(context: BrowserContext): Promise<void> {
    const noteUrl = (url: string) => {
      if (!localUrl.test(url)) this.seen.push(`a request to ${url}`)
    }
    const noteError = (error: Error) => this.seen.push(`an error: ${error.message}`)
    const noteMessage = (message: ConsoleMessage) => {
      if (message.type() === 'error') this.seen.push(`on the console: ${message.text()}`)
    }
    const followSockets = (page: Page) => page.on('websocket', (socket) => noteUrl(socket.url()))
    context.on('request', (request) => noteUrl(request.url()))
    context.on('page', followSockets)
    context.on('weberror', (error) => noteError(error.error()))
    context.on('console', noteMessage)
    await context.addInitScript(() => {
      document.addEventListener('securitypolicyviolation', (event) => {
        console.error(`CSP ${event.violatedDirective} refused ${event.blockedURI}`)
      })
    })
    // The desktop app opens its window before the test can connect to it.
    for (const page of context.pages()) {
      followSockets(page)
      for (const error of await page.pageErrors()) noteError(error)
      for (const message of await page.consoleMessages()) noteMessage(message)
    }
  }

  /** Forgets the violations that a test caused on purpose. */
  allow(expected: RegExp): void {
    this.seen.splice(0, this.seen.length, ...this.seen.filter((text) => !expected.test(text)))
  }
}
