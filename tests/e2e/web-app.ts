/** Runs the app in the same way as `npm start -- --web`. */
import { spawn } from 'node:child_process'
import path from 'node:path'
import type { BrowserContext, Page } from '@playwright/test'
import {
  e2eRepositoryRoot,
  OrreryTestApp,
  type PageOptions,
  preparePage,
  type StartOptions,
} from './orrery.ts'
import { TestProcess } from './test-process.ts'

/** The web server, and a browser context for its pages. */
export class WebTestApp extends OrreryTestApp {
  readonly #getContext: () => BrowserContext
  #server: TestProcess | null = null

  constructor(getContext: () => BrowserContext) {
    super()
    this.#getContext = getContext
  }

  /** Starts the server if it is not running, and returns its URL. */
  start(options: StartOptions = {}): Promise<string> {
    const program = path.join(options.root ?? e2eRepositoryRoot, 'out', 'main', 'node.js')
    const preload = path.join(e2eRepositoryRoot, 'tests', 'e2e', 'outgoing.cjs')
    const args = ['--require', preload, program, '--no-open', '--data', this.dataFolder]
    this.#server ??= new TestProcess(
      spawn(process.execPath, args, {
        stdio: ['ignore', 'pipe', 'inherit'],
        env: this.createEnvironment(options),
      }),
    )
    return this.#server.waitForOutput(/Orrery is at (\S+)\s/)
  }

  /** Stops the server and leaves its pages open. */
  async stop(): Promise<void> {
    const server = this.#server
    this.#server = null
    await server?.stop()
  }

  async open(address = '', options: StartOptions & PageOptions = {}): Promise<Page> {
    const context = this.#getContext()
    const page = context.pages()[0] ?? (await context.newPage())
    await page.goto('about:blank')
    await preparePage(page, options)
    await page.goto(`${await this.start(options)}${address}`)
    return page
  }

  async quit(): Promise<void> {
    for (const page of this.#getContext().pages()) {
      // A page sends its last edits when it is hidden, which `close` does not wait for.
      await page.goto('about:blank')
      await page.close()
    }
    await this.stop()
  }
}
