import { appendFileSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createTestFolder, writeFiles } from '../../../tests/support/temporary-files.ts'
import { ResultsFolder } from './results-folder.ts'

const read = (...parts: string[]): string => readFileSync(path.join(...parts), 'utf8')
const listResults = (text: string) => ({ 'grades.csv': text, 'Zoë.txt': text, 'code/a.ts': text })

function gradeOnce() {
  const folder = path.join(createTestFolder('orrery-results-'), 'grades')
  const notices: string[] = []
  const open = () => new ResultsFolder(folder, (message) => notices.push(message))
  const first = open()
  first.write(listResults('first'))
  return { folder, notices, open, first }
}

test('replaces its own unchanged results, even if one was deleted', () => {
  const { folder, notices, open } = gradeOnce()
  rmSync(path.join(folder, 'Zoë.txt'))
  open().write(listResults('second'))
  expect(read(folder, 'grades.csv')).toBe('second')
  expect(notices).toEqual([])
})

test('keeps using a folder that Finder has displayed', () => {
  const { folder, notices, open } = gradeOnce()
  writeFiles(folder, { '.DS_Store': 'view', 'code/.DS_Store': 'view' })
  open().write(listResults('second'))
  expect([read(folder, 'grades.csv'), notices]).toEqual(['second', []])
})

test.each(['grades.csv', 'Zoë.txt', 'code/a.ts', 'notes/late.md', '.orrery-grades.json'])(
  'leaves a folder alone in which the teacher wrote %s',
  (name) => {
    const { folder, notices, open } = gradeOnce()
    writeFiles(folder, { [name]: 'mine' })
    open().write(listResults('second'))
    open().write(listResults('third'))
    for (const [file, text] of Object.entries({ ...listResults('first'), [name]: 'mine' }))
      expect(read(folder, file)).toBe(text)
    expect(read(`${folder}-2`, 'code/a.ts')).toBe('second')
    expect(read(`${folder}-3`, 'grades.csv')).toBe('third')
    expect(notices[0]).toContain(`${folder}-2`)
  },
)

test('keeps results that have no hashes, as those of earlier releases', () => {
  const { folder, open } = gradeOnce()
  rmSync(path.join(folder, '.orrery-grades.json'))
  expect(open().path).toBe(`${folder}-2`)
})

test('continues in a new folder if a file changes during the grading', () => {
  const { folder, first } = gradeOnce()
  appendFileSync(path.join(folder, 'grades.csv'), ', mine')
  first.write({ 'grades.csv': 'later' })
  expect(read(folder, 'grades.csv')).toBe('first, mine')
  expect([read(first.path, 'grades.csv'), read(first.path, 'Zoë.txt')]).toEqual(['later', 'first'])
})
