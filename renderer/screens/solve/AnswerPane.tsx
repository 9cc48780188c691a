import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { Button } from '../../base/controls/Button.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { type SplitPaneConfig, SplitPanes } from '../../base/controls/SplitPanes.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showLabFile } from '../../base/store/displayed-code.ts'
import { editorPositionStore } from '../../base/store/editor-position.ts'
import { isLabOpen, labStore } from '../../base/store/lab.ts'
import {
  getVariantFileText,
  startingCodeVariant,
  userVariant,
} from '../../base/store/variant-files.ts'
import {
  panesStore,
  type RunView,
  showFigure,
  showRunView,
} from '../../base/store/visible-panes.ts'
import { getWorkspace } from '../../base/store/workspace-kinds.ts'
import { useStore } from '../../create-store.ts'
import { AnswerCode } from '../../panes/editor/CodePane.tsx'
import { listChangedLines } from '../../panes/editor/changed-lines.ts'
import type { EditorLineMark } from '../../panes/editor/decorations.ts'
import { resultPanelStore, showResultTab } from '../../workspace/current-run/result-panel-store.ts'
import { showSend } from '../../workspace/inputs/send-store.ts'
import { applyRunPreset, startPresetRun } from '../../workspace/run-settings/start-and-stop-run.ts'
import { selectEvent, selectStep, steppingStore } from '../../workspace/stepping/stepping-store.ts'
import { AnswerToolbar } from './AnswerToolbar.tsx'
import { FailureBar, FailurePanel } from './FailurePanel.tsx'
import { type GradingAttempt, isBeingGraded, startFailedRun } from './grading-store.ts'
import { DebriefCover } from './incident/Debrief.tsx'
import { EvidenceSwitch } from './incident/EvidenceSwitch.tsx'
import { type EvidenceSide, showEvidence } from './incident/evidence.ts'
import { IncidentTabs } from './incident/IncidentTabs.tsx'
import { findLineToChange } from './line-to-change.ts'
import { ResultPanel } from './ResultPanel.tsx'
import type { ExerciseState } from './use-exercise-state.ts'
import { useFailureValues } from './use-failure-values.ts'
import { useSolvedFigure } from './use-solved-figure.ts'

const Moment = createLazyComponent(async () => (await import('./FailureMoment.tsx')).FailureMoment)
const Trace = createLazyComponent(async () => (await import('./FailureMoment.tsx')).FailureTrace)
const Data = createLazyComponent(async () => (await import('./AnswerData.tsx')).AnswerData)
const Send = createLazyComponent(
  async () => (await import('../../panes/send/SendPane.tsx')).SendPane,
)
const Solved = createLazyComponent(async () => (await import('./SolvedFigure.tsx')).SolvedFigure)
const Evidence = createLazyComponent(
  async () => (await import('./incident/IncidentView.tsx')).IncidentView,
)

/** In a lower window, the values show fewer rows to leave room for the code. */
const minTallWindowPx = 800
/** Send gives up the height of an incident's tabs, so that the editor keeps its lines. */
const incidentTabsPx = 40

const closeSend = (): void => resultPanelStore.set({ tab: 'result' })

/** Shows the failed run until the code changes, and otherwise runs the exercise's scenario. */
function runAnswer({ exercise, attempt, report }: ExerciseState): void {
  const isUnchanged = JSON.stringify(labStore.get().edits) === JSON.stringify(attempt?.code)
  if (report.failure?.injected && isUnchanged) startFailedRun(attempt!)
  else startPresetRun({ ...exercise, variant: userVariant })
}

