/**
 * Starts the built desktop shell on the fake Electron, or on the real executable that
 * `ORRERY_ELECTRON` specifies. `ORRERY_PACKAGED_APP` selects a packaged app instead.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { chromium, _electron as electron, expect, type Page } from '@playwright/test'
import { build } from 'vite'
import { chromiumFlags, findBrowser } from '../e2e/browser.ts'
import { e2eRepositoryRoot } from '../e2e/orrery.ts'

const realElectron = process.env.ORRERY_ELECTRON
const packagedApp = process.env.ORRERY_PACKAGED_APP

/** Starts the app any number of times with the same temporary data folder. */
export class DesktopShellLauncher {
  readonly folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-shell-'))
  readonly #children = new Set<ChildProcess>()

  /** Bundles the fake Electron and the scripts of both worlds, each into one file. */
  async build(): Promise<void> {
    if (realElectron || packagedApp) return
    const resolveSource = (name: string) =>
      path.join(e2eRepositoryRoot, 'tests', 'fake-electron', name)
    const common = { configFile: false, root: e2eRepositoryRoot, logLevel: 'silent' } as const
    for (const name of ['electron.ts', 'page-world.ts', 'preload-world.ts']) {
      const format = name === 'electron.ts' ? 'es' : 'iife'
      const output = { format, entryFileNames: '[name].js', codeSplitting: false } as const
      await build({
        ...common,
        ssr: { noExternal: true },
        build: {
          ssr: true,
          outDir: this.folder,
          emptyOutDir: false,
          target: 'node20',
          rolldownOptions: { input: resolveSource(name), output },
        },
      })
    }
    writeFileSync(path.join(this.folder, 'package.json'), '{ "type": "module" }')
    // A module hook resolves `electron` to the fake.
    const electron = pathToFileURL(path.join(this.folder, 'electron.js')).href
    const hook = `export const resolve = (name, context, next) =>
      name === 'electron' ? { url: ${JSON.stringify(electron)}, shortCircuit: true } : next(name, context)`
    writeFileSync(
      path.join(this.folder, 'hook.js'),
      `import { register } from 'node:module'
      register(${JSON.stringify(`data:text/javascript,${encodeURIComponent(hook)}`)})`,
    )
  }

  /** Starts the app and returns its process and its window. */
  async open(...args: readonly string[]): Promise<{ started: DesktopShellProcess; page: Page }> {
    if (realElectron && !packagedApp) {
      const app = await electron.launch({
        executablePath: realElectron,
        args: [...this.#buildArgs(args)],
      })
      return { started: this.#follow(app.process()), page: await app.firstWindow() }
    }
    const started = await this.start(...args)
    const browser = await chromium.connectOverCDP(
      await started.waitForOutput(/(?:window at|DevTools listening on) (\S+)\s/),
    )
    const [context] = browser.contexts()
    const isOurs = (page: Page) => page.url().endsWith('/index.html')
    await expect.poll(() => context!.pages().some(isOurs)).toBe(true)
    return { started, page: context!.pages().find(isOurs)! }
  }

  /** Starts the app without waiting for a window. */
  async start(...args: readonly string[]): Promise<DesktopShellProcess> {
    if (packagedApp) {
      // The fuses turn off the Node.js inspector, which Playwright's Electron driver needs.
      const options = ['--remote-debugging-port=0', ...this.#buildArgs(args).slice(1)]
      return this.#follow(spawn(packagedApp, options, { detached: true }))
    }
    if (realElectron) return this.#follow(spawn(realElectron, this.#buildArgs(args)))
    const { executablePath, environment } = await findBrowser()
    const hook = pathToFileURL(path.join(this.folder, 'hook.js')).href
    const settings = { executablePath, environment, switches: chromiumFlags, scripts: this.folder }
    const child = spawn(process.execPath, ['--import', hook, ...this.#buildArgs(args)], {
      detached: true,
      env: {
        ...process.env,
        ORRERY_PARENT_PORT: path.join(
          e2eRepositoryRoot,
          'tests',
          'fake-electron',
          'parent-port.cjs',
        ),
        ORRERY_SHELL: JSON.stringify(settings),
      },
    })
    return this.#follow(child)
  }

  /** Builds the command-line arguments for Electron. */
  #buildArgs(args: readonly string[]): string[] {
    const program = path.join(e2eRepositoryRoot, 'out', 'main', 'electron.js')
    return [program, '--data', path.join(this.folder, 'data'), ...args]
  }

  #follow(child: ChildProcess): DesktopShellProcess {
    this.#children.add(child)
    return new DesktopShellProcess(child)
  }

  remove(): void {
    for (const child of this.#children) killGroup(child)
    rmSync(this.folder, { recursive: true, force: true })
  }
}

/** Kills the remaining processes of an app instance, including its browser. */
function killGroup({ pid }: ChildProcess): void {
  try {
    process.kill(-pid!, 'SIGKILL')
  } catch {
    // All processes have already exited.
  }
}

/** A running instance of the app. */
export class DesktopShellProcess {
  readonly child: ChildProcess
  readonly ended: Promise<number | null>
  output = ''

  constructor(child: ChildProcess) {
    this.child = child
    this.ended = new Promise((resolve) => child.once('close', resolve))
    for (const stream of [child.stdout!, child.stderr!]) {
      stream.on('data', (bytes) => {
        this.output += bytes
        child.emit('said')
      })
    }
  }

  /** Waits until the output matches the pattern, and returns the first group or the whole match. */
  waitForOutput(pattern: RegExp): Promise<string> {
    return new Promise((resolve, reject) => {
      const checkOutput = () => {
        const found = pattern.exec(this.output)
        if (found) resolve(found[1] ?? found[0])
      }
      this.child.on('said', checkOutput)
      void this.ended.then((code) => reject(new Error(`ended with ${code}: ${this.output}`)))
      checkOutput()
    })
  }
}
