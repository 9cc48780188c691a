/** Verifies what the chaos engineering lesson states about sweeps and shrinking. */

import path from 'node:path'
import { expect, test } from 'vitest'
import { sweepAndShrink } from '../../app/judge/sweep-and-shrink.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { SweepSpec } from '../../app/model/protocol/sweep-types.ts'
import { runParallelSweep } from '../../app/simulation/supervisor/parallel-sweep.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), 'chaos-engineering')
const lesson = lab.files['note.md']!
const steadyState = 'steady-state'
const everyServerTried = 'every-server-tried'

const base: RunSpec = { lab, variant: 'naive', scenario: 'monkey', seed: 2, knobs: {} }
const lessonSweep: SweepSpec = {
  base,
  mode: 'mix',
  seeds: 1,
  services: ['server'],
  bound: 6,
  max: 100,
}

/** Runs the scenario with only the given faults, and returns the IDs of the failed checks. */
async function listFailedChecks(overrides: Partial<RunSpec>) {
  const spec = { ...base, withoutScenarioFaults: true, ...overrides }
  const { result } = await supervisor.run(spec).done
  expect(result.error).toBeNull()
  return result.checks.filter(({ kind, held }) => kind !== 'sometimes' && !held).map(({ id }) => id)
}

async function sweep(spec: SweepSpec) {
  const { result } = await runParallelSweep(supervisor, spec, 1).done
  expect(result.error).toBeNull()
  return result
}

test("the lesson's sweep shrinks failing plans to two crashes and to one partition", async () => {
  expect(lesson).toContain('--variant naive --scenario monkey')
  expect(lesson).toContain('--seed 2 --mode mix --services server --bound 6 --max 100')
  const { result } = await sweepAndShrink(supervisor, lessonSweep, 1).done
  expect(result).toMatchObject({ error: null, schedules: 100 })
  expect(lesson).toContain(`Of these plans, ${result.violations} fail a check.`)
  expect(result.shrunk).toHaveLength(2)

  const crashes = result.shrunk.find(({ checkId }) => checkId === steadyState)!
  expect(crashes.faults).toMatchObject([
    { kind: 'crash', target: 'server#4' },
    { kind: 'crash', target: 'server#1' },
  ])
  expect(lesson).toContain(`| ${crashes.from} | \`server#4\` and \`server#1\` crash`)
  // Shrinking also reduces the seed and the sweep's restart delay of 300 ms.
  expect(crashes.seed).toBeLessThan(base.seed)
  for (const fault of crashes.faults)
    expect(fault.kind === 'crash' && fault.restartAfterMs).toBeLessThan(300)

  const outage = result.shrunk.find(({ checkId }) => checkId === everyServerTried)!
  expect(outage.faults).toMatchObject([{ kind: 'partition', a: 'server', b: '*' }])
  const [partition] = outage.faults
  const durationMs = partition?.kind === 'partition' && partition.untilMs - partition.fromMs
  expect(lesson).toContain(`| ${outage.from} | All servers are unreachable for ${durationMs} ms |`)

  for (const { seed, faults, checkId } of result.shrunk) {
    expect(await listFailedChecks({ seed, faults })).toContain(checkId)
    expect(await listFailedChecks({ seed, faults, variant: 'pattern' })).toEqual([])
    for (const removed of faults) {
      const remaining = faults.filter((fault) => fault !== removed)
      expect(await listFailedChecks({ seed, faults: remaining })).toEqual([])
    }
  }
}, 120_000)

test('a shrunk plan is only a local minimum', async () => {
  // One fault violates the check whose shrunk plan has two.
  const faults: RunSpec['faults'] = [
    { kind: 'partition', a: 'server', b: '*', fromMs: 0, untilMs: 300 },
  ]
  expect(await listFailedChecks({ faults })).toContain(steadyState)
}, 120_000)

test('the reference solution passes the same sweep', async () => {
  const result = await sweep({ ...lessonSweep, base: { ...base, variant: 'pattern' } })
  expect(result).toMatchObject({ schedules: 100, violations: 0 })
}, 120_000)

test("most seeds of the scenario's random faults miss the weakness", async () => {
  const result = await sweep({ base: { ...base, seed: 1 }, mode: 'seeds', seeds: 100 })
  expect(lesson).toContain(
    `${result.schedules - result.violations} of the first 100 seeds pass every check`,
  )
}, 120_000)

test.each(['naive', 'pattern'])(
  'a crash of the balancer violates the steady state in the %s variant',
  async (variant) => {
    const faults: RunSpec['faults'] = [{ kind: 'crash', target: 'balancer', when: { atMs: 500 } }]
    expect(await listFailedChecks({ variant, faults })).toContain(steadyState)
  },
  120_000,
)
