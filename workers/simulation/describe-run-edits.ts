import { type CodeChanges, describeCodeChanges } from '../../app/model/lab/code-changes.ts'
import { listKnobNames, replaceKnobAliases } from '../../app/model/lab/knob-names.ts'
import { type LabFileMap, resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { LabDefinition } from '../../app/simulation/definition/lab-definition.ts'
import { resolveStartingCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { resolveExerciseEdits } from '../../app/simulation/judging/exercise/exercise-folder.ts'

interface RunEdits {
  readonly isEdited: boolean
  /** Each has the `CodeChanges` as JSON. */
  readonly forViews?: { readonly changes: string }
  readonly forChecks?: { readonly changes: string }
}

/** Compares the code of a run with the code for which the lab's views and checks were written. */
export function describeRunEdits(
  spec: RunSpec,
  definition: LabDefinition,
  files: LabFileMap,
): RunEdits {
  const { lab, variant } = spec
  const original = lab.original ?? lab.files
  const shipped = resolveVariantFiles(original, variant) ?? {}
  const isEdited =
    original['lab.ts'] !== lab.files['lab.ts'] ||
    Object.entries(files).some(([name, text]) => shipped[name] !== text)
  if (!isEdited) return { isEdited }
  const withIds = (code: LabFileMap) => replaceKnobAliases(listKnobNames(definition.spec), code)
  const forViews = {
    changes: JSON.stringify(describeCodeChanges(withIds(shipped), withIds(files), original)),
  }
  if (spec.exercise === undefined) return { isEdited, forViews, forChecks: forViews }

  const changes = describeCodeChanges(
    findStartingCode(spec, definition) ?? shipped,
    files,
    original,
  )
  // Grading counts everything that an answer does, and a task can ask for new fields of `state`.
  const graded: CodeChanges = {
    ...changes,
    names: changes.names.filter(({ kind }) => kind !== 'field'),
    addedHandlers: [],
    addedCalls: [],
    addedSubscriptions: [],
  }
  return { isEdited, forViews, forChecks: { changes: JSON.stringify(graded) } }
}

function findStartingCode(
  { lab, exercise: id }: RunSpec,
  { exercises }: LabDefinition,
): LabFileMap | undefined {
  const exercise = exercises.find((candidate) => candidate.id === id)
  if (exercise === undefined) return undefined
  try {
    const { start } = resolveExerciseEdits(lab.files, exercise)
    return resolveStartingCode(lab.files, { ...exercise, start }).files
  } catch {
    // Grading reports an exercise whose starting code is invalid.
    return undefined
  }
}
