/** A response of an RPC protocol must end with a status, or its client reports an error. */

import { expect, test } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'
import { runHttpLab } from './run-http-lab.ts'

const stream = `new ReadableStream({
  async start(controller) {
    controller.enqueue(message)
    await sleep(10)
    controller.close()
  },
})`

test.each([
  ['grpc-web+proto', 'message'],
  ['grpc-web+proto', stream],
  ['connect+proto', 'message'],
  ['connect+proto', stream],
])('a call of application/%s fails without a status, case %#', async (type, body) => {
  const { result } = await runHttpLab(supervisor, {
    server: `import { serve, sleep } from 'orrery'
const message = new Uint8Array(5)
serve(() => new Response(${body}, { headers: { 'content-type': 'application/${type}' } }))`,
    client: "await (await fetch('http://server/feed.Feed/List', { method: 'POST' })).bytes()",
    checks: `always('outcomes', (run) => run.calls('server')
      .map(({ event, outcome, http }) => ({ event, because: outcome + ' ' + http.rpcStatus })))`,
  })
  expect(JSON.stringify(result.checks)).toContain('failed UNKNOWN')
})
