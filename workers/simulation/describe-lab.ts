/** Describes a lab and collects the answers of its exercises. */

import { getSystemFolder, listSystemNames } from '../../app/model/lab/exercise-systems.ts'
import { listVariantNames, patternVariantId } from '../../app/model/lab/lab-files.ts'
import type { DeploymentSettings } from '../../app/model/protocol/lab-deployment.ts'
import type {
  LabDescribedReport,
  LabDescription,
} from '../../app/model/protocol/lab-description.ts'
import type { LabFiles, RunProblem } from '../../app/model/protocol/run-types.ts'
import {
  collectExerciseAnswers,
  resolveExerciseEdits,
} from '../../app/simulation/judging/exercise/exercise-folder.ts'
import { findExercise } from '../../app/simulation/judging/exercise/exercise-task.ts'
import { PatchError } from '../../app/simulation/judging/exercise/parse-patch.ts'
import { planProgramTrials } from '../../app/simulation/judging/exercise/plan-program-trials.ts'
import {
  addDefaultEditable,
  resolveGradedCode,
} from '../../app/simulation/judging/exercise/resolve-graded-code.ts'
import {
  isRunProblem,
  loadLabDefinition,
  loadViewDefinition,
  selectDefiningLab,
} from './compile-lab.ts'
import type { SimulationRealm } from './create-sandbox-realm.ts'

const formatViewsError = ({ message }: RunProblem): string =>
  message.includes('views.ts') ? message : `views.ts: ${message}`

type DescribedLab = Pick<
  LabDescribedReport,
  'lab' | 'solutions' | 'deployment' | 'programPlan' | 'referenceCode' | 'error'
>

/** The exercises that have their own system follow those of `exercises.ts`. */
export function describeLab(
  realm: SimulationRealm,
  lab: LabFiles,
  settings?: DeploymentSettings,
): DescribedLab {
  if (settings?.program !== undefined) return describeForProgram(realm, lab, settings)
  const described = describeDefinition(realm, lab, settings)
  if (described.lab === null) return described
  const exercises = [...described.lab.exercises]
  const solutions = [...described.solutions!]
  for (const id of listSystemNames(lab.files)) {
    const own = describeDefinition(realm, selectDefiningLab(lab, id))
    if (own.lab === null) return { lab: null, error: locateProblem(own.error!, id) }
    const message = findSystemProblem(described.lab, own.lab, id)
    if (message !== null)
      return { lab: null, error: locateProblem({ code: 'lab', message, file: 'exercises.ts' }, id) }
    const scenarios = own.lab.scenarios.map((scenario) => ({ ...scenario, variant: id }))
    const system = { ...own.lab, id: lab.id, variants: [id], scenarios, exercises: [] }
    exercises.push({ ...own.lab.exercises[0]!, variant: id, system })
    solutions.push(...own.solutions!)
  }
  return { ...described, lab: { ...described.lab, exercises }, solutions }
}

function describeForProgram(
  realm: SimulationRealm,
  lab: LabFiles,
  settings: DeploymentSettings,
): DescribedLab {
  const { service, variant, exercise: id } = settings.program!
  const defining = selectDefiningLab(lab, variant)
  const definition = loadLabDefinition(realm, defining)
  if (isRunProblem(definition)) return { lab: null, error: definition }
  const found = definition.exercises.find((candidate) => candidate.id === id)
  const exercise = found && addDefaultEditable(lab.files, found)
  const code = exercise && resolveGradedCode({ lab, exercise: exercise.id, code: {} }, exercise)
  if (code !== undefined && isRunProblem(code)) return { lab: null, error: code }
  return {
    ...describeDefinition(realm, defining, settings),
    programPlan: planProgramTrials(definition, exercise, service),
    referenceCode: code?.reference ?? null,
  }
}

function findSystemProblem(lab: LabDescription, system: LabDescription, id: string): string | null {
  const [exercise, ...others] = system.exercises
  if (exercise?.id !== id || others.length > 0)
    return `The file must export exactly one exercise, which has the ID '${id}'.`
  if ([exercise, ...system.scenarios].some(({ variant }) => variant !== patternVariantId))
    return 'An exercise with its own system has no variants. Remove variant from it and its scenarios.'
  if (lab.variants.includes(id) || findExercise(lab.exercises, id))
    return `The lab already has a variant or an exercise named '${id}'. Choose another ID.`
  return null
}

/** The compiler knows a system's files only by names such as `lab.ts`. */
function locateProblem(problem: RunProblem, id: string): RunProblem {
  if (problem.file === undefined || problem.file.includes('/')) return problem
  const file = `${getSystemFolder(id)}/${problem.file}`
  const startsWithFile = problem.message.startsWith(problem.file)
  const rest = startsWithFile ? problem.message.slice(problem.file.length) : `: ${problem.message}`
  return { ...problem, file, message: file + rest }
}

/** The patches in the exercises' folders are not part of the definition that each run evaluates. */
function describeDefinition(
  realm: SimulationRealm,
  lab: LabFiles,
  settings?: DeploymentSettings,
): DescribedLab {
  const definition = loadLabDefinition(realm, lab)
  if (isRunProblem(definition)) return { lab: null, error: definition }
  // An error in views.ts appears in place of the figure, and the lab still runs.
  const withViews = loadViewDefinition(realm, lab) ?? definition
  const { views } = isRunProblem(withViews) ? definition : withViews
  const description = realm.api.describeLab(definition, listVariantNames(lab.files), views)
  try {
    const exercises = description.exercises.map((exercise, index) => {
      const defined = addDefaultEditable(lab.files, definition.exercises[index]!)
      const { start } = resolveExerciseEdits(lab.files, defined)
      return { ...exercise, editable: defined.editable, ...(start && { start }) }
    })
    const solutions = definition.exercises.map((item) => collectExerciseAnswers(lab.files, item))
    const viewsError = isRunProblem(withViews) && { viewsError: formatViewsError(withViews) }
    const deployment = settings && {
      deployment: realm.api.describeDeployment(definition, settings),
    }
    return {
      lab: { ...description, exercises, ...viewsError },
      solutions,
      ...deployment,
      error: null,
    }
  } catch (error) {
    if (!(error instanceof PatchError)) throw error
    const { message, file, line } = error
    return { lab: null, error: { code: 'syntax', message, file, line } }
  }
}
