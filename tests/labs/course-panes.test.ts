/** Makes an author's mistakes in the `panes` block of a course note. */
import { expect, test } from 'vitest'
import { listSqlBlocks } from '../../app/content/course/list-sql-blocks.ts'
import { parseChapter } from '../../app/content/course/parse-chapter.ts'
import { parseMarkdownBlocks } from '../../app/content/lesson/parse-markdown-blocks.ts'
import { ExampleDatabases } from '../../app/simulation/supervisor/example-databases.ts'
import { readCourseChapters } from '../../workers/read-courses.ts'
import { readLabCharts } from '../../workers/read-lab-charts.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createNoteVerifier, verifyNoteSql } from '../../workers/verify-course-notes.ts'
import { labsFolder } from '../support/test-scope.ts'
import { withLabSession } from './verification/lab-session.ts'

const text = `## Breakers

The breaker [opens](@outage/pattern/breaker=open).

~~~panes
file: lib/circuit-breaker.ts
from: private recordFailure
mark: transitionTo
request: breaker=open
chart: latency
try: Wait for 500 failures.
- this.options.failureThreshold
+ 500
result: More calls
  time out.
expect: timeouts rises
~~~

[Read this in the lesson](#circuit-breaker)
`.replaceAll('~', '`')

const emptyChart = { title: 'Refunds', as: 'total', lines: [{ calls: '*>*.refund' }] }
const gap = 'todo: Write this.\nwrite: file="lib/circuit-breaker.ts" '
const mistakes = [
  ['mark:', 'marks:', 'Unknown setting "marks"'],
  ['chart:', 'without: figure\ntab: figure\nchart:', 'has no tab "figure"'],
  ['chart:', 'without: code\nchart:', 'can name only figure'],
  ['chart:', 'without: figure trace\nchart:', 'can name only figure'],
  ['chart:', 'until: 6 s\nchart:', 'number of milliseconds'],
  ['chart:', 'build: naive\ncompare: naive\nchart:', 'would show the result'],
  ['private recordF', 'private noteF', 'No line of lib/circuit-breaker.ts starts with'],
  ['/pattern/breaker=open', '/naive/end', 'does not occur'],
  ['request: breaker=open', 'request: call:POST/charges', 'does not pass through line'],
  ['request: breaker=open', 'request: execution 900', 'The number of executions'],
  ['chart:', 'stop: lib/circuit-breaker.ts this.failures = 0\nchart:', 'does not pass through'],
  ['chart: latency', 'chart: latencies', 'Unknown chart'],
  ['chart: latency', `chart: ${JSON.stringify(emptyChart)}`, 'has no data'],
  ['timeouts rises', 'timeouts falls', 'does not cause "timeouts falls"'],
  ['expect: timeouts rises', '', 'a line that starts with "expect"'],
  ['result:', 'stub: return\nresult:', 'a line that starts with "todo"'],
  ['result:', 'todo: Write this.\nstub: return\nresult:', 'a line that starts with "write"'],
  ['result:', `${gap}from="no such line"\nresult:`, 'In "write": No line of'],
  ['result:', `${gap}from="export class CircuitBreaker"\nresult:`, 'Select at most 12'],
] as const

test('accepts a correct note and names each mistake', { timeout: 120_000 }, async () => {
  const lab = readLabFiles(labsFolder, 'circuit-breaker')
  await withLabSession(lab, async ({ supervisor, description }) => {
    const charts = readLabCharts(labsFolder, lab.id)
    const verifyNote = createNoteVerifier(supervisor, lab, description, charts)
    const verify = (note: string) => verifyNote(parseChapter('', note).notes[0]!)
    const { problems, file, line } = await verify(text)
    expect(problems).toEqual([])
    expect(lab.files[`services/${file}`]!.split('\n')[line! - 1]).toContain("transitionTo('open')")
    for (const [right, wrong, message] of mistakes)
      expect.soft((await verify(text.replace(right, wrong))).problems[0]).toContain(message)
    const unused = text
      .replace('/pattern/breaker=open', '/naive/end')
      .replace('breaker=open', 'execution 1')
    expect((await verify(unused)).problems[0]).toContain('never executes')
  })
})

