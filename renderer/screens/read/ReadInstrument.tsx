import type { ReactNode } from 'react'
import type { RunView } from '../../base/store/visible-panes.ts'
import { getViewDisplayName } from '../../panes/export/exportable-views.ts'
import { PlaybackControls } from '../../panes/instruments/timeline/PlaybackControls.tsx'
import { TraceView } from '../../panes/trace/TraceView.tsx'
import { WhatIfMenu } from '../../workspace/run-history/WhatIfMenu.tsx'
import { InteractiveMap } from '../explore/InteractiveMap.tsx'
import { MapFaultMenu } from '../explore/MapFaultMenu.tsx'
import { RunViewContent, RunViewTools } from '../explore/RunViewTabs.tsx'
import '../explore/stage.css'

/** Shows one of Explore's views in the place of the figure. `back` returns to the figure. */
export function ReadInstrumentView({ id, back }: { id: RunView; back: ReactNode }) {
  if (id === 'trace') {
    return (
      <div className="pictured" data-pictured="trace">
        <TraceView lead={back} tools={<RunViewTools view={id} />} />
        <WhatIfMenu />
      </div>
    )
  }
  // A course note has its own bars around the charts.
  if (id === 'charts' && back === null) return <RunViewContent id={id} />
  return (
    <div className="stage col">
      <div className="tabbar read-head">
        {back}
        <h2 className="pane-title">{getViewDisplayName(id)}</h2>
        <span className="grow" />
        <RunViewTools view={id} />
      </div>
      <div className="rest">
        {id === 'map' ? (
          <div className="pictured" data-pictured="map">
            <InteractiveMap />
            <MapFaultMenu />
          </div>
        ) : (
          <RunViewContent id={id} />
        )}
      </div>
      <PlaybackControls />
    </div>
  )
}
