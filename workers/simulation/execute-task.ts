/** Executes the tasks of a judge's plan in a lab process. */

import type { LevelResult, OrderViews } from '../../app/model/protocol/order-types.ts'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import type { Task, TaskDoneReport } from '../../app/model/protocol/task-types.ts'
import {
  toPlainCheck,
  toPlainExercise,
} from '../../app/simulation/judging/exercise/plain-exercise.ts'
import { addDefaultEditable } from '../../app/simulation/judging/exercise/resolve-graded-code.ts'
import type {
  ExerciseOutline,
  ExerciseTaskSpec,
  OutlineTask,
  TrialResult,
} from '../../app/simulation/judging/exercise/tasks.ts'
import { getRunAbortProblem } from '../../app/simulation/judging/run-outcome.ts'
import type { OrderTask } from '../../app/simulation/postgres/orders/order-tasks.ts'
import { isRunProblem, loadLabDefinition, selectDefiningLab } from './compile-lab.ts'
import type { SimulationRealm } from './create-sandbox-realm.ts'
import { executeOrderTask } from './execute-order-task.ts'
import { executeTrial } from './execute-trial.ts'
import type { SimulationThreadMessage } from './messages.ts'
import type { SimulationRunner } from './simulation-runner.ts'

type Post = (message: SimulationThreadMessage) => void

export async function executeTask(
  runner: SimulationRunner,
  run: number,
  given: Task,
  post: Post,
): Promise<void> {
  const task = given as ExerciseTaskSpec | OrderTask
  const finish = (outcome: Pick<TaskDoneReport, 'result' | 'error'>): void =>
    post({ type: 'report', report: { type: 'task-done', run, ...outcome } })
  let result: ExerciseOutline | TrialResult | LevelResult | OrderViews | RunProblem
  if (task.kind === 'outline') result = outlineExercise(runner.realm, task)
  else if (task.kind === 'trial') result = await executeTrial(runner, run, task, post)
  else result = await executeOrderTask(runner, run, task, post)
  if (isRunProblem(result)) finish({ result: null, error: result })
  else finish({ result, error: 'outcome' in result ? getRunAbortProblem(result.outcome) : null })
}

function outlineExercise(realm: SimulationRealm, task: OutlineTask): ExerciseOutline | RunProblem {
  const definition = loadLabDefinition(realm, selectDefiningLab(task.lab, task.exercise))
  if (isRunProblem(definition)) return definition
  const { id: folder, exercises, checks, spec } = definition
  const found = exercises.find(({ id }) => id === task.exercise)
  if (found === undefined) {
    const names = exercises.map(({ id }) => id).join(', ') || 'none'
    const message = `The lab '${folder}' has no exercise '${task.exercise}'. Available exercises: ${names}.`
    return { code: 'lab', message }
  }
  const seeds = Object.entries(spec.scenarios).map(([id, { seed }]) => [id, { seed }])
  return {
    exercise: addDefaultEditable(task.lab.files, toPlainExercise(found)),
    labChecks: checks.map(toPlainCheck),
    spec: { scenarios: Object.fromEntries(seeds) },
    folder,
  }
}
