/**
 * Judges wrong and alternative answers to every experiment of the courses. A wrong answer does the
 * opposite of the task, or it is the simplest code that omits one of its conditions.
 */

import { expect, test } from 'vitest'
import { findNoteRun } from '../../app/content/course/find-lesson-block.ts'
import { locatePanes } from '../../app/content/course/verify-panes.ts'
import { resolveRunReference } from '../../app/content/lesson/resolve-run-reference.ts'
import { createCachedLessonRunner } from '../../app/content/lesson/run-cache.ts'
import { listReasonsNotDone } from '../../app/judge/verify-experiment.ts'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { readCourseChapters } from '../../workers/read-courses.ts'
import { readLabCharts } from '../../workers/read-lab-charts.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { labsFolder } from '../support/test-scope.ts'
import { cloudPatternAnswers } from './experiment-answers/cloud-patterns.ts'
import { largeScaleAnswers } from './experiment-answers/large-scale-systems.ts'
import { microservicesAnswers } from './experiment-answers/microservices-patterns.ts'
import { shorterCourseAnswers } from './experiment-answers/shorter-courses.ts'
import { withLabSession } from './verification/lab-session.ts'

const experimentAnswers = {
  ...cloudPatternAnswers,
  ...largeScaleAnswers,
  ...microservicesAnswers,
  ...shorterCourseAnswers,
}

/** The learner writes no code for an experiment that only moves a slider or offers a diff. */
const experiments = readCourseChapters(labsFolder)
  .flatMap(({ id, notes }) => notes.map((note) => ({ address: `${id}/${note.id}`, note })))
  .filter(({ note }) => /^(write:|-) /m.test(note.panes ?? ''))

test('every experiment has a wrong answer', () => {
  const covered = Object.entries(experimentAnswers)
    .filter(([, answers]) => answers.some(({ isCorrect }) => !isCorrect))
    .map(([address]) => address)
  expect(covered.sort()).toEqual(experiments.map(({ address }) => address).sort())
})

test.each(experiments)('$address accepts only the correct answers', async ({ address, note }) => {
  const lab = readLabFiles(labsFolder, note.lesson!.lab)
  await withLabSession(lab, async ({ supervisor, description }) => {
    // As in the window, the judge must reject an answer that throws.
    const runner = createCachedLessonRunner(supervisor, lab, true, true)
    const run = resolveRunReference(findNoteRun(note)!, description)
    if (typeof run === 'string') throw new Error(run)
    const charts = readLabCharts(labsFolder, lab.id)
    const located = locatePanes(note.panes, lab.files, run.variant, charts)
    if (typeof located === 'string') throw new Error(located)
    const { file } = located.start!
    const suggested = located.code[file]!
    for (const { title, isCorrect = false, find, put } of experimentAnswers[address]!) {
      const answer = suggested.replace(find, put)
      expect.soft(answer, `"${title}" no longer matches ${file}`).not.toBe(suggested)
      const code = { ...located.code, [file]: answer }
      const reasons = await listReasonsNotDone(code, located, run, description, lab.files, {
        run: runner,
      })
      expect.soft(reasons.length === 0, `${title}: ${reasons.join('; ')}`).toBe(isCorrect)
    }
  })
})

test.each([
  ['quantity: Completed map tasks', /'mapped'/g, "'done'", 'mapped'],
  ['quantity: Orders never shipped', /\bshipments\b/g, 'parcels', 'shipments'],
])('a renamed target of "%s" gives no verdict', async (setting, find, put, name) => {
  const { note } = experiments.find((it) => it.note.panes?.includes(setting))!
  const lab = readLabFiles(labsFolder, note.lesson!.lab)
  await withLabSession(lab, async ({ runner, description }) => {
    const run = resolveRunReference(findNoteRun(note)!, description)
    if (typeof run === 'string') throw new Error(run)
    const located = locatePanes(
      note.panes,
      lab.files,
      run.variant,
      readLabCharts(labsFolder, lab.id),
    )
    if (typeof located === 'string') throw new Error(located)
    const files = Object.entries({
      ...resolveVariantFiles(lab.files, run.variant),
      ...located.code,
    })
    const code = Object.fromEntries(files.map(([file, text]) => [file, text.replace(find, put)]))
    const reasons = await listReasonsNotDone(code, located, run, description, lab.files, {
      run: runner,
    })
    expect(reasons).toEqual([`it renames ${name}`])
  })
})
