/**
 * Verifies that faulty learner code on real threads ends with an error that names the service, that
 * the partial trace is preserved, and that the next run is unaffected. These tests do not assert
 * durations.
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { TraceReader } from '../../app/model/trace/reader.ts'
import { createRealSupervisor } from '../support/build.ts'
import { runWithTrace } from '../support/traced-run.ts'
import { faultyServiceCases } from './faulty-services.ts'
import { createServiceWithHandler, type FaultyServiceCase } from './isolation-lab.ts'

// These runs take real time and mostly wait, so two of them run concurrently.
vi.setConfig({ maxConcurrency: 2 })

const validService = `import { call, db, handle, log } from 'orrery'

await db.migrate('create table hits (id int primary key, note text)')

handle('hit', async ({ n }: { n: number }) => {
  await db.query('insert into hits values ($1, $2)', [n, 'hit'])
  log('hit', n, await call('other', 'echo', n))
  return n
})
`
const lab: LabFiles = {
  id: 'target',
  files: {
    'lab.ts': `import { constant, lab, scenario } from 'orrery'

const load = [constant({ to: 'target', method: 'hit', rate: 10, count: 3 })]
export default lab({
  services: { target: { database: 'one' }, other: { database: 'one' } },
  scenarios: {
    whole: scenario({ title: 'Whole', about: 'Three calls.', endMs: 5_000, load }),
    short: scenario({ title: 'Short', about: 'Three calls.', endMs: 2_000, load }),
  },
})
`,
    'checks.ts': `import { eventually, sql } from 'orrery'

export default [
  eventually('three hits are kept', (run) => {
    const kept = run.table('target', 'hits').length
    return kept === 3 ? undefined : { because: \`\${kept} were kept\` }
  }),
  eventually(
    'the same in SQL',
    sql\`select count(*) || ' were kept' as because from hits having count(*) <> 3\`,
  ),
]
`,
    'exercises.ts': 'export default []\n',
    'services/target.ts': validService,
    'services/other.ts': `import { db, handle } from 'orrery'

await db.migrate('create table secrets (id int primary key)')
handle('echo', (n: number) => n)
`,
  },
}
const spec = (code?: string): RunSpec => ({
  lab,
  variant: 'pattern',
  scenario: code === undefined ? 'whole' : 'short',
  seed: 1,
  knobs: {},
  host: 'threads',
  limits: { memoryMb: 1_200 },
  // A replacement process must also start its databases within this limit.
  ...(code !== undefined && {
    code: { 'target.ts': code },
    limits: { memoryMb: 1_200, stillMs: 5_000 },
  }),
})

interface ThreadCase extends FaultyServiceCase {
  /** Whether the case takes longer than the short scenario. */
  readonly isLong?: true
}

/** Returns a case from the simulation tests, with overrides for threads. */
function reuseCase(name: string, overrides: Partial<ThreadCase> = {}): ThreadCase {
  const found = faultyServiceCases.find((candidate) => candidate.name === name)
  if (found === undefined) throw new Error(`The simulation tests have no case named '${name}'`)
  return { ...found, ...overrides }
}

const threadCases: readonly ThreadCase[] = [
  reuseCase('an exception during startup'),
  reuseCase('an await at the top level that never resolves'),
  reuseCase('while (true)'),
  reuseCase('endless microtasks'),
  reuseCase('endless microtasks without a loop'),
  reuseCase('a catastrophic regular expression', {
    expectedMessage: /^(target|The run) hung in handler "hit"( of target)? \(target\.ts:4\)/,
  }),
  // Migration discovery can encounter this hang first, before the threads start.
  reuseCase('a catastrophic regular expression at the top level', {
    expectedMessage: /^(target|The run) hung in the top level( of target)? \(target\.ts:2\)/,
  }),
  reuseCase('an endless recursive query', {
    expectedMessage: /^The database of target hung in the statement at target\.ts:5/,
  }),
  {
    name: 'an array that doubles indefinitely',
    code: createServiceWithHandler('  let a = [1]\n  for (;;) a = a.concat(a)'),
    problem: 'memory|hang|uncaught|died',
    expectedMessage: /target|array/i,
  },
  {
    name: '4 GB of buffers',
    code: reuseCase('4 GB of buffers').code,
    problem: 'memory|hang',
    expectedMessage: /target|memory/,
  },
  {
    name: 'a flood of messages',
    code: createServiceWithHandler("  for (;;) void publish('flood', 'x'.repeat(1_000))"),
    problem: 'uncaught|limit|memory|hang',
    expectedMessage: /8 MB|waiting|memory|target|in a check/,
  },
  {
    name: 'a flood of messages across many events',
    code: createServiceWithHandler(
      "  for (;;) {\n    for (let i = 0; i < 5_000; i++) void publish('flood', i)\n    await sleep(0)\n  }",
    ),
    problem: 'none|limit|memory|hang|uncaught',
    expectedMessage: /^$|./,
  },
  reuseCase('an unhandled promise rejection'),
  reuseCase('a message that cannot be copied'),
  reuseCase('a failed call that is not awaited'),
  reuseCase('a circular response'),
  reuseCase('a method handled twice'),
  {
    name: 'a call to an unknown service',
    code: createServiceWithHandler("  await call('nobody', 'hit')"),
    problem: 'uncaught',
    expectedMessage:
      /There is no service 'nobody' in this lab\. Available services: target, other\./,
    line: 5,
  },
  reuseCase('invalid SQL'),
  reuseCase("another service's table"),
]

