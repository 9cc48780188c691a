/** Compares `node:http`, and Express and axios on top of it, with Node.js. */

import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from 'vitest'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createApp, probe } from './node-http-probe.ts'

async function listen(server: http.Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

/** Lists the public members of an object, including the inherited ones. */
function listMembers(value: object): string[] {
  if (value === Object.prototype) return []
  const own = Object.getOwnPropertyNames(value).filter((name) => !name.startsWith('_'))
  return [...own, ...listMembers(Object.getPrototypeOf(value))]
}

test('requests have the same headers, events, and errors', async () => {
  const server = http.createServer(createApp())
  const expected = await probe(await listen(server))
  server.close().closeAllConnections()
  const files = {
    'app.ts': `import { probe } from './lib/probe.ts'
      import { handle } from 'orrery'
      handle('go', async (n) => { if (n === 1) for (const line of await probe('http://shop:3000')) console.log(line) })`,
    'shop.ts': "import { createApp } from './lib/probe.ts'\ncreateApp().listen(3000)",
    'lib/probe.ts': readFileSync(new URL('./node-http-probe.ts', import.meta.url), 'utf8'),
  }
  const { texts, result } = await runProgram(
    supervisor,
    createProgramSpec(files, '{ app: {}, shop: {} }', 9_000),
  )
  expect(result).toMatchObject({ error: null, uncaught: [], remarks: [] })
  expect(texts).toEqual(expected)
})

test('every member of the real objects exists, or is refused by name', async () => {
  const server = http.createServer()
  const client = http.get(await listen(server)).on('error', () => {})
  const [request, response] = await once(server, 'request')
  const objects = {
    http,
    server,
    request,
    response,
    client,
    socket: request.socket,
    agent: http.globalAgent,
  }
  const members = Object.entries(objects).map(([name, value]) => [name, listMembers(value)])
  server.close().closeAllConnections()
  // `refuseMissingMembers` defines an accessor for each member that Orrery lacks.
  const app = `import http from 'node:http'
    const server = http.createServer((request, response) => {
      const objects = { http, server, request, response, client, socket: request.socket, agent: http.globalAgent }
      for (const [owner, names] of ${JSON.stringify(members)})
        for (const name of names) if (!(name in objects[owner])) console.log(owner, name)
      try { response.writeEarlyHints } catch (error) { console.log(error.name) }
    }).listen(3000)
    const client = http.get('http://app:3000')`
  const { texts, result } = await runProgram(supervisor, createProgramSpec({ 'app.ts': app }))
  expect(texts).toEqual(['TypeError'])
  expect(result.remarks).toMatchObject([
    { line: 6, message: expect.stringContaining("'writeEarlyHints'") },
  ])
})
