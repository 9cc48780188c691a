import { expect, test } from 'vitest'
import { askedAgain } from './query-store.ts'

test('sql: a question is put again at another event and of another run, but not twice', () => {
  const shown = { lab: 'a', run: 1, whose: '', at: 5 }
  const asked = { ...shown, sql: 'select 1' }
  expect(askedAgain(asked, shown)).toBeNull()
  expect(askedAgain(asked, { ...shown, at: 6 })).toEqual({ ...asked, at: 6 })
  expect(askedAgain(asked, { ...shown, run: 2 })).toEqual({ ...asked, run: 2 })
})
