/** Verifies that every course section has a lab, and that the labs cite their sections. */
import path from 'node:path'
import { expect, test } from 'vitest'
import { parseNote } from '../../app/model/lab/parse-note.ts'
import { type CourseSection, courses } from '../../resources/courses/courses.ts'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { repositoryRoot } from '../support/source-files.ts'

const folder = path.join(repositoryRoot, 'patterns')

/** The sources that each lab's lesson cites, as `course: heading`. */
const sources = new Map(
  listLabIds(folder).map((id) => {
    const note = parseNote(readLabFiles(folder, id).files['note.md'] ?? '')
    if (!note.ok) throw new Error(note.problems.join('\n'))
    return [id, note.value.sources.map(({ course, section }) => `${course}: ${section}`)]
  }),
)

/** Returns a section with its ancestors and descendants. */
function findRelatedSections(
  outline: readonly CourseSection[],
  index: number,
): readonly CourseSection[] {
  const { level } = outline[index]!
  const end = outline.findIndex((section, i) => i > index && section.level <= level)
  const descendants = outline.slice(index, end < 0 ? undefined : end)
  const ancestors: CourseSection[] = []
  for (let i = index, next = level; i >= 0; i--) {
    if (outline[i]!.level >= next) continue
    next = outline[i]!.level
    ancestors.push(outline[i]!)
  }
  return [...ancestors, ...descendants]
}

test('cites only headings that exist in the courses', () => {
  const headings = new Set(
    courses.flatMap(({ id, outline }) => outline.map(({ heading }) => `${id}: ${heading}`)),
  )
  const unknown = [...sources].flatMap(([lab, named]) =>
    named.filter((source) => !headings.has(source)).map((source) => `${lab}: ${source}`),
  )
  expect(unknown).toEqual([])
})

test('lists a lab under every section that its lesson cites', () => {
  const listed = new Set(
    courses.flatMap(({ id, outline }) =>
      outline.flatMap(({ heading, labs }) => labs.map((lab) => `${id}: ${heading} > ${lab}`)),
    ),
  )
  const cited = [...sources].flatMap(([lab, named]) => named.map((source) => `${source} > ${lab}`))
  const missing = cited.filter((line) => !listed.has(line))
  expect(missing, 'Add these labs to resources/courses/outlines.ts').toEqual([])
})

test('cites each covered section in at least one of its labs', () => {
  const uncited = courses.flatMap(({ id, outline }) =>
    outline.flatMap(({ heading, labs }, index) => {
      const names = findRelatedSections(outline, index).map(
        (section) => `${id}: ${section.heading}`,
      )
      const existing = labs.filter((lab) => sources.has(lab))
      const isNamed = existing.some((lab) =>
        sources.get(lab)!.some((source) => names.includes(source)),
      )
      return existing.length === 0 || isNamed
        ? []
        : [`${id}: ${heading}, by ${existing.join(' or ')}`]
    }),
  )
  expect(uncited).toEqual([])
})

test('covers every section of the courses with a lab', () => {
  const uncovered = courses.flatMap(({ id, outline }) =>
    outline
      .filter(({ labs }) => !labs.some((lab) => sources.has(lab)))
      .map(({ heading }) => `${id}: ${heading}`),
  )
  expect(uncovered).toEqual([])
})
