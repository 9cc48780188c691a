/** Verifies that services can import modules and libraries, and use enums and namespaces. */

import { describe, expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createProgramSpec, runProgram } from './run-program.ts'

const sdk = "import { handle, log, sleep } from 'orrery';"
const run = (files: Record<string, string>, extra: Partial<RunSpec> = {}, services?: string) =>
  runProgram(supervisor, { ...createProgramSpec(files, services), ...extra })
async function collectLogs(files: Record<string, string>, extra: Partial<RunSpec> = {}) {
  const { result, texts } = await run(files, extra)
  expect(result.error).toBeNull()
  return texts
}

describe('modules', () => {
  test.each(['simulation', 'threads'] as const)('link every kind of import (%s)', async (host) => {
    const files = {
      'app.ts': `${sdk}
        import greet, { first, Shape, second as renamed } from './lib/a.ts'
        import * as all from './lib'
        import './lib/effect.js'
        import pLimit from 'p-limit'
        const shape: Shape = { sides: 3 }
        log(greet(), first, renamed, shape.sides, Object.keys(all).sort().join(), all.nested.deep)
        handle('go', (n) => pLimit(1)(async () => { await sleep(1); log(n) }))`,
      'lib/a.ts': `import { log, sleep } from 'orrery'
        export interface Shape { sides: number }
        await sleep(1)
        log('a')
        export const first = 1, second = 2
        export default function greet() { return 'hello' }`,
      'lib/index.ts': `export * from './a'
        export * as nested from './sub/deep.ts'
        export { default as hello } from './a.ts'
        export { type Shape } from './a.ts'
        export function then() {}`,
      'lib/sub/deep.ts': "import { first } from '../a.ts'\nexport const deep = first + 10",
      'lib/effect.ts': "import { log } from 'orrery'\nlog('effect')",
      'lib/unused.ts': 'this is not TypeScript',
    }
    expect(await collectLogs(files, { host })).toEqual([
      'a',
      'effect',
      'hello 1 2 3 first,hello,nested,second,then 11',
      ...['1', '2', '3'],
    ])
  })

  const stateful = {
    'app.ts': `${sdk} import { count, EventEmitter } from './lib/state.ts'
      handle('go', () => { process.env.N += 'x'; log(count(), ++EventEmitter.defaultMaxListeners - 10, process.env.N) })`,
    'lib/state.ts': `export { EventEmitter } from 'node:events'
      let calls = 0
      process.env.N ??= ''
      export const count = () => ++calls`,
  }

  test('have separate state in each instance', async () => {
    const { texts } = await run(stateful, {}, '{ app: { replicas: 2 } }')
    expect(texts).toEqual(['1 1 x', '1 1 x', '2 2 xx'])
  })

  test('lose their state in a crash', async () => {
    const faults = [
      { kind: 'crash', target: 'app', when: { atMs: 350 }, restartAfterMs: 10 } as const,
    ]
    expect(await collectLogs(stateful, { faults })).toEqual(['1 1 x', '2 2 xx', '1 1 x'])
  })

  test('are replaced by edited code', async () => {
    const files = {
      'app.ts': `${sdk} import { name } from './lib/name.ts'; log(name); handle('go', () => 1)`,
      'lib/name.ts': "export const name = 'shipped'",
    }
    expect(await collectLogs(files)).toEqual(['shipped'])
    const code = { 'lib/name.ts': "export const name = 'edited'" }
    expect(await collectLogs(files, { code })).toEqual(['edited'])
  })

  test('appear in stack traces and in the line column', async () => {
    const { logs } = await run({
      'app.ts': `${sdk} import { report } from './lib/a.ts'\nreport()\nhandle('go', () => 1)`,
      'lib/a.ts':
        "import { log } from 'orrery'\n\nexport const report = () => log(new Error('x').stack)",
    })
    expect(logs[0]!.text).toBe('Error: x\n    at report (lib/a.ts:3)\n    at app.ts:2')
    expect(logs[0]).toMatchObject({ module: 'lib/a.ts', line: 3 })
  })

  const module = { 'lib/a.ts': 'export const a = 1' }
  test.each<[string, Record<string, string>, string, number, RegExp]>([
    ["import './lib/b.ts'", module, 'app.ts', 2, /cannot find '.\/lib\/b.ts'.*: lib\/a.ts\./],
    ["import '../lab.ts'", {}, 'app.ts', 2, /cannot find '..\/lab.ts'.*no modules yet/],
    ["import './app.ts'", { 'other.ts': '' }, 'app.ts', 2, /is a service file and not a module/],
    ["import { b } from './lib/a.ts'; b()", module, 'app.ts', 2, /has no export named `b`/],
    ["import { toString } from './lib/a.ts'; toString()", module, 'app.ts', 2, /no export named/],
    ["import a from './lib/a.ts'; a()", module, 'app.ts', 2, /has no default export/],
    ["import { nope } from 'zod'; nope()", {}, 'app.ts', 2, /'zod' has no export named `nope`/],
    ["import fastify from 'fastify'", {}, 'app.ts', 2, /'fastify' is not av.*'hono'.*--service/],
    ["import 'hono/jsx'", {}, 'app.ts', 2, /'hono\/jsx' is not available.*hono\/cookie/],
    ["import 'orrery:global'", {}, 'app.ts', 2, /'orrery:global' is not available/],
    ["import './lib/a.ts'", { 'lib/a.ts': '\n\nconst x = (' }, 'lib/a.ts', 3, /line 3/],
    ["import './lib/a.ts'", { 'lib/a.ts': "\nthrow new Error('no')" }, 'lib/a.ts', 2, /no/],
    [
      "import './lib/a.ts'",
      { 'lib/a.ts': "import './b.ts'", 'lib/b.ts': "\n\nimport './a.ts'" },
      'lib/b.ts',
      3,
      /circular imports.*lib\/a.ts → lib\/b.ts → lib\/a.ts/,
    ],
    [
      "import './lib/a.ts'",
      { 'lib/a.ts': 'export let n\nexport const set = () => { n = 1 }' },
      'lib/a.ts',
      2,
      /`n` is exported and reassigned/,
    ],
  ])('report the location of a mistake: %s (%#)', async (source, others, file, line, message) => {
    const { result } = await run({ 'app.ts': `\n${source}`, ...others })
    expect(result.error).toMatchObject({ file, line, message: expect.stringMatching(message) })
  })
})

