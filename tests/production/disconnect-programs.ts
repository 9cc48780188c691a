/** Programs in which one side closes the connection while a body is on its way. */
import { aborted, client, express, hono, terminated } from './http-services.ts'
import type { ProductionProgram } from './program-types.ts'

const readAll = client('return fetch(url).then((it) => collect(it.body), (error) => error.message)')

/** The client receives the headers, leaves, and later asks for the server's state. */
const leave = client(`const response = await fetch(url)
  await delay(100)
  await response.body.cancel()
  await delay(900)
  return readState()`)

const leaveEarly = client(`await readState()
  await fetch(url, { signal: AbortSignal.timeout(200) }).catch(() => {})
  await delay(900)
  return readState()`)

const createUpload = (send: string): string =>
  client(`const parts = async function* () {
      for (let n = 0; n < 12; n++) { yield Buffer.from('part'); await delay(100) }
    }
    const post = (signal) => fetch(url, { method: 'POST', body: parts(), duplex: 'half', signal })
    await readState()
    ${send}`)

const abortedUploads = {
  fetch: 'await post(AbortSignal.timeout(350)).catch(() => {})',
  axios:
    'await axios.post(url, Readable.from(parts()), { signal: AbortSignal.timeout(350) }).catch(() => {})',
}

const uploadServers = {
  Express: express(
    "state.end = await finished(req.resume()).then(() => 'complete', (error) => error.code)",
  ),
  Hono: hono(`state.end = await c.req.text().then(() => 'complete', (error) => error.code)
    return c.text('')`),
}

const endings: readonly (readonly [code: string, result: unknown])[] = [
  ["res.write('b'); res.destroy()", ['a', terminated]],
  ["res.write('b'); process.nextTick(() => res.destroy())", ['a', 'b', terminated]],
  ["res.write('b', () => req.socket.destroy())", ['a', 'b', terminated]],
  ["res.write('b'); res.socket.destroySoon()", ['a', terminated]],
  ["res.write('b'); process.nextTick(() => res.socket.end())", ['a', 'b', terminated]],
  ["res.write('b', () => process.exit())", ['a', 'b', terminated]],
  ["res.cork(); res.write('b'); await delay(100); res.destroy()", ['a', terminated]],
  ["res.cork(); res.write('b'); res.uncork(); res.destroy()", ['a', 'b', terminated]],
  ["res.end('b'); res.destroy()", ['a', 'b']],
  ["res.end('b'); process.exit()", ['a', 'b']],
]

const beginnings: readonly (readonly [code: string, result: unknown])[] = [
  ["res.write('a'); res.destroy()", 'fetch failed'],
  ["res.write('a'); res.socket.end()", 'fetch failed'],
  ['res.writeHead(200).destroy()', 'fetch failed'],
  ['res.flushHeaders(); req.socket.destroy()', [terminated]],
  ["res.end('a'); process.exit()", ['a']],
]

