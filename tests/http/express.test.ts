/** Compares Express and axios in the simulation with Node.js, and reproduces known mistakes. */

import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createApp, probe } from './express-probe.ts'

/** Runs `body` once in the service `app`, and the code `server` in the service `shop`. */
async function run(server: string, imports: string, body: string, changes: Partial<RunSpec> = {}) {
  const files = {
    'app.ts': `import { handle, log, sleep } from 'orrery'\n${imports}
      handle('go', async (n) => { if (n === 1) { ${body} } })`,
    'shop.ts': server,
    'lib/probe.ts': readFileSync(new URL('./express-probe.ts', import.meta.url), 'utf8'),
  }
  const services = `{ app: {}, shop: { restartAfterMs: 100, database: ${server.includes("'pg'")} } }`
  const outcome = await runProgram(supervisor, {
    ...createProgramSpec(files, services, 9_000),
    ...changes,
  })
  expect(outcome.result).toMatchObject({ error: null, uncaught: [] })
  return outcome
}

const withExpress = (code: string): string => `import express from 'express'
  import { setTimeout as delay } from 'node:timers/promises'
  const app = express()
  ${code}`
const stopShop = { faults: [{ kind: 'stop', target: 'shop', atMs: 500, drainMs: 5_000 }] } as const

test('gives the responses and errors that Node.js gives', async () => {
  const server = createApp().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const expected = await probe(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  server.close().closeAllConnections()
  const { texts, result } = await run(
    "import { createApp } from './lib/probe.ts'\ncreateApp().listen(3000)",
    "import { probe } from './lib/probe.ts'",
    "for (const line of await probe('http://shop:3000')) log(line)",
  )
  expect(texts).toEqual(expected)
  expect(result.remarks).toEqual([])
})

test('a handler behind a body parser stays in its request', async () => {
  const server = withExpress(`app.use(express.json())
    app.post('/', async (req, res) => { await delay(1); console.log(req.body.n); res.end() })
    app.listen(3000)`)
  const { logs } = await run(
    server,
    "import axios from 'axios'",
    "await axios.post('http://shop:3000', { n }); log('done')",
  )
  expect(logs.map(({ text }) => text)).toEqual(['1', 'done'])
  expect(logs[0]!.request).toBe(logs[1]!.request)
})

test.each([
  ['', 'shipped'],
  ['controller.abort()', 'canceled'],
])('a step that has timed out finishes after its compensation: %s', async (abort, status) => {
  const server = withExpress(`let status = 'new'
    app.post('/ship', async (req, res) => {
      await delay(3500)
      if (!res.closed) status = 'shipped'
      res.end()
    })
    app.post('/cancel', (req, res) => res.json((status = 'canceled')))
    app.get('/', (req, res) => res.send(status))
    app.listen(3000)`)
  const body = `const controller = new AbortController()
    fetch('http://shop:3000/ship', { method: 'POST', signal: controller.signal }).catch(() => {})
    await sleep(1500)
    ${abort}
    await fetch('http://shop:3000/cancel', { method: 'POST' })
    await sleep(4000)
    log(await (await fetch('http://shop:3000')).text())`
  expect((await run(server, '', body)).texts).toEqual([status])
})

test.each([
  ['', 'ECONNRESET'],
  [
    "process.on('SIGTERM', async () => { await pool.end(); server.close(() => process.exit(0)) })",
    '500',
  ],
  [
    "process.on('SIGTERM', () => server.close(async () => { await pool.end(); process.exit(0) }))",
    '200',
  ],
])('a request is in flight at a planned stop: %s', async (listener, expected) => {
  const server = withExpress(`import { Pool } from 'pg'
    const pool = new Pool()
    app.get('/', async (req, res) => {
      await delay(2000)
      res.json((await pool.query('select 1 as id')).rows)
    })
    const server = app.listen(3000)
    ${listener}`)
  const body =
    "log(await axios('http://shop:3000').then(({ status }) => status, (error) => error.status ?? error.code))"
  const { texts } = await run(server, "import axios from 'axios'", body, stopShop)
  expect(texts.at(-1)).toBe(expected)
})

test.each([
  ['', ['stored', 'stored']],
  ['retryCondition: axiosRetry.isIdempotentRequestError', ['stored', 'ECONNRESET socket hang up']],
])('axios-retry repeats a POST whose connection has broken: %s', async (option, expected) => {
  const server = `import { createServer } from 'node:http'
    createServer((req, res) => {
      console.log('stored')
      if (Date.now() % 60_000 < 500) process.exit(1)
      res.end()
    }).listen(3000)`
  const imports = `import axios from 'axios'
    import axiosRetry from 'axios-retry'
    axiosRetry(axios, { retryDelay: () => 1000, ${option} })`
  const body =
    "await axios.post('http://shop:3000/orders').catch((error) => log(error.code, error.message))"
  expect((await run(server, imports, body)).texts).toEqual(expected)
})

test.each([
  ["try { express.static('public') } catch {}", 'express.static() is not available'],
  ["app.get('/', (req, res) => res.sendFile('/a.txt'))", 'res.sendFile() is not available'],
  ["app.get('/', (req, res) => res.render('home'))", 'res.render() is not available'],
  [
    "app.get('/', (req, res) => { try { req.socket.bytesRead } finally { res.end() } })",
    "has no 'bytesRead'",
  ],
  ['try { server.maxConnections = 100 } catch {}', 'maxConnections of a server is not'],
  ["try { server.on('connection', () => {}) } catch {}", "'connection' of a server is not"],
  ['try { server.getConnections(() => {}) } catch {}', 'getConnections() is not available'],
])('refuses %s', async (code, warning) => {
  const server = withExpress(`const server = app.listen(3000)\n${code}`)
  const { result } = await run(server, '', "await (await fetch('http://shop:3000')).text()")
  expect(result.remarks).toMatchObject([{ message: expect.stringContaining(warning) }])
})

test.each([
  ["axios(url, { proxy: { host: 'shop', port: 3000 } })", 'A proxy for axios is not available'],
  ['axios(url, { httpVersion: 2 })', 'HTTP/2 is not available'],
  ["fetch(url, { integrity: 'sha256-a' })", "'integrity' is not available"],
  ["fetch(url + '/gzip')", 'cannot decompress'],
])('%s is an error', async (request, message) => {
  const server = withExpress(`app.get('/', (req, res) => res.end())
    app.get('/gzip', (req, res) => res.set('content-encoding', 'gzip').end('text'))
    app.listen(3000)`)
  const body = `const url = 'http://shop:3000'
    log(await ${request}.then(() => 'answered', (error) => error.message))`
  const { texts } = await run(server, "import axios from 'axios'", body)
  expect(texts).toEqual([expect.stringContaining(message)])
})
