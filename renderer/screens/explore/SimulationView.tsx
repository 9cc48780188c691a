import { type ReactNode, useEffect, useState } from 'react'
import { Button } from '../../base/controls/Button.tsx'
import { type SplitPaneConfig, SplitPanes } from '../../base/controls/SplitPanes.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import {
  getActiveRunView,
  panesStore,
  type RunView,
  showRunView,
} from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { useRunDiff } from '../../panes/compare/use-run-diff.ts'
import { isFileCompared } from '../../panes/editor/variant-comparison.ts'
import { ExportViewMenu } from '../../panes/export/ExportMenu.tsx'
import { SqlConsoleToggle, useOpenSqlCommand } from '../../panes/instruments/data/DataPane.tsx'
import { RunProgressBar } from '../../panes/instruments/timeline/RunProgress.tsx'
import { RunTimeline } from '../../panes/instruments/timeline/Timeline.tsx'
import { LessonCaptionBar } from '../../panes/lesson/LessonCaptionBar.tsx'
import {
  exitLessonFollowMode,
  lessonFollowModeStore,
} from '../../workspace/current-run/lesson-follow-mode.ts'
import { useIsResultPanelOpen } from '../../workspace/current-run/result-panel-store.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { RunBranchBar } from '../../workspace/run-history/RunBranchBar.tsx'
import { WhatIfMenu } from '../../workspace/run-history/WhatIfMenu.tsx'
import { startNextRun } from '../../workspace/run-settings/start-and-stop-run.ts'
import { ExperimentPanel } from './ExperimentPanel.tsx'
import { InteractiveMap } from './InteractiveMap.tsx'
import { MapFaultMenu } from './MapFaultMenu.tsx'
import { MapOrFigure } from './MapOrFigure.tsx'
import { PlaybackAndStatus } from './PlaybackAndStatus.tsx'
import { RunHistoryPanel } from './RunHistoryPanel.tsx'
import { RunViewTabs, RunViewWithHeading } from './RunViewTabs.tsx'
import { SimulationToolbar } from './SimulationToolbar.tsx'
import { useSimulationViewCommands } from './simulation-view-commands.ts'
import './stage.css'

/** One or two panes below the map, one beside it, or a pane for most views. */
export type SimulationPaneCount = 'one' | 'two' | 'beside' | 'all'

/** From this width on, the map fits next to 100 columns of code. */
const widePx = 2_500

/** The size at which a figure and its caption are legible without scrolling. */
const figurePx = { width: 760, height: 510 }

/** In a shorter view, the editor and the result panel take the space of the timeline. */
const minHeightWithTimelinePx = 780

/** The map of this many services is legible only in the space that a figure has. */
const largeSystemServiceCount = 10

const sideViews: readonly RunView[] = ['tables', 'checks']
const tabbedViews = {
  one: ['code', 'trace', 'tables', 'charts', 'checks', 'log', 'compare'],
  two: ['code', 'trace', 'charts', 'log', 'compare'],
  beside: ['trace', 'code', 'tables', 'charts', 'checks', 'log', 'compare'],
  all: ['charts', 'trace', 'log', 'compare'],
} as const satisfies Record<SimulationPaneCount, readonly RunView[]>

/**
 * Shows the map, code, and timeline of a run at one point in time. `heightPx` is the available
 * height.
 */
