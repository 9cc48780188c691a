import { useEffect, useMemo, useState } from 'react'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { editorPositionStore } from '../../base/store/editor-position.ts'
import { isLabOpen, labStore } from '../../base/store/lab.ts'
import { editAndRun, labLayoutStore, showLabLayout } from '../../base/store/lab-layout.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { useExportCommands } from '../../panes/export/use-export-commands.ts'
import { ChartChoiceContext } from '../../panes/instruments/charts/chart-choice.ts'
import { RunProgressBar } from '../../panes/instruments/timeline/RunProgress.tsx'
import { exitLessonFollowMode } from '../../workspace/current-run/lesson-follow-mode.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { useSaveReplayCommands } from '../../workspace/replay/replay-actions.ts'
import { InteractiveFigure } from '../explore/InteractiveFigure.tsx'
import { locateExcerpt } from '../read/edit-excerpt.ts'
import { FigureControls } from '../read/FigureControls.tsx'
import { FigureStatusRow } from '../read/FigureStatusRow.tsx'
import { runAtSameTime } from '../read/rerun.ts'
import { FailedChecks } from './FailedChecks.tsx'
import { NoteRequest } from './NoteRequest.tsx'
import { returnToNoteMoment } from './note-edit.ts'
import { type NoteCue, tracesNoteRequest } from './note-run.ts'
import {
  chosenTabStore,
  findNoteExcerpt,
  listNoteTabs,
  type NoteTab,
  showNoteTab,
} from './note-tabs.ts'
import '../read/read.css'

const Instrument = createLazyComponent(
  async () => (await import('../read/ReadInstrument.tsx')).ReadInstrumentView,
)
const Editor = createLazyComponent(
  async () => (await import('../read/ExcerptEditor.tsx')).ExcerptEditor,
)

function openInExplore(): void {
  exitLessonFollowMode()
  showLabLayout('explore')
}

/** The figure, the code, the charts, or the trace of a note's run. */
export function LabStage({ cue, isReady }: { cue: NoteCue; isReady: boolean }) {
  const { note } = cue
  const tabs = listNoteTabs(note)
  const chosen = useStore(chosenTabStore, ({ tab }) => (tabs.includes(tab) ? tab : 'figure'))
  const instrument = useStore(panesStore, (state) => state.instrument?.view)
  const excerpt = useStore(labLayoutStore, (state) => state.editedExcerpt)
  const problem = useStore(labStore, (state) => state.problem)
  // A chart's point or a figure's row can also open a view, for this note only.
  const view = isReady ? (instrument ?? (excerpt ? 'code' : 'figure')) : chosen
  const run = note.links[0]!.run!
  const isNoteScenario = useRun(({ spec }) => (spec ?? run).scenario === run.scenario)
  const pairing = isNoteScenario ? note.pairing : null
  const charts = useMemo(() => pairing && { ...pairing, variant: run.variant! }, [pairing, run])
  const [traceVisits, setTraceVisits] = useState(0)
  const show = (tab: NoteTab) => {
    chosenTabStore.set({ tab })
    if (tab === 'trace') setTraceVisits(traceVisits + 1)
    if (isReady) showNoteTab(note)
    if (isReady && tab === 'figure') returnToNoteMoment(note)
  }
  useExportCommands()
  useSaveReplayCommands()
  useCommandHandlers({
    run: runAtSameTime,
    ...(instrument && { 'close-panel': () => show(view === chosen ? 'figure' : chosen) }),
  })
  // A link to a line opens the same editor as the tab.
  useEffect(() => {
    const state = labStore.get()
    if (instrument !== 'code' || !isLabOpen(state)) return
    const { variant } = locateExcerpt(state.contents, findNoteExcerpt(note, state))
    const line = editorPositionStore.get().revealRequest?.line ?? 1
    editAndRun({ file: `${variant}/${state.file}`, line })
  }, [instrument])
  if (problem !== null) return <EmptyState>{problem}</EmptyState>
  const followsRequest = chosen === 'trace' && tracesNoteRequest(cue)
  const renderView = () => {
    if (view === 'figure') return <InteractiveFigure />
    if (!isReady) return <EmptyState>{t('figure.running')}</EmptyState>
    if (view === 'code') return excerpt && <Editor excerpt={excerpt} isCompact />
    return <Instrument id={view} back={null} />
  }
  return (
    <section
      className="read-stage col"
      aria-label={t('stage.run')}
      data-pane="run"
      data-view={view}
    >
      <div className="course-bar" data-text>
        {/* These are plain buttons, because the arrow keys must step through the run. */}
        <fieldset className="course-views" aria-label={t('app.views')}>
          {tabs.map((tab) => (
            <button
              key={tab}
              type="button"
              className="tab"
              aria-pressed={tab === view}
              data-active={tab === view || undefined}
              onClick={() => show(tab)}
            >
              {t(tab === 'figure' ? 'layouts.figure' : `views.${tab}`)}
            </button>
          ))}
        </fieldset>
        {isReady && <FailedChecks cue={cue} />}
        <Button weight="quiet" disabled={!isReady} onClick={openInExplore}>
          {t('course.explore')}
        </Button>
      </div>
      <RunProgressBar />
      <ChartChoiceContext value={charts}>
        <div className="rest">{renderView()}</div>
      </ChartChoiceContext>
      {isReady && followsRequest && <NoteRequest key={traceVisits} note={note} />}
      {view !== 'code' && <FigureStatusRow />}
      {(view === 'figure' || view === 'charts') && (
        <FigureControls noteKnob={pairing?.slider?.knob ?? null} />
      )}
    </section>
  )
}
