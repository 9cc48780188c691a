/** Compares `fetch` and `serve` on both hosts with Node.js and a real server on 127.0.0.1. */

import { beforeAll, expect, test } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'
import { createClientProgram, runClientInNode } from './node-reference.ts'
import { runHttpLab } from './run-http-lab.ts'

const handler = `async (request) => {
  const { pathname, search, searchParams } = new URL(request.url)
  const status = Number(searchParams.get('status') ?? 200)
  switch (pathname) {
    case '/status':
      return new Response([204, 304].includes(status) ? null : 'body', { status })
    case '/redirect':
      return new Response(null, { status, headers: { location: searchParams.get('to') } })
    case '/loop':
      return new Response(null, { status: 302, headers: { location: '/loop' } })
    case '/cookies':
      return new Response(null, { headers: [['set-cookie', 'a=1, x'], ['set-cookie', 'b=2']] })
    case '/bytes':
      return new Response(await request.arrayBuffer())
    case '/slow':
      await new Promise((resolve) => setTimeout(resolve, 300))
      return new Response('late')
    case '/throw':
      throw new Error('broken')
    default: {
      const headers = ['content-type', 'x-id', 'cookie'].map((name) => request.headers.get(name))
      return Response.json([request.method, pathname, search, headers, await request.text()])
    }
  }
}`

const expressions: readonly string[] = [
  "show(get('/a b/ä?x=1#fragment', { headers: { 'X-ID': '7', cookie: 'a=1' } }))",
  ...['POST', 'PUT', 'PATCH', 'DELETE'].map(
    (method) => `show(get('/echo', { method: '${method}', body: 'ä€' }))`,
  ),
  "show(get('/echo', { method: 'POST', body: new URLSearchParams({ a: 'x y' }) }))",
  "show(fetch(new Request(base + '/echo', { method: 'POST', body: 'a' })))",
  "show(get('/status', { method: 'HEAD' }))",
  ...[201, 204, 304, 404, 429, 500, 503].map((status) => `show(get('/status?status=${status}'))`),
  "show(get('/throw'))",
  "(await get('/cookies')).headers.getSetCookie()",
  "(await get('/cookies')).headers.set('a', 'b')",
  "[...new Uint8Array(await (await get('/bytes', { method: 'PUT', body: new Uint8Array([0, 255, 128]) })).arrayBuffer())]",
  "[...new Uint8Array(await (await get('/bytes', { method: 'PUT', body: new Uint8Array([239, 187, 191, 97]) })).arrayBuffer())]",
  ...[301, 302, 303, 307, 308].flatMap((status) =>
    ['POST', 'PUT'].map(
      (method) =>
        `show(get('/redirect?status=${status}&to=/echo', { method: '${method}', body: 'a' }))`,
    ),
  ),
  "show(get('/redirect?status=302&to=/echo', { redirect: 'manual' }))",
  "show(get('/redirect?status=302&to=/echo', { redirect: 'error' }))",
  "show(get('/loop'))",
  "fetch('/relative')",
  "get('/echo', { signal: AbortSignal.abort() })",
  "get('/echo', { signal: AbortSignal.abort(new RangeError('mine')) })",
  "get('/slow', { signal: AbortSignal.timeout(20) })",
  "((controller) => { const pending = get('/slow', { signal: controller.signal }); controller.abort(new RangeError('mine')); return pending })(new AbortController())",
  "show(get('/echo', { signal: new AbortController().signal }))",
]

let inNode: readonly string[]
beforeAll(async () => {
  inNode = await runClientInNode(new Function(`return ${handler}`)(), expressions)
})

test.each(['simulation', 'threads'] as const)('matches Node.js on the host %s', async (host) => {
  const { result, logs } = await runHttpLab(
    supervisor,
    {
      server: `import { serve } from 'orrery'\nserve(${handler})`,
      client: createClientProgram('http://server:3000', expressions),
    },
    { host },
  )
  expect(result.error).toBeNull()
  expect(logs).toEqual(inNode)
  expect(logs).toHaveLength(expressions.length)
})
