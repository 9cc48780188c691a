/** Type-checks the starting code and the correct solutions of all exercises as one project. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { applyExerciseEdits } from '../../app/exercise/apply-edits.ts'
import { isModuleFile, type LabFileMap, resolveVariantFiles } from '../../app/lab/lab-files.ts'
import { isPatchFile } from '../../app/lab/patch-files.ts'
import type { Edit, Exercise } from '../../app/sdk/orrery.d.ts'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { repositoryRoot } from '../support/source-files.ts'

const labsFolder = path.join(repositoryRoot, 'patterns')
/** The files stay here after the test, because the compiler's errors refer to them. */
const outputFolder = path.join(repositoryRoot, 'out', 'solutions')
const labs = ['_template', ...listLabIds(labsFolder)].map((id) => readLabFiles(labsFolder, id))

interface ExerciseCode extends Pick<Exercise, 'id' | 'variant' | 'solution'> {
  readonly start?: readonly Edit[]
  readonly alternatives?: readonly { readonly edits: readonly Edit[] }[]
}

/**
 * Writes the edited files to a folder and returns the paths to check. Unchanged services are
 * checked only if a module that they might import has changed.
 */
function writeEditedCode(folder: string, base: LabFileMap, edits: readonly Edit[]): string[] {
  const edited = applyExerciseEdits(base, edits)
  const changesModule = Object.keys(edited).some(isModuleFile)
  return Object.entries({ ...base, ...edited }).flatMap(([name, text]) => {
    const isChecked = changesModule || name in edited
    if (!isChecked && !isModuleFile(name)) return []
    const file = path.join(folder, name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
    return isChecked ? file : []
  })
}

function writeExercise(labId: string, labFiles: LabFileMap, exercise: ExerciseCode): string[] {
  const { id, variant = 'pattern', start = [], solution, alternatives = [] } = exercise
  const folder = path.join(outputFolder, labId, id)
  const variantCode = resolveVariantFiles(labFiles, variant)!
  const startingCode = { ...variantCode, ...applyExerciseEdits(variantCode, start) }
  return [
    ...writeEditedCode(path.join(folder, 'start'), variantCode, start),
    ...writeEditedCode(path.join(folder, 'solution'), startingCode, solution),
    ...alternatives.flatMap(({ edits }, index) =>
      writeEditedCode(path.join(folder, `alternative-${index + 1}`), startingCode, edits),
    ),
  ]
}

test('the starting code and the solutions of all exercises have no type errors', async () => {
  rmSync(outputFolder, { recursive: true, force: true })
  const files: string[] = []
  for (const { id, files: labFiles } of labs) {
    const module = await import(path.join(labsFolder, id, 'exercises.ts'))
    for (const exercise of module.default as Exercise[])
      files.push(...writeExercise(id, labFiles, exercise))
  }
  expect(files.length).toBeGreaterThan(labs.length)
  const project = path.join(outputFolder, 'tsconfig.json')
  const settings = {
    extends: path.join(labsFolder, 'tsconfig.json'),
    files,
    include: [path.join(repositoryRoot, 'app', 'sdk', 'globals.d.ts')],
  }
  writeFileSync(project, JSON.stringify(settings))
  const compiler = path.join(repositoryRoot, 'node_modules', 'typescript', 'bin', 'tsc')
  const options = { cwd: repositoryRoot, encoding: 'utf8' } as const
  const { status, stdout, stderr } = spawnSync(process.execPath, [compiler, '-p', project], options)
  expect(stdout + stderr).toBe('')
  expect(status).toBe(0)
})

test('exercises.ts imports every patch of its lab', () => {
  const unused = labs.flatMap(({ id, files }) =>
    Object.keys(files)
      .filter((file) => isPatchFile(file) && !files['exercises.ts']!.includes(`'./${file}'`))
      .map((file) => `${id}/${file}`),
  )
  expect(unused).toEqual([])
})
