/**
 * Verifies that invalid arguments to SDK functions produce a clear error or warning on both hosts.
 */

import { expect, test } from 'vitest'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import { SeededRandom } from '../../app/simulation/engine/random.ts'
import { serviceSdkExports } from '../../workers/compile/sdk-exports.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { listLogLines, runWithTrace } from '../support/traced-run.ts'
import {
  argumentTestPrelude,
  argumentTestValues,
  type SdkArgumentCase,
  sdkArgumentCases,
} from './argument-table.ts'
import { listDeclaredParameters } from './declared-parameters.ts'

const lab: LabFiles = {
  id: 'arguments',
  files: {
    'lab.ts': `import { burst, lab, scenario } from 'orrery'
export default lab({
  services: { subject: { database: true }, other: {}, spare: { startMs: 60_000 } },
  topics: { records: { partitions: 3 } },
  scenarios: {
    once: scenario({ title: 'Once', about: 'One call.', endMs: 3_000, load: [
      burst({ to: 'subject', method: 'go', size: 1 }),
    ] }),
  },
})`,
    'checks.ts': 'export default []\n',
    'services/subject.ts': '',
    'services/other.ts': "import { handle } from 'orrery'\nhandle('echo', (value) => value)\n",
    'services/spare.ts': '',
  },
}
const imports = `import { ${[...serviceSdkExports].join(', ')} } from 'orrery'`

const replicas = 'database: { readReplicas: { subject: 1 } },\n  topics:'
const labWithReplica: LabFiles = {
  ...lab,
  files: { ...lab.files, 'lab.ts': lab.files['lab.ts']!.replace('topics:', replicas) },
}

/** Only the simulation has read replicas, so a test that compares hosts names each of them. */
async function runService(code: string, comparedHost?: RunSpec['host']) {
  const host = comparedHost ?? 'simulation'
  const limits = { events: 200_000 }
  const spec = {
    limits,
    lab: comparedHost ? lab : labWithReplica,
    variant: 'pattern',
    scenario: 'once',
    seed: 1,
    knobs: {},
    host,
  }
  const { result, trace } = await runWithTrace(supervisor, {
    ...spec,
    code: { 'subject.ts': code },
  })
  const logs = listLogLines(trace)
  return { result, logs }
}

interface Thrown {
  readonly row: number
  readonly value: number
  readonly name: string
  readonly message: string
  readonly line: number
}

const head = `${imports}
${argumentTestPrelude}
const makeValue = [${argumentTestValues.map((value) => `() => (${value})`).join(', ')}]
const attempt = (row, indexes, use) => indexes.map(async (value) => {
  try {
    await use(makeValue[value](), 'id' + row + '-' + value)
  } catch ({ name, message, line, stack }) {
    line ??= Number(/subject.ts:(\\d+)/.exec(stack)?.[1])
    log('thrown', JSON.stringify({ row, value, name, message, line }))
  }
})
handle('go', () => {`
const firstLine = head.split('\n').length + 1

/** Runs a service in which each test case has its own line and receives the selected values. */
async function runRows(choose: (row: SdkArgumentCase) => number[], host?: RunSpec['host']) {
  const lines = sdkArgumentCases.map(
    (row, i) => `attempt(${i}, [${choose(row)}], (value, id) => ${row.code})`,
  )
  const { result, logs } = await runService([head, ...lines, "log('done') })"].join('\n'), host)
  expect(logs, result.error?.message).toContain('done')
  // The only expected errors come from calls of methods that do not exist.
  const unexpected = result.uncaught.filter(({ message }) => !message.includes('has no handler'))
  expect(unexpected).toEqual([])
  expect(result.error?.code ?? 'uncaught').toBe('uncaught')
  const thrown = logs
    .filter((line) => line.startsWith('thrown '))
    .map((line) => JSON.parse(line.slice('thrown '.length)) as Thrown)
  for (const { row, value, message } of thrown) {
    const internal = /Cannot (read|convert|mix|destructure)|is not (a function|iterable)|serialize/
    expect(message, `${sdkArgumentCases[row]!.code} with ${argumentTestValues[value]}`).not.toMatch(
      internal,
    )
  }
  // The database adds its own warnings, which depend on timing.
  const remarks = result.remarks.filter(({ message }) => /^[\w.]+\(\): /.test(message))
  return { errors: thrown.filter(({ name }) => name === 'TypeError'), remarks }
}

test('covers every parameter and option that orrery.d.ts declares', () => {
  const tested = sdkArgumentCases.map(({ name, argument }) => `${name} ${argument}`)
  const timers = /^set(Timeout|Interval|Immediate) /
  expect(tested.filter((entry) => !timers.test(entry)).sort()).toEqual(listDeclaredParameters())
})

/** These errors list the valid names, which is more useful than the name of the argument. */
const unknownName =
  /^(There is no|The parameter '.*' does not exist|The file .* does not exist|spare has no place|db\.query(Replica)?: parameter)/

