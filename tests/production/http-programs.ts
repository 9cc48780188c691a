import { aborted, client, express, hono, terminated } from './http-services.ts'
import type { ProductionProgram } from './program-types.ts'

const stalled = express(`res.type('json').write('{"items":[')`)
const slowLetters = express(
  "res.write('a'); await delay(400); res.write('b'); await delay(400); res.end('c')",
)
const endless = express(`state.written = 0
  res.on('close', () => { state.isClosed = true })
  for (;;) {
    state.written += 100_000
    if (!res.write(Buffer.alloc(100_000))) await once(res, 'drain')
  }`)

const download = (read: string): string => `const controller = new AbortController()
  const timer = setTimeout(() => controller.abort(), 1000)
  const download = async () => {
    try {
      const response = await fetch(url, { signal: controller.signal })
      return ${read}
    } finally { clearTimeout(timer) }
  }
  return orStall(download().catch((error) => error.name))`

const crash = { kind: 'crash', target: 'web', atMs: 1200 } as const
const firstLetter = express("res.write('a')")

export const httpPrograms: readonly ProductionProgram[] = [
  {
    title: 'a timeout that ends at the headers misses a stalled body',
    services: { web: stalled, api: client(download('response.json()')) },
    result: 'still waiting',
  },
  {
    title: 'a timeout that covers the body ends it',
    services: { web: stalled, api: client(download('await response.json()')) },
    result: 'AbortError',
  },
  {
    title: 'the timeout of axios covers a stalled body, but not a trickling one',
    services: {
      web: express(`res.write('a')
        if (req.url === '/stall') return
        for (let n = 0; n < 8; n++) { await delay(200); res.write('b') }
        res.end()`),
      api: client(`return Promise.all(['/stall', '/trickle'].map((path) =>
        orStall(axios.get(url + path, { timeout: 1000 }).then(({ data }) => data, (error) => error.name))))`),
    },
    result: ['AxiosError', 'abbbbbbbb'],
  },
  {
    title: 'each client receives the chunks as they are written',
    services: {
      web: slowLetters,
      api: client(`return Promise.all([
        fetch(url).then((it) => collect(it.body)),
        get().then(collect),
        axios.get(url, { responseType: 'stream' }).then((it) => collect(it.data)),
        fetch(url).then((it) => collect(Readable.fromWeb(it.body))),
        fetch(url).then((it) => Promise.all([it.clone().text(), it.text(), it.headers.get('transfer-encoding')])),
      ])`),
    },
    result: [...Array(4).fill(['a', 'b', 'c']), ['abc', 'abc', 'chunked']],
  },
  {
    title: 'a program pipes a small fetched body',
    services: {
      web: express('res.json({ price: 5 })'),
      api: client('return collect(Readable.fromWeb((await fetch(url)).body))'),
    },
    result: ['{"price":5}'],
  },
  {
    title: 'a handler parses the first chunk of a large request',
    services: {
      web: express(`req.once('data', (chunk) => {
        try { res.end(String(JSON.parse(chunk).length)) } catch (error) { res.end(error.name) }
      })`),
      api: client(`const send = (size) => fetch(url, { method: 'POST', body: JSON.stringify('x'.repeat(size)) }).then((it) => it.text())
        return [await send(200), await send(200_000)]`),
    },
    result: ['200', 'SyntaxError'],
  },
  ...Object.entries({
    Express: express("res.send('é'.repeat(300_000))"),
    Hono: hono("return c.text('é'.repeat(300_000))"),
  }).map(([name, web]) => ({
    title: `a large response of ${name} arrives in several chunks`,
    services: {
      web,
      api: client(`const response = await fetch(url)
        const counts = [(await collect(response.body)).length, (await collect(await get())).length]
        return [response.headers.get('content-length'), counts.map((count) => count > 1),
          (await (await fetch(url)).text()).length, (await axios.get(url)).data.length]`),
    },
    result: ['600000', [true, true], 300_000, 300_000],
  })),
  {
    title: 'a large write reports backpressure',
    services: {
      web: express(`let waits = 0
        for (let n = 0; n < 5; n++) if (!res.write('x'.repeat(200_000))) waits += (await once(res, 'drain'), 1)
        res.end('|waited ' + waits + ' times')`),
      api: client("return (await (await fetch(url)).text()).split('|')[1]"),
    },
    result: 'waited 5 times',
  },
  {
    title: 'a client that does not read stops the server until it reads or cancels',
    services: {
      web: endless,
      api: client(`const reader = (await fetch(url)).body.getReader()
        const measure = () => delay(700).then(readState).then((it) => it.written)
        const [first, second] = [await measure(), await measure()]
        for (let bytes = 0; bytes < first; ) bytes += (await reader.read()).value.length
        const third = await measure()
        await reader.cancel()
        await delay(300)
        return [first < 30e6, first === second, third > second, (await readState()).isClosed]`),
    },
    result: [true, true, true, true],
  },
  {
    title: 'a crash cuts a response',
    services: {
      web: firstLetter,
      api: client(`return Promise.all([
        fetch(url).then((it) => collect(it.body)),
        get().then(collect),
        fetch(url).then((it) => it.text().catch(describe)),
        axios.get(url).catch((error) => error.name),
      ])`),
    },
    fault: crash,
    result: [['a', terminated], ['a', aborted], terminated, 'AxiosError'],
  },
  {
    title: 'a partition stalls a response',
    services: {
      web: express("res.write('a'); await delay(1500); res.end('b')"),
      api: client('return collect((await fetch(url, { signal: AbortSignal.timeout(2500) })).body)'),
    },
    fault: { kind: 'partition', target: 'web', atMs: 800 },
    result: ['a', ['TimeoutError', 'The operation was aborted due to timeout', 23]],
  },
  {
    title: 'a pipeline that fails destroys its response',
    services: {
      web: express(`const rows = async function* () { yield 'a'; await delay(300); throw new Error('lost') }
        await pipeline(Readable.from(rows()), res).catch(() => {})`),
      api: client('return collect((await fetch(url)).body)'),
    },
    result: ['a', terminated],
  },
  {
    title: 'a streamed error response keeps its status and its declared length',
    services: {
      web: express(
        "res.writeHead(503, { 'content-length': 2 }).write('a'); await delay(100); res.end('b')",
      ),
      api: client(
        'const response = await fetch(url); return [response.status, await response.text()]',
      ),
    },
    result: [503, 'ab'],
  },
  {
    title: 'Hono sends events until the client leaves',
    services: {
      web: hono(`const { signal } = c.req.raw
        signal.onabort = () => { state.signal = true }
        return streamSSE(c, async (events) => {
          events.onAbort(() => { state.aborted = true })
          for (let id = Number(c.req.header('last-event-id')) + 1; !events.aborted; id++) {
            await events.writeSSE({ id: String(id), data: 'tick' })
            await events.sleep(300)
          }
        })`),
      api: client(`const response = await fetch(url, { headers: { 'last-event-id': '4' } })
        const seen = []
        for await (const text of response.body.pipeThrough(new TextDecoderStream())) if (seen.push(text) === 2) break
        await delay(600)
        const { signal, aborted } = await readState()
        return [response.headers.get('content-type'), seen, signal, aborted]`),
    },
    result: ['text/event-stream', ['data: tick\nid: 5\n\n', 'data: tick\nid: 6\n\n'], true, true],
  },
  {
    title: 'a stream of Hono waits for a client that does not read',
    services: {
      web: hono(`state.written = 0
        return stream(c, async (out) => {
          while (!out.aborted) { await out.write(new Uint8Array(100_000)); state.written += 100_000 }
        })`),
      api: client(`const response = await fetch(url)
        const measure = () => delay(700).then(readState).then((it) => it.written)
        const [first, second] = [await measure(), await measure()]
        return [response.status, first < 30e6, first === second]`),
    },
    result: [200, true, true],
  },
  {
    title: 'a gateway forwards a stream, and passes on its failure',
    services: {
      origin: express(
        "res.write('a'); await delay(400); res.write('b'); await delay(400); res.destroy()",
      ),
      web: hono('return new Response((await fetch(env.ORIGIN_URL)).body)'),
      api: client('return collect((await fetch(url)).body)'),
    },
    result: ['a', 'b', terminated],
    warning: /stream of a response failed/,
    keepsResult: true,
  },
  ...Object.entries({
    Express: express(
      'const seen = []; for await (const chunk of req) seen.push(String(chunk)); res.json(seen)',
    ),
    Hono: hono(
      'const seen = []; for await (const chunk of c.req.raw.body) seen.push(Buffer.from(chunk).toString()); return c.json(seen)',
    ),
  }).map(([name, web]) => ({
    title: `${name} receives an upload as it is written`,
    services: {
      web,
      api: client(`const letters = async function* () { yield Buffer.from('a'); await delay(700); yield Buffer.from('b') }
        const request = http.request(url, { method: 'POST' })
        Readable.from(letters()).pipe(request)
        return Promise.all([
          fetch(url, { method: 'POST', body: ReadableStream.from(letters()), duplex: 'half' }).then((it) => it.json()),
          axios.post(url, Readable.from(letters())).then((it) => it.data),
          once(request, 'response').then(([response]) => collect(response)).then(JSON.parse),
        ])`),
    },
    result: Array(3).fill(['a', 'b']),
  })),
  {
    title: 'a server that does not read stops an upload, and notices its end',
    services: {
      web: express(
        "await delay(1500); req.resume().on('error', (error) => { state.error = error.message })",
      ),
      api: client(`const request = http.request(url, { method: 'POST' }).on('error', () => {})
        let written = 0
        const write = () => { while (request.write(Buffer.alloc(100_000))) ; written += 100_000 }
        request.on('drain', write)
        write()
        const [first, second] = [await delay(700).then(() => written), await delay(500).then(() => written)]
        request.off('drain', write)
        await delay(800)
        request.destroy()
        await delay(500)
        return [first < 30e6, first === second, (await readState()).error]`),
    },
    result: [true, true, 'aborted'],
  },
  {
    title: 'a signal aborts before the body is read',
    services: {
      web: express('res.json({ price: 5 })'),
      api: client(`const controller = new AbortController()
        const signals = [AbortSignal.timeout(1000), controller.signal]
        const responses = await Promise.all(signals.map((signal) => fetch(url, { signal })))
        controller.abort()
        await delay(1200)
        return Promise.all(responses.map((it) => it.json().catch((error) => error.name + ': ' + error.message)))`),
    },
    result: [
      'TimeoutError: The operation was aborted due to timeout',
      'AbortError: This operation was aborted',
    ],
  },
]
