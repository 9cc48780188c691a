/** Tests the verification of the shipped labs on changed copies of one. */
import { expect, test } from 'vitest'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { labsFolder } from '../support/test-scope.ts'
import { compareParts } from './verification/changed-parts.ts'
import { gradeAnswers } from './verification/grade-answers.ts'
import { openLabSession, withLabSession } from './verification/lab-session.ts'
import { findLabProblems } from './verification/verify-lab.ts'

type Change = readonly [file: string, find: string | RegExp, put: string]

const shipped = readLabFiles(labsFolder, 'retry')

function changeLab(...changes: readonly Change[]): LabFiles {
  const files = { ...shipped.files }
  for (const [file, find, put] of changes) {
    expect(files[file]!.replace(find, put)).not.toBe(files[file])
    files[file] = files[file]!.replace(find, put)
  }
  return { ...shipped, files }
}

test.each<[...Change, string[] | 'all']>([
  ['services/shop.ts', /^/, '// A comment.\n', []],
  ['checks.ts', /\n$/, ';\n\n', []],
  ['exercises/deadline/solution.patch', /\n\+(?!\+)(.*)/, '\n+$1 // A comment.', []],
  ['note.md', /(file="services.*\n)/, '$1// A comment.\n', []],
  ['note.md', /$/, 'A sentence.', ['lesson']],
  ['views.ts', /$/, 'export const limit = 1', ['lesson']],
  ['exercises/deadline/wrong.patch', 'title: ', 'title: Now ', ['exercise deadline']],
  ['checks.ts', /$/, 'export const limit = 1', 'all'],
])('a change to %s at %s to %j affects %j', (file, find, put, parts) =>
  withLabSession(shipped, async (before) => {
    const after = await openLabSession(before.supervisor, changeLab([file, find, put]))
    const exercises = before.description.exercises.map(({ id }) => `exercise ${id}`)
    expect(compareParts([before, after])).toEqual(
      parts === 'all' ? ['code', 'lesson', ...exercises] : parts,
    )
  }),
)

test('reports independent faults together, each once and at its cause', async () => {
  const lab = changeLab(
    ['views.ts', /knob: '\w+'/, "knob: 'outdated'"],
    ['exercises/deadline/solution.patch', /\n-(?!-)/, '\n-outdated'],
    ['note.md', /\[\d+\]\(=/, '[987654](='],
  )
  expect(await findLabProblems(lab, {})).toEqual([
    expect.stringMatching(/views\.ts.*unknown parameter 'outdated'/),
    expect.stringMatching(/^exercises\/deadline\/solution\.patch, line \d+/),
    expect.stringMatching(/^note\.md:\d+ The lesson has 987654/),
  ])
})

test('an outdated rejection in the record changes no result', () =>
  withLabSession(shipped, async (session) => {
    const { rejections, problems } = await gradeAnswers(session, 'deadline')
    expect(problems).toEqual([])
    const outdated = rejections.map(() => 'no-scenario 1 main')
    expect(await gradeAnswers(session, 'deadline', outdated)).toEqual({ rejections, problems })
  }))
