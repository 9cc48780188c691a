import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { type DatabaseFaultState, getDatabaseFaultState } from './map-state.ts'
import { DatabaseTablePreviews } from './TablePreviews.tsx'

/**
 * Shows the tables of a service that has a dedicated database. They survive a crash of the service.
 */
export function ServiceDatabasePreview(props: {
  lane: number
  /** The number of rows that fit. */
  rows: number
  widthPx: number
}) {
  const { lane, rows, widthPx } = props
  const indexes = useRun((run) => run.indexes)
  const shapes = useRun((run) => run.shapes)
  const row = useRun((run) => run.cursorRow)
  const { name, service, database = '' } = indexes.trace.lane(lane)
  // An instance may have its own database.
  const owner = shapes.some((shape) => shape.service === name) ? name : service
  const state = getDatabaseFaultState(indexes, database, row)
  return (
    <div className={`map-disk ${state ?? ''}`}>
      <DatabaseTablePreviews
        owners={new Set([owner])}
        rows={rows}
        widthPx={widthPx}
        faultLabel={renderDatabaseFaultLabel(state)}
      />
    </div>
  )
}

/** Renders a label for a database's fault state, if it has one. */
const renderDatabaseFaultLabel = (state: DatabaseFaultState | undefined) =>
  state && (
    <span className="map-state">
      {state === 'crashed' && <Icon name="cross" size={11} />}
      {t('map.state', { state })}
    </span>
  )
