import {
  chooseStartingStep,
  listChangedLines,
} from '../../../app/analysis/stepping/changed-lines.ts'
import { findLineSite } from '../../../app/analysis/stepping/line-executions.ts'
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import { thrownOperand } from '../../../app/model/protocol/step-recording.ts'
import { startingCodeVariant } from '../../base/store/variant-files.ts'
import { findLineToChange } from './line-to-change.ts'
import type { ExerciseState } from './use-exercise-state.ts'

export const getStartingFiles = ({ contents, exercise }: ExerciseState) =>
  contents.variants[startingCodeVariant] ?? contents.variants[exercise.variant] ?? {}

/** Chooses the step that Solve shows first after a wrong answer, or -1 if no code ran. */
export function chooseFirstStep(
  run: SteppedRun,
  state: ExerciseState,
  counted: readonly number[],
): number {
  const { exercise, solution, report } = state
  const { steps } = run
  const { location, event } = report.failure!
  if (location?.atMs === null) {
    const line = findLineSite(steps, location.file, location.line)?.line ?? location.line
    let previous = -1
    for (let step = 0; step < steps.count; step++) {
      const site = steps.site(step)
      if (site.line !== line || site.file !== location.file) continue
      // The values of an iteration say more about an infinite loop than its error does.
      if (steps.values(step).has(thrownOperand))
        return state.verdict?.error?.code === 'hang' && previous >= 0 ? previous : step
      previous = step
    }
    const last = chooseStartingStep(run, [{ ...location, line }], 0)
    if (last >= 0) return last
  }
  const changed = listChangedLines(steps, getStartingFiles(state)).map(
    ({ file, line }) => findLineSite(steps, file, line)!,
  )
  const own = steps.sites.filter(
    (site) => site.function > 0 && exercise.editable.includes(site.file),
  )
  // A changed constant matters where it is used.
  const constants = changed.flatMap(({ operands }) =>
    operands.filter(({ role }) => role === 'output'),
  )
  const task = exercise.hidesLocation
    ? null
    : findLineToChange(solution?.changes ?? [], (file) => steps.source(file))
  const candidates = [
    changed.filter((site) => site.function > 0),
    own.filter(({ operands }) =>
      operands.some(({ label }) => constants.some((it) => it.label === label)),
    ),
    own.filter(({ owner }) => changed.some((site) => site.owner === owner)),
    own.filter(
      ({ file, owner }) =>
        file === task?.file && owner.line <= task.line && task.line <= owner.endLine,
    ),
    own,
    changed,
  ]
  for (const lines of candidates) {
    const step = lines.length === 0 ? -1 : chooseStartingStep(run, lines, event, counted)
    if (step >= 0) return step
  }
  return -1
}
