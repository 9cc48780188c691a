/** The expected statuses and times were measured on Node.js 24. */

import { expect, test } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'
import { runHttpLab } from './run-http-lab.ts'

const createServer = (setup: string): string => `import { createServer } from 'node:http'
  const handler = (req, res) => {
    req.on('error', (error) => console.log(error.code)).on('end', () => res.end()).resume()
  }
  ${setup}.listen(3000)`

const client = `const body = new ReadableStream({
    async pull(controller) {
      controller.enqueue(new Uint8Array(1))
      await sleep(1000)
      if (performance.now() > 100_000) controller.close()
    },
  })
  const { status } = await fetch('http://server:3000', { method: 'POST', body, duplex: 'half' })
  log(status + ' after ' + Math.round(performance.now() / 1000))`

test.each([
  ['createServer(handler)', ['200 after 100']],
  ['createServer({ requestTimeout: 1000 }, handler)', ['ECONNRESET', '408 after 30']],
  [
    'Object.assign(createServer(handler), { requestTimeout: 1000 })',
    ['ECONNRESET', '408 after 90'],
  ],
])('a slow upload to %s', async (setup, expected) => {
  const sources = { server: createServer(setup), client, endMs: 110_000 }
  expect((await runHttpLab(supervisor, sources)).logs).toEqual(expected)
})

test('a setting that would have no effect is refused', async () => {
  const server = `import { createServer } from 'node:http'
    try { createServer().connectionsCheckingInterval = 100 } catch (error) { console.log(error.message) }`
  expect((await runHttpLab(supervisor, { server })).logs).toEqual([
    expect.stringContaining("a server has no 'connectionsCheckingInterval'"),
  ])
})
