import { type ReactNode, useEffect, useState } from 'react'
import { LabsSheet } from '../catalogue/LabsSheet.tsx'
import { KeySheet } from '../commands/KeySheet.tsx'
import { ConsentBar } from '../consent/ConsentBar.tsx'
import { Boundary } from '../controls/ErrorBoundary.tsx'
import { later } from '../controls/lazy-component.tsx'
import { Split } from '../controls/Split.tsx'
import { Tabs } from '../controls/Tabs.tsx'
import { TipProvider } from '../controls/Tooltip.tsx'
import { useStore } from '../create-store.ts'
import { OwnLab } from '../custom-labs/OwnLab.tsx'
import { useOwnLabActions } from '../custom-labs/own-actions.ts'
import { FrontPage } from '../home/FrontPage.tsx'
import { t } from '../i18n/translate.ts'
import { LazyDiagram } from '../note/Prose.tsx'
import { SimulationPage } from '../note/SimulationPage.tsx'
import { KeptReplays } from '../replay/SavedReplays.tsx'
import { labStore } from '../store/lab.ts'
import { panesStore } from '../store/panes.ts'
import { showView, type View, viewStore } from '../store/view.ts'
import { NewCard } from '../study/NewCard.tsx'
import { Search } from '../sweep/SweepDialog.tsx'
import { About } from './About.tsx'
import { type Layout, layoutFor } from './layout.ts'
import { Note } from './NoteTabs.tsx'
import { Notice } from './Notice.tsx'
import { TopBar } from './TopBar.tsx'
import { Tour } from './Tour.tsx'
import { useWindowActions } from './window-actions.ts'
import './app.css'

// The run panes are half of the bundle, so they load lazily and the lesson appears first.
const Stage = later(async () => (await import('../stage/Stage.tsx')).Stage)
const ShortStage = later(async () => (await import('../stage/ShortStage.tsx')).ShortStage)
const TabbedStage = later(async () => (await import('../stage/ShortStage.tsx')).TabbedStage)
const Code = later(async () => (await import('../stage/ShortStage.tsx')).CodeAlone)
const Palette = later(async () => (await import('../palette/Palette.tsx')).Palette)

const topPx = 40

/** Starts loading the simulation view and the lesson's diagrams before the first render. */
export function fetchStage(): void {
  Stage.fetch()
  LazyDiagram.fetch()
}

/** The root component. */
export function Window() {
  const { width, height } = useWindowSize()
  const layout = layoutFor(width, height)
  useWindowActions(layout)
  useOwnLabActions()
  const isHome = useStore(labStore, ({ id }) => id === null)
  return (
    <TipProvider>
      <div className="app">
        <TopBar />
        <ConsentBar />
        <main className="app-body">
          {isHome ? (
            <Boundary name={t('app.theFirstPage')}>
              <FrontPage />
            </Boundary>
          ) : (
            <LabLayout layout={layout} heightPx={height - topPx} />
          )}
        </main>
      </div>
      <Notice />
      <Dialogs />
    </TipProvider>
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
  return (
    <Boundary name={t('app.theNote')}>
      <Note />
    </Boundary>
  )
}
const note = <NotePane />
const withErrorBoundary = (stage: ReactNode) => (
  <Boundary name={t('app.theViewOfThe')}>{stage}</Boundary>
)

/** Lays out the lesson and the simulation view, or only the simulation view. */
function LabLayout({ layout, heightPx }: { layout: Layout; heightPx: number }) {
  const isWhole = useStore(panesStore, (state) => state.isWhole)
  const { columns, noteWidth, panes } = layout
  if (columns === 'one') return <SingleViewLayout />
  if (isWhole) {
    return withErrorBoundary(
      <Stage panes={columns === 'beside' ? 'all' : 'one'} heightPx={heightPx} />,
    )
  }
  if (columns === 'above') {
    return (
      <Split
        id="stacked"
        orientation="vertical"
        panes={[
          {
            id: 'stage',
            label: t('app.heightOfTheStage'),
            size: Math.round(heightPx / 2),
            min: 200,
            content: withErrorBoundary(<ShortStage />),
          },
          { id: 'note', label: t('app.heightOfTheNote'), min: 160, content: note },
        ]}
      />
    )
  }
  return (
    <Split
      id="lab"
      orientation="horizontal"
      panes={[
        { id: 'note', label: t('app.noteWidth'), size: noteWidth, min: 360, content: note },
        {
          id: 'stage',
          label: t('app.stageWidth'),
          min: 560,
          content: withErrorBoundary(<Stage panes={panes} heightPx={heightPx} />),
        },
      ]}
    />
  )
}

const getTabs = (): readonly { id: View; label: string }[] => [
  { id: 'note', label: t('app.note') },
  { id: 'code', label: t('app.code') },
  { id: 'run', label: t('app.run') },
]

/** Shows one view at a time, for a small window or at 200% zoom. */
function SingleViewLayout() {
  const view = useStore(viewStore, (state) => state.view)
  return (
    <div className="single">
      <Tabs
        label={t('app.views')}
        items={getTabs()}
        value={view}
        onChange={(id) => showView(id as View)}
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
  const dialog = useStore(viewStore, (state) => state.dialog)
  const close = () => viewStore.set({ dialog: null })
  return (
    <>
      <Palette open={dialog === 'palette'} onClose={close} />
      <LabsSheet open={dialog === 'labs'} onClose={close} />
      <KeySheet open={dialog === 'keys'} onClose={close} />
      <About open={dialog === 'about'} onClose={close} />
      <KeptReplays open={dialog === 'kept-replays'} onClose={close} />
      <SimulationPage open={dialog === 'simulation-page'} onClose={close} />
      <Search open={dialog === 'search'} onClose={close} />
      <NewCard open={dialog === 'new-card'} onClose={close} />
      <OwnLab open={dialog === 'own-lab'} onClose={close} />
      <Tour open={dialog === 'tour'} onClose={close} />
    </>
  )
}
