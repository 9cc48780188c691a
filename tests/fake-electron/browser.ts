/** The Chromium behind the stand-in's windows, and the pages that `app://` is served to. */
import { type ChildProcess, spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { Devtools, type Fields } from './devtools.ts'

/** What the test says: a program, its variables and switches, and the scripts of both worlds. */
interface Settings {
  readonly executablePath: string
  readonly environment: Readonly<Record<string, string>>
  readonly switches: readonly string[]
  readonly scripts: string
}

/** A preload and the arguments that Electron gives to its page. */
interface Preload {
  readonly file: string
  readonly words: readonly string[]
}

/** A browser without a window of its own. */
export class Browser {
  /** How the program knows its pages. */
  readonly origin = 'app://orrery'
  isAllowed: (url: string) => Promise<boolean> = async () => true
  answer: (request: Request) => Promise<Response> = async () => new Response(null, { status: 404 })

  readonly #settings = JSON.parse(process.env.ORRERY_SHELL!) as Settings
  #child: ChildProcess | null = null
  #devtools!: Devtools
  #address = ''

  async start(userData: string): Promise<void> {
    this.#address = await this.#serve()
    const { executablePath, environment, switches } = this.#settings
    // Unlike Electron, a full Chromium exits at once if another process has its profile open.
    const profile = path.join(userData, String(process.pid))
    const own = ['--headless', '--remote-debugging-port=0', `--user-data-dir=${profile}`]
    const child = spawn(executablePath, [...switches, ...own, '--window-size=1440,900'], {
      env: { ...process.env, ...environment },
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    this.#child = child
    process.once('exit', () => this.kill())
    const url = await new Promise<string>((resolve, reject) => {
      let said = ''
      child.once('exit', (code) => reject(new Error(`Chromium exited with code ${code}: ${said}`)))
      child.stderr.on('data', (bytes) => {
        said += bytes
        const found = /DevTools listening on (\S+)/.exec(said)?.[1]
        if (found) resolve(found)
      })
    })
    this.#devtools = await Devtools.connect(url)
    process.stderr.write(`window at ${url}\n`)
  }

  kill(): void {
    this.#child?.kill('SIGKILL')
  }

  /** The address that stands for one of `app://`. */
  addressOf(url: string): string {
    return url.replace(this.origin, this.#address)
  }

  /** A page with its preload in a world of its own; `closed` is called when it is gone. */
  async open({ file, words }: Preload, closed: () => void): Promise<Devtools> {
    const { targetId } = await this.#devtools.send('Target.createTarget', { url: 'about:blank' })
    const page = await this.#devtools.attach(targetId)
    await this.#devtools.send('Target.setDiscoverTargets', { discover: true })
    this.#devtools.on('Target.targetDestroyed', (target) => {
      if (target.targetId === targetId) closed()
    })
    const script = (name: string) => readFileSync(path.join(this.#settings.scripts, name), 'utf8')
    const argv = JSON.stringify(words)
    const preload = `${script('preload-world.js')};((process, exports, module) => {
      ${readFileSync(file, 'utf8')}
    })({ argv: ${argv} }, {}, {})`
    for (const [source, worldName] of [[script('page-world.js')], [preload, 'preload']]) {
      const inWorld = { source: `{${source}}`, ...(worldName && { worldName }) }
      await page.send('Page.addScriptToEvaluateOnNewDocument', inWorld)
    }
    page.on('Fetch.requestPaused', ({ requestId, request }: Fields) => {
      const url = request.url.replace(this.#address, this.origin)
      void this.isAllowed(url).then((isAllowed) =>
        isAllowed
          ? page.send('Fetch.continueRequest', { requestId })
          : page.send('Fetch.failRequest', { requestId, errorReason: 'BlockedByClient' }),
      )
    })
    await page.send('Fetch.enable')
    return page
  }

  /** `app://`, from a port of this machine: a scheme of one's own is Electron's. */
  async #serve(): Promise<string> {
    const server = createServer(async ({ url, method = 'GET' }, response) => {
      const answer = await this.answer(new Request(`${this.origin}${url}`, { method }))
      response.writeHead(answer.status, Object.fromEntries(answer.headers))
      response.end(Buffer.from(await answer.arrayBuffer()))
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    server.unref()
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  }
}
