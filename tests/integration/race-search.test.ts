/** The search finds races that no seed produces, and it accepts the code that prevents them. */

import { expect, test } from 'vitest'
import { toStoryWitness } from '../../app/analysis/story/story-input.ts'
import { tellStory } from '../../app/analysis/story/tell-story.ts'
import { createCachedLessonRunner } from '../../app/content/lesson/run-cache.ts'
import { readTrace } from '../../app/design/challenge/design-run.ts'
import { sweepAndShrink } from '../../app/judge/sweep-and-shrink.ts'
import { listReasonsNotDone } from '../../app/judge/verify-experiment.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { countRaceColumns, showsLostUpdate } from '../../app/model/protocol/story-types.ts'
import type { TracePart } from '../../app/model/trace/format.ts'
import { listCountedChecks } from '../../app/simulation/judging/races/list-counted-checks.ts'
import {
  createBooth,
  createTicketSpec,
  noErrors,
  readThenWrite,
  sellAtomically,
  type TicketOptions,
  ticketExerciseFiles,
} from '../fixtures/ticket-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'

async function sweep(base: RunSpec) {
  const { result } = await sweepAndShrink(
    supervisor,
    { base, mode: 'seeds', seeds: 2 },
    1,
    () => {},
  ).done
  expect(result.error).toBeNull()
  return result
}

async function tell(spec: RunSpec) {
  const parts: TracePart[] = []
  const done = await supervisor.run(
    { ...spec, history: true },
    (report) => report.type === 'trace' && parts.push(report),
  ).done
  const readFile = (file: string) => spec.lab.files[`services/${file}`]
  const run = { trace: readTrace({ parts }), shapes: done.shapes, changes: done.changes, readFile }
  return {
    trace: run.trace,
    result: done.result,
    story: tellStory(run, toStoryWitness(done.result.checks[0]!)),
  }
}

const withLease = `while (!(await call('roll', 'acquireLease'))) await sleep(20)
  ${readThenWrite}
  await call('roll', 'giveBack')
  return ticket`
const seats =
  'create table seats (id int primary key, sales int); insert into seats select generate_series(1, 50), 0'
const sellAll = (
  order: string,
) => `await db.query(\`insert into seats select id, 1 from generate_series(1, 50) id order by id ${order}
  on conflict (id) do update set sales = seats.sales + 1\`)`
const inDatabase = { schema: seats, check: noErrors }

test.each<[string, string, TicketOptions?]>([
  ['a read and a write in another service', `${readThenWrite}\nreturn ticket`],
  [
    'a variable that is read before an await',
    `const ticket = sold + 1\nawait call('roll', 'read')\nreturn (sold = ticket)`,
  ],
  ['a lease that expires', withLease],
  ['two batches in opposite orders', sellAll(`\${n % 2 ? 'asc' : 'desc'}`), inDatabase],
  [
    'a request that fails with a duplicate key',
    `const { rows } = await db.query('select max(id) + 1 as id from seats')
    await db.query('insert into seats values ($1, 0)', [rows[0].id])`,
    { ...inDatabase, role: 'performance' },
  ],
])('finds %s, and the failure replays', async (_, body, options) => {
  const base = createTicketSpec(body, options)
  const { first, violations } = await sweep(base)
  expect(violations).toBe(1)
  expect(first!.faults.map(({ kind }) => kind)).toContain('hold')
  const { result, story } = await tell({ ...base, seed: first!.seed, faults: first!.faults })
  expect(result.fingerprint).toBe(first!.fingerprint)
  expect(result.checks[0]).toMatchObject({ judged: true, held: false })
  expect(countRaceColumns(story)).toBeGreaterThan(1)
})

const isFast = `(run) => run.requests().filter(({ latencyMs }) => latencyMs > 8).map(() => ({ because: 'A sale is slow.' }))`

test.each<[string, string, TicketOptions?]>([
  ['an atomic increment', sellAtomically],
  ['a lease that outlasts the delays which the lab assumes', withLease, { lab: 'maxHoldMs: 100,' }],
  ['two batches in the same order', sellAll('asc'), inDatabase],
  ['a limit on latency', `${readThenWrite}\nreturn ticket`, { check: isFast }],
  [
    'a refusal while another request is in progress',
    `if (sold++ > 0) throw new Error('The booth is busy.')
    await call('roll', 'read')
    await call('roll', 'advance')
    sold = 0`,
    { check: noErrors, role: 'performance' },
  ],
  [
    'a short timeout',
    `await call('roll', 'read', null, { timeoutMs: 6 })\nreturn call('roll', 'advance')`,
    { check: noErrors },
  ],
  [
    'a timeout that the code measures itself',
    `await call('roll', 'read')
    const timeout = sleep(20).then(() => Promise.reject(new Error('Too slow.')))
    await Promise.race([call('roll', 'write', 0), timeout])
    return call('roll', 'advance')`,
    { check: noErrors },
  ],
])('accepts %s', async (_, body, options) => {
  const { violations, races } = await sweep(createTicketSpec(body, options))
  expect(violations).toBe(0)
  expect(races!.search!.orders).toBeGreaterThan(0)
})

