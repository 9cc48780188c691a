import { describe, expect, test } from 'vitest'
import type { LabFileMap } from '../../../model/lab/lab-files.ts'
import type { Exercise } from '../../../model/sdk/orrery.d.ts'
import { buildAnswerCode } from './exercise-files.ts'
import {
  collectExerciseAnswers,
  listUnusedPatches,
  resolveExerciseEdits,
} from './exercise-folder.ts'
import { planAnswerUpdate, type SavedAnswer } from './plan-answer-update.ts'

const diff = (from: string, to: string) =>
  `--- a/api.ts\n+++ b/api.ts\n@@ -1 +1 @@\n-${from}\n+${to}\n`
const wrongFile = 'exercises/x/wrong.patch'
const header = '=== wrong-a\ntitle: A\ntold: too slow\n'
const lab = {
  'services/api.ts': 'shipped\n',
  'exercises/x/start.patch': diff('shipped', 'start'),
  'exercises/x/solution.patch': diff('start', 'solved'),
  'exercises/x/alternative-b.patch': `title: B\n${diff('start', 'b')}`,
  'exercises/x/alternative-a.patch': `# A comment.\ntitle: A: the first\n${diff('start', 'a')}`,
  [wrongFile]: [
    `=== wrong-z\ntitle: Z\ntold: lost\n${diff('solved', 'z')}`,
    `=== wrong-y\ntitle: Y\ntold: late\nbase: alternative-b\n${diff('b', 'y')}`,
    `=== wrong-x\ntitle: X\ntold:\nbase: start\n\n${diff('start', 'x')}`,
  ].join('\n'),
}
const exercise = { id: 'x', editable: ['api.ts'] } as unknown as Exercise

function buildWrongAnswers(files: LabFileMap): (string | undefined)[][] {
  const spec = { ...exercise, start: resolveExerciseEdits(files, exercise).start }
  return collectExerciseAnswers(files, exercise).wrong.map(({ title, told, edits }) => [
    title,
    told,
    buildAnswerCode(files, spec, edits)['api.ts'],
  ])
}

describe('reading', () => {
  test.each(['\n', '\r\n'])('applies each wrong answer to its base, with %j', (newline) => {
    const files = { ...lab, [wrongFile]: lab[wrongFile].replaceAll('\n', newline) }
    expect(buildWrongAnswers(files)).toEqual([
      ['Z', 'lost', 'z\n'],
      ['Y', 'late', 'y\n'],
      ['X', '', 'x\n'],
    ])
  })

  test('orders the alternatives by name, after the listed ones', () => {
    const alternatives = [{ title: 'Listed', edits: [] }]
    const answers = collectExerciseAnswers(lab, { ...exercise, alternatives })
    expect(answers.alternatives.map(({ title }) => title)).toEqual(['Listed', 'A: the first', 'B'])
  })

  test('ignores the folder of an exercise that sets its solution', () => {
    const solution = [{ file: 'api.ts', find: 'shipped', put: 'inline' }]
    const listed = { ...exercise, solution, wrong: [{ title: 'W', told: 'w', edits: solution }] }
    const files = { ...lab, [wrongFile]: 'malformed' }
    expect(resolveExerciseEdits(files, listed)).toEqual({ start: undefined, solution })
    expect(collectExerciseAnswers(files, listed)).toMatchObject({
      edits: solution,
      alternatives: [],
      wrong: listed.wrong,
    })
  })

  test('lists the patches that are neither found nor imported', () => {
    const files = {
      ...lab,
      'exercises.ts': "import a from './exercises/x/imported.patch'",
      'exercises/x/imported.patch': '',
      'exercises/x/wrong-b.patch': '',
    }
    expect(listUnusedPatches(files, 'x')).toEqual(['exercises/x/wrong-b.patch'])
  })

  test('requires a title for an alternative', () => {
    expect(() =>
      buildWrongAnswers({ ...lab, 'exercises/x/alternative-b.patch': diff('a', 'b') }),
    ).toThrow('alternative-b.patch, line 1: The answer has no title')
  })

  const valid = header + diff('solved', 'z')
  test.each([
    [diff('a', 'b'), 'line 1: Expected the name of a wrong answer'],
    ['\n=== Oops\n', 'line 2: “Oops” is not a valid name'],
    ['=== wrong-a\ntold: x\n', 'line 1: The answer has no title'],
    ['=== wrong-a\ntitle: A\n', 'line 1: wrong-a has no expected message'],
    [`${header}bsae: start\n`, 'line 4: “bsae: start” is not a header field'],
    [`${header}told: again\n`, 'line 4: The header sets "told:" twice'],
    [header, 'line 1: wrong-a has no changes'],
    [`${header}base: other\n${diff('a', 'b')}`, 'line 4: wrong-a is based on “other”'],
    [valid + valid, 'line 9: Line 1 already uses the name wrong-a'],
    [`${valid}${valid.replace('-a', '-b')}+extra\n`, 'line 14: The hunk header declares'],
    [`\n${header}${diff('stale', 'z')}`, 'line 7: The hunk does not apply'],
  ])('reports the line of an error: %#', (text, message) => {
    expect(() => buildWrongAnswers({ ...lab, [wrongFile]: text })).toThrow(
      `${wrongFile}, ${message}`,
    )
  })
})

describe('writing', () => {
  const save = (files: LabFileMap, answer: SavedAnswer) => {
    const update = planAnswerUpdate(files, 'x', { 'api.ts': 'start\n' }, answer)
    return { files: { ...files, ...update.files }, warnings: update.warnings }
  }

  test('replaces one wrong answer and keeps its header and its place', () => {
    const { files, warnings } = save(lab, { name: 'wrong-y', code: { 'api.ts': 'new\n' } })
    expect(buildWrongAnswers(files)).toEqual(buildWrongAnswers(lab).with(1, ['Y', 'late', 'new\n']))
    expect(warnings).toEqual([])
  })

  test('uses the nearest base and enough context to locate the change', () => {
    const long = 'one\n}\nsame\n}\ntwo\n}\nsame\n}\n'
    const { files: withBase } = save(lab, { name: 'alternative-c', code: { 'api.ts': long } })
    const code = { 'api.ts': long.replace('same', 'changed') }
    const { files, warnings } = save(withBase, { name: 'wrong-no-retry', code })
    expect(files[wrongFile]).toBe(
      `${lab[wrongFile]}\n=== wrong-no-retry\ntitle: No retry\ntold:\nbase: alternative-c\n` +
        '--- a/api.ts\n+++ b/api.ts\n@@ -1,5 +1,5 @@\n one\n }\n-same\n+changed\n }\n two\n',
    )
    expect(warnings).toEqual([expect.stringContaining('has no expected message')])
  })

  test('keeps the code of a wrong answer whose diff conflicts with a new solution', () => {
    const { files, warnings } = save(lab, { name: 'solution', code: { 'api.ts': 'better\n' } })
    expect(buildWrongAnswers(files)).toEqual(buildWrongAnswers(lab))
    expect(warnings).toEqual([expect.stringContaining('wrong-z does not apply')])
  })

  test('passes a change to the solution on to the wrong answers that still apply', () => {
    const { files } = save(lab, { name: 'solution', code: { 'api.ts': 'solved\nfixed\n' } })
    expect(buildWrongAnswers(files)[0]).toEqual(['Z', 'lost', 'z\nfixed\n'])
  })
})
