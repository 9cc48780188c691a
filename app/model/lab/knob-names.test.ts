import { expect, test } from 'vitest'
import { findKnobAliasProblem, replaceKnobAliases } from './knob-names.ts'

const knobs = [{ id: 'inside', alias: 'limit' }, { id: 'rate' }]

test('only the aliases in knob calls are replaced', () => {
  const files = { 'a.ts': "const limit = knob<number>('limit') * knob('rate') + get('limit')" }
  expect(replaceKnobAliases(knobs, files)).toEqual({
    'a.ts': "const limit = knob<number>('inside') * knob('rate') + get('limit')",
  })
})

test.each([
  ['rate', "also names the parameter 'rate'"],
  ['limit', "also names the parameter 'inside'"],
  ['max size', 'must be a name such as'],
])('the alias "%s" is rejected', (alias, problem) => {
  expect(findKnobAliasProblem(knobs)).toBeNull()
  expect(findKnobAliasProblem([{ id: 'size', alias }, ...knobs])).toContain(problem)
})
