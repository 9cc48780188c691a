import { useStore } from '../create-store.ts'
import { CodePane } from '../editor/CodePane.tsx'
import { CodeTools } from '../editor/CodeTools.tsx'
import { useSaveActions } from '../export/use-save-actions.ts'
import { t } from '../i18n/translate.ts'
import { ReplayLine } from '../replay/ReplayLine.tsx'
import { BranchStrip } from '../run-history/BranchStrip.tsx'
import { WhatIf } from '../run-history/WhatIf.tsx'
import { panesStore, type RunView, showRunView } from '../store/panes.ts'
import { SystemMap } from '../viewer/map/SystemMap.tsx'
import { useSqlAction } from '../viewer/tables/TablesPane.tsx'
import { Transport } from '../viewer/timeline/PlaybackControls.tsx'
import { RunProgress } from '../viewer/timeline/RunProgress.tsx'
import { Timeline } from '../viewer/timeline/Timeline.tsx'
import { Experiment } from './Experiment.tsx'
import { History } from './History.tsx'
import { StageHead } from './StageHead.tsx'
import { useStageActions } from './stage-actions.ts'
import { Views } from './Views.tsx'
import './stage.css'

/** The simulation view for the stacked layout. It shows only the map and the playback controls. */
export function ShortStage() {
  const tool = useStore(panesStore, (state) => state.tool)
  useStageActions()
  return (
    <section className="stage col" aria-label={t('stage.run')} data-pane="run">
      <StageHead />
      <RunProgress />
      <div className="rest">{tool === null ? <SystemMap /> : <Tool tool={tool} />}</div>
      <Transport />
      <WhatIf />
    </section>
  )
}

const views: readonly RunView[] = [
  'map',
  'sequence',
  'tables',
  'checks',
  'charts',
  'trace',
  'log',
  'compare',
]

/** The simulation view for a small window. It shows one view at a time. */
export function TabbedStage() {
  const tool = useStore(panesStore, (state) => state.tool)
  useStageActions()
  useSqlAction(() => showRunView('tables'))
  useSaveActions()
  return (
    <section className="stage col" aria-label={t('stage.run')} data-pane="run">
      <StageHead />
      <RunProgress />
      <BranchStrip />
      <ReplayLine />
      <Timeline />
      <Transport />
      <div className="rest">{tool === null ? <Views ids={views} /> : <Tool tool={tool} />}</div>
      <WhatIf />
    </section>
  )
}

function Tool({ tool }: { tool: 'experiment' | 'history' }) {
  return tool === 'experiment' ? <Experiment /> : <History />
}

/** The code view for a small window, with its toolbar. */
export function CodeAlone() {
  return (
    <div className="col">
      <div className="tabbar">
        <span className="grow" />
        <CodeTools />
      </div>
      <div className="rest">
        <CodePane />
      </div>
    </div>
  )
}
