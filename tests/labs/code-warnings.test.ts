/** Verifies that the editor does not warn about the code that learners take as a model. */
import { expect, test } from 'vitest'
import { getBuildingBlocks } from '../../app/design/challenge/challenge-library.ts'
import { getReferenceDesign } from '../../app/design/whiteboard/kit-library.ts'
import { type LabFileMap, resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { applyExerciseEdits } from '../../app/simulation/judging/exercise/apply-edits.ts'
import { collectLibraryTypes, typedPackages } from '../../scripts/build/library-types.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { createWarningFinder } from '../editor/warning-finder.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { labsFolder, selectedLabIds } from '../support/test-scope.ts'
import { type LabSession, withLabSession } from './verification/lab-session.ts'

type NamedCode = readonly [folder: string, code: LabFileMap]

async function listCorrectCode(session: LabSession): Promise<NamedCode[]> {
  const { lab, description, solutions } = session
  const variants = description.variants
    .filter((name) => session.isCorrectVariant(name))
    .map((name): NamedCode => [`${lab.id}/${name}`, resolveVariantFiles(lab.files, name)!])
  const answers = description.exercises.flatMap(({ id, variant, start = [] }) => {
    const solution = solutions.find(({ exercise }) => exercise === id)!
    const base = resolveVariantFiles(lab.files, variant)!
    const starting = { ...base, ...applyExerciseEdits(base, start) }
    return [solution, ...solution.alternatives].map(
      ({ edits }, index): NamedCode => [
        `${lab.id}/${id}/${index === 0 ? 'solution' : `alternative-${index}`}`,
        { ...starting, ...applyExerciseEdits(starting, edits) },
      ],
    )
  })
  return [...variants, ...answers]
}

const listDesigns = (): NamedCode[] =>
  readChallenges(labsFolder).flatMap((challenge) =>
    challenge.spec.stages.map(
      (_, index): NamedCode => [
        `${challenge.id}/stage-${index + 1}`,
        { ...getBuildingBlocks(challenge), ...getReferenceDesign(challenge, index + 1) },
      ],
    ),
  )

test('no correct variant, solution, alternative, or reference design has a warning', async () => {
  const all = listDesigns()
  for (const id of selectedLabIds) all.push(...(await withLabSession(id, listCorrectCode)))
  const files: Record<string, string> = {}
  const pathsByText = new Map<string, string>()
  for (const [folder, code] of all) {
    for (const [name, text] of Object.entries(code)) {
      const file = `/${folder}/${name}`
      // A file that was seen before is needed again only if another one can import it.
      if (!pathsByText.has(text) || name.includes('/')) files[file] = text
      if (!pathsByText.has(text)) pathsByText.set(text, file)
    }
  }
  const paths: Record<string, string[]> = {}
  for (const library of typedPackages) {
    const types = collectLibraryTypes(repositoryRoot, library)
    Object.assign(files, types.files)
    for (const [specifier, file] of Object.entries(types.entries)) paths[specifier] = [file]
  }
  expect(pathsByText.size).toBeGreaterThan(10 * selectedLabIds.length)
  const warnings = [...pathsByText.values()].flatMap(createWarningFinder(files, paths))
  expect(warnings.map(({ file, line, message }) => `${file}:${line}: ${message}`)).toEqual([])
}, 600_000)
