/** Programs that must print the same text in the simulation and in Node.js 26. */

interface NodeProgram {
  readonly title: string
  /** It can use `port`, and must define `server`. */
  readonly server?: string
  /** It can use `base`, `show`, and `attempt`. */
  readonly client: string
}

export const nodePrograms: readonly NodeProgram[] = [
  {
    title: 'closes a server at the end of the block that uses it',
    client: `import { createServer } from 'node:http'
      const server = createServer().listen(0).on('close', () => console.log('closed'))
      await new Promise((resolve) => server.once('listening', resolve))
      { await using owned = server; console.log(server.listening) }
      console.log(server.listening)
      await attempt(() => server[Symbol.asyncDispose]())`,
  },
  {
    title: 'logged objects and errors',
    client: String.raw`
      class NotFoundError extends Error { status = 404 }
      class User { id = 1; tags = new Set(['a']) }
      console.error('failed', new NotFoundError('no order', { cause: new TypeError('inner') }))
      console.log({ error: new Error('nested') }, new User(), User, Buffer.from('hi'), [, 1])
      const loop = { name: 'loop' }
      loop.self = loop
      console.log(loop, new URL('http://shop/a?b=1'), new Headers({ 'x-a': '1' }), new Blob(['a']))
      console.table([{ a: 1, b: 'x' }, { a: 2, c: [1] }])
      console.group('%s %O', { a: { b: 1 } }, [1])
      console.dir({ a: { b: { c: { d: 1 } } } }, { depth: null })
      for (const text of ['{bad', '{\n "a": 1\n "b"}', '', '[1]x']) await attempt(() => JSON.parse(text))`,
  },
  {
    title: 'the port of a server',
    client: `
      import { once } from 'node:events'
      import { createServer } from 'node:http'
      for (const port of [NaN, 70_000, 1.5]) await attempt(() => createServer().listen(port, '127.0.0.1'))
      const servers = [0, undefined].map((port) => createServer().listen(port, '127.0.0.1'))
      await Promise.all(servers.map((server) => once(server, 'listening')))
      const ports = servers.map((server) => server.address().port)
      console.log(new Set(ports).size, ports.every((port) => port > 3000))
      for (const server of servers) server.close()`,
  },
  {
    title: 'Intl and the modules of Node.js',
    client: `
      import crypto from 'node:crypto'
      import { EventEmitter, on } from 'node:events'
      import { setInterval } from 'node:timers/promises'
      import { promisify } from 'node:util'
      console.log(new Intl.NumberFormat('en-US', { style: 'currency', currency: 'EUR' }).format(-1234.5))
      console.log((0.256).toLocaleString('en-US', { style: 'percent' }))
      console.log(new Intl.DateTimeFormat('en-US', { timeStyle: 'short' }).formatToParts(0))
      console.log(await promisify(crypto.scrypt)('password', 'salt', 16, { N: 16 }))
      console.log(crypto.pbkdf2Sync('password', 'salt', 10, 16, 'sha512'), crypto.hash('md5', 'a'))
      await attempt(() => crypto.scryptSync('password', 'salt', 16, { N: 3 }))
      await attempt(() => crypto.scryptSync(undefined, 'salt', 16))
      await attempt(() => crypto.pbkdf2Sync('password', undefined, 1, 16, 'sha256'))
      await attempt(() => crypto.createHash('sha256').update({}))
      await attempt(() => Buffer.byteLength(undefined))
      await attempt(() => Buffer.concat(['a']))
      await attempt(() => atob('*'))
      const jobs = new EventEmitter()
      const events = on(jobs, 'job', { close: ['end'] })
      let count = 0
      for await (const value of setInterval(1, 'tick')) {
        jobs.emit('job', value, ++count)
        if (count === 2) break
      }
      jobs.emit('end')
      for await (const args of events) console.log(args, jobs.eventNames())`,
  },
  {
    title: 'the headers of Express',
    server: `
      import express from 'express'
      const app = express()
      app.all('/', (req, res) => res.set('X-B', '1').json(Object.keys(req.headers)))
      app.get('/rows', (req, res) => { res.write('a'); setTimeout(() => res.end('b'), 10) })
      const server = app.listen(port, '127.0.0.1')
      server.keepAliveTimeout = 65_000
      server.headersTimeout = 66_000`,
    client: `
      import axios from 'axios'
      await show(fetch(base, { method: 'POST', headers: { 'X-Z': '1', Accept: 'a/b' }, body: 'a' }))
      await show(fetch(base, { method: 'HEAD' }))
      await show(fetch(base + '/rows'))
      for (const url of [base, base + '/rows']) {
        const { data, headers } = await axios.get(url, { proxy: false, headers: { 'X-Z': 1, 'X-A': 2 } })
        console.log(data, Object.keys(headers))
      }`,
  },
  {
    title: 'uploads to Hono',
    server: `
      import { serve } from '@hono/node-server'
      import { Hono } from 'hono'
      import { bodyLimit } from 'hono/body-limit'
      import { HTTPException } from 'hono/http-exception'
      import { secureHeaders } from 'hono/secure-headers'
      const app = new Hono()
      app.post('/', bodyLimit({ maxSize: 1000 }), async (c) => {
        const { tag, file } = await c.req.parseBody({ all: true })
        return c.json([tag, file.name, file.type, [...(await file.bytes())]])
      })
      app.get('/', secureHeaders(), (c) => c.text('a'))
      app.get('/busy', () => { throw new HTTPException(503, { message: 'busy' }) })
      const server = serve({ fetch: app.fetch, port, hostname: '127.0.0.1' })
      server.keepAliveTimeout = 61_000`,
    client: `
      import axios from 'axios'
      const createForm = (size) => {
        const form = new FormData()
        form.append('tag', 'é')
        form.append('tag', 2)
        form.append('file', new Blob([new Uint8Array(size).fill(255)], { type: 'image/png' }), 'a"b.png')
        return form
      }
      for (const size of [3, 2000]) await show(fetch(base, { method: 'POST', body: createForm(size) }))
      console.log((await axios.post(base, createForm(3), { proxy: false })).data)
      await show(fetch(base))
      await show(fetch(base + '/busy'))`,
  },
]
