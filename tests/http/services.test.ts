/** Runs the same service files in Orrery and as Node.js processes, which receive real signals. */

import { expect, test } from 'vitest'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { requiresLinux } from '../support/prerequisites.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { runNodeProcesses, type ServiceSources } from './node-processes.ts'

/** The first request of the load, at 200 ms, runs the body. */
const createApp = (body: string) => `
const explain = (error) => error.cause?.code ?? error.name
const read = (pending) => pending.then((response) => response.text()).catch(explain)
handle('go', async (n = 1) => {
  if (n > 1) return
  ${body}
})`

function simulate(services: ServiceSources, faults: Fault[] = [], lab: Partial<LabFiles> = {}) {
  const head = "import { handle, log, serve, sleep } from 'orrery'\n"
  const names = Object.keys(services)
  const spec = createProgramSpec(
    Object.fromEntries(names.map((name) => [`${name}.ts`, head + services[name]])),
    `{ ${names.map((name) => `${name}: {}`).join(', ')} }`,
  )
  return runProgram(supervisor, { ...spec, lab: { ...spec.lab, ...lab }, faults })
}

const crash = (target: string, atMs: number, restartAfterMs?: number): Fault => ({
  kind: 'crash',
  target,
  when: { atMs },
  ...(restartAfterMs !== undefined && { restartAfterMs }),
})

/** `/started` and `/canceled` respond once `/work` has reached that state. */
const cancelableOrigin = `
const notify = {}
const reached = Object.fromEntries(['/started', '/canceled'].map((path) =>
  [path, new Promise((resolve) => { notify[path] = resolve })]))
serve(async (request) => {
  const { pathname } = new URL(request.url)
  if (pathname !== '/work') return new Response(await reached[pathname])
  request.signal.addEventListener('abort', () => notify['/canceled'](typeof request.signal.reason))
  notify['/started']('started')
  return new Response(await reached['/canceled'])
})`
const forwardingGateway = `
serve((request) => fetch('http://origin/work', { signal: request.signal })
  .catch(() => new Response(null, { status: 499 })))`
const silentOrigin = "serve(() => { log('received'); return new Promise(() => {}) })"

interface Comparison {
  readonly services: ServiceSources
  readonly expected: readonly string[]
  readonly faults?: Fault[]
  /** The equivalent of `faults` on Node.js: the signal that each log line causes. */
  readonly signals?: Readonly<Record<string, [service: string, signal: NodeJS.Signals]>>
  readonly warnings?: number
}

const comparisons: Readonly<Record<string, Comparison>> = {
  'an abort propagates through a gateway': {
    services: {
      origin: cancelableOrigin,
      gateway: forwardingGateway,
      app: createApp(`const controller = new AbortController()
        const pending = read(fetch('http://gateway/', { signal: controller.signal }))
        log(await read(fetch('http://origin/started')))
        controller.abort()
        log(await pending)
        log(await read(fetch('http://origin/canceled')))`),
    },
    expected: ['started', 'AbortError', 'string'],
  },
  'a crash closes the connections in both directions': {
    services: {
      origin: cancelableOrigin,
      gateway: forwardingGateway,
      app: createApp(`const pending = read(fetch('http://gateway/'))
        log(await read(fetch('http://origin/started')))
        log(await pending)
        log(await read(fetch('http://origin/canceled')))
        log(await read(fetch('http://gateway/')))`),
    },
    faults: [crash('gateway', 250)],
    signals: { started: ['gateway', 'SIGKILL'] },
    expected: ['started', 'UND_ERR_SOCKET', 'string', 'ECONNREFUSED'],
  },
  'a crash resets the connections that a paused process has not read': {
    services: {
      origin: silentOrigin,
      app: createApp(`log('stop')
        await sleep(400)
        const pending = read(fetch('http://origin/'))
        await sleep(400)
        log('kill')
        log(await pending)`),
    },
    faults: [
      { kind: 'pause', target: 'origin', fromMs: 250, untilMs: 1_400 },
      crash('origin', 1_050),
    ],
    signals: { stop: ['origin', 'SIGSTOP'], kill: ['origin', 'SIGKILL'] },
    expected: ['stop', 'kill', 'ECONNRESET'],
  },
  'forwarded headers fail as in Node.js': {
    services: {
      origin: `serve(async (request) => {
        const { searchParams } = new URL(request.url)
        const body = await request.text().catch(() => '')
        return new Response(body || 'hello', { headers: Object.fromEntries(searchParams) })
      })`,
      gateway: `serve(async (request) => {
        const { method, headers } = request
        const body = (await request.text()).replace('-', '').replace('+', 'more')
        const signal = body.includes('more') ? AbortSignal.timeout(200) : null
        return fetch('http://origin/', { method, headers, body, signal })
          .catch((error) => new Response(error.cause?.code ?? error.name))
      })`,
      app: createApp(`const stream = new Request('http://a/', { method: 'PUT', body: 'ab' }).body
        for (const body of ['ab', 'a-b', 'a+b', stream]) {
          log(await read(fetch('http://gateway/', { method: 'POST', body, duplex: 'half' })))
        }
        for (const query of ['9&connection=close', 'x', '5&transfer-encoding=chunked']) {
          log(await read(fetch('http://origin/?content-length=' + query)))
        }
        for (const init of [{ method: 'FETCH' }, { headers: { a: 'a'.repeat(20_000) } }]) {
          log(String((await fetch('http://origin/', init)).status))
        }
        log(await read(fetch('http://origin/?content-length=3')))`),
    },
    expected: [
      ...['ab', 'UND_ERR_REQ_CONTENT_LENGTH_MISMATCH', 'TimeoutError', 'UND_ERR_INVALID_ARG'],
      ...['UND_ERR_RES_CONTENT_LENGTH_MISMATCH', 'TypeError'],
      ...['UND_ERR_RES_CONTENT_LENGTH_MISMATCH', '400', '431', 'hel'],
    ],
    warnings: 2,
  },
}

