/** Tracks the user's progress in each challenge, and the submission that is being judged. */

import type { ApiEventPayload, ApiParams, ApiResult } from '../../../../app/contract/api.ts'
import type { DesignResult } from '../../../../app/contract/challenges.ts'
import {
  type Capacity,
  formatCapacity,
  hashVersion,
} from '../../../../app/contract/compared-texts.ts'
import { patternWorkspaceId } from '../../../../app/contract/workspace-id.ts'
import { hasCurrentRules } from '../../../../app/design/challenge/challenge-revision.ts'
import {
  findEstimatedTrial,
  hashDesign,
} from '../../../../app/design/challenge/design-workspace.ts'
import type { RunMoment } from '../../../../app/design/challenge/verdict-types.ts'
import type { Board } from '../../../../app/design/whiteboard/board-types.ts'
import { generateDesign } from '../../../../app/design/whiteboard/generate-design.ts'
import { splitFaultList } from '../../../../app/model/protocol/input-settings.ts'
import type { JudgeProgress } from '../../../../app/model/protocol/task-types.ts'
import { catalogueStore } from '../../../base/store/catalog.ts'
import { getDesignFiles } from '../../../base/store/design-files.ts'
import { showVariant } from '../../../base/store/displayed-code.ts'
import { labStore } from '../../../base/store/lab.ts'
import { getRpcClient, showError } from '../../../base/store/rpc-client-and-notices.ts'
import { flushPendingCodeEdits } from '../../../base/store/save-code.ts'
import { showReplayCode } from '../../../base/store/temporary-variants.ts'
import { throttle } from '../../../base/store/throttle.ts'
import { type FileTextsByName, userVariant } from '../../../base/store/variant-files.ts'
import { panesStore, type RunView, showRunView } from '../../../base/store/visible-panes.ts'
import { createStore, useStore } from '../../../create-store.ts'
import { chooseFailure } from '../../../panes/story/chosen-failure.ts'
import { chooseScenario } from '../../../workspace/run-settings/select-scenario.ts'
import {
  startNextRun,
  startRunAndSeek,
} from '../../../workspace/run-settings/start-and-stop-run.ts'
import type { Design } from './design.ts'

type ChallengeProgress = ApiResult<'challengeProgress'>

interface Submission {
  readonly challenge: string
  readonly stage: number
  readonly progress: JudgeProgress | null
}

export const challengeStore = createStore<{
  /** By challenge ID. */
  progress: Readonly<Record<string, ChallengeProgress>>
  /** The displayed stage of each challenge. */
  stages: Readonly<Record<string, number>>
  submission: Submission | null
}>({ progress: {}, stages: {}, submission: null })

/** The designs that this window submitted, by hash, so that a failure can be opened after edits. */
const submittedDesigns = new Map<string, FileTextsByName>()

export const useSelectedStage = (challenge: string): number =>
  useStore(challengeStore, ({ stages }) => stages[challenge] ?? 1)

function setStage(challenge: string, stage: number): void {
  challengeStore.set(({ stages }) => ({ stages: { ...stages, [challenge]: stage } }))
}

/** Shows a stage of the open challenge, and selects its main trial for the next run. */
export function selectStage(stage: number, chosenTrial?: string): void {
  const { challenge, summary } = labStore.get().contents ?? {}
  if (challenge === undefined) return
  setStage(challenge.id, stage)
  const trial = chosenTrial ?? findEstimatedTrial(challenge.spec, stage)
  const scenario = summary?.description?.scenarios.find(
    ({ id }) => id === trial || id.startsWith(`${trial}-`),
  )
  if (scenario) chooseScenario(scenario.id)
}

/** The first load also selects the first stage that the user has not passed. */
export async function loadChallengeProgress(challenge: string): Promise<void> {
  const loaded = await getRpcClient().challengeProgress({ challenge })
  const { catalogue } = catalogueStore.get()
  const challenges = catalogue?.challenges?.map((item) =>
    item.id === challenge
      ? { ...item, passedStages: Math.min(item.stages, loaded.passedStages) }
      : item,
  )
  if (catalogue && challenges) catalogueStore.set({ catalogue: { ...catalogue, challenges } })
  const open = labStore.get().contents?.challenge
  if (open?.id === challenge && challengeStore.get().stages[challenge] === undefined)
    setStage(challenge, Math.min(loaded.passedStages + 1, open.spec.stages.length))
  challengeStore.set(({ progress }) => ({ progress: { ...progress, [challenge]: loaded } }))
}

