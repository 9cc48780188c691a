import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { showRunView } from '../../store/panes.ts'
import { placeOf } from './card-position.ts'
import type { CardProps } from './card-props.ts'
import { ailing } from './Disk.tsx'
import { databaseOn, keepersOn } from './disks.ts'
import { databaseStateAt } from './scene.ts'
import { Trays } from './TablePreviews.tsx'

/** The card for a shared database, with the tables of every service that uses it. */
export function DiskCard({ card, tabIndex, onFocus }: CardProps) {
  const readings = useRun((run) => run.readings)
  const row = useRun((run) => run.cursorRow)
  const name = databaseOn(card.party)!
  const state = databaseStateAt(readings, name, row)
  const showTables = () => showRunView('tables')
  return (
    <div
      role="option"
      aria-selected={false}
      className={`map-card disk ${state ?? ''}`}
      style={placeOf(card)}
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
        {ailing(state) ?? <span className="map-state">{t('map.database')}</span>}
      </header>
      <Trays keepers={keepersOn(readings, name)} rows={card.disk} widthPx={card.w} />
    </div>
  )
}