const supervisor = createRealSupervisor()

beforeAll(async () => {
  await expectHealthyRun()
})
afterAll(() => supervisor.close())

/** Asserts that a healthy run succeeds: three calls, each through two threads and a database. */
async function expectHealthyRun(): Promise<void> {
  const { done, trace } = await runWithTrace(supervisor, spec())
  const { result } = done
  expect(result.error).toBeNull()
  expect(result.checks.map(({ held }) => held)).toEqual([true, true])
  expect(result).toMatchObject({ host: 'threads', fingerprint: '', truncated: false })
  expect(result.events).toBe(trace.count)
  expectInOrder(trace)
}

/**
 * Asserts that no row is missing, that each row follows its cause, and that time never decreases.
 */
function expectInOrder(trace: TraceReader): void {
  let last = 0
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) === undefined || (trace.kind(row) as number) === 0)
      expect.fail(`row ${row} is of no kind`)
    if (trace.parent(row) >= row) expect.fail(`row ${row} comes before what woke it`)
    if (trace.time(row) < last) expect.fail(`row ${row} is earlier than the one before it`)
    last = trace.time(row)
  }
}

test.concurrent.each(threadCases)(
  'reports faulty code on threads and recovers: $name',
  { timeout: 180_000 },
  async (attack) => {
    const { code, problem, expectedMessage, line } = attack
    const runSpec = spec(code)
    const { done, trace } = await runWithTrace(
      supervisor,
      attack.isLong ? { ...runSpec, scenario: 'whole' } : runSpec,
    )
    const { error } = done.result
    expect(error?.code ?? 'none').toMatch(new RegExp(`^(${problem})$`))
    expect(error?.message ?? '').toMatch(expectedMessage)
    if (line !== undefined) {
      expect(error?.file).toBe('target.ts')
      expect(error?.line).toBe(line)
    }
    if (error?.handler === 'hit') expect(trace.count).toBeGreaterThan(0)
    expectInOrder(trace)
    // A terminated process or thread must not affect the next run.
    if (error !== null && error.code !== 'uncaught') await expectHealthyRun()
  },
)

test('stops an unresponsive run on threads', { timeout: 120_000 }, async () => {
  let onStarted = () => {}
  const started = new Promise<void>((resolve) => {
    onStarted = resolve
  })
  const trace = new TraceReader()
  const work = supervisor.run(
    spec(createServiceWithHandler("  return /^(a+)+$/.test('a'.repeat(40) + 'b')")),
    (report) => {
      if (report.type === 'trace') trace.append(report)
      if (report.type === 'alive' && report.at?.handler === 'hit') onStarted()
    },
  )
  await started
  work.stop()
  const { error } = (await work.done).result
  expect(error?.code).toMatch(/^(stopped|hang)$/)
  expect(trace.count).toBeGreaterThan(0)
  await expectHealthyRun()
})

test('records events in program order', { timeout: 120_000 }, async () => {
  // No await separates these calls. The coordinator records the message events, and the thread
  // records the others.
  const code = createServiceWithHandler(
    "  log('before', payload.n)\n  void publish('told', payload.n)\n  void call('other', 'echo', 1)\n  log('after', payload.n)",
  ).replace('import { call', 'import { log, call')
  const { done, trace } = await runWithTrace(supervisor, { ...spec(code), scenario: 'whole' })
  expect(done.result.error).toBeNull()
  const kinds: string[] = []
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kindName(row)
    if (trace.lane(trace.instance(row)).name !== 'target') continue
    if (kind === 'log' || kind === 'publish' || kind === 'send') kinds.push(kind)
  }
  const once = ['log', 'publish', 'send', 'log']
  expect(kinds).toEqual([...once, ...once, ...once])
  expectInOrder(trace)
})

test('keeps committed data when an instance crashes after a query and restarts', {
  timeout: 120_000,
}, async () => {
  const faults = [
    {
      kind: 'crash',
      target: 'target',
      when: { side: 'after', point: 'query', nth: 2 },
      restartAfterMs: 100,
    },
  ] as const
  const { done, trace } = await runWithTrace(supervisor, { ...spec(), faults })
  expect(done.result.error).toBeNull()
  const rows = (kind: number) =>
    Array.from({ length: trace.count }, (_, i) => i + 1).filter((row) => trace.kind(row) === kind)
  const crashes = rows(EventKind.crash)
  expect(crashes.map((row) => trace.payload(row))).toEqual(['after query 2'])
  // There are three `ready` events: one for each service and one after the restart.
  expect(rows(EventKind.restart).map((row) => trace.parent(row))).toEqual(crashes)
  expect(rows(EventKind.ready).length).toBe(3)
  // The database keeps the committed row, but the caller loses the response. Whether the third call
  // reaches the restarted instance depends on the speed of the machine.
  const storedRows = (done.result.tables.target?.hits ?? []) as { id: number }[]
  expect(storedRows.slice(0, 2).map(({ id }) => id)).toEqual([1, 2])
  const codes = rows(EventKind.reject).map((row) => (trace.payload(row) as { code: string }).code)
  expect(codes[0]).toBe('lost')
  expectInOrder(trace)
})
