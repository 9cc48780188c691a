/**
 * What a learner's code can do to a run on real threads. Each of these ends in a sentence that
 * names the service; the trace so far is kept; and the run after it is whole. Nothing here asks how
 * long anything took: only that it ended, and how.
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Done, LabFiles, RunSpec } from '../../app/protocol/run.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import { Kind } from '../../app/trace/format.ts'
import { TraceReader } from '../../app/trace/reader.ts'
import { build, realSupervisor } from '../support/build.ts'
import { attacks } from './attacks.ts'
import { type Attack, handler } from './target.ts'

// These runs last as long as they last: two at a time wait side by side.
vi.setConfig({ maxConcurrency: 2 })

const good = `import { call, db, handle, log } from 'orrery'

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
    'services/target.ts': good,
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
  // A process that takes the place of one that was lost starts its databases within this, too.
  ...(code !== undefined && {
    code: { 'target.ts': code },
    limits: { memoryMb: 1_200, stillMs: 5_000 },
  }),
})

interface ThreadAttack extends Attack {
  /** Takes longer than the short scenario lasts. */
  readonly isLong?: true
}

/** An attack on the simulation, and what is otherwise on threads. */
function known(name: string, otherwise: Partial<ThreadAttack> = {}): ThreadAttack {
  const found = attacks.find((one) => one.name === name)
  if (found === undefined) throw new Error(`The simulation knows no attack '${name}'`)
  return { ...found, ...otherwise }
}

const onThreads: readonly ThreadAttack[] = [
  known('a throw at start'),
  known('an await at the top level that never resolves'),
  known('while (true)'),
  known('endless microtasks'),
  known('endless microtasks without a loop'),
  known('a catastrophic regular expression', {
    says: /^(target|The run) hung in handler "hit"( of target)? \(target\.ts:4\)/,
  }),
  // Already the rehearsal meets it, which learns what the database must hold.
  known('one at the top level'),
  known('an endless recursive query', {
    says: /^The database of target did not come back from the statement at target\.ts:5/,
  }),
  {
    name: 'an array that doubles for ever',
    code: handler('  let a = [1]\n  for (;;) a = a.concat(a)'),
    problem: 'memory|hang|uncaught|died',
    says: /target|array/i,
  },
  {
    name: '4 GB of buffers',
    code: known('4 GB of buffers').code,
    problem: 'memory|hang',
    says: /target|memory/,
  },
  {
    name: 'a flood of messages',
    code: handler("  for (;;) void publish('flood', 'x'.repeat(1_000))"),
    problem: 'uncaught|limit|memory|hang',
    says: /8 MB|waiting|memory|target|in a check/,
  },
  {
    name: 'a flood over many turns',
    code: handler(
      "  for (;;) {\n    for (let i = 0; i < 5_000; i++) void publish('flood', i)\n    await sleep(0)\n  }",
    ),
    problem: 'none|limit|memory|hang|uncaught',
    says: /^$|./,
  },
  known('a rejected promise nobody waits for'),
  known('a message that cannot be copied'),
  known('a call that fails and nobody waits for'),
  known('an answer that contains itself'),
  known('a method handled twice'),
  {
    name: 'a service nobody has',
    code: handler("  await call('nobody', 'hit')"),
    problem: 'uncaught',
    says: /There is no service 'nobody' in this lab \(there are: target, other\)/,
    line: 5,
  },
  known('wrong SQL'),
  known("another service's table"),
  known('a query that waits for its own transaction', { isLong: true }),
]

let supervisor: Supervisor

beforeAll(async () => {
  build()
  supervisor = realSupervisor()
  await expectWhole()
})
afterAll(() => supervisor.close())

interface Run {
  readonly done: Done
  readonly trace: TraceReader
}
async function runOf(asked: RunSpec): Promise<Run> {
  const trace = new TraceReader()
  const work = supervisor.run(asked, (report) => {
    if (report.type === 'trace') trace.append(report)
  })
  return { done: await work.done, trace }
}

