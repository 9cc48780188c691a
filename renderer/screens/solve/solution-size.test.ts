import { expect, test } from 'vitest'
import { measureSolution } from './solution-size.ts'

function measure(added: readonly string[], removed: readonly string[]) {
  const lines = [
    ...added.map((text) => ({ sign: '+' as const, text })),
    ...removed.map((text) => ({ sign: '-' as const, text })),
  ]
  return measureSolution([{ lines }])
}

test('counts the new lines without comments and blank lines', () => {
  expect(measure(['// Why', '', 'save()'], ['skip()'])).toEqual({ written: 1, replaced: 0 })
})

test('also counts the old lines if a short solution replaces many', () => {
  const old = Array.from({ length: 8 }, () => 'load()')
  expect(measure(['load()', 'return'], [...old, '// Why'])).toEqual({ written: 2, replaced: 8 })
})
