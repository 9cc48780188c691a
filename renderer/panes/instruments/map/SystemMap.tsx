import { type ComponentType, useMemo, useRef } from 'react'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { useElementSize } from '../../../base/controls/use-element-size.ts'
import { t } from '../../../base/i18n/translate.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { EmptyRunHint } from '../../../workspace/run-history/EmptyRunHint.tsx'
import { groupLanesByNode, type LanesByMapNode } from './build-topology.ts'
import { getPartitionEffects } from './health/partitions.ts'
import { InFlightMessageMarkers } from './InFlightMessageMarkers.tsx'
import { LinkFaultMarkers } from './LinkFaultMarkers.tsx'
import type { MapLayout } from './layout/layout-types.ts'
import { findMapCuts } from './link-faults.ts'
import { MapZoomButtons, useMapZoom } from './MapZoom.tsx'
import { RegionFrames } from './RegionFrames.tsx'
import { SystemMapCards } from './SystemMapCards.tsx'
import { SystemMapEdges } from './SystemMapEdges.tsx'
import { UnsentMessageMarkers } from './UnsentMessageMarkers.tsx'
import { useSystemMapLayout } from './use-map-layout.ts'
import './map.css'
import './health.css'

/** An additional layer between the lines and the cards. */
type MapOverlay = ComponentType<{ map: MapLayout; lanes: LanesByMapNode }>

/** Shows the system at the cursor: services, their databases, queues, and in-flight messages. */
export function SystemMap({ Overlay }: { Overlay?: MapOverlay }) {
  const { ref, widthPx, heightPx } = useElementSize<HTMLDivElement>()
  const map = useSystemMapLayout(widthPx, heightPx)
  const isEmpty = useRun((run) => run.rows === 0)
  const sheet = useRef<HTMLDivElement>(null)
  const zoom = useMapZoom(sheet, map, { width: widthPx, height: heightPx })
  return (
    <div ref={ref} className="map-pane">
      <div ref={sheet} className="map" data-fits={zoom.fits || undefined}>
        {isEmpty ? (
          <EmptyState>
            <p>{t('map.empty')}</p>
            <EmptyRunHint />
          </EmptyState>
        ) : map ? (
          <MapContent map={map} scale={zoom.scale} Overlay={Overlay} />
        ) : (
          <div className="map-loading">
            {t('map.loading')}
            <i className="busy-line" />
          </div>
        )}
      </div>
      {map && !isEmpty && <MapZoomButtons zoom={zoom} />}
    </div>
  )
}

function MapContent(props: { map: MapLayout; scale: number; Overlay: MapOverlay | undefined }) {
  const { map, scale, Overlay } = props
  const indexes = useRun((run) => run.indexes)
  const laneCount = useRun((run) => (run.rows === 0 ? 0 : run.indexes.lanes.visibleLanes.length))
  // The indexed trace is mutated in place, so the lane count signals when to recompute.
  const lanes = useMemo(
    (): LanesByMapNode => (laneCount === 0 ? new Map() : groupLanesByNode(indexes)),
    [indexes, laneCount],
  )
  const uncovered = useRun((run) => (run.cover?.run ?? run).indexes)
  const partitions = useRun(({ cursorRow }) => getPartitionEffects(uncovered, cursorRow))
  const cuts = useMemo(
    () => findMapCuts(map, uncovered, lanes, partitions),
    [map, uncovered, lanes, partitions],
  )
  const { width, height } = map
  return (
    <div className="map-sheet" style={{ width, height, zoom: scale }}>
      <RegionFrames map={map} lanes={lanes} />
      <SystemMapEdges map={map} lanes={lanes} cuts={cuts} />
      {Overlay && <Overlay map={map} lanes={lanes} />}
      <SystemMapCards map={map} scale={scale} lanes={lanes} />
      <InFlightMessageMarkers map={map} lanes={lanes} isPartitioned={cuts.markers.length > 0} />
      <UnsentMessageMarkers map={map} lanes={lanes} />
      <LinkFaultMarkers map={map} lanes={lanes} cuts={cuts} />
    </div>
  )
}
