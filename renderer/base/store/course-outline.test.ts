import { expect, test } from 'vitest'
import type { LabCatalogue, LabSummary } from '../../../app/contract/api.ts'
import { parseCourseOutline } from '../../../patterns/courses.ts'
import { buildCourseOutlineTree, suggestNextLab } from './course-outline.ts'

const lab = (id: string, progress: LabSummary['progress'], ...after: string[]): LabSummary => ({
  id,
  title: id,
  chapter: '',
  summary: '',
  order: 0,
  after,
  description: null,
  problem: null,
  progress,
  solved: [],
  edited: false,
  own: false,
})
const createCatalogue = (...labs: LabSummary[]): LabCatalogue => ({ chapters: [], labs })

test('nests sections and lists labs only where they differ from the parent section', () => {
  const outline = parseCourseOutline('A > x, y\n  B\n    C > z\n  D > x\nE > y\n')
  const summarize = (parts: ReturnType<typeof buildCourseOutlineTree>): unknown =>
    parts.map(({ heading, labs, subsections }) => [
      [heading, ...labs.map(({ id, summary }) => (summary ? id : `${id}?`))].join(' '),
      ...(subsections.length > 0 ? [summarize(subsections)] : []),
    ])
  expect(
    summarize(buildCourseOutlineTree(outline, createCatalogue(lab('x', 'new'), lab('z', 'new')))),
  ).toEqual([['A x y?', [['B', [['C z']]], ['D x']]], ['E y?']])
})

test('suggests a lab that builds on the last one if all its prerequisites are started', () => {
  const labs = [
    lab('retry', 'passed'),
    lab('queue', 'new'),
    lab('breaker', 'new', 'retry'),
    lab('outbox', 'new', 'retry', 'queue'),
  ]
  expect(suggestNextLab(createCatalogue(...labs), 'retry')?.id).toBe('breaker')
  const otherChapterLab = { ...lab('saga', 'new', 'retry'), chapter: 'Workflows' }
  expect(suggestNextLab(createCatalogue(otherChapterLab, ...labs), 'retry')?.id).toBe('breaker')
  expect(suggestNextLab(createCatalogue(...labs), 'elsewhere')?.id).toBe('queue')
  expect(suggestNextLab(createCatalogue(lab('retry', 'passed')), 'retry')).toBeNull()
})
