/** Tracks exercise submissions and their grading. */

import type { ApiEventPayload } from '../../../app/contract/api.ts'
import { toApiFailure } from '../../../app/contract/errors.ts'
import { isInterruption } from '../../../app/model/protocol/run-types.ts'
import { findExercise } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { t } from '../../base/i18n/translate.ts'
import { onConnectionLost } from '../../base/store/connection.ts'
import { labStore } from '../../base/store/lab.ts'
import type { WindowClient } from '../../base/store/rpc-client-and-notices.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import type { RunCode } from '../../base/store/run-code.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { createRunRequest } from '../../base/store/run-settings.ts'
import { flushPendingCodeEdits } from '../../base/store/save-code.ts'
import { throttle } from '../../base/store/throttle.ts'
import { type FileTextsByName, userVariant } from '../../base/store/variant-files.ts'
import {
  findExerciseCode,
  getExerciseWorkspace,
  getWorkspaceEdits,
  type WorkspaceState,
} from '../../base/store/workspaces.ts'
import { createStore } from '../../create-store.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import {
  startPresetRun,
  startRunWithSettings,
} from '../../workspace/run-settings/start-and-stop-run.ts'

export type GradingOutcome = ApiEventPayload<'judged'>['verdict']

export interface GradingAttempt {
  readonly lab: string
  readonly exercise: string
  /** The user's files at the time of submission. */
  readonly code: FileTextsByName
  /** The job ID. Null until the main process assigns it. */
  readonly run: number | null
  readonly progress: ApiEventPayload<'judging'> | null
  /** Null during grading, and if grading could not run. */
  readonly verdict: GradingOutcome | null
  /** The reason that grading could not run. */
  readonly problem: string | null
}

/** The latest submission for each exercise, keyed by lab and exercise. */
export const gradingStore = createStore<{ attempts: ReadonlyMap<string, GradingAttempt> }>({
  attempts: new Map(),
})

type AttemptKey = Pick<GradingAttempt, 'lab' | 'exercise'>
const getKey = ({ lab, exercise }: AttemptKey) => `${lab}/${exercise}`

export const isBeingGraded = ({ verdict, problem }: GradingAttempt): boolean =>
  verdict === null && problem === null

export function findGradingAttempt(
  { attempts }: { attempts: ReadonlyMap<string, GradingAttempt> },
  lab: string,
  exercise: string,
): GradingAttempt | null {
  return attempts.get(getKey({ lab, exercise })) ?? null
}

function storeAttempt(answer: GradingAttempt): void {
  gradingStore.set(({ attempts }) => {
    return { attempts: new Map(attempts).set(getKey(answer), answer) }
  })
}

function storeInterruption(attempt: GradingAttempt): void {
  storeAttempt({ ...attempt, problem: t('exercise.interrupted') })
}

const abortCodes: readonly string[] = ['hang', 'limit', 'memory']
const maxAbortedRunEvents = 100_000

let subscribedClient: WindowClient | null = null

function subscribeToGrading(): void {
  if (subscribedClient === getRpcClient()) return
  subscribedClient = getRpcClient()
  onConnectionLost(subscribedClient, () => {
    for (const attempt of gradingStore.get().attempts.values())
      if (isBeingGraded(attempt)) storeInterruption(attempt)
  })
  const showProgress = throttle((progress: ApiEventPayload<'judging'>) => {
    const answer = [...gradingStore.get().attempts.values()].find(({ run }) => run === progress.run)
    if (answer && isBeingGraded(answer)) storeAttempt({ ...answer, progress })
  })
  subscribedClient.on('judging', showProgress)
  subscribedClient.on('judged', ({ run, verdict }) => {
    // The user may have opened another lab since the submission.
    const answer =
      [...gradingStore.get().attempts.values()].find(
        (item) => item.run === run && isBeingGraded(item),
      ) ?? findGradingAttempt(gradingStore.get(), verdict.lab, verdict.exercise)
    // The event can arrive before the response that contains the job ID.
    if (!answer || !isBeingGraded(answer) || (answer.run ?? run) !== run) return
    if (isInterruption(verdict.error)) return storeInterruption(answer)
    storeAttempt({ ...answer, verdict })
    if (verdict.solved) replaceEarlierRun(answer)
    else if (!isAnswerOpen(answer)) return
    else if (abortCodes.includes(verdict.error?.code ?? '')) startAbortedRun({ ...answer, verdict })
    else startFailedRun({ ...answer, verdict })
  })
}

/** Returns the edits that are graded for an exercise, whichever workspace is active. */
export function getGradedEdits(state: WorkspaceState, exercise: string): FileTextsByName {
  return getWorkspaceEdits(state, getExerciseWorkspace(state, exercise))
}

