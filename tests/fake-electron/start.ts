/**
 * Starts the built shell: on the stand-in, or on a real Electron whose program `ORRERY_ELECTRON`
 * names.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { chromium, _electron as electron, expect, type Page } from '@playwright/test'
import { build } from 'vite'
import { findBrowser, switches } from '../e2e/browser.ts'
import { root } from '../e2e/orrery.ts'

const real = process.env.ORRERY_ELECTRON

/** A data folder, and the app on it as often as it is started. */
export class Shell {
  readonly folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-shell-'))
  readonly #children = new Set<ChildProcess>()

  /** Builds what the programs of others need: one file each. */
  async build(): Promise<void> {
    if (real) return
    const own = (name: string) => path.join(root, 'tests', 'fake-electron', name)
    const common = { configFile: false, root, logLevel: 'silent' } as const
    for (const name of ['electron.ts', 'page-world.ts', 'preload-world.ts']) {
      const format = name === 'electron.ts' ? 'es' : 'iife'
      const output = { format, entryFileNames: '[name].js', codeSplitting: false } as const
      await build({
        ...common,
        ssr: { noExternal: true },
        build: {
          ...{ ssr: true, outDir: this.folder, emptyOutDir: false, target: 'node20' },
          rolldownOptions: { input: own(name), output },
        },
      })
    }
    writeFileSync(path.join(this.folder, 'package.json'), '{ "type": "module" }')
    // Whoever asks for `electron` gets the stand-in.
    const electron = pathToFileURL(path.join(this.folder, 'electron.js')).href
    const hook = `export const resolve = (name, context, next) =>
      name === 'electron' ? { url: ${JSON.stringify(electron)}, shortCircuit: true } : next(name, context)`
    writeFileSync(
      path.join(this.folder, 'hook.js'),
      `import { register } from 'node:module'
      register(${JSON.stringify(`data:text/javascript,${encodeURIComponent(hook)}`)})`,
    )
  }

  /** Opens the app and answers it with its window. */
  async open(...words: readonly string[]): Promise<{ started: Started; page: Page }> {
    if (real) {
      const app = await electron.launch({ executablePath: real, args: [...this.#words(words)] })
      return { started: this.#follow(app.process()), page: await app.firstWindow() }
    }
    const started = await this.start(...words)
    const browser = await chromium.connectOverCDP(await started.says(/window at (\S+)/))
    const [context] = browser.contexts()
    const isOurs = (page: Page) => page.url().endsWith('/index.html')
    await expect.poll(() => context!.pages().some(isOurs)).toBe(true)
    return { started, page: context!.pages().find(isOurs)! }
  }

  /** Starts the app, whatever becomes of it. */
  async start(...words: readonly string[]): Promise<Started> {
    if (real) return this.#follow(spawn(real, this.#words(words)))
    const { executablePath, environment } = await findBrowser()
    const hook = pathToFileURL(path.join(this.folder, 'hook.js')).href
    const settings = { executablePath, environment, switches, scripts: this.folder }
    const child = spawn(process.execPath, ['--import', hook, ...this.#words(words)], {
      detached: true,
      env: {
        ...process.env,
        ORRERY_PARENT_PORT: path.join(root, 'tests', 'fake-electron', 'parent-port.cjs'),
        ORRERY_SHELL: JSON.stringify(settings),
      },
    })
    return this.#follow(child)
  }

  /** The program as Electron is given it, and what follows. */
  #words(words: readonly string[]): string[] {
    const program = path.join(root, 'out', 'main', 'electron.js')
    return [program, '--data', path.join(this.folder, 'data'), ...words]
  }

  #follow(child: ChildProcess): Started {
    this.#children.add(child)
    return new Started(child)
  }

  remove(): void {
    for (const child of this.#children) killGroup(child)
    rmSync(this.folder, { recursive: true, force: true })
  }
}

/** Ends what is left of a start, its browser too. */
function killGroup({ pid }: ChildProcess): void {
  try {
    process.kill(-pid!, 'SIGKILL')
  } catch {
    // Nothing is left: it ended well.
  }
}

/** A start of the app. */
export class Started {
  readonly child: ChildProcess
  readonly ended: Promise<number | null>
  said = ''

  constructor(child: ChildProcess) {
    this.child = child
    this.ended = new Promise((resolve) => child.once('close', resolve))
    for (const stream of [child.stdout!, child.stderr!]) {
      stream.on('data', (bytes) => {
        this.said += bytes
        child.emit('said')
      })
    }
  }

  /** Waits until it has said something, and answers what a group of the pattern found. */
  says(pattern: RegExp): Promise<string> {
    return new Promise((resolve, reject) => {
      const look = () => {
        const found = pattern.exec(this.said)
        if (found) resolve(found[1] ?? found[0])
      }
      this.child.on('said', look)
      void this.ended.then((code) => reject(new Error(`ended with ${code}: ${this.said}`)))
      look()
    })
  }
}
