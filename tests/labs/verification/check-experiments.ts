/** Judges the wrong and the alternative answers to the experiments that use a lab. */
import { findNoteRun } from '../../../app/content/course/find-lesson-block.ts'
import { locatePanes } from '../../../app/content/course/verify-panes.ts'
import { resolveRunReference } from '../../../app/content/lesson/resolve-run-reference.ts'
import { createCachedLessonRunner } from '../../../app/content/lesson/run-cache.ts'
import { listReasonsNotDone } from '../../../app/judge/verify-experiment.ts'
import { readLabCharts } from '../../../workers/read-lab-charts.ts'
import { labsFolder } from '../../support/test-scope.ts'
import { experimentAnswers, experiments } from '../experiment-answers/all-answers.ts'
import { collectProblems, type LabCheck } from './lab-session.ts'

export const checkExperiments: LabCheck = ({ supervisor, lab, description }) => {
  // As in the window, the judge must reject an answer that throws.
  const runner = { run: createCachedLessonRunner(supervisor, lab, true, true) }
  const charts = readLabCharts(labsFolder, lab.id)
  const own = experiments.filter(({ note }) => note.lesson!.lab === lab.id)
  return collectProblems(own, async ({ address, note }) => {
    const run = resolveRunReference(findNoteRun(note)!, description)
    if (typeof run === 'string') return [run]
    const located = locatePanes(note.panes, lab.files, run.variant, charts)
    if (typeof located === 'string') return [located]
    const { file } = located.start!
    const suggested = located.code[file]!
    const answers = experimentAnswers[address] ?? []
    return collectProblems(answers, async ({ title, isCorrect = false, find, put }) => {
      const subject = `${address}: The answer "${title}"`
      const answer = suggested.replace(find, put)
      if (answer === suggested) return [`${subject} no longer matches ${file}.`]
      const code = { ...located.code, [file]: answer }
      const reasons = await listReasonsNotDone(code, located, run, description, lab.files, runner)
      if (reasons.length === 0) return isCorrect ? [] : [`${subject} is accepted.`]
      return isCorrect ? [`${subject} is rejected, because ${reasons.join('; ')}.`] : []
    })
  })
}
