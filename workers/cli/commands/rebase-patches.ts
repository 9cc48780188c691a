/** `patch --rebase` updates everything that quotes a lab's services after they have changed. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import type { MergeConflict } from '../../../app/content/rebase/merge-code.ts'
import {
  type PatchConflict,
  type RebasedExercise,
  rebasePatches,
} from '../../../app/content/rebase/rebase-patches.ts'
import {
  type RebasedText,
  rebaseQuotations,
} from '../../../app/content/rebase/rebase-quotations.ts'
import { normalizeText } from '../../../app/model/lab/normalize-text.ts'
import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import { getLabFolder } from '../../content-paths.ts'
import { readCourseChapters } from '../../read-courses.ts'
import type { RebaseArgs } from '../args/patch.ts'
import { UsageError } from '../args/usage-error.ts'
import { joinFolderPath, listOwnEntries, statIfPresent } from '../lab-folder/paths.ts'
import { readCommittedLab } from '../lab-folder/read-committed-lab.ts'
import { readLabFolder } from '../lab-folder/read-lab-folder.ts'
import { writeFolderFiles } from '../lab-folder/write-files.ts'
import { loadLab } from '../load-lab.ts'
import { cliCommandPrefix } from '../program-name.ts'
import { type CliCommandContext, InvalidLabError } from '../resolve-run-arguments.ts'
import { quoteShellArg } from '../shell-quoting.ts'
import { reportPatchErrors } from './patch-errors.ts'

/** Returns the exit code, which is 1 if a conflict remains. */
export async function executeRebaseCommand(
  context: CliCommandContext,
  args: RebaseArgs,
): Promise<number> {
  const { conflictFolder } = args
  const stats = conflictFolder === undefined ? null : statIfPresent(conflictFolder)
  if (stats !== null && (!stats.isDirectory() || listOwnEntries(conflictFolder!).length > 0))
    throw new UsageError(
      `${conflictFolder} already exists and is not an empty folder. Choose another one.`,
    )
  const lab = loadLab(context, args.lab)
  const folder = lab.folder?.path ?? getLabFolder(context.folder, lab.id)
  const before = existsSync(path.join(args.base, 'lab.ts'))
    ? readLabFolder(args.base, () => {}).files
    : readCommittedLab(folder, args.base)
  const exercises = await listExercises(context, lab)
  const { files, conflicts, keptLines, rewordings } = reportPatchErrors(lab, () =>
    rebasePatches(before, lab.files, exercises, args.mergesVariants),
  )
  const after = { ...lab.files, ...files }
  const rebase = (text: string) => rebaseQuotations(text, before, after, rewordings)
  const notes = [
    { folder, file: 'note.md', old: after['note.md'] ?? '', ...rebase(after['note.md'] ?? '') },
    ...(lab.folder ? [] : rebaseCourseNotes(context.folder, lab.id, rebase)),
  ]
  const stored = Object.entries(files).map(([file, text]) => {
    return { folder, file: findStoredName(folder, file, lab.files[file]!), text }
  })
  const written = [...stored, ...notes.filter(({ old, text }) => old !== text)].map((item) => {
    writeFolderFiles(item.folder, { [item.file]: item.text }, 'w')
    return joinFolderPath(item.folder, item.file)
  })
  for (const { exercise, name, code } of conflictFolder === undefined ? [] : conflicts)
    writeFolderFiles(path.join(conflictFolder!, exercise, name), code, 'w')
  const lost = notes.flatMap(({ file, lost }) => lost.map((text) => ({ file, text })))
  const report = [
    ...[...new Set(written)].map((file) => `Wrote ${file}`),
    ...keptLines.map(
      ({ file, line }) =>
        `${file} keeps its own code where the service has changed (line ${line} of the old service).`,
    ),
    ...conflicts.flatMap((conflict) => formatConflict(conflict, args)),
    ...lost.map(({ file, text }) => `${file} quotes code that no longer exists: ${text.trim()}`),
  ]
  await context.terminal.print(
    ...(args.json
      ? [
          stringifyLosslessJson({
            files: [...new Set(written)],
            conflicts: conflicts.map(({ code: _, ...conflict }) => conflict),
            quotations: lost,
          }),
        ]
      : report.length > 0
        ? report
        : [`Nothing needs to change. The lab was compared with ${args.base}.`]),
  )
  return conflicts.length + lost.length > 0 ? 1 : 0
}

async function listExercises(
  { supervisor }: CliCommandContext,
  lab: LabFiles,
): Promise<RebasedExercise[]> {
  // A figure can still use a parameter's old name, and no patch depends on it.
  const { 'views.ts': _, ...files } = lab.files
  const { lab: description, solutions = [], error } = await supervisor.describe({ ...lab, files })
  if (description === null) throw new InvalidLabError(error!, lab)
  return description.exercises.map(({ id, variant, start = [] }) => {
    const solution = solutions.find(({ exercise }) => exercise === id)!
    const answers = [solution, ...solution.alternatives, ...solution.wrong]
    const listedAnswers = solution.readsFolder ? null : answers.map(({ edits }) => edits)
    return { id, variant, start, listedAnswers }
  })
}

/** A chapter can have notes about several labs, so only the notes about this one are changed. */
function rebaseCourseNotes(labsFolder: string, id: string, rebase: (text: string) => RebasedText) {
  return readCourseChapters(labsFolder).map(({ file, text: old, notes }) => {
    const parts = notes.map(({ offset, lesson }, index) => {
      const text = old.slice(offset, notes[index + 1]?.offset)
      return lesson?.lab === id ? rebase(text) : { text, lost: [] }
    })
    const text = old.slice(0, notes[0]?.offset) + parts.map((part) => part.text).join('')
    const lost = parts.flatMap((part) => part.lost)
    return { folder: path.dirname(labsFolder), file, old, text, lost }
  })
}

/** Several services can share one file, which has another name than any of them. */
function findStoredName(folder: string, file: string, text: string): string {
  if (existsSync(path.join(folder, file))) return file
  const parent = path.posix.dirname(file)
  const hasText = (name: string) =>
    name.endsWith('.ts') && normalizeText(readFileSync(path.join(folder, name), 'utf8')) === text
  const siblings = readdirSync(path.join(folder, parent)).map((name) => `${parent}/${name}`)
  return siblings.find(hasText) ?? file
}

function formatLines({
  file,
  original,
  own,
  upstream,
}: MergeConflict & { file: string }): string[] {
  const sides = { 'The old code': original, 'The new code': upstream, 'The patched code': own }
  return Object.entries(sides).flatMap(([title, text]) => [
    `  ${title} of ${file}:`,
    ...(text.trimEnd() || '(no lines)').split('\n').map((line) => `    ${line}`),
  ])
}

function formatConflict(
  { exercise, name, problem, lines }: PatchConflict,
  { lab, conflictFolder }: RebaseArgs,
): string[] {
  const title = `Conflict in ${name} of the exercise ${exercise}.`
  if (problem !== undefined) return ['', `${title} ${problem} Update or remove it.`]
  const draft = conflictFolder && quoteShellArg(path.join(conflictFolder, exercise, name))
  const advice = draft
    ? `Resolve the marked lines in ${draft}, run "${cliCommandPrefix} patch ${quoteShellArg(lab)} ${exercise} ${name} --from ${draft}", and rebase again.`
    : 'To resolve it in ordinary files, repeat the command with --to DIR.'
  return ['', title, ...lines.flatMap(formatLines), `  ${advice}`]
}
