/** An Express app and the axios requests that exercise it. They run on Node.js and in a lab. */
import axios, { type AxiosError, type AxiosRequestConfig } from 'axios'
import axiosRetry from 'axios-retry'
import express, { type ErrorRequestHandler } from 'express'

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

export function createApp(): express.Express {
  const app = express().set('env', 'test')
  const events: string[] = []
  let attempts = 0
  const items = express.Router({ mergeParams: true })
  items.get('/:item', (req, res) => res.json([req.params, req.query, req.baseUrl, req.path]))
  app.use(express.json({ limit: 100 }), express.urlencoded({ extended: true }), express.text())
  app.use('/shops/:shop', items)
  app.post('/echo', (req, res) => res.status(201).location('/items/1').send({ body: req.body }))
  app.put('/raw', express.raw(), (req, res) => res.send(req.body.toString('hex')))
  app.get('/text', (req, res) => res.type('txt').send(`grüße ${req.get('x-name')}`))
  app.get('/cookies', (_, res) => res.cookie('a', '1 2').cookie('b', '3', { httpOnly: true }).end())
  app.get('/moved', (_, res) => res.redirect(302, '/text'))
  app.delete('/empty', (_, res) => res.sendStatus(204))
  app.get('/parts', (_, res) => res.writeHead(202, { 'x-a': 1 }).write('a') && res.end('b'))
  app.get('/format', (_, res) => res.format({ html: () => res.send('h'), json: () => res.json(1) }))
  app.get('/twice', (_, res) => {
    res.on('finish', () => events.push('finish')).on('close', () => events.push('close'))
    res.json(1)
    try {
      res.json(2)
    } catch (error) {
      events.push((error as { code: string }).code)
    }
  })
  app.get('/hang', (_, res) => res.on('close', () => events.push(`gone ${res.writableEnded}`)))
  app.get('/events', async (_, res) => {
    while (events.length < 4) await sleep(5)
    res.json(events)
  })
  app.all('/flaky', (_, res) => res.status(++attempts % 3 === 0 ? 200 : 503).json(attempts))
  app.get('/rejects', () => Promise.reject(new Error('out of stock')))
  const handleError: ErrorRequestHandler = (error, _req, res, _next) =>
    res.status(error.status ?? 500).json(error.type ?? error.message)
  return app.use(handleError)
}

/** These headers are the transport's, which the simulation omits. */
const transportHeaders = ['date', 'connection', 'keep-alive', 'transfer-encoding', 'content-length']

export async function probe(baseURL: string): Promise<string[]> {
  const client = axios.create({ baseURL, proxy: false })
  axiosRetry(client, { retries: 3, retryDelay: () => 1 })
  const post = (data: unknown, type: string): AxiosRequestConfig => ({
    ...{ method: 'post', url: '/echo', data, headers: { 'content-type': type } },
    transformRequest: [],
  })
  const etag = (await client.get('/text')).headers.etag
  const requests: AxiosRequestConfig[] = [
    { url: '/shops/a%20b/7', params: { tag: ['x', 'y'], q: 'ü &' } },
    { url: '/shops/%zz/7' },
    { method: 'post', url: '/echo', data: { n: 1, text: 'ü' } },
    { method: 'post', url: '/echo' },
    post('{"n":', 'application/json'),
    post(JSON.stringify(['x'.repeat(200)]), 'application/json'),
    post('a[b]=1&c=2+3', 'application/x-www-form-urlencoded'),
    post('plain', 'text/plain; charset=latin1'),
    { ...post(Buffer.from([0, 255]), 'application/octet-stream'), method: 'put', url: '/raw' },
    { url: '/text', headers: { 'x-name': 'Ada' } },
    { url: '/text', headers: { 'if-none-match': etag } },
    { url: '/text', method: 'head' },
    { url: '/text', method: 'options' },
    { url: '/moved', maxRedirects: 0 },
    { url: '/empty', method: 'delete' },
    ...['/moved', '/cookies', '/parts', '/format', '/missing', '/rejects', '/twice'].map((url) => ({
      url,
    })),
    { url: '/hang', timeout: 300 },
    { url: '/events' },
    { url: '/flaky' },
    { url: '/flaky', method: 'post' },
    { url: '/text', signal: AbortSignal.abort() },
  ]
  const results: string[] = []
  for (const request of requests) {
    const { response, code, message }: Partial<AxiosError> = await client(request).then(
      (received) => ({ response: received }),
      (error) => error,
    )
    const headers = Object.entries(response?.headers ?? {})
      .filter(([name]) => !transportHeaders.includes(name))
      .sort()
    const { status, statusText, data } = response ?? {}
    results.push(JSON.stringify([request.url, code, message, status, statusText, data, headers]))
  }
  return results
}
