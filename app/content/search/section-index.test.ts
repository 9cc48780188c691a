import { expect, test } from 'vitest'
import { parseChapter } from '../course/parse-chapter.ts'
import { listCourseSections } from './course-documents.ts'
import { SectionIndex } from './section-index.ts'

const chapter = parseChapter(
  'garden',
  `# Garden

## Tools
A spade helps you to water and to prune, and to water again.

## Watering
Give each bed a little every day.

## Trees
**Pruning** removes weak branches. A *greenhouse* protects seedlings.
`,
)
const index = new SectionIndex(listCourseSections('home', chapter))
const findFirst = (query: string, searched = index) => searched.find(query)[0]?.title

test.each([
  ['how do I water', 'Watering'],
  ['pruned', 'Trees'],
  ['benefits of green houses', 'Trees'],
  ['spades', 'Tools'],
  ['bicycle repair', undefined],
  ['the', undefined],
])('"%s" finds %s first', (query, title) => {
  expect(findFirst(query)).toBe(title)
})

test('a restored index finds the same sections', () => {
  const restored = new SectionIndex([])
  restored.restore(structuredClone(index.save()))
  expect(restored.find('prune trees')).toEqual(index.find('prune trees'))
  expect(findFirst('prune trees', restored)).toBe('Trees')
})
