import { expect, test } from 'vitest'
import type { ExerciseVerdict } from '../model/protocol/exercise-types.ts'
import type { ExerciseReport } from '../simulation/judging/exercise/exercise-report.ts'
import { countRequirements, deriveExerciseVerdict, deriveProgressVerdict } from './verdict.ts'

test('progress meets no requirement, even if all of them have held in the last run', () => {
  const progress = { done: 9, total: 10, held: ['A.', 'B.'] }
  const verdict = deriveProgressVerdict(progress)
  expect(verdict).toMatchObject({ status: 'checking', runs: 9, remainingRuns: 1 })
  expect(countRequirements(verdict.requirements)).toMatchObject({ met: 0, held: 2 })
  expect(deriveProgressVerdict(progress, [{ text: 'C.' }, { text: 'A.' }]).requirements).toEqual([
    { text: 'C.', state: 'untested' },
    { text: 'A.', state: 'held' },
  ])
})

test.each([
  [{}, 'failed'],
  [{ isRenamed: true }, 'inconclusive'],
  [{ isInconclusive: true }, 'inconclusive'],
])(
  'an exercise with the failure %j is %s, and lists only failed constraints',
  (failure, status) => {
    const report = {
      checklist: [{ text: 'A.', checks: [], state: 'untested', hasHeldSoFar: true }],
      constraints: [
        { text: 'B.', checks: [], state: 'met' },
        { text: 'C.', checks: [], state: 'failed' },
      ],
      targets: [],
      failure: failure as ExerciseReport['failure'],
    } as const
    expect(deriveExerciseVerdict({ runs: 2 } as ExerciseVerdict, report)).toMatchObject({
      status,
      requirements: [
        { text: 'A.', state: 'held' },
        { text: 'C.', state: 'failed' },
      ],
    })
  },
)
