import { expect, test } from 'vitest'
import {
  computeEditorLineMarks,
  type ExecutionPosition,
  getServiceColorClass,
  locateProblems,
} from './decorations.ts'

const source = 'a\n// [1] why\nb // [2]\nc\n'
const executing: ExecutionPosition = {
  file: 'order.ts',
  line: 4,
  executedLines: [3, 4],
  text: 'commit',
  service: 1,
  failed: false,
}

test('marks a footnote only if the lesson refers to it', () => {
  expect(computeEditorLineMarks('order.ts', source, new Set([1]), null)).toEqual([
    { line: 2, kind: 'footnote', hover: '[1] in the lesson' },
  ])
})

test('marks the executing line in its service color, or in the failure color if it failed', () => {
  const marks = computeEditorLineMarks('order.ts', source, new Set(), executing)
  expect(marks).toEqual([
    { line: 3, kind: 'ran', color: 's2' },
    { line: 4, kind: 'executing', color: 's2', text: 'commit' },
  ])
  const failed = computeEditorLineMarks('order.ts', source, new Set(), {
    ...executing,
    failed: true,
  })
  expect(failed.map(({ color }) => color)).toEqual(['s2', 'fail'])
})

test('marks nothing in another file or past the end of edited code', () => {
  expect(computeEditorLineMarks('stock.ts', source, new Set(), executing)).toEqual([])
  expect(computeEditorLineMarks('order.ts', 'one line', new Set(), executing)).toEqual([])
})

test('reuses colors from the tenth service on, and uses gray for no service', () => {
  expect([-1, 0, 8, 9].map(getServiceColorClass)).toEqual(['s0', 's1', 's9', 's1'])
})

test('locates only problems that name a lab file and a line', () => {
  const problem = { code: 'uncaught' as const, message: 'It threw.' }
  expect(
    locateProblems(
      [
        { ...problem, file: 'services/order.ts', line: 3 },
        { ...problem, file: 'lab.ts', line: 3 },
        { ...problem, file: 'order.ts' },
        problem,
      ],
      ['order.ts'],
    ),
  ).toEqual([{ file: 'order.ts', line: 3, column: 1, message: 'It threw.' }])
  const warning = { message: 'It waits.', file: 'order.ts', line: 5, service: 'order' }
  expect(locateProblems([warning], ['order.ts'])).toEqual([
    { file: 'order.ts', line: 5, column: 1, message: 'It waits.', isWarning: true },
  ])
})

test('distinguishes a module from a service with the same name', () => {
  const locate = (file: string, files: string[]) =>
    locateProblems([{ code: 'lab', message: '', file, line: 1 }], files).map(({ file }) => file)
  expect(locate('lib/order.ts', ['order.ts', 'lib/order.ts'])).toEqual(['lib/order.ts'])
  expect(locate('lib/order.ts', ['order.ts'])).toEqual([])
  expect(locate('shop/services/lib/order.ts', ['lib/order.ts'])).toEqual(['lib/order.ts'])
  expect(locate('shop/lab.ts', ['lab.ts'])).toEqual(['lab.ts'])
})
