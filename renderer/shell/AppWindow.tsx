import { type ReactNode, useEffect, useState } from 'react'
import { CodeBackupsDialog } from '../backups/CodeBackupsDialog.tsx'
import { LabSwitcherDialog } from '../catalogue/LabSwitcherDialog.tsx'
import { KeyboardShortcutsDialog } from '../commands/KeyboardShortcutsDialog.tsx'
import { ConsentBar } from '../consent/ConsentBar.tsx'
import { ErrorBoundary } from '../controls/ErrorBoundary.tsx'
import { createLazyComponent } from '../controls/lazy-component.tsx'
import { SplitPanes } from '../controls/SplitPanes.tsx'
import { Tabs } from '../controls/Tabs.tsx'
import { TooltipProvider } from '../controls/Tooltip.tsx'
import { useStore } from '../create-store.ts'
import { CustomizeLabButton, NewLabButton } from '../custom-labs/CustomLabButtons.tsx'
import { CustomLabDialog } from '../custom-labs/CustomLabDialog.tsx'
import { useCustomLabCommands } from '../custom-labs/custom-lab-commands.ts'
import { useDesktopCommands } from '../desktop/desktop-commands.ts'
import { NewFileDialog } from '../editor/NewFileDialog.tsx'
import { AnswerBar } from '../exercise/AnswerBar.tsx'
import { FindBar } from '../find/FindBar.tsx'
import { StartPage } from '../home/StartPage.tsx'
import { t } from '../i18n/translate.ts'
import { LazyDiagram } from '../note/MarkdownBlocks.tsx'
import { SimulationModelDialog } from '../note/SimulationModelDialog.tsx'
import { SavedReplaysDialog } from '../replay/SavedReplays.tsx'
import { ArchivedRevisionBar } from '../revisions/ArchivedRevisionBar.tsx'
import { labStore } from '../store/lab.ts'
import { sdkReferenceStore } from '../store/sdk-reference.ts'
import { panesStore } from '../store/visible-panes.ts'
import { showWindowView, type WindowViewId, windowViewStore } from '../store/window-view.ts'
import { NewFlashcardDialog } from '../study/NewFlashcardDialog.tsx'
import { SweepDialog } from '../sweep/SweepDialog.tsx'
import { AboutAndDataDialogs } from './About.tsx'
import {
  computeWindowLayout,
  maximizeCodeLayout,
  type WindowLayout,
} from './choose-window-layout.ts'
import { useCodeLayoutCommands } from './code-layout-commands.ts'
import { useGlobalCommands } from './global-commands.ts'
import { LessonPane } from './LessonPane.tsx'
import { NoticeStack } from './NoticeStack.tsx'
import { TopBar } from './TopBar.tsx'
import { OnboardingTour } from './Tour.tsx'
import './app.css'

// The run panes are half of the bundle, so they load lazily and the lesson appears first.
const Stage = createLazyComponent(
  async () => (await import('../stage/SimulationView.tsx')).SimulationView,
)
const ShortStage = createLazyComponent(
  async () => (await import('../stage/CompactSimulationViews.tsx')).StackedSimulationView,
)
const TabbedStage = createLazyComponent(
  async () => (await import('../stage/CompactSimulationViews.tsx')).TabbedSimulationView,
)
const Code = createLazyComponent(
  async () => (await import('../stage/CompactSimulationViews.tsx')).StandaloneCodeView,
)
const Palette = createLazyComponent(
  async () => (await import('../palette/CommandPalette.tsx')).CommandPalette,
)
const Reference = createLazyComponent(
  async () => (await import('../reference/SdkReferencePane.tsx')).SdkReferencePane,
)

const topPx = 40

/** Starts loading the simulation view and the lesson's diagrams before the first render. */
export function preloadSimulationView(): void {
  void Stage.fetch()
  void LazyDiagram.fetch()
}

/** The root component. */
export function AppWindow() {
  const { width, height } = useWindowSize()
  const layout = computeWindowLayout(width, height)
  useGlobalCommands(layout)
  useCustomLabCommands()
  useCodeLayoutCommands()
  useDesktopCommands()
  const isHome = useStore(labStore, ({ id }) => id === null)
  return (
    <TooltipProvider>
      <div className="app">
        <TopBar />
        <ArchivedRevisionBar />
        <ConsentBar />
        <AnswerBar />
        <main className="app-body">
          {isHome ? (
            <ErrorBoundary name={t('app.homePageName')}>
              <StartPage />
            </ErrorBoundary>
          ) : (
            <LabLayout layout={layout} heightPx={height - topPx} />
          )}
        </main>
      </div>
      <FindBar />
      <NoticeStack />
      <Dialogs />
    </TooltipProvider>
  )
}

