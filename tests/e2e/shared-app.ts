/**
 * Lets consecutive tests use one desktop app. Each test gets a new data folder, a new backend, and
 * a new page, but the processes stay warm, as they do in a learner's long session.
 */
import { expect, type Page } from '@playwright/test'
import { type DesktopTestApp, emptyPageUrl } from './desktop-app.ts'
import { OrreryTestApp, type PageOptions, type StartOptions } from './orrery.ts'
import type { BackendControl } from './replaceable-backend.mjs'

/** This variable exists only in the app's main process. */
declare const backendControl: BackendControl

/** One test's turn in the shared app. */
export class SharedTestApp extends OrreryTestApp {
  readonly #app: DesktopTestApp
  readonly #pageOptions: PageOptions
  readonly #earlierOutgoingCount: number
  #hasBackend = false

  constructor(app: DesktopTestApp, pageOptions: PageOptions) {
    super()
    this.#app = app
    // A null resets what an earlier test has emulated.
    this.#pageOptions = { media: null, contrast: null, forcedColors: null, ...pageOptions }
    this.#earlierOutgoingCount = app.outgoing().length
  }

  async open(address = '', options: StartOptions & PageOptions = {}): Promise<Page> {
    if (options.env || options.root)
      throw new Error('The shared app cannot start with other options. Use `isolatedTest`.')
    if (this.#hasBackend) return this.#app.open(address, options)
    if (!this.#app.isRunning) await this.#launch()
    this.prepareDataFolder()
    const { main } = this.#app.window
    await main.evaluate(async (_, folder) => backendControl.start(folder), this.dataFolder)
    this.#hasBackend = true
    return this.#app.open(address, { ...this.#pageOptions, ...options })
  }

  /** Really quits the app, so that the test covers its exit and its next start. */
  async quit(): Promise<void> {
    if (!this.#hasBackend) return
    this.#hasBackend = false
    await this.#app.quit()
  }

  override outgoing(): string[] {
    return this.#app.outgoing().slice(this.#earlierOutgoingCount)
  }

  override async remove(): Promise<void> {
    if (this.#hasBackend) await this.#reset()
    this.#hasBackend = false
    await super.remove()
  }

  async #launch(): Promise<void> {
    const env = { ORRERY_BLANK_WINDOW: '1', ORRERY_REPLACEABLE_BACKEND: '1' }
    const { main } = await this.#app.launch({ env })
    await expect.poll(() => main.evaluate(async () => typeof backendControl)).toBe('object')
    await main.evaluate(async () => backendControl.stop())
  }

  /** Removes everything that the next test could observe. */
  async #reset(): Promise<void> {
    const { page, main } = this.#app.window
    await page.goto(emptyPageUrl)
    await page.evaluate(() => {
      sessionStorage.clear()
      localStorage.clear()
    })
    await page.mouse.move(0, 0)
    await page.context().clearPermissions()
    await main.evaluate(async ({ clipboard, webContents }) => {
      clipboard.clear()
      for (const { navigationHistory } of webContents.getAllWebContents()) navigationHistory.clear()
      await backendControl.stop()
    })
  }
}
