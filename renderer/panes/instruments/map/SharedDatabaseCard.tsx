import { t } from '../../../base/i18n/translate.ts'
import { showData } from '../../../base/store/visible-panes.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { getMapCardStyle } from './card-position.ts'
import type { MapCardProps } from './card-props.ts'
import { getDatabaseTableOwners, parseDatabaseNodeId } from './database-nodes.ts'
import { HealthBadges } from './HealthBadges.tsx'
import { getHealthLevel } from './health/conditions.ts'
import { getDatabaseFaultState } from './map-state.ts'
import { DatabaseTablePreviews } from './TablePreviews.tsx'

/** The card for a shared database, with the tables of every service that uses it. */
export function SharedDatabaseCard({ card, health, tabIndex, onFocus }: MapCardProps) {
  const indexes = useRun((run) => run.indexes)
  const row = useRun((run) => run.cursorRow)
  const name = parseDatabaseNodeId(card.nodeId)!
  const state = getDatabaseFaultState(indexes, name, row)
  const showTables = () => showData({ owners: [...getDatabaseTableOwners(indexes, name)] })
  return (
    <div
      role="option"
      aria-selected={false}
      className={`map-card disk ${state ?? ''}`}
      data-health={getHealthLevel(health.conditions)}
      style={getMapCardStyle(card)}
      onClick={showTables}
      onKeyDown={({ key }) => {
        if (key === 'Enter') showTables()
      }}
      tabIndex={tabIndex}
      onFocus={onFocus}
    >
      <header>
        <b className="cut">{name}</b>
        <span className="grow" />
        {health.conditions.length > 0 ? (
          <HealthBadges conditions={health.conditions} widthPx={card.w / 2} />
        ) : (
          <span className="map-state">{t('map.database')}</span>
        )}
      </header>
      <DatabaseTablePreviews
        owners={getDatabaseTableOwners(indexes, name)}
        rows={card.disk}
        widthPx={card.w}
      />
    </div>
  )
}