describe('TypeScript', () => {
  test('compiles enums, namespaces, and parameter properties, and keeps their lines', async () => {
    const { logs, result } = await run({
      'app.ts': `${sdk} import { Color, Units } from './lib/types.ts'
        enum State { Open, Closed = 5, Half }
        class Point {
          constructor(private x: number, readonly y = 2) {
            log(\`\${this.x}
\${y}\`)
          }
        }

        new Point(1)
        log(State.Half, State[5], Color.Red, Units.kilo)
        handle('go', () => 1)`,
      'lib/types.ts': `export const enum Color { Red = 'red' }
        export namespace Units { export const kilo = 1000 }`,
    })
    expect(result.error).toBeNull()
    expect(logs.map(({ text, line }) => [text, line])).toEqual([
      ['1\n2', 5],
      ['6 Closed red 1000', 11],
    ])
  })

  test.each([
    'const a = 1\n\n@sealed\nclass A {}',
    'enum E { a }\n\n@sealed\nclass A { constructor(private a: number) {} }',
    'class A {\n  constructor(\n    @Inject() private a: number) {} }',
    'class A {\n\n  run(@Body() a: number) {} }',
  ])('rejects decorators at their line (%#)', async (source) => {
    const { result } = await run({ 'app.ts': source })
    expect(result.error?.message).toMatch(/^app.ts, line 3: decorators are not supported/)
  })
})

describe('context', () => {
  test("attributes a library's timer to the learner's line", async () => {
    const { trace, result } = await run({
      'app.ts': `${sdk} import pRetry from 'p-retry'
        handle('go', async () => {
          const fail = (attempt) => { if (attempt < 2) throw new Error('again') }
          await pRetry(fail, { minTimeout: 5 })
        })`,
    })
    expect(result.error).toBeNull()
    const rows = Array.from({ length: trace.count }, (_, i) => i + 1)
    const timers = rows.filter((row) => trace.kind(row) === EventKind.timer)
    expect(timers.map((row) => trace.line(row))).toEqual([4, 4, 4])
  })

  test('attributes queued tasks and lazy thenables to their own request', async () => {
    const { logs } = await run({
      'app.ts': `${sdk} import PQueue from 'p-queue'
        const queue = new PQueue({ concurrency: 1 })
        const gate = sleep(900)
        const lazy = (n) => ({ then(resolve) { log(n); resolve() } })
        handle('go', async (n) => {
          log(n)
          await queue.add(async () => { log(n); await sleep(150) })
          await gate
          await Promise.all([lazy(n), lazy(n)])
          await lazy(n)
          return lazy(n)
        })`,
    })
    expect(logs).toHaveLength(18)
    expect(new Set(logs.map(({ text, request }) => `${text} ${request}`)).size).toBe(3)
    expect(new Set(logs.map(({ request }) => request)).size).toBe(3)
  })

  test('carries AsyncLocalStorage across every kind of wait', async () => {
    const files = {
      'app.ts': `import { db, handle, log, sleep } from 'orrery'
        import { AsyncLocalStorage } from 'node:async_hooks'
        const storage = new AsyncLocalStorage()
        const read = () => storage.getStore() ?? '-'
        handle('go', async (n) => {
          const seen = await storage.run(n, async () => [
            await sleep(150).then(read),
            read(),
            await new Promise((resolve) => setTimeout(() => resolve(read()), 150)),
            await new Promise((resolve) => process.nextTick(() => resolve(read()))),
            await db.transaction(async () => read()),
            storage.exit(read),
          ])
          seen.push(read())
          storage.enterWith('e')
          await sleep(1)
          log([...seen, read()].join(''))
        })`,
    }
    const { texts } = await run(files, {}, "{ app: { database: 'app' } }")
    expect(texts).toEqual(['11111--e', '22222--e', '33333--e'])
  })

  test('ends an infinite chain of ticks', async () => {
    const { result } = await run({
      'app.ts': `${sdk} handle('go', () => 1)\nconst spin = () => process.nextTick(spin)\nspin()`,
    })
    expect(result.error).toMatchObject({ code: 'uncaught', file: 'app.ts', line: 2 })
  })

  test('leaves process undefined for a single file that tests for it', async () => {
    const source = `${sdk} log(typeof process); handle('go', () => 1)`
    expect(await collectLogs({ 'app.ts': source })).toEqual(['undefined'])
  })
})
