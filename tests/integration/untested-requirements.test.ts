/** An answer is judged on every requirement on which the reference solution is judged. */

import { expect, test } from 'vitest'
import { buildAnswerCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { createExerciseReport } from '../../app/simulation/judging/exercise/exercise-report.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'

test('the verdict names a precondition that only the reference solution meets', async () => {
  const start = "import { handle, log } from 'orrery'\nhandle('go', (n) => n)"
  const files = {
    ...createProgramSpec({ 'app.ts': start }).lab.files,
    'checks.ts': `import { always } from 'orrery'
export default [
  always('never applies', () => undefined, { id: 'never', when: () => false }),
  always('logs are short', () => undefined, {
    id: 'short', when: (run) => run.events('log').length > 0, precondition: 'the app logs a line',
  }),
]`,
    'exercises.ts': `import { always, exercise } from 'orrery'
export default [exercise({
  id: 'log', title: 'Log', task: 'Log each call.', scenario: 'calls', editable: ['app.ts'],
  checklist: [{ text: 'It works.' }, { text: 'Logs are short.', checks: ['never', 'short'] }],
  check: always('it works', () => undefined),
  solution: [{ file: 'app.ts', find: '=> n', put: '=> log(n)' }],
})]`,
  }
  const lab = { id: 'program', files }
  const grade = async (text: string) =>
    (await supervisor.grade({ lab, exercise: 'log', code: { 'app.ts': text }, explain: true }).done)
      .verdict
  expect(await grade(`${start}\nlog('ready')`)).toMatchObject({ error: null, solved: true })
  const description = (await supervisor.describe(lab)).lab!
  const { failure } = createExerciseReport(
    description,
    description.exercises[0]!,
    await grade(start),
  )
  expect(failure).toMatchObject({
    requirement: 'Logs are short.',
    observed: expect.stringMatching(/could not be checked.*only if the app logs a line/),
  })
})

test('the spelling of a migration does not change the verdict of tidy-outbox', async () => {
  const lab = readLabFiles(labsFolder, 'transactional-outbox')
  const exercise = 'tidy-outbox'
  const { solutions = [] } = await supervisor.describe(lab)
  const { edits } = solutions.find((solution) => solution.exercise === exercise)!
  const solution = buildAnswerCode(lab.files, { id: exercise }, edits)['order.ts']!
  const correct = solution.replace('create table outbox', 'CREATE TABLE IF NOT EXISTS "outbox"')
  expect(correct).not.toBe(solution)
  const grade = async (text: string) =>
    (await supervisor.grade({ lab, exercise, code: { 'order.ts': text }, enoughEvents: 1 }).done)
      .verdict
  expect((await grade(correct)).solved).toBe(true)
  const { failed } = await grade(correct.replace('order by sequence', '$& desc'))
  expect(failed?.because).toContain('expected the older order first')
})
