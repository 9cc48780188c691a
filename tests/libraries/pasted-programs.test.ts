/** Runs code that was written for Node.js from a lab folder. */

import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { formatEventKind } from '../../app/model/trace/text/describe-event.ts'
import { readLabFolder } from '../../workers/cli/lab-folder/read-lab-folder.ts'
import { formatProblemLine } from '../../workers/cli/output/run-report.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'
import { pastedPrograms } from './pasted-programs.ts'
import { runProgram } from './run-program.ts'

const root = createSuiteFolder('orrery-pasted-')

async function run(
  files: Readonly<Record<string, string>>,
  services: object = { app: {} },
  env = {},
) {
  const folder = mkdtempSync(path.join(root, 'lab-'))
  const definition = `import { lab, scenario } from 'orrery'
    const main = scenario({ title: 'Main', about: 'No load.', endMs: 6_000, load: [] })
    export default lab({ env: ${JSON.stringify(env)}, services: ${JSON.stringify(services)}, scenarios: { main } })`
  for (const [name, text] of Object.entries({ ...files, '../lab.ts': definition })) {
    const file = path.join(folder, 'services', name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  const ignored: string[] = []
  const lab = readLabFolder(folder, (line) => ignored.push(line))
  const spec = { lab, variant: 'pattern', scenario: 'main', seed: 1, knobs: {} }
  return { ...(await runProgram(supervisor, spec)), spec, ignored }
}

test.each(pastedPrograms)('runs $title', async ({ files, services, output }) => {
  const { result, texts, ignored } = await run(files, services)
  expect(result).toMatchObject({ error: null, uncaught: [], remarks: [] })
  expect([...ignored, ...texts]).toEqual(output)
})

test('require loads a module once, when the call runs, and permits cycles', async () => {
  const { logs } = await run({
    'app.js': `const { log: print } = require('orrery')
      process.env.MODE = 'set'
      print(require('./lib/a') === require('./lib/a.js'), require('./lib/esm').name, typeof require('axios'))
      if (false) require('./lib/never')
      try { require('./lib/waits') } catch (error) { print(error.code) }`,
    'lib/a.js': "exports.early = 1; require('../b'); exports.late = 2",
    'b.js': "console.log(process.env.MODE, require('./lib/a'), require.main === module)",
    'lib/esm.ts': "import a, { late } from './a.js'\nexport const name = a.early + late",
    'lib/never.js': "console.log('never')",
    'lib/waits.mjs': 'await 1',
  })
  expect(logs).toMatchObject([
    { text: 'set { early: 1 } false', module: 'b.ts', line: 1 },
    { text: 'true 3 function', line: 3 },
    { text: 'ERR_REQUIRE_ASYNC_MODULE', line: 5 },
  ])
})

test('reports the obstacles of all files in one run', async () => {
  const files = {
    'app.js':
      "require('body-parser')\nrequire('./lib/a')\nrequire(process.env.PLUGIN)\nrequire('./a.json')",
    'lib/a.js': "console.log(__dirname)\nconsole.log(__dirname)\nrequire('ioredis')",
    'worker.js': "require('./lib/a')\nrequire('jsonwebtoken')",
  }
  const { result, spec } = await run(files, { app: {}, worker: {} })
  expect(formatProblemLine(result.error!, spec).split('\n')).toEqual(
    [
      /app\.js:1:.*express\.json/,
      /app\.js:3:.*literal name/,
      /lib\/a\.js:1:.*__dirname/,
      /lib\/a\.js:3:.*Use 'redis'/,
      /app\.js:4:.*module\.exports/,
      /worker\.js:2:.*Use 'jose'/,
    ].map((pattern) => expect.stringMatching(pattern)),
  )
})

test('still ignores build output and files that the lab does not use', async () => {
  const unused = [
    'app.js',
    'lib/a.js',
    'lib/b.js',
    'seed_data.js',
    'lib/oldCode.ts',
    '../naive/app.js',
  ]
  const { spec } = await run({
    'app.ts': "import './lib/a.js'\nimport './lib/b'",
    'lib/a.ts': '',
    'lib/b/index.ts': '',
    ...Object.fromEntries(unused.map((name) => [name, 'unused'])),
  })
  expect(Object.values(spec.lab.files)).not.toContain('unused')
})

test.each([
  [0, 'exit'],
  [1, 'crash'],
])('labels an exit with code %i as %s, and restarts the service', async (code, label) => {
  const { trace } = await run(
    { 'app.js': `setTimeout(() => process.exit(${code}), 4000)` },
    { app: { restartAfterMs: 100 } },
  )
  const kinds = Array.from({ length: trace.count }, (_, index) => formatEventKind(trace, index + 1))
  expect(kinds.filter((kind) => /exit|crash|restart/.test(kind))).toEqual([label, 'restart'])
})

test.each([
  [{ env: 'PORT=1' }, 'must be an object'],
  [{ env: { PORT: null } }, 'The variable PORT'],
  [{ args: '--fast' }, 'must be an array'],
])('rejects the options %j', async (options, message) => {
  expect((await run({ 'app.js': '' }, { app: options })).result.error?.message).toContain(message)
})

test.each(["require('dotenv').config()", 'process.loadEnvFile()'])(
  'warns that %s reads no file if a service has no env',
  async (code) => {
    const { result } = await run({ 'app.js': code })
    expect(result.remarks).toMatchObject([{ line: 1, message: expect.stringContaining('env: {') }])
  },
)

test('the env of a service takes precedence over that of the lab', async () => {
  const files = { 'app.js': 'console.log([process.env.A, process.env.B])' }
  expect((await run(files, { app: { env: { B: 3 } } }, { A: 1, B: 2 })).texts).toEqual([
    "[ '1', '3' ]",
  ])
})
