/** Covers long tasks, faulty programs, and reused job IDs, which no MapReduce scenario reaches. */

import path from 'node:path'
import { expect, test } from 'vitest'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

/** Reports what the client received and how each map attempt ended, as the witness of a check. */
const reportingChecks = `
import { sometimes } from 'orrery'
export default [
  sometimes('the run is reported', (run) => ({
    because: JSON.stringify({
      responses: run.requests().map(({ outcome, result, error }) => ({ outcome, result, error })),
      mapOutcomes: run.calls('worker', 'map').map(({ outcome }) => outcome),
      storedError: run.table('master', 'jobs')[0].error ?? undefined,
    }),
  })),
]`

/** Runs the shipped services on workers that need 1 ms for each map task. */
const defineLab = (texts: readonly string[], endMs: number, workers: number, program: string) => `
import { burst, lab, scenario } from 'orrery'
const fixed = (value) => ({ about: 'Fixed value', min: 1, max: 1_000, default: value })
const submit = (text, index) => burst({
  from: 'analyst', to: 'master', method: 'run', size: 1, startMs: 100 + 200 * index,
  payload: () => ({
    job: 'job-1', program: '${program}', partitions: 1, documents: [{ document: 'page', text }],
  }),
})
export default lab({
  services: { master: { database: true }, worker: { replicas: ${workers}, cpuMs: { map: 1 } } },
  knobs: {
    chunkWords: fixed(40), usPerWord: fixed(1_000),
    pingMs: fixed(500), patienceMs: fixed(100),
  },
  scenarios: {
    test: scenario({
      title: 'Test', about: 'Test', endMs: ${endMs}, load: ${JSON.stringify(texts)}.map(submit),
    }),
  },
})`

interface JobOptions {
  faults?: readonly Fault[]
  workers?: number
  program?: string
  /** Files that replace the shipped files with the same names. */
  overrides?: Record<string, string>
}

/** Submits each text under the same job ID, 200 ms apart in virtual time. */
async function submitJobs(
  texts: readonly string[],
  endMs: number,
  { faults = [], workers = 1, program = 'word-count', overrides = {} }: JobOptions = {},
): Promise<unknown> {
  const shipped = readLabFiles(path.join(repositoryRoot, 'patterns'), 'mapreduce')
  const services = Object.entries(shipped.files).filter(([name]) => name.startsWith('services/'))
  const files = {
    ...Object.fromEntries(services),
    ...overrides,
    'lab.ts': defineLab(texts, endMs, workers, program),
    'checks.ts': reportingChecks,
  }
  const lab = { id: shipped.id, files }
  const spec = { lab, variant: 'pattern', scenario: 'test', seed: 1, knobs: {}, faults }
  const { result } = await supervisor.run(spec).done
  expect(result.error).toBeNull()
  expect(result.uncaught).toEqual([])
  return JSON.parse(result.checks[0]!.witness!.because)
}

const countedOnce = { outcome: 'ok', result: { output: [['star', 1]] } }

test('completes a 12 s task in one attempt while its worker answers heartbeats', async () => {
  const fault: Fault = {
    kind: 'slow',
    target: 'worker',
    factor: 12_000,
    fromMs: 0,
    untilMs: 20_000,
  }
  expect(await submitJobs(['star'], 20_000, { faults: [fault] })).toEqual({
    responses: [countedOnce],
    mapOutcomes: ['ok'],
  })
})

test('reassigns the task of a worker that stops answering heartbeats', async () => {
  const fault: Fault = { kind: 'pause', target: 'worker#1', fromMs: 50, untilMs: 5_000 }
  expect(await submitJobs(['star'], 2_000, { workers: 2, faults: [fault] })).toEqual({
    responses: [countedOnce],
    mapOutcomes: ['pending', 'ok'],
  })
})

test('fails a job after its map function has thrown four times', async () => {
  const programs = `export const programs = new Map([
    ['faulty', { map() { throw new Error('Invalid input') } }],
  ])`
  const overrides = { 'services/lib/programs.ts': programs }
  expect(await submitJobs(['star'], 2_000, { program: 'faulty', overrides })).toEqual({
    responses: [{ outcome: 'failed', error: expect.stringContaining('Invalid input') }],
    mapOutcomes: ['failed', 'failed', 'failed', 'failed'],
    storedError: expect.stringContaining('Invalid input'),
  })
})

test('rejects a reused job ID instead of returning the earlier result', async () => {
  const rejected = { outcome: 'failed', error: expect.stringContaining('duplicate key') }
  expect(await submitJobs(['star', 'moon'], 1_000)).toEqual({
    responses: [countedOnce, rejected],
    mapOutcomes: ['ok'],
  })
})
