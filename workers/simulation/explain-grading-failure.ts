/** Repeats the run that an answer failed, to find the faults and the line that were involved. */
import { findFailureContext } from '../../app/exercise/failure-context.ts'
import type { GradedCode } from '../../app/exercise/resolve-graded-code.ts'
import { resolveVariantFiles } from '../../app/lab/lab-files.ts'
import type { FailedExerciseRun, FailureContext } from '../../app/protocol/exercise-types.ts'
import type { LabFiles } from '../../app/protocol/run-types.ts'
import type { Exercise, Fault } from '../../app/sdk/orrery.d.ts'
import type { GradingRunExecutor } from './grading-run-executor.ts'

/** Returns undefined if the run aborted, because repeating it could take long. */
export async function explainGradingFailure(
  executor: GradingRunExecutor,
  lab: LabFiles,
  { editable }: Exercise,
  { variant, answer, reference }: GradedCode,
  failed: FailedExerciseRun,
): Promise<FailureContext | undefined> {
  if (failed.check === null) return undefined
  const supplied = resolveVariantFiles(lab.files, variant) ?? {}
  const files = { ...supplied, ...answer }
  const learnerFiles = new Map(
    Object.entries(files).filter(([file]) => {
      // A trace row does not say which version of a service recorded it.
      const versionPrefix = file.replace(/\.ts$/, '@')
      if (Object.keys(files).some((name) => name.startsWith(versionPrefix))) return false
      const isNewModule = !(file in supplied || file in (reference ?? {}))
      return editable === undefined || editable.includes(file) || isNewModule
    }),
  )
  const { scenario, seed, knobs, faults, withoutScenarioFaults } = failed
  const settings = { scenario, seed, knobs, faults, withoutScenarioFaults }
  let context: FailureContext | undefined
  await executor.execute(answer, settings, {
    onFinish: (session, _inputs, { idleFaults, checks, measured = [] }) => {
      const isTriggered = (fault: Fault) => !idleFaults.includes(fault)
      const scenarioCount = session.faults.length - faults.length
      const found = findFailureContext({
        trace: session.reader(),
        event: failed.event,
        concernsWholeRun: checks.find(({ name }) => name === failed.check)?.kind === 'eventually',
        scenarioFaults: session.faults.slice(0, scenarioCount).filter(isTriggered),
        addedFaults: session.faults.slice(scenarioCount).filter(isTriggered),
        readLearnerFile: (file) => learnerFiles.get(file),
      })
      context = { ...found, measured }
    },
  })
  return context
}
