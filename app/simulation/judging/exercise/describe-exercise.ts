/** Describes an exercise as plain data, without its solutions. */

import { findCheckByReference, getCheckId } from '../../../model/lab/check-ids.ts'
import type {
  DescribedRequirement,
  ExerciseDescription,
} from '../../../model/protocol/exercise-types.ts'
import type { Incident, Requirement } from '../../../model/sdk/orrery.d.ts'
import type { PlainCheck, PlainExercise } from './plain-exercise.ts'
import { listGradedChecks } from './validate-task.ts'

const omitUndefined = <T extends object>(value: T): T =>
  Object.fromEntries(Object.entries(value).filter(([, item]) => item !== undefined)) as T

export function describeExercise(
  exercise: PlainExercise,
  labChecks: readonly PlainCheck[],
): ExerciseDescription {
  const { id, title, task, hint = '', scenario, variant = 'pattern', check } = exercise
  // The default of `editable` depends on the lab's files, so `addDefaultEditable` supplies it.
  const { knobs, seed, editable = [], start } = exercise
  return omitUndefined({
    ...{ id, title, task, hint, scenario, variant, knobs, seed, editable, start },
    check: check && { id: getCheckId(check), name: check.name },
    targets: exercise.targets?.map(({ title, unit = '', atMost, atLeast }) =>
      omitUndefined({ title, unit, atMost, atLeast }),
    ),
    ...describeTask(exercise, labChecks),
  })
}

function describeTask(exercise: PlainExercise, labChecks: readonly PlainCheck[]) {
  const { alias, level, section, question, success, checklist, constraints } = exercise
  const describe = ({ checks, ...rest }: Requirement): DescribedRequirement => {
    const graded = listGradedChecks(exercise, labChecks)
    const found = checks?.map((name) => findCheckByReference(graded, name)!) ?? [exercise.check]
    return { ...rest, checks: found.map(getCheckId) }
  }
  return {
    ...{ alias, level, section, question, success },
    hidesLocation: exercise.hidesLocation,
    ...(exercise.incident && describeIncident(exercise.incident)),
    checklist: checklist?.map(describe),
    constraints: constraints?.map((item) =>
      typeof item === 'string' ? { text: item, checks: [] } : describe(item),
    ),
  }
}

function describeIncident(incident: Incident) {
  const { hints, prerequisites, debrief } = incident
  const { difficulty = 'medium', charts = [], opensOn = 'overview' } = incident
  return {
    hint: hints[0],
    hidesLocation: true,
    incident: { hints, prerequisites, difficulty, charts, opensOn, debrief },
  }
}
