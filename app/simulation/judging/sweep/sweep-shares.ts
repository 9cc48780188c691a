/**
 * Divides the schedules of a sweep among shards, and those of a shard among its processes. The
 * schedules of a shard do not depend on its number of processes, which differs between machines.
 */
import type { SweepShare, SweepSpec } from '../../../model/protocol/sweep-types.ts'
import { getMaxSweepSchedules, getSweepBaselineRequirement } from './create-fault-plan-source.ts'
import type { SweepPartition } from './fault-schedule.ts'

const whole: SweepShare = { index: 0, of: 1 }

/** Returns the items that `inner` selects from the items that `outer` selects. */
const nestShares = (outer: SweepShare, inner: SweepShare): SweepShare => ({
  index: outer.index + outer.of * inner.index,
  of: outer.of * inner.of,
})

/** Returns the share of one process in a flat list of runs. */
export const getProcessShare = ({ shard = whole, part = whole }: SweepSpec): SweepShare =>
  nestShares(shard, part)

/** With enough seeds, each belongs to one worker, so that its baseline run is executed once. */
const isEverySeedShared = ({ mode }: SweepSpec, seeds: number, workers: number): boolean =>
  getSweepBaselineRequirement(mode) !== 'no' && seeds < workers * 2

function countShardSeeds(spec: SweepSpec): number {
  const { seeds, shard: { index, of } = whole } = spec
  return isEverySeedShared(spec, seeds, of) ? seeds : Math.ceil((seeds - index) / of)
}

/**
 * Returns whether all `parts` processes work on every seed of their shard instead of dividing the
 * seeds among them.
 */
export const doSweepProcessesShareSeeds = (spec: SweepSpec, parts: number): boolean =>
  isEverySeedShared(spec, countShardSeeds(spec), parts)

function divideSeed(seed: number, { index, of }: SweepShare, isShared: boolean): SweepShare | null {
  if (isShared) return { index: (index + seed) % of, of }
  return seed % of === index ? whole : null
}

/** Returns a process's share of the plans of the seed with this 0-based index, or null. */
export function getSeedShare(spec: SweepSpec, seed: number): SweepPartition | null {
  const { shard = whole, part = whole } = spec
  const limit = Math.ceil((getMaxSweepSchedules(spec) - seed) / spec.seeds)
  const isInAllShards = isEverySeedShared(spec, spec.seeds, shard.of)
  const outer = divideSeed(seed, shard, isInAllShards)
  if (limit <= 0 || outer === null) return null
  const seedInShard = isInAllShards ? seed : Math.floor(seed / shard.of)
  const inner = divideSeed(seedInShard, part, doSweepProcessesShareSeeds(spec, part.of))
  return inner === null ? null : { ...nestShares(outer, inner), limit }
}
