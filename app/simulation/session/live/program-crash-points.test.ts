import { expect, test } from 'vitest'
import { createProgramCrashPoints } from './program-crash-points.ts'
import { ProgramStepNames } from './program-step-names.ts'

test('a commit is named only after the writes of its own transaction', () => {
  const activity = { stepNames: new ProgramStepNames(), hasReceivedWork: true, noteWork() {} }
  const points = createProgramCrashPoints(
    undefined as never,
    { instance: { ready: true }, activity } as never,
  )
  const names = ['credits', 'accounts'].map((table) => {
    const sql = `insert into ${table} values (1)`
    points.select('begin', 'begin', true)
    points.select('none', sql, true)
    points.onResult!(sql, 'INSERT 0 1')
    points.select('commit', 'commit', true)
    return points.describe!()
  })
  expect(names).toEqual(['transaction on credits', 'transaction on accounts'])
})
