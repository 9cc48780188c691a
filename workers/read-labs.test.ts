import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { writeFiles } from '../tests/support/temporary-files.ts'
import { listLabIds, readLabFiles, readLabLibrary } from './read-labs.ts'

let folder = ''
beforeEach(() => {
  folder = path.join(mkdtempSync(path.join(tmpdir(), 'orrery-patterns-')), 'patterns')
})
afterEach(() => rmSync(path.dirname(folder), { recursive: true, force: true }))

function write(files: Readonly<Record<string, string>>): void {
  writeFiles(folder, files)
}
const note = (title: string, chapter: string, after = '') => `---
title: ${title}
summary: About ${title}.
chapter: ${chapter}
after: [${after}]
---
Text.
`
const validLab = (id: string, text: string) => ({
  [`${id}/note.md`]: text,
  [`${id}/lab.ts`]: '',
  [`${id}/checks.ts`]: '',
  [`${id}/exercises.ts`]: '',
  [`${id}/cards.md`]: '## Why?\nSo.\n',
  [`${id}/services/a.ts`]: '// a\r\n',
})

test('reads labs in order with chapters and the glossary, and skips templates and dot files', () => {
  write({
    ...validLab('b-first', note('First', 'Data')),
    ...validLab('a-second', note('Second', 'Data', 'b-first')),
    ...validLab('_template', 'not looked at'),
    'b-first/.DS_Store': '',
    '../resources/glossary.md': '## Term\nMeaning.\n',
    'b-first/thumbnail.dark.webp': '',
    'README.md': 'not a lab',
  })
  expect(listLabIds(folder)).toEqual(['a-second', 'b-first'])
  const patterns = readLabLibrary(folder)
  if (!patterns.ok) throw new Error(patterns.problems.join('\n'))
  const { labs, chapters, glossary } = patterns.value
  expect(labs.map(({ id, note: { title } }) => [id, title])).toEqual([
    ['b-first', 'First'],
    ['a-second', 'Second'],
  ])
  expect(chapters).toEqual([{ title: 'Data', labs: ['b-first', 'a-second'] }])
  expect(glossary).toEqual([{ term: 'Term', meaning: 'Meaning.' }])
  // Line endings are normalized. Otherwise, the same lab could have two fingerprints.
  expect(readLabFiles(folder, 'b-first').files['services/a.ts']).toBe('// a\n')
})

test('reports every problem of every lab with its location', () => {
  write({
    ...validLab('one', note('One', 'Dato')),
    ...validLab('two', 'no head'),
    '../resources/glossary.md': '##',
  })
  rmSync(path.join(folder, 'one/cards.md'))
  expect(readLabLibrary(folder)).toEqual({
    ok: false,
    problems: [
      'one: cards.md is missing.',
      'two/note.md: the lesson must begin with front matter between two --- lines.',
      'glossary.md: there is text before the first "## term" heading. Remove it or move it below a heading.',
      'glossary.md: the file has no "## term" heading. Add at least one.',
    ],
  })
})
