/** The `patch` command converts between a patch of an exercise and a folder of service files. */

import path from 'node:path'
import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { type LabFileMap, resolveVariantFiles } from '../../../app/model/lab/lab-files.ts'
import { getPatchPath, isPatchFile, patchNameRule } from '../../../app/model/lab/patch-files.ts'
import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import type { Edit } from '../../../app/model/sdk/orrery.d.ts'
import { isWrongAnswerName } from '../../../app/simulation/judging/exercise/answer-patches.ts'
import { applyExerciseEdits } from '../../../app/simulation/judging/exercise/apply-edits.ts'
import {
  folderPatchNameRule,
  isAlternativeName,
  isFolderPatchName,
  isImportedPatch,
  readWrongAnswers,
  resolveWrongAnswerEdits,
  startPatchName,
  wrongPatchName,
} from '../../../app/simulation/judging/exercise/exercise-folder.ts'
import { formatPatch } from '../../../app/simulation/judging/exercise/format-patch.ts'
import { parsePatch } from '../../../app/simulation/judging/exercise/parse-patch.ts'
import { planAnswerUpdate } from '../../../app/simulation/judging/exercise/plan-answer-update.ts'
import { getLabFolder } from '../../content-paths.ts'
import type { PatchArgs } from '../args/patch.ts'
import { UsageError } from '../args/usage-error.ts'
import { joinFolderPath, listOwnEntries, statIfPresent } from '../lab-folder/paths.ts'
import { writeFolderFiles } from '../lab-folder/write-files.ts'
import { loadLab } from '../load-lab.ts'
import { readCodeFolder } from '../read-code-folder.ts'
import {
  type CliCommandContext,
  InvalidLabError,
  requireExercise,
} from '../resolve-run-arguments.ts'
import { reportPatchErrors } from './patch-errors.ts'

interface ExerciseEdits {
  readonly variant: string
  readonly start: readonly Edit[]
  readonly solution: readonly Edit[]
  readonly readsFolder: boolean
}

/** Returns the exit code. */
export async function executePatchCommand(
  context: CliCommandContext,
  args: PatchArgs,
): Promise<number> {
  const lab = loadLab(context, args.lab)
  const patch = getPatchPath(args.exercise, args.name)
  if (!isPatchFile(patch)) throw new UsageError(`${patch} is not a valid name. ${patchNameRule}`)
  const exercise = await describeExercise(context, lab, args)
  if (args.name === wrongPatchName && isFoundInFolder(lab, exercise, args))
    throw new UsageError(`${patch} holds all wrong answers. Name one, such as wrong-no-retry.`)
  const written = reportPatchErrors(lab, () =>
    args.direction === 'from'
      ? writePatch(context, lab, exercise, args)
      : writePatchedFiles(lab, exercise, args),
  )
  await context.terminal.print(
    ...(args.json
      ? [stringifyLosslessJson({ files: written })]
      : written.map((file) => `Wrote ${file}`)),
  )
  return 0
}

/** Lists the patches that `exercises.ts` imports but that have not been written yet. */
function listMissingPatches({ files }: LabFiles): string[] {
  const imports = (files['exercises.ts'] ?? '').matchAll(/\bfrom\s*['"]\.\/([^'"]+\.patch)['"]/g)
  return [...imports].map(([, file]) => file!).filter((file) => !Object.hasOwn(files, file))
}

/** A missing patch, or one that is about to be replaced, must not prevent the lab from loading. */
async function describeExercise(
  { supervisor }: CliCommandContext,
  lab: LabFiles,
  { exercise, name, direction }: PatchArgs,
): Promise<ExerciseEdits> {
  const missing = listMissingPatches(lab)
  const startPatch = getPatchPath(exercise, startPatchName)
  if (name !== startPatchName && missing.includes(startPatch)) {
    throw new UsageError(
      `${startPatch} does not exist. Write it first, because the other patches apply on top of it.`,
    )
  }
  const ignored = direction === 'from' ? [...missing, getPatchPath(exercise, name)] : missing
  // The command reads the alternatives and the wrong answers itself, and only if it needs them.
  const isFolderAnswer = (file: string) =>
    /^(wrong|alternative-.*)\.patch$/.test(path.posix.basename(file)) &&
    !isImportedPatch(lab.files, file)
  const entries = [...Object.entries(lab.files), ...ignored.map((file) => [file, ''] as const)]
  const files = Object.fromEntries(entries.filter(([file]) => !isFolderAnswer(file)))
  const { lab: description, solutions = [], error } = await supervisor.describe({ ...lab, files })
  if (description === null) throw new InvalidLabError(error!, lab)
  const ids = description.exercises.map(({ id }) => id)
  if (ids.length === 0)
    throw new UsageError(`The lab ${lab.id} has no exercises. Define them in exercises.ts.`)
  const { id } = requireExercise(description, exercise)
  if (id !== exercise)
    throw new UsageError(`The patches of ${exercise} are stored under its ID. Use ${id} instead.`)
  const { edits, readsFolder = false } = solutions.find((item) => item.exercise === exercise)!
  const { variant, start = [] } = description.exercises.find(({ id }) => id === exercise)!
  return { variant, start, solution: edits, readsFolder }
}

