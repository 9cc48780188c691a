/** Starts the development server and the host that `npm start` would choose. */
import { copyFileSync, mkdirSync } from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { parseArgs } from 'node:util'
import { resolveConfig } from 'electron-vite'
import { build, type InlineConfig, mergeConfig } from 'vite'
import { runChildProcess, runElectron } from '../../main/launcher/run-child.mjs'
import { openWindowOrBrowser } from '../../main/launcher/start.mjs'
import { openBrowser } from '../../main/web/open-browser.ts'
import { createBackendGateway } from './backend-gateway.ts'
import { startRendererServer } from './renderer-server.ts'

interface DevelopmentSettings {
  readonly root: string
  /** The arguments for the host, which always include a data folder. */
  readonly args: readonly string[]
  /** The port of the page. If it is not given, Vite chooses one. */
  readonly port: number | undefined
  readonly dataFolder: string
  readonly opensBrowser: boolean
}

/** Opens the app and returns its exit code when it closes. */
export async function launchDevelopmentApp(root: string, args: string[]): Promise<number> {
  const { values } = parseArgs({
    args,
    options: { data: { type: 'string' }, port: { type: 'string' } },
    strict: false,
  })
  const dataFolder = typeof values.data === 'string' ? values.data : path.join(root, '.dev-data')
  const settings: DevelopmentSettings = {
    root,
    args: [...args, '--data', dataFolder],
    port: values.port === undefined ? undefined : Number(values.port),
    dataFolder,
    opensBrowser: values['no-open'] !== true,
  }
  // Both hosts index this folder when they start, although they do not serve it here.
  mkdirSync(path.join(root, 'out', 'renderer'), { recursive: true })
  return openWindowOrBrowser(args, {
    runWindow: (electron: string) => runWindow(electron, settings),
    runBrowser: () => runBrowser(settings),
  })
}

/**
 * Builds the only variant of the main process that loads its page from a development server.
 * Packages leave out the folder, because its name starts with a period.
 */
async function buildDevelopmentMain(root: string): Promise<string> {
  const outDir = path.join(root, 'out', '.dev-main')
  const { config } = await resolveConfig({ root, logLevel: 'warn' }, 'build', 'development')
  await build(mergeConfig(config?.main as InlineConfig, { build: { outDir, emptyOutDir: true } }))
  const descriptions = 'descriptions.json'
  copyFileSync(path.join(root, 'out', 'main', descriptions), path.join(outDir, descriptions))
  return path.join(outDir, 'electron.js')
}

async function runWindow(electron: string, { root, args }: DevelopmentSettings) {
  const entry = await buildDevelopmentMain(root)
  const server = await startRendererServer(root, {})
  try {
    const env = { ...process.env, ORRERY_DEV_ORIGIN: server.origin }
    return await runElectron(electron, [entry, ...args], env)
  } finally {
    await server.close()
  }
}

/** Runs the ordinary Node.js host. The development server forwards the page's calls to it. */
async function runBrowser(settings: DevelopmentSettings): Promise<number> {
  const { root, dataFolder } = settings
  const args = [path.join(root, 'out', 'main', 'node.js'), '--no-open', '--data', dataFolder]
  let serving: Promise<{ close(): Promise<void> } | null> | undefined
  const { code, wasAsked } = await runChildProcess(
    process.execPath,
    args,
    { stdio: ['ignore', 'pipe', 'inherit'] },
    (host) => {
      createInterface(host.stdout!).on('line', (line) => {
        const url = /^Orrery is at (\S+)$/.exec(line)?.[1]
        if (url === undefined) return console.log(line)
        serving = servePage(new URL(url), settings).catch((error: Error) => {
          console.error(`The development server could not start: ${error.message}`)
          host.kill()
          return null
        })
      })
    },
  )
  const server = await serving
  await server?.close()
  if (server === null) return 1
  if (code !== 0 || wasAsked) return code
  // The host exits immediately if another one holds the data folder.
  console.error(`Another Orrery uses ${dataFolder}. Close it, or pass --data DIR.`)
  return 1
}

async function servePage(backend: URL, { root, port, opensBrowser }: DevelopmentSettings) {
  const gateway = createBackendGateway(backend)
  const server = await startRendererServer(root, {
    plugins: [gateway.plugin],
    server: port === undefined ? {} : { port, strictPort: true },
  })
  console.log(`Orrery is at ${server.origin}${backend.pathname}`)
  if (opensBrowser) void openBrowser(`${server.origin}${gateway.ticketPath}`)
  return server
}