export function SimulationView({
  panes,
  heightPx,
}: {
  panes: SimulationPaneCount
  heightPx: number
}) {
  useOpenSqlCommand(() => showRunView('tables'))
  useSimulationViewCommands()
  const showsAllPanes = useStore(panesStore, (state) => state.showsAllPanes)
  const isCodeMaximized = useStore(panesStore, (state) => state.isCodeMaximized)
  const isChallenge = useStore(labStore, ({ contents }) => contents?.challenge !== undefined)
  const isLargeSystem = useStore(
    labStore,
    ({ contents }) =>
      (contents?.summary.description?.services.length ?? 0) >= largeSystemServiceCount,
  )
  // The diagram of a design needs the whole height, so it shares a pane with the code.
  const mapViews: readonly RunView[] = isChallenge && !isCodeMaximized ? ['map'] : []
  // The map gets about half of the height that the toolbars and the timeline leave.
  const mapPx = Math.round((heightPx - 2 * 40 - 130) * 0.49)
  const showsFigure = useStore(panesStore, (state) => state.showsFigure) && !isChallenge
  const activeView = useStore(panesStore, ({ recent, tool }) =>
    tool === null
      ? getActiveRunView(recent, [...(panes === 'beside' ? [] : mapViews), ...tabbedViews[panes]])
      : null,
  )
  const isTracing = activeView === 'trace'
  const isEditing = useIsResultPanelOpen() && activeView === 'code' && !isChallenge
  const needsWholeHeight = isTracing || (isEditing && heightPx < minHeightWithTimelinePx)
  const time = (
    <TimeSection
      showsTimeline={
        !isCodeMaximized && (panes === 'all' || (!needsWholeHeight && panes !== 'beside'))
      }
    />
  )
  // A comparison of code or runs also uses the map's space.
  const isComparing = useIsComparing(panes)
  const map: SplitPaneConfig = {
    id: 'map',
    label: t('stage.mapHeight'),
    size: showsFigure ? figurePx.height : mapPx,
    min: 140,
    content: <MapPane />,
  }
  return (
    <section className="stage col" aria-label={t('stage.run')} data-pane="run">
      <SimulationToolbar />
      <RunProgressBar />
      {showsAllPanes && !isCodeMaximized && <HiddenLesson />}
      <div className="rest">
        {panes === 'all' ? (
          <AllPanes
            heightPx={heightPx}
            minUpperPx={showsFigure ? figurePx.height : 0}
            time={time}
          />
        ) : panes === 'beside' ? (
          <Columns
            needsWidePicture={showsFigure || isChallenge || isLargeSystem}
            needsWholeHeight={needsWholeHeight}
            isShort={heightPx < minHeightWithTimelinePx}
          />
        ) : (
          <SplitPanes
            id="stage"
            orientation="vertical"
            panes={[
              ...(isComparing || isTracing || isCodeMaximized || isChallenge ? [] : [map]),
              {
                id: 'below',
                label: t('stage.paneHeight'),
                min: 120,
                content: (
                  <LowerArea>
                    {panes === 'two' ? (
                      <TwoPanes mapViews={mapViews} />
                    ) : (
                      <RunViewTabs ids={[...mapViews, ...tabbedViews.one]} />
                    )}
                  </LowerArea>
                ),
              },
            ]}
          />
        )}
      </div>
      {panes !== 'all' && time}
      <WhatIfMenu />
      <MapFaultMenu />
    </section>
  )
}

/**
 * Without the lesson, the user controls the run. The lesson's sentences appear above the panes once
 * the user steps through them.
 */
function HiddenLesson() {
  const lab = useStore(labStore, ({ contents }) => contents?.summary.id)
  const [showsCaptions, setShowsCaptions] = useState(false)
  useEffect(() => {
    if (lab === undefined) return
    // The run in the URL and the lab's last run take precedence, and they end follow mode first.
    const timer = setTimeout(() => {
      const needsRun = lessonFollowModeStore.get().isLeading && runStore.state.phase === 'idle'
      exitLessonFollowMode()
      if (needsRun && !labStore.get().contents?.needsConsent) startNextRun()
    })
    const unsubscribe = lessonFollowModeStore.subscribe(() => {
      if (lessonFollowModeStore.get().isLeading && labStore.get().id === lab) setShowsCaptions(true)
    })
    return () => {
      clearTimeout(timer)
      unsubscribe()
      setShowsCaptions(false)
    }
  }, [lab])
  return (
    <div hidden={!showsCaptions}>
      <LessonCaptionBar />
    </div>
  )
}

/** Returns true if the active view compares two variants or two runs. */
function useIsComparing(panes: SimulationPaneCount): boolean {
  const activeView = useStore(panesStore, ({ recent, tool }) =>
    tool === null ? getActiveRunView(recent, tabbedViews[panes]) : null,
  )
  const hasTwoTexts = useStore(labStore, isFileCompared)
  const hasTwoRuns = useRunDiff() !== null
  if (activeView === 'code') return hasTwoTexts
  return hasTwoRuns && (activeView === 'compare' || activeView === 'charts')
}

/** Shows the branches, the timeline, and the playback controls. */
function TimeSection({ showsTimeline }: { showsTimeline: boolean }) {
  return (
    <div className="time">
      <RunBranchBar />
      {showsTimeline && <RunTimeline />}
      <PlaybackAndStatus />
    </div>
  )
}

function MapPane() {
  return (
    <MapOrFigure>
      <InteractiveMap
        tools={
          <span className="map-tools" data-picture="none">
            <ExportViewMenu view="map" />
          </span>
        }
      />
    </MapOrFigure>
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
      {tool === 'experiment' && <ExperimentPanel />}
      {tool === 'history' && <RunHistoryPanel />}
    </>
  )
}

