/** Opens, saves, and previews boards, and moves a design between the whiteboard and code. */

import type { ApiParams, ApiResult } from '../../app/contract/api.ts'
import { getWorkspacePath } from '../../app/contract/data-folder-paths.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import type { whiteboardMethods } from '../../app/contract/whiteboard.ts'
import { toDesignProblem } from '../../app/design/challenge/assemble-lab.ts'
import type { Challenge } from '../../app/design/challenge/challenge-library.ts'
import { recordRevision } from '../../app/design/challenge/challenge-revision.ts'
import { DesignError } from '../../app/design/challenge/design-error.ts'
import { type DesignRunGroup, readTrace } from '../../app/design/challenge/design-run.ts'
import { findEstimatedTrial, hashDesign } from '../../app/design/challenge/design-workspace.ts'
import { measureDesign } from '../../app/design/diagnosis/measure-design.ts'
import type { DesignMeasurements } from '../../app/design/diagnosis/measurement-types.ts'
import { planPreview } from '../../app/design/diagnosis/plan-preview.ts'
import { getChallengeLabId } from '../labs/challenge-labs.ts'
import { type DesignService, loadKitLibrary, rejectInvalidDesign } from '../labs/design-service.ts'
import type { LabService } from '../labs/lab-service.ts'
import { openWorkspaceTarget } from '../labs/restore-targets.ts'
import type { BoardStore } from '../storage/board-store.ts'

/** Undo and the load slider return to earlier previews. */
const maxRememberedPreviews = 100

export function createWhiteboardHandlers(
  designs: DesignService,
  boards: BoardStore,
  labService: LabService,
): Pick<ApiHandlers, keyof typeof whiteboardMethods> {
  const backUpCode = async (challenge: Challenge) => {
    const workspace = await labService.workspaces.openDesign(challenge)
    const target = await openWorkspaceTarget(workspace, {})
    const { files, consent } = workspace.context
    const source = getWorkspacePath(workspace.name)
    if (Object.keys(target.current).length > 0)
      files.backups.add(source, target.current, { reason: 'whiteboard' }, 'Nothing was changed')
    return { target, consent }
  }
  const previews = new Map<string, DesignMeasurements>()
  return {
    openBoard: async ({ challenge: id }) => {
      const challenge = designs.requireStage(id)
      const kit = await designs.requireKit(challenge)
      const edits = await (await labService.workspaces.openDesign(challenge)).readEdits()
      const { getReferenceBoard, getStartingBoard } = await loadKitLibrary()
      const start = getStartingBoard(challenge)
      const stored = boards.open(kit)
      const hasOnlyCode = Object.keys(edits).length > 0 && !stored.board && !stored.problem
      return {
        ...stored,
        mode: boards.readMode(id) ?? (hasOnlyCode ? 'code' : 'board'),
        kit,
        start,
        references: challenge.spec.stages.map((_, i) => getReferenceBoard(challenge, i + 1)),
        board: stored.problem === null ? (stored.board ?? start) : null,
        answers: boards.readAnswers(id),
      }
    },
    saveBoard: async ({ challenge, board, history }) => {
      const kit = await designs.requireKit(designs.requireStage(challenge), board)
      await boards.save(kit, board, history)
      return {}
    },
    resetBoard: async ({ challenge: id }) => {
      const challenge = designs.requireStage(id)
      const kit = await designs.requireKit(challenge)
      const board = (await loadKitLibrary()).getStartingBoard(challenge)
      await boards.reset(kit, board)
      return { board }
    },
    continueInCode: async (params) => {
      const challenge = designs.requireStage(params.challenge, params.stage)
      const generated = await designs.readDesign(challenge, params).catch(rejectInvalidDesign)
      const files = recordRevision(generated.files, challenge)
      await boards.save(await designs.requireKit(challenge), params.board)
      const { saved } = await labService.runSerially(async () => {
        const { target, consent } = await backUpCode(challenge)
        consent.recordSavedRun(files)
        const removed = Object.keys(target.current).map((file) => [file, null] as const)
        return target.write(new Map<string, string | null>([...removed, ...Object.entries(files)]))
      })
      labService.notifyChanged(getChallengeLabId(challenge))
      await Promise.all([saved, boards.saveMode(challenge.id, 'code')])
      return {}
    },
    setDesignMode: async ({ challenge: id, mode }) => {
      const challenge = designs.requireStage(id)
      if (mode === 'board') await labService.runSerially(() => backUpCode(challenge))
      await boards.saveMode(id, mode)
      return {}
    },
    saveDebriefAnswer: async ({ challenge, key, text }) => {
      await boards.saveAnswer(designs.requireStage(challenge).id, key, text)
      return {}
    },
    previewDesign: (params, caller) =>
      preview(designs, designs.begin('preview', caller), params, previews).catch((error) => {
        if (!(error instanceof DesignError)) throw error
        return { measurements: null, error: error.problem }
      }),
    cancelPreview: (_, caller) => {
      designs.cancel('preview', caller)
      return {}
    },
  }
}

async function preview(
  designs: DesignService,
  group: DesignRunGroup,
  params: ApiParams<'previewDesign'>,
  remembered: Map<string, DesignMeasurements>,
): Promise<ApiResult<'previewDesign'>> {
  const challenge = designs.requireStage(params.challenge, params.stage)
  const { stage, trial = findEstimatedTrial(challenge.spec, stage), load = 1, crash } = params
  if (!Object.hasOwn(challenge.spec.trials, trial))
    throw createOrreryError('not-found', `${challenge.id} has no trial “${trial}”.`)
  const { files, drawn } = await designs.readDesign(challenge, params)
  const canceled = { measurements: null, error: null }
  if (group.isStopped) return canceled
  const key = JSON.stringify([challenge.id, hashDesign(files), drawn?.board, trial, load, crash])
  if (!remembered.has(key)) {
    const design = planPreview(challenge, files, { trial, load, crash })
    const run = await designs.runTrial(design, trial, group)
    if (group.isStopped) return canceled
    const { result, series } = run.report
    // An instance that restarts behind an overloaded database may never become ready.
    const wasKilled = series.some(({ name }) => name.endsWith('.outOfMemory'))
    const tolerated = ['uncaught', (crash || wasKilled) && 'boot']
    if (result.error && (series.length === 0 || !tolerated.includes(result.error.code)))
      return { measurements: null, error: toDesignProblem(result.error, design) }
    if (remembered.size === maxRememberedPreviews) remembered.delete([...remembered.keys()][0]!)
    remembered.set(key, measureDesign(run, readTrace(run), drawn))
  }
  return { measurements: remembered.get(key)!, error: null }
}
