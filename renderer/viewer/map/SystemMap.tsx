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

/** The system at one instant: services on their disks, queues, and the messages between them. */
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
        map && <Drawn map={map} />
      )}
    </div>
  )
}

const none: ReadonlySet<string> = new Set()

function Drawn({ map }: { map: MapLayout }) {
  const readings = useRun((run) => run.readings)
  const count = useRun((run) => (run.rows === 0 ? 0 : run.readings.lanes.shown.length))
  // The readings grow: the count says when a lane has joined.
  const lanes = useMemo(
    (): Lanes => (count === 0 ? new Map() : lanesOf(readings)),
    [readings, count],
  )
  const whole = useRun(({ phase, cover, readings }) =>
    phase === 'done' ? (cover?.run.readings ?? readings) : null,
  )
  const links = useRun(() => whole?.traffic.count ?? 0)
  const apart = useMemo(
    () => (whole === null || links === 0 ? none : apartIn(whole)),
    [whole, links],
  )
  const { width, height, scale } = map
  return (
    <div className="map-sheet" style={{ width, height, zoom: scale }}>
      <Places map={map} lanes={lanes} />
      <Lines map={map} lanes={lanes} />
      <Calls map={map} lanes={lanes} />
      <Cards map={map} lanes={lanes} apart={apart} />
      <Messages map={map} lanes={lanes} />
      <NeverSentOnes map={map} lanes={lanes} />
    </div>
  )
}
