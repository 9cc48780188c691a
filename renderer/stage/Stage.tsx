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

/** How many panes there are below the map. */
export type Panes = 'one' | 'two' | 'all'

/** From here on there is room for the map beside a hundred columns of code. */
const widePx = 2_500

const side: readonly RunView[] = ['tables', 'checks']
const shared = {
  one: ['code', 'sequence', 'tables', 'charts', 'checks', 'trace', 'log', 'compare'],
  two: ['code', 'sequence', 'charts', 'trace', 'log', 'compare'],
  all: ['sequence', 'charts', 'trace', 'log', 'compare'],
} as const satisfies Record<Panes, readonly RunView[]>

/**
 * The system at one instant: its map, its code, its time. `heightPx` is what it has of the window.
 */
export function Stage({ panes, heightPx }: { panes: Panes; heightPx: number }) {
  useSqlAction(() => showRunView('tables'))
  useStageActions()
  useSaveActions()
  const isWhole = useStore(panesStore, (state) => state.isWhole)
  // Of what the bars and the time leave the map takes half.
  const mapPx = Math.round((heightPx - 2 * 40 - 130) * 0.49)
  const time = <Time />
  // Two runs, with their code or their events, need the room of the map.
  const isComparing = useIsComparing(panes)
  const map: Pane = {
    id: 'map',
    label: t('stage.heightOfTheMap'),
    size: mapPx,
    min: 140,
    content: <MapPlace />,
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
                  <Below>{panes === 'two' ? <TwoPanes /> : <Views ids={shared.one} />}</Below>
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

/** Whether the view in front shows two of a kind: variants' code, or runs. */
function useIsComparing(panes: Panes): boolean {
  const front = useStore(panesStore, ({ recent, tool }) =>
    tool === null ? frontOf(recent, shared[panes]) : null,
  )
  const hasTwoTexts = useStore(labStore, isCompared)
  const hasTwoRuns = useCompared() !== null
  return front === 'code' ? hasTwoTexts : front === 'compare' && hasTwoRuns
}

/** What came of the run's branches, its time, and what winds it. */
function Time() {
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

function MapPlace() {
  return (
    <div className="map-place" data-pictured="map">
      <SystemMap />
      <span className="map-tools" data-picture="none">
        <SaveMenu view="map" />
      </span>
    </div>
  )
}

/** Planning the next run and the runs there were stand where the views are, in sight of the map. */
function Below({ children }: { children: ReactNode }) {
  const tool = useStore(panesStore, (state) => state.tool)
  return (
    <>
      {/* Out of sight the editor keeps its place and what can be undone. */}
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
          content: <Views ids={shared.two} />,
        },
        {
          id: 'side',
          label: t('stage.stateWidth'),
          size: 390,
          min: 240,
          content: <Views ids={side} />,
        },
      ]}
    />
  )
}

/** Every view has its place: the map and the code, the time, then the run in detail. */
function AllPanes({ heightPx, time }: { heightPx: number; time: ReactNode }) {
  return (
    <Split
      id="all"
      orientation="vertical"
      panes={[
        {
          id: 'upper',
          label: t('stage.heightOfMapAnd'),
          // In a low window the run in detail would have four lines left.
          size: Math.round(heightPx * (heightPx < 1_000 ? 0.39 : 0.46)),
          min: 160,
          content: (
            <Split
              id="upper"
              orientation="horizontal"
              panes={[
                { id: 'map', label: t('stage.mapWidth'), min: 380, content: <MapPlace /> },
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
                <Below>
                  <ThreePanes />
                </Below>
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
          content: <Views ids={shared.all} />,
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