test.each(argumentTestValues.map((value, index) => [value, index] as const))(
  'accepts %s where it is valid and reports it everywhere else',
  { timeout: 60_000 },
  async (value, index) => {
    const { errors, remarks } = await runRows(() => [index])
    for (const [i, row] of sdkArgumentCases.entries()) {
      const line = firstLine + i
      const reports = [
        ...errors.filter((error) => error.row === i),
        // Only timers and metrics continue after a wrong value, as they do in production.
        ...remarks.filter((remark) => remark.line === line && /^(set|metric)/.test(row.name)),
      ]
      const about = `${row.code} with ${value}`
      if (row.valid.includes(value)) {
        expect.soft(reports, about).toEqual([])
        continue
      }
      const [report] = reports
      expect.soft(report?.line, about).toBe(line)
      if (report === undefined || unknownName.test(report.message)) continue
      const wording = `(${row.argument}(\\.a)? must be .*(received|plain data)|the option '\\w+' is unknown)`
      expect.soft(report.message, about).toMatch(new RegExp(`^${row.name}\\(\\): ${wording}`))
    }
  },
)

test('reports the same errors and warnings on threads as in the simulation', {
  timeout: 60_000,
}, async () => {
  const random = new SeededRandom(26, 1)
  const shuffle = () =>
    argumentTestValues
      .map((_, index) => ({ index, rank: random.float() }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ index }) => index)
  // This call would keep a real thread busy until the run ends.
  const isCostly = (row: SdkArgumentCase, index: number) =>
    row.name === 'work' && argumentTestValues[index] === '1e300'
  const chosen = new Map(
    sdkArgumentCases.map((row) => [row, shuffle().filter((i) => !isCostly(row, i))]),
  )
  const reportsOn = async (host: RunSpec['host']) => {
    const { errors, remarks } = await runRows((row) => chosen.get(row)!, host)
    return [...errors, ...remarks].map(({ line, message }) => `${line} ${message}`).sort()
  }
  const simulated = await reportsOn('simulation')
  expect(simulated.length).toBeGreaterThan(300)
  expect(await reportsOn('threads')).toEqual(simulated)
})

test('accepts sleep and work as the callback of map', async () => {
  const { result } = await runService(`${imports}
handle('go', () => Promise.all([...[1, 2].map(sleep), ...[1, 2].map(work)]))`)
  expect([result.error, result.remarks]).toEqual([null, []])
})

test('drops a value that a metric cannot record, and warns once per line', async () => {
  const { result, logs } = await runService(`${imports}
handle('go', () => { for (const ms of [-1, 0 / 0]) metric.observe('age', ms); log('done') })`)
  expect([result.error, logs]).toEqual([null, ['done']])
  expect(result.remarks).toMatchObject([
    { line: 2, message: expect.stringContaining('received -1. It is not recorded.') },
  ])
})

test.each([
  ["call('other', 'echo', 1, { timeout: 5 })", "'timeout' is unknown. Did you mean 'timeoutMs'?"],
  ["call('other', 'echo', 1, { signal: new AbortController() })", 'must be an AbortSignal'],
  ["publish('records', 1, { ttl: 5 })", "'ttl' is unknown. The options are 'key', 'headers'"],
  ["consume('jobs', () => {}, { concurrency: 5 })", 'Pass the options before the handler'],
  ["db.transaction(async () => {}, { isolation: 'serializable' })", 'there are no options'],
  ["subscribe('records', { from: 'earliest' }, () => {})", "Did you mean 'start'?"],
  ["publish('records', 1, { key: 7 })", 'options.key must be a string'],
  ["call('other', 'echo', 1, { timeoutMs: NaN })", 'must be a non-negative number'],
  ['random.integer(2, 1)', 'low must not exceed high'],
  ['sleep(5, { signal: null })', 'there is no second argument'],
])('%s is an error', async (code, message) => {
  const { result } = await runService(`${imports}\nhandle('go', () => ${code})`)
  expect(result.uncaught).toMatchObject([{ line: 2, message: expect.stringContaining(message) }])
})

test('copies headers, stores dates in state, and accepts a message in SDK error constructors', async () => {
  const { logs } = await runService(`${imports}
consume('jobs', (_, { headers }) => log(headers))
handle('go', () => {
  state.since = new Date(5)
  log(state.since.getTime(), new CallError('a'), new DatabaseError('b'), new CallError())
  const headers = { n: 1 }
  enqueue('jobs', 1, { headers })
  headers.n = 2
})`)
  expect(logs).toEqual(['5 CallError: a DatabaseError: b CallError', '{"n":1}'])
})

test.each(['simulation', 'threads'] as const)(
  'on the %s host, an error in a timer ends the instance, but an error in a handler does not',
  { timeout: 60_000 },
  async (host) => {
    const { result, logs } = await runService(
      `${imports}
handle('go', () => {
  setTimeout(() => log('alive'), 10)
  setTimeout(() => { throw new Error('thrown') }, 20)
  setTimeout(() => log('too late'), 30)
  throw new TypeError('handled by the caller')
})`,
      host,
    )
    expect(result.uncaught.map(({ line, message }) => `${line} ${message}`).sort()).toEqual([
      '4 Error: thrown (this unhandled error crashed the instance)',
      '6 TypeError: handled by the caller',
    ])
    expect(logs).toEqual(['alive'])
  },
)
