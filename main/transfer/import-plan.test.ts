import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { planFileImport } from './import-plan.ts'

const released: Record<string, string> = JSON.parse(
  readFileSync('tests/compatibility/3ea13a43/export.json', 'utf8'),
).files
const interview = JSON.parse(released['interviews.jsonl']!.split('\n')[0]!)
const mark = {
  id: 'a',
  source: '#retry',
  title: '',
  subject: '',
  quote: 'Wait.',
  before: '',
  note: 'Mine',
  isRemoved: false,
}
const toLine = (entry: object, time: number): Buffer =>
  Buffer.from(`${JSON.stringify({ ...entry, at: new Date(time) })}\n`)

test.each<[string, object, object]>([
  ['marks.jsonl', mark, { note: 'Theirs' }],
  ['marks.jsonl', mark, { isRemoved: true }],
  ['interviews.jsonl', interview, { answers: { scope: ['Theirs'] } }],
  [
    'guides.jsonl',
    { kind: 'answer', guide: 'a', question: 'b', attempts: ['1'] },
    { attempts: ['2'] },
  ],
  [
    'challenges.jsonl',
    { kind: 'estimate', challenge: 'a', stage: 1, cores: 1, databases: 1, bill: 1 },
    { cores: 2 },
  ],
  ['cards.jsonl', { lab: 'retry', question: 'Why?', answer: 'Mine' }, { answer: 'Theirs' }],
  [
    'notebooks.jsonl',
    { kind: 'pairing', notebook: 'a', section: 'b', choice: 'retry' },
    { choice: null },
  ],
  [
    'notebook-files.jsonl',
    { notebook: 'a', path: 'a.md', text: 'Mine', sections: {} },
    { text: 'Theirs' },
  ],
])('the user decides a conflict in %s, whichever version is newer', (file, entry, change) => {
  for (const time of [1, 3]) {
    const [existing, imported] = [toLine(entry, 2), toLine({ ...entry, ...change }, time)]
    expect(planFileImport(file, imported, existing, 'keep')).toMatchObject({
      change: { hasConflict: true },
      content: null,
    })
    expect(planFileImport(file, imported, existing, 'replace')?.content).toEqual(imported)
  }
})

test('other highlights are added although a conflicting one is kept', () => {
  const [own, added] = [toLine(mark, 1), toLine({ ...mark, id: 'b' }, 3)]
  const imported = Buffer.concat([toLine({ ...mark, note: 'Theirs' }, 2), added])
  expect(planFileImport('marks.jsonl', imported, own, 'keep')?.content).toEqual(
    Buffer.concat([own, added]),
  )
})

test('a reading position is merged without a question', () => {
  const position = { kind: 'position', notebook: 'a', section: 'b' }
  const imported = toLine({ ...position, section: 'c' }, 2)
  const { change } = planFileImport('notebooks.jsonl', imported, toLine(position, 1), 'keep')!
  expect([change.action, change.hasConflict]).toEqual(['merged', undefined])
})
