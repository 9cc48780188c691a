/** Compares recorded runs with executed ones, and tests when a recording must not be used. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createSupervisor } from '../../app/judge/create-supervisor.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { TraceReader } from '../../app/model/trace/reader.ts'
import { runAndKeep } from '../../app/simulation/supervisor/capture-run.ts'
import { getRunKey } from '../../app/simulation/supervisor/run-store.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { getRecordingName, readRecordedRun, recordRun } from '../../main/labs/recorded-runs.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createRealSupervisor } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'

const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-recorded-'))
const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), 'transactional-outbox')
const spec: RunSpec = {
  lab,
  variant: 'pattern',
  scenario: 'crash-between',
  seed: 1,
  knobs: {},
  history: true,
}
const live = createRealSupervisor()
const fork = createLabProcessForker(path.join(repositoryRoot, 'out/workers/lab.process.js'), 'cold')
const readRecording = (key: string) => readRecordedRun(folder, key)
const findRecordedRun = (requested: RunSpec) => readRecording(getRunKey(requested))
const recorded = createSupervisor({ fork, clock: systemClock, spares: 0, readRecording })

beforeAll(async () => {
  await recordRun(live, folder, spec)
}, 60_000)
afterAll(() => {
  live.close()
  recorded.close()
  rmSync(folder, { recursive: true })
})

async function observeRun(supervisor: Supervisor) {
  const trace = new TraceReader()
  const { run, result, ...report } = await supervisor.run(spec, (part) => {
    if (part.type === 'trace') trace.append(part)
  }).done
  const { rows } = await supervisor.query(run, spec, {
    service: 'order',
    at: null,
    rows: 100,
    sql: 'select * from orders',
  })
  const events = Array.from({ length: trace.count }, (_, index) => [
    trace.time(index + 1),
    trace.name(index + 1),
    trace.payload(index + 1),
  ])
  return { ...report, result: { ...result, wallMs: 0 }, events, rows }
}

test('a recorded run has the trace, result, views, and tables of an executed one', async () => {
  const defaults = { code: {}, faults: [], withoutScenarioFaults: false }
  expect(findRecordedRun({ ...spec, ...defaults })).not.toBeNull()
  const expected = await observeRun(live)
  expect(expected.rows).not.toEqual([])
  expect(await observeRun(recorded)).toEqual(expected)
})

test.each<[string, Partial<RunSpec>]>([
  ['seed', { seed: 2 }],
  ['knobs', { knobs: { rate: 1 } }],
  ['code', { code: { 'order.ts': '' } }],
  ['faults', { withoutScenarioFaults: true }],
  ['host', { host: 'threads' }],
  ['settings', { lab: { ...lab, files: { ...lab.files, 'settings.json': '{}' } } }],
  ['views', { lab: { ...lab, files: { ...lab.files, 'views.ts': '' } } }],
])('a change to the %s needs a new run', (_, change) => {
  expect(findRecordedRun({ ...spec, ...change })).toBeNull()
})

test('ignores a damaged file', async () => {
  const other = { ...spec, seed: 3 }
  await recordRun(live, folder, other)
  expect(findRecordedRun(other)).not.toBeNull()
  writeFileSync(path.join(folder, getRecordingName(getRunKey(other))), 'damaged')
  expect(findRecordedRun(other)).toBeNull()
})

test('the numbers of a recorded run need no process', async () => {
  const other = { ...spec, seed: 4 }
  const question = { service: null, at: null, rows: 9, sql: 'select count(*) from events' }
  await recordRun(live, folder, other, [question.sql])
  const fork = () => expect.unreachable()
  const offline = createSupervisor({ fork, clock: systemClock, spares: 0, readRecording })
  const { rows } = await offline.query(offline.run(other).id, other, question)
  offline.close()
  expect(rows).toEqual((await live.query(0, other, question)).rows)
})

test('a prepared run is kept only if it has finished, and only for the same request', async () => {
  const wasExecuted = async (requested: RunSpec) => {
    const types: string[] = []
    await live.run(requested, ({ type }) => types.push(type)).done
    return types.includes('progress')
  }
  const prepared = { ...spec, seed: 5 }
  const prepare = () => runAndKeep(live, prepared, { isPreparation: true }).done
  await Promise.all([prepare(), live.run(spec).done])
  expect(await wasExecuted(prepared)).toBe(true)
  await prepare()
  expect([await wasExecuted(prepared), await wasExecuted({ ...spec, seed: 6 })]).toEqual([
    false,
    true,
  ])
})
