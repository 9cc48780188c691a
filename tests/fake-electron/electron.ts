/**
 * A stand-in for the `electron` module, over Node and the Chromium that the tests have. It runs
 * `main/electron/electron.ts` as it was built, preload and window included.
 *
 * It proves that the shell starts, serves `app://`, talks, closes and saves in the order in which
 * Electron tells of these things, and that its utility processes are started and heard in
 * Electron's way. Only a real Electron can prove what its own native half does: the sandbox, the
 * fuses, menus and their keys, dialogs, the system's file associations, `app://` as an origin of
 * its own (here a port of this machine stands for it), and packaging.
 */
import { EventEmitter } from 'node:events'
import { Browser } from './browser.ts'
import type { Devtools, Fields } from './devtools.ts'
import { fromText, toText } from './values.ts'

export { utilityProcess } from './utility-process.ts'

type Act = (...values: Fields[]) => unknown

/** An event whose default can be prevented. */
function preventable(emitter: EventEmitter, name: string, ...values: unknown[]): boolean {
  const event = {
    defaultPrevented: false,
    preventDefault: () => {
      event.defaultPrevented = true
    },
  }
  emitter.emit(name, event, ...values)
  return event.defaultPrevented
}

const windows = new Set<BrowserWindow>()
const browser = new Browser()

// ---- app -----------------------------------------------------------------------------------

class App extends EventEmitter {
  readonly isPackaged = false
  readonly #paths = new Map<string, string>()
  readonly #ready: Promise<void>
  #isQuitting = false

  constructor() {
    super()
    // Only after the program's own module was evaluated.
    this.#ready = new Promise((resolve) => {
      setImmediate(async () => {
        await browser.start(this.#paths.get('userData')!)
        resolve()
        this.emit('ready')
      })
    })
    // The first asks, what follows is the system's own way.
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
      process.once(signal, () => this.quit())
    }
  }

  setPath(name: string, folder: string): void {
    this.#paths.set(name, folder)
  }
  whenReady(): Promise<void> {
    return this.#ready
  }

  quit(): void {
    if (this.#isQuitting || preventable(this, 'before-quit')) return
    this.#isQuitting = true
    if (windows.size === 0) this.#end()
    for (const window of windows) window.close()
  }

  /** A window has closed: without any the app decides whether it goes on. */
  closed(window: BrowserWindow): void {
    windows.delete(window)
    if (windows.size > 0) return
    if (this.#isQuitting) this.#end()
    else this.emit('window-all-closed')
  }

  #end(): void {
    if (preventable(this, 'will-quit')) this.#isQuitting = false
    else this.exit(0)
  }

  /** Asks nobody: pages do not hear of it. */
  exit(code = 0): void {
    this.emit('quit', {}, code)
    browser.kill()
    process.exit(code)
  }
}
/** Electron's `app`. */
export const app = new App()

// ---- sessions and schemes --------------------------------------------------------------------

/** Electron's `protocol`, before the app is ready. */
export const protocol = { registerSchemesAsPrivileged: () => {} }

/** Electron's `session`. */
export const session = {
  defaultSession: {
    setPermissionRequestHandler: () => {},
    setPermissionCheckHandler: () => {},
    setDevicePermissionHandler: () => {},
    webRequest: {
      onBeforeRequest: (listener: Act) => {
        browser.isAllowed = (url) =>
          new Promise((resolve) => {
            listener({ url }, ({ cancel }: { cancel: boolean }) => resolve(!cancel))
          })
      },
    },
    protocol: {
      handle: (_scheme: string, answer: (request: Request) => Promise<Response>) => {
        browser.answer = answer
      },
    },
  },
}

/** Electron's `shell`: what would be opened is said. */
export const shell = {
  openExternal: async (url: string) => void process.stderr.write(`opens ${url}\n`),
}

/** Electron's `Menu`: kept, and seen by nobody. */
export const Menu = { buildFromTemplate: (template: unknown) => template, setApplicationMenu() {} }

// ---- main and its windows ---------------------------------------------------------------------

const handlers = new Map<string, Act>()
/** Electron's `ipcMain`. */
export const ipcMain = {
  handle: (channel: string, handler: Act) => void handlers.set(channel, handler),
}

class WebContents extends EventEmitter {
  readonly mainFrame = { origin: browser.origin }
  page: Devtools | null = null
  /** The preload's world of the page that is shown. */
  #world: number | null = null
  #isDestroyed = false
  #openWindow: Act = () => {}

  isDestroyed(): boolean {
    return this.#isDestroyed
  }
  setWindowOpenHandler(handler: Act): void {
    this.#openWindow = handler
  }
  send(channel: string, ...values: unknown[]): void {
    this.#tell({ channel, values })
  }
  reload(): void {
    void this.page?.send('Page.reload')
  }

  /** Follows a page that was just made. */
  async follow(page: Devtools): Promise<void> {
    this.page = page
    page.on('Runtime.executionContextCreated', ({ context }) => {
      if (context.name === 'preload') this.#world = context.id
    })
    page.on('Page.frameStartedNavigating', ({ navigationType }) => {
      const isSameDocument = /samedocument/i.test(navigationType)
      if (!isSameDocument) this.#world = null
      this.emit('did-start-navigation', { isMainFrame: true, isSameDocument })
    })
    page.on('Page.windowOpen', ({ url }) => this.#openWindow({ url }))
    page.on('Runtime.bindingCalled', ({ payload }) => void this.#answer(payload))
    await page.send('Runtime.enable')
    await page.send('Page.enable')
    await page.send('Runtime.addBinding', { name: 'toMain', executionContextName: 'preload' })
  }

  async #answer(text: string): Promise<void> {
    const { id, channel, values } = fromText(text) as Fields
    try {
      const value = await handlers.get(channel)!({ senderFrame: this.mainFrame }, ...values)
      this.#tell({ id, value })
    } catch (error) {
      const failure = `Error invoking remote method '${channel}': ${error}`
      this.#tell({ id, failure })
    }
  }

  #tell(message: object): void {
    if (this.#world === null || this.#isDestroyed) return
    const expression = `fromMain('${toText(message)}')`
    // A page that is just leaving hears nothing more.
    this.page?.send('Runtime.evaluate', { expression, contextId: this.#world }).catch(() => {})
  }

  destroy(): void {
    this.#isDestroyed = true
    this.emit('destroyed')
  }
}

/** Electron's `BrowserWindow`. */
export class BrowserWindow extends EventEmitter {
  readonly webContents = new WebContents()
  readonly #preload: { file: string; words: readonly string[] }

  constructor({ webPreferences }: Fields) {
    super()
    this.#preload = { file: webPreferences.preload, words: webPreferences.additionalArguments }
    windows.add(this)
  }

  async loadURL(url: string): Promise<void> {
    const page = await browser.open(this.#preload, () => {
      this.webContents.destroy()
      this.emit('closed')
      app.closed(this)
    })
    await this.webContents.follow(page)
    page.once('Page.loadEventFired', () => this.emit('ready-to-show'))
    await page.send('Page.navigate', { url: browser.addressOf(url) })
  }

  /** The page hears that it goes, and may still say something. */
  close(): void {
    void this.webContents.page?.send('Page.close')
  }
  setMenuBarVisibility(): void {}
  isMinimized(): boolean {
    return false
  }
  restore(): void {}
  show(): void {}
  focus(): void {
    process.stderr.write('shows itself\n')
  }
}