export const disconnectPrograms: readonly ProductionProgram[] = [
  ...[401, 500].map((status) => ({
    title: `fetch abandons an upload at ${status}`,
    services: {
      api: client(`let [count, isClosed] = [0, false]
        async function* parts() {
          try { for (; count < 10; count++) { yield Buffer.from('part'); await delay(200) } } finally { isClosed = true }
        }
        await readState()
        const response = await fetch(url, { method: 'POST', body: parts(), duplex: 'half' })
        await response.text()
        await delay(2500)
        return [response.status, count < 5, isClosed]`),
      web: express(`res.status(${status}).end('no')`),
    },
    result: [status, true, true],
  })),
  {
    title: "a request that is aborted in its agent's queue fails only in its turn",
    services: {
      api: client(`const agent = new http.Agent({ maxSockets: 1 }), events = []
        http.get(url, { agent }, (response) => { events.push('response'); response.resume() })
        const [error] = await once(http.get(url, { agent, signal: AbortSignal.timeout(100) }), 'error')
        return [...events, error.name]`),
      web: express('await delay(600); res.end()'),
    },
    result: ['response', 'AbortError'],
  },
  {
    title: "a proxy's pipeline reports the error of its source when the client leaves",
    services: {
      api: leave,
      web: `import http from 'node:http'
        ${express(`const [source] = await once(http.get(env.ORIGIN_URL), 'response')
          state.code = await pipeline(source, res).catch((error) => error.code)`)}`,
      origin: express("res.write('a')"),
    },
    result: { code: 'ECONNRESET' },
  },
  ...endings.map(([code, result]) => ({
    title: `a stream ends with ${code}`,
    services: { web: express(`res.write('a'); await delay(300); ${code}`), api: readAll },
    result,
  })),
  ...beginnings.map(([code, result]) => ({
    title: `a response consists of ${code}`,
    services: { web: express(code), api: readAll },
    result,
  })),
  ...Object.entries(uploadServers).flatMap(([server, web]) =>
    Object.entries(abortedUploads).map(([sender, send]) => ({
      title: `${server} notices that ${sender} has aborted an upload`,
      services: { web, api: createUpload(`${send}; await delay(1200); return readState()`) },
      result: { end: 'ECONNRESET' },
    })),
  ),
  ...Object.entries({
    'leaves its loop': ['for await (const _ of req) break', 413],
    'has a failing pipeline': [
      "await pipeline(req, async (parts) => { for await (const _ of parts) throw new Error('big') }).catch(() => {})",
      413,
    ],
    'destroys the request': ["await once(req, 'data'); req.destroy()", 'fetch failed'],
  }).map(([name, [code, result]]) => ({
    title: `a server that ${name} rejects an upload`,
    services: {
      web: express(`${code}; res.writeHead(413).end()`),
      api: createUpload('return post().then((it) => it.status, (error) => error.message)'),
    },
    result,
  })),
  {
    title: 'a server learns from each event and callback that its client has left',
    services: {
      web: express(`const events = (state.events = [])
        for (const name of ['end', 'close']) req.socket.on(name, () => events.push('socket ' + name))
        res.on('finish', () => events.push('finish')).flushHeaders()
        await once(res, 'close')
        await delay(50)
        events.push(res.write('late', (error) => events.push(error.code)))
        await delay(50)
        events.push(await finished(res).catch((error) => error.code))
        res.end()`),
      api: leave,
    },
    result: {
      events: [
        'socket end',
        'socket close',
        false,
        'ERR_STREAM_DESTROYED',
        'ERR_STREAM_PREMATURE_CLOSE',
      ],
    },
  },
  {
    title: 'a write that waits for room fails when the client leaves',
    services: {
      web: express(
        'res.write(Buffer.alloc(40e6), (error) => { state.hasFailed = Boolean(error) })',
      ),
      api: leave,
    },
    result: { hasFailed: true },
  },
  {
    title: 'a pipeline into a response whose client has left fails',
    services: {
      web: express(`await delay(500)
        state.hasFailed = await pipeline(Readable.from(['a', 'b']), res).then(() => false, () => true)`),
      api: leaveEarly,
    },
    result: { hasFailed: true },
  },
  {
    title: 'a response rejects what is written after its end',
    services: {
      web: express(`const codes = (state.codes = [])
        const note = (error) => codes.push(error.code)
        try { res.write(null) } catch (error) { note(error) }
        res.on('error', () => {}).end('a')
        codes.push(res.write('b', note))
        await delay(100)
        res.end(note)`),
      api: client('await (await fetch(url)).text(); await delay(400); return readState()'),
    },
    result: {
      codes: [
        'ERR_STREAM_NULL_VALUES',
        false,
        'ERR_STREAM_WRITE_AFTER_END',
        'ERR_STREAM_ALREADY_FINISHED',
      ],
    },
  },
  {
    title: 'Hono cancels a stream that it returns after the client has left',
    services: {
      web: hono(`await delay(500)
        state.isOpen = true
        return new Response(new ReadableStream({ cancel: () => { state.isOpen = false } }))`),
      api: leaveEarly,
    },
    result: { isOpen: false },
  },
  {
    title: 'a client loses the chunks that it had not read when the connection broke',
    services: {
      web: express(
        "res.write('a'); await delay(200); res.write('b'); await delay(200); res.destroy()",
      ),
      api: client(`const [{ body }, response] = await Promise.all([fetch(url), get()])
        const reader = body.getReader()
        const first = (await reader.read()).value.length
        let hasEnded = false
        response.on('error', () => {}).socket.on('end', () => { hasEnded = true })
        await delay(900)
        return [first, await reader.read().catch(describe), await collect(response), hasEnded]`),
    },
    result: [1, terminated, [aborted], true],
  },
]