/** The editor and the result, which a view of the run can cover. */
export function AnswerPane(props: {
  state: ExerciseState
  isVisible: boolean
  isTaskBeside: boolean
  showsSuccessDetails: boolean
}) {
  const { state, isVisible } = props
  const {
    exercise,
    attempt,
    verdict,
    report: { failure },
  } = state
  const lab = useStore(labStore, (all) => all)
  // The figure closes by itself when another attempt or exercise replaces this one.
  const [attemptInFigure, setAttemptInFigure] = useState<GradingAttempt | null>(null)
  const [showsHistory, setShowsHistory] = useState(false)
  const closeHistory = useCallback(() => setShowsHistory(false), [])
  const { incident } = exercise
  const view = useStore(panesStore, ({ instrument }) => instrument?.view ?? 'code')
  const isCovered = view !== 'code'
  const showsSend = useStore(resultPanelStore, ({ tab }) => tab === 'send')
  useEffect(() => {
    closeSend()
    closeHistory()
    showFigure()
  }, [attempt, closeHistory])
  const chosenSide = useRef<EvidenceSide>('outage')
  // An incident opens on the overview of its outage.
  useEffect(() => {
    if (incident === undefined) return
    closeSend()
    chosenSide.current = 'outage'
    showEvidence(exercise, 'outage')
    panesStore.set({ chart: null })
    showRunView('charts')
    return showFigure
  }, [exercise.id])
  const momentButton = useRef<HTMLButtonElement>(null)
  const traceButton = useRef<HTMLButtonElement>(null)
  const dataButton = useRef<HTMLButtonElement>(null)
  const values = useFailureValues(state, lab, closeHistory)
  const getMarks = useLineMarks(state, values.marks)
  useRelevantLine(state, isVisible)
  const [showsSolved, toggleSolved] = useSolvedFigure(attempt)
  // The editor becomes inert, so it cannot keep the focus.
  useLayoutEffect(() => {
    if (showsSolved && editorPositionStore.get().focused) momentButton.current?.focus()
  }, [showsSolved])
  /** The figure and the trace move the playhead, so closing them can return to this place. */
  const placeBefore = useRef({ ...steppingStore.get(), file: lab.file })
  if (!isLabOpen(lab)) return null
  const showsFigure = attempt !== null && attempt === attemptInFigure && !isCovered
  const workspace = getWorkspace(lab)
  const rememberPlace = () => {
    placeBefore.current = { ...steppingStore.get(), file: lab.file }
  }
  const openFigure = () => {
    rememberPlace()
    setAttemptInFigure(attempt)
  }
  const uncover = () => {
    const { recording, step, route, file } = placeBefore.current
    // The step of the trace stays selected if the user can edit its line.
    if (showsFigure || workspace.isEnvironmentFile(lab.file)) {
      // The editor follows the step, which must happen before the file is chosen.
      if (recording === values.recording) flushSync(() => selectStep(step, route?.origin))
      showLabFile(workspace.isEnvironmentFile(file) ? workspace.getDefaultFile() : file)
    }
    setAttemptInFigure(null)
    showFigure()
  }
  const returnToCode = () => {
    uncover()
    const opener = view === 'tables' ? dataButton : view === 'trace' ? traceButton : momentButton
    requestAnimationFrame(() => (opener.current ?? dataButton.current)?.focus())
  }
  const openTrace = () => {
    rememberPlace()
    if (!values.isDisplayed) startFailedRun(attempt!)
    showRunView('trace')
  }
  const openData = () => {
    rememberPlace()
    if (!showsSend) runAnswer(state)
    showRunView('tables')
  }
  const openSend = () => {
    // An incident's evidence stays in view.
    if (incident && isCovered) {
      applyRunPreset({ ...exercise, variant: userVariant })
      return showResultTab('send')
    }
    if (isCovered || showsFigure) uncover()
    runAnswer(state)
    showSend()
  }
  /** The run and its playhead stay the same in all views. */
  const selectView = (chosen: RunView) => {
    if (chosen === 'code') return uncover()
    if (!isCovered) {
      rememberPlace()
      showEvidence(exercise, chosenSide.current)
    }
    showRunView(chosen)
  }
  const selectSide = (side: EvidenceSide) => {
    chosenSide.current = side
    closeSend()
    showEvidence(exercise, side)
  }
  const isSendVisible = showsSend && (!isCovered || incident !== undefined)
  const sendButton = (
    <Button
      weight="quiet"
      aria-pressed={isSendVisible}
      onClick={isSendVisible ? closeSend : openSend}
    >
      {t('send.send')}
    </Button>
  )
  const code = (
    <div className="col">
      <div className="rest solve-code">
        <div className="col" inert={showsSolved}>
          <AnswerCode state={lab} getMarks={getMarks} inspector={values.inspector} />
        </div>
        {showsSolved &&
          isVisible &&
          (incident ? <DebriefCover state={state} /> : <Solved state={state} />)}
      </div>
      {!(failure?.injected && props.isTaskBeside) && (
        <ResultPanel
          state={state}
          momentButton={momentButton}
          showsDetails={props.showsSuccessDetails}
          solvedFigure={{ isShown: showsSolved, toggle: toggleSolved }}
        />
      )}
    </div>
  )
  const panes: SplitPaneConfig[] = [{ id: 'code', label: t('app.code'), min: 120, content: code }]
  const sendPx = Math.round(innerHeight * 0.4) - (incident ? incidentTabsPx : 0)
  const send = {
    id: 'send',
    label: t('editOutcome.height'),
    min: 64,
    size: sendPx,
    content: <Send />,
  }
  if (showsSend) {
    if (!incident) panes.push(send)
  } else if (failure?.injected && (showsHistory || !values.isBrief)) {
    const content = (
      <FailurePanel
        state={state}
        values={values}
        showsHistory={showsHistory}
        onShowEvent={(event) => {
          openTrace()
          selectEvent(event)
        }}
      />
    )
    const valuesPx = innerHeight < minTallWindowPx ? 176 : 224
    const size = showsHistory ? Math.round(innerHeight * 0.5) : valuesPx
    panes.push({ id: 'values', label: t('editOutcome.height'), min: 24, size, content })
  }
  const bar = failure?.injected && !showsSend && (
    <FailureBar
      values={values}
      isCovered={isCovered}
      onShowDetails={() => {
        values.showDetails()
        closeHistory()
        // The button that has the focus disappears.
        requestAnimationFrame(() => traceButton.current?.focus())
      }}
    >
      {failure.story && (
        <Button
          weight="quiet"
          aria-pressed={showsHistory}
          onClick={() => setShowsHistory(!showsHistory)}
        >
          {t('exercise.history')}
        </Button>
      )}
      {!state.hidesFaults && (
        <Button ref={momentButton} weight="quiet" onClick={() => openFigure()}>
          {t('layouts.figure')}
        </Button>
      )}
      <Button ref={traceButton} weight="quiet" onClick={openTrace}>
        {t('views.trace')}
      </Button>
    </FailureBar>
  )
  const answer = (
    <div className="solve-answer">
      <div className="col" inert={showsFigure || isCovered}>
        <AnswerToolbar
          lab={lab}
          exercise={exercise}
          isBusy={attempt !== null && isBeingGraded(attempt)}
          isSolved={verdict?.solved === true}
        >
          {!incident && (
            <>
              <Button ref={dataButton} weight="quiet" onClick={openData}>
                {t('views.tables')}
              </Button>
              {sendButton}
            </>
          )}
        </AnswerToolbar>
        <div className="rest">
          <SplitPanes id="answer" orientation="vertical" panes={panes} />
        </div>
        {bar}
      </div>
      {showsFigure && failure && (
        <Moment attempt={attempt} failure={failure} onClose={returnToCode} />
      )}
      {/* The code stays covered while the view loads. */}
      {incident && isCovered && (
        <div className="solve-moment">
          <Evidence key={exercise.id} exercise={exercise} view={view} />
        </div>
      )}
      {!incident && view === 'tables' && <Data onClose={returnToCode} />}
      {!incident && view === 'trace' && <Trace onClose={returnToCode} />}
    </div>
  )
  return (
    <div className="col">
      {incident && (
        <IncidentTabs view={view} onSelect={selectView}>
          {sendButton}
          {isCovered && (
            <EvidenceSwitch exercise={exercise} attempt={attempt} onChange={selectSide} />
          )}
        </IncidentTabs>
      )}
      <div className="rest">
        {incident ? (
          <SplitPanes
            id="incident"
            orientation="vertical"
            panes={[
              { id: 'answer', label: t('app.code'), min: 160, content: answer },
              ...(showsSend ? [send] : []),
            ]}
          />
        ) : (
          answer
        )}
      </div>
    </div>
  )
}

