/**
 * The errors and their times were observed with Node.js 24 on Linux, against a server whose socket
 * discarded every packet. That takes minutes, so these tests do not repeat it.
 */

import { describe, expect, test } from 'vitest'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const origin = `import { createServer } from 'node:http'
import { handle, log, sleep } from 'orrery'
handle('slow', () => sleep(2000))
createServer(async (request, response) => {
  if (request.url === '/never') return
  if (request.url === '/note') log('processed')
  if (request.url === '/watch') return response.on('close', () => log('closed', Math.round(process.uptime())))
  if (request.url === '/stall') return response.write('a')
  if (request.url === '/ticks') for (let n = 0; n < 4; n++) { response.write('a'); await sleep(200_000) }
  if (request.url === '/large') for (let n = 0; n < 80; n++) response.write('a'.repeat(65_536))
  if (request.url === '/body') response.write('a')
  if (['/body', '/slow'].includes(request.url)) await sleep(2000)
  response.end('b')
}).listen(80)`

const createApp = (body: string) => `import axios from 'axios'
import http from 'node:http'
import { call, handle, log, sleep } from 'orrery'
import { createClient } from 'redis'
const read = (path, init) => fetch('http://origin' + path, init).then((it) => it.text())
const get = (path, options = {}) => new Promise((resolve, reject) =>
  http.get('http://origin' + path, options, (it) => it.on('error', () => {}).on('end', () => resolve('end')).resume()).on('error', reject))
const open = (options) => createClient({ url: 'redis://cache', ...options }).on('error', () => {}).connect()
const describe = (error) => error instanceof TypeError ? error.message + ': ' + error.cause.code : error.message
handle('go', (n = 1) => {
  if (n === 1) (async () => { ${body} })().catch(describe).then((text) => log(text, Math.round(process.uptime())))
})`

const cut = (b: string, fromMs: number, untilMs = 2_000_000): Fault[] => [
  { kind: 'partition', a: 'app', b, fromMs, untilMs },
]

/** The body starts at 200 ms. The log has its outcome and the time in seconds. */
async function simulate(body: string, faults: Fault[], endMs = 1_100_000) {
  const files = { 'app.ts': createApp(body), 'origin.ts': origin }
  const lab = "{ app: {}, origin: {}, cache: { component: { kind: 'cache' } } }"
  const spec = createProgramSpec(
    files,
    `${lab}, links: [{ from: '*', to: '*', latencyMs: 1 }]`,
    endMs,
  )
  const { result, texts } = await runProgram(supervisor, { ...spec, faults })
  expect(result.error).toBeNull()
  return texts
}

describe('in a lasting partition', () => {
  test.each([
    ["return read('/')", 100, ['fetch failed: UND_ERR_CONNECT_TIMEOUT 10']],
    ["return read('/slow')", 500, ['fetch failed: ETIMEDOUT 70']],
    ["return read('/body')", 500, ['terminated: ETIMEDOUT 70']],
    [
      "await read('/'); await sleep(500); return read('/')",
      500,
      ['fetch failed: UND_ERR_HEADERS_TIMEOUT 301'],
    ],
    ["return get('/')", 100, ['connect ETIMEDOUT origin:80 127']],
    ["return get('/slow')", 500, ['read ETIMEDOUT 11']],
    ["return get('/body')", 500, ['read ETIMEDOUT 11']],
    ["return get('/never', { agent: false })", 500, []],
    ["await get('/'); await sleep(500); return get('/')", 500, ['read ETIMEDOUT 925']],
    ["return axios.get('http://origin/slow')", 500, ['read ETIMEDOUT 70']],
    ["return call('origin', 'slow')", 500, ['connection lost: origin was unreachable for 3 s 4']],
  ])('%s, cut off at %i ms, ends with %j', async (body, fromMs, expected) => {
    expect(await simulate(body, cut('origin', fromMs))).toEqual(expected)
  })

  test.each([
    ["return cache.blPop('q', 0)", 'read ETIMEDOUT 40'],
    [
      "return (await open({ socket: { keepAliveInitialDelay: 5000 } })).blPop('q', 0)",
      'read ETIMEDOUT 15',
    ],
    ["await sleep(500); return cache.get('a')", 'read ETIMEDOUT 925'],
  ])('Redis: %s', async (command, expected) => {
    expect(await simulate(`const cache = await open(); ${command}`, cut('cache', 500))).toEqual([
      expected,
    ])
  })
})

