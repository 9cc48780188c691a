/** Tests the judge of experiments. The verification of each lab judges their listed answers. */
import { expect, test } from 'vitest'
import { findNoteRun } from '../../app/content/course/find-lesson-block.ts'
import { locatePanes } from '../../app/content/course/verify-panes.ts'
import { resolveRunReference } from '../../app/content/lesson/resolve-run-reference.ts'
import { listReasonsNotDone } from '../../app/judge/verify-experiment.ts'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { readLabCharts } from '../../workers/read-lab-charts.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { labsFolder } from '../support/test-scope.ts'
import { experimentAnswers, experiments } from './experiment-answers/all-answers.ts'
import { withLabSession } from './verification/lab-session.ts'

test('every experiment has a wrong answer', () => {
  const covered = Object.entries(experimentAnswers)
    .filter(([, answers]) => answers.some(({ isCorrect }) => !isCorrect))
    .map(([address]) => address)
  expect(covered.sort()).toEqual(experiments.map(({ address }) => address).sort())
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
