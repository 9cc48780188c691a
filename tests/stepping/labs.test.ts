/** Records a sample of the labs and the challenges. Another fingerprint would be refused. */

import { expect, test } from 'vitest'
import { describeStep } from '../../app/analysis/stepping/describe-step.ts'
import { assembleDesignLab, prepareDesign } from '../../app/design/challenge/assemble-lab.ts'
import { generateDesign } from '../../app/design/whiteboard/generate-design.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder, sampleEvery, selectedLabIds } from '../support/test-scope.ts'
import { record } from './record.ts'

/** These labs compute more values at startup than the search for an origin can follow. */
const labsBeyondValueLimit = ['geographic-search']

/** Follows the origin in the middle of the run, and reads the variables of its steps. */
async function stepThrough(spec: RunSpec) {
  const { run, steps, requests, variables, done } = await record(supervisor, spec)
  expect(done.result.error).toBeNull()
  const origins = requests.length > 0 ? requests : [...run.origins.keys()]
  const route = run.getRoute(origins[origins.length >> 1]!)
  await variables.load(route.steps[0]!, route.steps)
  expect(route.steps.some((step) => variables.get(step)?.length)).toBe(true)
  expect(route.steps.some((step) => describeStep(steps, step) !== '')).toBe(true)
  expect(route.steps.filter((step) => route.findStop(step) === undefined)).toEqual([])
  // The probes that follow values must keep the fingerprint too, or the question is rejected.
  const lists = await variables.findOrigin({ step: route.steps.at(-1)!, path: [] })
  if (labsBeyondValueLimit.includes(spec.lab.id)) expect(lists).toEqual([])
  else expect(lists).not.toEqual([])
  return run
}

for (const lab of sampleEvery(6, selectedLabIds).map((id) => readLabFiles(labsFolder, id))) {
  test(`records the lab ${lab.id}`, async () => {
    const scenario = (await supervisor.describe(lab)).lab!.scenarios[0]!.id
    await stepThrough({ lab, variant: 'pattern', scenario, seed: 1, knobs: {} })
  })
}

for (const challenge of sampleEvery(4, readChallenges(labsFolder))) {
  test(`records a design of ${challenge.id}`, async () => {
    const { files } = generateDesign(getKit(challenge), getReferenceBoard(challenge, 4), 4).design!
    const design = prepareDesign(challenge, files)
    const scenario = design.scenarios[0]!.id
    const lab = assembleDesignLab(design, scenario)
    const run = await stepThrough({ lab, variant: 'pattern', scenario, seed: 1, knobs: {} })
    expect(run.steps.sites.filter(({ file }) => file.startsWith('challenge/'))).toEqual([])
    // A generated outbox carries no trace context.
    const write = run.rows.commits.find(
      ({ table, op }) => table.endsWith('_outbox') && op === 'insert',
    )
    if (challenge.id === 'online-shop') expect(write).toBeDefined()
    if (write === undefined) return
    const { stops } = run.getRoute(run.tree.origins[write.step]!)
    const relay = stops.findIndex((stop) => stop.kind === 'code' && stop.link?.kind === 'row')
    expect(relay).toBeGreaterThan(0)
    const deletion = write.row.writes.find(({ op }) => op === 'delete')!
    expect(run.getRoute(run.tree.origins[write.step]!).has(deletion.step)).toBe(true)
  })
}
