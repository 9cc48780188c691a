/** A lab that a teacher hands out without its solution gives the teacher's verdicts, or none. */

import { expect, test } from 'vitest'
import { formatPatch } from '../../app/simulation/judging/exercise/format-patch.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const createService = (body: string): string =>
  `import { handle } from 'orrery'\nhandle('go', (n) => { ${body} })\n`
const start = createService("throw new Error('Not implemented')")
const solution = createService('return 2 * n')
const patch = formatPatch({ 'app.ts': start }, { 'app.ts': solution })

async function grade(answer: string, fields: string, hasSolution: boolean) {
  const files = {
    ...createProgramSpec({ 'app.ts': start }).lab.files,
    'exercises.ts': `import { always, exercise } from 'orrery'
export default [exercise({
  id: 'double', title: 'Double', task: 'Double each number.', scenario: 'calls',
  editable: ['app.ts'], ${fields}
  check: always('each result is twice its number', (run) => run.requests()
    .filter(({ failed, payload, result }) => !failed && result !== 2 * payload)
    .map(({ event }) => ({ event, because: 'the result is wrong' }))),
})]`,
    ...(hasSolution && { 'exercises/double/solution.patch': patch }),
  }
  const submission = { lab: { id: 'quiz', files }, exercise: 'double', code: { 'app.ts': answer } }
  return (await supervisor.grade(submission).done).verdict
}

test.each([
  ['the solution', solution, true],
  ['a wrong result', createService('return n'), false],
  ['a failed request', createService("if (n === 1) throw new Error('No'); return 2 * n"), true],
  ['an unhandled error', createService('Promise.reject(new Error()); return 2 * n'), false],
])('both copies give one verdict for %s', async (_, answer, solved) => {
  const teacher = await grade(answer, 'privateSolution: true,', true)
  expect(teacher.solved).toBe(solved)
  expect(await grade(answer, 'privateSolution: true,', false)).toEqual(teacher)
})

test('a copy without the solution is otherwise not graded', async () => {
  expect(await grade(solution, '', true)).toMatchObject({ solved: true })
  const { solved, error } = await grade(solution, '', false)
  expect(solved).toBe(false)
  expect(error?.message).toContain('exercises/double/solution.patch is missing')
})
