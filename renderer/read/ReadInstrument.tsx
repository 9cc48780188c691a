import type { ReactNode } from 'react'
import { getViewDisplayName } from '../export/exportable-views.ts'
import { InteractiveMap } from '../stage/InteractiveMap.tsx'
import { MapFaultMenu } from '../stage/MapFaultMenu.tsx'
import { RunViewContent, RunViewTools } from '../stage/RunViewTabs.tsx'
import type { RunView } from '../store/visible-panes.ts'
import { PlaybackControls } from '../viewer/timeline/PlaybackControls.tsx'
import '../stage/stage.css'

/** Shows one of Explore's views in the place of the figure. `back` returns to the figure. */
export function ReadInstrumentView({ id, back }: { id: RunView; back: ReactNode }) {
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
