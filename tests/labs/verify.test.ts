/** Verifies the selected labs with all of their answers. */
import { describe, test } from 'vitest'
import { readLabFiles } from '../../workers/read-labs.ts'
import { isDeepTestRun, labsFolder, selectedLabIds } from '../support/test-scope.ts'
import {
  findLabProblems,
  type LabVerificationOptions,
  renewFingerprints,
} from './verification/verify-lab.ts'

const base = process.env.ORRERY_BASE || undefined
const renews = process.env.ORRERY_RENEW as LabVerificationOptions['renews'] | 'fingerprints'
const addsRejections = process.env.ORRERY_MEASURE === '1'
// Only `test:lab` has the computer to itself.
const options = { timeout: isDeepTestRun ? 0 : 3_600_000, concurrent: renews !== undefined }

// As parts of this file, the static tests of `test:lab` share its modules and its lab process.
if (renews !== undefined && renews !== 'fingerprints') {
  await import('./structure.test.ts')
  await import('./solution-types.test.ts')
}

for (const lab of selectedLabIds.map((id) => readLabFiles(labsFolder, id))) {
  describe(lab.id, options, () => {
    test('is verified', async ({ expect }) => {
      const problems =
        renews === 'fingerprints'
          ? await renewFingerprints(lab)
          : await findLabProblems(lab, { base, renews, addsRejections })
      const list = problems.map((problem) => `- ${problem.replaceAll('\n', '\n  ')}\n`).join('')
      expect(problems.length, `${lab.id} has these problems:\n${list}`).toBe(0)
    })
  })
}
