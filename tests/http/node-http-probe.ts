/** A server and a client that run both on Node.js and in the simulation. */
import { once } from 'node:events'
import http from 'node:http'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { setTimeout as delay } from 'node:timers/promises'
import axios, { type AxiosError } from 'axios'
import cors from 'cors'
import express from 'express'

export function createApp(): express.Express {
  const app = express()
  const events: string[] = []
  let activeCount = 0
  app.use(cors({ origin: ['http://shop.example'], credentials: true }))
  app.all('/echo', express.json(), express.urlencoded(), (req, res) => {
    const headers = Object.entries(req.headers).filter(([name]) => name !== 'host')
    res.json([req.method, req.url, req.query, req.body, headers.sort()])
  })
  app.all('/watch/:action', express.json(), (req, res) => {
    for (const name of ['aborted', 'error', 'close'])
      req.on(name, () => events.push(`req ${name} ${req.aborted}`))
    for (const name of ['finish', 'close'])
      res.on(name, () => events.push(`res ${name} ${res.writableEnded}`))
    const actions: Record<string, () => unknown> = {
      end: () => res.end(),
      socket: () => req.socket.destroy(),
      response: () => res.destroy(),
      request: () => req.destroy(),
      timeout: () => req.setTimeout(20),
      handled: () => res.setTimeout(20, () => res.sendStatus(503)),
    }
    actions[req.params.action]?.()
  })
  app.get('/events', (_, res) => res.json(events.splice(0)))
  app.all('/redirect/:status', (req, res) => res.redirect(Number(req.params.status), '/echo'))
  app.get('/loop', (_, res) => res.redirect('/loop'))
  app.get('/phrase', (_, res) => res.writeHead(409, 'Out of stock', ['x-a', '1']).end('no'))
  app.get('/status/:status', (req, res) => res.sendStatus(Number(req.params.status)))
  app.get('/cookies', (_, res) => res.cookie('a', '1').cookie('b', '2').end())
  app.post('/pipe', (req, res) => req.pipe(res))
  app.get('/rows', async (_, res) => {
    await pipeline(Readable.from(['a', 'b']), res)
    events.push('piped')
  })
  app.get('/active', async (_, res) => {
    const count = ++activeCount
    await delay(20)
    activeCount--
    res.json(count)
  })
  return app
}

async function readResponse(request: http.ClientRequest): Promise<unknown> {
  const [response] = (await once(request, 'response')) as [http.IncomingMessage]
  return [response.statusCode, (await response.setEncoding('utf8').toArray()).join('')]
}

export async function probe(baseURL: string): Promise<string[]> {
  const client = axios.create({ baseURL, proxy: false })
  const send = async (url: string, config: object = {}): Promise<unknown> => {
    const { status, statusText, headers, data } = await client(url, {
      validateStatus: null,
      ...config,
    })
    const entries = Object.entries(headers).map(([name, value]) =>
      name === 'date' ? name : `${name}: ${value}`,
    )
    return [status, statusText, entries.sort(), data]
  }
  const watch = async (action: string, config: object = {}): Promise<unknown> => {
    const outcome = await client(`/watch/${action}`, config).then(
      ({ status }) => status,
      (error) => `${error.code} ${error.message}`,
    )
    await delay(200)
    return [action, outcome, (await client('/events')).data]
  }
  const post = { method: 'POST', data: { item: 'thé' } }
  const httpAgent = new http.Agent({ maxSockets: 1 })
  const steps: (() => Promise<unknown>)[] = [
    () => send('/echo?q=a b&e=%E0%A4&z', { params: { ids: [1, 2] } }),
    () => send('/echo', post),
    () => send('/echo', { method: 'POST' }),
    () => send('/echo', { method: 'HEAD' }),
    () => send('/echo', { ...post, method: 'DELETE', auth: { username: 'a', password: 'b' } }),
    () => send('/echo', { method: 'PUT', data: new URLSearchParams({ a: 'b c' }) }),
    () => send('/echo', { method: 'OPTIONS', headers: { origin: 'http://shop.example' } }),
    () => send('/echo', { maxContentLength: 3 }),
    () => send('/echo', { httpAgent: new http.Agent() }),
    () => client('/echo', { ...post, headers: { 'transfer-encoding': 'chunked' } }),
    () => send('/redirect/302', post),
    () => send('/redirect/307', post),
    () => send('/redirect/302', { maxRedirects: 0 }),
    async () => (await client('/redirect/301')).request.res.responseUrl.slice(baseURL.length),
    ...['/loop', '/phrase', '/cookies', '/missing', '/rows'].map((path) => () => send(path)),
    ...[204, 418, 499, 503].map((status) => () => send(`/status/${status}`)),
    () =>
      send('/pipe', { method: 'POST', data: Buffer.from([0, 255]), responseType: 'arraybuffer' }),
    () => axios('undefined/echo'),
    ...['end', 'socket', 'response', 'request', 'timeout', 'handled'].map(
      (action) => () => watch(action),
    ),
    () => watch('wait', { timeout: 500 }),
    () => watch('wait', { ...post, signal: AbortSignal.timeout(500) }),
    () => Promise.all([1, 2, 3].map(async () => (await client('/active', { httpAgent })).data)),
    async () =>
      (await fetch(`${baseURL}/echo`, { method: 'PUT', headers: { 'if-match': 'a' } })).json(),
    async () => (await fetch(`${baseURL}/phrase`)).statusText,
    () => readResponse(http.get(`${baseURL}/echo?a=1`)),
    () => readResponse(http.request(new URL('/echo', baseURL), { method: 'post' }).end('a')),
    () => {
      const request = http.request(`${baseURL}/echo`, { method: 'POST' })
      request.write('a')
      return readResponse(request.end())
    },
    () => {
      const request = http.get(`${baseURL}/watch/wait`, { timeout: 50 })
      return readResponse(request.on('timeout', () => request.destroy()))
    },
    () => readResponse(http.get(`${baseURL}/watch/wait`, { signal: AbortSignal.timeout(50) })),
  ]
  const lines: string[] = []
  const describeError = ({ name, code, message }: AxiosError): string =>
    `${name} ${code} ${message}`
  for (const step of steps) lines.push(await step().then(JSON.stringify, describeError))
  return lines
}