test('a limit does not count against a request of which only the duplicate has failed', async () => {
  const body = `await db.query('insert into seats values ($1, 0)', [100 + n])`
  const check = `(run) => ({ event: run.requests()[0].event, because: 'A sale is slow.' })`
  const { trace, result } = await tell({
    ...createTicketSpec(body, { schema: seats, check }),
    faults: [{ kind: 'duplicate', from: 'clients', to: 'booth', nth: 1 }],
  })
  expect(result).toMatchObject({ idleFaults: [], checks: [{ judged: true, held: false }] })
  const declared = [{ name: 'sales are correct', kind: 'always', role: 'performance' } as const]
  expect(listCountedChecks(trace, declared, result.checks)).toEqual([])
})

test('the history of a race with a duplicate shows the reads and the writes of both copies', async () => {
  const body = `const { rowCount } = await db.query('select from sales where n = $1', [n])
    if (rowCount === 0) await db.query('insert into sales values ($1)', [n])`
  const check = `(run) => run.table('booth', 'sales').length > 4 ? { because: 'There are too many rows.' } : undefined`
  const { story } = await tell({
    ...createTicketSpec(body, { schema: 'create table sales (n int)', check }),
    faults: [
      { kind: 'duplicate', from: 'clients', to: 'booth', nth: 1 },
      { kind: 'overlap', target: 'database/booth', holds: [{ table: 'sales', nth: 1, forMs: 50 }] },
    ],
  })
  const rows = story.rows.filter(({ atMs }) => atMs < 300)
  expect(rows.filter(({ detail }) => detail.startsWith('select'))).toHaveLength(2)
  expect(rows.flatMap(({ commits }) => commits)).toEqual(['+ sales n: 1', '+ sales n: 1'])
})

const sumQuery = 'select sum(sales) from seats having sum(sales) <> 0'

test.each([
  "sql`select 'The sum is ' || sum(sales) as because from booth.seats having sum(sales) <> 0`",
  `(run) => run.query('booth', '${sumQuery}').map(({ sum }) => ({ because: 'The sum is wrong.', subject: sum, query: '${sumQuery}' }))`,
])('the history shows the commit that broke the check %#', async (check) => {
  const body = `await db.transaction(async (tx) => {
    const { rows } = await tx.query('select sales from seats where id = 1')
    if (n === 1) await sleep(400)
    await tx.query('update seats set sales = $1 where id = 1', [rows[0].sales + 1])
    await tx.query('update seats set sales = sales - 1 where id = 2')
  })`
  const { story } = await tell(createTicketSpec(body, { schema: seats, check }))
  const requests = story.rows.filter(({ kind }) => kind === 'request')
  expect(requests.map(({ detail }) => detail)).toEqual(['n: 1', 'n: 2'])
  expect(showsLostUpdate(story)).toBe(true)
  expect(story.rows.at(-1)).toMatchObject({ kind: 'harm' })
  expect(story.rows.at(-1)!.atMs).toBeLessThan(600)
})

test('an exercise rejects a race, and says what it tried', async () => {
  const lab = { id: 'tickets', files: ticketExerciseFiles }
  const grade = async (body: string) => {
    const code = { 'booth.ts': createBooth(body) }
    return (await supervisor.grade({ lab, exercise: 'sell', code }).done).verdict
  }
  const solved = await grade(sellAtomically)
  expect(solved).toMatchObject({ solved: true, error: null })
  expect(solved.races!.search!.triedPairs).toBeGreaterThan(0)
  const { failed } = await grade(`${readThenWrite}\nreturn ticket`)
  expect(failed).toMatchObject({ because: 'A ticket was sold twice.' })
  expect(failed!.faults.at(-1)).toMatchObject({ kind: 'hold' })
})

test('in an experiment, only a race that the suggested code lacks counts', async () => {
  const { lab, ...run } = createTicketSpec('return 0')
  const description = (await supervisor.describe(lab)).lab!
  const runner = { run: createCachedLessonRunner(supervisor, lab, true, true) }
  const judge = (suggested: string, attempt: string) => {
    const edit = { expected: ['sales-are-correct passes'], furtherRuns: [] }
    const located = { panes: { edit }, charts: [], code: { 'booth.ts': createBooth(suggested) } }
    const code = { 'booth.ts': createBooth(attempt) }
    return listReasonsNotDone(code, located as never, run, description, lab.files, runner)
  }
  const racy = `${readThenWrite}\nreturn ticket`
  expect(await judge(sellAtomically, racy)).toEqual(['sales-are-correct fails in a race'])
  expect(await judge(sellAtomically, `return call('roll', 'advance')`)).toEqual([])
  expect(await judge(racy, `await sleep(1)\n${racy}`)).toEqual([])
})

test('an experiment is not done if its operation has no handler', async () => {
  // The original fails so often that the tolerance covers the failure of every request.
  const { lab, ...run } = createTicketSpec("if (sold++ < 2) throw new Error('busy')\nreturn 0")
  const description = (await supervisor.describe(lab)).lab!
  const runner = { run: createCachedLessonRunner(supervisor, lab, true, true) }
  // An error in the suggested code keeps the other errors from deciding the verdict.
  const suggested = createBooth(`await call('roll', 'absent').catch(() => {})\n${sellAtomically}`)
  const edit = { expected: ['sales-are-correct passes'], furtherRuns: [] }
  const located = { panes: { edit }, charts: [], code: { 'booth.ts': suggested } } as never
  const code = { 'booth.ts': suggested.replace("'sell'", "'sale'") }
  expect(await listReasonsNotDone(code, located, run, description, lab.files, runner)).toEqual([
    'missing-handlers fails',
  ])
})
