import { Icon } from '../../controls/Icon.tsx'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { type Ailment, databaseStateAt } from './scene.ts'
import { Trays } from './TablePreviews.tsx'

/** What a crash does not take: the tables of a service that has its database alone. */
export function Disk(props: {
  lane: number
  /** Rows there is room for. */
  rows: number
  widthPx: number
}) {
  const { lane, rows, widthPx } = props
  const readings = useRun((run) => run.readings)
  const shapes = useRun((run) => run.shapes)
  const row = useRun((run) => run.cursorRow)
  const { name, service, database = '' } = readings.trace.lane(lane)
  // An instance may have a disk of its own.
  const keeper = shapes.some((shape) => shape.service === name) ? name : service
  const state = databaseStateAt(readings, database, row)
  return (
    <div className={`map-disk ${state ?? ''}`}>
      <Trays keepers={new Set([keeper])} rows={rows} widthPx={widthPx} ails={ailing(state)} />
    </div>
  )
}

/** What ails a database, in a word. */
export const ailing = (state: Ailment | undefined) =>
  state && (
    <span className="map-state">
      {state === 'crashed' && <Icon name="cross" size={11} />}
      {t('map.state', { state })}
    </span>
  )
