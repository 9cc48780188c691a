/** Runs the desktop app, either unpackaged on Electron or as a packaged executable. */
import { spawn } from 'node:child_process'
import path from 'node:path'
import {
  _electron,
  type BrowserContext,
  chromium,
  type ElectronApplication,
  expect,
  type Page,
} from '@playwright/test'
import { DesktopWindow } from './desktop-window.ts'
import { electronBinary, packagedApp } from './electron.ts'
import {
  e2eRepositoryRoot,
  OrreryTestApp,
  type PageOptions,
  preparePage,
  type StartOptions,
} from './orrery.ts'
import { TestProcess } from './test-process.ts'
import { waitTimeoutMs } from './waits.ts'

export const uiUrl = 'app://orrery/index.html'
/** Unlike `about:blank`, this page keeps the process in which the UI's code is already compiled. */
export const emptyPageUrl = 'app://orrery/LICENSE.txt'

export interface LaunchOptions extends StartOptions {
  /** The arguments that follow `--data FOLDER`. */
  readonly args?: readonly string[]
  /** The default is the test's own data folder. */
  readonly dataFolder?: string
  /** The executable of a packaged app. The default is `ORRERY_PACKAGED_APP`. */
  readonly packagedApp?: string | undefined
}

/** What the fixtures contribute to every start of the app. */
export interface DesktopSettings {
  readonly environment: Readonly<Record<string, string>>
  readonly switches: readonly string[]
  readonly page: PageOptions
  readonly locale: string
  readonly monitor: (context: BrowserContext) => Promise<void>
}

interface Connection {
  readonly process: TestProcess
  readonly context: BrowserContext
  readonly main: ElectronApplication | null
}

interface Command {
  readonly program: string
  readonly args: string[]
  readonly env: Record<string, string>
}

/** Starts the desktop app any number of times with the same data folder. */
export class DesktopTestApp extends OrreryTestApp {
  readonly #settings: DesktopSettings
  readonly #processes: TestProcess[] = []
  #window: DesktopWindow | null = null

  constructor(settings: DesktopSettings) {
    super()
    this.#settings = settings
  }

  /** The window that `open` or `launch` opened last. */
  get window(): DesktopWindow {
    if (this.#window === null) throw new Error('There is no window. Call `open` or `launch` first.')
    return this.#window
  }

  get isRunning(): boolean {
    return this.#window?.process.isRunning ?? false
  }

  /** The output of all processes that the test has started. */
  get output(): string {
    return this.#processes.map(({ output }) => output).join('\n')
  }

  async open(address = '', options: LaunchOptions & PageOptions = {}): Promise<Page> {
    const { isRunning } = this
    if (!isRunning)
      await this.launch({ ...options, env: { ...options.env, ORRERY_BLANK_WINDOW: '1' } })
    const { page } = this.window
    // Otherwise, a URL that differs only in its fragment would not load the UI again.
    if (page.url().startsWith(uiUrl)) await page.goto(emptyPageUrl)
    await preparePage(page, isRunning ? options : { ...this.#settings.page, ...options })
    await page.goto(`${uiUrl}${address}`)
    return page
  }

  /** Starts the app as a user does. The window keeps its own size, theme, and first page. */
  async launch(options: LaunchOptions = {}): Promise<DesktopWindow> {
    const isPackaged = (options.packagedApp ?? packagedApp) !== undefined
    const { process, context, main } = isPackaged
      ? await this.#connectToPackagedApp(options)
      : await this.#launchElectron(options)
    context.setDefaultTimeout(waitTimeoutMs)
    const page = context.pages()[0] ?? (await context.waitForEvent('page'))
    this.#window = new DesktopWindow(page, process, main)
    await this.#settings.monitor(context)
    const isBlank = !isPackaged && options.env?.ORRERY_BLANK_WINDOW !== undefined
    if (isBlank) await page.waitForLoadState()
    else await page.waitForURL(`${uiUrl}*`)
    return this.#window
  }

  /** Starts the app without connecting to it, for example as a second instance. */
  spawn(options: LaunchOptions = {}): TestProcess {
    return this.#spawn(this.#createCommand(options))
  }

  async quit(): Promise<void> {
    await this.#window?.close()
  }

  override async remove(): Promise<void> {
    // Killing the app is faster than quitting it, and it also works if a dialog is open.
    await Promise.all(this.#processes.map((process) => process.kill()))
    this.#window = null
    await super.remove()
  }

  async #launchElectron(options: LaunchOptions): Promise<Connection> {
    const { program, args, env } = this.#createCommand(options)
    const main = await _electron.launch({
      executablePath: program,
      args,
      env,
      acceptDownloads: true,
      chromiumSandbox: true,
      colorScheme: null,
      locale: this.#settings.locale,
      timeout: waitTimeoutMs,
    })
    const process = new TestProcess(main.process())
    this.#processes.push(process)
    return { process, context: main.context(), main }
  }

  /** The fuses of a packaged app disable `--inspect`, which Playwright's Electron driver needs. */
  async #connectToPackagedApp(options: LaunchOptions): Promise<Connection> {
    const command = this.#createCommand(options)
    const process = this.#spawn({
      ...command,
      args: ['--remote-debugging-port=0', ...command.args],
    })
    const endpoint = await process.waitForOutput(/DevTools listening on (\S+)\s/)
    // Playwright can wait forever if it attaches during the window's first navigation.
    const listTitles = async () => {
      const response = await fetch(`http://${new URL(endpoint).host}/json/list`)
      return ((await response.json()) as { title: string }[]).map(({ title }) => title).join()
    }
    await expect.poll(listTitles, { timeout: waitTimeoutMs }).toContain('Orrery')
    const browser = await chromium.connectOverCDP(endpoint, { timeout: waitTimeoutMs })
    return { process, context: browser.contexts()[0]!, main: null }
  }

  #spawn({ program, args, env }: Command): TestProcess {
    const process = new TestProcess(spawn(program, args, { env, detached: true }))
    this.#processes.push(process)
    return process
  }

  #createCommand(options: LaunchOptions): Command {
    const { switches, environment, locale } = this.#settings
    const executable = options.packagedApp ?? packagedApp
    const program = executable ?? electronBinary
    if (program === undefined) throw new Error('Electron is not installed. Set ORRERY_ELECTRON.')
    const preload = path.join(e2eRepositoryRoot, 'tests', 'e2e', 'electron-preload.cjs')
    return {
      program,
      args: [
        ...switches,
        `--lang=${locale}`,
        ...(executable ? [] : ['--require', preload, options.root ?? e2eRepositoryRoot]),
        ...['--data', options.dataFolder ?? this.dataFolder],
        ...(options.args ?? []),
      ],
      env: this.createEnvironment({ ...options, env: { ...environment, ...options.env } }),
    }
  }
}
