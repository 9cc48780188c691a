/** Collects what the result panel and the editor show about the displayed run. */

import { useCallback, useMemo } from 'react'
import type { FailedRequestGroup } from '../../../app/analysis/compare/failed-requests.ts'
import { listNewRequestFailures } from '../../../app/analysis/compare/failed-requests.ts'
import { findNewException, type NewException } from '../../../app/analysis/compare/new-exception.ts'
import { listNewUnreadQueues } from '../../../app/analysis/compare/unread-queues.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import { isRealTimeHost } from '../../../app/model/protocol/run-types.ts'
import type { BrokerBacklog } from '../../../app/model/trace/indexes/in-flight-messages.ts'
import type { Experiment } from '../../base/store/code-tab.ts'
import type { OpenLabState } from '../../base/store/lab.ts'
import { getRunOrigin } from '../../base/store/run-code.ts'
import type { FileTextsByName } from '../../base/store/variant-files.ts'
import { useIsOwnRun } from '../../workspace/current-run/result-panel-store.ts'
import { getRunVerdict } from '../../workspace/current-run/run-verdict.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { useOriginalRun } from '../../workspace/run-history/use-original-run.ts'
import { useRunProblem } from '../../workspace/run-history/use-run-problem.ts'
import type { EditorLineMark } from '../editor/decorations.ts'
import { type EditComparison, useEditComparison } from './use-edit-comparison.ts'
import { type EditRecording, useEditRecording } from './use-edit-recording.ts'
import { isAwaitingVerdict, type Judging, useExperimentVerdict } from './use-experiment-verdict.ts'

export interface RunFindings {
  readonly contents: LabContents
  readonly comparison: EditComparison | null
  /** True while the original run executes. Until then, nothing is known to be new. */
  readonly isPending: boolean
  readonly recording: EditRecording
  /** Null unless the run belongs to an experiment. */
  readonly judging: Judging | null
  readonly exception: NewException | undefined
  readonly failedRequests: readonly FailedRequestGroup[]
  readonly unreadQueues: readonly BrokerBacklog[]
  /** The files of the run that differ from the variant that they started from. */
  readonly editedFiles: readonly string[]
  /** Marks the line of the exception, unless its file has changed since the run. */
  readonly markException: (file: string, text: string) => EditorLineMark[]
}

interface FindingOptions {
  readonly experiment?: Experiment | undefined
  /** Lines are recorded only for a visible editor. */
  readonly showsEditor: boolean
  /** The files that an experiment has supplied, whose lines are not the learner's edits. */
  readonly supplied?: FileTextsByName | undefined
}

export function useRunFindings(
  state: OpenLabState,
  { experiment, showsEditor, supplied }: FindingOptions,
): RunFindings {
  const { contents } = state
  const result = useRun((run) => (run.isWaiting || run.refused ? null : run.result))
  const request = useRun((run) => run.runRequest)
  const trace = useRun((run) => run.reader)
  // A run that aborted could hang again if it were recorded.
  const isExamined = useIsOwnRun() && result !== null && getRunVerdict(result) !== 'aborted'
  const { original, isPending } = useOriginalRun(isExamined ? request : null)
  const comparison = useEditComparison(original, experiment?.suggestion.expected)
  const isRecorded = isExamined && showsEditor && !isPending && !isRealTimeHost(result.host)
  const recording = useEditRecording(state, comparison, isRecorded, supplied)
  const { steps, changed } = recording
  const before = original?.indexes.trace
  const judging = useExperimentVerdict(experiment)
  // The suggested code can have the same failures, so only the verdict can say what they mean.
  const isReady = isExamined && !isPending && !isAwaitingVerdict(judging)
  const problem = useRunProblem()
  const exception = useMemo(() => {
    const found = isReady ? findNewException(before, trace, steps, changed) : undefined
    // The run's own error has its line before the recording arrives.
    return found?.line || problem === null ? found : { ...problem, count: 1 }
  }, [isReady, before, trace, steps, changed, problem])
  const failedRequests = useMemo(
    () => (isReady ? listNewRequestFailures(before, trace) : []),
    [isReady, before, trace],
  )
  const indexes = useRun((run) => run.indexes)
  const unreadQueues = useMemo(
    () => (isReady ? listNewUnreadQueues(original?.indexes, indexes) : []),
    [isReady, original, indexes],
  )
  const unedited = request ? contents.variants[getRunOrigin(request)] : undefined
  const editedFiles = Object.keys(request?.code ?? {}).filter(
    (file) => request?.code?.[file] !== unedited?.[file],
  )
  const lastCode = useRun((run) => (run.refused ?? run).spec?.code)
  const markException = useCallback<RunFindings['markException']>(
    (file, text) =>
      exception?.line &&
      exception.file === file &&
      (steps?.source(file) ?? lastCode?.[file]) === text
        ? [{ line: exception.line, kind: 'exception' }]
        : [],
    [exception, steps, lastCode],
  )
  return {
    contents,
    comparison,
    isPending,
    recording,
    judging,
    exception,
    failedRequests,
    unreadQueues,
    editedFiles,
    markException,
  }
}
