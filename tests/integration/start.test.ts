/** Tests how `npm start` chooses between a window and the browser, using a fake Electron. */

import { type ChildProcess, spawn } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { requiresPosix } from '../support/prerequisites.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createTestFolder } from '../support/temporary-files.ts'

let folder: string
const started: ChildProcess[] = []

beforeEach(() => {
  folder = createTestFolder('orrery-start-')
  for (const name of ['main/orrery.mjs', 'main/launcher']) {
    cpSync(path.join(repositoryRoot, name), path.join(folder, name), { recursive: true })
  }
  write('out/main/node.js', "console.log('in the browser', ...process.argv.slice(2))")
})
afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL')
})

function write(name: string, text: string): string {
  const file = path.join(folder, name)
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, text, { mode: 0o755 })
  return file
}

const installElectron = () => write('node_modules/electron/package.json', '{ "name": "electron" }')

const window = (source: string) => `#!${process.execPath}\n${source}\n`

interface Started {
  readonly child: ChildProcess
  /** Resolves when the output contains this text. */
  waitForOutput(args: string): Promise<void>
  readonly ended: Promise<{ code: number | null; output: string }>
}

function start(args: readonly string[] = [], extraEnv: NodeJS.ProcessEnv = {}): Started {
  const env = { ...process.env, DISPLAY: ':77', ...extraEnv }
  const child = spawn(process.execPath, [path.join(folder, 'main', 'orrery.mjs'), ...args], {
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  started.push(child)
  let output = ''
  const listeners = new Set<() => void>()
  const onData = (bytes: Buffer) => {
    output += bytes
    for (const listener of listeners) listener()
  }
  child.stdout.on('data', onData)
  child.stderr.on('data', onData)
  return {
    child,
    waitForOutput: (text) =>
      new Promise((resolve) => {
        const check = () => void (output.includes(text) && resolve())
        listeners.add(check)
        check()
      }),
    ended: new Promise((resolve) => child.once('close', (code) => resolve({ code, output }))),
  }
}

test.runIf(requiresPosix())('forwards a duplicated Ctrl-C to the window once', async () => {
  installElectron()
  write('node_modules/electron/path.txt', 'electron')
  write(
    'node_modules/electron/dist/electron',
    window(`
      let heard = 0
      process.on('SIGINT', () => { heard++; setTimeout(() => process.exit(10 + heard), 300) })
      console.log('window', ...process.argv.slice(3))
      setInterval(() => {}, 1_000)`),
  )
  const { child, waitForOutput, ended } = start(['--data', 'here'])
  await waitForOutput('window --data here')
  child.kill('SIGINT')
  child.kill('SIGINT')
  // The window exited early with an error, but on request, so the browser does not open.
  expect(await ended).toEqual({ code: 11, output: 'window --data here\n' })
})

test.runIf(requiresPosix())('does not pass ELECTRON_RUN_AS_NODE to the window', async () => {
  installElectron()
  write('node_modules/electron/path.txt', 'electron')
  const source = "console.log('ELECTRON_RUN_AS_NODE' in process.env)"
  write('node_modules/electron/dist/electron', window(source))
  const { ended } = start([], { ELECTRON_RUN_AS_NODE: '1' })
  expect(await ended).toEqual({ code: 0, output: 'false\n' })
})

test.runIf(requiresPosix()).each([
  ['', /code 3.*npm ci/s],
  ['The SUID sandbox helper binary was found', /chmod 4755 '.*own\/chrome-sandbox'/],
  ['Running as root without --no-sandbox is not supported.', /ordinary user/],
  ['error while loading shared libraries: libnss3.so: cannot open', /libnss3\.so.*apt install/s],
  ['FATAL: Sandboxed processes cannot read it', /icacls '.*own' \/grant '\*S-1-15-2-1:\(OI\)/],
  ['Missing X server or $DISPLAY', /desktop session/],
])('explains a window that fails with “%s”, and uses the browser', async (error, remedy) => {
  const customBinary = write('own/electron', `#!/bin/sh\necho '${error}' >&2\nexit 3`)
  installElectron()
  const { code, output } = await start([], {
    ELECTRON_OVERRIDE_DIST_PATH: path.dirname(customBinary),
  }).ended
  const [forwarded, advice] = output.split('Electron could not open a window.')
  expect([code, forwarded]).toEqual([0, `${error}\n`])
  expect(advice).toMatch(remedy)
  expect(advice).toMatch(/in the browser\n$/)
})

test.each([
  ['20.19.0', 1],
  ['24.14.0', 1],
  ['26.0.0', 0],
])('with Node.js %s, exits with %i', async (version, code) => {
  const file = write(
    'version.cjs',
    `Object.defineProperty(process.versions, 'node', { value: '${version}' })`,
  )
  const output = expect.stringMatching(
    code === 0 ? /^in the browser/ : `^Orrery cannot use Node.js ${version}.*\n.*\n$`,
  )
  expect(
    await start(['--web'], { NODE_OPTIONS: `--require ${JSON.stringify(file)}` }).ended,
  ).toEqual({ code, output })
})

test('uses the browser if Electron is not installed or --web is given', async () => {
  expect((await start().ended).output).toMatch(/^Electron is not installed\. Orrery will /)
  expect((await start(['--web']).ended).output).toBe('in the browser --web\n')
})

test('opens the app for a replay file', async () => {
  expect((await start(['--web', 'a.orrery']).ended).output).toBe('in the browser --web a.orrery\n')
})

test.runIf(requiresPosix())(
  'records the first runs while the app is open, and stops with it',
  async () => {
    const log = write('builds.txt', '')
    write(
      'scripts/build.mjs',
      `import { appendFileSync } from 'node:fs'
    const note = (text) => appendFileSync(${JSON.stringify(log)}, text + ' ')
    const target = process.argv.at(-1)
    process.on('SIGTERM', () => { note('stopped'); process.exit() })
    if (target === 'all') console.error('Building the runs …')
    setTimeout(() => note(target), 300)
    if (target === 'all') setTimeout(() => {}, 60_000)`,
    )
    write(
      'out/main/node.js',
      `setInterval(() => require('fs').readFileSync(${JSON.stringify(log)}).includes('all') && process.exit(), 20)`,
    )
    const shortenDelay = write(
      'shorten-delay.cjs',
      'const set = setTimeout; setTimeout = (task, ms) => set(task, ms === 10_000 ? 0 : ms)',
    )
    const env = { ORRERY_COLD: '', NODE_OPTIONS: `--require "${shortenDelay}"` }
    expect(await start(['--web'], env).ended).toEqual({
      code: 0,
      output: expect.stringMatching(/^Recording .*\n$/),
    })
    await expect.poll(() => readFileSync(log, 'utf8'), { timeout: 30_000 }).toBe('app all stopped ')
  },
)
