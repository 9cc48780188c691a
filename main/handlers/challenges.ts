/** Judges designs, and stores the estimates and results of design challenges. */

import { isDeepStrictEqual } from 'node:util'
import type { ApiParams, ApiResult } from '../../app/contract/api.ts'
import type {
  ChallengeSummary,
  challengeMethods,
  DesignResult,
} from '../../app/contract/challenges.ts'
import { formatCapacity } from '../../app/contract/compared-texts.ts'
import { getWorkspacePath } from '../../app/contract/data-folder-paths.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError, toApiFailure } from '../../app/contract/errors.ts'
import { getAnswerPath } from '../../app/design/answer/parse-answer.ts'
import { prepareDesign } from '../../app/design/challenge/assemble-lab.ts'
import type { Challenge, DesignFiles } from '../../app/design/challenge/challenge-library.ts'
import { countCalls } from '../../app/design/challenge/count-calls.ts'
import { readTrace } from '../../app/design/challenge/design-run.ts'
import { findEstimatedTrial, hashDesign } from '../../app/design/challenge/design-workspace.ts'
import { findFirstViolation } from '../../app/design/challenge/format-requirement.ts'
import {
  findMeasuredPeriod,
  measureResourceUsage,
} from '../../app/design/challenge/resource-usage.ts'
import { measureDesign } from '../../app/design/diagnosis/measure-design.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { countJudgingProcesses } from '../../workers/count-judging-processes.ts'
import { type BoardVerdicts, judgeAndExplain } from '../labs/board-verdicts.ts'
import { type ChallengeLabs, getChallengeLabId } from '../labs/challenge-labs.ts'
import {
  createChallengeRunner,
  type DesignService,
  rejectInterruption,
  rejectInvalidDesign,
} from '../labs/design-service.ts'
import type { LabService } from '../labs/lab-service.ts'
import { loadKitLibrary } from '../labs/load-kit-library.ts'
import { listStageBoards } from '../labs/shipped-boards.ts'
import type { ChallengeRecordStore } from '../storage/challenge-records.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import type { UserFiles } from '../storage/user-files.ts'

export function listChallengeSummaries(
  challenges: ChallengeLabs,
  records: ChallengeRecordStore,
): ChallengeSummary[] {
  let progress: ApiResult<'challengeProgress'>[] = []
  try {
    progress = records.readAll(challenges.list().map(({ id }) => id))
  } catch {
    // An unreadable file must not hide the catalogue. Opening the challenge reports it.
  }
  return challenges.list().map((challenge, index) => {
    const { id, spec } = challenge
    const stages = spec.stages.length
    return {
      id,
      lab: getChallengeLabId(challenge),
      title: spec.title,
      summary: spec.summary,
      stages,
      hasAnswer: getAnswerPath(id) in challenge.library,
      labs: spec.labs ?? Object.values(spec.remedies),
      passedStages: Math.min(stages, progress[index]?.passedStages ?? 0),
    }
  })
}

