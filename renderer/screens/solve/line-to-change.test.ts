import { expect, test } from 'vitest'
import { diffExerciseEdits } from '../../../app/simulation/judging/exercise/solution-diff.ts'
import { findLineToChange } from './line-to-change.ts'

const edge = "import { a } from 'orrery'\n\nconst one = 1\nconst ttlMs = 0\nhandle()\n"
const hunks = diffExerciseEdits({ 'browser.ts': '', 'edge.ts': edge }, [
  { file: 'lib/new.ts', find: '', put: 'export {}\n' },
  { file: 'edge.ts', find: '{ a }', put: '{ a, b }' },
  { file: 'edge.ts', find: 'ttlMs = 0', put: 'ttlMs = 500' },
])
const locate = (text: string) =>
  findLineToChange(hunks, (file) => (file === 'edge.ts' ? text : undefined))

test('skips new modules and imports', () => {
  expect(locate(edge)).toEqual({ file: 'edge.ts', line: 4 })
})

test('follows a line that has moved, and keeps the position of one that was rewritten', () => {
  expect(locate(`// A note.\n\n${edge}`)?.line).toBe(6)
  expect(locate(edge.replace('= 0', '= 9'))?.line).toBe(4)
})
