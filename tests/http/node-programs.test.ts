/** Compares everything that a program prints with Node.js, and tests startups and streams. */

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { nodePrograms } from './node-programs.ts'

const helpers = `const base = process.env.API_URL
  const attempt = async (task) => { try { await task() } catch (error) { console.log(error.name, error.code, error.message) } }
  const show = async (pending) => {
    const response = await pending
    console.log(response.status, await response.text(), [...response.headers].filter(([name]) => name !== 'date'))
  }\n`

async function simulate(client: string, server = '') {
  const files = {
    'app.ts': "import { handle } from 'orrery'\nhandle('go', () => {})",
    'client.ts': client,
    'server.ts': server,
  }
  const services = `{ app: {}, server: {}, client: { env: { API_URL: 'http://server' } } }`
  const spec = createProgramSpec(files, services, 3_000)
  const { result, texts } = await runProgram(supervisor, spec)
  expect(result).toMatchObject({ error: null, uncaught: [] })
  return { texts, warnings: result.remarks, fingerprint: result.fingerprint }
}

async function runInNode(client: string, server?: string): Promise<string> {
  const options = { cwd: repositoryRoot, env: { TZ: 'UTC' } }
  const toArguments = (code: string): string[] => ['--input-type=module', '-e', code]
  const announce = "\nserver.on('listening', () => console.log(String(server.address().port)))"
  const child =
    server && spawn(process.execPath, toArguments(`const port = 0${server}${announce}`), options)
  try {
    const port = child ? Number((await once(child.stdout, 'data'))[0]) : 0
    const env = { ...options.env, API_URL: `http://127.0.0.1:${port}` }
    const code = `console.error = console.log\n${client}`
    return (await promisify(execFile)(process.execPath, toArguments(code), { ...options, env }))
      .stdout
  } finally {
    if (child) child.kill('SIGKILL')
  }
}

/** The frames differ, but their position in the layout must not. */
const omitFrames = (text: string): string =>
  text.trimEnd().replace(/(\n +(at |\.\.\. \d+ lines matching).*?(?=( \{|,)?$))+/gm, ' FRAMES')

test.each(nodePrograms)('$title', async ({ client, server }) => {
  const { texts, warnings } = await simulate(helpers + client, server && `const port = 80${server}`)
  const expected = await runInNode(helpers + client, server)
  expect(omitFrames(texts.join('\n'))).toBe(omitFrames(expected))
  expect(warnings).toEqual([])
})

test('the fingerprint covers the message of a logged error, but not its stack', async () => {
  // The texts fill several chunks of payloads, and the longer stack moves their boundaries.
  const logErrors = (name: string, message: string) =>
    simulate(`function ${name}() { return new Error('${message}') }
      for (let i = 0; i < 600; i++) console.error(${name}(), 'a'.repeat(4_000))`)
  const first = await logErrors('a', 'lost')
  const renamed = await logErrors('b'.repeat(500), 'lost')
  expect(renamed.texts).not.toEqual(first.texts)
  expect(renamed.fingerprint).toBe(first.fingerprint)
  expect((await logErrors('a', 'late')).fingerprint).not.toBe(first.fingerprint)
})

test('the option cache adds the headers of Node.js', async () => {
  const client = `for (const cache of ['default', 'no-store', 'reload', 'no-cache', 'force-cache'])
    console.log(await (await fetch(process.env.API_URL, { cache })).text())`
  const server = `
    import { createServer } from 'node:http'
    const server = createServer(({ headers }, response) =>
      response.end(headers.pragma + ' ' + headers['cache-control'])).listen(port)`
  const { texts } = await simulate(client, `const port = 80${server}`)
  expect(texts.join('\n')).toBe((await runInNode(client, server)).trimEnd())
})

const listen = "createServer((req, res) => res.end('served')).listen(80)"
const wait = (ms: number): string => `await new Promise((resolve) => setTimeout(resolve, ${ms}))`

test.each([
  ['is refused before listen()', 300, `${wait(400)}; ${listen}`, 'ECONNREFUSED'],
  ['is served after listen()', 300, `${listen}; ${wait(2_000)}`, 'served'],
  ['waits for a brief startup', 0, `${wait(20)}; ${listen}`, 'served'],
  ['is refused if the startup takes longer', 200, `${wait(300)}; ${listen}`, 'ECONNREFUSED'],
  ['is served if the startup continues after listen()', 0, `${listen}; ${wait(2_000)}`, 'served'],
])('a request during top-level code %s', async (_, delayMs, startup, outcome) => {
  const { texts, warnings } = await simulate(
    `setTimeout(async () => console.log(await fetch('http://server', { signal: AbortSignal.timeout(500) })
      .then((response) => response.text(), (error) => error.cause?.code ?? error.name)), ${delayMs})`,
    `import { createServer } from 'node:http'\n${startup}`,
  )
  expect([texts, warnings]).toEqual([[outcome], []])
})
