/** Each program has the result that `real-servers.test.ts` confirms, or the run warns. */

import { expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { blockingPrograms } from './blocking-programs.ts'
import { databasePrograms, overlappingPrograms } from './database-programs.ts'
import { disconnectPrograms } from './disconnect-programs.ts'
import { eventLoopPrograms } from './event-loop-programs.ts'
import { httpPrograms } from './http-programs.ts'
import { createSpec } from './program-spec.ts'
import { streamPrograms } from './stream-programs.ts'

async function simulate(spec: RunSpec) {
  const { result, logs } = await runProgram(supervisor, spec)
  const text = logs.findLast(({ instance }) => instance === 'api')?.text
  return { run: result, value: text === undefined ? undefined : JSON.parse(text) }
}

const programs = [
  ...overlappingPrograms,
  ...databasePrograms,
  ...eventLoopPrograms,
  ...streamPrograms,
  ...httpPrograms,
  ...disconnectPrograms,
  ...blockingPrograms,
]

test.each(programs)('$title', async (program) => {
  const { run, value } = await simulate(createSpec(program))
  expect(run).toMatchObject({ error: null, uncaught: [] })
  const warnings = run.remarks.map(({ message }) => message)
  if (program.warning) expect(warnings).toContainEqual(expect.stringMatching(program.warning))
  else expect({ value, warnings }).toEqual({ value: program.result, warnings: [] })
  if (program.keepsResult) expect(value).toEqual(program.result)
})

const idle = { title: '', result: null, services: { api: 'const run = () => 1' } }

test('a busy loop recommends blocking work', async () => {
  const api = 'function run() { for (const end = Date.now() + 5; Date.now() < end; ); }'
  const { run } = await simulate(createSpec({ ...idle, services: { api } }))
  expect(JSON.stringify(run)).toContain('await work(50, { blocking: true })')
})

test('a pause that outlasts blocking work delays its caller', async () => {
  const api = 'const run = () => work(100, { blocking: true }).then(() => performance.now())'
  const faults = [{ kind: 'pause', target: 'api', fromMs: 550, untilMs: 900 } as const]
  const spec = { ...createSpec({ ...idle, services: { api } }), faults }
  expect((await simulate(spec)).value).toBe(900)
})

test.each([
  ['call', "call('web', 'now')"],
  ['publish', "publish('news', {}).then(() => call('web', 'received'))"],
  ['db.query', "db.query('select 1').then(() => call('web', 'now'))"],
])('%s waits for blocking work that has begun', async (_, send) => {
  const sdk = "import { call, db, publish, subscribe } from 'orrery'; import 'pg' // from 'pg'\n"
  const web = `${sdk}let receivedMs
    subscribe('news', () => { receivedMs = performance.now() })
    handle('now', () => performance.now())
    handle('received', () => delay(50).then(() => receivedMs))`
  const api = `${sdk}const run = async () => (await Promise.all([work(300, { blocking: true }), ${send}]))[1]`
  const { run, value } = await simulate(createSpec({ ...idle, services: { api, web } }))
  expect(run).toMatchObject({ error: null, uncaught: [] })
  expect(value).toBeGreaterThan(800)
})

test('a crash during blocking work withdraws a statement, and releases its locks', async () => {
  const api = `import pg from 'pg'
    const client = new pg.Client()
    await client.connect()
    await client.query('create table if not exists seats (id int primary key)')
    if (Date.now() % 60_000 > 600) {
      console.log((await client.query('insert into seats values (1) on conflict do nothing')).rowCount)
    }
    async function run() {
      await client.query('begin')
      await client.query('insert into seats values (1)')
      await Promise.all([work(500, { blocking: true }), client.query('commit')])
    }`
  const faults = [
    { kind: 'crash', target: 'api', when: { atMs: 800 }, restartAfterMs: 100 } as const,
  ]
  expect((await simulate({ ...createSpec({ ...idle, services: { api } }), faults })).value).toBe(1)
})

test('an exit during blocking work is refused at the line of the work', async () => {
  const api = 'function run() {\nwork(100, { blocking: true })\nprocess.exit(1) }'
  const { run } = await simulate(createSpec({ ...idle, services: { api } }))
  expect(run.error).toMatchObject({
    line: 2,
    message: expect.stringMatching(/exit while its block/),
  })
})

test.each([
  ["stop('api').at(900, { drainMs: 5000 })", /stop\(\)\.at\(\) takes 1 .*stop\('web', \{ drainMs/],
  ["crash('api', { restartAfterMs: 5 }).at(900)", /crash\(\) takes 1 .*options last/],
  ["partition('api', 'api').from(900, 950).until(990)", /partition\(\)\.from\(\) .* 950/],
])('rejects the extra argument in %s', async (fault, message) => {
  const spec = createSpec(idle)
  const definition = spec.lab.files['lab.ts']!.replace('scenario }', 'scenario, stop }')
  const files = { ...spec.lab.files, 'lab.ts': definition.replace('[] }', `[${fault}] }`) }
  const { run } = await simulate({ ...spec, lab: { ...spec.lab, files } })
  expect(run.error).toMatchObject({
    file: expect.stringMatching(/lab\.ts$/),
    line: 3,
    message: expect.stringMatching(message),
  })
})
