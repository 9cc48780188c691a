/**
 * Runs every lab, because the records cannot show that the engine has changed. A run is a pure
 * function of its inputs, so every machine must produce the recorded fingerprints.
 */
import { afterAll, describe, test } from 'vitest'
import { readLabFiles } from '../../workers/read-labs.ts'
import { describeFingerprintChanges, goldenSeeds } from '../determinism/runs.ts'
import { canRunLabOnThisMachine } from '../fixtures/postgres-server.ts'
import { getSampleSeed, isFullTestRun, labsFolder, selectedLabIds } from '../support/test-scope.ts'
import { checkExercises } from './verification/check-exercises.ts'
import { checkLesson } from './verification/check-lesson.ts'
import { executeGoldenRuns } from './verification/golden-runs.ts'
import { readLabRecords } from './verification/lab-records.mjs'
import { closeLabSessions, withLabSession } from './verification/lab-session.ts'

const sampledLabCount = 3
const records = readLabRecords()
const labs = selectedLabIds.map((id) => readLabFiles(labsFolder, id))

afterAll(closeLabSessions)

for (const lab of labs) {
  test.runIf(canRunLabOnThisMachine(lab))(
    `${lab.id}: has its recorded fingerprints`,
    { concurrent: true },
    async ({ expect }) => {
      const { fingerprints, problems } = await withLabSession(lab, (session) =>
        executeGoldenRuns(session, ({ seed }) => isFullTestRun || seed === goldenSeeds[0]),
      )
      const changes = describeFingerprintChanges(records, { [lab.id]: fingerprints })
      expect([...changes, ...problems].join('\n')).toBe('')
    },
  )
}

// The longer suites verify every lab instead of a sample.
if (!isFullTestRun) {
  const seed = getSampleSeed()
  const stride = Math.ceil(labs.length / sampledLabCount)
  const sample = labs.filter((_, index) => index % stride === seed % stride)

  describe.concurrent.each(sample)(`$id, sampled with ORRERY_SAMPLE_SEED=${seed}`, (lab) => {
    test.runIf(canRunLabOnThisMachine(lab))(
      'passes its lesson and one exercise',
      { timeout: 900_000 },
      async ({ expect }) => {
        const problems = await withLabSession(lab, async (session) => {
          const { exercises } = session.description
          const { id } = exercises[Math.floor(seed / stride) % exercises.length]!
          return [...(await checkLesson(session)), ...(await checkExercises(session, id))]
        })
        expect(problems.join('\n')).toBe('')
      },
    )
  })
}
