/** Verifies that errors, warnings, exports, and the stepper name the file and line of a module. */

import { describe, expect, test } from 'vitest'
import { writeTraceCsv } from '../../app/analysis/formats/run-csv.ts'
import { packTrace, unpackTrace } from '../../app/analysis/replay/trace-codec.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { ExecutingLineIndex } from '../../app/model/trace/indexes/executing-lines.ts'
import { TraceReader } from '../../app/model/trace/reader.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createProgramSpec, runProgram } from './run-program.ts'

/** Puts `code` on line 3 of `lib/b.ts`, whose range follows that of `lib/a.ts`. */
function run(code: string, host: 'simulation' | 'threads' = 'simulation') {
  const files = {
    'app.ts': "import { handle } from 'orrery'\nimport './lib/b.ts'\nhandle('go', () => 1)",
    'lib/a.ts': '\n\n\n\n',
    'lib/b.ts': `import { call, db, handle, log } from 'orrery'\n\n${code}\n`,
  }
  const services = `{ app: { database: ${code.includes('db.')} } }`
  return runProgram(supervisor, { ...createProgramSpec(files, services), host })
}
const findRow = (trace: TraceReader, kind: number) =>
  Array.from({ length: trace.count }, (_, i) => i + 1).find((row) => trace.kind(row) === kind)!
const location = { file: 'lib/b.ts', line: 3 }

describe.each(['simulation', 'threads'] as const)('%s', (host) => {
  test.each<[string, RegExp]>([
    ['await new Promise(() => {})', /the await at lib\/b.ts:3/],
    ["await db.migrate('create tabel a ()')", /migration at lib\/b.ts:3/],
    ["await db.query('select nothing')", /"nothing" does not exist/],
    ['await call(1)', /call\(\)/],
  ])('locates the error of %s', async (code, message) => {
    const { result } = await run(code, host)
    expect(result.error).toMatchObject({ ...location, message: expect.stringMatching(message) })
  })

  test.each(["await db.query('listen news')", 'clearImmediate(setTimeout(() => {}))'])(
    'locates the warning of %s',
    async (code) => {
      expect((await run(code, host)).result.remarks).toMatchObject([location])
    },
  )

  test('locates an uncaught error in the result and in the trace', async () => {
    const { result, trace } = await run("setTimeout(() => { throw new Error('late') })", host)
    expect(result.error).toMatchObject(location)
    const row = findRow(trace, EventKind.uncaught)
    expect([trace.module(row), trace.line(row)]).toEqual(['lib/b.ts', 3])
  })
})

test('locates an infinite loop', async () => {
  const { error } = (await run('while (true) {}')).result
  expect(error).toMatchObject(location)
  expect(error?.message).toContain('infinite loop at line 3 of lib/b.ts')
})

test("attributes an error in a library's timer to the line that called the library", async () => {
  const code = `import { timeout } from 'cockatiel'; timeout(5, 'aggressive').execute(() => new Promise(() => {}))`
  const { error } = (await run(code)).result
  expect(error).toMatchObject({ ...location, code: 'uncaught' })
})

test("locates an error in the file of a service's version", async () => {
  const files = {
    'app.ts': "import { handle } from 'orrery'\nhandle('go', () => 1)",
    'app@v2.ts': "import { db } from 'orrery'\n\nawait db.query('select nothing')",
  }
  const spec = createProgramSpec(files, '{ app: { database: true, startMs: 1 } }')
  const faults = [{ kind: 'start', service: 'app', atMs: 50, version: 'v2' } as const]
  const { result } = await runProgram(supervisor, { ...spec, faults })
  expect(result.error).toMatchObject({ file: 'app@v2.ts', line: 3 })
})

test('names both files if a method has two handlers', async () => {
  const { result } = await run("handle('go', () => 2)")
  expect(result.error).toMatchObject({ file: 'app.ts', line: 3 })
  expect(result.error?.message).toContain('replaces the handler at line 3 of lib/b.ts')
})

test('the stepper, a saved trace, and an export find the module', async () => {
  const { trace } = await run("log('here')")
  const row = findRow(trace, EventKind.log)
  const lines = new ExecutingLineIndex(trace)
  lines.extend(trace.count)
  expect(lines.at(trace.instance(row), row)).toMatchObject(location)
  expect(lines.findInFile('lib/b.ts', row)).toMatchObject(location)
  expect(lines.findInFile('app.ts', row)).toBeNull()
  const saved = new TraceReader()
  unpackTrace(packTrace(trace)!, saved)
  expect([saved.module(row), saved.line(row)]).toEqual(['lib/b.ts', 3])
  const csv = [...writeTraceCsv(trace)].join('').split(/\r?\n/)
  expect(csv[0]).toMatch(/,line,value,payload,module$/)
  expect(csv[row]).toMatch(/,3,0,.*here.*,lib\/b.ts$/)
})

test('the fingerprint does not depend on the lines of modules', async () => {
  const [first, moved] = [await run("log('here')"), await run("\n\nlog('here')")]
  expect(moved.result.fingerprint).toBe(first.result.fingerprint)
})
