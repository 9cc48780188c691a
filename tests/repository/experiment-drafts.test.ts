/** Verifies the drafts of the courses' experiments without any run. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { diffLines } from 'diff'
import { expect, test } from 'vitest'
import { formatCourseUrlHash } from '../../app/content/course/course-url.ts'
import { getDraftKey } from '../../app/content/course/draft-key.ts'
import { findNoteRun } from '../../app/content/course/find-lesson-block.ts'
import { locatePanes } from '../../app/content/course/verify-panes.ts'
import { formatStoredWorkspaceName } from '../../app/contract/released-workspace-names.ts'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { readCourseChapters } from '../../workers/read-courses.ts'
import { readLabCharts } from '../../workers/read-lab-charts.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { repositoryRoot } from '../support/source-files.ts'

const folder = path.join(repositoryRoot, 'patterns')

const experiments = readCourseChapters(folder).flatMap(({ course, id: chapter, notes }) =>
  notes
    .filter(({ panes }) => /^(write:|-) /m.test(panes ?? ''))
    .map((note) => {
      const lab = readLabFiles(folder, note.lesson!.lab)
      const variant = findNoteRun(note)!.variant!
      const located = locatePanes(note.panes, lab.files, variant, readLabCharts(folder, lab.id))
      if (typeof located === 'string') throw new Error(`${note.title}: ${located}`)
      const { file, line, code } = located.start!
      const original = resolveVariantFiles(lab.files, variant)![file]!
      return {
        address: formatCourseUrlHash({ course, chapter, section: note.id }),
        lab: lab.id,
        variant,
        edit: located.panes.edit!,
        line,
        draft: code[file] ?? original,
        solution: located.code[file] ?? original,
      }
    }),
)

const findExperiment = (section: string) =>
  experiments.find(({ address }) => address.endsWith(`=${section}`))!

test('every draft has a goal above the cursor, and a hint', () => {
  const incomplete = experiments.filter(({ edit, draft, line }) => {
    const goal = /\/\/ Your turn: .*(\n *\/\/ .*)*$/
    return !edit.gap?.hint || !goal.test(draft.split('\n', line - 1).join('\n'))
  })
  expect(incomplete.map(({ address }) => address)).toEqual([])
})

test('no prompt or goal dictates an edit or quotes the code to write', () => {
  const dictation = /\b(delete|replace|change) the (next|value)\b|\bset \S+ to ['\d]/i
  const problems = experiments.flatMap(({ address, edit, draft, solution }) => {
    const task = [edit.prompt, ...edit.gap!.task].join(' ')
    const added = diffLines(draft, solution).flatMap(({ added, value }) => (added ? value : []))
    const calls = added.join('').match(/[\w.]+\([^()]+\)/g) ?? []
    const found = [...calls.filter((call) => task.includes(call)), dictation.exec(task)?.[0]]
    return found.flatMap((text) => (text ? `${address}: ${text}` : []))
  })
  expect(problems).toEqual([])
})

test('a draft omits the idea that it teaches, and the comment that describes it', () => {
  const { draft, solution } = findExperiment('the-dual-write-problem')
  for (const text of ['transaction(', '// One transaction', 'commit or neither']) {
    expect(solution).toContain(text)
    expect(draft).not.toContain(text)
  }
})

test('a goal can mark a block instead of the line that changes', () => {
  const { draft, line } = findExperiment('three-problems-and-their-solutions')
  expect(draft.split('\n')[line - 1]).toContain('await transaction(')
})

test('every experiment of 0.10.0 keeps the address of its pass and the folder of its draft', () => {
  const sample = path.join(repositoryRoot, 'tests/compatibility/98abd0a53/experiments.json')
  const drafts = experiments.map(({ address, lab, variant }) => {
    const key = getDraftKey(address, 'written')
    return [address, `${lab}/${formatStoredWorkspaceName({ kind: 'experiment', variant, key })}`]
  })
  expect(Object.fromEntries(drafts)).toMatchObject(JSON.parse(readFileSync(sample, 'utf8')).drafts)
})
