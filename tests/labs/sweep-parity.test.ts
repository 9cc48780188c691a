/** For a lab with a database, a sweep produces the same traces and verdicts as single runs. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import { listLabDatabases } from '../../app/simulation/session/realm-api.ts'
import { EmbeddedDatabase } from '../../workers/postgres/embedded/database.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { isRunProblem, loadLabDefinition } from '../../workers/simulation/compile-lab.ts'
import type { SimulationRunner } from '../../workers/simulation/simulation-runner.ts'
import {
  closeTestRunner,
  createTestRunner,
  observeRun,
  observeSweep,
  type RunParityObservation,
} from '../fixtures/sweep-parity.ts'
import { isDeepTestRun, labsFolder, sampleEvery, selectedLabIds } from '../support/test-scope.ts'

const seeds = isDeepTestRun ? 10 : 3
const timeout = isDeepTestRun ? 0 : 600_000
const labs = selectedLabIds.map((id) => readLabFiles(labsFolder, id))
const declaresDatabase = ({ files }: LabFiles): boolean => /\bdatabase:/.test(files['lab.ts']!)

/** The two hosts share no realm and no database, so neither can hide the other's leftover state. */
let sweepHost: SimulationRunner
let runHost: SimulationRunner
beforeAll(() => {
  sweepHost = createTestRunner()
  runHost = createTestRunner()
})
afterAll(() => {
  closeTestRunner(sweepHost)
  closeTestRunner(runHost)
})

function getLabSpec(lab: LabFiles) {
  const definition = loadLabDefinition(runHost.realm, lab)
  if (isRunProblem(definition)) throw new Error(definition.message)
  return definition.spec
}

/** Each scenario runs with the variant that its lesson shows, which often fails a check. */
function listScenarios(lab: LabFiles): RunSpec[] {
  return Object.entries(getLabSpec(lab).scenarios).map(([scenario, { variant = 'pattern' }]) => ({
    lab,
    variant,
    scenario,
    seed: 1,
    knobs: {},
  }))
}

async function expectParity(base: RunSpec): Promise<void> {
  const swept = await observeSweep(sweepHost, base, seeds)
  expect(swept.result).toMatchObject({ error: null, schedules: seeds })
  const runs: RunParityObservation[] = []
  // The reverse order gives each seed different predecessors than it has in the sweep. The app
  // records row history and a sweep does not, so the single runs cover both.
  for (let seed = seeds; seed >= 1; seed--) {
    const { result, run } = await observeRun(runHost, { ...base, seed, history: seed % 2 === 0 })
    runs.unshift(run)
    const { first } = swept.result
    if (first?.seed === seed) expect(first.fingerprint).toBe(result.fingerprint)
  }
  expect(swept.runs).toEqual(runs)
  const failing = runs.filter(({ checks }) => checks.some(({ judged, held }) => judged && !held))
  expect(swept.result.violations).toBe(failing.length)
}

test('skips only labs that have no database', () => {
  const others = labs.filter((lab) => !declaresDatabase(lab))
  expect(others.flatMap((lab) => listLabDatabases(getLabSpec(lab)))).toEqual([])
})

const runnable = labs.filter((lab) => declaresDatabase(lab))

test.each(sampleEvery(6, runnable))(
  'a sweep agrees with single runs: $id',
  { timeout },
  async (lab) => {
    for (const base of listScenarios(lab).slice(0, isDeepTestRun ? undefined : 1))
      await expectParity(base)
  },
)

test('the comparison fails if a sweep does not restore its databases', { timeout }, async () => {
  const [scenario] = listScenarios(readLabFiles(labsFolder, 'transactional-outbox'))
  // The outbox numbers its rows, so leftover state changes the published messages.
  const base = { ...scenario!, variant: 'pattern' }
  const single = await observeRun(runHost, { ...base, seed: 2 })
  // The sweep prepares its databases first, which also restores them.
  await observeSweep(sweepHost, base, 1)
  const restore = vi.spyOn(EmbeddedDatabase.prototype, 'restore').mockReturnValue(true)
  const { runs } = await observeSweep(sweepHost, base, 2).finally(() => restore.mockRestore())
  expect(runs).toHaveLength(2)
  expect(runs[1]!.traceDigest).not.toBe(single.run.traceDigest)
})
