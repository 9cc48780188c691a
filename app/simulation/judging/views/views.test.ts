import { expect, test } from 'vitest'
import type { LabSpec, Run, ViewRun, ViewSpec } from '../../../model/sdk/orrery.d.ts'
import { TraceReader } from '../../../model/trace/reader.ts'
import { isCaptionedRun } from './caption-keys.ts'
import { createViewRun, type TableHistoryInput } from './create-view-run.ts'
import { evaluateView } from './evaluate-view.ts'
import { validateViews } from './validate-views.ts'

const log = { table: 'log', columns: ['position'], key: [0] }
const history: TableHistoryInput = {
  tableDefinitions: [
    { ...log, service: 'store#1', rows: [] },
    { ...log, service: 'store#2', rows: [['1']] },
  ],
  changes: [
    { event: 4, service: 'store#2', table: 'log', op: 'delete', before: ['1'], after: null },
    { event: 9, service: 'store#1', table: 'log', op: 'insert', before: null, after: ['2'] },
  ],
}
const run = createViewRun({} as Run, { history, checks: [], reader: new TraceReader() })

const evaluate = (kind: ViewSpec['kind'], data: (run: ViewRun) => unknown) =>
  evaluateView({ kind, title: 'View', data } as ViewSpec, run, () => false)

test('rowChanges merges the changes of all instances, starting with the initial rows', () => {
  expect(run.rowChanges('store', 'log')).toEqual([
    { event: 0, owner: 'store#2', op: 'insert', row: { position: '1' } },
    { event: 4, owner: 'store#2', op: 'delete', row: { position: '1' } },
    { event: 9, owner: 'store#1', op: 'insert', row: { position: '2' } },
  ])
  expect(run.rowChanges('store#1', 'log')).toHaveLength(1)
  expect([run.hasTable('store', 'log'), run.hasTable('store', 'wal')]).toEqual([true, false])
})

test('records are sorted by event, and undefined properties are dropped', () => {
  const [first, second] = [3, 7].map((event) => ({ event, replica: 'a' }))
  const replicas = [{ ...second, term: undefined }, first]
  expect(evaluate('logs', () => ({ entries: [], replicas }))).toStrictEqual({
    kind: 'logs',
    title: 'View',
    data: { entries: [], replicas: [first, second] },
  })
})

const event = { event: 1, lane: 'a', atMs: 0 }
const lanes = Array.from({ length: 65 }, (_, i) => ({ ...event, lane: `${i}` }))

test.each<[(run: ViewRun) => unknown, string]>([
  [() => undefined, 'data must be an object, but is undefined.'],
  [() => ({ events: [], window: 5 }), "data has an unknown key 'window'."],
  [() => ({ events: [], limit: 5 }), 'data.limit requires data.windowMs'],
  [(run) => run.rowChanges('store', 'wal'), "Service 'store' has no table 'wal'"],
  [() => JSON.parse('{'), 'The view threw an error'],
])('invalid data becomes an explanation (%#)', (data, message) => {
  expect(evaluate('windows', data)).toEqual({
    kind: 'problem',
    title: 'View',
    message: expect.stringContaining(message),
  })
})

test.each([
  [null, 'data.events[1] must be an object, but is null.'],
  [{ ...event, atMs: 'x' }, "data.events[1].atMs must be a finite number, but is 'x'."],
  [{ ...event, event: -1 }, 'data.events[1].event must be an event number, but is -1.'],
])('an invalid record is dropped with an explanation (%#)', (record, message) => {
  const view = evaluate('windows', () => ({ events: [event, record] }))
  expect(view).toMatchObject({ data: { events: [event] }, dropped: [message] })
})

