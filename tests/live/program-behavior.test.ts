// @module-tag real-time
/** An outside program streams, pauses, and stops as a service of the lab does. */

import { mkdtempSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, type TestContext, test } from 'vitest'
import { requiresPosix } from '../support/prerequisites.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'
import { replayProgramRun, runProgram, selectProgram } from './run-program.ts'

const reader = `import { createServer } from 'node:http'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { handle } from 'orrery'

let onReleased
const released = new Promise((resolve) => (onReleased = resolve))
function* createBlocks() {
  for (;;) yield 'x'.repeat(65_536)
}
createServer((request, response) => {
  pipeline(Readable.from(createBlocks()), response).catch(() => onReleased('released'))
}).listen(3000)

const get = (path) => fetch('http://feed:3000' + path)
const read = async (path) => (await get(path)).text()
handle('read', ({ path }) => read(path))
handle('upload', async () => {
  const post = (path, signal) => {
    const { readable, writable } = new TransformStream()
    const writer = writable.getWriter()
    writer.write(new TextEncoder().encode('a')).catch(() => {})
    const options = { method: 'POST', body: readable, duplex: 'half', signal }
    return { writer, response: fetch('http://feed:3000' + path, options) }
  }
  const echo = post('/echo')
  const response = await echo.response
  await echo.writer.write(new TextEncoder().encode('b'))
  await echo.writer.close()
  const text = await response.text()
  const failure = await post('/upload', AbortSignal.timeout(500)).response.catch(({ name }) => name)
  return [text, failure, await read('/unsubscribed')].join()
})
handle('stream', async () => {
  const events = (await get('/events')).body.getReader()
  const { value } = await events.read()
  await events.cancel()
  return [
    new TextDecoder().decode(value).trim(),
    await read('/unsubscribed'),
    (await read('/large')) === 'é'.repeat(50_000),
    await (await get('/cut')).text().catch((error) => error.message),
    await read('/relay'),
    await released,
  ].join()
})`

const suiteFolder = createSuiteFolder('orrery-program-test-')

interface Experiment {
  readonly method: string
  /** The fields of the load, and the faults, as code. */
  readonly load: string
  readonly faults?: string
  readonly feed?: string
  readonly expected: string
}

async function judge(context: TestContext, experiment: Experiment) {
  const { method, load, faults = '', feed = '{}', expected } = experiment
  const folder = mkdtempSync(path.join(suiteFolder, 'test-'))
  const lab = path.join(folder, 'lab')
  writeFiles(lab, {
    'lab.ts': `import { burst, lab, pause, scenario, stop } from 'orrery'
export default lab({
  services: { reader: {}, feed: ${feed} },
  scenarios: {
    main: scenario({
      title: 'Main', about: 'One client.', endMs: 4000, faults: [${faults}],
      load: [burst({ to: 'reader', method: '${method}', size: 1, ${load} })],
    }),
  },
})`,
    'services/reader.ts': reader,
    'services/feed.ts': `import { createServer } from 'node:http'
createServer((request, response) => response.end(${JSON.stringify(expected)})).listen(3000)`,
    'checks.ts': `import { always } from 'orrery'
export default [
  always('the result is right', (run) => {
    const [{ event, result, outcome }] = run.requests('${method}')
    const isRight = result === ${JSON.stringify(expected)}
    return isRight ? [] : [{ event, because: JSON.stringify({ result, outcome }) }]
  }, { role: 'invariant' }),
]`,
  })
  const file = path.join(folder, 'run.orrery')
  const { verdict } = await runProgram(context, selectProgram('feed'), 'run', lab, '--save', file)
  expect(await replayProgramRun(file)).toBe('identical')
  return verdict
}

const read = (route: string, startMs: number): Pick<Experiment, 'method' | 'load'> => ({
  method: 'read',
  load: `startMs: ${startMs}, payload: () => ({ path: '${route}' })`,
})

describe.runIf(requiresPosix())(
  'an outside program',
  { timeout: 240_000, concurrent: true },
  () => {
    const slow = { tags: ['slow'] }
    const passed = { result: 'passed' }

    test('sends and receives streams, and notices when they end early', slow, async (context) => {
      const expected = 'data: first,unsubscribed,true,terminated,relayed,released'
      expect(await judge(context, { method: 'stream', load: 'startMs: 100', expected })).toEqual(
        passed,
      )
    })

    test(
      'receives an upload as it is written, and notices if it is aborted',
      slow,
      async (context) => {
        const expected = 'ab,TimeoutError,unsubscribed'
        expect(await judge(context, { method: 'upload', load: 'startMs: 100', expected })).toEqual(
          passed,
        )
      },
    )

    test('does not run during a pause', slow, async (context) => {
      const faults = "pause('feed').from(500).until(3000)"
      const experiment = { ...read('/gap', 3100), faults, expected: 'paused' }
      expect(await judge(context, experiment)).toEqual(passed)
    })

    test('finishes a request after SIGTERM', slow, async (context) => {
      const faults = "stop('feed', { drainMs: 2900 }).at(1000)"
      const experiment = { ...read('/shutdown', 100), faults, expected: 'drained' }
      expect(await judge(context, experiment)).toEqual(passed)
    })

    test('gets no verdict if it does not connect to its database', slow, async (context) => {
      const experiment = { ...read('/unsubscribed', 100), expected: 'unsubscribed' }
      const load = `${experiment.load}, everyMs: 500`
      expect(
        await judge(context, { ...experiment, load, feed: '{ database: true }' }),
      ).toMatchObject({
        result: 'withheld',
        reason: expect.stringContaining("did not connect to Orrery's database"),
      })
    })
  },
)
