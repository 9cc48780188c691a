import type { ReactNode } from 'react'
import { CodeToolbar } from '../editor/CodeToolbar.tsx'
import { ExportViewMenu } from '../export/ExportMenu.tsx'
import { getViewDisplayName } from '../export/exportable-views.ts'
import { InteractiveMap } from '../stage/InteractiveMap.tsx'
import { MapFaultMenu } from '../stage/MapFaultMenu.tsx'
import { RunViewContent } from '../stage/RunViewTabs.tsx'
import type { ReadInstrument } from '../store/lab-layout.ts'
import { PlaybackControls } from '../viewer/timeline/PlaybackControls.tsx'
import '../stage/stage.css'

/** Shows one of Explore's views in the place of the figure. `back` returns to the figure. */
export function ReadInstrumentView({ id, back }: { id: ReadInstrument; back: ReactNode }) {
  return (
    <div className="stage col">
      <div className="tabbar read-head">
        {back}
        <h2 className="pane-title">{getViewDisplayName(id)}</h2>
        <span className="grow" />
        {id === 'code' ? <CodeToolbar /> : <ExportViewMenu view={id} />}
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