/** Marks the lines that the user has changed, and the line of an error until its file changes. */
function useLineMarks(
  { contents, attempt, report: { failure } }: ExerciseState,
  recorded: readonly EditorLineMark[],
) {
  const startingCode = contents.variants[startingCodeVariant]
  return useCallback(
    (file: string, text: string): EditorLineMark[] => {
      const original = startingCode?.[file]
      const changed = original === undefined ? [] : listChangedLines(original, text)
      const marks = [
        ...changed.map((line): EditorLineMark => ({ line, kind: 'changed' })),
        ...recorded,
      ]
      const location = failure?.location
      if (
        location?.file !== file ||
        location.atMs !== null ||
        text !== (attempt?.code[file] ?? original)
      )
        return marks
      const note = recorded.length > 0 ? '' : t('exercise.errorHere')
      return [...marks, { line: location.line, kind: 'executing', color: 'fail', text: note }]
    },
    [startingCode, attempt, failure, recorded],
  )
}

function revealLine({ file, line }: { file: string; line: number }): void {
  const { contents, edits, variant } = labStore.get()
  if (!contents || getVariantFileText(contents, edits, variant, file) === undefined) return
  showLabFile(file)
  editorPositionStore.set({ revealRequest: { file, line, focus: false } })
}

/** Opens the editor at the line to change, and later at the line of an error. */
function useRelevantLine(
  { exercise, solution, report, attempt }: ExerciseState,
  isVisible: boolean,
) {
  const openedExercise = useRef('')
  useEffect(() => {
    if (solution === null || !isVisible || openedExercise.current === exercise.id) return
    openedExercise.current = exercise.id
    // The solution can arrive after the user has started to work.
    if (editorPositionStore.get().focused) return
    const { contents, edits, variant } = labStore.get()
    const readFile = (file: string) => getVariantFileText(contents!, edits, variant, file)
    const location = exercise.hidesLocation
      ? { file: exercise.editable[0]!, line: 1 }
      : findLineToChange(solution.changes, readFile)
    if (location !== null) revealLine(location)
  }, [exercise, solution, isVisible])
  const location = report.failure?.location
  const code = attempt?.code
  useEffect(() => {
    // The cursor must not move if the user has continued to type during grading.
    if (location?.atMs === null && labStore.get().edits[location.file] === code?.[location.file])
      revealLine(location)
  }, [location, code])
}