/** `base` is the estimate that the form showed before the user changed it. */
export async function saveEstimate(
  estimate: ApiParams<'saveEstimate'>,
  base: Capacity | undefined,
): Promise<void> {
  await getRpcClient().saveEstimate({ ...estimate, baseHash: hashVersion(formatCapacity(base)) })
  await loadChallengeProgress(estimate.challenge)
}

let latestSubmission = 0

/** Judges a board, or else the code in the editor. Returns null if there is no verdict. */
export async function submitDesign(stage: number, board?: Board): Promise<DesignResult | null> {
  const { contents, edits } = labStore.get()
  if (!contents?.challenge) return null
  const challenge = contents.challenge.id
  const code = getDesignFiles(contents, edits)
  submittedDesigns.set(hashDesign(code), code)
  void flushPendingCodeEdits()
  const source = board ? { board } : { workspace: patternWorkspaceId, code: { ...code } }
  return judgeDesign({ challenge, stage, ...source }, () => loadChallengeProgress(challenge))
}

/** Reports the progress of a submission until `onResult` has finished. */
export function judgeDesign(
  request: ApiParams<'submitDesign'>,
  onResult: (result: DesignResult | null) => void | Promise<void>,
): Promise<DesignResult | null> {
  return trackSubmission(request, async () => {
    const { result } = await getRpcClient().submitDesign(request)
    await onResult(result)
    return result
  })
}

/** Publishes the progress of a submission or a test. If it throws, the result is null. */
export async function trackSubmission<Result>(
  { challenge, stage }: Omit<Submission, 'progress'>,
  judge: () => Promise<Result>,
): Promise<Result | null> {
  const id = ++latestSubmission
  const update = (submission: Submission | null) => {
    if (id === latestSubmission) challengeStore.set({ submission })
  }
  update({ challenge, stage, progress: null })
  const showProgress = throttle((progress: ApiEventPayload<'submissionProgress'>) =>
    update({ challenge, stage, progress }),
  )
  const unsubscribe = getRpcClient().on('submissionProgress', showProgress)
  try {
    return await judge()
  } catch (error) {
    showError(error)
    return null
  } finally {
    unsubscribe()
    showProgress.cancel()
    update(null)
  }
}

export function cancelSubmission(): void {
  getRpcClient().cancelSubmission().catch(showError)
}

/** Returns the files that a result belongs to, or undefined if they are no longer available. */
export function findJudgedDesign(
  { designHash }: DesignResult,
  current: FileTextsByName,
): FileTextsByName | undefined {
  return hashDesign(current) === designHash ? current : submittedDesigns.get(designHash)
}

/** Returns the platform version of a stage's pass, unless the current rules have one too. */
export function findEarlierPassVersion(
  results: readonly DesignResult[],
  stage: number,
): number | undefined {
  const versions = results
    .filter((result) => result.passed && result.stage >= stage)
    .map(({ platformVersion }) => platformVersion)
  return versions.some(hasCurrentRules) ? undefined : versions.at(-1)
}

/** Repeats the run in which a requirement failed, and shows the story of `check` or the diagram. */
export function showFailingMoment(
  lab: string,
  code: FileTextsByName,
  { scenario, seed, event, faults = [] }: RunMoment,
  check: string | null = null,
): void {
  const settings = {
    scenario,
    seed,
    knobs: { schedule: seed },
    ...splitFaultList(faults),
    history: true,
  }
  // A maximized editor hides the diagram and the timeline, which show the failure.
  panesStore.set({ isCodeMaximized: false })
  showRunView('map')
  chooseFailure(check)
  startRunAndSeek(
    { lab, variant: userVariant, workspace: patternWorkspaceId, code: { ...code }, ...settings },
    event,
  )
  showCode(code)
}

/** Generated or earlier code appears in the editor without replacing the user's files. */
function showCode(code: FileTextsByName): void {
  const { contents, edits } = labStore.get()
  if (contents === null) return
  if (hashDesign(code) === hashDesign(getDesignFiles(contents, edits))) showVariant(userVariant)
  else showReplayCode({ lab: contents.summary.id, variant: userVariant, code })
}

/** Opens the instruments, and runs a trial, by default the main one of the stage. */
export function exploreDesign(
  stage: number,
  design: Design,
  view: RunView = 'map',
  trial?: string,
): void {
  selectStage(stage, trial)
  showCode(
    design.mode === 'code'
      ? design.files
      : generateDesign(design.kit, design.board, stage).design!.files,
  )
  showRunView(view)
  chooseFailure(null)
  startNextRun()
}
