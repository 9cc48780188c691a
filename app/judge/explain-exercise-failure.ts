/** Tells the story of the run that an answer failed. */

import { toStoryWitness } from '../analysis/story/story-input.ts'
import { tellStory } from '../analysis/story/tell-story.ts'
import { readTrace } from '../design/challenge/design-run.ts'
import type { LabFileMap } from '../model/lab/lab-files.ts'
import { resolveVariantFiles } from '../model/lab/lab-files.ts'
import type { FailedExerciseRun, FailureContext } from '../model/protocol/exercise-types.ts'
import { isCheckViolated } from '../model/protocol/run-types.ts'
import { showsLostUpdate } from '../model/protocol/story-types.ts'
import type { Fault } from '../model/sdk/orrery.d.ts'
import { collectPrintedOutput } from '../model/trace/printed-output.ts'
import { findFailureContext } from '../simulation/judging/exercise/failure-context.ts'
import type { ExerciseCase } from './exercise-cases.ts'
import type { Rejection } from './exercise-failure.ts'
import type { ExercisePlan } from './exercise-runs.ts'
import { type ExerciseRuns, GradingInterrupted } from './exercise-runs.ts'

export interface ExplainedFailure {
  readonly failed: FailedExerciseRun
  /** Absent if the run aborted, because repeating it could take long. */
  readonly context?: FailureContext
}

/**
 * A lost update needs only two overlapping requests. If the failed run has faults, it and the
 * first seeds of the other trials are tried without them, and the first one that loses an update is
 * explained instead.
 */
export function* explainFailure(
  runs: ExerciseRuns,
  { failed }: Rejection,
  cases: readonly ExerciseCase[],
): ExercisePlan<ExplainedFailure> {
  if (failed.check === null) return { failed }
  const { context, triggered } = yield* tellFailure(runs, failed)
  if (triggered.length === 0 || !showsLostUpdate(context.story)) return { failed, context }
  const others = cases.filter(({ kind, isFirstSeed }) => isFirstSeed && kind !== 'faults')
  for (const { scenario, seed, knobs } of [failed, ...others.map(({ settings }) => settings)]) {
    const settings = { scenario, seed, knobs, faults: [], withoutScenarioFaults: true }
    const violated = (yield* runs.runAnswer(settings)).outcome.checks.filter(isCheckViolated)
    const witness = violated.find(({ name }) => name === failed.check)?.witness
    if (witness?.because === undefined) continue
    const simpler = { ...failed, ...settings, because: witness.because, event: witness.event }
    const told = (yield* tellFailure(runs, simpler)).context
    if (showsLostUpdate(told.story))
      return { failed: simpler, context: { ...told, measured: context.measured } }
  }
  // The requests overlap only with the faults, even if those touch none of their steps.
  return { failed, context: { ...context, faults: triggered } }
}

function listOwnFiles({ outline, code }: ExerciseRuns, supplied: LabFileMap): string[] {
  const isNewModule = (file: string) => !(file in supplied || file in (code.reference ?? {}))
  return Object.keys({ ...supplied, ...code.answer }).filter(
    (file) => outline.exercise.editable.includes(file) || isNewModule(file),
  )
}

function* tellFailure(
  runs: ExerciseRuns,
  failed: FailedExerciseRun,
): ExercisePlan<{ context: FailureContext; triggered: readonly Fault[] }> {
  // The store still has this result.
  const { outcome, triggered } = yield* runs.runAnswer(failed)
  const { trace: parts, done } = yield* runs.traceAnswer(failed)
  if (done.result.error?.code === 'stopped') throw new GradingInterrupted(done.result.error)
  const supplied = resolveVariantFiles(runs.submission.lab.files, runs.code.variant) ?? {}
  const files = { ...supplied, ...runs.code.answer }
  const ownFiles = listOwnFiles(runs, supplied)
  const trace = readTrace({ parts })
  const { changes, shapes, caughtBugs = [] } = done
  const { because } = failed
  // Only a run with a trace finds the commit that has broken a SQL check.
  const traced = done.result.checks.find(({ name }) => name === failed.check)
  const event = traced?.witness?.because === because ? traced.witness.event : failed.event
  const check = outcome.checks.find(({ name }) => name === failed.check)
  const story = tellStory(
    { trace, changes, shapes, ownFiles, readFile: (file) => files[file] },
    { ...(check && toStoryWitness(check)), event, because },
  )
  const caught = caughtBugs.find(({ file }) => ownFiles.includes(file))
  const output = collectPrintedOutput(trace, ownFiles, { maxLines: 20, event })
  const context = {
    ...findFailureContext(trace, story, triggered, ownFiles),
    measured: outcome.measured ?? [],
    ...(caught && !failed.problem && { caught }),
    ...(output.count > 0 && { output }),
  }
  return { context, triggered }
}
