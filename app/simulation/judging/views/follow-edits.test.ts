import { expect, test } from 'vitest'
import { describeCodeChanges } from '../../../model/lab/code-changes.ts'
import type { Run, ViewRun } from '../../../model/sdk/orrery.d.ts'
import { TraceReader } from '../../../model/trace/reader.ts'
import { createViewRun } from './create-view-run.ts'
import { evaluateView } from './evaluate-view.ts'

const original = `
await db.migrate('create table decisions (id text, status text, primary key (id))')
const ttlMs = knob('ttlMs')
state.role = 'leader'`

/** Evaluates a view that draws one text, in a run that has one row and one field of `state`. */
function draw(
  edit: [string, string],
  read: (run: ViewRun) => unknown,
  { table = 'decisions', columns = ['id', 'status'], field = 'role' } = {},
) {
  const base = {
    knobs: { ttlMs: 5 },
    requests: () => [],
    events: () => [{ name: field, payload: 'leader' }],
  }
  const tableDefinitions = [{ service: 'a', table, columns, key: [0], rows: [['t-1', 'done']] }]
  const run = createViewRun(base as unknown as Run, {
    history: { tableDefinitions, changes: [] },
    checks: [],
    reader: new TraceReader(),
  })
  const changes = describeCodeChanges({ 'a.ts': original }, { 'a.ts': original.replace(...edit) })
  const data = (run: ViewRun) => ({ events: [{ event: 0, atMs: 0, lane: String(read(run)) }] })
  const view = evaluateView({ kind: 'windows', title: 'View', data }, run, () => false, changes)
  return [
    view.kind === 'windows' ? view.data.events[0]!.lane : view.kind,
    ...(view.notes ?? []).map(({ code }) => code),
  ]
}

const readStatus = (run: ViewRun) =>
  run.hasTable('a', 'decisions') && run.rowChanges('a', 'decisions')[0]!.row.status
const readRole = (run: ViewRun) => run.stateChanges('role')[0]?.payload

test('a view finds a renamed table, column, or field by its original name', () => {
  expect(draw(['decisions', 'log'], readStatus, { table: 'log' })).toEqual(['done', 'renamed'])
  expect(draw(['status', 'result'], readStatus, { columns: ['id', 'result'] })).toEqual(['done'])
  expect(draw(['role', 'mode'], readRole, { field: 'mode' })).toEqual(['leader'])
})

test('a removed name becomes a note only if the view asks for it', () => {
  const edit: [string, string] = ["role = 'leader'", 'count = 1']
  expect(draw(edit, readRole, { field: 'count' })).toEqual(['undefined', 'removedField'])
  expect(draw(edit, readStatus, { field: 'count' })).toEqual(['done'])
  expect(draw(['create table', 'drop table'], readStatus, { table: 'other' })).toEqual([
    'false',
    'removedTable',
  ])
})

test('a view is not drawn if its data might be stored elsewhere', () => {
  expect(draw(['decisions (id text', 'log (n int'], readStatus, { table: 'log' })).toEqual([
    'problem',
    'replacedTable',
  ])
  expect(draw(['status text,', ''], readStatus, { columns: ['id'] })).toEqual([
    'problem',
    'removedColumn',
  ])
})

test('a view can test for a removed column with Object.hasOwn', () => {
  const hasStatus = (run: ViewRun) =>
    Object.hasOwn(run.rowChanges('a', 'decisions')[0]!.row, 'status')
  expect(draw(['status text,', ''], hasStatus, { columns: ['id'] })).toEqual(['false'])
})

test('a setting is labeled after an edit, and it is unknown if the code no longer reads it', () => {
  const readTtl = (run: ViewRun) => run.setting('ttlMs')
  expect(draw(["knob('ttlMs')", '10'], readTtl)).toEqual(['undefined', 'unknownSetting'])
  expect(draw(["knob('ttlMs')", "1 * knob('ttlMs')"], readTtl)).toEqual(['5', 'changedSetting'])
  expect(draw(["knob('ttlMs')", '10'], (run) => run.knobs.ttlMs)).toEqual(['5', 'changedSetting'])
  expect(draw(['const', "// It's the TTL.\n  const"], readTtl)).toEqual(['5'])
})
