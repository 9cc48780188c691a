import { t } from '../../base/i18n/translate.ts'
import { panesStore, type RunView, showRunView } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { CodeToolbar } from '../../panes/editor/CodeToolbar.tsx'
import { useOpenSqlCommand } from '../../panes/instruments/data/DataPane.tsx'
import { RunProgressBar } from '../../panes/instruments/timeline/RunProgress.tsx'
import { RunTimeline } from '../../panes/instruments/timeline/Timeline.tsx'
import { RunBranchBar } from '../../workspace/run-history/RunBranchBar.tsx'
import { WhatIfMenu } from '../../workspace/run-history/WhatIfMenu.tsx'
import { CodeAndResult } from './CodeAndResult.tsx'
import { ExperimentPanel } from './ExperimentPanel.tsx'
import { InteractiveMap } from './InteractiveMap.tsx'
import { MapFaultMenu } from './MapFaultMenu.tsx'
import { MapOrFigure } from './MapOrFigure.tsx'
import { PlaybackAndStatus } from './PlaybackAndStatus.tsx'
import { RunHistoryPanel } from './RunHistoryPanel.tsx'
import { RunViewTabs } from './RunViewTabs.tsx'
import { SimulationToolbar } from './SimulationToolbar.tsx'
import { useSimulationViewCommands } from './simulation-view-commands.ts'
import './stage.css'

/** The simulation view for the stacked layout. It shows only the map and the playback controls. */
export function StackedSimulationView() {
  const tool = useStore(panesStore, (state) => state.tool)
  useSimulationViewCommands()
  return (
    <section className="stage col" aria-label={t('stage.run')} data-pane="run">
      <SimulationToolbar />
      <RunProgressBar />
      <div className="rest">
        {tool === null ? (
          <MapOrFigure>
            <InteractiveMap />
          </MapOrFigure>
        ) : (
          <Tool tool={tool} />
        )}
      </div>
      <PlaybackAndStatus />
      <WhatIfMenu />
      <MapFaultMenu />
    </section>
  )
}

const views: readonly RunView[] = ['map', 'trace', 'tables', 'checks', 'charts', 'log', 'compare']

/** The simulation view for a small window. It shows one view at a time. */
export function TabbedSimulationView() {
  const tool = useStore(panesStore, (state) => state.tool)
  useSimulationViewCommands()
  useOpenSqlCommand(() => showRunView('tables'))
  return (
    <section className="stage col" aria-label={t('stage.run')} data-pane="run">
      <SimulationToolbar />
      <RunProgressBar />
      <RunBranchBar />
      <RunTimeline />
      <PlaybackAndStatus />
      <div className="rest">
        {tool === null ? <RunViewTabs ids={views} /> : <Tool tool={tool} />}
      </div>
      <WhatIfMenu />
      <MapFaultMenu />
    </section>
  )
}

function Tool({ tool }: { tool: 'experiment' | 'history' }) {
  return tool === 'experiment' ? <ExperimentPanel /> : <RunHistoryPanel />
}

/** The code view for a small window, with its toolbar. */
export function StandaloneCodeView() {
  return (
    <div className="col">
      <div className="tabbar">
        <span className="grow" />
        <CodeToolbar hasVariantMenu />
      </div>
      <div className="rest">
        <CodeAndResult />
      </div>
    </div>
  )
}
