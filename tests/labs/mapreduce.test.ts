/**
 * Verifies that MapReduce on real threads produces the single-threaded result whichever process
 * crashes. Timing depends on the machine, so the speedup is not tested.
 */

import path from 'node:path'
import { expect, test } from 'vitest'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

/** Returns the shipped lab with enough time for a busy machine to finish the job. */
function loadLabWithLongerRun(): LabFiles {
  const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), 'mapreduce')
  const text = lab.files['lab.ts']!.replace(/minRunMs = [\d_]+/, 'minRunMs = 12_000')
  return { ...lab, files: { ...lab.files, 'lab.ts': text } }
}

const crashAfter = (target: string, point: string, nth: number): Fault => {
  const when = { side: 'after', point, nth } as const
  return { kind: 'crash', target, when, restartAfterMs: 100 }
}
const plans: readonly (readonly [name: string, faults: readonly Fault[]])[] = [
  ['no crashes', []],
  ['a worker crashes during a map task', [crashAfter('worker#2', 'work', 3)]],
  ['a worker crashes during a reduce task', [crashAfter('worker#1', 'call:fetch', 2)]],
  ['the master crashes early', [crashAfter('master', 'query', 6)]],
  [
    'the master and a worker crash',
    [crashAfter('master', 'query', 20), crashAfter('worker#3', 'work', 2)],
  ],
]

test('produces the single-threaded result on threads under every fault plan', {
  timeout: 240_000,
}, async () => {
  const lab = loadLabWithLongerRun()
  // Concurrent runs would delay each other's restarts.
  const outcomes = []
  for (const [name, faults] of plans) {
    const knobs = { workers: 4, documents: 12, partitions: 4, usPerWord: 20, patienceMs: 500 }
    const rest = { seed: 1, knobs, faults, withoutScenarioFaults: true, host: 'threads' } as const
    const spec: RunSpec = { lab, variant: 'pattern', scenario: 'count', ...rest }
    const { result } = await supervisor.run(spec).done
    const broken = result.checks.filter(({ held }) => !held).map((check) => check.name)
    const crashes = Object.entries(result.metrics).filter(([key]) => key.endsWith('.crashes'))
    const crashCount = crashes.reduce((sum, [, { count }]) => sum + count, 0)
    const reduced = result.tables.master?.tasks?.filter(
      (row) => (row as { phase: string }).phase === 'reduce',
    )
    const error = result.error?.message ?? ''
    outcomes.push({ name, error, broken, died: crashCount, partitions: reduced?.length ?? 0 })
  }
  expect(outcomes.map(({ died: _, ...rest }) => rest)).toEqual(
    plans.map(([name]) => ({ name, error: '', broken: [], partitions: 4 })),
  )
  // Task assignment depends on timing, so a worker may never reach the call at which it would
  // crash.
  const crashCounts = outcomes.map(({ died: crashCount }) => crashCount)
  expect(crashCounts[0]).toBe(0)
  expect(crashCounts[3]).toBe(1)
  expect(crashCounts.reduce((sum, crashCount) => sum + crashCount)).toBeGreaterThan(1)
})
