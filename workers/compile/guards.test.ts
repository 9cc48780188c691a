import { expect, test } from 'vitest'
import { CompiledServiceHarness } from './test-harness.ts'

const head = "import { handle, log, sleep } from 'orrery'\n"

async function run(body: string, configure: (harness: CompiledServiceHarness) => void = () => {}) {
  const harness = new CompiledServiceHarness()
  configure(harness)
  await harness.start(`${head}handle('go', async (n) => {\n${body}\n})`)
  await harness.sendRequests(2, 'go')
  return { errors: harness.errors, logged: harness.logged.map(([value]) => value) }
}

// Each loop is on line 3. The second request does not loop and must still be served.
const loops = [
  'if (n === 1) while (true) {}',
  'if (n === 1) while (true);',
  'if (n === 1) for (;;);',
  'if (n === 1) for (;;) { }',
  'if (n === 1) do n++; while (true)',
  'if (n === 1) do { n++ } while (true)',
  'if (n === 1) label: for (;;) continue label',
  'if (n === 1) label: for (;;) { for (const x of [1, 2]) continue label }',
  'if (n === 1) for (const x of (function* () { for (;;) yield 1 })()) { }',
  'if (n === 1) for (const x of { *[Symbol.iterator]() { yield* endless() } }) ;' +
    ' function* endless() { while (true) yield 1 }',
  'const list = [1]; if (n === 1) for (const x of list) list.push(x)',
  'if (n === 1) { class Box { static { for (;;) {} } } }',
  'if (n === 1) { class Box { field = (() => { for (;;) {} })() }; new Box() }',
  'if (n === 1) for (;;) { try { for (;;); } catch {} }',
  'if (n === 1) (() => { for (let i = 0; i >= 0; i++) if (i < 0) return })()',
]
for (const loop of loops) {
  test(`stops an infinite loop and reports its line (${loop})`, async () => {
    const { errors, logged } = await run(`${loop}\nlog(n)`)
    expect(errors).toEqual(['endless loop at line 3'])
    expect(logged).toEqual([2])
  })
}

test('counts the iterations of a for-in loop (2,000 keys, 1,000 allowed)', async () => {
  const { errors } = await run(
    'const many = Object.fromEntries(Array(2000).entries())\nfor (const x in many);',
  )
  expect(errors).toEqual(['endless loop at line 4', 'endless loop at line 4'])
})

const waits = [
  'if (n === 1) for (;;) await null',
  'if (n === 1) for (;;) { try { await null; throw 1 } catch {} }',
  'if (n === 1) while (await true);',
  'const again = async () => { await null; return again() }; if (n === 1) await again()',
  'async function* ones() { for (;;) yield 1 }; if (n === 1) for await (const x of ones());',
  'async function* ones() { for (;;) yield 1 }; if (n === 1) for await (const x of ones()) { }',
]
for (const wait of waits) {
  test(`stops an infinite await loop and serves other requests (${wait})`, async () => {
    const { errors, logged } = await run(`${wait}\nlog(n)`, (harness) => {
      harness.maxTurns = 1_000_000
    })
    expect(errors).toEqual(['endless awaits at line 3'])
    expect(logged).toEqual([2])
  })
}

test('allows exactly the budgeted number of iterations and awaits', async () => {
  const { errors, logged } = await run(
    'for (let i = 0; i < 100; i++) await null\nlog(n)',
    (harness) => {
      harness.maxTurns = 100
      harness.maxAwaits = 100
    },
  )
  expect(errors).toEqual([])
  expect(logged).toEqual([1, 2])
})

test('does not resume a crashed instance, even in catch, finally, or a loop', async () => {
  // The crash occurs while the handler runs. The current step finishes, but no await resumes.
  const waiting = [
    'try { stop(); await null; log(1) } catch { log(2) } finally { log(3) }',
    'try { stop(); for await (const x of [1]) log(1) } finally { log(3) }',
    'stop(); await (async () => { await null; log(1) })(); log(2)',
  ]
  for (const code of waiting) {
    const harness = new CompiledServiceHarness()
    await harness.start(`${head}handle('go', async (stop) => { ${code} })`)
    harness.handlers.get('go')?.(() => {
      harness.isCrashed = true
    })
    await harness.settle()
    await new Promise((resolve) => setImmediate(resolve))
    expect(harness.logged).toEqual([])
  }
})
