import { expect, test } from 'vitest'
import { countLabLoopIteration, resetLabLoopBudget } from './loop-budget.ts'

const iterate = (times: number) => {
  for (let i = 0; i < times; i++) countLabLoopIteration(7)
}

test('resets the budget for each evaluation and reports the line of an infinite loop', () => {
  for (let evaluation = 0; evaluation < 2; evaluation++) {
    resetLabLoopBudget()
    iterate(60_000_000)
  }
  iterate(40_000_000)
  expect(() => iterate(1)).toThrow(
    'Possible infinite loop at line 7: the code exceeded 100 million iterations.',
  )
})