function useWindowSize(): { width: number; height: number } {
  const [size, setSize] = useState({ width: innerWidth, height: innerHeight })
  useEffect(() => {
    const measure = () => setSize({ width: innerWidth, height: innerHeight })
    window.addEventListener('resize', measure)
    return () => window.removeEventListener('resize', measure)
  }, [])
  return size
}

function NotePane() {
  const showsReference = useStore(sdkReferenceStore, ({ request }) => request !== null)
  return (
    <ErrorBoundary name={t('app.lessonPaneName')}>
      <div className="note-place">
        {/* The lesson stays mounted to preserve its scroll position. */}
        <div className="col" inert={showsReference}>
          <LessonPane />
        </div>
        {showsReference && <Reference />}
      </div>
    </ErrorBoundary>
  )
}
const note = <NotePane />

/** An error in the simulation view of one lab does not carry over to the next lab. */
function StageErrorBoundary({ children }: { children: ReactNode }) {
  const labId = useStore(labStore, ({ id }) => id)
  return (
    <ErrorBoundary name={t('app.simulationViewName')} resetKey={labId}>
      {children}
    </ErrorBoundary>
  )
}
const withErrorBoundary = (stage: ReactNode) => <StageErrorBoundary>{stage}</StageErrorBoundary>

/** Lays out the lesson and the simulation view, or only the simulation view. */
function LabLayout({ layout, heightPx }: { layout: WindowLayout; heightPx: number }) {
  const showsAllPanes = useStore(panesStore, (state) => state.showsAllPanes)
  const isCodeMaximized = useStore(panesStore, (state) => state.isCodeMaximized)
  const { columns, noteWidth, panes } = isCodeMaximized ? maximizeCodeLayout(layout) : layout
  if (columns === 'one') return <SingleViewLayout />
  if (showsAllPanes && !isCodeMaximized) {
    return withErrorBoundary(
      <Stage panes={columns === 'beside' ? 'all' : 'one'} heightPx={heightPx} />,
    )
  }
  if (columns === 'above') {
    return (
      <SplitPanes
        id="stacked"
        orientation="vertical"
        panes={[
          {
            id: 'stage',
            label: t('app.simulationViewHeight'),
            size: Math.round(heightPx / 2),
            min: 200,
            content: withErrorBoundary(<ShortStage />),
          },
          { id: 'note', label: t('app.lessonHeight'), min: 160, content: note },
        ]}
      />
    )
  }
  return (
    <SplitPanes
      id="lab"
      orientation="horizontal"
      panes={[
        { id: 'note', label: t('app.lessonWidth'), size: noteWidth, min: 360, content: note },
        {
          id: 'stage',
          label: t('app.simulationViewWidth'),
          min: isCodeMaximized ? 380 : 560,
          content: withErrorBoundary(<Stage panes={panes} heightPx={heightPx} />),
        },
      ]}
    />
  )
}

const getTabs = (): readonly { id: WindowViewId; label: string }[] => [
  { id: 'note', label: t('app.note') },
  { id: 'code', label: t('app.code') },
  { id: 'run', label: t('app.run') },
]

/** Shows one view at a time, for a small window or at 200% zoom. */
function SingleViewLayout() {
  const view = useStore(windowViewStore, (state) => state.view)
  return (
    <div className="single">
      <Tabs
        label={t('app.views')}
        items={getTabs()}
        value={view}
        onChange={(id) => showWindowView(id as WindowViewId)}
      >
        {(id) => {
          if (id === 'note') return note
          return withErrorBoundary(id === 'code' ? <Code /> : <TabbedStage />)
        }}
      </Tabs>
    </div>
  )
}

function Dialogs() {
  const dialog = useStore(windowViewStore, (state) => state.dialog)
  const close = () => windowViewStore.set({ dialog: null })
  return (
    <>
      <Palette open={dialog === 'palette'} onClose={close} />
      <LabSwitcherDialog
        open={dialog === 'labs'}
        onClose={close}
        actions={
          <>
            <NewLabButton />
            <CustomizeLabButton />
          </>
        }
      />
      <KeyboardShortcutsDialog open={dialog === 'keys'} onClose={close} />
      <AboutAndDataDialogs open={dialog === 'about'} onClose={close} />
      <SavedReplaysDialog open={dialog === 'kept-replays'} onClose={close} />
      <SimulationModelDialog open={dialog === 'simulation-page'} onClose={close} />
      <SweepDialog open={dialog === 'search'} onClose={close} />
      <NewFlashcardDialog open={dialog === 'new-card'} onClose={close} />
      <NewFileDialog open={dialog === 'new-file'} onClose={close} />
      <CodeBackupsDialog open={dialog === 'code-backups'} onClose={close} />
      <CustomLabDialog open={dialog === 'own-lab'} onClose={close} />
      <OnboardingTour open={dialog === 'tour'} onClose={close} />
    </>
  )
}
