import { expect, test } from 'vitest'
import { freshTurns, labTurn } from './loop-budget.ts'

const turn = (times: number) => {
  for (let i = 0; i < times; i++) labTurn(7)
}

test('lab loops: each answer has its own budget; an endless one is stopped, with its line', () => {
  for (let answer = 0; answer < 2; answer++) {
    freshTurns()
    turn(60_000_000)
  }
  turn(40_000_000)
  expect(() => turn(1)).toThrow(
    'An endless loop at line 7, or too much of one: 100 million turns for one answer',
  )
})
