/** Explains why a replay from another version of Orrery produces a different run. */
import type { LibraryVersions } from '../../model/protocol/run-types.ts'
import { describeLibraryChanges } from './library-changes.ts'
import { type Replay, simulationVersion } from './replay-format.ts'
import type { ReplayVerdict } from './verify-replay.ts'

/** Returns null if the runs do not diverge, or if the simulation and libraries are unchanged. */
export function explainReplayVersionDivergence(
  { simulation, libraries }: Pick<Replay, 'simulation' | 'libraries'>,
  verdict: ReplayVerdict,
  installed?: LibraryVersions,
): string | null {
  if (verdict.kind !== 'diverged') return null
  const reasons = [describeLibraryChanges(libraries, installed), describeVersionChange(simulation)]
  return reasons.filter((reason) => reason !== null).join(' ') || null
}

function describeVersionChange(recorded: number): string | null {
  if (recorded === simulationVersion) return null
  return (
    `The replay was recorded with simulation version ${recorded}, ` +
    `but this installation has version ${simulationVersion}.`
  )
}
