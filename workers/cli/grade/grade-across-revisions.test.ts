import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { LabFileMap } from '../../../app/model/lab/lab-files.ts'
import type { ExerciseVerdict } from '../../../app/model/protocol/exercise-types.ts'
import { encodeLabArchive, getLabArchivePath } from '../../lab-archive.ts'
import type { ExerciseSubject } from '../output/exercise-report.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'
import { gradeAcrossRevisions } from './grade-across-revisions.ts'

const writeCode = (n: number) => `const attempts = ${n}\nconst delayMs = ${n}\n`
const createFiles = (n: number) => ({
  'services/shop.ts': writeCode(n),
  'services/bank.ts': `charge(${n})`,
})
const oldAnswer = { 'shop.ts': writeCode(1) }

/** The answer passes revision 1, and fails the current revision with `error` or else by a check. */
function grade(code: LabFileMap, { error = '', isChanged = false, isPinned = false } = {}) {
  const root = mkdtempSync(path.join(os.tmpdir(), 'orrery-revisions-'))
  const folder = path.join(root, 'patterns')
  onTestFinished(() => rmSync(root, { recursive: true }))
  mkdirSync(path.join(root, 'resources/archives'), { recursive: true })
  const archive = encodeLabArchive([{ revision: 1, simulation: 1, files: createFiles(1) }])
  writeFileSync(getLabArchivePath(folder, 'retry'), archive)
  const changes = [
    {
      lab: 'retry',
      exercise: isChanged ? 'cap' : 'other',
      afterRevision: 1,
      reason: 'the cap is lower',
    },
  ]
  writeFileSync(
    path.join(root, 'resources/archives/changed-exercises.json'),
    JSON.stringify(changes),
  )
  const exercise = { id: 'cap', editable: ['shop.ts'] }
  const supervisor = { describe: async () => ({ lab: { exercises: [exercise] } }) }
  const context = { folder, supervisor } as unknown as CliCommandContext
  const current = {
    lab: { id: 'retry', files: createFiles(2) },
    exercise,
  } as unknown as ExerciseSubject
  return gradeAcrossRevisions(context, current, {
    isPinned,
    read: () => code,
    grade: async (subject) => {
      const solved = subject !== current
      return { solved, error: error && !solved ? { code: error } : null } as ExerciseVerdict
    },
  })
}

test.each([
  ['a recorded change', oldAnswer, { isChanged: true }, true],
  ['an import that no longer exists', oldAnswer, { error: 'import' }, true],
  ['a check that finds a fault', oldAnswer, {}, false],
  ['a named revision', oldAnswer, { isChanged: true, isPinned: true }, false],
  ['stopped grading', oldAnswer, { isChanged: true, error: 'stopped' }, false],
  ['an answer to the current exercise', { 'shop.ts': writeCode(2) }, { isChanged: true }, false],
  ['a file that was always read-only', { ...oldAnswer, 'bank.ts': '// Mine' }, {}, false],
])('chooses the revision for %s', async (_, code, options, usesEarlier) => {
  const { verdict, notice } = await grade(code, options)
  expect([verdict.solved, notice !== undefined]).toEqual([usesEarlier, usesEarlier])
})

test('a copy of a read-only file with other comments is accepted', async () => {
  const { code, notice } = await grade({ ...oldAnswer, 'bank.ts': '// Old.\ncharge(2)' })
  expect([code, notice]).toEqual([oldAnswer, undefined])
})

test('an outdated copy of a read-only file does not avoid the current checks', async () => {
  const { code, verdict, notice } = await grade({ ...oldAnswer, 'bank.ts': 'charge(1);\r\n' })
  expect(code).toEqual(oldAnswer)
  expect(verdict.solved).toBe(false)
  expect(notice).toContain('bank.ts')
})
