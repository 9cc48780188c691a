import { expect, test } from 'vitest'
import { courses, parseCourseOutline } from '../../resources/courses/courses.ts'

test('defines five courses with distinct IDs', () => {
  expect(new Set(courses.map(({ id }) => id)).size).toBe(5)
})

test('uses valid lab IDs in every section', () => {
  for (const { outline } of courses)
    for (const { heading, labs } of outline) {
      expect(heading).not.toMatch(/[>]|^\s|\s$/)
      for (const lab of labs) expect(lab).toMatch(/^[a-z]+(-[a-z]+)*$/)
    }
})

test('lets a section inherit the labs of its parent', () => {
  expect(parseCourseOutline('\nA > x, y-z\n  B\n    C > w\n  D\n')).toEqual([
    { heading: 'A', level: 1, labs: ['x', 'y-z'] },
    { heading: 'B', level: 2, labs: ['x', 'y-z'] },
    { heading: 'C', level: 3, labs: ['w'] },
    { heading: 'D', level: 2, labs: ['x', 'y-z'] },
  ])
})

test('rejects a skipped level and a section without labs', () => {
  expect(() => parseCourseOutline('A')).toThrow(
    'outline: "A" lists no labs and has no parent section to inherit them from',
  )
  expect(() => parseCourseOutline('A > x\n    C > w')).toThrow(
    'outline: "C" is indented by 4 spaces',
  )
})
