import { type ReactNode, useEffect, useState } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import { toApiFailure } from '../../../app/contract/errors.ts'
import type { Board } from '../../../app/design/whiteboard/board-types.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { LoadingState } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { watchSavedWork } from '../../base/store/watch-saved-work.ts'
import { useStore } from '../../create-store.ts'
import { exitLessonFollowMode } from '../../workspace/current-run/lesson-follow-mode.ts'
import { boardStore, editBoard, loadBoard, switchMode, watchBoard } from './model/board-store.ts'
import { loadChallengeProgress } from './model/challenge-store.ts'
import { type StageState, useStageState } from './model/use-stage-state.ts'
import './whiteboard.css'

interface LoaderProps {
  /** The lab of a challenge. */
  readonly contents: LabContents
  readonly children: (state: StageState) => ReactNode
}

/** Loads the user's board and progress, and then renders the selected stage. */
export function StageLoader(props: LoaderProps) {
  const { id } = props.contents.challenge!
  const [loaded, setLoaded] = useState<{ id?: string; problem?: string }>({})
  useEffect(() => {
    // A brief has no runs of its own that the panes could follow.
    exitLessonFollowMode()
    Promise.all([loadBoard(id), loadChallengeProgress(id)]).then(
      () => setLoaded({ id }),
      (error: unknown) => setLoaded({ problem: toApiFailure(error).message }),
    )
    return watchBoard(id)
  }, [id])
  useEffect(
    () => watchSavedWork({ kind: 'challenges', reload: () => loadChallengeProgress(id) }),
    [id],
  )
  return loaded.id === id ? <Stage {...props} /> : <LoadingState problem={loaded.problem} />
}

function Stage({ contents, children }: LoaderProps) {
  const state = useStageState(contents, contents.challenge!)
  return state ? children(state) : <DamagedBoard challenge={contents.challenge!.id} />
}

function DamagedBoard({ challenge }: { challenge: string }) {
  const { problem, backups, start, history } = useStore(boardStore, ({ opened }) => opened!)
  const earlier = history.undo.at(-1) ?? backups[0]?.board
  const replace = async (board: Board) => {
    await getRpcClient().resetBoard({ challenge })
    await loadBoard(challenge)
    editBoard(board)
  }
  return (
    <div className="board-damaged" role="alert">
      <h2>{t('board.damaged')}</h2>
      <p lang="en">
        <CodeText text={problem ?? ''} />
      </p>
      <p>{t('board.damagedHelp')}</p>
      <div className="row">
        <Button onClick={() => loadBoard(challenge).catch(showError)}>
          {t('board.readAgain')}
        </Button>
        {earlier && (
          <Button onClick={() => replace(earlier).catch(showError)}>
            {t('board.restoreEarlier')}
          </Button>
        )}
        <Button onClick={() => replace(start).catch(showError)}>{t('board.startOver')}</Button>
        {!start.model && (
          <Button onClick={() => switchMode(challenge, 'code').catch(showError)}>
            {t('board.openCode')}
          </Button>
        )}
      </div>
    </div>
  )
}
