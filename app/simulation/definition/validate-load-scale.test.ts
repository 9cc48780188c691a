import { expect, test } from 'vitest'
import { findLoadScaleProblem } from './validate-load-scale.ts'

const knobs = {
  batch: { about: 'Batch size', unit: '', min: 1, max: 100, default: 100 },
  mode: { about: 'Mode', options: ['fast', 'safe'], default: 'safe' },
}
const validate = (loadScale: unknown) =>
  findLoadScaleProblem({ knobs, loadScale: loadScale as never })

test('accepts a factor or a numeric parameter for each load', () => {
  expect([undefined, { users: 100, bots: 'batch' }].map(validate)).toEqual([null, null])
})

test('explains what an invalid load scale must be', () => {
  expect(validate(100)).toContain('such as { customers: 100 }')
  for (const scale of [0, Number.NaN, 'mode', 'unknown'])
    expect(validate({ users: scale })).toContain("The loadScale of 'users' must be a number")
})
