import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { formatMeter } from '../support/metered-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createProgramSpec, runProgram } from './run-program.ts'

const imports = `import { serve } from '@hono/node-server'
import { call, db, handle, log, platform, publish, sleep, work } from 'orrery'
import { Pool } from 'pg'
`
const stopWorker = "await platform.stop('worker', { drainMs: 900 })"

interface Setup extends Pick<RunSpec, 'host' | 'faults'> {
  /** Runs once in the service `app`, when the worker is ready. */
  readonly driver?: string
  readonly options?: string
}

/** Returns the log, with an entry for each stop or crash of the worker. */
async function run(worker: string, { driver = stopWorker, options = '', ...rest }: Setup = {}) {
  const files = {
    'worker.ts': `${imports}handle('ping', () => {})\n${worker}`,
    'app.ts': `${imports}handle('slow', () => sleep(50))
      const get = () => fetch('http://worker-1:3000/').then((it) => it.text(), (it) => it.cause.code).then(log)
      handle('go', async (n) => { if (n === 1) { await call('worker', 'ping').catch(() => {}); ${driver} } })`,
  }
  const spec = createProgramSpec(files, `{ app: {}, worker: { ${options} } }`)
  const definition = spec.lab.files['lab.ts']!.replace('1_500', '4_000')
  const lab = { ...spec.lab, files: { ...spec.lab.files, 'lab.ts': definition } }
  const { trace, result, texts } = await runProgram(supervisor, { ...spec, lab, ...rest })
  const events: string[] = []
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (kind === EventKind.log) events.push(String(trace.payload(row)))
    else if (kind === EventKind.stop) events.push(`stop: ${trace.payload(row)}`)
    else if (kind === EventKind.crash) events.push(`crash: ${trace.payload(row)}`)
  }
  return { events, texts, error: result.error?.message }
}

describe.each(['simulation', 'threads'] as const)('on the %s host', (host) => {
  test('finishes a request, refuses the next one, and exits', async () => {
    const { events, error } = await run(
      `let finish
      handle('finish', () => finish(new Response('finished', { headers: { connection: 'close' } })))
      handle('hasRequest', () => finish !== undefined)
      const server = serve({ fetch: () => new Promise((resolve) => { finish = resolve }) })
      handle('isListening', () => server.listening)
      process.once('SIGTERM', () => server.close(() => { process.exit(0); log('too late') }))`,
      {
        host,
        driver: `get()
          while (!(await call('worker', 'hasRequest'))) await sleep(1)
          platform.stop('worker', { drainMs: 3000 })
          while (await call('worker#1', 'isListening')) await sleep(1)
          await get()
          await call('worker#1', 'finish').catch(() => {})`,
      },
    )
    expect(error).toBeUndefined()
    expect(events.toSorted()).toEqual(['ECONNREFUSED', 'finished', 'stop: exited with code 0'])
  })

  test('exits when the listener has nothing left to wait for', async () => {
    const { events } = await run(
      `setInterval(() => {}, 10).unref()
      process.on('exit', (code) => log('exit', code)).on('SIGTERM', async (signal) => {
        await sleep(5)
        await call('app', 'slow', {}, { signal: AbortSignal.timeout(5000) })
        await work(5)
        await publish('left', {})
        log(signal)
      })`,
      { host, driver: stopWorker.replace('900', '3000') },
    )
    expect(events).toEqual(['SIGTERM', 'exit 0', 'stop: no requests were in flight'])
  })

  test('crashes on an unhandled error', async () => {
    const { events, error } = await run(
      "handle('save', () => { Promise.reject(new Error('lost')); return sleep(50) })",
      {
        host,
        driver: "await call('worker', 'save').catch(({ code }) => log(code))",
      },
    )
    expect(events).toEqual(['crash: unhandled Error: lost', 'lost'])
    expect(error).toBe('Error: lost (this unhandled error crashed the instance)')
  })
})

test.each([
  ['setInterval(() => {}, 100)', 'a timer'],
  ['serve({ fetch: () => new Response() })', 'the HTTP server'],
  ['await new Pool().connect()', 'a pg client'],
])('kills an instance that leaves %s behind', async (code, handle) => {
  const { events } = await run(`process.on('SIGTERM', () => {}).on('exit', log)\n${code}`, {
    options: 'database: true',
  })
  expect(events).toEqual([`stop: killed after drainMs, because ${handle} kept it running`])
})

test('waits for the queries of a metered listener, and delivers the signal after a pause', async () => {
  const { events } = await run(
    `const pool = new Pool()
    process.on('SIGTERM', async () => {
      log(performance.now())
      await db.query('select 1')
      await pool.query('select 1')
      await pool.end()
      log('flushed')
    })`,
    {
      options: `database: true, meter: ${formatMeter({})}`,
      driver: `await sleep(150); ${stopWorker}`,
      faults: [{ kind: 'pause', target: 'worker', fromMs: 300, untilMs: 500 }],
    },
  )
  expect(events).toEqual(['500', 'flushed', 'stop: no requests were in flight'])
})

test.each([
  ['process.exit(0)', 'stop: exited with code 0'],
  ['server.close(() => process.exit(2)).closeAllConnections()', 'stop: exited with code 2'],
])('%s breaks a request in flight', async (code, exit) => {
  const { events } = await run(
    `const server = serve({ fetch: () => sleep(500).then(() => new Response()) })
    process.on('SIGTERM', () => ${code})`,
    { driver: `get(); await sleep(10); ${stopWorker}` },
  )
  expect(events.toSorted()).toEqual(['UND_ERR_SOCKET', exit])
})

test('restarts an instance that exits outside a planned stop', async () => {
  const code = "log('started'); if (Date.now() % 1000 === 0) process.exit(3)"
  const { events, error } = await run(code, { options: 'restartAfterMs: 10', driver: '' })
  expect([error, ...events]).toEqual([undefined, 'started', 'crash: exited with code 3', 'started'])
})

const listen = (event: string, rest = ''): string =>
  `process.on('${event}', (error, origin) => { log('${event} ' + error.message + (origin?.length ? origin : '')); ${rest} });`
const [throws, rejects] = ['', 'async'].map(
  (kind) => `setTimeout(${kind} () => { throw new Error('a') })`,
)

test.each([
  throws,
  rejects,
  listen('uncaughtException') + rejects,
  listen('uncaughtExceptionMonitor') + throws,
  listen('unhandledRejection') + throws,
  listen('unhandledRejection') + listen('uncaughtException') + rejects,
  listen('unhandledRejection', 'throw error') + rejects,
  listen('uncaughtException', 'process.exit(4)') + throws,
  "process.exitCode = 5; try { for (;;) process.exit() } finally { log('finally') }",
])('logs the same as Node.js for %s', async (code) => {
  const program = `process.on('exit', (code) => log('exit ' + code))
    setTimeout(() => setTimeout(() => process.exit(9), 20)); ${code}`
  const real = spawnSync(process.execPath, ['-e', `const { log } = console; ${program}`])
  const { texts } = await run(program, { driver: '' })
  expect(texts).toEqual(String(real.stdout).trim().split('\n'))
})