/** Grades the user's current files on `seeds` seeds, or on a small default number. */
export async function submitExercise(exercise: string, seeds?: number): Promise<void> {
  const { id: lab } = labStore.get()
  const code = getGradedEdits(labStore.get(), exercise)
  if (lab === null) return
  subscribeToGrading()
  void flushPendingCodeEdits()
  const submitted: GradingAttempt = {
    lab,
    exercise,
    code,
    run: null,
    progress: null,
    verdict: null,
    problem: null,
  }
  storeAttempt(submitted)
  const current = () => gradingStore.get().attempts.get(getKey(submitted))
  try {
    const { run } = await getRpcClient().judgeExercise({
      lab,
      exercise,
      workspace: getExerciseWorkspace(labStore.get(), exercise),
      code: { ...code },
      ...(seeds === undefined ? {} : { seeds }),
    })
    const answer = current()
    if (answer?.code === code && answer.run === null) storeAttempt({ ...answer, run })
    else void getRpcClient().stopRun({ run })
  } catch (error) {
    if (current() === submitted)
      storeAttempt({ ...submitted, problem: toApiFailure(error).message })
  }
}

/** Cancels grading and discards the submission. */
export function cancelGrading(attempt: GradingAttempt): void {
  const { run } = attempt
  gradingStore.set(({ attempts }) => {
    const others = new Map(attempts)
    others.delete(getKey(attempt))
    return { attempts: others }
  })
  if (run !== null)
    void getRpcClient()
      .stopRun({ run })
      .catch(() => {})
}

/** Returns the request that reproduces the failed run, or null if no run failed. */
function getFailedRunRequest({ lab, exercise, code, verdict }: GradingAttempt): RunRequest | null {
  if (!verdict?.failed) return null
  const { scenario, seed, knobs, faults, withoutScenarioFaults = false } = verdict.failed
  const state = labStore.get()
  const submitted: RunCode = {
    variant: userVariant,
    workspace: getExerciseWorkspace(state, exercise),
    exercise,
    base: verdict.variant,
    code: { ...findExerciseCode(state.contents, exercise)?.start, ...code },
  }
  return createRunRequest(lab, submitted, { scenario, seed, knobs, faults, withoutScenarioFaults })
}

/** Returns whether a request repeats the failed run of an attempt. */
export function isFailedRunOf(attempt: GradingAttempt | null, spec: RunRequest | null): boolean {
  return (
    attempt !== null &&
    spec !== null &&
    JSON.stringify(spec) === JSON.stringify(getFailedRunRequest(attempt))
  )
}

function isAnswerOpen({ lab, exercise }: GradingAttempt): boolean {
  const { id, variant, workspace } = labStore.get()
  return (
    id === lab &&
    variant === userVariant &&
    workspace === getExerciseWorkspace(labStore.get(), exercise)
  )
}

/** Displays the failed run of an attempt, and returns its request. */
export function startFailedRun(attempt: GradingAttempt): RunRequest | null {
  const spec = getFailedRunRequest(attempt)
  const { spec: displayed, phase, result } = runStore.state
  const isComplete =
    phase !== 'failed' || (!!result?.fingerprint && result.error?.code !== 'stopped')
  if (isComplete && isFailedRunOf(attempt, displayed)) return displayed
  if (spec !== null) startRunWithSettings(spec)
  return spec
}

/** Repeats only the start of a run that did not end, to show what the answer printed. */
function startAbortedRun(attempt: GradingAttempt): void {
  if (startFailedRun(attempt) === null) return
  const { spec } = runStore.state
  const unsubscribe = runStore.subscribe(() => {
    const { spec: current, runRequest, phase, reader, stallMessage } = runStore.state
    const hasEnded = current !== spec || phase === 'done' || phase === 'failed'
    const isStuck =
      stallMessage !== '' || (runRequest === spec && reader.count > maxAbortedRunEvents)
    if (hasEnded || isStuck) unsubscribe()
    if (isStuck && !hasEnded) void runStore.stop()
  })
}

/** After a success, no layout must show a run of an earlier answer. */
function replaceEarlierRun({ lab, exercise }: GradingAttempt): void {
  const { spec } = runStore.state
  if (spec?.lab !== lab || spec.exercise !== exercise) return
  const { contents, workspace } = labStore.get()
  const found = findExercise(contents?.summary.description?.exercises ?? [], exercise)
  runStore.clear()
  if (found && workspace === getExerciseWorkspace(labStore.get(), exercise))
    startPresetRun({ ...found, variant: userVariant })
}
