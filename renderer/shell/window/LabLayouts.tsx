import type { ReactNode } from 'react'
import { useEffect } from 'react'
import { ErrorBoundary } from '../../base/controls/ErrorBoundary.tsx'
import { createLazyComponent, createLazyPage } from '../../base/controls/lazy-component.tsx'
import { SplitPanes } from '../../base/controls/SplitPanes.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { type LabLayoutId, labLayoutStore, showLabLayout } from '../../base/store/lab-layout.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { getAnsweredExercise } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { FigurePlaceholder } from '../../panes/figure/FigurePlaceholder.tsx'
import { LazyDiagram } from '../../panes/lesson/MarkdownBlocks.tsx'
import { useFigureFollowsLesson } from '../../screens/read/follow-lesson.ts'
import { Reader } from '../../screens/read/Reader.tsx'
import { SingleView } from '../../screens/read/SingleView.tsx'
import { TextPane } from '../../screens/read/TextPane.tsx'
import { useLessonOutline } from '../../screens/read/use-lesson-outline.tsx'
import { useIsUnexplainedIncident } from '../../workspace/current-run/hidden-faults.ts'
import { isRunLive } from '../../workspace/current-run/run-state.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { CardsLayout } from './CardsLayout.tsx'
import { maximizeCodeLayout, type WindowLayout } from './choose-window-layout.ts'
import { LessonPane } from './LessonPane.tsx'

// The run panes are half of the bundle, so they load lazily and the lesson appears first.
const Live = createLazyPage(
  async () => (await import('../../screens/live/LiveScreen.tsx')).LiveScreen,
)
const Stage = createLazyPage(
  async () => (await import('../../screens/explore/SimulationView.tsx')).SimulationView,
)
const ShortStage = createLazyPage(
  async () =>
    (await import('../../screens/explore/CompactSimulationViews.tsx')).StackedSimulationView,
)
const TabbedStage = createLazyPage(
  async () =>
    (await import('../../screens/explore/CompactSimulationViews.tsx')).TabbedSimulationView,
)
const Code = createLazyPage(
  async () => (await import('../../screens/explore/CompactSimulationViews.tsx')).StandaloneCodeView,
)
const LessonStage = createLazyComponent(
  async () => (await import('../../screens/read/LessonStage.tsx')).LessonStage,
)
const Solve = createLazyPage(
  async () => (await import('../../screens/solve/SolveLayout.tsx')).SolveLayout,
)
const DesignScreen = createLazyPage(
  async () => (await import('../../screens/whiteboard/DesignScreen.tsx')).DesignScreen,
)

/** Starts loading the run's panes and the lesson's diagrams before the first render. */
export function preloadLabLayout(): void {
  const { layout } = labLayoutStore.get()
  void (layout === 'read' ? LessonStage : layout === 'solve' ? Solve : Stage).fetch()
  void LazyDiagram.fetch()
}

interface LayoutProps {
  readonly layout: WindowLayout
  /** The height below the top bar. */
  readonly heightPx: number
}

/** Explore shows every injected fault, so an incident stays in Solve until its debrief. */
function usePermittedLayout(): LabLayoutId {
  const id = useStore(labLayoutStore, (state) => state.layout)
  const exercise = useStore(labStore, getAnsweredExercise) ?? undefined
  const isRefused = useIsUnexplainedIncident(exercise) && id === 'explore'
  useEffect(() => {
    if (!isRefused) return
    showLabLayout('solve')
    showNotice(t('incident.exploreAfterDebrief'))
  }, [isRefused])
  return isRefused ? 'solve' : id
}

/** Shows the open lab in the selected layout. */
export function LabLayout(props: LayoutProps) {
  const id = usePermittedLayout()
  const hasFailed = useStore(labStore, ({ problem }) => problem !== null)
  const design = useStore(labStore, ({ contents }) => (contents?.challenge ? contents : null))
  const isLive = useRun(isRunLive)
  if (hasFailed) return <LessonPane />
  if (design && id !== 'explore') return withErrorBoundary(<DesignScreen contents={design} />)
  switch (id) {
    case 'read':
      return <ReadLayout />
    case 'solve':
      return (
        <ErrorBoundary name={t('note.exercises')}>
          <Solve taskWidthPx={getTaskWidth(props.layout)} />
        </ErrorBoundary>
      )
    case 'explore':
      return isLive ? withErrorBoundary(<Live />) : <ExploreLayout {...props} />
    case 'cards':
      return <CardsLayout figure={withErrorBoundary(<LessonStage />)} />
  }
}

function getTaskWidth({ columns, noteWidth }: WindowLayout): number | null {
  if (columns === 'one') return null
  return columns === 'above' ? 320 : Math.max(400, Math.round(noteWidth * 0.75))
}

const note = (
  <TextPane>
    <LessonPane />
  </TextPane>
)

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

function ReadLayout() {
  useFigureFollowsLesson()
  const stage = withErrorBoundary(<LessonStage fallback={<FigurePlaceholder />} />)
  return <Reader outline={useLessonOutline()} text={<LessonPane />} stage={stage} />
}

function ExploreLayout({ layout, heightPx }: LayoutProps) {
  const showsAllPanes = useStore(panesStore, (state) => state.showsAllPanes)
  const isCodeMaximized = useStore(panesStore, (state) => state.isCodeMaximized)
  const { columns, noteWidth, panes } = isCodeMaximized ? maximizeCodeLayout(layout) : layout
  if (columns === 'one') {
    const views = [
      { id: 'note', label: t('app.note'), content: note },
      { id: 'code', label: t('app.code'), content: withErrorBoundary(<Code />) },
      { id: 'run', label: t('app.run'), content: withErrorBoundary(<TabbedStage />) },
    ] as const
    return <SingleView views={views} />
  }
  if (showsAllPanes && !isCodeMaximized)
    return withErrorBoundary(<Stage panes={layout.panesWithoutLesson} heightPx={heightPx} />)
  return (
    <LessonAndStage
      layout={{ columns, noteWidth }}
      heightPx={heightPx}
      minStagePx={isCodeMaximized ? 380 : 560}
      lesson={note}
      stage={columns === 'above' ? <ShortStage /> : <Stage panes={panes} heightPx={heightPx} />}
    />
  )
}

/** Places the run beside the lesson or, in a narrow window, above it. */
function LessonAndStage(props: {
  layout: Pick<WindowLayout, 'columns' | 'noteWidth'>
  heightPx: number
  minStagePx?: number
  lesson: ReactNode
  stage: ReactNode
}) {
  const { layout, heightPx, minStagePx = 560, lesson } = props
  const stage = withErrorBoundary(props.stage)
  if (layout.columns === 'above') {
    const size = Math.round(heightPx * 0.5)
    return (
      <SplitPanes
        key="above"
        id="stacked"
        orientation="vertical"
        panes={[
          { id: 'stage', label: t('app.simulationViewHeight'), size, min: 200, content: stage },
          { id: 'note', label: t('app.lessonHeight'), min: 160, content: lesson },
        ]}
      />
    )
  }
  const size = layout.noteWidth
  return (
    <SplitPanes
      id="lab"
      orientation="horizontal"
      panes={[
        { id: 'note', label: t('app.lessonWidth'), size, min: 360, content: lesson },
        { id: 'stage', label: t('app.simulationViewWidth'), min: minStagePx, content: stage },
      ]}
    />
  )
}
