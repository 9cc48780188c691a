/** Type-checks the starting code and the correct solutions of the exercises as one project. */

import { spawnSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import {
  isModuleFile,
  type LabFileMap,
  resolveVariantFiles,
} from '../../app/model/lab/lab-files.ts'
import { isProtoFile } from '../../app/model/protobuf/generate-module.ts'
import { addGeneratedModules } from '../../app/model/protobuf/generated-modules.ts'
import type { Edit } from '../../app/model/sdk/orrery.d.ts'
import { applyExerciseEdits } from '../../app/simulation/judging/exercise/apply-edits.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { labsFolder, selectedLabIds } from '../support/test-scope.ts'
import { type LabSession, withLabSession } from './verification/lab-session.ts'

/** The files stay here after the test, because the compiler's errors refer to them. */
const outputFolder = path.join(repositoryRoot, 'out', 'solutions')

/**
 * Writes the edited files to a folder and returns the paths to check. Unchanged services are
 * checked only if a module that they might import has changed.
 */
function writeEditedCode(folder: string, base: LabFileMap, edits: readonly Edit[]): string[] {
  const edited = applyExerciseEdits(base, edits)
  const changesModule = Object.keys(edited).some(isModuleFile)
  return Object.entries(addGeneratedModules({ ...base, ...edited })).flatMap(([name, text]) => {
    if (isProtoFile(name)) return []
    const isChecked = changesModule || name in edited
    if (!isChecked && !isModuleFile(name)) return []
    const file = path.join(folder, name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
    return isChecked ? file : []
  })
}

async function writeExercises({ lab, description, solutions }: LabSession): Promise<string[]> {
  return description.exercises.flatMap(({ id, variant, start = [] }) => {
    const { edits: solution, alternatives } = solutions.find(({ exercise }) => exercise === id)!
    const folder = path.join(outputFolder, lab.id, id)
    const variantCode = resolveVariantFiles(lab.files, variant)!
    const startingCode = { ...variantCode, ...applyExerciseEdits(variantCode, start) }
    return [
      ...writeEditedCode(path.join(folder, 'start'), variantCode, start),
      ...writeEditedCode(path.join(folder, 'solution'), startingCode, solution),
      ...alternatives.flatMap(({ edits }, index) =>
        writeEditedCode(path.join(folder, `alternative-${index + 1}`), startingCode, edits),
      ),
    ]
  })
}

test('the starting code and the solutions of the exercises have no type errors', async () => {
  rmSync(outputFolder, { recursive: true, force: true })
  const files: string[] = []
  for (const id of selectedLabIds) files.push(...(await withLabSession(id, writeExercises)))
  expect(files.length).toBeGreaterThan(selectedLabIds.length)
  const project = path.join(outputFolder, 'tsconfig.json')
  const settings = {
    extends: path.join(labsFolder, 'tsconfig.json'),
    files,
    include: [path.join(repositoryRoot, 'app', 'model', 'sdk', 'globals.d.ts')],
  }
  writeFileSync(project, JSON.stringify(settings))
  const compiler = path.join(repositoryRoot, 'node_modules', 'typescript', 'bin', 'tsc')
  const options = { cwd: repositoryRoot, encoding: 'utf8' } as const
  const { status, stdout, stderr } = spawnSync(process.execPath, [compiler, '-p', project], options)
  expect(stdout + stderr).toBe('')
  expect(status).toBe(0)
})
