/** Compares a Hono app in Orrery with the same app on Node.js and the real `@hono/node-server`. */

import type { Server } from 'node:http'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { basicAuth } from 'hono/basic-auth'
import { contextStorage, getContext } from 'hono/context-storage'
import { getCookie, getSignedCookie, setCookie, setSignedCookie } from 'hono/cookie'
import { cors } from 'hono/cors'
import { etag } from 'hono/etag'
import { HTTPException } from 'hono/http-exception'
import { jwt, sign } from 'hono/jwt'
import { routePath } from 'hono/route'
import { timeout } from 'hono/timeout'
import { validator } from 'hono/validator'
import { beforeAll, expect, test } from 'vitest'
import { EventKind } from '../../app/model/trace/format.ts'
import { createRealSupervisor } from '../support/build.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createClientProgram, runClientAgainst } from './node-reference.ts'
import { runHttpLab } from './run-http-lab.ts'

const importsByModule = {
  hono: { Hono },
  'hono/basic-auth': { basicAuth },
  'hono/context-storage': { contextStorage, getContext },
  'hono/cookie': { getCookie, getSignedCookie, setCookie, setSignedCookie },
  'hono/cors': { cors },
  'hono/etag': { etag },
  'hono/http-exception': { HTTPException },
  'hono/jwt': { jwt, sign },
  'hono/route': { routePath },
  'hono/timeout': { timeout },
  'hono/validator': { validator },
}

const appSource = `
const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
const app = new Hono()
app.use(contextStorage(), cors(), async (c, next) => {
  await next()
  c.header('x-route', routePath(c))
})
app.get('/users/:name', async (c) => {
  await wait(Number(c.req.query('ms') ?? 0))
  return c.json({ name: getContext().req.param('name'), tags: c.req.queries('tag') })
})
app.post(
  '/orders',
  validator('json', (order, c) => (order.item ? order : c.json({ error: 'no item' }, 422))),
  (c) => c.json(c.req.valid('json'), 201, { location: '/orders/1' }),
)
app.post('/form', async (c) => c.json(await c.req.parseBody()))
app.post('/twice', async (c) => c.json([await c.req.text(), await c.req.json()]))
app.delete('/orders/:id', (c) => c.body(null, 204))
app.get('/old', (c) => c.redirect('/users/new', 301))
app.get('/logo', etag(), (c) => c.text('logo', 200, { 'cache-control': 'max-age=60' }))
app.post('/login', async (c) => {
  setCookie(c, 'theme', 'dark', { maxAge: 60, httpOnly: true })
  await setSignedCookie(c, 'user', 'ada', 'secret')
  return c.text(await sign({ sub: 'ada', exp: Number(c.req.query('exp')) }, 'secret'))
})
app.get('/session', async (c) => c.json([getCookie(c, 'theme'), await getSignedCookie(c, 'secret')]))
app.get('/me', jwt({ secret: 'secret', alg: 'HS256' }), (c) => c.json(c.get('jwtPayload')))
app.get('/admin', basicAuth({ username: 'ada', password: 'pw' }), (c) => c.text('welcome'))
app.get('/slow', timeout(10), (c) => wait(200).then(() => c.text('late')))
app.get('/limited', () => {
  const res = new Response('slow down', { status: 429, headers: { 'retry-after': '2' } })
  throw new HTTPException(429, { res })
})
app.get('/broken', () => { throw new Error('broken') })
app.onError((error, c) => error.getResponse?.() ?? c.text(error.message, 500))
`

const login = (exp: number) => `(await get('/login?exp=${exp}', { method: 'POST' }))`
const cookies = `${login(1)}.headers.getSetCookie().map((it) => it.split(';')[0]).join('; ')`
const postJson = (path: string, body: string) =>
  `show(get('${path}', { method: 'POST', headers: { 'content-type': 'application/json' }, body: '${body}' }))`
const withToken = (token: string) =>
  `show(get('/me', { headers: { authorization: 'Bearer ' + ${token} } }))`

const expressions: readonly string[] = [
  "show(get('/users/ad%C3%A4?tag=a&tag=b'), 'x-route', 'access-control-allow-origin')",
  "Promise.all([show(get('/users/a?ms=20')), show(get('/users/b?ms=1'))])",
  "show(get('/users/ada', { method: 'HEAD' }))",
  "show(get('/orders', { method: 'OPTIONS' }), 'access-control-allow-methods')",
  "show(get('/missing'))",
  ...['{"item":"tea"}', '{}', '{'].map((body) => postJson('/orders', body)),
  postJson('/twice', '[1]'),
  "show(get('/form', { method: 'POST', body: new URLSearchParams('a=1&b[]=2&b[]=3') }))",
  "show(get('/orders/7', { method: 'DELETE' }))",
  "show(get('/old'))",
  "show(get('/logo'), 'etag', 'cache-control')",
  "show(get('/logo', { headers: { 'if-none-match': (await get('/logo')).headers.get('etag') } }), 'cache-control')",
  `show(${login(1)}, 'set-cookie')`,
  `show(get('/session', { headers: { cookie: ${cookies} } }))`,
  `show(get('/session', { headers: { cookie: ${cookies}.replace('ada', 'eve') } }))`,
  withToken(`await ${login(9e9)}.text()`),
  withToken(`await ${login(1)}.text()`),
  withToken(`(await ${login(9e9)}.text()).slice(0, -4) + 'AAAA'`),
  "show(get('/admin', { headers: { authorization: 'Basic ' + btoa('ada:pw') } }))",
  "show(get('/admin'), 'www-authenticate')",
  "show(get('/slow'))",
  "show(get('/limited'), 'retry-after')",
  "show(get('/broken'))",
]

let inNode: readonly string[]
beforeAll(async () => {
  const imports = Object.assign({}, ...Object.values(importsByModule))
  const createApp = new Function(...Object.keys(imports), `${appSource}\nreturn app`)
  const { fetch } = createApp(...Object.values(imports))
  const server = serve({ fetch, port: 0, hostname: '127.0.0.1', overrideGlobalObjects: false })
  inNode = await runClientAgainst(server as Server, expressions)
})

const sources = {
  server: [
    "import { serve } from '@hono/node-server'",
    ...Object.entries(importsByModule).map(
      ([name, values]) => `import { ${Object.keys(values).join(', ')} } from '${name}'`,
    ),
    appSource,
    "serve({ fetch: app.fetch, port: 8080 }, ({ port }) => console.log('listening on', port))",
  ].join('\n'),
  client: createClientProgram('http://server:8080', expressions),
}

test.each(['simulation', 'threads'] as const)('matches Node.js on the host %s', async (host) => {
  const { result, logs, trace, findRows } = await runHttpLab(supervisor, sources, { host })
  expect(result.error).toBeNull()
  expect(logs).toEqual(['listening on 8080', ...inNode])
  const [request] = findRows(EventKind.arrive)
  expect(new Set(findRows(EventKind.reply).map((row) => trace.request(row)))).toEqual(
    new Set([request]),
  )
})

test('has the same fingerprint in another process', async () => {
  const other = createRealSupervisor()
  try {
    const runs = await Promise.all([supervisor, other].map((it) => runHttpLab(it, sources)))
    const [first, second] = runs.map(({ result }) => result.fingerprint)
    expect(first).toMatch(/^[\da-f]{64}$/)
    expect(second).toBe(first)
  } finally {
    await other.close()
  }
})
