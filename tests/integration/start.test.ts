/** How `npm start` finds a window or a browser, with an Electron that only tells what it hears. */
import { type ChildProcess, spawn } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { root } from '../support/source-files.ts'

const isPosix = process.platform !== 'win32'
let folder: string
const started: ChildProcess[] = []

beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-start-'))
  for (const name of ['main/orrery.mjs', 'main/launcher']) {
    cpSync(path.join(root, name), path.join(folder, name), { recursive: true })
  }
  write('out/main/node.js', "console.log('in the browser', ...process.argv.slice(2))")
})
afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
})

function write(name: string, text: string): string {
  const file = path.join(folder, name)
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, text, { mode: 0o755 })
  return file
}

/** The package without its program; `installer` is what would fetch it. */
function installElectron(installer: string): void {
  write('node_modules/electron/package.json', '{ "name": "electron" }')
  write('node_modules/electron/install.js', installer)
}

const window = (does: string) => `#!${process.execPath}\n${does}\n`

interface Started {
  readonly child: ChildProcess
  /** Resolves when this has been said. */
  says(words: string): Promise<void>
  readonly ended: Promise<{ code: number | null; said: string }>
}

function start(words: readonly string[] = [], more: NodeJS.ProcessEnv = {}): Started {
  const env = { ...process.env, DISPLAY: ':77', ...more }
  const child = spawn(process.execPath, [path.join(folder, 'main', 'orrery.mjs'), ...words], {
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  started.push(child)
  let said = ''
  const listeners = new Set<() => void>()
  const hear = (bytes: Buffer) => {
    said += bytes
    for (const listener of listeners) listener()
  }
  child.stdout.on('data', hear)
  child.stderr.on('data', hear)
  return {
    child,
    says: (text) =>
      new Promise((resolve) => {
        const look = () => void (said.includes(text) && resolve())
        listeners.add(look)
        look()
      }),
    ended: new Promise((resolve) => child.once('close', (code) => resolve({ code, said }))),
  }
}

test.runIf(isPosix)('start: one Ctrl-C told twice reaches the window once', async () => {
  installElectron('')
  write('node_modules/electron/path.txt', 'electron')
  write(
    'node_modules/electron/dist/electron',
    window(`
      let heard = 0
      process.on('SIGINT', () => { heard++; setTimeout(() => process.exit(10 + heard), 300) })
      console.log('window', ...process.argv.slice(3))
      setInterval(() => {}, 1_000)`),
  )
  const { child, says, ended } = start(['--data', 'here'])
  await says('window --data here')
  child.kill('SIGINT')
  child.kill('SIGINT')
  // It ended at once and not well, yet as it was asked to: that is no reason for a browser.
  expect(await ended).toEqual({ code: 11, said: 'window --data here\n' })
})

test.runIf(isPosix)('start: a window that fails at once is followed by the browser', async () => {
  const own = write('own/electron', window('process.exit(3)'))
  installElectron('')
  const { ended } = start([], { ELECTRON_OVERRIDE_DIST_PATH: path.dirname(own) })
  expect(await ended).toEqual({
    code: 0,
    said:
      'Electron could not open a window: Orrery is served to your browser instead.\n' +
      'in the browser\n',
  })
})

test.runIf(isPosix)('start: Electron is waited for once, and not at later starts', async () => {
  const note = path.join(folder, 'came')
  installElectron(`setTimeout(() => {
    require('fs').appendFileSync(${JSON.stringify(note)}, 'x')
    process.exit(1)
  }, 200)`)
  const first = await start().ended
  expect(first.said).toMatch(/^Fetching Electron, once …\nElectron could not be fetched: /)
  expect(existsSync(note)).toBe(true)
  rmSync(note)
  const second = await start().ended
  expect(second.said).toMatch(/^Electron could not be fetched the last time, and is tried again: /)
  await expect.poll(() => existsSync(note), { timeout: 20_000 }).toBe(true)
})

test('start: without Electron beside it the browser it is; --web asks for nothing else', async () => {
  expect((await start().ended).said).toMatch(/^Electron is not installed beside it: Orrery is /)
  expect((await start(['--web']).ended).said).toBe('in the browser --web\n')
})

test('start: a replay file opens the app', async () => {
  expect((await start(['--web', 'a.orrery']).ended).said).toBe('in the browser --web a.orrery\n')
})
