import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { diffExerciseEdits, diffTexts } from './solution-diff.ts'

/** Applies the hunks to `before`, and verifies their context and removed lines. */
function applyHunks(before: string, hunks: ReturnType<typeof diffTexts>): string {
  const result = before.split('\n')
  for (const { line, lines } of [...hunks].reverse()) {
    const without = (sign: string) => lines.flatMap((one) => (one.sign === sign ? [] : [one.text]))
    expect(result.splice(line - 1, without('+').length, ...without('-'))).toEqual(without('+'))
  }
  return result.join('\n')
}

// The consent view relies on this property: a change that the diff omits would run unreviewed.
test('the hunks contain every change, including whitespace and line endings', async () => {
  const piece = fc.constantFrom('a', 'b\n', '\n', '\r\n', '\r', '\u2028', ' ', '\\', '+', '-')
  const text = fc.array(piece, { maxLength: 20, size: 'max' }).map((pieces) => pieces.join(''))
  await fc.assert(
    fc.property(text, text, text, text, (start, removed, added, end) => {
      const [before, after] = [start + removed + end, start + added + end]
      expect(applyHunks(before, diffTexts(before, after))).toBe(after)
    }),
    { seed: 1, numRuns: 1_000 },
  )
})

test('identical texts have no hunks', () => {
  expect(diffTexts('a\nb', 'a\nb')).toEqual([])
})

test('a solution can edit one module and create another', () => {
  const edits = [
    { file: 'lib/retry.ts', find: 'a', put: 'b' },
    { file: 'lib/jitter.ts', find: '', put: 'one\ntwo\n' },
    { file: 'lib/jitter.ts', find: 'two', put: 'three' },
  ]
  const hunks = diffExerciseEdits({ 'lib/retry.ts': 'a' }, edits)
  expect(
    hunks.map(({ file, lines }) => [file, ...lines.map(({ sign, text }) => sign + text)]),
  ).toEqual([
    ['lib/retry.ts', '-a', '+b'],
    ['lib/jitter.ts', '+one', '+three'],
  ])
})

test('a solution cannot create a service or overwrite a module', () => {
  const create = (file: string) => () =>
    diffExerciseEdits({ 'lib/retry.ts': 'a' }, [{ file, find: '', put: '' }])
  expect(create('audit.ts')).toThrow(/^Cannot create audit\.ts\. A module is/)
  expect(create('lib/retry.ts')).toThrow('Cannot create lib/retry.ts because it already exists.')
})