describe('after a partition has healed', () => {
  test.each([
    ["return read('/note')", 100, ['processed', 'b 6']],
    ["return read('/slow')", 500, ['b 5']],
    ["return read('/body')", 500, ['ab 5']],
    ["return get('/slow')", 500, ['end 5']],
    [
      "return read('/watch', { signal: AbortSignal.timeout(800) }).catch((it) => it.name)",
      500,
      ['TimeoutError 1', 'closed 5'],
    ],
  ])('%s continues', async (body, fromMs, expected) => {
    expect(await simulate(body, cut('origin', fromMs, 5_000))).toEqual(expected)
  })

  test('a request whose connection timed out is never processed', async () => {
    expect(await simulate("return read('/note')", cut('origin', 100, 11_000))).toEqual([
      'fetch failed: UND_ERR_CONNECT_TIMEOUT 10',
    ])
  })

  test('a Redis command gets its reply on the same connection', async () => {
    const body = "const cache = await open(); await sleep(500); return cache.incr('n')"
    expect(await simulate(body, cut('cache', 500, 5_000))).toEqual(['1 7'])
  })
})

test.each([
  ["return read('/never')", ['fetch failed: UND_ERR_HEADERS_TIMEOUT 300']],
  ["return read('/stall')", ['terminated: UND_ERR_BODY_TIMEOUT 300']],
  ["return read('/ticks')", ['aaaab 800']],
  [
    "const it = await fetch('http://origin/large'); await sleep(400_000); return (await it.text()).length",
    ['5242881 400'],
  ],
  ["return get('/never')", []],
])('with a slow server, %s ends with %j', async (body, expected) => {
  expect(await simulate(body, [])).toEqual(expected)
})

test.each([
  ["return read('/slow')", 'origin', 5_000, 'fetch failed: ECONNRESET 60'],
  ["return read('/slow')", 'origin', 500_000, 'fetch failed: ETIMEDOUT 70'],
  [
    "await sleep(500); return read('/')",
    'origin',
    500_000,
    'fetch failed: UND_ERR_CONNECT_TIMEOUT 11',
  ],
  ["return (await open()).blPop('q', 0)", 'cache', 5_000, 'read ECONNRESET 30'],
])(
  '%s notices that %s has crashed silently for %i ms',
  async (body, target, restartAfterMs, expected) => {
    const crash: Fault = {
      kind: 'crash',
      target,
      when: { atMs: 500 },
      restartAfterMs,
      silent: true,
    }
    expect(await simulate(body, [crash])).toEqual([expected])
  },
)

describe('an eventually check at the end of a run', () => {
  async function judge(body: string, faults: Fault[], endMs: number) {
    const files = { 'app.ts': createApp(body), 'origin.ts': origin }
    const spec = createProgramSpec(
      files,
      "{ app: {}, origin: {}, cache: { component: { kind: 'cache' } } }",
      endMs,
    )
    const checks = `import { eventually } from 'orrery'
      export default [eventually('the work is done', (run) =>
        run.events('log').some(({ payload }) => /processed|OK/.test(JSON.stringify(payload))) ? undefined : { because: 'it is not' })]`
    const lab = { ...spec.lab, files: { ...spec.lab.files, 'checks.ts': checks } }
    const { result } = await runProgram(supervisor, { ...spec, lab, faults })
    const { judged, held } = result.checks[0]!
    return judged ? held : 'not evaluated'
  }

  // The attempts are at 0.2, 0.4, 0.8, 1.6, 3.2, and 6.4 s.
  test.each([
    ["return read('/note')", 4_000, 6_000, 'not evaluated'],
    ["return read('/note')", 4_000, 7_000, true],
    ["return read('/note')", 6_200, 6_000, false],
    [
      "return read('/note', { signal: AbortSignal.timeout(1000) }).catch(String)",
      4_000,
      6_000,
      false,
    ],
  ])('%s, with a partition until %i ms of %i', async (body, untilMs, endMs, expected) => {
    expect(await judge(body, cut('origin', 100, untilMs), endMs)).toBe(expected)
  })

  test('is not evaluated while a Redis command waits', async () => {
    const body = "const cache = await open(); await sleep(100); return cache.set('a', 'b')"
    expect(await judge(body, cut('cache', 250, 4_000), 6_000)).toBe('not evaluated')
  })
})
