/** A sweep finds and shrinks a violation in each faulty variant of the consensus lab. */

import path from 'node:path'
import { expect, test } from 'vitest'
import { sweepAndShrink } from '../../app/judge/sweep-and-shrink.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { SweepSpec } from '../../app/model/protocol/sweep-types.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), 'consensus')

async function listFailedChecks(spec: RunSpec) {
  const { result } = await supervisor.run(spec).done
  expect(result.error).toBeNull()
  return result.checks
    .filter(({ kind, held }) => kind === 'always' && !held)
    .map(({ name }) => name)
}

/** Returns the shrunk faults, after verifying that they break the variant but not the reference. */
async function findShrunkFaults(spec: SweepSpec, check: string) {
  const base = { ...spec.base, withoutScenarioFaults: true }
  expect(await listFailedChecks(base)).toEqual([])

  const { result } = await sweepAndShrink(supervisor, spec, 1).done
  expect(result.error).toBeNull()
  const violation = result.shrunk.find((item) => item.check === check)
  expect(violation).toBeDefined()

  const replay = { ...base, faults: [...(base.faults ?? []), ...violation!.faults] }
  expect(await listFailedChecks(replay)).toContain(check)
  expect(await listFailedChecks({ ...replay, variant: 'pattern' })).toEqual([])
  return violation!.faults
}

test('a mixed sweep finds a stale read from a paused leader', async () => {
  const base = { lab, variant: 'naive', scenario: 'elections', seed: 1, knobs: {} }
  const faults = await findShrunkFaults(
    { base, mode: 'mix', seeds: 1, max: 150 },
    'The history of reads and writes is linearizable',
  )
  expect(faults).toMatchObject([{ kind: 'pause' }])
}, 120_000)

test('a crash sweep finds two leaders in one term if votes are not durable', async () => {
  const base: RunSpec = {
    lab,
    variant: 'volatile-vote',
    scenario: 'voter-restart',
    seed: 1,
    knobs: {},
    faults: [{ kind: 'partition', a: 'node#1', b: 'node#3', fromMs: 0, untilMs: 750 }],
  }
  const faults = await findShrunkFaults(
    { base, mode: 'crash-points', crashes: 'calls', seeds: 1, max: 120 },
    'Each term has at most one leader',
  )
  expect(faults).toMatchObject([{ kind: 'crash', target: 'node#2' }])
}, 120_000)

test('the checks accept a node that restarts during a pause', async () => {
  const faults: RunSpec['faults'] = [
    { kind: 'crash', target: 'node#3', when: { atMs: 80 }, restartAfterMs: 300 },
    { kind: 'pause', target: 'node#3', fromMs: 300, untilMs: 500 },
  ]
  const spec = { lab, variant: 'pattern', scenario: 'elections', seed: 1, knobs: {}, faults }
  expect(await listFailedChecks(spec)).toEqual([])
}, 120_000)

test('the followers replace a leader whose storage stalls while clients read', async () => {
  const { result } = await supervisor.run({
    lab,
    variant: 'pattern',
    scenario: 'leader-crash',
    seed: 1,
    knobs: { rate: 30 },
    withoutScenarioFaults: true,
    faults: [{ kind: 'partition', a: 'node#1', b: 'broker', fromMs: 200, untilMs: 1_390 }],
  }).done
  expect(result.checks.filter(({ held }) => !held)).toEqual([])
  expect(result.checks.map(({ name }) => name)).toContain('A new leader commits a write')
}, 120_000)
