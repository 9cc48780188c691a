/** Chooses the runs of a submission and their order. */
import type { TransactionOverlap } from '../../model/protocol/race-types.ts'
import type { Fault } from '../../model/sdk/orrery.d.ts'
import { databaseTargetPrefix } from '../../model/trace/fault-target-names.ts'
import type { PreparedDesign } from './assemble-lab.ts'
import { listStageTrials } from './challenge-library.ts'
import type { ChallengeSpec, ChallengeTrial, TrialScenario } from './challenge-types.ts'
import { findEstimatedTrial } from './design-workspace.ts'

export interface RunSelection {
  /** Stages are numbered from 1. */
  readonly stage: number
  /** Makes a practice run of some trials with one seed, which does not count as a submission. */
  readonly practice?: { readonly trials: readonly string[]; readonly seed: number }
  /** The trial that the previous submission failed. */
  readonly lastFailedTrial?: string | undefined
}

export interface PlannedRun {
  readonly scenario: TrialScenario
  readonly seed: number
  /** Present for a race test, which repeats a run with these `overlap` faults. */
  readonly faults?: readonly Fault[]
}

const maxRepeatedRate = 50
/** A database fails over in this time, so a correct design already tolerates such a delay. */
const maxHoldMs = 400
/** A statement takes much longer on a server, so a race test repeats only a small run. */
const maxRaceStatements = 1_500
const maxRaceRuns = 2

const losesDatabase = ({ faults = [] }: ChallengeTrial): boolean => faults.includes('database-loss')

/** Such a trial covers all of its cases in one run, so repeating it would reveal nothing new. */
export const isSystematic = (trial: ChallengeTrial): boolean =>
  trial.probedWrites !== undefined || losesDatabase(trial)

/**
 * The trials that are most likely to fail come first. The stage's own trials run on two seeds if
 * they are small, because one run of a large trial already has many requests. The seeds are fixed,
 * so two designs meet the same requests at the same times.
 */
export function planRuns(design: PreparedDesign, selection: RunSelection): PlannedRun[] {
  const { spec } = design.challenge
  const { stage, practice, lastFailedTrial = '' } = selection
  const own = spec.stages[stage - 1]!.trials
  const required = listStageTrials(spec, stage)
  const ranked = new Set([lastFailedTrial, findEstimatedTrial(spec, stage), ...own, ...required])
  // A missing standby is easy to see, so it must not hide another mistake.
  const rankLast = (id: string) => Number(losesDatabase(spec.trials[id]!) && id !== lastFailedTrial)
  const trials =
    practice?.trials ??
    [...ranked].filter((id) => required.includes(id)).sort((a, b) => rankLast(a) - rankLast(b))
  const first = practice?.seed ?? 1
  return trials.flatMap((trial) => {
    const { rate, streams = {}, overlappingTransactions } = spec.trials[trial]!
    const isSmall = Object.values(streams).reduce((sum, n) => sum + n, rate) <= maxRepeatedRate
    const needsOneSeed = overlappingTransactions || isSystematic(spec.trials[trial]!)
    const isRepeated = own.includes(trial) && isSmall && !practice && !needsOneSeed
    const scenarios = design.scenarios.filter((scenario) => scenario.trial === trial)
    const seeds = isRepeated ? [first, first + 1] : [first]
    return seeds.flatMap((seed) => scenarios.map((scenario) => ({ scenario, seed })))
  })
}

/**
 * Repeats the runs in which a request read a recent commit in order to decide on a write, and holds
 * that commit until the read. A run with faults is repeated only for a read that no trial with
 * simultaneous requests has tested. The result does not depend on the order of the trials.
 */
export function planRaceRuns(
  { trials }: ChallengeSpec,
  passed: readonly (PlannedRun & { readonly overlaps: readonly TransactionOverlap[] })[],
): PlannedRun[] {
  const ids = Object.keys(trials)
  const sources = [
    ...ids.filter((id) => trials[id]!.overlappingTransactions).reverse(),
    ...ids.filter((id) => trials[id]!.faults && !isSystematic(trials[id]!)),
  ].flatMap((id) => passed.filter(({ scenario }) => scenario.trial === id))
  const tested = new Set<string>()
  const runs = sources.flatMap(({ scenario, seed, overlaps }) => {
    const held = overlaps
      .map((overlap) => {
        const conflicts = overlap.conflicts.filter(({ hold }) => hold.forMs <= maxHoldMs)
        return { ...overlap, conflicts }
      })
      .filter(({ conflicts }) => conflicts.length > 0)
    const guards = held.flatMap(({ conflicts }) => conflicts.map(({ guard }) => guard))
    const statements = overlaps.reduce((sum, overlap) => sum + overlap.statements, 0)
    const isTooLarge = statements > maxRaceStatements && trials[scenario.trial]!.faults
    if (isTooLarge || guards.every((guard) => tested.has(guard))) return []
    for (const guard of guards) tested.add(guard)
    const faults = held.map(
      ({ database, conflicts }): Fault => ({
        kind: 'overlap',
        target: databaseTargetPrefix + database,
        holds: conflicts.map(({ hold }) => hold),
      }),
    )
    return { scenario, seed, faults }
  })
  return runs.slice(0, maxRaceRuns)
}
