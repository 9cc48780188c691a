import { useMemo } from 'react'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import type { LanesByMapNode } from './build-topology.ts'
import { mapDimensionsPx } from './layout/constants.ts'
import type { MapCardLayout, MapLayout } from './layout/layout-types.ts'
import { getInstanceSnapshot } from './map-state.ts'

const gapPx = 7
/** How far a label may extend past its service. There is always a gap before the next card. */
const overhangPx = 24
/** A narrower label would be unreadable. */
const minWidthPx = 40

/**
 * Labels the short arrow below each load with the method that it calls, or indicates that the
 * service is down.
 */
export function LoadGeneratorCallLabels({ map, lanes }: { map: MapLayout; lanes: LanesByMapNode }) {
  const indexes = useRun((run) => run.indexes)
  const row = useRun((run) => run.cursorRow)
  const linkCount = useRun((run) => (run.rows === 0 ? 0 : run.indexes.traffic.count))
  // The indexed trace is mutated in place, so the link count signals when to recompute.
  const names = useMemo(() => {
    const namesByNode = new Map<string, string>()
    if (linkCount === 0) return namesByNode
    for (const [nodeId, [lane]] of lanes) {
      const calls = indexes.traffic.all.filter(({ from }) => from === lane)
      const [firstCall] = calls
      const isMixed = calls.some(({ name, hasOthers }) => hasOthers || name !== firstCall!.name)
      if (firstCall !== undefined)
        namesByNode.set(nodeId, isMixed ? `${firstCall.name} …` : firstCall.name)
    }
    return namesByNode
  }, [indexes, linkCount, lanes])
  const isCrashed = (nodeId: string) =>
    (lanes.get(nodeId) ?? []).every(
      (lane) => getInstanceSnapshot(indexes, lane, row).state === 'crashed',
    )
  const findServiceBelow = ({ x, w, y, h }: MapCardLayout) =>
    map.cards.find((card) => {
      const middle = x + w / 2
      const isUnder =
        card.y - (y + h) === mapDimensionsPx.drop && card.x <= middle && card.x + card.w >= middle
      return isUnder && card.kind === 'service'
    })
  const loads = map.cards.filter(({ kind }) => kind === 'load')
  return loads.map((load) => {
    const service = findServiceBelow(load)
    const name = names.get(load.nodeId)
    if (service === undefined || name === undefined) return null
    const left = load.x + load.w / 2 + gapPx
    const next = loads.filter(({ x, y }) => y === load.y && x > load.x).map(({ x, w }) => x + w / 2)
    const width = Math.min(service.x + service.w + overhangPx, ...next) - left - gapPx
    if (width < minWidthPx) return null
    const style = { left, top: load.y + load.h, maxWidth: width, height: mapDimensionsPx.drop }
    return (
      <span key={load.nodeId} className="map-call cut" style={style}>
        {isCrashed(service.nodeId) ? <b>{t('map.noResponse')}</b> : name}
      </span>
    )
  })
}
