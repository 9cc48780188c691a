import { Fragment } from 'react'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import type { LanesByMapNode } from './build-topology.ts'
import { type MapArea, placeLabel } from './free-space.ts'
import type { MapLayout } from './layout/layout-types.ts'
import { listLinkFaultMarkers, type MapCuts } from './link-faults.ts'

const icons = { partition: 'cut', drop: 'cross', duplicate: 'plus', delay: 'clock' } as const
const charWidthPx = 6.2
const labelPaddingPx = 6

/** Marks partitions and recent message faults, with a label wherever there is room for one. */
export function LinkFaultMarkers(props: { map: MapLayout; lanes: LanesByMapNode; cuts: MapCuts }) {
  const { map, lanes, cuts } = props
  const indexes = useRun((run) => run.indexes)
  const row = useRun((run) => run.cursorRow)
  const markers = listLinkFaultMarkers(map, indexes, lanes, row, cuts)
  const taken: MapArea[] = markers.map(({ x, y }) => ({ x: x - 9, y: y - 9, w: 18, h: 18 }))
  return markers.map((marker) => {
    const { kind, count, ends, x, y } = marker
    const label =
      kind === 'partition' ? t('map.partitioned') : t('map.messageFault', { kind, count })
    const area = placeLabel(map, marker, label.length * charWidthPx + labelPaddingPx, taken)
    if (area !== undefined) taken.push(area)
    const description = t('map.linkFault', { from: ends[0], to: ends[1], fault: label })
    return (
      <Fragment key={`${x} ${y}`}>
        <span
          className="map-link-fault"
          data-fault={kind}
          style={{ left: x, top: y }}
          role="img"
          aria-label={description}
          title={description}
        >
          <Icon name={icons[kind]} size={12} />
        </span>
        {area && (
          <span
            className="map-label"
            style={{ left: area.x + area.w / 2, top: area.y + area.h / 2 }}
            aria-hidden="true"
          >
            {label}
          </span>
        )}
      </Fragment>
    )
  })
}
