/** Compares the response headers of `@hono/node-server` with those of real Node.js processes. */

import { beforeAll, expect, test } from 'vitest'
import { EventKind } from '../../app/model/trace/format.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { runNodeProcesses } from './node-processes.ts'
import { runHttpLab } from './run-http-lab.ts'

const app = `import { Hono } from 'hono'
  const app = new Hono()
  app.get('/text', (c) => c.text('a'))
  app.get('/json', (c) => c.json({ a: 1 }))
  app.get('/bytes', () => new Response(new Uint8Array([255])))
  app.get('/plain', () => new Response('a', { headers: { etag: '1' } }))
  app.get('/seen', () => { const it = new Response('a', { headers: { etag: '1' } }); it.headers.set('x-a', '1'); return it })
  app.get('/empty', (c) => c.body(null, 204))
  app.get('/moved', (c) => c.redirect('/text'))
  app.get('/last', (c) => c.json({}, 503, { connection: 'close' }))
  app.get('/dated', (c) => c.json({}, 200, { date: 'yesterday' }))
  app.get('/proxy', (c) => globalThis.fetch(new URL('/json', c.req.url)))`

const client = `const show = async (path, init) => {
    const response = await fetch('http://server:3000' + path, { redirect: 'manual', ...init })
    const headers = Object.fromEntries(response.headers)
    if (Math.abs(Date.parse(headers.date) - Date.now()) < 60_000) headers.date = 'now'
    log(path + ' ' + JSON.stringify(headers))
    await response.arrayBuffer()
  }
  for (const name of ['text', 'json', 'bytes', 'empty', 'moved', 'last', 'dated', 'proxy', 'none'])
    await show('/' + name)
  await show('/plain')
  log((await fetch('http://server:3000/seen')).headers.get('content-type').slice(0, 10))
  await show('/json', { method: 'HEAD' })
  await show('/json', { headers: { connection: 'close' } })`

const server = `import { serve } from '@hono/node-server'
  ${app.replace('globalThis.', '')}
  serve({ fetch: app.fetch, port: 3000 })`

let inNode: readonly string[]
beforeAll(async () => {
  inNode = await runNodeProcesses(
    { server: `${app}\nserve(app.fetch)`, client: `handle('go', async () => { ${client} })` },
    () => {},
  )
})

test.each(['simulation', 'threads'] as const)('matches Node.js on the host %s', async (host) => {
  const { logs } = await runHttpLab(supervisor, { server, client }, { host })
  expect(inNode).toHaveLength(13)
  expect(logs).toEqual(inNode)
})

test('the trace omits the defaults, even if a proxy forwards them', async () => {
  const sources = { server, client: "await fetch('http://server:3000/proxy')" }
  const { trace, findRows } = await runHttpLab(supervisor, sources)
  const replies = findRows(EventKind.reply).map((row) => trace.payload(row))
  const response = expect.objectContaining({ headers: { 'content-type': 'application/json' } })
  expect(replies.slice(0, 2)).toEqual([response, response])
})