test('rejects an edit that replaces a parameter of the checks', { timeout: 120_000 }, async () => {
  const lab = readLabFiles(labsFolder, 'degradation-point')
  await withLabSession(lab, async ({ supervisor, description }) => {
    const verifyNote = createNoteVerifier(supervisor, lab, description, undefined)
    const verify = async (change: string) => {
      const note = `## Capacity

The shop is [saturated](@evening/pattern/end).

~~~panes
file: shop.ts
from: async function render
mark: await work
request: execution 1
try: Use less CPU time.
${change}
result: Pages wait less.
expect: visitors.page p99 falls
~~~

[Read this in the lesson](#degradation-point)
`.replaceAll('~', '`')
      return (await verifyNote(parseChapter('', note).notes[0]!)).problems.join()
    }
    const edit = "- knob('pageMs')\n+ 16"
    expect(await verify(edit)).toContain('capacity-named-within-5 fails')
    expect(await verify(`slider: pageMs=30\n${edit}`)).toContain('that the code ignores')
    expect(await verify('slider: pageMs=30')).toContain('does not cause')
    expect(await verify('slider: pageMs=16')).toBe('')
  })
})

test('accepts another complete fix, but not half of one', { timeout: 120_000 }, async () => {
  const lab = readLabFiles(labsFolder, 'saga-orchestrated')
  const note = readCourseChapters(labsFolder)
    .find(({ id }) => id === 'sagas')!
    .notes.find(({ id }) => id === 'transactions-across-services')!
  await withLabSession(lab, async ({ supervisor, description }) => {
    const charts = readLabCharts(labsFolder, lab.id)
    const verifyNote = createNoteVerifier(supervisor, lab, description, charts)
    // The verifier judges the starting code as the window judges a learner's code.
    const startWithRefund = (next: string) => {
      const panes = note.panes!.replace(
        "next: 'capture', ifRejected: 'rejected' },",
        `next: 'capture', ifRejected: 'refund' },
stub: refund: { url: BILLING_URL + '/release', next: '${next}' },
stub: cancel: { url: ORDER_URL + '/cancel', next: 'rejected' },`,
      )
      const canceling = panes.replaceAll("ifRejected: 'rejected'", "ifRejected: 'cancel'")
      return verifyNote({ ...note, panes: canceling })
    }
    const half = await startWithRefund('rejected')
    expect(half.problems).toEqual([])
    // The funds are released, but the orders of those purchases stay pending.
    const remaining = half.found.find((line) => line.startsWith('Starting code'))
    expect(remaining).toContain(' fails')
    expect(remaining).not.toContain('no-abandoned-holds')
    expect((await startWithRefund('cancel')).problems).toEqual([
      expect.stringContaining('The starting code counts as done'),
    ])
  })
})

test('does not accept polling that is too frequent', { timeout: 120_000 }, async () => {
  const lab = readLabFiles(labsFolder, 'async-api')
  const note = readCourseChapters(labsFolder)
    .flatMap(({ notes }) => notes)
    .find(({ id }) => id === 'asynchronous-operations')!
  await withLabSession(lab, async ({ supervisor, description }) => {
    const charts = readLabCharts(labsFolder, lab.id)
    const verifyNote = createNoteVerifier(supervisor, lab, description, charts)
    const startWithPause = (pause: string) => {
      const loop = `stub: if (isFinished(job)) return job\nstub: ${pause}\nstub: return waitForJob(accepted, deadline)`
      return verifyNote({ ...note, panes: note.panes!.replace('stub: return job', loop) })
    }
    const hurried = await startWithPause('await sleep(500)')
    expect(hurried.problems).toEqual([])
    expect(hurried.found.join('\n')).toMatch(/Starting code .*: calls is/)
    expect((await startWithPause('await sleep(5000)')).problems).toEqual([
      expect.stringContaining('The starting code counts as done'),
    ])
  })
})

