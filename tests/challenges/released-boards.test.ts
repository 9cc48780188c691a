/** Judges boards with today's generator and the challenges of a release, which never change. */
import path from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { readArchivedChallenges } from '../../workers/read-challenges.ts'
import { repositoryRoot as root } from '../support/source-files.ts'
import { isThoroughTestRun } from '../support/test-scope.ts'
import { createCaseJudge, listOutcomes } from './design-cases.ts'

const { judge, close } = createCaseJudge(root)
afterAll(close)
const timeout = 600_000
/** With a seed, a board runs only the trials of its own stage. */
const seed = isThoroughTestRun ? undefined : 1

describe.each(readArchivedChallenges(path.join(root, 'patterns'), 3))('$id', (challenge) => {
  test.each([1, 2, 3, 4])(
    'the released reference board of stage %i passes',
    { timeout },
    async (stage) => {
      const verdict = await judge(
        challenge,
        { name: 'reference', base: stage, stage, board: {} },
        seed,
      )
      expect(verdict.passed, listOutcomes(verdict).join()).toBe(true)
    },
  )
})