const applyEdits = (code: LabFileMap, edits: readonly Edit[]): LabFileMap => ({
  ...code,
  ...applyExerciseEdits(code, edits),
})

/** Returns the files to which the named patch applies. */
function resolveBase(lab: LabFiles, { variant, start }: ExerciseEdits, name: string): LabFileMap {
  const code = resolveVariantFiles(lab.files, variant)
  if (code === null) throw new UsageError(`The exercise uses the unknown variant ${variant}.`)
  return name === startPatchName ? code : applyEdits(code, start)
}

/** Returns whether the lab finds the named patch or wrong answer without an import. */
const isFoundInFolder = (lab: LabFiles, { readsFolder }: ExerciseEdits, args: PatchArgs): boolean =>
  readsFolder &&
  (isFolderPatchName(args.name) || isWrongAnswerName(args.name)) &&
  !isImportedPatch(lab.files, getPatchPath(args.exercise, args.name))

function writePatch(
  { terminal, folder: shippedLabs }: CliCommandContext,
  lab: LabFiles,
  exercise: ExerciseEdits,
  args: PatchArgs,
): string[] {
  const { exercise: id, name, folder, title, told } = args
  const isFound = isFoundInFolder(lab, exercise, args)
  if (told !== undefined && !(isFound && isWrongAnswerName(name)))
    throw new UsageError(`--told applies only to an answer in wrong.patch, such as wrong-no-retry.`)
  if (title !== undefined && !(isFound && (isWrongAnswerName(name) || isAlternativeName(name)))) {
    throw new UsageError(
      '--title applies only to the names alternative-* and wrong-*, in an exercise that omits solution.',
    )
  }
  if (!statIfPresent(folder)?.isDirectory())
    throw new UsageError(`--from requires a folder, but ${folder} is not a folder.`)
  const base = resolveBase(lab, exercise, name)
  // The base takes the place of the lab's services, so that its modules are read from the folder.
  const services = Object.entries(base).map(([file, text]) => [`services/${file}`, text])
  const baseLab = { ...lab, files: Object.fromEntries(services) }
  const code = readCodeFolder(folder, baseLab, 'pattern', (line) => terminal.warnOnce(line))
  const edited: LabFileMap = Object.fromEntries(
    Object.entries(code).map(([file, text]) => [file, text.replace(/\r\n/g, '\n')]),
  )
  const marked = Object.keys(edited).find((file) => /^<{7} /m.test(edited[file]!))
  if (marked !== undefined)
    throw new UsageError(`${marked} in ${folder} still has conflict markers. Resolve them first.`)
  const text = formatPatch(base, edited)
  if (text === '')
    throw new UsageError(`No patch was written because the files in ${folder} have no changes.`)
  const patch = getPatchPath(id, name)
  const { files, warnings } =
    isFound && name !== startPatchName
      ? planAnswerUpdate(lab.files, id, base, { name, title, told, code: { ...base, ...edited } })
      : { files: { [patch]: text }, warnings: [] }
  const labFolder = lab.folder?.path ?? getLabFolder(shippedLabs, lab.id)
  writeFolderFiles(labFolder, files, 'w')
  for (const warning of warnings) terminal.warnOnce(warning)
  if (!isFound && !isImportedPatch(lab.files, patch)) {
    const identifier = name.replace(/\W+(\w?)/g, (_, letter: string) => letter.toUpperCase())
    const advice = `To use the patch, add to exercises.ts: import ${identifier} from './${patch}'`
    terminal.warnOnce(exercise.readsFolder ? `${folderPatchNameRule} ${advice}` : advice)
  }
  return Object.keys(files).map((file) => joinFolderPath(labFolder, file))
}

function writePatchedFiles(lab: LabFiles, exercise: ExerciseEdits, args: PatchArgs): string[] {
  const { name, folder } = args
  const stats = statIfPresent(folder)
  if (stats !== null && (!stats.isDirectory() || listOwnEntries(folder).length > 0))
    throw new UsageError(`${folder} already exists and is not an empty folder. Choose another one.`)
  const code = applyEdits(resolveBase(lab, exercise, name), findEdits(lab, exercise, args))
  return writeFolderFiles(folder, code, 'wx').map((file) => joinFolderPath(folder, file))
}

/** The starting code and the solution can also be inline edits or patches with other names. */
function findEdits(lab: LabFiles, exercise: ExerciseEdits, args: PatchArgs): readonly Edit[] {
  const { exercise: id, name } = args
  if (isWrongAnswerName(name) && isFoundInFolder(lab, exercise, args)) {
    const answers = readWrongAnswers(lab.files, id)
    const answer = answers.find((item) => item.name === name)
    if (answer !== undefined) return resolveWrongAnswerEdits(lab.files, id, answer)
    throw new UsageError(
      `${getPatchPath(id, wrongPatchName)} has no answer named ${name}. ` +
        `To begin a new answer, use the name ${startPatchName} or solution.`,
    )
  }
  const patch = getPatchPath(id, name)
  if (Object.hasOwn(lab.files, patch)) return parsePatch(patch, lab.files[patch]!)
  if (name === startPatchName) return exercise.start
  if (name === 'solution') return exercise.solution
  throw new UsageError(
    `${patch} does not exist. To begin a new patch, use the name ${startPatchName} or solution.`,
  )
}
