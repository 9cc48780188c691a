/** Which sections of the courses have no lab yet, and that one of those it has names it. */
import path from 'node:path'
import { expect, test } from 'vitest'
import { parseNote } from '../../app/lab/parse-note.ts'
import { courses, type Section } from '../../patterns/courses.ts'
import { labIds, readLabFiles } from '../../workers/read-labs.ts'
import { root } from '../support/source-files.ts'

const folder = path.join(root, 'patterns')

/** Lab → what its note names as sources, as `course: heading`. */
const sources = new Map(
  labIds(folder).map((id) => {
    const note = parseNote(readLabFiles(folder, id).files['note.md'] ?? '')
    if (!note.ok) throw new Error(note.problems.join('\n'))
    return [id, note.value.sources.map(({ course, section }) => `${course}: ${section}`)]
  }),
)

/** A section, those it lies in, and those that lie in it. */
function family(outline: readonly Section[], at: number): readonly Section[] {
  const { level } = outline[at]!
  const end = outline.findIndex((section, i) => i > at && section.level <= level)
  const within = outline.slice(at, end < 0 ? undefined : end)
  const above: Section[] = []
  for (let i = at, next = level; i >= 0; i--) {
    if (outline[i]!.level >= next) continue
    next = outline[i]!.level
    above.push(outline[i]!)
  }
  return [...above, ...within]
}

test('sections: every source that a note names is a heading of its course', () => {
  const headings = new Set(
    courses.flatMap(({ id, outline }) => outline.map(({ heading }) => `${id}: ${heading}`)),
  )
  const unknown = [...sources].flatMap(([lab, named]) =>
    named.filter((source) => !headings.has(source)).map((source) => `${lab}: ${source}`),
  )
  expect(unknown).toEqual([])
})

test('sections: one of the labs that cover a section names it', () => {
  const silent = courses.flatMap(({ id, outline }) =>
    outline.flatMap(({ heading, labs }, at) => {
      const names = family(outline, at).map((section) => `${id}: ${section.heading}`)
      const there = labs.filter((lab) => sources.has(lab))
      const isNamed = there.some((lab) => sources.get(lab)!.some((it) => names.includes(it)))
      return there.length === 0 || isNamed ? [] : [`${id}: ${heading}, by ${there.join(' or ')}`]
    }),
  )
  expect(silent).toEqual([])
})

test('sections: those without a lab are the ones in open-sections.md', async () => {
  const open = courses.flatMap(({ title, outline }) => {
    const lines = outline
      .filter(({ labs }) => !labs.some((lab) => sources.has(lab)))
      .map(({ heading, labs }) => `- ${heading}: ${labs.join(', ')}`)
    return lines.length === 0 ? [] : [`## ${title}\n\n${lines.join('\n')}\n`]
  })
  const head = `# Sections of the courses that no lab covers yet

Behind each stand the labs that are to cover it. \`npx vitest run tests/labs/sections.test.ts -u\` writes this list anew.
`
  await expect([head, ...open].join('\n')).toMatchFileSnapshot('../../patterns/open-sections.md')
})
