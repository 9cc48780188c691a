import type { ReactNode } from 'react'
import { useCompared } from '../compare/use-compared.ts'
import { type Pane, Split } from '../controls/Split.tsx'
import { useStore } from '../create-store.ts'
import { isCompared } from '../editor/compared-code.ts'
import { SaveMenu } from '../export/SaveMenu.tsx'
import { useSaveActions } from '../export/use-save-actions.ts'
import { t } from '../i18n/translate.ts'
import { Subtitle } from '../note/Subtitle.tsx'
import { ReplayLine } from '../replay/ReplayLine.tsx'
import { BranchStrip } from '../run-history/BranchStrip.tsx'
import { WhatIf } from '../run-history/WhatIf.tsx'
import { labStore } from '../store/lab.ts'
import { frontOf, panesStore, type RunView, showRunView } from '../store/panes.ts'
import { SystemMap } from '../viewer/map/SystemMap.tsx'
import { SqlSwitch, useSqlAction } from '../viewer/tables/TablesPane.tsx'
import { Transport } from '../viewer/timeline/PlaybackControls.tsx'
import { RunProgress } from '../viewer/timeline/RunProgress.tsx'
import { Timeline } from '../viewer/timeline/Timeline.tsx'
import { Experiment } from './Experiment.tsx'
import { History } from './History.tsx'
import { StageHead } from './StageHead.tsx'
import { useStageActions } from './stage-actions.ts'
import { Titled, Views } from './Views.tsx'
import './stage.css'

/** The number of panes below the map. */
export type Panes = 'one' | 'two' | 'all'

/** From this width on, the map fits next to 100 columns of code. */
const widePx = 2_500

const sideViews: readonly RunView[] = ['tables', 'checks']
const tabbedViews = {
  one: ['code', 'sequence', 'tables', 'charts', 'checks', 'trace', 'log', 'compare'],
  two: ['code', 'sequence', 'charts', 'trace', 'log', 'compare'],
  all: ['sequence', 'charts', 'trace', 'log', 'compare'],
} as const satisfies Record<Panes, readonly RunView[]>

/**
 * Shows the map, code, and timeline of a run at one point in time. `heightPx` is the available
 * height.
 */
export function Stage({ panes, heightPx }: { panes: Panes; heightPx: number }) {
  useSqlAction(() => showRunView('tables'))
  useStageActions()
  useSaveActions()
  const isWhole = useStore(panesStore, (state) => state.isWhole)
  // The map gets about half of the height that the toolbars and the timeline leave.
  const mapPx = Math.round((heightPx - 2 * 40 - 130) * 0.49)
  const time = <TimeSection />
  // A comparison of code or runs also uses the map's space.
  const isComparing = useIsComparing(panes)
  const map: Pane = {
    id: 'map',
    label: t('stage.heightOfTheMap'),
    size: mapPx,
    min: 140,
    content: <MapPane />,
  }
  return (
    <section className="stage col" aria-label={t('stage.run')} data-pane="run">
      <StageHead />
      <RunProgress />
      {isWhole && <Subtitle />}
      <div className="rest">
        {panes === 'all' ? (
          <AllPanes heightPx={heightPx} time={time} />
        ) : (
          <Split
            id="stage"
            orientation="vertical"
            panes={[
              ...(isComparing ? [] : [map]),
              {
                id: 'below',
                label: t('stage.heightOfThePanes'),
                min: 120,
                content: (
                  <LowerArea>
                    {panes === 'two' ? <TwoPanes /> : <Views ids={tabbedViews.one} />}
                  </LowerArea>
                ),
              },
            ]}
          />
        )}
      </div>
      {panes !== 'all' && time}
      <WhatIf />
    </section>
  )
}

/** Returns true if the active view compares two variants or two runs. */
function useIsComparing(panes: Panes): boolean {
  const activeView = useStore(panesStore, ({ recent, tool }) =>
    tool === null ? frontOf(recent, tabbedViews[panes]) : null,
  )
  const hasTwoTexts = useStore(labStore, isCompared)
  const hasTwoRuns = useCompared() !== null
  return activeView === 'code' ? hasTwoTexts : activeView === 'compare' && hasTwoRuns
}

/** Shows the branches, the replay status, the timeline, and the playback controls. */
function TimeSection() {
  return (
    <div className="time">
      <div className="over-time">
        <BranchStrip />
        <ReplayLine />
      </div>
      <Timeline />
      <Transport />
    </div>
  )
}

function MapPane() {
  return (
    <div className="map-place" data-pictured="map">
      <SystemMap />
      <span className="map-tools" data-picture="none">
        <SaveMenu view="map" />
      </span>
    </div>
  )
}

/** The experiment and history panels replace the views, so that the map stays visible. */
function LowerArea({ children }: { children: ReactNode }) {
  const tool = useStore(panesStore, (state) => state.tool)
  return (
    <>
      {/* The views stay mounted, so that the editor keeps its position and undo history. */}
      <div className="col" hidden={tool !== null}>
        {children}
      </div>
      {tool === 'experiment' && <Experiment />}
      {tool === 'history' && <History />}
    </>
  )
}

function TwoPanes() {
  return (
    <Split
      id="below"
      orientation="horizontal"
      panes={[
        {
          id: 'views',
          label: t('stage.viewsWidth'),
          min: 420,
          content: <Views ids={tabbedViews.two} />,
        },
        {
          id: 'side',
          label: t('stage.stateWidth'),
          size: 390,
          min: 240,
          content: <Views ids={sideViews} />,
        },
      ]}
    />
  )
}

/**
 * Shows all views: the map and code on top, followed by the timeline and the run details.
 */
function AllPanes({ heightPx, time }: { heightPx: number; time: ReactNode }) {
  return (
    <Split
      id="all"
      orientation="vertical"
      panes={[
        {
          id: 'upper',
          label: t('stage.heightOfMapAnd'),
          // In a short window, the run details would otherwise get only four lines.
          size: Math.round(heightPx * (heightPx < 1_000 ? 0.39 : 0.46)),
          min: 160,
          content: (
            <Split
              id="upper"
              orientation="horizontal"
              panes={[
                { id: 'map', label: t('stage.mapWidth'), min: 380, content: <MapPane /> },
                {
                  id: 'code',
                  label: t('stage.codeWidth'),
                  size: innerWidth >= widePx ? 880 : 620,
                  min: 320,
                  content: <Views ids={['code']} />,
                },
              ]}
            />
          ),
        },
        {
          id: 'lower',
          label: t('stage.heightOfThePanes'),
          min: 200,
          content: (
            <div className="col">
              {time}
              <div className="rest">
                <LowerArea>
                  <ThreePanes />
                </LowerArea>
              </div>
            </div>
          ),
        },
      ]}
    />
  )
}

function ThreePanes() {
  return (
    <Split
      id="run"
      orientation="horizontal"
      panes={[
        {
          id: 'views',
          label: t('stage.viewsWidth'),
          min: 360,
          content: <Views ids={tabbedViews.all} />,
        },
        {
          id: 'tables',
          label: t('stage.tablesWidth'),
          size: 330,
          min: 200,
          content: <Titled id="tables" tools={<SqlSwitch />} />,
        },
        {
          id: 'checks',
          label: t('stage.checksWidth'),
          size: 330,
          min: 180,
          content: <Titled id="checks" />,
        },
      ]}
    />
  )
}
