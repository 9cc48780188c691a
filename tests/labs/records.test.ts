/** Every lab must have passed its verification with the files that it has now. */
import { describe, expect, test } from 'vitest'
import { readLabFiles } from '../../workers/read-labs.ts'
import { labsFolder } from '../support/test-scope.ts'
import { readLabRecords } from './verification/lab-records.mjs'
import { hashStageInputs, listStaleLabs, listStaleStages } from './verification/stage-inputs.ts'

test('every lab has a current verification record', () => {
  const stale = listStaleLabs()
  const selection = stale.length > 10 ? '--stale' : stale.map(({ id }) => id).join(' ')
  const message = [
    ...stale.map(({ id, stages }) => `${id} has changed since it passed: ${stages.join(', ')}.`),
    `To verify the changes and renew the records, run: npm run test:lab -- ${selection}`,
  ]
  expect(stale.length, message.join('\n')).toBe(0)
})

test('the labs have at most 1,200 wrong answers, each of which is recorded as failed', () => {
  const wrong = Object.values(readLabRecords())
    .flatMap(({ exercises = {} }) => Object.values(exercises).flatMap(({ answers }) => answers))
    .filter(({ answer }) => answer.startsWith('wrong answer'))
  expect(wrong.length, 'Keep about one for each requirement.').toBeLessThanOrEqual(1_200)
  expect(new Set(wrong.map(({ verdict }) => verdict))).toEqual(new Set(['failed']))
})

describe('a record becomes stale', () => {
  const lab = readLabFiles(labsFolder, 'retry')
  const runs = { 'blip pattern 1': 'aa' }
  const record = { shipped: '', runs, verified: hashStageInputs(lab, runs) }
  const everyStage = ['scenarios', 'lesson', 'exercises']

  test.each([
    ['services/shop.ts', /$/, '// A comment.', everyStage],
    ['checks.ts', /$/, 'export const limit = 1', everyStage],
    ['checks.ts', /$/, '// A comment.', []],
    ['note.md', /$/, 'A sentence.', ['lesson']],
    ['cards.md', /$/, 'A sentence.', ['lesson']],
    ['exercises/deadline/solution.patch', /\n\+/, '\n+ ', ['exercises']],
    ['exercises.ts', 'seeds: 1', 'seeds: 2', ['exercises']],
    ['exercises.ts', "task: '", "task: 'Reworded. ", []],
    ['exercises.ts', "hint: '", "hint: 'Reworded. ", []],
    ['exercises.ts', 'hint:', "checklist: [{ text: 'New.' }], question: 'Why?', hint:", []],
  ])('if %s changes at %s to %j: %j', (file, find, put, stages) => {
    const text = lab.files[file]!.replace(find, put)
    expect(text).not.toBe(lab.files[file])
    expect(listStaleStages({ ...lab, files: { ...lab.files, [file]: text } }, record)).toEqual(
      stages,
    )
  })

  test('if one of its fingerprints is replaced', () => {
    expect(listStaleStages(lab, record)).toEqual([])
    expect(listStaleStages(lab, { ...record, runs: { 'blip pattern 1': 'ab' } })).toEqual(
      everyStage,
    )
  })
})
