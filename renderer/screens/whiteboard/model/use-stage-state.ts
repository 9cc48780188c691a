import { type ReactNode, useMemo } from 'react'
import type { LabContents } from '../../../../app/contract/api.ts'
import type { ChallengeContents, DesignResult } from '../../../../app/contract/challenges.ts'
import {
  type DesignFiles,
  ownDesignPrefix,
} from '../../../../app/design/challenge/challenge-library.ts'
import type { SystemModel } from '../../../../app/design/vocabulary/model-types.ts'
import { omitDrawing } from '../../../../app/design/whiteboard/board-drawing.ts'
import { getDesignFiles } from '../../../base/store/design-files.ts'
import { labStore } from '../../../base/store/lab.ts'
import { useStore } from '../../../create-store.ts'
import { boardStore, getBoardKit } from './board-store.ts'
import { challengeStore, findJudgedDesign, useSelectedStage } from './challenge-store.ts'
import { analyzeBoard, analyzeCode, type Design, isSameData } from './design.ts'

export interface StageResult {
  readonly result: DesignResult
  /** The submitted design, or null if its code is no longer available. */
  readonly design: Design | null
  /** Whether the design is unchanged since its submission. */
  readonly isCurrent: boolean
}

/** The selected stage of a challenge, in the mode in which the user works on it. */
export interface StageState {
  readonly contents: LabContents
  readonly challenge: ChallengeContents
  readonly stage: number
  readonly design: Design
  /** Present for the user's own design, which has no budget and is its own reference. */
  readonly model?: SystemModel | undefined
  readonly reference: Design
  /** The results of all stages in this mode, oldest first. */
  readonly results: readonly DesignResult[]
  /** The latest verdict on the stage. It is null during a submission. */
  readonly verdict: StageResult | null
  readonly isJudging: boolean
  /** Present in an interview, which has no open lab and stores its own results. */
  readonly interview?: {
    submit(): Promise<DesignResult | null>
    /** Replaces the hints. */
    readonly help: ReactNode
    /** The button that leaves a passed stage. */
    readonly next: ReactNode
    /** Hides the preview and all measurements, until the user has presented the design. */
    readonly isQuiet?: boolean
    /** Replaces the label of the button that has the design judged. */
    readonly submitLabel?: string
    /** What the user proposed before seeing the challenge's operations and tables. */
    readonly proposal?: { readonly api?: ReactNode; readonly tables?: ReactNode }
    /** Replaces the list of clarifying questions. Null removes it. */
    readonly questions?: ReactNode
    /** Takes the place of a failure, until the user has explained it. */
    readonly question?: ReactNode
    /** Ends that question. */
    readonly showFailure?: () => void
    /** Replaces the general question beside a failure that the user has explained. */
    readonly answer?: ReactNode
  }
}

/** Returns null if the board is damaged. The board and the progress must have loaded. */
export function useStageState(
  contents: LabContents,
  challenge: ChallengeContents,
): StageState | null {
  const { id, spec } = challenge
  const stage = useSelectedStage(id)
  const kit = useStore(boardStore, ({ opened }) => (opened?.mode === 'board' ? opened.kit : null))
  const board = useStore(boardStore, ({ history }) => history?.board)
  const references = useStore(boardStore, ({ opened }) => opened?.references)
  const edits = useStore(labStore, (lab) => lab.edits)
  const progress = useStore(challengeStore, (state) => state.progress[id]!)
  const isJudging = useStore(challengeStore, ({ submission }) => submission?.challenge === id)
  return useMemo(() => {
    const design = kit
      ? board && analyzeBoard(getBoardKit(board, kit), board, stage)
      : analyzeCode(spec, getDesignFiles(contents, edits))
    if (design === undefined) return null
    if (id.startsWith(ownDesignPrefix)) {
      const own = { model: board?.model, reference: design, results: [], verdict: null }
      return board ? { contents, challenge, stage, design, isJudging, ...own } : null
    }
    const reference = kit
      ? analyzeBoard(kit, references![stage - 1]!, stage)
      : analyzeCode(spec, challenge.references[stage - 1]!)
    const results = kit ? progress.boardResults : progress.results
    const result = results.findLast((item) => item.stage === stage)
    const verdict = result && !isJudging ? toVerdict(result, design) : null
    return { contents, challenge, stage, design, reference, results, verdict, isJudging }
  }, [contents, challenge, id, spec, stage, kit, board, references, edits, progress, isJudging])
}

export function toVerdict(result: DesignResult, current: Design): StageResult {
  if (current.mode === 'board') {
    if (!result.board) return { result, design: null, isCurrent: false }
    const isCurrent = isSameData(omitDrawing(result.board), omitDrawing(current.board))
    const board = isCurrent ? current.board : result.board
    return { result, design: analyzeBoard(current.kit, board, result.stage), isCurrent }
  }
  const files = findJudgedDesign(result, current.files)
  return {
    result,
    design: files ? analyzeCode(current.spec, files) : null,
    isCurrent: files === current.files,
  }
}

export const getJudgedFiles = ({ result, design }: StageResult): DesignFiles | undefined =>
  design?.mode === 'code' ? design.files : result.files
