import { toStoryWitness } from '../../../app/analysis/story/story-input.ts'
import { isCheckViolated, type RunResult } from '../../../app/model/protocol/run-types.ts'
import { toSentence } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { t } from '../../base/i18n/translate.ts'
import type { Experiment } from '../../base/store/code-tab.ts'
import { findDraft } from '../../base/store/experiment-draft.ts'
import { getRunOrigin } from '../../base/store/run-code.ts'
import { findExerciseCode } from '../../base/store/workspaces.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { tellRunStory } from '../../workspace/current-run/tell-run-story.ts'
import { CopyFailureButton } from '../story/CopyFailureButton.tsx'
import type { CopiedFailure } from '../story/copy-failure.ts'
import type { RunFindings } from './use-run-findings.ts'

/** Offers the failure of the displayed run as Markdown. `verdict` is that of an experiment. */
export function CopyRunFailure(props: {
  findings: RunFindings
  experiment: Experiment | undefined
  result: RunResult
  verdict: string | undefined
}) {
  const { findings, experiment, result, verdict } = props
  const describe = (): CopiedFailure => {
    const { contents, exception } = findings
    const request = runStore.state.runRequest!
    const failed = result.checks.filter(isCheckViolated)
    const supplied = experiment
      ? findDraft(experiment, request.workspace)?.start
      : findExerciseCode(contents, request.exercise ?? null)?.start
    const reasons = failed.map(
      ({ name, witness }) => `${t('tryIt.notMet')} ${toSentence(name)} ${witness?.because ?? ''}`,
    )
    const isRepeated = !verdict || reasons.some((reason) => reason.includes(verdict))
    return {
      title: contents.summary.title,
      task: experiment?.suggestion.prompt ?? '',
      given: { ...contents.variants[getRunOrigin(request)], ...supplied },
      edits: request.code ?? {},
      findings: [isRepeated ? [] : verdict, exception?.message ?? [], reasons].flat(),
      story: failed[0] ? tellRunStory(runStore.state, toStoryWitness(failed[0])) : null,
      event: failed[0]?.witness?.event ?? 0,
    }
  }
  return <CopyFailureButton describe={describe} />
}
