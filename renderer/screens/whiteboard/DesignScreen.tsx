import { useEffect } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import { createLazyPage } from '../../base/controls/lazy-component.tsx'
import { showVariant } from '../../base/store/displayed-code.ts'
import { dismissNoticesByTopic, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { useStore } from '../../create-store.ts'
import { BoardSection } from './BoardSection.tsx'
import { DesignMenu } from './DesignMenu.tsx'
import { QuietContext } from './drawing/scene.ts'
import { closePopover, findOperation, select } from './editing/board-actions.ts'
import { focusTarget } from './editing/board-elements.ts'
import { LiveBoard } from './LiveBoard.tsx'
import { submitDesign } from './model/challenge-store.ts'
import { toPreviewRequest, usePreview } from './model/use-preview.ts'
import type { StageState } from './model/use-stage-state.ts'
import { leaveResult, viewStore } from './model/view-store.ts'
import { formatVerdict } from './panel/Result.tsx'
import { SidePanel } from './panel/SidePanel.tsx'
import { Debrief } from './result/Debrief.tsx'
import { Failure } from './result/Failure.tsx'
import { StageLoader } from './StageLoader.tsx'
import { DebriefTray } from './Tray.tsx'

const OwnDesignScreen = createLazyPage(
  async () => (await import('./OwnDesignScreen.tsx')).OwnDesignScreen,
)

/** The screen of a design challenge, for both the whiteboard and code. */
export function DesignScreen({ contents }: { contents: LabContents }) {
  // The instruments may have displayed the code of a run.
  useEffect(() => showVariant(userVariant), [])
  return (
    <StageLoader key={contents.summary.id} contents={contents}>
      {(state) =>
        state.model ? (
          <OwnDesignScreen key={state.design.mode} state={state} model={state.model} />
        ) : (
          <StageScreen key={`${state.design.mode}/${state.stage}`} state={state} />
        )
      }
    </StageLoader>
  )
}

/** Judges the design, or opens the first thing that is unfinished. */
async function submit({ design, stage, isJudging, interview }: StageState): Promise<void> {
  if (isJudging) return
  const board = design.mode === 'board' ? design : undefined
  viewStore.set({ held: null, crash: null })
  dismissNoticesByTopic('board')
  leaveResult()
  const problem = board?.problems[0]
  if (problem?.code === 'noService') return focusTarget(problem.place)
  if (problem) return select(design, problem.place, true)
  closePopover()
  viewStore.set({ tab: 'result' })
  const result = await (interview ? interview.submit() : submitDesign(stage, board?.board))
  if (result === null) return leaveResult()
  if (viewStore.get().tab !== 'result') return showNotice(formatVerdict(result), { topic: 'board' })
  const operation =
    findOperation(design, result.measurements?.exhausted?.step, result.measurements) ??
    result.failure?.operation
  if (operation) viewStore.set({ operation })
}

export function StageScreen({ state }: { state: StageState }) {
  const { tab, showsReference, load, crash } = useStore(viewStore, (view) => view)
  const latest = tab === 'result' ? state.verdict : null
  const isDone = showsReference || latest?.result.passed
  // An interview shows the references only at its end, so the user's board stays after a pass.
  const isDebrief = isDone && !state.interview
  const verdict = isDone ? null : latest
  const preview = usePreview(verdict || isDebrief ? null : toPreviewRequest(state))
  const question = verdict && state.interview?.question
  const onSubmit = () => {
    if (question) state.interview!.showFailure!()
    // The design is unchanged, so presenting it again would only repeat the open question.
    else if (state.interview?.question && state.verdict?.isCurrent) viewStore.set({ tab: 'result' })
    else void submit(state)
  }
  return (
    <QuietContext value={state.interview?.isQuiet === true}>
      <div className="design-screen">
        <SidePanel
          state={state}
          preview={load === 1 && crash === null ? preview.measurements : null}
          tools={!state.interview && <DesignMenu state={state} />}
        />
        <BoardSection
          state={state}
          onSubmit={onSubmit}
          tray={question ? null : isDone ? <DebriefTray state={state} /> : undefined}
        >
          {isDebrief ? (
            <Debrief state={state} />
          ) : verdict ? (
            question || <Failure state={state} verdict={verdict} />
          ) : (
            <LiveBoard state={state} preview={preview} />
          )}
        </BoardSection>
      </div>
    </QuietContext>
  )
}
