/** Tests a lab beyond its scenarios. */
import path from 'node:path'
import type { LabSpec } from '../../../app/model/sdk/orrery.d.ts'
import { getSampleSeed } from '../../../scripts/test/test-plan.mjs'
import { getAnswerSampleSize, getTestEventBudget } from '../../support/event-budget.ts'
import { isDeepTestRun, labsFolder } from '../../support/test-scope.ts'
import { collectProblems, type LabCheck } from './lab-session.ts'

const maxSampledFaults = 120

/** Runs the first scenario at both ends of each numeric knob's range. */
export const checkKnobRanges: LabCheck = (session) => {
  const { scenarios, knobs } = session.description
  const values = knobs.flatMap(({ id: knob, min, max, verifiedMax = max }) =>
    // Values above `verifiedMax` are slow.
    [min, isDeepTestRun ? max : verifiedMax].flatMap((value) =>
      value === null ? [] : [{ knob, value }],
    ),
  )
  return collectProblems(values, async ({ knob, value }) => {
    const spec = { ...session.createSpec('pattern', scenarios[0]!.id), knobs: { [knob]: value } }
    const { error, checks } = (await session.supervisor.run(spec).done).result
    const failures = error === null ? [] : [error.message]
    for (const { name, kind, judged, held, witness } of checks)
      if (!judged || (!held && kind !== 'sometimes')) failures.push(`${name}: ${witness?.because}`)
    return failures.map((failure) => `${knob}=${value}: ${failure}`)
  })
}

/** Samples the fault runs and mutants of `orrery verify`, fewer if runs are expensive. */
export const checkVerificationSample: LabCheck = async (session) => {
  const { description, services } = session
  const { events } = await session.runBaseline('pattern', description.scenarios[0]!.id)
  const seed = getSampleSeed()
  return collectProblems(['faults', 'mutants'], async (only) => {
    const isFaults = only === 'faults'
    const size = isFaults ? maxSampledFaults : getAnswerSampleSize(events, services)
    const eventBudget = getTestEventBudget(isFaults ? 'faults' : 'solution', services)
    const problems = await session.verify({ only, sample: { size, seed, eventBudget } })
    return problems.map((problem) => `${problem}\n(ORRERY_SAMPLE_SEED=${seed})`)
  })
}

/** Runs all of `orrery verify`, and its faults on each further correct variant. */
export const checkCompleteVerification: LabCheck = (session) => {
  const variants = session.description.variants.filter(
    (name) => name !== 'pattern' && session.isCorrectVariant(name),
  )
  // `test:deep --shard` verifies the reference solution through the command line.
  const isSharded = process.env.ORRERY_DEEP_SHARDED === '1'
  const selections = variants.map((variant) => ({ only: 'faults', variant }))
  return collectProblems(isSharded ? selections : [{}, ...selections], (one) => session.verify(one))
}

export const checkComparisonsOnManySeeds: LabCheck = async (session) => {
  const { comparisons = [], scenarios } = session.description
  if (comparisons.length === 0) return []
  const base = session.createSpec('pattern', scenarios[0]!.id)
  return session.sweep({ base, mode: 'comparisons', seeds: 100 })
}

/** A scenario's `crashPoints` promises that the lab survives a crash at every SDK call. */
export const checkCrashPoints: LabCheck = async (session) => {
  const file = path.join(labsFolder, session.lab.id, 'lab.ts')
  const { scenarios } = ((await import(file)) as { default: LabSpec }).default
  const required = Object.keys(scenarios).filter((id) => scenarios[id]!.crashPoints)
  return collectProblems(required, (scenario) => {
    const base = session.createSpec('pattern', scenario)
    return session.sweep({ base, mode: 'crash-points', crashes: 'calls', seeds: 1 })
  })
}
