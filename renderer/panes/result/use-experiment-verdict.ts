/** Judges the learner's draft with the note's settings, whatever inputs and settings are shown. */

import { useContext, useEffect, useState } from 'react'
import type { CodeWarning } from '../../../app/analysis/advice/code-warnings.ts'
import {
  type AwaitFinder,
  listForgottenAwaits,
} from '../../../app/analysis/advice/forgotten-awaits.ts'
import type { ChartDefinition } from '../../../app/analysis/charts/chart-definition.ts'
import {
  type FailedRequestGroup,
  listSharedRequestFailures,
} from '../../../app/analysis/compare/failed-requests.ts'
import { listOtherScenarios } from '../../../app/content/course/list-other-scenarios.ts'
import { executePlan } from '../../../app/judge/execute-plan.ts'
import type { Shortfall } from '../../../app/judge/plan-experiment.ts'
import { isWithheld, planExperiment } from '../../../app/judge/plan-experiment.ts'
import type { RaceSearchSummary } from '../../../app/model/protocol/race-types.ts'
import type { CheckResult } from '../../../app/model/protocol/run-types.ts'
import type { JudgeProgress } from '../../../app/model/protocol/task-types.ts'
import { t } from '../../base/i18n/translate.ts'
import type { Experiment } from '../../base/store/code-tab.ts'
import { findDraft, getDraft } from '../../base/store/experiment-draft.ts'
import { labStore } from '../../base/store/lab.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { markExperimentSolved } from '../../base/store/solved-experiments.ts'
import { getRunVariant, suggestionVariantName } from '../../base/store/suggested-code.ts'
import { getActiveDescription } from '../../base/store/workspaces.ts'
import { getRunVerdict } from '../../workspace/current-run/run-verdict.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { ChartChoiceContext } from '../instruments/charts/chart-choice.ts'
import { addHolds, createExperimentRunner } from './execute-experiment-runs.ts'
import { listExperimentCharts } from './lead-result.ts'
import { type PlannedTrial, planFurtherRun } from './plan-trials.ts'

export interface ExperimentVerdict {
  readonly isDone: boolean
  /** True if only a rename keeps the attempt from being judged. */
  readonly isWithheld: boolean
  readonly runCount: number
  readonly shortfalls: readonly Shortfall[]
  /** The further run that has the shortfalls, unless they are those of the note's own run. */
  readonly failedIn: PlannedTrial | undefined
  readonly raceSearch: RaceSearchSummary | undefined
  /** A missing `await` is a mistake even if it does no harm in this run. */
  readonly forgottenAwait: CodeWarning | undefined
  /** The failed requests that the suggested code also has. */
  readonly expectedFailures: readonly FailedRequestGroup[]
  readonly suggestedChecks: readonly CheckResult[]
  /** False if the displayed run has inputs or other settings. */
  readonly isOfDisplayedRun: boolean
}

const findAwaits: AwaitFinder = async (files, checked) =>
  (await import('../editor/typescript/find-missing-awaits.ts')).findMissingAwaits(files, checked)

type DraftVerdict = Omit<ExperimentVerdict, 'isOfDisplayedRun'>

/** Returns the note's own run with the displayed code. */
function createOwnRequest({ request }: Experiment, displayed: RunRequest): RunRequest {
  const { variant, workspace, base, code = {} } = displayed
  return { ...request, variant, code, ...(workspace && base && { workspace, base }) }
}

/** Showing the run in which a draft fails must not judge that draft again. */
const lastVerdicts = new WeakMap<Experiment, { key: string; verdict: DraftVerdict }>()

