import type { RunView } from '../../base/store/visible-panes.ts'
import { PlaybackControls } from '../../panes/instruments/timeline/PlaybackControls.tsx'
import { TimeSlider } from '../../panes/instruments/timeline/TimeSlider.tsx'
import { TraceView } from '../../panes/trace/TraceView.tsx'
import { WhatIfMenu } from '../../workspace/run-history/WhatIfMenu.tsx'
import { InteractiveMap } from '../explore/InteractiveMap.tsx'
import { MapFaultMenu } from '../explore/MapFaultMenu.tsx'
import { RunViewContent, RunViewTools } from '../explore/RunViewTabs.tsx'
import '../explore/stage.css'

/** Shows one of Explore's views in the place of the figure. */
export function ReadInstrumentView({ id }: { id: RunView }) {
  if (id === 'trace') {
    return (
      <div className="pictured" data-pictured="trace">
        <TraceView tools={<RunViewTools view={id} />} />
        <WhatIfMenu />
      </div>
    )
  }
  if (id === 'charts') return <RunViewContent id={id} />
  return (
    <div className="stage col">
      <div className="tabbar read-head">
        {id === 'tables' ? <TimeSlider /> : <span className="grow" />}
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
