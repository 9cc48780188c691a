import type { ElectronApplication, Page } from '@playwright/test'
import type { Dialog } from 'electron'
import type { TestProcess } from './test-process.ts'

type DialogMethod = 'showSaveDialog' | 'showOpenDialog' | 'showMessageBox'
type DialogAnswer<Method extends DialogMethod> = Partial<Awaited<ReturnType<Dialog[Method]>>>

const windowsByPage = new WeakMap<Page, DesktopWindow>()

/** The window of a running desktop app, and the process that owns it. */
export class DesktopWindow {
  readonly page: Page
  readonly process: TestProcess
  readonly #main: ElectronApplication | null

  constructor(page: Page, process: TestProcess, main: ElectronApplication | null) {
    this.page = page
    this.process = process
    this.#main = main
    windowsByPage.set(page, this)
  }

  /** Returns undefined for a page in a browser. */
  static findByPage(page: Page): DesktopWindow | undefined {
    return windowsByPage.get(page)
  }

  /**
   * Evaluates code in the main process, as in `main.evaluate(async ({ app }) => app.getName())`.
   * The function must be async. Otherwise, the inspector holds its result only weakly, and the call
   * fails if a garbage collection occurs before Electron runs the next microtask.
   */
  get main(): ElectronApplication {
    if (this.#main === null)
      throw new Error('The main process of a packaged app cannot be inspected. Skip this test.')
    return this.#main
  }

  /**
   * Calls `action`, answers the native dialog that it opens through Electron's `dialog` module, and
   * returns that dialog's options. `action` receives a promise that resolves when it opens.
   */
  async answerDialog<Method extends DialogMethod>(
    method: Method,
    answer: DialogAnswer<Method>,
    action: (opened: Promise<unknown>) => Promise<unknown>,
  ): Promise<Parameters<Dialog[Method]>[0]> {
    const request = await this.main.evaluateHandle(
      async ({ dialog }, { name, result }) => {
        const original = dialog[name]
        const opened = new Promise<unknown>((resolve) => {
          Reflect.set(dialog, name, async (...args: unknown[]) => {
            Reflect.set(dialog, name, original)
            resolve(args.at(-1))
            return { canceled: false, ...result }
          })
        })
        return { opened }
      },
      { name: method as DialogMethod, result: answer as object },
    )
    const opening = request.evaluate(async ({ opened }) => opened)
    const [options] = await Promise.all([opening, action(opening)])
    return options as Parameters<Dialog[Method]>[0]
  }

  /** Closes the window as a user does, and returns the app's exit code. */
  async close(): Promise<number | null> {
    if (!this.process.isRunning) return this.process.ended
    // Electron handles SIGTERM by closing its windows, but Windows has no such signal.
    if (process.platform !== 'win32') return this.process.stop()
    await (this.#main ?? this.page).close()
    return this.process.ended
  }
}