async function judge(
  experiment: Experiment,
  own: RunRequest,
  charts: readonly ChartDefinition[],
  signal: AbortSignal,
  onProgress: (progress: JudgeProgress) => void,
): Promise<DraftVerdict> {
  const { request, suggestion } = experiment
  const { workspace, code = {} } = own
  const runCode = createExperimentRunner(experiment, own, signal)
  const { expected = [], furtherRuns = [], quantity, isCost = false, limit, exact } = suggestion
  const withEdits = (edits: typeof code = {}) => ({ ...experiment.original, ...edits })
  const lab = getActiveDescription(labStore.get())!
  const files = {
    original: experiment.original,
    suggested: withEdits(experiment.code),
    attempt: withEdits(code),
  }
  const otherScenarios = listOtherScenarios(lab, request.scenario, files.suggested, files.attempt)
  const goal = { expected, furtherRuns, otherScenarios, quantity, isCost, limit, exact }
  const plan = planExperiment(goal, charts, { lab, files })
  const { shortfalls, failedIn, holds, raceSearch, runs, runCount } = await executePlan(plan, {
    // The signal stops the runs.
    start: (run) => ({ done: runCode(run), stop() {} }),
    onProgress,
  }).done
  const given = [experiment.code, experiment.start?.code].map(withEdits)
  const [forgottenAwait] = await listForgottenAwaits(files.attempt, given, findAwaits)
  const isDone = shortfalls.length === 0 && forgottenAwait === undefined
  if (isDone && workspace !== undefined && workspace === getDraft(experiment, 'written')?.workspace)
    markExperimentSolved(experiment, code)
  return {
    isDone,
    isWithheld: shortfalls.length > 0 && shortfalls.every(isWithheld) && !forgottenAwait,
    runCount,
    shortfalls,
    failedIn: holds
      ? { title: t('tryIt.race'), request: addHolds(own, holds) }
      : failedIn && planFurtherRun(own, failedIn),
    raceSearch,
    forgottenAwait,
    expectedFailures: listSharedRequestFailures(runs.suggested.trace, runs.attempt.trace),
    suggestedChecks: runs.suggested.result.checks,
  }
}

/** Nothing is set before the first run starts. */
export interface Judging {
  readonly progress?: JudgeProgress
  /** Present during checking. */
  readonly cancel?: () => void
  readonly verdict?: ExperimentVerdict
  /** Why the check ended without a verdict. */
  readonly problem?: string
}

export const isAwaitingVerdict = (judging: Judging | null): boolean =>
  judging !== null && !judging.verdict && !judging.problem

/** Returns null unless a completed run of the experiment's draft or suggestion is displayed. */
export function useExperimentVerdict(experiment: Experiment | undefined): Judging | null {
  const request = useRun(({ isWaiting, refused, result, runRequest }) =>
    isWaiting || refused || !result || getRunVerdict(result) === 'aborted' ? null : runRequest,
  )
  const choice = useContext(ChartChoiceContext)
  const [latest, setLatest] = useState<Judging & { request: RunRequest }>()
  const isJudged =
    request !== null &&
    experiment?.suggestion.expected !== undefined &&
    (getRunVariant(request) === suggestionVariantName ||
      findDraft(experiment, request.workspace) !== undefined)
  useEffect(() => {
    if (!isJudged) return
    const judging = new AbortController()
    const show = (state: Judging) => {
      if (!judging.signal.aborted) setLatest({ request, ...state })
    }
    const cancel = () => {
      show({ problem: t('tryIt.canceled') })
      judging.abort()
    }
    const own = createOwnRequest(experiment, request)
    const key = `${own.workspace} ${getRunCacheKey(own)}`
    const isOfDisplayedRun = getRunCacheKey(own) === getRunCacheKey(request)
    const conclude = (verdict: DraftVerdict) => {
      lastVerdicts.set(experiment, { key, verdict })
      show({ verdict: { ...verdict, isOfDisplayedRun } })
    }
    const last = lastVerdicts.get(experiment)
    if (last?.key === key) return conclude(last.verdict)
    const charts = listExperimentCharts(labStore.get().contents!, choice)
    judge(experiment, own, charts, judging.signal, (progress) => show({ progress, cancel })).then(
      conclude,
      ({ message }: Error) => show({ problem: t('tryIt.notJudged', { reason: message }) }),
    )
    return () => judging.abort()
  }, [experiment, request, isJudged])
  if (!isJudged) return null
  return latest?.request === request ? latest : {}
}
