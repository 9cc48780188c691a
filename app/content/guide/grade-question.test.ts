import { expect, test } from 'vitest'
import { addAttempt, gradeQuestion } from './grade-question.ts'
import { parseQuestion } from './parse-question.ts'
import type { Attempts, Question } from './question-types.ts'

function create(marker: string, list: string): Question {
  const parsed = parseQuestion(`**Which?** {#which} ${marker}\n${list}`)
  if (!parsed.ok) throw new Error(parsed.problems.join('\n'))
  return parsed.value.question
}

const options = '- a {correct}\n  - Yes.\n- b\n  - No.'
const threeOptions = `${options}\n- c {correct}\n  - Yes.`
const groups = '- x\n  - a {example}\n    - Yes.\n- y\n  - b\n    - Yes.'
const estimate = '- 30 TB {correct}\n  - 3M × 10 MB\n- 10 TB\n  - That is one copy.'

test.each([
  ['', options, ['b'], false, true],
  ['', options, ['b', 'a'], true, true],
  ['', options, ['removed', 'a', 'b'], true, false],
  ['{ask=2}', threeOptions, ['a', 'a'], false, false],
  ['{ask=2}', threeOptions, ['a', 'b'], true, true],
  ['{order}', options, ['b', 'a'], false, true],
  ['{select}', threeOptions, ['c a'], true, false],
  ['{select}', threeOptions, ['a'], true, true],
  ['{sort}', groups, ['b:x'], false, true],
  ['{sort}', groups, ['b:y'], true, false],
  ['{within=2}', estimate, ['15'], true, false],
  ['{within=2}', estimate, ['61'], true, true],
  ['{within=2}', estimate, ['3,0,0'], false, false],
])('grades case %# %s', (marker, list, attempts, isComplete, isMissed) => {
  expect(gradeQuestion(create(marker, list), attempts)).toMatchObject({ isComplete, isMissed })
})

test('explains an estimate that is close to an expected mistake', () => {
  const question = create('{within=2}', estimate)
  expect(gradeQuestion(question, ['11,000 GB']).last?.item.feedback).toBe('That is one copy.')
  expect(gradeQuestion(question, ['5']).last).toBeUndefined()
})

test('repeated choices keep the first mistake and do not accumulate', () => {
  const question = create('', options)
  let attempts: Attempts = []
  for (const id of 'ba'.repeat(20)) attempts = addAttempt(question, attempts, id)
  expect(attempts).toEqual(['b', 'a', 'a'])
})

test.each([
  ['{within=3}', estimate, 'within the tolerance'],
  ['{within=2}', estimate.replace('3M', '4M'), 'the calculation gives 40'],
  ['', threeOptions, '2 items are marked {correct}'],
  ['', '- a {correct}', 'has no feedback'],
  ['{srot}', options, 'the marker {srot} is unknown'],
])('rejects invalid question %#', (marker, list, message) => {
  expect(() => create(marker, list)).toThrow(message)
})

test('accepts a yearly rate only for the total of one year', () => {
  const question = create('{within=2} {per=year}', estimate)
  for (const text of ['730 TB/year', '0.73 PB per year', '730 TB a year', '2 TB * 365/yr'])
    expect(gradeQuestion(question, [text]).value, text).toBe(730)
  expect(gradeQuestion(question, ['2 TB/day']).isComplete).toBe(false)
  expect(gradeQuestion(create('{within=2}', estimate), ['30 TB/year']).isComplete).toBe(false)
})

test('recognizes an exact estimate and keeps the text of a converted one', () => {
  const grade = (text: string) => gradeQuestion(create('{within=2}', estimate), [text])
  expect(grade('0.03 PB')).toMatchObject({ isExact: true, input: '0.03 PB' })
  expect(grade('33 TB')).toMatchObject({ isExact: false, isMissed: false })
  expect(grade('33 TB').input).toBeUndefined()
})