test('a list that is too long keeps the records around the first failure', () => {
  const events = Array.from({ length: 50_000 }, (_, i) => ({ ...event, event: i + 1 }))
  const failed = { ...run, failures: [{ check: 'a', event: 30_000, missing: [] }] }
  const view = evaluateView(
    { kind: 'windows', title: '', data: () => ({ events }) },
    failed,
    () => false,
  )
  const kept = view.kind === 'windows' ? view.data.events : []
  expect([kept[0]?.event, kept.at(-1)?.event]).toEqual([20_001, 40_000])
  expect(view).toHaveProperty('omittedCount', 30_000)
  expect(evaluate('windows', () => ({ events: lanes }))).toHaveProperty('omittedCount', 1)
})

const lab = {
  scenarios: { grow: { knobs: { size: 3 } } },
  knobs: { size: { default: 1 }, mode: { default: 'a' } },
} as unknown as LabSpec

test('a written caption applies only to the run that its key names', () => {
  const display = { variant: 'naive', isEdited: false }
  const original = {
    definition: { spec: lab },
    scenario: 'grow',
    seed: 1,
    faults: [],
    withoutScenarioFaults: false,
    display,
  }
  const matches = (key: string, change = {}, knobs = {}) =>
    isCaptionedRun(key, { ...original, ...change }, { size: 3, mode: 'a', ...knobs })
  expect([matches('grow/naive'), matches('grow/naive?mode=b', {}, { mode: 'b' })]).toEqual([
    true,
    true,
  ])
  const others = [
    matches('grow/pattern'),
    matches('grow/naive?mode=b'),
    matches('grow/naive', {}, { size: 1 }),
    matches('grow/naive', { seed: 2 }),
    matches('grow/naive', { faults: [{}] }),
    matches('grow/naive', { display: { ...display, isEdited: true } }),
  ]
  expect(others).not.toContain(true)
})

test('an invalid declaration names the view and the mistake', () => {
  const view = { kind: 'ring', title: 'Ring', data: () => ({}) }
  const validate = (change: object) => validateViews([{ ...view, ...change }], lab)
  expect(validate({ scenarios: ['grow'] })).toBe('')
  expect(validate({ title: '' })).toBe('View 1 needs a title.')
  expect(validate({ kind: 'pie' })).toContain('needs a kind, which is one of ')
  expect(validate({ data: {} })).toContain("View 'Ring' needs data, a function")
  expect(validate({ keys: [] })).toContain("has an unknown key 'keys'")
  expect(validate({ scenarios: ['shrink'] })).toContain("unknown scenario 'shrink'")
  expect(validate({ knob: 'speed' })).toContain("unknown parameter 'speed'")
  expect(validate({ captions: { grow: () => [] } })).toContain('Write scenario/variant')
  expect(validateViews([view, view], lab)).toContain("Two views have the title 'Ring'")
  expect(validateViews(view, lab)).toContain('views must be an array')
})

test('a history keeps its violation when its operations are sorted', () => {
  const operation = (event: number) => ({ event, client: 'a', label: 'read', startMs: event })
  const operations = [operation(9), { ...operation(2), endMs: 4, endEvent: 5 }]
  const violation = { index: 0, placed: [1], key: undefined, state: new Map() }
  expect(evaluate('history', () => ({ operations, violation }))).toMatchObject({
    data: {
      operations: [
        { event: 2, order: 1 },
        { event: 9, isViolation: true },
      ],
    },
  })
  const problems = [
    { operations, violation: { ...violation, index: 2 } },
    { operations: [{ ...operation(1), endMs: 2 }] },
  ].map((data) => evaluate('history', () => data))
  expect(problems).toMatchObject([
    { message: 'data.violation.index must be an index into data.operations, but is 2.' },
    { message: 'data.operations[0].endEvent must be an event number, but is undefined.' },
  ])
})

test('an error in a written caption drops only the captions', () => {
  const captions = { 'grow/naive': () => JSON.parse('{') }
  const spec: ViewSpec = { kind: 'windows', title: '', data: () => ({ events: [event] }), captions }
  const view = evaluateView(spec, run, () => true)
  expect(view).toMatchObject({ data: { events: [event] }, captionProblem: expect.any(String) })
  expect(view).not.toHaveProperty('captions')
})
