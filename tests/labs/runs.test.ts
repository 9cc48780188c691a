/**
 * Runs every lab, because the records cannot show that the engine has changed. A run is a pure
 * function of its inputs, so every machine must produce the recorded fingerprints.
 */
import { afterAll, test } from 'vitest'
import { findNoteRun } from '../../app/content/course/find-lesson-block.ts'
import { getSampleSeed } from '../../scripts/test/test-plan.mjs'
import { readCourseChapters } from '../../workers/read-courses.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createNoteVerifier, readLabCharts } from '../../workers/verify-course-notes.ts'
import { describeFingerprintChanges } from '../determinism/runs.ts'
import { canRunLabOnThisMachine } from '../fixtures/postgres-server.ts'
import { isFullTestRun, labsFolder, selectedLabIds } from '../support/test-scope.ts'
import { ChartCoverage } from './verification/chart-coverage.ts'
import { executeGoldenRuns } from './verification/golden-runs.ts'
import { readLabRecords } from './verification/lab-records.mjs'
import { closeLabSessions, withLabSession } from './verification/lab-session.ts'

const seed = getSampleSeed()
const records = readLabRecords()
const labs = selectedLabIds.map((id) => readLabFiles(labsFolder, id))
const courseNotes = isFullTestRun
  ? readCourseChapters(labsFolder).flatMap(({ notes }) => notes)
  : []

afterAll(closeLabSessions)

for (const lab of labs) {
  test.runIf(canRunLabOnThisMachine(lab))(
    `${lab.id}: has its recorded fingerprints and valid charts`,
    { concurrent: true },
    async ({ expect }) => {
      const { fingerprints, problems } = await withLabSession(lab, async (session) => {
        const charts = new ChartCoverage(session)
        expect(charts.listUnknownNames()).toEqual([])
        if (!isFullTestRun) return executeGoldenRuns(session, (runs) => [runs[seed % runs.length]!])
        const golden = await executeGoldenRuns(session, (runs) => runs, charts.execute)
        return { ...golden, problems: [...golden.problems, ...(await charts.finish())] }
      })
      const changes = describeFingerprintChanges(records, { [lab.id]: fingerprints })
      expect([...changes, ...problems].join('\n')).toBe('')
    },
  )

  const notes = courseNotes.filter((note) => note.lesson?.lab === lab.id && findNoteRun(note))
  if (notes.length === 0 || !canRunLabOnThisMachine(lab)) continue
  test(
    `${lab.id}: shows what its course notes say`,
    { concurrent: true, timeout: 600_000 },
    ({ expect }) =>
      withLabSession(lab, async ({ supervisor, description }) => {
        const charts = readLabCharts(labsFolder, lab.id)
        const verify = createNoteVerifier(supervisor, lab, description, charts)
        for (const note of notes) expect.soft((await verify(note)).problems, note.title).toEqual([])
      }),
  )
}
