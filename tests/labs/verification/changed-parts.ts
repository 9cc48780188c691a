/** Finds the parts of a lab that differ from a commit in more than comments and formatting. */

import path from 'node:path'
import {
  fencedBlockPattern,
  parseCodeExcerptSettings,
} from '../../../app/content/lesson/code-excerpts.ts'
import { normalizeCode } from '../../../app/content/rebase/normalize-code.ts'
import { collectExercises } from '../../../app/content/verify/exercises/exercise-answers.ts'
import { findSystemOfFile } from '../../../app/model/lab/exercise-systems.ts'
import type { LabFileMap } from '../../../app/model/lab/lab-files.ts'
import { withCommittedFiles } from '../../../scripts/release/committed-files.ts'
import { getLabFolder } from '../../../workers/content-paths.ts'
import { readLabCharts } from '../../../workers/read-lab-charts.ts'
import { readLabFiles } from '../../../workers/read-labs.ts'
import { repositoryRoot } from '../../support/source-files.ts'
import { labsFolder } from '../../support/test-scope.ts'
import { type LabSession, openLabSession } from './lab-session.ts'

/** The lesson and the exercises depend on the code, so they change whenever it does. */
export type LabPart = 'code' | 'lesson' | `exercise ${string}`

/** `structure.test.ts` compares the excerpts with the code, which needs no run. */
const removeExcerpts = (markdown: string): string =>
  markdown.replace(fencedBlockPattern, (block, _indent, _fence, info: string) =>
    parseCodeExcerptSettings(info) === null ? block : info,
  )

function normalizeFiles(files: LabFileMap, isIncluded = (_name: string) => true): string[][] {
  const normalize = (name: string, text: string) =>
    name.endsWith('.ts') ? normalizeCode(text) : name.endsWith('.md') ? removeExcerpts(text) : text
  const names = Object.keys(files).filter(isIncluded).sort()
  return names.map((name) => [name, normalize(name, files[name]!)])
}

const isLessonFile = (name: string): boolean => name.endsWith('.md') || name === 'views.ts'
const isExerciseFile = (name: string): boolean => /^exercises(\.ts$|\/)/.test(name)

/** Returns a text for each part. A patch counts by the code that it produces. */
function summarizeParts(session: LabSession, charts: unknown): Map<LabPart, string> {
  const { files } = session.lab
  const code = normalizeFiles(files, (name) => !isLessonFile(name) && !isExerciseFile(name))
  const parts = new Map<LabPart, string>([
    ['code', JSON.stringify(code)],
    ['lesson', JSON.stringify([code, normalizeFiles(files, isLessonFile), charts])],
  ])
  const definitions = normalizeCode(files['exercises.ts'] ?? '')
  const { exercises } = collectExercises(session.verificationOptions)
  for (const { spec, start, solutions, wrong } of exercises) {
    const answers = [start, ...solutions, ...wrong].map((answer) => ({
      ...answer,
      code: normalizeFiles(answer.code),
      changedFiles: [],
    }))
    const patches = Object.keys(files).filter((name) => name.startsWith(`exercises/${spec.id}/`))
    const system = normalizeFiles(files, (name) => findSystemOfFile(name) === spec.id)
    parts.set(`exercise ${spec.id}`, JSON.stringify([code, definitions, patches, answers, system]))
  }
  return parts
}

/** Returns the parts in which the second session's lab differs from the first one's. */
export function compareParts(
  [before, after]: readonly [LabSession, LabSession],
  charts: readonly unknown[] = [],
): LabPart[] {
  const known = summarizeParts(before, charts[0])
  const parts = [...summarizeParts(after, charts[1])]
  return parts.filter(([part, text]) => known.get(part) !== text).map(([part]) => part)
}

/**
 * Returns `unchanged` if the lab's files are exactly those of the commit, and `unknown` if the
 * commit has no valid version of the lab.
 */
export async function listChangedParts(
  session: LabSession,
  commit: string,
): Promise<LabPart[] | 'unchanged' | 'unknown'> {
  const { id } = session.lab
  const read = (folder: string) => [readLabFiles(folder, id), readLabCharts(folder, id)] as const
  const current = read(labsFolder)
  try {
    const labFolder = path.relative(repositoryRoot, getLabFolder(labsFolder, id))
    const committed = await withCommittedFiles(repositoryRoot, commit, [labFolder], (root) =>
      read(path.join(root, 'patterns')),
    )
    if (JSON.stringify(committed) === JSON.stringify(current)) return 'unchanged'
    const before = await openLabSession(session.supervisor, committed[0])
    return compareParts([before, session], [committed[1], current[1]])
  } catch {
    return 'unknown'
  }
}