test('compares prepared inputs with their stated responses', { timeout: 120_000 }, async () => {
  const lab = readLabFiles(labsFolder, 'rpc-and-rest')
  const note = readCourseChapters(labsFolder)
    .flatMap(({ notes }) => notes)
    .find(({ id }) => id === 'designing-a-rest-api')!
  await withLabSession(lab, async ({ supervisor, description }) => {
    const verifyNote = createNoteVerifier(supervisor, lab, description, undefined)
    expect((await verifyNote(note)).problems).toEqual([])
    for (const [right, wrong, message] of [
      ['response: 404', 'response: 204', 'Input 2 receives 404'],
      ['201,201', '201', 'Input 3 receives 201'],
      ['"count":2', '"count":1', 'Input 4 receives ok'],
      ['response: 404\n', '', 'one "response" below each'],
      ['ask:', 'question:', 'Start "question:'],
      ['ask:', 'variant: absent\nask:', 'absent'],
      ['"to":', 'to:', 'not valid JSON'],
      ['"to":', '"too":', 'Input 1: to'],
      ['1500', '9000', 'in the order'],
    ] as const) {
      const markdown = note.markdown.replace(right, wrong)
      expect.soft((await verifyNote({ ...note, markdown })).problems[0]).toContain(message)
    }
  })
})

test('executes the SQL of notes in an empty database', { timeout: 120_000 }, async () => {
  await withLabSession(readLabFiles(labsFolder, 'circuit-breaker'), async ({ supervisor }) => {
    const databases = new ExampleDatabases(supervisor)
    const setup = "create table t (id int primary key, name text); insert into t values (1, 'a;b')"
    const execute = (sql: string, ...earlier: string[]) =>
      databases.executeScript(sql, [setup, ...earlier])
    const rejected = 'begin; insert into t values (2); insert into t values (1); commit'
    expect((await execute(rejected)).problem?.code).toBe('23505')
    expect((await execute('vacuum t; table t; -- Done', rejected)).rows).toEqual([['1', 'a;b']])
    expect((await execute('begin; drop table t')).tag).toBe('DROP TABLE')
    expect((await execute('table t;\nselect nme from t')).problem).toMatchObject({
      line: 2,
      column: 8,
    })
    expect((await execute('table u', 'crate table u ()')).notes[0]).toContain('"crate"')
    expect((await execute('select generate_series(1, 500)')).rows).toHaveLength(50)
    expect((await execute('-- Nothing')).problem?.message).toBe('There is no query to run.')
    for (const note of readCourseChapters(labsFolder).flatMap(({ notes }) => notes))
      expect.soft((await verifyNoteSql(note, databases)).problems, note.id).toEqual([])
  })
})

test('executes Cypher only after a block has created AGE', { timeout: 120_000 }, async () => {
  const notes = readCourseChapters(labsFolder).flatMap((chapter) => chapter.notes)
  const { markdown } = notes.find(({ id }) => id === 'graph-databases')!
  const [join, graph, query] = listSqlBlocks(parseMarkdownBlocks(markdown)) as [
    string,
    string,
    string,
  ]
  await withLabSession(readLabFiles(labsFolder, 'circuit-breaker'), async ({ supervisor }) => {
    const databases = new ExampleDatabases(supervisor)
    const execute = (from: string, to: string) =>
      databases.executeScript(query.replace(from, to), [join, graph])
    const findNames = async (steps: string) => (await execute('*2', steps)).rows.flat().sort()
    expect(await findNames('*2')).toEqual(['"Cleo"', '"Dan"'])
    expect((await execute('RETURN', 'RETRUN')).problem).toMatchObject({ line: 3, column: 3 })
    expect((await execute('friend.name', 'foe.name')).problem?.message).toContain('foe')
    expect(await findNames('*3')).toEqual(['"Eve"'])
    expect(await findNames('*1..3')).toHaveLength(4)
    const available = "select name from pg_available_extensions where name = 'age'"
    expect(await databases.executeScript(available, [join])).toMatchObject({
      rows: [],
      problem: null,
    })
  })
})