function TwoPanes({ mapViews }: { mapViews: readonly RunView[] }) {
  return (
    <SplitPanes
      id="below"
      orientation="horizontal"
      panes={[
        {
          id: 'views',
          label: t('stage.viewsWidth'),
          min: 420,
          content: <RunViewTabs ids={[...mapViews, ...tabbedViews.two]} />,
        },
        {
          id: 'side',
          label: t('stage.stateWidth'),
          size: 390,
          min: 240,
          content: <RunViewTabs ids={sideViews} />,
        },
      ]}
    />
  )
}

/** The picture and the timeline are beside the views, which have the whole height. */
function Columns(props: {
  needsWidePicture: boolean
  needsWholeHeight: boolean
  isShort: boolean
}) {
  const { needsWidePicture, needsWholeHeight, isShort } = props
  const isPictureInUse = useStore(panesStore, ({ columnInUse }) => columnInUse === 'picture')
  const label = t('stage.viewsWidth')
  const id = needsWidePicture ? 'figure-columns' : 'map-columns'
  const createColumn = (content: ReactNode, hasTimeline: boolean) => (
    <div className={needsWidePicture ? 'col beside-figure' : 'col'}>
      <div className="rest">{content}</div>
      {hasTimeline && <ColumnTimeline isCollapsible={isShort} />}
    </div>
  )
  const views = (
    <LowerArea>
      <RunViewTabs ids={tabbedViews.beside} />
    </LowerArea>
  )
  const size = Math.min(
    Math.round(innerWidth * 0.62),
    needsWidePicture || isPictureInUse ? innerWidth - figurePx.width : 1_300,
  )
  return (
    <SplitPanes
      key={id}
      id={id}
      orientation="horizontal"
      panes={[
        { id: 'figure', label, min: 280, content: createColumn(<MapPane />, !needsWidePicture) },
        {
          id: 'views',
          label,
          size,
          min: 320,
          content: createColumn(views, needsWidePicture && !needsWholeHeight),
        },
      ]}
    />
  )
}

function ColumnTimeline({ isCollapsible }: { isCollapsible: boolean }) {
  const isOpen = useStore(panesStore, (state) => state.opensTimeline)
  return (
    <div className="time">
      {isCollapsible && (
        <Button
          weight="quiet"
          icon={isOpen ? 'down' : 'right'}
          className="timeline-toggle"
          aria-expanded={isOpen}
          onClick={() => panesStore.set({ opensTimeline: !isOpen })}
        >
          {t('stage.timeline')}
        </Button>
      )}
      {(isOpen || !isCollapsible) && <RunTimeline />}
    </div>
  )
}

/**
 * Shows all views: the map and code on top, followed by the timeline and the run details.
 */
function AllPanes(props: { heightPx: number; minUpperPx: number; time: ReactNode }) {
  const { heightPx, minUpperPx, time } = props
  return (
    <SplitPanes
      id="all"
      orientation="vertical"
      panes={[
        {
          id: 'upper',
          label: t('stage.mapAndCodeHeight'),
          // In a short window, the run details would otherwise get only four lines.
          size: Math.max(minUpperPx, Math.round(heightPx * (heightPx < 1_000 ? 0.39 : 0.46))),
          min: 160,
          content: (
            <SplitPanes
              id="upper"
              orientation="horizontal"
              panes={[
                { id: 'map', label: t('stage.mapWidth'), min: 380, content: <MapPane /> },
                {
                  id: 'code',
                  label: t('stage.codeWidth'),
                  size: innerWidth >= widePx ? 880 : 620,
                  min: 320,
                  content: <RunViewTabs ids={['code']} />,
                },
              ]}
            />
          ),
        },
        {
          id: 'lower',
          label: t('stage.paneHeight'),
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
    <SplitPanes
      id="run"
      orientation="horizontal"
      panes={[
        {
          id: 'views',
          label: t('stage.viewsWidth'),
          min: 360,
          content: <RunViewTabs ids={tabbedViews.all} />,
        },
        {
          id: 'tables',
          label: t('stage.tablesWidth'),
          size: 330,
          min: 200,
          content: <RunViewWithHeading id="tables" tools={<SqlConsoleToggle />} />,
        },
        {
          id: 'checks',
          label: t('stage.checksWidth'),
          size: 330,
          min: 180,
          content: <RunViewWithHeading id="checks" />,
        },
      ]}
    />
  )
}
