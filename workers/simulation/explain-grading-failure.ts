/** Repeats the run that an answer failed, to tell the story of the failure. */

import { type StoryRun, toStoryWitness } from '../../app/analysis/story/story-input.ts'
import { tellStory } from '../../app/analysis/story/tell-story.ts'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import type { FailedExerciseRun, FailureContext } from '../../app/model/protocol/exercise-types.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import type { Exercise } from '../../app/model/sdk/orrery.d.ts'
import { collectPrintedOutput } from '../../app/model/trace/printed-output.ts'
import { findFailureContext } from '../../app/simulation/judging/exercise/failure-context.ts'
import type { GradedCode } from '../../app/simulation/judging/exercise/resolve-graded-code.ts'
import { describeCaughtBug } from './caught-bugs.ts'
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
  const ownFiles = Object.keys(files).filter((file) => {
    const isNewModule = !(file in supplied || file in (reference ?? {}))
    return editable === undefined || editable.includes(file) || isNewModule
  })
  let tables: Pick<StoryRun, 'changes' | 'shapes'> = { changes: [], shapes: [] }
  const { scenario, seed, knobs, faults, withoutScenarioFaults } = failed
  const settings = { scenario, seed, knobs, faults, withoutScenarioFaults }
  let context: FailureContext | undefined
  let caught: FailureContext['caught']
  await executor.execute(answer, settings, {
    onStart: ({ sim }) => {
      sim.observeError = (error) => {
        caught ??= describeCaughtBug(error, ownFiles)
      }
    },
    onChanges: (changes, shapes) => {
      tables = { changes, shapes }
    },
    onFinish: (session, _inputs, { idleFaults, checks, measured = [] }) => {
      const trace = session.reader()
      const check = checks.find(({ name }) => name === failed.check)
      const story = tellStory(
        { trace, ...tables, ownFiles, readFile: (file) => files[file] },
        { ...(check && toStoryWitness(check)), event: failed.event, because: failed.because },
      )
      const triggered = session.faults.filter((fault) => !idleFaults.includes(fault))
      const found = findFailureContext(trace, story, triggered, ownFiles)
      const output = collectPrintedOutput(trace, ownFiles, { maxLines: 20, event: failed.event })
      context = {
        ...found,
        measured,
        ...(caught && !failed.problem && { caught }),
        ...(output.count > 0 && { output }),
      }
    },
  })
  return context
}
