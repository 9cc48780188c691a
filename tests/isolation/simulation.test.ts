/**
 * What a learner's code can do to its run. Each of these ends in a sentence, with file and line
 * where there is one, within seconds; and the run after it is as if nothing had happened.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import { TraceReader } from '../../app/trace/reader.ts'
import { build, realSupervisor } from '../support/build.ts'
import { attacks } from './attacks.ts'
import { handler, lab, spec } from './target.ts'
import { tricks } from './tricks.ts'

let supervisor: Supervisor
let print = ''

beforeAll(async () => {
  build()
  supervisor = realSupervisor(1)
  const { result } = await supervisor.run(spec()).done
  expect(result.error).toBeNull()
  expect(result.checks).toEqual([
    {
      name: 'three hits are kept',
      kind: 'eventually',
      judged: true,
      held: true,
      witness: null,
      count: 0,
    },
  ])
  print = result.fingerprint
})
afterAll(() => supervisor.close())

/** The next run works, and is what it always was. */
async function expectUnharmed(): Promise<void> {
  const { result } = await supervisor.run(spec()).done
  expect(result.error).toBeNull()
  expect(result.fingerprint).toBe(print)
}

test.each([...attacks, ...tricks])('hostile: $name', { timeout: 120_000 }, async (attack) => {
  const { code, problem, says, line } = attack
  const trace = new TraceReader()
  const startedMs = performance.now()
  // What hangs is known to; what ends by itself is let on a slow machine too.
  const work = supervisor.run(spec(code, /hang/.test(problem) ? 3_000 : 20_000), (report) => {
    if (report.type === 'trace') trace.append(report)
  })
  const { error } = (await work.done).result
  // With its sentence: what else it died of is known only to it.
  expect(`${error?.code}: ${error?.message}`).toMatch(new RegExp(`^(${problem}): `))
  expect(error?.message).toMatch(says)
  if (line !== undefined) {
    expect(error?.file).toMatch(/^target\.ts$/)
    expect(error?.line).toBe(line)
  }
  // What was taken away in the middle of a run keeps what it had told until then.
  if (error?.handler === 'hit') expect(trace.count).toBeGreaterThan(0)
  // Two seconds where nothing else runs; this machine may be doing ten other things.
  expect(performance.now() - startedMs).toBeLessThan(60_000)
  await expectUnharmed()
})

test('hostile: a message too large for the trace arrives, and the trace says what it leaves out', {
  timeout: 120_000,
}, async () => {
  const code = handler("  await publish('topic', { text: 'x'.repeat(100 << 20) })")
  const trace = new TraceReader()
  const limits = { memoryMb: 1_024, stillMs: 10_000 }
  const work = supervisor.run({ ...spec(code), limits }, (report) => {
    if (report.type === 'trace') trace.append(report)
  })
  expect((await work.done).result.error).toBeNull()
  const rows = Array.from({ length: trace.count }, (_, i) => i + 1)
  const sent = rows.filter((row) => trace.kindName(row) === 'publish')
  expect(sent.map((row) => trace.payload(row))).toEqual(
    sent.map(() => ({ cut: 'too large to keep' })),
  )
  expect(sent).toHaveLength(3)
  await expectUnharmed()
})

test('hostile: pg_sleep costs virtual time, not real', { timeout: 60_000 }, async () => {
  const code = handler(
    "  await db.query('select pg_sleep(2)')\n  await db.query('insert into hits values ($1)', [payload.n])",
  )
  const { result } = await supervisor.run(spec(code)).done
  expect(result.error).toBeNull()
  expect(result.checks[0]?.held).toBe(true)
  expect(result.metrics['target.hit']?.p50).toBeGreaterThan(2_000)
})

test('hostile: Stop ends a run that does not listen', { timeout: 60_000 }, async () => {
  let hear = () => {}
  const heard = new Promise<void>((resolve) => {
    hear = resolve
  })
  const work = supervisor.run(
    spec(handler("  return /^(a+)+$/.test('a'.repeat(40) + 'b')")),
    (report) => {
      if (report.type === 'alive' && (report.at?.virtualMs ?? 0) > 0) hear()
    },
  )
  await heard
  const startedMs = performance.now()
  work.stop()
  expect((await work.done).result.error?.code).toMatch(/^(stopped|hang)$/)
  expect(performance.now() - startedMs).toBeLessThan(5_000)
  await expectUnharmed()
})

test('hostile: Stop fifty times and Run in between', { timeout: 120_000 }, async () => {
  const deaf = spec(handler("  return /^(a+)+$/.test('a'.repeat(40) + 'b')"))
  const ends: Promise<string | undefined>[] = []
  for (let round = 0; round < 5; round++) {
    const work = supervisor.run(deaf)
    ends.push(work.done.then(({ result }) => result.error?.code))
    for (let times = 0; times < 50; times++) work.stop()
  }
  expect(await Promise.all(ends)).toEqual(['stopped', 'stopped', 'stopped', 'stopped', 'stopped'])
  await expectUnharmed()
})

test('hostile: a lab file that does not end is told, and the next is read', {
  timeout: 60_000,
}, async () => {
  const files = { ...lab.files, 'checks.ts': 'for (;;) {}\nexport default []\n' }
  const { error } = await supervisor.describe({ id: 'target', files })
  expect(error?.message).toMatch(/loop/)
  expect((await supervisor.describe(lab)).lab?.id).toBe('target')
})
