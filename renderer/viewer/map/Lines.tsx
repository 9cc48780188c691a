import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { databaseOn } from './disks.ts'
import type { Card, Line, MapLayout } from './layout/layout-types.ts'
import { trackOf } from './layout/points.ts'
import type { Lanes } from './nodes.ts'
import { cutsAt, databaseStateAt, instanceAt } from './scene.ts'

/** Px of an arrow's tip that lie on its card. */
const tipPx = 6

/** Who may send whom anything; red where nothing gets through. */
export function Lines({ map, lanes }: { map: MapLayout; lanes: Lanes }) {
  const readings = useRun((run) => run.readings)
  const row = useRun((run) => run.cursorRow)
  const cuts = cutsAt(readings, lanes, row)
  const isDead = ({ party, replica, kind }: Card) => {
    const database = databaseOn(party)
    if (database !== undefined) return databaseStateAt(readings, database, row) === 'crashed'
    const own = lanes.get(party) ?? []
    const meant = replica === 0 ? own : own.slice(replica - 1, replica)
    const states = meant.map((lane) => instanceAt(readings, lane, row).state)
    return kind === 'service' && states.every((state) => state === 'crashed')
  }
  const isQueue = (party: string) => !lanes.has(party) && databaseOn(party) === undefined
  const isParted = ({ from, to, kind }: Line) => {
    const [a, b] = [from, to].map((party) => (isQueue(party) ? 'broker' : party))
    return kind !== 'rail' && cuts.has(`${a} ${b}`)
  }
  const isCut = (line: Line) =>
    isParted(line) || (line.kind !== 'rail' && !isQueue(line.from) && line.stops.every(isDead))
  return (
    <svg className="map-lines" width={map.width} height={map.height} aria-hidden="true">
      {map.lines.map((line) => (
        <g key={line.path} className={isCut(line) ? 'cut-off' : undefined}>
          <path d={line.path} />
          {line.tip && <Tip path={line.path} />}
          {line.tail && <Tip path={line.path} isTail />}
          {isParted(line) && <Parted path={line.path} />}
        </g>
      ))}
    </svg>
  )
}

/** Tells a network that is cut from a receiver who is dead. */
function Parted({ path }: { path: string }) {
  const track = trackOf(path)
  const [x, y] = track.at(track.length / 2)
  return (
    <text x={x} y={y + 4}>
      {t('map.cut')}
    </text>
  )
}

function Tip({ path, isTail }: { path: string; isTail?: boolean }) {
  const track = trackOf(path)
  const [end, before] = isTail
    ? [track.at(0), track.at(tipPx)]
    : [track.at(track.length), track.at(track.length - tipPx)]
  const turn = (Math.atan2(end[1] - before[1], end[0] - before[0]) * 180) / Math.PI
  return (
    <path d="M-6 -4.5L0 0L-6 4.5" transform={`translate(${end[0]} ${end[1]}) rotate(${turn})`} />
  )
}
