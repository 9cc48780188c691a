/**
 * Verifies that faulty learner code ends its run within seconds with a clear error, including the
 * file and line where possible, and that the next run is unaffected.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { TraceReader } from '../../app/model/trace/reader.ts'
import { createRealSupervisor } from '../support/build.ts'
import { isThoroughTestRun, sampleEvery } from '../support/test-scope.ts'
import { runWithTrace } from '../support/traced-run.ts'
import { faultyServiceCases } from './faulty-services.ts'
import {
  createIsolationRunSpec,
  createServiceWithHandler,
  isolationTestLab,
} from './isolation-lab.ts'
import { allocationCases, resourceAbuseCases } from './resource-abuse.ts'

// A spare process would start three databases after each case that ends a process.
const supervisor = createRealSupervisor(isThoroughTestRun ? 1 : 0)
let baselineFingerprint = ''

beforeAll(async () => {
  const { result } = await supervisor.run(createIsolationRunSpec()).done
  expect(result.error).toBeNull()
  expect(result.checks).toEqual([
    {
      id: 'three-hits-are-kept',
      name: 'three hits are kept',
      kind: 'eventually',
      judged: true,
      held: true,
      witness: null,
      count: 0,
    },
  ])
  baselineFingerprint = result.fingerprint
})
afterAll(() => supervisor.close())

/** Asserts that the next run succeeds with the original fingerprint. */
async function expectNextRunUnaffected(): Promise<void> {
  const { result } = await supervisor.run(createIsolationRunSpec()).done
  expect(result.error).toBeNull()
  expect(result.fingerprint).toBe(baselineFingerprint)
}

test.each([...faultyServiceCases, ...sampleEvery(4, allocationCases), ...resourceAbuseCases])(
  'reports faulty code and recovers: $name',
  { timeout: 120_000 },
  async (attack) => {
    const { code, problem, expectedMessage, line } = attack
    const trace = new TraceReader()
    const startedMs = performance.now()
    // A short limit speeds up expected hangs. Other cases get enough time to finish on a slow
    // machine.
    const work = supervisor.run(
      createIsolationRunSpec(code, /hang/.test(problem) ? 3_000 : 20_000),
      (report) => {
        if (report.type === 'trace') trace.append(report)
      },
    )
    const { error } = (await work.done).result
    // The message is included so that a failure shows the unexpected cause.
    expect(`${error?.code}: ${error?.message}`).toMatch(new RegExp(`^(${problem}): `))
    expect(error?.message).toMatch(expectedMessage)
    if (line !== undefined) {
      expect(error?.file).toMatch(/^target\.ts$/)
      expect(error?.line).toBe(line)
    }
    // A run that is terminated keeps the trace that it has recorded so far.
    if (error?.handler === 'hit') expect(trace.count).toBeGreaterThan(0)
    // This takes two seconds on an idle machine, but the limit allows for heavy load.
    expect(performance.now() - startedMs).toBeLessThan(60_000)
    await expectNextRunUnaffected()
  },
)

test('delivers a message that is too large for the trace and marks its payload as omitted', {
  timeout: 120_000,
}, async () => {
  const code = createServiceWithHandler("  await publish('topic', { text: 'x'.repeat(100 << 20) })")
  const limits = { memoryMb: 1_024, stillMs: 10_000 }
  const { result, trace } = await runWithTrace(supervisor, {
    ...createIsolationRunSpec(code),
    limits,
  })
  expect(result.error).toBeNull()
  const rows = Array.from({ length: trace.count }, (_, i) => i + 1)
  const sent = rows.filter((row) => trace.kindName(row) === 'publish')
  expect(sent.map((row) => trace.payload(row))).toEqual(
    sent.map(() => ({ cut: 'too large to keep' })),
  )
  expect(sent).toHaveLength(3)
  await expectNextRunUnaffected()
})

test('charges pg_sleep to virtual time instead of real time', { timeout: 60_000 }, async () => {
  const code = createServiceWithHandler(
    "  await db.query('select pg_sleep(2)')\n  await db.query('insert into hits values ($1)', [payload.n])",
  )
  const { result } = await supervisor.run(createIsolationRunSpec(code)).done
  expect(result.error).toBeNull()
  expect(result.checks[0]?.held).toBe(true)
  expect(result.metrics['target.hit']?.p50).toBeCloseTo(2_000, -2)
})

test('stops an unresponsive run', { timeout: 60_000 }, async () => {
  let onStarted = () => {}
  const started = new Promise<void>((resolve) => {
    onStarted = resolve
  })
  // The limit for a hang is longer than the test, so only the stop request can end the run.
  const work = supervisor.run(
    createIsolationRunSpec(
      createServiceWithHandler("  return /^(a+)+$/.test('a'.repeat(40) + 'b')"),
      120_000,
    ),
    (report) => {
      if (report.type === 'alive' && report.at?.handler === 'hit') onStarted()
    },
  )
  await started
  work.stop()
  expect((await work.done).result.error?.code).toBe('stopped')
  await expectNextRunUnaffected()
})

test('handles repeated stop requests across several runs', { timeout: 120_000 }, async () => {
  const unresponsive = createIsolationRunSpec(
    createServiceWithHandler("  return /^(a+)+$/.test('a'.repeat(40) + 'b')"),
  )
  const errorCodes: Promise<string | undefined>[] = []
  for (let round = 0; round < 5; round++) {
    const work = supervisor.run(unresponsive)
    errorCodes.push(work.done.then(({ result }) => result.error?.code))
    for (let times = 0; times < 50; times++) work.stop()
  }
  expect(await Promise.all(errorCodes)).toEqual([
    'stopped',
    'stopped',
    'stopped',
    'stopped',
    'stopped',
  ])
  await expectNextRunUnaffected()
})

test('reports an infinite loop in a lab file and then loads the next lab', {
  timeout: 60_000,
}, async () => {
  const files = { ...isolationTestLab.files, 'checks.ts': 'for (;;) {}\nexport default []\n' }
  const { error } = await supervisor.describe({ id: 'target', files })
  expect(error?.message).toMatch(/loop/)
  expect((await supervisor.describe(isolationTestLab)).lab?.id).toBe('target')
})