/** A run nothing happens to: three calls, each through two threads and a database. */
async function expectWhole(): Promise<void> {
  const { done, trace } = await runOf(spec())
  const { result } = done
  expect(result.error).toBeNull()
  expect(result.checks.map(({ held }) => held)).toEqual([true, true])
  expect(result).toMatchObject({ host: 'threads', fingerprint: '', truncated: false })
  expect(result.events).toBe(trace.count)
  expectInOrder(trace)
}

/** Rows are there one and all, after what woke them, and time never goes back. */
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

test.concurrent.each(onThreads)('hostile threads: $name', { timeout: 180_000 }, async (attack) => {
  const { code, problem, says, line } = attack
  const asked = spec(code)
  const { done, trace } = await runOf(attack.isLong ? { ...asked, scenario: 'whole' } : asked)
  const { error } = done.result
  expect(error?.code ?? 'none').toMatch(new RegExp(`^(${problem})$`))
  expect(error?.message ?? '').toMatch(says)
  if (line !== undefined) {
    expect(error?.file).toBe('target.ts')
    expect(error?.line).toBe(line)
  }
  if (error?.handler === 'hit') expect(trace.count).toBeGreaterThan(0)
  expectInOrder(trace)
  // What has ended a process or a thread must leave nothing behind for the next run.
  if (error !== null && error.code !== 'uncaught') await expectWhole()
})

test('hostile threads: Stop ends a run that does not listen', { timeout: 120_000 }, async () => {
  let hear = () => {}
  const heard = new Promise<void>((resolve) => {
    hear = resolve
  })
  const trace = new TraceReader()
  const work = supervisor.run(
    spec(handler("  return /^(a+)+$/.test('a'.repeat(40) + 'b')")),
    (report) => {
      if (report.type === 'trace') trace.append(report)
      if (report.type === 'alive' && report.at?.handler === 'hit') hear()
    },
  )
  await heard
  work.stop()
  const { error } = (await work.done).result
  expect(error?.code).toMatch(/^(stopped|hang)$/)
  expect(trace.count).toBeGreaterThan(0)
  await expectWhole()
})

test('threads: rows keep the order of the code that wrote them', { timeout: 120_000 }, async () => {
  // Nothing is awaited between: the hub writes the message's rows, the thread the others.
  const code = handler(
    "  log('before', payload.n)\n  void publish('told', payload.n)\n  void call('other', 'echo', 1)\n  log('after', payload.n)",
  ).replace('import { call', 'import { log, call')
  const { done, trace } = await runOf({ ...spec(code), scenario: 'whole' })
  expect(done.result.error).toBeNull()
  const own: string[] = []
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kindName(row)
    if (trace.lane(trace.instance(row)).name !== 'target') continue
    if (kind === 'log' || kind === 'publish' || kind === 'send') own.push(kind)
  }
  const once = ['log', 'publish', 'send', 'log']
  expect(own).toEqual([...once, ...once, ...once])
  expectInOrder(trace)
})

test('hostile threads: a crash between commit and publish, and a restart', {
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
  const { done, trace } = await runOf({ ...spec(), faults })
  expect(done.result.error).toBeNull()
  const rows = (kind: number) =>
    Array.from({ length: trace.count }, (_, i) => i + 1).filter((row) => trace.kind(row) === kind)
  const crashes = rows(Kind.crash)
  expect(crashes.map((row) => trace.payload(row))).toEqual(['after query 2'])
  // It is ready three times: the two services, and the one again.
  expect(rows(Kind.restart).map((row) => trace.parent(row))).toEqual(crashes)
  expect(rows(Kind.ready).length).toBe(3)
  // The database kept what was committed; the caller lost its answer. Whether the third call finds
  // the new life is a matter of the machine's speed.
  const kept = (done.result.tables.target?.hits ?? []) as { id: number }[]
  expect(kept.slice(0, 2).map(({ id }) => id)).toEqual([1, 2])
  const codes = rows(Kind.reject).map((row) => (trace.payload(row) as { code: string }).code)
  expect(codes[0]).toBe('lost')
  expectInOrder(trace)
})
