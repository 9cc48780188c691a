/** The `patch` command converts between a patch of an exercise and a folder of service files. */
import { readdirSync } from 'node:fs'
import path from 'node:path'
import { applyExerciseEdits } from '../../../app/exercise/apply-edits.ts'
import { formatPatch } from '../../../app/exercise/format-patch.ts'
import { parsePatch } from '../../../app/exercise/parse-patch.ts'
import { stringifyLosslessJson } from '../../../app/formats/lossless-json.ts'
import { type LabFileMap, resolveVariantFiles } from '../../../app/lab/lab-files.ts'
import { isPatchFile, patchFolder, patchNameRule } from '../../../app/lab/patch-files.ts'
import type { LabFiles } from '../../../app/protocol/run-types.ts'
import type { Edit } from '../../../app/sdk/orrery.d.ts'
import type { PatchArgs } from '../args/patch.ts'
import { UsageError } from '../args/usage-error.ts'
import { joinFolderPath, statIfPresent } from '../lab-folder/paths.ts'
import { writeFolderFiles } from '../lab-folder/write-files.ts'
import { loadLab } from '../load-lab.ts'
import { readCodeFolder } from '../read-code-folder.ts'
import {
  assertKnownName,
  type CliCommandContext,
  InvalidLabError,
} from '../resolve-run-arguments.ts'
import { reportPatchErrors } from './patch-errors.ts'

/** The patch with this name produces the starting code, to which all other patches apply. */
const startPatchName = 'start'

interface ExerciseEdits {
  readonly variant: string
  readonly start: readonly Edit[]
  readonly solution: readonly Edit[]
}

const getPatchPath = (exercise: string, name: string) => `${patchFolder}/${exercise}/${name}.patch`

/** Returns the exit code. */
export async function executePatchCommand(
  context: CliCommandContext,
  args: PatchArgs,
): Promise<number> {
  const lab = loadLab(context, args.lab)
  const patch = getPatchPath(args.exercise, args.name)
  if (!isPatchFile(patch)) throw new UsageError(`${patch} is not a valid name. ${patchNameRule}`)
  const exercise = await describeExercise(context, lab, args)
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
  const files = { ...lab.files, ...Object.fromEntries(ignored.map((file) => [file, ''])) }
  const { lab: description, solutions = [], error } = await supervisor.describe({ ...lab, files })
  if (description === null) throw new InvalidLabError(error!, lab)
  const ids = description.exercises.map(({ id }) => id)
  if (ids.length === 0)
    throw new UsageError(`The lab ${lab.id} has no exercises. Define them in exercises.ts.`)
  assertKnownName('exercise', exercise, ids)
  const { edits } = solutions.find((item) => item.exercise === exercise)!
  return { start: [], ...description.exercises.find(({ id }) => id === exercise)!, solution: edits }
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

function writePatch(
  { terminal, folder: shippedLabs }: CliCommandContext,
  lab: LabFiles,
  exercise: ExerciseEdits,
  { exercise: id, name, folder }: PatchArgs,
): string[] {
  if (!statIfPresent(folder)?.isDirectory())
    throw new UsageError(`--from requires a folder, but ${folder} is not a folder.`)
  const base = resolveBase(lab, exercise, name)
  // The base takes the place of the lab's services, so that its modules are read from the folder.
  const services = Object.entries(base).map(([file, text]) => [`services/${file}`, text])
  const baseLab = { ...lab, files: Object.fromEntries(services) }
  const code = readCodeFolder(folder, baseLab, 'pattern', (line) => terminal.warnOnce(line))
  const edited = Object.entries(code).map(([file, text]) => [file, text.replace(/\r\n/g, '\n')])
  const text = formatPatch(base, Object.fromEntries(edited))
  if (text === '')
    throw new UsageError(`No patch was written because the files in ${folder} have no changes.`)
  const patch = getPatchPath(id, name)
  const labFolder = lab.folder?.path ?? path.join(shippedLabs, lab.id)
  writeFolderFiles(labFolder, { [patch]: text }, 'w')
  if (!lab.files['exercises.ts']!.includes(`./${patch}`)) {
    const identifier = name.replace(/\W+(\w?)/g, (_, letter: string) => letter.toUpperCase())
    terminal.warnOnce(
      `To use the patch, add to exercises.ts: import ${identifier} from './${patch}'`,
    )
  }
  return [joinFolderPath(labFolder, patch)]
}

function writePatchedFiles(
  lab: LabFiles,
  exercise: ExerciseEdits,
  { exercise: id, name, folder }: PatchArgs,
): string[] {
  const stats = statIfPresent(folder)
  if (stats !== null && (!stats.isDirectory() || readdirSync(folder).length > 0))
    throw new UsageError(`${folder} already exists and is not an empty folder. Choose another one.`)
  const code = applyEdits(resolveBase(lab, exercise, name), findEdits(lab, exercise, id, name))
  return writeFolderFiles(folder, code, 'wx').map((file) => joinFolderPath(folder, file))
}

/** The starting code and the solution can also be inline edits or patches with other names. */
function findEdits(
  lab: LabFiles,
  exercise: ExerciseEdits,
  id: string,
  name: string,
): readonly Edit[] {
  const patch = getPatchPath(id, name)
  if (Object.hasOwn(lab.files, patch)) return parsePatch(patch, lab.files[patch]!)
  if (name === startPatchName) return exercise.start
  if (name === 'solution') return exercise.solution
  throw new UsageError(
    `${patch} does not exist. To begin a new patch, use the name ${startPatchName} or solution.`,
  )
}