test.each(Object.entries(comparisons))('%s', async (_, comparison) => {
  const { result, texts } = await simulate(comparison.services, comparison.faults)
  expect([result.error, result.uncaught, texts]).toEqual([null, [], comparison.expected])
  expect(result.remarks).toHaveLength(comparison.warnings ?? 0)
})

// Windows has no SIGSTOP, and it resets every connection of a killed process.
test.runIf(requiresLinux()).each(Object.entries(comparisons))(
  'on Node.js, %s',
  async (_, { services, signals = {}, expected }) => {
    const logs = await runNodeProcesses(services, (text, kill) => {
      if (signals[text] !== undefined) kill(...signals[text])
    })
    expect(logs).toEqual(expected)
  },
)

test.each([undefined, 0])(
  'a crash at the end of a pause breaks the waiting connections (restart after %s ms)',
  async (restartAfterMs) => {
    const app = createApp("log(await read(fetch('http://origin/')))")
    const { texts } = await simulate({ origin: silentOrigin, app }, [
      { kind: 'pause', target: 'origin', fromMs: 100, untilMs: 500 },
      crash('origin', 500, restartAfterMs),
    ])
    expect(texts).toEqual(['ECONNRESET'])
  },
)

test('a disconnect waits for a partition or a pause, and follows a queued request', async () => {
  const origin = `serve(async ({ signal }) => {
    log('start ' + performance.now() + ' ' + signal.aborted)
    signal.addEventListener('abort', () => log('abort ' + performance.now()))
    await sleep(300)
    return new Response()
  }, { concurrency: 1 })`
  const app = createApp(`const signal = AbortSignal.timeout(50)
    for (const _ of [1, 2]) void read(fetch('http://origin/', { signal }))`)
  const interval = { fromMs: 220, untilMs: 400 }
  const cases: [Fault[], number][] = [
    [[], 250],
    [[{ kind: 'partition', a: 'app', b: 'origin', ...interval }], 400],
    [[{ kind: 'pause', target: 'origin', ...interval }], 400],
  ]
  for (const [faults, abortMs] of cases) {
    const { texts } = await simulate({ origin, app }, faults)
    expect(texts).toEqual(['start 200 false', `abort ${abortMs}`, 'start 500 true'])
  }
})

test('a signal is aborted if the handler first reads it after the disconnect', async () => {
  const { result, texts } = await simulate({
    origin: `serve(async (request, { incoming }) => {
      await sleep(100)
      log(request.signal.aborted, incoming.socket.remoteAddress)
      return new Response()
    })`,
    app: createApp("await read(fetch('http://origin/', { signal: AbortSignal.timeout(50) }))"),
  })
  expect(texts).toEqual([expect.stringMatching(/^true 10(\.\d+){3}$/)])
  expect(result.remarks).toEqual([])
})

test('performance.now() restarts with the process', async () => {
  const app = `handle('go', () => {
    const nowMs = performance.now()
    log(nowMs, process.uptime() * 1000, Date.now() - performance.timeOrigin)
  })`
  const faults = [crash('app', 210, 140)]
  expect((await simulate({ app }, faults)).texts).toEqual(['200 200 200', '50 50 50'])
})