export function createChallengeHandlers(
  designs: DesignService,
  { challenges: records, boards, conflicts }: StudyStore,
  userFiles: UserFiles,
  labService: LabService,
  verdicts: BoardVerdicts,
): Pick<ApiHandlers, keyof typeof challengeMethods> {
  const { backups } = userFiles
  const keepPassedDesign = (challenge: Challenge, stage: number, files: DesignFiles): void => {
    const name = getChallengeLabId(challenge)
    const workspace = { name, source: getWorkspacePath(name) }
    const cause = { reason: 'passed', stage } as const
    userFiles.backUpEdits(workspace, files, cause, 'The passed design was not kept')
  }
  /** Earlier releases stored only the hash of a passed design, which may be the current one. */
  const keepEarlierPasses = async (challenge: Challenge): Promise<void> => {
    const passes = records.read(challenge.id).results.filter(({ passed }) => passed)
    const findMissing = () => {
      const kept = backups.list(getChallengeLabId(challenge))
      return passes.filter(({ stage }) => !kept.some((backup) => backup.stage === stage))
    }
    if (findMissing().length === 0) return
    const files = await (await labService.workspaces.openDesign(challenge)).readApprovedDesign()
    for (const { stage, designHash } of findMissing())
      if (designHash === hashDesign(files)) keepPassedDesign(challenge, stage, files)
  }
  const references = new Map<string, Promise<ApiResult<'referenceDesign'>>>()
  return {
    readPassedDesign: ({ challenge, designHash }) => {
      for (const backup of backups.list(getChallengeLabId(designs.requireStage(challenge)))) {
        const files = backup.reason === 'passed' ? backups.read(backup) : null
        if (files !== null && hashDesign(files) === designHash) return { files }
      }
      throw createOrreryError(
        'not-found',
        'The design that passed has no backup. Select its stage, and check a design again.',
      )
    },
    challengeProgress: async ({ challenge: id }) => {
      // If the design awaits approval or the disk is full, the next call tries again.
      await keepEarlierPasses(designs.requireStage(id)).catch(() => {})
      return records.read(id)
    },
    saveEstimate: async ({ baseHash, ...estimate }) => {
      const challenge = designs.requireStage(estimate.challenge, estimate.stage)
      const stored = records.findEstimate(estimate)
      const copied = conflicts.keepIfUnseen({
        subject: { lab: getChallengeLabId(challenge), file: 'challenges.jsonl', kind: 'answer' },
        baseHash,
        stored: formatCapacity(stored),
        changed: formatCapacity(estimate),
        record: stored,
      })
      const at = new Date().toISOString()
      await Promise.all([copied, records.save({ kind: 'estimate', ...estimate, at })])
      return {}
    },
    submitDesign: async (params, caller) => {
      const { stage, board } = params
      const challenge = designs.requireStage(params.challenge, stage)
      if (challenge.own)
        throw createOrreryError('invalid', 'This design has no stages. Call testOwnDesign instead.')
      designs.cancel('preview', caller)
      const group = designs.begin('submission', caller)
      const { files, drawn } = await designs
        .readDesign(challenge, params)
        .catch(rejectInvalidDesign)
      const lastFailedTrial = findLastFailedTrial(records, params)
      const request = { challenge, files, drawn, stage, lastFailedTrial }
      const stored = board && verdicts.find(request)
      const verdict =
        stored ??
        (await judgeAndExplain(request, {
          run: createChallengeRunner(challenge, group),
          processes: countJudgingProcesses(),
          onProgress: (progress) => caller.emit('submissionProgress', progress),
          onDecisiveRun: (run) => designs.keepJudgedRun(run),
        }))
      if (group.isStopped) return { result: null }
      rejectInterruption(verdict.error)
      const isSame = (other: Board) => isDeepStrictEqual(other, board)
      if (board && !stored && (await listStageBoards(challenge, stage)).some(isSame))
        verdicts.keep(request, verdict)
      const result: DesignResult = {
        kind: 'result',
        at: new Date().toISOString(),
        designHash: hashDesign(files),
        ...verdict,
        ...(board && { board, files }),
      }
      if (params.isRehearsal) return { result }
      // The window receives the verdict even if the disk is full.
      const report = (error: unknown): void => {
        const { message, detail } = toApiFailure(error)
        caller.emit('notice', { message, detail })
      }
      try {
        if (result.passed && board) {
          const kit = await designs.requireKit(challenge)
          boards.backUp(kit, board, { reason: 'passed', stage }, 'The passed board was not kept')
        } else if (result.passed) keepPassedDesign(challenge, stage, files)
      } catch (error) {
        report(error)
      }
      await records.save(result).catch(report)
      return { result }
    },
    cancelSubmission: (_, caller) => {
      designs.cancel('submission', caller)
      return {}
    },
    referenceDesign: (params) => {
      const key = [params.challenge, params.stage, params.mode ?? 'code'].join()
      const reference = references.get(key) ?? measureReference(designs, params)
      references.set(key, reference)
      reference.catch(() => references.delete(key))
      return reference
    },
  }
}

function findLastFailedTrial(
  records: ChallengeRecordStore,
  { challenge, stage, board }: ApiParams<'submitDesign'>,
): string | undefined {
  try {
    const results = records.read(challenge)[board ? 'boardResults' : 'results']
    const last = results.findLast((result) => result.stage === stage)
    return findFirstViolation(last?.requirements ?? [])?.trial ?? undefined
  } catch {
    // An unreadable file must not prevent a verdict. Saving the result reports it.
    return undefined
  }
}

async function measureReference(
  designs: DesignService,
  { challenge: id, stage, mode }: ApiParams<'referenceDesign'>,
): Promise<ApiResult<'referenceDesign'>> {
  const challenge = designs.requireStage(id, stage)
  const { getReferenceBoard, getReferenceDesign } = await loadKitLibrary()
  const { files, drawn } =
    mode === 'board'
      ? await designs.readDesign(challenge, { stage, board: getReferenceBoard(challenge, stage) })
      : { files: getReferenceDesign(challenge, stage) }
  const design = prepareDesign(challenge, files)
  const run = await designs.runTrial(design, findEstimatedTrial(challenge.spec, stage))
  const { report } = run
  const { error } = report.result
  if (error !== null) {
    const message = `The reference design could not be measured. ${error.message}`
    throw createOrreryError('invalid', message)
  }
  const { cores, databases, machines } = measureResourceUsage(report, design.system)
  const trace = readTrace(run)
  const measurements = measureDesign(run, trace, drawn)
  const calls = countCalls(trace, findMeasuredPeriod(report))
  return {
    files: { ...files },
    cores,
    databases,
    bill: design.system.bill,
    machines,
    calls,
    measurements,
  }
}
