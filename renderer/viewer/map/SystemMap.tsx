import { useMemo } from 'react'
import { Empty } from '../../controls/Empty.tsx'
import { useSize } from '../../controls/use-size.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { PressRun } from '../EmptyRunHint.tsx'
import { Calls } from './Calls.tsx'
import { Cards } from './Cards.tsx'
import { Lines } from './Lines.tsx'
import type { MapLayout } from './layout/layout-types.ts'
import { Messages } from './Messages.tsx'
import { NeverSentOnes } from './NeverSent.tsx'
import { apartIn, type Lanes, lanesOf } from './nodes.ts'
import { Places } from './Places.tsx'
import { useMap } from './use-map.ts'
import './map.css'

/** Shows the system at the cursor: services, their databases, queues, and in-flight messages. */
export function SystemMap() {
  const { ref, widthPx, heightPx } = useSize<HTMLDivElement>()
  const map = useMap(widthPx, heightPx)
  const isEmpty = useRun((run) => run.rows === 0)
  return (
    <div ref={ref} className="map">
      {isEmpty ? (
        <Empty>
          <p>{t('map.servicesTheirTablesAnd')}</p>
          <PressRun />
        </Empty>
      ) : (
        map && <MapContent map={map} />
      )}
    </div>
  )
}

const emptySet: ReadonlySet<string> = new Set()

function MapContent({ map }: { map: MapLayout }) {
  const readings = useRun((run) => run.readings)
  const laneCount = useRun((run) => (run.rows === 0 ? 0 : run.readings.lanes.shown.length))
  // The indexed trace is mutated in place, so the lane count signals when to recompute.
  const lanes = useMemo(
    (): Lanes => (laneCount === 0 ? new Map() : lanesOf(readings)),
    [readings, laneCount],
  )
  const fullTrace = useRun(({ phase, cover, readings }) =>
    phase === 'done' ? (cover?.run.readings ?? readings) : null,
  )
  const linkCount = useRun(() => fullTrace?.traffic.count ?? 0)
  const unusedNodes = useMemo(
    () => (fullTrace === null || linkCount === 0 ? emptySet : apartIn(fullTrace)),
    [fullTrace, linkCount],
  )
  const { width, height, scale } = map
  return (
    <div className="map-sheet" style={{ width, height, zoom: scale }}>
      <Places map={map} lanes={lanes} />
      <Lines map={map} lanes={lanes} />
      <Calls map={map} lanes={lanes} />
      <Cards map={map} lanes={lanes} apart={unusedNodes} />
      <Messages map={map} lanes={lanes} />
      <NeverSentOnes map={map} lanes={lanes} />
    </div>
  )
}
