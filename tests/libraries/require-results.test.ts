/** Compares what `require` returns in a service with the real packages and Node.js modules. */

import { execFileSync } from 'node:child_process'
import { beforeAll, expect, test } from 'vitest'
import { builtinModules, findBuiltinModule } from '../../app/model/protocol/builtin-modules.ts'
import { bundledPackages, listPackageSpecifiers } from '../../app/model/sdk/libraries.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createProgramSpec, runProgram } from './run-program.ts'

interface Shape {
  readonly type: string
  readonly default: string
  /** The type of each enumerable property. */
  readonly members: Record<string, string>
}

const bundled = bundledPackages.flatMap(listPackageSpecifiers)
/** These are subsets of the real modules. The `redis` package is not installed. */
const subsets = [...Object.keys(builtinModules), 'buffer', 'events', 'stream'].filter(
  (name) => !findBuiltinModule(name)?.isInternal && !/^(orrery|redis)/.test(name),
)
const names = [...bundled, ...subsets]

const program = `function report(name, value) {
  const keys = Object.keys(value).filter((key) => !/^(_|default$|module.exports$)/.test(key))
  const members = Object.fromEntries(keys.map((key) => [key, typeof value[key]]))
  const main = value.default === value ? 'itself' : typeof value.default
  const text = JSON.stringify([name, { type: typeof value, default: main, members }])
  for (const part of text.match(/.{1,5000}/g)) console.log('>' + part)
  console.log('>;')
}
${names.map((name) => `report('${name}', require('${name}'))`).join('\n')}`

function parseShapes(lines: readonly string[]): Record<string, Shape> {
  const parts = lines.filter((line) => line.startsWith('>')).map((line) => line.slice(1))
  const reports = parts.join('').split(';').filter(Boolean)
  return Object.fromEntries(reports.map((text) => JSON.parse(text)))
}

async function collectLogs(code: string): Promise<string[]> {
  const files = { 'app.ts': `import { handle } from 'orrery'\nhandle('go', () => {})\n${code}` }
  const { result, texts } = await runProgram(supervisor, createProgramSpec(files))
  expect(result.error).toBeNull()
  return texts
}

let real: Record<string, Shape>
let simulated: Record<string, Shape>
beforeAll(async () => {
  const options = { cwd: repositoryRoot, encoding: 'utf8', input: program, stdio: 'pipe' } as const
  real = parseShapes(execFileSync(process.execPath, ['-'], options).split('\n'))
  simulated = parseShapes(await collectLogs(program))
})

test.each(bundled)('%s has the exports of the real package', (name) => {
  expect(simulated[name]).toEqual(real[name]!)
})

test.each(subsets)('%s has the type of the real module', (name) => {
  const { members, ...shape } = simulated[name]!
  expect(real[name]).toMatchObject(shape)
  // The members of a Node.js module depend on the version that runs this test.
  const shared = Object.entries(members).filter(([key]) => key in real[name]!.members)
  expect(real[name]!.members).toMatchObject(Object.fromEntries(shared))
})

test('ws has its servers and states on the class', () => {
  const { Server, WebSocketServer, WebSocket, OPEN, CLOSED } = real.ws!.members
  expect(simulated.ws!.members).toMatchObject({ Server, WebSocketServer, WebSocket, OPEN, CLOSED })
})

test('the default import of ws has no server, as in Node.js', async () => {
  const code = "import WebSocket from 'ws'\nconsole.log(typeof WebSocket.Server, WebSocket.OPEN)"
  expect(await collectLogs(code)).toEqual(['undefined 1'])
})
