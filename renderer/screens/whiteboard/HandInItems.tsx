/** The menu items that save a design for a teacher. */
import type { DesignResult } from '../../../app/contract/challenges.ts'
import type { DesignFiles } from '../../../app/design/challenge/challenge-library.ts'
import { challengePlatform } from '../../../app/design/challenge/platform.ts'
import type { Board } from '../../../app/design/whiteboard/board-types.ts'
import { loadBoardParser } from '../../../app/design/whiteboard/load-board-parser.ts'
import { MenuItem } from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { saveHandIn } from '../../panes/export/save-hand-in.ts'
import type { StageState } from './model/use-stage-state.ts'

async function toFiles(board: Board): Promise<DesignFiles> {
  const { boardFile, formatBoard } = await loadBoardParser()
  return { [boardFile]: formatBoard({ ...board, revision: challengePlatform.version }) }
}

async function saveCurrent({ contents, challenge, stage, design }: StageState): Promise<void> {
  const files = design.mode === 'code' ? design.files : await toFiles(design.board)
  await saveHandIn(contents.summary.id, { challenge: challenge.id, stage, files })
}

/** Saves the design as it passed, because a later stage can exceed this one's budget. */
async function savePassed(lab: string, result: DesignResult): Promise<void> {
  const { challenge, stage, board, designHash } = result
  const files = board
    ? await toFiles(board)
    : (await getRpcClient().readPassedDesign({ challenge, designHash })).files
  await saveHandIn(lab, { challenge, stage, files })
}

export function HandInItems({ state }: { state: StageState }) {
  const { contents, challenge, results, stage, verdict } = state
  const passes = challenge.spec.stages.flatMap(
    (_, index) => results.findLast((result) => result.passed && result.stage === index + 1) ?? [],
  )
  const isCurrentPassed = verdict?.isCurrent && verdict.result.passed
  return (
    <>
      {passes.map((result) => (
        <MenuItem
          key={result.stage}
          onSelect={() => savePassed(contents.summary.id, result).catch(showError)}
        >
          {t('save.handInPassed', { stage: result.stage })}
        </MenuItem>
      ))}
      {!isCurrentPassed && (
        <MenuItem onSelect={() => saveCurrent(state).catch(showError)}>
          {t('save.handInDraft', { stage })}
        </MenuItem>
      )}
    </>
  )
}
