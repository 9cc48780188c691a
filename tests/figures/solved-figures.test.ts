/** A figure stays whole and legible after its experiment or exercise is solved. */
import { afterAll, expect, test } from 'vitest'
import { findNoteRun } from '../../app/content/course/find-lesson-block.ts'
import { locatePanes } from '../../app/content/course/verify-panes.ts'
import { resolveRunReference } from '../../app/content/lesson/resolve-run-reference.ts'
import { collectExercises } from '../../app/content/verify/exercises/exercise-answers.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { readCourseChapters } from '../../workers/read-courses.ts'
import { readLabCharts } from '../../workers/read-lab-charts.ts'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { type LabSession, openLabSession } from '../labs/verification/lab-session.ts'
import { createRealSupervisor } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { labsFolder, readSelection, sampleEvery } from '../support/test-scope.ts'
import { drawRunEnd } from './draw-figures.tsx'
import { createFigureSheet, figureSizes, launchSheetBrowser } from './figure-sheet.ts'
import { findTextProblems } from './find-text-problems.ts'

const supervisor = createRealSupervisor()
const browser = await launchSheetBrowser()
afterAll(() => Promise.all([supervisor.close(), browser.close()]))

const sections = readCourseChapters(labsFolder).flatMap(({ notes }) => notes)

type SolvedRun = readonly [name: string, spec: RunSpec]

function listExperiments({ lab, description }: LabSession): SolvedRun[] {
  return sections
    .filter(({ lesson, panes }) => lesson?.lab === lab.id && /^(build:|-) /m.test(panes ?? ''))
    .map((section) => {
      const run = resolveRunReference(findNoteRun(section)!, description)
      if (typeof run === 'string') throw new Error(run)
      const charts = readLabCharts(labsFolder, lab.id)
      const located = locatePanes(section.panes, lab.files, run.variant, charts)
      if (typeof located === 'string') throw new Error(located)
      return [section.id, { lab, ...run, code: located.code }]
    })
}

/** A solved incident shows its debrief instead of a figure. */
function listExercises(session: LabSession): SolvedRun[] {
  const { lab, description } = session
  return collectExercises(session.verificationOptions)
    .exercises.filter(({ spec }) => !spec.incident)
    .map(({ spec: { id, variant, scenario, seed, knobs, system }, solutions }) => {
      const usualSeed = (system ?? description).scenarios.find((it) => it.id === scenario)?.seed
      const settings = { variant, scenario, seed: seed ?? usualSeed ?? 1, knobs: knobs ?? {} }
      return [id, { lab, ...settings, exercise: id, code: solutions[0]!.code }]
    })
}

const labs = (readSelection('ORRERY_LABS') ?? sampleEvery(16, listLabIds(labsFolder))).map((id) =>
  readLabFiles(labsFolder, id),
)

test.for(labs)('the solved figures of $id', { timeout: 600_000 }, async (lab) => {
  const session = await openLabSession(supervisor, lab)
  const page = await browser.newPage({ viewport: { width: 1_820, height: 1_560 } })
  const sizes = [figureSizes.smallest]
  const problems: string[] = []
  for (const [name, spec] of [...listExperiments(session), ...listExercises(session)]) {
    const figures = await drawRunEnd(supervisor, session.description, spec, sizes)
    await page.setContent(createFigureSheet(repositoryRoot, figures, { size: 0 }))
    await page.evaluate('document.fonts.ready')
    for (const problem of await page.evaluate(findTextProblems))
      problems.push(`${name}: ${problem}`)
  }
  await page.close()
  expect(problems).toEqual([])
})
