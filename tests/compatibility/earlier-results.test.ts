/** Work that was done in an earlier revision of a lab is shown as belonging to that revision. */
import { expect, test } from 'vitest'
import { openDataFolder } from './release-samples.ts'

const at = '2026-12-01T00:00:00.000Z'
const lab = 'retry'
const exercise = 'cap-the-wait'

test('a solved exercise belongs to the revision in which it was solved', async () => {
  const result = { lab, exercise, at, solved: true, seeds: 1, measured: [] }
  const { call } = openDataFolder({
    'exercises.json': JSON.stringify({
      'response-time': { 'two-at-once': at },
      retry: { [exercise]: at },
    }),
    'results.jsonl': `${JSON.stringify(result)}\n`,
  })
  const withoutExercise = await call('openLab', { lab: 'response-time' })
  expect(withoutExercise.revisions?.archived).toBe(false)
  expect(withoutExercise.solvedElsewhere).toEqual({ 'two-at-once': 2 })

  const findSolvedElsewhere = async (revision: number) =>
    (await call('openLab', { lab, revision })).solvedElsewhere
  expect(await findSolvedElsewhere(2)).toEqual({ [exercise]: 1 })
  expect(await call('exerciseResults', { lab, revision: 1 })).toEqual({ results: [result] })
  // Starting an answer to the rewritten exercise does not solve it.
  await call('saveFile', { lab, revision: 2, exercise, file: 'shop.ts', text: '// A start.' })
  expect(await findSolvedElsewhere(2)).toEqual({ [exercise]: 1 })
  expect(await call('exerciseResults', { lab, revision: 2 })).toEqual({ results: [] })

  await call('markExercise', { lab, revision: 2, exercise, solved: true })
  expect([await findSolvedElsewhere(1), await findSolvedElsewhere(2)]).toEqual([{}, {}])
  await call('markProgress', { lab, progress: 'new' })
  await call('markExercise', { lab, revision: 2, exercise, solved: true })
  expect(await findSolvedElsewhere(1)).toEqual({ [exercise]: 2 })
})

test('an archived lesson shows the answer to a question that has been retired', async () => {
  const question = 'How much of the work does it get?'
  const answer = { said: 'None.', shown: null }
  const { call } = openDataFolder({
    'answers.json': JSON.stringify({ 'load-balancer': { [question]: answer } }),
  })
  const { answers } = await call('openLab', { lab: 'load-balancer', revision: 2 })
  expect(answers).toEqual({ [question]: answer })
})

test('the backups of an archived revision and of an answer return to their places', async () => {
  const { call } = openDataFolder({
    'workspace/retry/shop.ts': '// Revision 1.',
    'answers/retry@2/cap-the-wait/shop.ts': '// My answer.',
  })
  await call('resetFile', { lab, revision: 1 })
  await call('resetFile', { lab, revision: 2, exercise })
  const { backups } = await call('listCodeBackups', { lab })
  expect(backups).toMatchObject([
    { target: 'answer', revision: 2, exercise },
    { target: 'workspace', revision: 1 },
  ])
  for (const { id } of backups) await call('restoreCodeBackup', { lab, id })
  expect((await call('openLab', { lab, revision: 1 })).edits).toEqual({
    'shop.ts': '// Revision 1.',
  })
  const { edits, exerciseCode } = await call('openLab', { lab, revision: 2 })
  expect(edits).toEqual({})
  expect(exerciseCode?.find((code) => code.exercise === exercise)?.edits).toEqual({
    'shop.ts': '// My answer.',
  })
})
