import { useMemo } from 'react'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { px } from './layout/constants.ts'
import type { Card, MapLayout } from './layout/layout-types.ts'
import type { Lanes } from './nodes.ts'
import { instanceAt } from './scene.ts'

const gapPx = 7
/** Beside a service there is always some room before the next. */
const besidePx = 24
/** Less is not worth reading. */
const leastPx = 40

/** Beside the short arrow below a load: what it calls, and whether anybody is there to answer. */
export function Calls({ map, lanes }: { map: MapLayout; lanes: Lanes }) {
  const readings = useRun((run) => run.readings)
  const row = useRun((run) => run.cursorRow)
  const links = useRun((run) => (run.rows === 0 ? 0 : run.readings.traffic.count))
  // The readings grow: their count says when there is another link.
  const names = useMemo(() => {
    const found = new Map<string, string>()
    if (links === 0) return found
    for (const [party, [lane]] of lanes) {
      const calls = readings.traffic.all.filter(({ from }) => from === lane)
      const [one] = calls
      const isMixed = calls.some(({ name, hasOthers }) => hasOthers || name !== one!.name)
      if (one !== undefined) found.set(party, isMixed ? `${one.name} …` : one.name)
    }
    return found
  }, [readings, links, lanes])
  const isDead = (party: string) =>
    (lanes.get(party) ?? []).every((lane) => instanceAt(readings, lane, row).state === 'crashed')
  const below = ({ x, w, y, h }: Card) =>
    map.cards.find((card) => {
      const middle = x + w / 2
      const isUnder = card.y - (y + h) === px.drop && card.x <= middle && card.x + card.w >= middle
      return isUnder && card.kind === 'service'
    })
  const loads = map.cards.filter(({ kind }) => kind === 'load')
  return loads.map((load) => {
    const service = below(load)
    const name = names.get(load.party)
    if (service === undefined || name === undefined) return null
    const left = load.x + load.w / 2 + gapPx
    const next = loads.filter(({ x, y }) => y === load.y && x > load.x).map(({ x, w }) => x + w / 2)
    const width = Math.min(service.x + service.w + besidePx, ...next) - left - gapPx
    if (width < leastPx) return null
    const place = { left, top: load.y + load.h, maxWidth: width, height: px.drop }
    return (
      <span key={load.party} className="map-call cut" style={place}>
        {isDead(service.party) ? <b>{t('map.noAnswer')}</b> : name}
      </span>
    )
  })
}
