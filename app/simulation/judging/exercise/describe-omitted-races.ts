/** Decides what a missing PostgreSQL server means for the pass of an exercise. */
import type { RaceTestSummary } from '../../../model/protocol/race-types.ts'
import type { LabFiles } from '../../../model/protocol/run-types.ts'
import type { Exercise } from '../../../model/sdk/orrery.d.ts'

const optionalRaces: RaceTestSummary['untested'] = {
  reason: 'no-server',
  message:
    'Races between transactions were not tested, because no PostgreSQL server was found. ' +
    'This exercise does not depend on them.',
  isOptional: true,
}

function needsRaceTests(exercise: Exercise, lab: LabFiles): boolean {
  if (exercise.needsRaceTests !== undefined) return exercise.needsRaceTests
  // Nothing has verified that the exercises of a lab in the user's folder need no race tests.
  if (lab.folder !== undefined) return true
  return [...(exercise.checklist ?? []), ...(exercise.constraints ?? [])].some(
    (item) => typeof item !== 'string' && item.trials?.includes('races'),
  )
}

export function describeOmittedRaces(
  summary: RaceTestSummary,
  exercise: Exercise,
  lab: LabFiles,
): RaceTestSummary {
  const isOptional = summary.untested?.reason === 'no-server' && !needsRaceTests(exercise, lab)
  return isOptional ? { ...summary, untested: optionalRaces } : summary
}
